# An installation has the notebook, and its example policies run without the source tree.
set -eu
rm -rf ./*
cmake --install "$PCS_BUILD" --prefix "$PWD/prefix" --component Unspecified > /dev/null
unset PCOLLSIM_DATA PYTHONPATH
examples="$(prefix/bin/pcollsim --data)/examples/policies"
[ "$examples" -ef prefix/share/pcollsim/examples/policies ]
cmp "$examples/idea.ipynb" "$PCS_SOURCE/examples/policies/idea.ipynb"
for name in adasync deadline dynamic_backup; do
    [ -x "$examples/$name.py" ]
done
prefix/bin/pcollsim run microbench --set collective.kind=solo --set collective.policy=deadline \
    --policy "$examples/deadline.py" -o out
grep -q ',first,' out/decisions.csv
