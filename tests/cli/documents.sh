# Every command of the documents works: their sh blocks are run as they are written, in order, one
# scratch folder a document. Not here: ./bootstrap.sh and the presets and try.sh, which run this test, the
# lines for GNU parallel and Slurm, which the tests of tests/cluster run, and cpack, which
# cli.packages runs: it never ends in a folder that is reached through a link from inside it.
#
# Of an installation, by hand: PCS_SOURCE=TREE PCS_BUILD=PREFIX/bin documents.sh README.md
set -eu
. "$PCS_SOURCE/tests/cli/checks.sh"
rm -rf ./*
elsewhere='^(\./bootstrap\.sh|\(cd build && cpack\)|cmake --preset|ctest|parallel|sbatch|sudo tests/systems/try\.sh)( |$)'
PATH="$PCS_BUILD:$PATH"
# The shell cuts what pkg-config prints at blanks, as anywhere.
HOME=$(mktemp -d)
export HOME
trap 'rm -rf "$HOME"' EXIT
# Open MPI refuses to be started by root, and with more ranks than cores.
export OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 OMPI_MCA_rmaps_base_oversubscribe=1
export PRTE_MCA_rmaps_default_mapping_policy=:oversubscribe # the same for Open MPI 5
[ $# -gt 0 ] || set -- README.md $(cd "$PCS_SOURCE" && echo docs/*.md)

for document; do
    name=$(basename "$document" .md)
    mkdir "$name"
    ln -s "$PCS_BUILD" "$name/build"
    # What a reader has of his own.
    if [ "$name" = workloads ]; then
        cp "$PCS_SOURCE/tests/data/import/csv/03-semicolons/log.csv" \
            "$PCS_SOURCE"/tests/data/import/profiles/rank*.json.gz workloads
    fi
    if [ "$name" = compare ]; then
        awk -F, '/^r/ || $1 < 32' "$PCS_SOURCE/workloads/data/stragglers/steps.csv" > compare/steps.csv
    fi
    if [ "$name" = importing ]; then
        awk -F, '/^[0-9]/ && $1 < 32 { print > "importing/times" $1 ".csv" }' \
            "$PCS_SOURCE/workloads/data/stragglers/steps.csv"
    fi
    {
        echo 'trap '\''echo "$BASH_COMMAND" > ../failed'\'' ERR'
        awk '/^```sh$/ { inside = 1; next } /^```/ { inside = 0 } inside' "$PCS_SOURCE/$document" |
            tee -a commands |
            grep -Ev "$elsewhere" || true
    } > "$name.sh"
    (cd "$name" && bash -eE "../$name.sh" > ../out 2> ../err < /dev/null) || {
        fail "$document: $(cat failed)"
        tail -5 err
    }
    ! grep 'note: .*release 0\.1\.0' err || fail "$document: a scenario does not state its format"
    case $name in README | tutorial-mpi | tutorial-research | smpirun)
        ! grep 'Caveat\|no effect on this job' out err || fail "$document: an example misleads" ;;
    esac
done
[ -s commands ] || fail "no commands were found"
[ ! -e validation ] || diff "$PCS_SOURCE/docs/validation.md" validation/page.md ||
    fail "docs/validation.md is not what pcollsim validate --markdown writes"
[ ! -e studies ] || ! grep -vxFf "$PCS_SOURCE/docs/studies.md" studies/baselines.md ||
    fail "docs/studies.md lacks these rows of the sweep baselines"
[ ! -e studies ] || { [ -s studies/learning.md ] && ! grep -vxFf "$PCS_SOURCE/docs/studies.md" studies/learning.md; } ||
    fail "docs/studies.md lacks these rows of the sweep learning"
[ ! -e stragglers ] || (cd stragglers && python3 -B "$PCS_SOURCE/tests/cli/straggler_gallery.py") ||
    fail "docs/stragglers.md differs from the sweep stragglers"
exit $failed
