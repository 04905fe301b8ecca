"""The entry point of `python -m pcoll_torch.check`."""
import os
import sys

from ..adapters.c10d import dist
from . import machines, options, runner
from .job import Job


def main(arguments: list[str]) -> int:
    chosen = options.parse(arguments, list(runner.STAGES))
    try:
        options.check_launch(os.environ)
        machine = machines.select(chosen.device)
        backends = machine.choose_backends(chosen.backend)
    except options.UsageError as error:
        print(f"{options.PROGRAM}: error: {error}", file=sys.stderr)
        return 2
    store, rank, ranks = next(dist.rendezvous("env://"))
    dist.init_process_group(machine.backends[-1], store=dist.PrefixStore("job", store), rank=rank,
                            world_size=ranks)
    job = Job(dist.PrefixStore("check", store), machine, chosen)
    is_correct = runner.run(job, backends)
    dist.destroy_process_group()
    job.leave()
    return 0 if is_correct else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
