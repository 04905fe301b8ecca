# The Debian packages hold the program, its data, the manual and the library, and run the main job.
# shellcheck source=tests/helpers/common.sh
. "$PCS_SOURCE/tests/helpers/common.sh"
# shellcheck source=tests/systems/main_job.sh
. "$PCS_SOURCE/tests/systems/main_job.sh"

here=$PWD
(cd "$PCS_BUILD" && cpack -B "$here/package") > log 2>&1 || { fail "cpack"; tail log; }
dpkg-deb --contents package/pcollsim_*.deb > contents || fail "no package"
says contents ' \./usr/bin/pcollsim$'
says contents ' \./usr/share/pcollsim/workloads/scenarios/microbench\.yaml$'
for file in "$PCS_SOURCE"/docs/README.md "$PCS_SOURCE"/docs/*/*; do
    says contents " \./usr/share/doc/pcollsim/${file#"$PCS_SOURCE/"}\$"
done
dpkg-deb --contents package/libpcoll-dev_*.deb > contents || fail "no package of the library"
says contents ' \./usr/include/pcoll\.h$'

dpkg-deb --extract package/pcollsim_*.deb root
pcollsim=$PWD/root/usr/bin/pcollsim
main_job "$PWD/root/usr" smpi
exit "$failed"
