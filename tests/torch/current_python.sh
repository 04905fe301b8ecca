# current_python.sh ARGUMENTS... runs a Python that has the current PyTorch and the trainers.
# current_python.sh --prepare    first creates it from conda-forge, unless PCS_PYTHON names one.
set -eu
packages="python=3.12 pytorch-cpu=2.13.0 transformers=5.17.0 accelerate=1.13.0 lightning=2.6.6 pytest"
environment=$PCS_BUILD/current-python
python=${PCS_PYTHON:-$environment/bin/python}

if [ "$1" != --prepare ]; then
    exec "$python" "$@"
fi
if [ -z "${PCS_PYTHON:-}" ]; then
    # shellcheck disable=SC2086 # a list of words
    bash "$PCS_SOURCE/cmake/conda_environment.sh" "$environment" $packages
fi
"$python" - << 'END'
from importlib.metadata import version
for name in ("torch", "transformers", "accelerate", "lightning", "pytest"):
    print(name, version(name))
END
