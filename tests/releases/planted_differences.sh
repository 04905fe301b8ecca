# differences.py is silent for programs with equal figures, and reports a planted difference in each
# family and in stored data. The same holds for plans.py.
. "$PCS_SOURCE/tests/helpers/common.sh"

program=$PCS_BUILD/pcollsim
differences() {
    local code=0
    python3 "$PCS_SOURCE/tests/releases/differences.py" "$program" "$2" --seed 3 --scale 0.002 \
        > out 2> err || code=$?
    [ $code = "$1" ] || fail "the exit code is $code instead of $1"
}

# This program gives other run ids, another model and another version. It edits the files after the
# last command of a study.
cat > renamed << END
#!/bin/sh
"$program" "\$@" || exit
PATH='$PATH'
case "\$*" in 'report loop'*plots*)
    for id in \$(sed -n "s/^run_id: '\(.*\)'/\1/p" loop/*/manifest.yaml); do
        find . -type f -exec sed -i "s/\$id/\$(echo "\$id" | tr 0-9a-f f0-9a-e)/g" {} +
    done
    sed -i "s/^program: .*/program: '9.0.0'/" loop/*/manifest.yaml
    sed -i '/^format: /d' loop/*/scenario.yaml
    for file in loop/*/summary.csv; do
        awk -F, -v OFS=, 'NR == 1 { while (\$++at != "network_revision"); } NR > 1 { \$at = 90000 } 1' \\
            "\$file" > edited && mv edited "\$file"
    done
    cp "\$file" '$PWD/renamed.csv'
esac
END
chmod +x renamed
differences 0 renamed
is_empty out
equal "$(values renamed.csv network_revision)" 90000
says err '^cases: 11 of 11; commands that OLD accepted: [1-9][0-9]+; kinds of difference: 0$'

cat > planted << END
#!/bin/sh
"$program" "\$@" || exit
PATH='$PATH'
case "\$*" in
    *'--machine built-in'*) sed -i '2s/^0,/9,/' built-in/steps.csv ;;
    *--dry-run*) sed -i 's/^barrier: false/barrier: true/' ready/scenario.yaml ;;
    *'-o loop/1') sed -i "s/^run_id: .*/\$(grep ^run_id: loop/0/manifest.yaml)/" loop/1/manifest.yaml ;;
    *'-o loop/0') sed -i 's/^data: .*/data: other/' loop/0/manifest.yaml ;;
    'report loop'*loop-wide.csv) sed -i '1s/,goodput,/,renamed,/' loop-wide.csv ;;
    'report sweep'*plots*) rm sweep-plots/step-time.gp ;;
    'report sweep'*figures.csv) sed -i 's/,sim_time_s,/,idle_fraction,/' figures.csv ;;
    'run built-in -o again') exit 2 ;;
    *--scenario*) exit 1 ;;
    *--collect) sed -i '\$d' sweep/results.csv ;;
    'sweep sweep -j1') sed -i '1s/,ranks,/,renamed,/g' sweep/results.csv ;;
    workload*) sed -i '2s/[^,]*\$/9/' times.csv ;;
    compare*) exit 2 ;;
esac
END
chmod +x planted
differences 1 planted
says out '^scenario: built-in/steps.csv changes rank$'
says out '^defaults: ready/scenario.yaml changes barrier$'
says out '^study: loop/\*/manifest.yaml changes data$'
says out '^study: loop/\*/manifest.yaml changes run_id$'
says out '^study: loop-wide.csv loses the column goodput$'
says out '^study: loses the file sweep-plots/step-time.gp$'
says out '^log, which only OLD reads rightly: times.csv changes seconds$'
says out '^log, which only OLD reads rightly: compare exits with 2 instead of 0$'
says out '^stored: report of a sweep changes idle_fraction$'
says out '^stored: run of a result exits with 2$'
says out '^stored: sweep --scenario exits with 1$'
says out '^stored: sweep --collect changes the number of runs$'
says out '^stored: resumed sweep changes the cells of a key$'
says out '^    sweep-3000000 '
says out '^  cases: [0-9]+; to repeat one: .*/planted.? log-300000[0-9]$'

# plans.py is silent for equal programs, and reports another run id.
plans() {
    python3 "$PCS_SOURCE/tests/releases/plans.py" "$program" "$1" --every 1000 > out 2> err
}
plans "$program" || fail "plans.py finds a difference between equal programs"
is_empty out
cat > reseeded << END
#!/bin/sh
exec "$program" "\$@" --set seed=77
END
chmod +x reseeded
plans "$PWD/reseeded" && fail "plans.py misses another seed"
says err '^matrix: 4 cases, [1-4] accepted by OLD, [1-4] different$'
