# The program builds against glibc 2.28, and the wheel works alone: without PyTorch, without the
# program's libraries, and without the directory in which it was built.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
# shellcheck source=tests/systems/main_job.sh
. "$PCS_SOURCE/tests/systems/main_job.sh"
work=$PCS_BUILD/wheel
bash "$PCS_SOURCE/cmake/wheel.sh" "$work" dist > build.log 2>&1 || {
    tail -40 build.log
    exit 1
}
wheel=$(echo dist/*-abi3-manylinux_2_28_*.whl)
/usr/bin/python3 -m venv "an environment"
"an environment/bin/pip" install --quiet --no-index --no-deps --no-cache-dir "$wheel"
built=$pcollsim
pcollsim="$PWD/an environment/bin/pcollsim"
packages=$(echo "$PWD/an environment"/lib/*/site-packages)

# ---- what it needs ----
for file in pcollsim/bin/pcollsim pcoll_torch/libgate.so; do
    ldd "$packages/$file" | grep '=>' | grep -vF "$packages" > libraries
    ! grep -vE 'lib(c|m|rt|dl|pthread|stdc\+\+|gcc_s)\.so' libraries ||
        fail "$file needs these libraries of the system"
    ! grep -F "$work" libraries || fail "$file uses the directory in which it was built"
    newest=$(objdump -T "$packages/$file" | grep -oE 'GLIBC_2\.[0-9]+' | cut -d. -f2 | sort -n | tail -1)
    [ "$newest" -le 28 ] || fail "$file needs glibc 2.$newest"
done
says "$packages/pcollsim/notices/libgsl.txt" 'GNU GENERAL PUBLIC LICENSE'
says "$packages/pcollsim/notices/libgsl.txt" '^Source: .*/gsl-[0-9.]+tar'
says "$packages/pcollsim/notices/libsmartcols.txt" 'GNU LESSER GENERAL PUBLIC LICENSE'
says "$packages/pcollsim/notices/libsmartcols.txt" 'must also offer that archive'

# ---- what it does ----
diff -r "$PCS_SOURCE/docs" "$packages/pcollsim/share/doc/pcollsim/docs" || fail "the manual differs"
call 0 --python-path
[ -f "$(cat out)/pcoll_torch/libgate.so" ] || fail "--python-path names $(cat out)"
call 0 --data
log=$(cat out)/workloads/data/stragglers/replicas.csv
call 0 compare "$log" -o answer
"$built" compare "$log" -o built > /dev/null 2>&1
cmp answer/compare.csv built/compare.csv || fail "the wheel gives other figures than the build"
head -n 9 "$log" | gzip > whole.gz
for ((bytes = 0; bytes < $(wc -c < whole.gz); bytes++)); do
    head -c $bytes whole.gz > cut.csv.gz
    call 2 workload import cut.csv.gz -o cut.csv
    says err 'damaged or cut off'
done
main_job "$packages/pcollsim" built-in
call 0 sweep first -o sweep --time-limit 600s
PATH=/nonexistent "$pcollsim" report sweep --plots scripts > out 2> err || fail "$(cat err)"
says err 'gnuplot'
call 2 run small.yaml --machine smpi -o smpi
says err 'needs SimGrid.*from source'
call 2 run small.yaml --machine mpi -o mpi
says err 'needs MPICH or Open MPI.*from source'

# ---- the Python interface, from an environment that is not activated ----
[ -f "$packages/pcollsim/py.typed" ] || fail "the package pcollsim is not marked as typed"
cat > policy.py << 'END'
#!/usr/bin/env python3
from pcollsim.policy import Wait, serve
print("harmless", flush=True)
serve(lambda past: Wait(8))
END
chmod +x policy.py
"an environment/bin/python" - > out 2> err << 'END' || fail "the Python interface: $(cat err)"
import pcollsim
from pcollsim.policy import Wait
solo = {"collective.kind": "solo", "steps": 4}
for policy in "policy.py", lambda past: Wait(8):
    assert pcollsim.run("microbench", set=solo, policy=policy).summary["active_min"] == 8
sweep = pcollsim.sweep("microbench", set=solo, repeat=2, policy="policy.py")
assert len(list(sweep.path.glob("runs/*/decisions.csv"))) == 2
END

# ---- a missing part fails the build ----
for name in setup.py pyproject.toml CMakeLists.txt LICENSE cmake docs sim; do
    mkdir -p tree && cp -R "$PCS_SOURCE/$name" tree
done
# builds PREFIX COMPILER
builds() {
    rm -rf tree/build
    PCS_PROGRAM_PREFIX=$1 CC=$2 LDSHARED="$2 -shared" "$work/environment/bin/python" -m build \
        --wheel --no-isolation --outdir partial tree > partial.log 2>&1
}
! builds "$work/program" false || fail "a wheel without libgate.so was built"
! builds "$PWD/nowhere" cc || fail "a wheel without the program was built"
builds "$work/program" cc || fail "the copied tree does not build: $(tail partial.log)"
exit $failed
