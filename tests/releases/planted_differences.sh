# differences.py is silent for equal programs, and reports a planted difference in each family.
. "$PCS_SOURCE/tests/helpers/common.sh"

program=$PCS_BUILD/pcollsim
differences() {
    local code=0
    python3 "$PCS_SOURCE/tests/releases/differences.py" "$program" "$2" --seed 1 --scale 0.002 \
        > out 2> err || code=$?
    [ $code = "$1" ] || fail "the exit code is $code instead of $1"
}

differences 0 "$program"
is_empty out
says err '^cases: 5 of 5; commands that OLD accepted: [1-9][0-9]+; kinds of difference: 0$'

cat > planted << END
#!/bin/sh
"$program" "\$@" || exit
PATH='$PATH'
case "\$*" in
    *'--machine built-in'*) sed -i '2s/^0,/9,/' built-in/steps.csv ;;
    *'-o loop/0') sed -i 's/^data: .*/data: other/' loop/0/manifest.yaml ;;
    'report loop'*wide*) sed -i '1s/,goodput,/,renamed,/' loop-wide.csv ;;
    'report sweep'*plots*) rm sweep-plots/step-time.gp ;;
    workload*) sed -i '2s/[^,]*\$/9/' times.csv ;;
    compare*) exit 2 ;;
esac
END
chmod +x planted
differences 1 planted
says out '^scenario: built-in/steps.csv changes rank$'
says out '^study: loop/\*/manifest.yaml changes data$'
says out '^study: loop-wide.csv loses the column goodput$'
says out '^study: loses the file sweep-plots/step-time.gp$'
says out '^log, which only OLD reads rightly: times.csv changes seconds$'
says out '^log, which only OLD reads rightly: compare exits with 2 instead of 0$'
says out '^  cases: [0-9]+; to repeat one: .*/planted.? log-100000[0-9]$'
