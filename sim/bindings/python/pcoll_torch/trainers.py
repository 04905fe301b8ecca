"""The handle that record() and attach() return for a trainer.

A trainer wraps its model only when training begins, so a callback starts the work then.
"""
import warnings
from typing import Any, Callable, Optional, Union

from .adapters.job import Job
from .adapters.models import open_job
from .adapters.private import Changes
from .adapters.trainer import Adapter, Loop
from .hook import PartialAllreduce
from .recorder import Recorder

Start = Callable[[Job, Loop], Union[Recorder, PartialAllreduce]]


def find_adapter(target: Any, is_partial: bool) -> Optional[Adapter]:
    """Return None unless `target` is a trainer. Only the framework in use is imported."""
    for base in type(target).__mro__:
        if base.__module__ == "transformers.trainer":
            from .adapters.huggingface import HuggingFaceAdapter
            return HuggingFaceAdapter(target, is_partial)
        if base.__module__ in ("lightning.pytorch.trainer.trainer",
                               "pytorch_lightning.trainer.trainer"):
            from .adapters.lightning import LightningAdapter
            return LightningAdapter(target, is_partial,
                                    base.__module__.removesuffix(".trainer.trainer"))
    return None


class TrainerHandle:
    """Records or applies a rule in each run of a trainer, until close() is called."""

    def __init__(self, adapter: Adapter, start: Start) -> None:
        self._adapter, self._start = adapter, start
        self._running: Union[Recorder, PartialAllreduce, None] = None
        self._run_changes = Changes()
        self.changed_settings: list[str] = adapter.install(self)
        if self.changed_settings and adapter.is_first_rank():
            warnings.warn("attach() has changed these settings of the trainer, because each makes "
                          "the ranks wait in every step:"
                          + "".join(f"\n  - {each}" for each in self.changed_settings),
                          stacklevel=3)

    @property
    def waited_for_all(self) -> bool:
        """As in PartialAllreduce. It is true while no rule is running."""
        return not isinstance(self._running, PartialAllreduce) or self._running.waited_for_all

    def close(self) -> None:
        """Remove the callback, and give the trainer its settings back."""
        self.end_run()
        self._adapter.uninstall()

    def begin_run(self, model: Any) -> None:
        """The trainer has wrapped its model. Only its callback calls this."""
        self.end_run()
        try:
            loop = self._adapter.prepare(model, self._run_changes)
            self._running = self._start(open_job(model), loop)
        except BaseException:
            self._run_changes.restore()
            raise

    def end_run(self) -> None:
        """The trainer has finished or failed. Only its callback calls this."""
        running, self._running = self._running, None
        try:
            if running:
                running.close()
        finally:
            self._run_changes.restore()
