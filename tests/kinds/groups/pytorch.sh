# Simulated hierarchical SGD has the weights of PyTorch's own averager, on every rank after every step.
# PCS_PYTHON names another Python with PyTorch.
set -eu
python=${PCS_PYTHON:-/usr/bin/python3}
"$python" -c 'import importlib.util, sys; sys.exit(not importlib.util.find_spec("torch"))' || exit 77

cat > scenario.yaml << 'END'
format: 1
ranks: 4
steps: 24
collective: {kind: hierarchical-sgd, levels: 2x2/6x4, type: float64}
train: {model: hyperplane, dimensions: 4, points: 256, batch: 16, eval_every: 1, rate: 0.02, momentum: 0.9}
workload: {compute: {distribution: exponential, mean: 1ms}}
END
"$PCS_BUILD/tests/kinds/groups/groups_training_data" scenario.yaml > weights.txt
rm -f store
OMP_NUM_THREADS=1 "$python" "$PCS_SOURCE/tests/kinds/groups/pytorch.py" weights.txt
