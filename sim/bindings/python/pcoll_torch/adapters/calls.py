"""The adapter that intercepts torch.distributed's calls, for as long as somebody observes them.

The methods of ProcessGroup are wrapped, rather than the functions of torch.distributed, so that
names that a program imported earlier are covered. Collectives that C++ code starts are not seen.
"""
import functools
import inspect
import re
import sys
import warnings
import weakref
from types import FrameType
from typing import Any, Callable, ContextManager, Optional

import torch

from .autograd import keep_eager
from .c10d import Group, dist
from .private import Changes, require

# The observer's context for each stretch in which the caller may wait for the collective.
Timer = Callable[[], ContextManager[Any]]
# It receives the group, the name of the operation and the calling frame.
Observer = Callable[[Group, str, Optional[FrameType]], Optional[Timer]]

_COLLECTIVE = re.compile(r"_?(all_?(reduce|gather|to_?all)|reduce|broadcast|(monitored_)?barrier"
                         r"|gather|scatter|send|recv)")
_FUNCTIONAL = ("all_reduce", "all_reduce_", "all_reduce_coalesced", "all_reduce_coalesced_",
               "all_gather_into_tensor", "all_gather_into_tensor_coalesced",
               "reduce_scatter_tensor", "reduce_scatter_tensor_coalesced", "broadcast",
               "broadcast_", "all_to_all_single")
_MAX_UNWAITED = 4096
_PURPOSE = "time the collectives of DTensor"


def observe(observer: Observer, changes: Changes) -> None:
    """Report every collective of this process to `observer`, until `changes` is restored."""
    interceptor = getattr(dist.ProcessGroup, "pcoll_interceptor", None) or _Interceptor()
    interceptor.observers += (observer,)
    changes.on_restore(functools.partial(interceptor.remove, observer))


def _can_wrap_operators() -> bool:
    """A wrapper in the dispatcher must receive the dispatch keys, and be able to pass them on."""
    return (hasattr(require(torch, "_ops.OpOverload", _PURPOSE), "redispatch")
            and "with_keyset" in inspect.signature(torch.library.Library.impl).parameters)


def _run_timed(timers: list[Timer], function: Callable[..., Any], *arguments: Any,
               **keywords: Any) -> Any:
    if not timers:
        return function(*arguments, **keywords)
    with timers[0]():
        return _run_timed(timers[1:], function, *arguments, **keywords)


def _caller() -> Optional[FrameType]:
    frame: Optional[FrameType] = sys._getframe()
    while frame and frame.f_code.co_filename == __file__:
        frame = frame.f_back
    return frame


class _Interceptor:
    """The wrappers. All observers share them, and find them through the class that they wrap."""

    def __init__(self) -> None:
        self.observers: tuple[Observer, ...] = ()
        self._works: weakref.WeakKeyDictionary[Any, list[Timer]] = weakref.WeakKeyDictionary()
        self._outputs: dict[int, list[Timer]] = {}  # by the address of a functional result
        self._changes = Changes()
        try:
            self._wrap_methods()
            if _can_wrap_operators():
                self._wrap_operators()
            elif hasattr(dist, "device_mesh"):  # Older versions have no DTensor.
                warnings.warn(f"with PyTorch {torch.__version__}, pcoll_torch cannot time the "
                              "collectives of DTensor or of compiled code; if the loop has any, "
                              "the waiting in them counts as compute time")
        except BaseException:
            self._changes.restore()
            raise

    def remove(self, observer: Observer) -> None:
        self.observers = tuple(each for each in self.observers if each is not observer)
        if not self.observers:
            self._changes.restore()

    def _announce(self, group: Group, operation: str) -> list[Timer]:
        frame = _caller()
        return [timer for each in self.observers if (timer := each(group, operation, frame))]

    # ---- ProcessGroup and Work ------------------------------------------------------------------

    def _wrap_methods(self) -> None:
        # PyTorch 1.13 does not export the class of a running collective.
        work_type = require(torch, "_C._distributed_c10d.Work", "time the loop's collectives")
        wait = work_type.wait

        def timed_wait(work: Any, *arguments: Any, **keywords: Any) -> Any:
            return _run_timed(self._works.pop(work, []), wait, work, *arguments, **keywords)

        self._changes.set(work_type, "wait", keep_eager(timed_wait))
        self._changes.set(dist.ProcessGroup, "pcoll_interceptor", self)
        for name in filter(_COLLECTIVE.match, dir(dist.ProcessGroup)):
            self._changes.set(dist.ProcessGroup, name, self._wrap_method(name))

    def _wrap_method(self, name: str) -> Callable[..., Any]:
        method = getattr(dist.ProcessGroup, name)

        def start(group: Group, *arguments: Any, **keywords: Any) -> Any:
            timers = self._announce(group, name)
            work = _run_timed(timers, method, group, *arguments, **keywords)
            if timers and work is not None:
                self._works[work] = timers
            return work

        return keep_eager(start)

    # ---- functional collectives, which DTensor and compiled code use ----------------------------

    def _wrap_operators(self) -> None:
        """These operators call the backend from C++, so they are wrapped in the dispatcher."""
        require(torch.ops, "_c10d_functional.wait_tensor", _PURPOSE)
        self._resolve = require(dist.distributed_c10d, "_resolve_process_group", _PURPOSE)
        self._is_traced = require(torch, "_is_functional_tensor", _PURPOSE)
        self._key = require(torch, "_C.DispatchKey.BackendSelect", _PURPOSE)
        library: Any = torch.library.Library("_c10d_functional", "IMPL")
        self._changes.on_restore(require(library, "_destroy", "restore PyTorch's operators"))
        for name in (*_FUNCTIONAL, "wait_tensor"):
            operator = require(torch.ops, f"_c10d_functional.{name}.default", _PURPOSE)
            wrapper: Any = self._wait_tensor if name == "wait_tensor" else self._start_functional
            library.impl(name, keep_eager(functools.partial(wrapper, operator)), "BackendSelect",
                         with_keyset=True)

    def _is_real(self, tensor: Any) -> bool:
        """torch.compile() also calls the operators, with tensors that have no data."""
        return type(tensor) in (torch.Tensor, torch.nn.Parameter) and not self._is_traced(tensor)

    def _call_below(self, operator: Any, keys: Any, *arguments: Any) -> Any:
        """Unlike a kernel's call_boxed(), this releases the GIL while it waits."""
        return operator.redispatch(keys.remove(self._key), *arguments)

    def _start_functional(self, operator: Any, keys: Any, *arguments: Any) -> Any:
        output = self._call_below(operator, keys, *arguments)
        tensors = [each for each in (output if isinstance(output, list) else [output])
                   if self._is_real(each)]
        if tensors:
            group = arguments[-1]
            timers = self._announce(self._resolve(group) if isinstance(group, str) else group,
                                    operator.__name__)
            if len(self._outputs) > _MAX_UNWAITED:
                self._outputs.clear()
            self._outputs.update((each.untyped_storage().data_ptr(), timers) for each in tensors)
        return output

    def _wait_tensor(self, operator: Any, keys: Any, tensor: Any) -> Any:
        address = tensor.untyped_storage().data_ptr() if self._is_real(tensor) else -1
        return _run_timed(self._outputs.pop(address, []), self._call_below, operator, keys, tensor)
