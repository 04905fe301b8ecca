# Every command of the documents works: their sh blocks are run as they are written, in order, one
# scratch folder a document. Not here: ./bootstrap.sh and the presets and try.sh, which run this test, the
# lines for GNU parallel and Slurm, which test-cluster runs, and cpack, which
# packages.sh runs: it never ends in a folder that is reached through a link from inside it.
# page_blocks.py compares the output that a page shows with the real one.
#
# Of an installation, by hand: PCS_SOURCE=TREE PCS_BUILD=PREFIX/bin documents.sh README.md
set -eu
. "$PCS_SOURCE/tests/helpers/checks.sh"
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
blocks() { python3 -B "$PCS_SOURCE/tests/docs/page_blocks.py" "$@"; }
[ $# -gt 0 ] || set -- README.md $(cd "$PCS_SOURCE" && grep -l '^```sh$' docs/*/*.md)

for document; do
    name=$(basename "$document" .md)
    mkdir "$name" "$name.printed"
    ln -s "$PCS_BUILD" "$name/build"
    # What a reader has of his own.
    case $name in
    compare)
        awk -F, -v to="$name" '/^[0-9]/ && $1 < 32 { if (!seen[$1]++) print "rank,step,compute_s" > to "/times" $1 ".csv"
            print > to "/times" $1 ".csv" }' \
            "$PCS_SOURCE/workloads/data/stragglers/steps.csv" ;;
    esac
    {
        echo 'trap '\''echo "$BASH_COMMAND" > "$printed/../failed"'\'' ERR'
        case $name in own-program) # It sends the reader there for these variables.
            grep -E '^export (PKG_CONFIG_|LD_LIBRARY_|PYTHON)PATH=' "$PCS_SOURCE/docs/start/installing.md" ;;
        esac
        blocks script "$PCS_SOURCE/$document" | tee -a commands | grep -Ev "$elsewhere" || true
    } > "$name.sh"
    ended=0
    (cd "$name" && printed=$PWD.printed bash -eE "../$name.sh" < /dev/null) || ended=$?
    find "$name.printed" -type f | sort -V | xargs -r cat > out
    if [ $ended != 0 ]; then
        fail "$document: $(cat failed)"
        continue
    fi
    blocks check "$PCS_SOURCE/$document" "$name.printed" || fail "$document shows another output"
    ! grep 'of the trace are used\|default header of pandas' out || fail "$document: a table is cut or misread"
    ! grep 'costs\..* no effect on this job\|single bucket; set\|written out' out ||
        fail "$document: a setting is idle"
    # The caveats of the block that times real computation depend on the load of this machine.
    if [ "$name" = own-program ]; then grep -rL replays/ "$name.printed" | xargs cat > out; fi
    case $name in README | first-experiment | own-program | smpirun)
        ! grep 'Caveat\|warning:\|no effect on this job' out || fail "$document: an example misleads" ;;
    esac
done
[ -s commands ] || fail "no commands were found"
# Another version of gnuplot lays out the same data differently.
for plot in README/experiment/plots/tradeoff.svg studies/plots/map.svg studies/persistence.svg; do
    picture=$PCS_SOURCE/docs/images/${plot##*/}
    if [ -e "${plot%%/*}" ] && version=$(gnuplot --version) && grep -qiF "$version " "$picture"; then
        cmp "$plot" "$picture" || fail "$picture is not a copy of $PWD/$plot"
    fi
done
# The staleness and throughput under smpirun, which readme.py also expects of the built-in machine.
[ ! -e README ] || cut -d, -f14,15,32 README/experiment/solo/summary.csv |
    grep -qxF 1.3691341298189432,4,62.617441722824964 ||
    fail "the README's smpirun has another result"
[ ! -e validation ] || python3 -B "$PCS_SOURCE/tests/tools/validate/validation_page.py" validation/validate/validate.csv ||
    fail "docs/evidence/validation.csv is not what pcollsim validate writes"
[ ! -e studies ] || (cd studies && python3 -B "$PCS_SOURCE/tests/docs/study_tables.py") ||
    fail "docs/evidence/studies.md differs from its sweeps"
[ ! -e delays ] || (cd delays && python3 -B "$PCS_SOURCE/tests/docs/straggler_gallery.py") ||
    fail "docs/guides/delays.md differs from the sweep stragglers"
exit $failed
