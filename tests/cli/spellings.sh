# All commands read sizes and the names of platforms in the same way.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
echo '{scenario: small.yaml}' > w.yaml
job=('{distribution: exponential, mean: 1s}' --ranks 4 --rules solo --seeds 1)

for pair in H100:h100-ndr 'A100 hdr:a100-hdr' Fat_Tree:fat-tree; do
    typed=${pair%:*} name=${pair#*:}
    call 0 run small.yaml --platform "$name" -o "$name"
    call 0 run small.yaml --platform "$typed" -o typed --force
    same "$name" typed
    call 0 sweep w.yaml --platform "$typed" --list
    says out "^$(values typed/summary.csv run_id)"
    call 0 compare "${job[@]}" --platform "$typed"
    says out " $name, 400 MB"
    call 0 platform "$typed" --ranks 8 --describe
    identical out <("$pcollsim" platform "$name" --ranks 8 --describe)
done
call 0 run small.yaml --set platform.preset=H100 -o typed --force
same h100-ndr typed
call 0 platform H100 --check
call 2 run small.yaml --platform h10
says err 'expected one of .*h100-ndr'

# is_fat_tree CELL: the result is that of the model fat-tree, with this cell as its network.
is_fat_tree() {
    says typed/summary.csv ",$1,[0-9.]+,1,[0-9.,]+\$"
    sed -i "2s/,$1,/,fat-tree,/" typed/summary.csv
    same fat-tree typed
}

# First words must name a single preset, and a whole name is preferred to them.
mkdir specs
echo 'model: flat' | tee specs/lab-a.yaml > specs/lab-b.yaml
PCOLLSIM_SPECS=specs call 2 run small.yaml --platform lab
echo 'model: fat-tree' | tee specs/lab.yaml > 'my "own".yml'
PCOLLSIM_SPECS=specs call 0 run small.yaml --platform LAB -o typed --force
is_fat_tree lab
call 0 run small.yaml --platform 'my "own".yml' -o typed --force
is_fat_tree '"my ""own"".yml"'

for size in 2mib '2 MiB' 2.097152MB .001953125GiB '2097152 bytes' 2Mib; do
    call 1 sweep w.yaml -o swept --memory "$size"
    says err 'allows 2 MiB'
    mv err notes
    call 0 compare "${job[@]}" --gradient "$size"
    says out ' 2 MiB of gradients'
    equal "$(cat notes err | grep -c 'if you meant bits')" "$([ "$size" = 2Mib ] && echo 2 || echo 0)"
done
for size in 4XB -1GB 1e99; do
    call 2 sweep w.yaml -o swept --memory "$size"
    call 2 compare "${job[@]}" --gradient "$size"
    call 2 bench --bytes "$size"
done
call 2 bench --bytes 1.002kb
says err ' 1002: expected a multiple of 4'
exit "$failed"
