"""The adapter of Lightning's Trainer, from the package lightning.pytorch or pytorch_lightning."""
import importlib
import secrets
from types import CodeType
from typing import Any, Optional

from . import ddp
from .c10d import default_store, dist
from .private import Changes, require
from .trainer import NOT_DISTRIBUTED, Adapter, Loop, Runs, code_of, refuse_second_callback

_SIGNAL_BROADCAST = "the broadcast of SIGTERM"
_PURPOSE = "replace the broadcast of SIGTERM, which no option turns off"
_BUFFER_CHANGE = ("DDP's broadcast_buffers=False: after the start, buffers such as BatchNorm's "
                  "statistics stay local to each rank, so log a validation metric with "
                  "sync_dist=True if a scheduler monitors it; otherwise the replicas can diverge")
_SIGNAL_CHANGE = ("the broadcast of SIGTERM: the ranks agree on their last batch through the job's "
                  "store instead")


def _make_callback(package: str, adapter: "LightningAdapter", runs: Runs) -> Any:
    base: Any = importlib.import_module(package).Callback

    class PcollCallback(base):
        """Reports the beginning and the end of fit()."""

        def __reduce__(self) -> tuple[Any, ...]:  # The strategy ddp_spawn pickles the trainer.
            return _make_callback, (package, adapter, runs)

        def on_fit_start(self, trainer: Any, module: Any) -> None:
            adapter.take_signal()

        def on_train_start(self, trainer: Any, module: Any) -> None:
            runs.begin_run(trainer.strategy.model)

        def on_train_end(self, trainer: Any, module: Any) -> None:
            if adapter.is_partial:
                dist.barrier()  # Rank 0 may hold the store, which ranks that are behind still use.
            self.on_exception(trainer, module, None)

        def on_exception(self, trainer: Any, module: Any, exception: object) -> None:
            runs.end_run()
            adapter.release_signal()

    return PcollCallback()


class _StopAgreement:
    """Finds the batch before which all ranks stop, without making any of them wait.

    One key of the store holds the number of the latest batch that any rank has begun. A rank that
    wants to stop replaces it by a mark on the following batch, which no rank can have begun.
    """

    def __init__(self, key: str) -> None:
        self._store, self._key, self._batch = default_store(), key, 0
        self._exchange("", "0")

    def is_time_to_stop(self, is_requested: bool) -> bool:
        """Call this before each batch."""
        self._batch += 1
        latest = str(self._batch - 1)
        if not is_requested:
            latest = self._exchange(latest, str(self._batch))
        while is_requested and latest.isdigit():
            latest = self._exchange(latest, f"stop {int(latest) + 1}")
        return latest == f"stop {self._batch}"

    def _exchange(self, expected: str, desired: str) -> str:
        return str(self._store.compare_set(self._key, expected, desired).decode())


class LightningAdapter(Adapter):
    """A Trainer of Lightning. It must stay picklable until fit() has started the ranks."""

    def __init__(self, trainer: Any, is_partial: bool, package: str) -> None:
        super().__init__(trainer, is_partial)
        self._package = package
        self._signal_changes: Optional[Changes] = None
        self._has_signal = False
        # Before Lightning 2.5.2, each rank handles SIGTERM by itself, and none waits for that.
        self._has_broadcast = hasattr(trainer.fit_loop.epoch_loop, "_broadcast_sigterm_tensor")

    def install(self, runs: Runs) -> list[str]:
        refuse_second_callback(self.trainer.callbacks)
        changed = []
        if self.is_partial:
            self._refuse_collectives()
            changed.append(_BUFFER_CHANGE)
        if self.is_partial and self._has_broadcast:
            require(self.trainer, "_signal_connector._sigterm_notifier_fn", _PURPOSE)
            changed.append(_SIGNAL_CHANGE)
        self.trainer.callbacks.insert(0, _make_callback(self._package, self, runs))
        return changed

    def uninstall(self) -> None:
        self.release_signal()
        self.trainer.callbacks = [each for each in self.trainer.callbacks
                                  if type(each).__name__ != "PcollCallback"]

    def prepare(self, model: Any, changes: Changes) -> Loop:
        trainer = self.trainer
        if trainer.world_size < 2:
            raise ValueError(NOT_DISTRIBUTED)
        if not self.is_partial:
            return Loop("lightning", self._name_settings(),
                        frozenset({_SIGNAL_BROADCAST, ddp.BUFFER_BROADCAST}))
        self._refuse_collectives()  # The module may have added callbacks.
        ddp.stop_buffer_broadcast(model, changes)
        if self._has_broadcast:
            name = trainer.strategy.broadcast(secrets.token_hex())
            agreement = _StopAgreement(f"pcoll-stop-{name}")
            changes.set(trainer.fit_loop.epoch_loop, "_broadcast_sigterm_tensor",
                        lambda: self._stop_if_agreed(agreement))
        return Loop("lightning")

    def is_first_rank(self) -> bool:
        return bool(self.trainer.is_global_zero)

    def take_signal(self) -> None:
        """Lightning's handler runs a broadcast, and lets each rank stop at a step of its own."""
        if self.is_partial and self._has_broadcast:
            self.release_signal()
            self._signal_changes, self._has_signal = Changes(), False
            self._signal_changes.set(self.trainer._signal_connector, "_sigterm_notifier_fn",
                                     self._on_signal)

    def release_signal(self) -> None:
        changes, self._signal_changes = self._signal_changes, None
        if changes:
            changes.restore()
            self.trainer._signal_connector.received_sigterm |= self._has_signal

    def _on_signal(self, number: int, frame: object) -> None:
        connector = self.trainer._signal_connector
        if self._signal_changes is None:  # The handler outlasts a close() during fit().
            connector._sigterm_notifier_fn(number, frame)
        elif not self._has_signal:
            self._has_signal = True
            if self.trainer.strategy.launcher is not None:
                self.trainer.strategy.launcher.kill(number)

    def _stop_if_agreed(self, agreement: _StopAgreement) -> None:
        if agreement.is_time_to_stop(self._has_signal):
            self._has_signal = True
            dist.barrier()
            raise importlib.import_module(
                f"{self._package}.utilities.exceptions").SIGTERMException()

    def _name_settings(self) -> dict[CodeType, str]:
        if not self._has_broadcast:
            return {}
        loop_type = type(self.trainer.fit_loop.epoch_loop)
        return {code_of(loop_type, "_broadcast_sigterm_tensor", _PURPOSE): _SIGNAL_BROADCAST}

    def _refuse_collectives(self) -> None:
        callbacks = importlib.import_module(f"{self._package}.callbacks")
        purpose = "find callbacks that broadcast in every step"
        for each in self.trainer.callbacks:
            if (isinstance(each, callbacks.Timer) and each.time_remaining() is not None
                    and require(each, "_interval", purpose) == "step"):
                raise ValueError("max_time broadcasts rank 0's clock in every step; use max_steps, "
                                 "or Timer(duration, interval='epoch')")
            if (isinstance(each, callbacks.ModelCheckpoint)
                    and require(each, "_train_time_interval", purpose) is not None):
                raise ValueError("train_time_interval broadcasts rank 0's clock in every step; use "
                                 "every_n_train_steps")
