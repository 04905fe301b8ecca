# conda_python.sh NAME ARGUMENTS... runs a Python with a version of PyTorch that Debian lacks.
# conda_python.sh NAME --prepare    first creates it from conda-forge.
#
# NAME is "current", for the current PyTorch and the trainers; "middle", for a version between that
# and Debian's; or "older", for the oldest supported FSDP2 and Lightning. The variables PCS_PYTHON,
# PCS_MIDDLE_PYTHON and PCS_OLDER_PYTHON name Pythons to use instead.
#
# "older" also has the newest transformers, whose tokenizers conda-forge lacks for the Python that
# the current PyTorch needs.
set -eu
name=$1
shift
if [ "$name" = current ]; then
    given=${PCS_PYTHON:-}
    packages=(python=3.13 pytorch-cpu=2.14.1 transformers=5.9.0 accelerate=1.13.0 lightning=2.6.6)
elif [ "$name" = older ]; then
    given=${PCS_OLDER_PYTHON:-}
    packages=(python=3.12 pytorch-cpu=2.6.0 lightning=2.2.5 pytorch-lightning=2.2.5 'setuptools<80'
        transformers=5.17.0 accelerate=1.13.0)
else
    given=${PCS_MIDDLE_PYTHON:-}
    packages=(python=3.9 pytorch-cpu=2.3.1 'numpy<2')
fi
environment=$PCS_BUILD/$name-python
python=${given:-$environment/bin/python}

if [ "$1" != --prepare ]; then
    exec "$python" "$@"
fi
if [ -z "$given" ]; then
    bash "$PCS_SOURCE/cmake/conda_environment.sh" "$environment" "${packages[@]}" pytest
fi
"$python" -c 'import pytest, torch; print("PyTorch", torch.__version__)'
