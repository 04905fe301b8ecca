"""Private names stay in the adapters, and importing the package changes nothing."""
import ast
import subprocess
import sys

from launch import SOURCE

PACKAGE = SOURCE / "sim/bindings/python/pcoll_torch"
NAMED_TUPLE_METHODS = {"_replace", "_asdict", "_fields"}


def is_private(name):
    return name.startswith("_") and not name.endswith("__") and name not in NAMED_TUPLE_METHODS


def private_names(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Attribute) and is_private(node.attr):
            if ast.unparse(node.value) not in ("self", "os"):  # os._exit() is documented.
                yield node.attr
        elif isinstance(node, ast.Call) and ast.unparse(node.func).endswith(("attr", "require")):
            texts = [each.value for each in node.args if isinstance(each, ast.Constant)]
            yield from (each for each in texts if isinstance(each, str) and is_private(each))
        elif isinstance(node, (ast.Import, ast.ImportFrom)):
            names = [getattr(node, "module", None) or "", *(each.name for each in node.names)]
            yield from filter(is_private, ".".join(names).split("."))


def test_private_names_are_found():
    source = "import a._b\nfrom c import _d\ne.f._g\nself._h._i\ngetattr(j, '_k')\nself._own"
    assert sorted(private_names(source)) == ["_b", "_d", "_g", "_i", "_k"]


def test_only_adapters_use_private_names():
    found = {str(path.relative_to(PACKAGE)): list(private_names(path.read_text()))
             for path in PACKAGE.rglob("*.py")}
    assert found["adapters/fsdp.py"]
    assert not {name: uses for name, uses in found.items()
                if uses and not name.startswith("adapters/")}


def test_importing_patches_nothing():
    subprocess.run([sys.executable, "-B", "-c", """if True:
        import resource, sys, torch, torch.distributed as dist

        def describe():
            owners = (dist, dist.ProcessGroup, torch._C._distributed_c10d.Work,
                      torch.nn.parallel.DistributedDataParallel)
            return ([dict(vars(each)) for each in owners], sys.getswitchinterval(),
                    resource.getrlimit(resource.RLIMIT_NOFILE))

        before = describe()
        import pcoll_torch
        assert describe() == before
        assert not {"transformers", "lightning", "pytorch_lightning"} & set(sys.modules)
        """], check=True)
