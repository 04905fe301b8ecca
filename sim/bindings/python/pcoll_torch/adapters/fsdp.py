"""The adapter of FSDP2, that is of fully_shard(), with plain or hybrid sharding (HSDP).

FSDP2 has no hook that can replace the allreduce between replicas: set_all_reduce_hook() runs after
it. This module therefore wraps methods of each unit, which is the group of parameters of one call
of fully_shard(). Each reduction of a unit becomes a bucket. The ranks that hold the same shard run
rounds of their own, so two shards of a replica can disagree on whether their gradient is late.
"""
import functools
from typing import Any, Callable, ContextManager, Iterator, Optional

import torch
from torch.futures import Future

from .c10d import Group, Team, dist, members
from .job import WARMUP_STEPS, Bucket, Buckets, Job, Reduce, Waits
from .private import Changes, require

Unit = Any
_PURPOSE = "follow FSDP2's backward pass"


def is_sharded(module: object) -> bool:
    return any(base.__name__ == "FSDPModule" for base in type(module).__mro__)


def find_roots(module: torch.nn.Module) -> list[torch.nn.Module]:
    """Return the outermost modules on which fully_shard() was called."""
    if is_sharded(module):
        return [module]
    return [root for child in module.children() for root in find_roots(child)]


class _Bucket:
    """The parameters that one reduction of a unit has given a gradient."""

    def __init__(self, unit: Unit, parameters: list[Any], gradients: list[Any]) -> None:
        self.unit, self.shards, self.gradients = unit, parameters, gradients
        self.number, self.is_final, self.flat = 0, False, torch.empty(0)

    def index(self) -> int:
        return self.number

    def is_last(self) -> bool:
        return self.is_final

    def buffer(self) -> torch.Tensor:
        return self.flat


class _SkippedAllreduce:
    """Takes the place of HSDP's group of replicas, as if all of them had this rank's gradient."""

    def __init__(self, group: Group) -> None:
        self.size, self.rank = group.size, group.rank

    def allreduce(self, tensors: list[torch.Tensor], options: Any) -> "_SkippedAllreduce":
        if options.reduceOp == dist.ReduceOp.SUM:
            tensors[0].mul_(self.size())
        return self

    def wait(self) -> None:
        """Before PyTorch 2.8, all_reduce() always waits for the result of allreduce()."""


class FsdpJob(Job):
    """A model on whose root fully_shard() was called."""

    def __init__(self, model: torch.nn.Module) -> None:
        super().__init__()
        self._states = list(dict.fromkeys(require(module, "_get_fsdp_state", _PURPOSE)()
                                          for module in model.modules() if is_sharded(module)))
        self._units = [unit for state in self._states for unit in _units_of(state)]
        if not self.parameters():
            raise ValueError("the sharded model has no parameter that requires a gradient")
        info = require(self._units[0], "mesh_info", "find the ranks of a replica")
        mesh = require(info, "mesh", "find the ranks of a replica")
        self.team = Team(dist.group.WORLD, require(self._units[0], "device", _PURPOSE))
        self.replicas = _replicas_of(self._units[0])
        self.kind = "hsdp" if self.replicas else "fsdp"
        self.has_subgroups = mesh.size() != self.team.size
        self._shards = None if info.shard_mesh_dim is None else mesh.get_group(info.shard_mesh_dim)

        self._is_partial, self._steps = False, 0
        self._on_pass: Optional[Callable[[], None]] = None
        self._buckets: list[_Bucket] = []  # of the backward pass in progress
        self._futures: list[Future[torch.Tensor]] = []
        self._layout: list[list[Any]] = []  # the parameters of each bucket
        self._buffers: dict[int, torch.Tensor] = {}

    def parameters(self) -> list[torch.Tensor]:
        return [parameter for unit in self._units for parameter in _parameters(unit)]

    def local(self, tensor: Any) -> torch.Tensor:
        with torch.no_grad():
            result: torch.Tensor = tensor.to_local()
        return result

    def size_in_bytes(self, bucket: Bucket) -> int:
        return int(sum(each.numel() for each in bucket.shards) * _dtype(bucket.unit).itemsize)

    def gradient_bits(self) -> int:
        largest = max(self._units, key=lambda unit: sum(map(torch.numel, _parameters(unit))))
        return int(8 * _dtype(largest).itemsize)

    def allreduce(self, bucket: Bucket) -> Future[torch.Tensor]:
        if self._is_partial:  # Otherwise FSDP has already averaged it.
            assert self.replicas
            self.replicas.allreduce([bucket.buffer().mul_(1 / self.replicas.size())]).wait()
        done: Future[torch.Tensor] = Future()
        done.set_result(bucket.buffer())
        return done

    # ---- the backward pass ----------------------------------------------------------------------

    def register_hook(self, reduce: Reduce, waits: Waits, is_partial: bool) -> None:
        if any("post_backward" in vars(unit) for unit in self._units):
            raise ValueError("the model is already recorded or attached; close() that first, or "
                             "use attach(model, rule, record=directory) to record a rule")
        self._reduce, self._waits, self._is_partial = reduce, waits, is_partial
        for unit in self._units:
            # On a GPU, FSDP communicates on other streams. The loop's stream waits in these calls.
            self._wrap(unit, "unshard", functools.partial(_run_in, waits.in_replica))
            self._wrap(unit, "wait_for_unshard", functools.partial(_run_in, waits.in_replica))
            self._wrap(unit, "finalize_backward", functools.partial(_run_in, waits.for_gradient))
            self._wrap(unit, "post_backward", functools.partial(self._reduce_unit, unit))
            if is_partial:
                require(unit, "_wait_for_post_backward", "wait for a unit's reduce-scatter")
                self.changes.set(unit.mesh_info, "replicate_process_group",
                                 _SkippedAllreduce(self.replicas))
        for state in self._states:
            self._wrap(state, "_root_post_backward_final_callback", self._finish_pass)

    def _wrap(self, owner: object, name: str, wrapper: Callable[..., Any]) -> None:
        method = require(owner, name, _PURPOSE)
        self.changes.set(owner, name, functools.partial(wrapper, method))

    def _reduce_unit(self, unit: Unit, post_backward: Callable[..., None], *arguments: Any) -> None:
        parameters = _parameters(unit)
        with self._waits.in_replica():
            if self._is_partial:
                gradients = self._take_new_gradients(unit, post_backward, arguments)
            else:
                post_backward(*arguments)
                gradients = [each.grad for each in parameters]
        pairs = [pair for pair in zip(parameters, gradients) if pair[1] is not None]
        if pairs and require(unit, "reduce_grads", _PURPOSE) and (
                not self.replicas or require(unit, "all_reduce_grads", _PURPOSE)):
            # A bucket is passed on one unit later, so that its reduce-scatter can overlap.
            self._pass_on(is_last=False)
            self._buckets.append(_Bucket(unit, *map(list, zip(*pairs))))

    def _take_new_gradients(self, unit: Unit, post_backward: Callable[..., None],
                            arguments: tuple[Any, ...]) -> list[Any]:
        """Return what this pass adds to the gradients, which keep their values for now."""
        _check_no_hooks(unit)
        if self._on_pass:
            self._on_pass()
        parameters = _parameters(unit)
        earlier = _swap_gradients(parameters, [None] * len(parameters))
        post_backward(*arguments)
        return _swap_gradients(parameters, earlier)

    def _pass_on(self, is_last: bool) -> None:
        if len(self._futures) == len(self._buckets):
            return
        bucket = self._buckets[-1]
        bucket.number, bucket.is_final = len(self._futures), is_last
        if self._is_partial:
            self._fill(bucket)
        self._futures.append(self._reduce(bucket))

    def _fill(self, bucket: _Bucket) -> None:
        index = bucket.number
        if self._steps < WARMUP_STEPS:
            self._layout[index:] = [bucket.shards]
        elif (index >= len(self._layout) or bucket.is_final != (index + 1 == len(self._layout))
              or list(map(id, bucket.shards)) != list(map(id, self._layout[index]))):
            raise RuntimeError("under HSDP, attach() needs gradients for the same parameters in "
                               "the same order in every step, but this step differs from the "
                               "first ones; use every trained parameter in each forward pass")
        with self._waits.in_replica():
            bucket.unit._wait_for_post_backward()
        parts = [self.local(each).flatten() for each in bucket.gradients]
        sizes = [each.numel() for each in parts]
        if index not in self._buffers or self._steps < WARMUP_STEPS:
            self._buffers[index] = parts[0].new_empty(sum(sizes), dtype=_dtype(bucket.unit))
        bucket.flat = self._buffers[index]
        for target, part in zip(bucket.flat.split(sizes), parts):
            target.copy_(part)

    def _finish_pass(self, final_callback: Callable[[], None]) -> None:
        try:
            final_callback()
            self._pass_on(is_last=True)
            self._steps += bool(self._buckets)
            for bucket, future in zip(self._buckets, self._futures) if self._is_partial else ():
                self._add(future.wait(), bucket.shards, bucket.gradients)
        finally:
            self._buckets, self._futures = [], []

    def _add(self, total: torch.Tensor, parameters: list[Any], spare: list[Any]) -> None:
        """Add a bucket's sum to the gradients. `spare` has a tensor for each that is missing."""
        parts = total.split([self.local(each).numel() for each in spare])
        for parameter, tensor, part in zip(parameters, spare, parts):
            if parameter.grad is None:
                self.local(tensor).copy_(part.view_as(self.local(tensor)))
                parameter.grad = tensor
            else:
                self.local(parameter.grad).add_(part.view_as(self.local(tensor)))

    # ---- only for attach() ----------------------------------------------------------------------

    def check_partial(self) -> None:
        if not self.replicas:
            raise ValueError("FSDP across all ranks needs every rank's shard in every step, so it "
                             "cannot stop waiting; use hybrid sharding (HSDP), that is a mesh of "
                             "two dimensions with at least two replicas")
        groups = [_replicas_of(unit) for unit in self._units]
        if self.has_subgroups or any(not group or members(group) != members(self.replicas)
                                     for group in groups):
            raise ValueError("HSDP is combined with tensor, pipeline or expert parallelism, and "
                             "the copies of a parameter inside a replica would drift apart; use "
                             "one mesh of two dimensions over all ranks")
        if any(each.device.type != self.team.device.type for each in self.parameters()):
            raise ValueError("the parameters are not on the mesh's device; call attach() after "
                             "to_empty(), and without CPUOffloadPolicy")
        for unit in self._units:
            _check_no_hooks(unit)

    def watch_passes(self, callback: Callable[[], None], changes: Changes) -> None:
        changes.set(self, "_on_pass", callback)

    def apply_sums(self, sums: Iterator[Buckets]) -> Iterator[None]:
        """Only some shards may have late gradients, but all must join in clipping and updates."""
        shards = self._shards and Team(self._shards, self.team.device)
        parameters = [each for bucket in self._layout for each in bucket]
        while True:
            buckets: Buckets = next(sums, [])
            if not any(shards.gather(len(buckets)) if shards else [len(buckets)]):
                return
            _swap_gradients(parameters, [torch.zeros_like(each) for each in parameters])
            for total, bucket in zip(buckets, self._layout):
                self._add(total, bucket, [each.grad for each in bucket])
            yield
            _swap_gradients(parameters, [None] * len(parameters))


def _run_in(context: Callable[[], ContextManager[Any]], method: Callable[..., Any],
            *arguments: Any, **keywords: Any) -> Any:
    with context():
        return method(*arguments, **keywords)


def _units_of(state: Any) -> list[Unit]:
    """In older versions of PyTorch, a module has at most one unit."""
    if hasattr(state, "_fsdp_param_groups"):
        return list(state._fsdp_param_groups)
    unit = require(state, "_fsdp_param_group", _PURPOSE)
    return [] if unit is None else [unit]


def _parameters(unit: Unit) -> list[Any]:
    """Between the forward and the backward pass, the module holds other, unsharded parameters."""
    shards = (require(each, "sharded_param", _PURPOSE)
              for each in require(unit, "fsdp_params", _PURPOSE))
    return [each for each in shards if each.requires_grad]


def _dtype(unit: Unit) -> Any:
    """Return the type in which FSDP reduces the unit's gradients."""
    policy = require(unit, "mp_policy", "find the type of the reduced gradients")
    return policy.reduce_dtype or policy.param_dtype or _parameters(unit)[0].dtype


def _replicas_of(unit: Unit) -> Optional[Group]:
    info = unit.mesh_info
    if require(info, "replicate_mesh_dim", "find HSDP's replicas") is None:
        return None
    require(info, "replicate_process_group", "replace HSDP's allreduce")
    group = info.mesh.get_group(info.replicate_mesh_dim)
    return group if group.size() > 1 else None


def _swap_gradients(parameters: list[Any], gradients: list[Any]) -> list[Any]:
    before = [each.grad for each in parameters]
    for parameter, gradient in zip(parameters, gradients):
        parameter.grad = gradient
    return before


def _check_no_hooks(unit: Unit) -> None:
    purpose = "find hooks that would see a gradient before it is averaged"
    # PyTorch 2.6 has no set_all_reduce_hook().
    if getattr(unit, "_all_reduce_hook", None) or any(
            require(each, "_post_accumulate_grad_hooks", purpose) for each in _parameters(unit)):
        raise ValueError("a hook from set_all_reduce_hook() or register_post_accumulate_grad_hook()"
                         " would see the gradient before attach() has averaged it; remove the "
                         "hook, and run the optimizer after backward()")
