"""Supplies what FSDP2 itself lacks on CPUs before PyTorch 2.9: events on streams, gloo's mean, and
a copy of gathered parameters that autograd does not take for a change."""
import torch
import torch.distributed as dist


def _with_mean(collective):
    def run(*arguments, op=dist.ReduceOp.SUM, group=None, **keywords):
        if op != dist.ReduceOp.AVG or not isinstance(group, dist.ProcessGroup):
            return collective(*arguments, op=op, group=group, **keywords)
        collective(*arguments, group=group, **keywords)
        (arguments[0] if arguments else keywords["output"]).div_(group.size())
        return None

    return run


def install():
    if torch.__version__ >= "2.9":
        return
    torch.cpu.Stream.record_event = lambda self: torch.cpu.Event()
    torch.cpu.Stream.wait_event = lambda self, event: None
    copy = torch.ops.fsdp.split_with_sizes_copy
    torch.ops.fsdp.split_with_sizes_copy = lambda *arguments, out, **keywords: copy(
        *arguments, out=[each.data for each in out], **keywords)
    dist.all_reduce = _with_mean(dist.all_reduce)
    dist.reduce_scatter_tensor = _with_mean(dist.reduce_scatter_tensor)
