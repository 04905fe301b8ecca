"""The adapter of Hugging Face's Trainer."""
from typing import Any

import torch
import transformers

from . import ddp
from .private import Changes, require
from .trainer import NOT_DISTRIBUTED, Adapter, Loop, Runs, code_of, refuse_second_callback

_TOKEN_AVERAGE = "average_tokens_across_devices"
# These names only add a hint to a call site, so a version may lack them.
_HINTS = {"_maybe_log_save_evaluate": "logging_steps", "store_flos": "logging_steps or save_steps",
          "_track_num_input_tokens": "include_num_input_tokens_seen"}


class PcollCallback(transformers.TrainerCallback):
    """Reports the beginning and the end of train()."""

    def __init__(self, trainer: Any, runs: Runs) -> None:
        self._trainer, self._runs = trainer, runs

    def on_train_begin(self, *arguments: Any, **keywords: Any) -> None:
        self._runs.begin_run(self._trainer.model_wrapped)  # The argument `model` is not wrapped.

    def on_train_end(self, *arguments: Any, **keywords: Any) -> None:
        self._runs.end_run()


class HuggingFaceAdapter(Adapter):
    """A transformers.Trainer, or an instance of a subclass."""

    def __init__(self, trainer: Any, is_partial: bool) -> None:
        super().__init__(trainer, is_partial)
        self._changes = Changes()
        # No public name tells the token count's collective from the others.
        self._settings = {code_of(transformers.Trainer, "_get_num_items_in_batch",
                                  "recognize the count of tokens"): _TOKEN_AVERAGE}
        self._settings.update((code_of(transformers.Trainer, name, "name a collective"), hint)
                              for name, hint in _HINTS.items()
                              if hasattr(transformers.Trainer, name))

    def install(self, runs: Runs) -> list[str]:
        trainer = self.trainer
        refuse_second_callback(trainer.callback_handler.callbacks)
        if trainer.args.world_size < 2:
            raise ValueError(f"{NOT_DISTRIBUTED}. On CPUs, also pass use_cpu=True")
        changed = []
        if self.is_partial:
            self._refuse_collectives()
            changed = self._change_settings()
        callback = PcollCallback(trainer, runs)
        trainer.add_callback(callback)
        self._changes.on_restore(lambda: self._remove(callback))
        return changed

    def uninstall(self) -> None:
        self._changes.restore()

    def prepare(self, model: Any, changes: Changes) -> Loop:
        arguments, removed = self.trainer.args, {_TOKEN_AVERAGE}
        if arguments.ddp_find_unused_parameters is None:
            removed.add(ddp.UNUSED_SEARCH)
        if arguments.ddp_broadcast_buffers is None:
            removed.add(ddp.BUFFER_BROADCAST)
            if self.is_partial:
                ddp.stop_buffer_broadcast(model, changes)
        return Loop("transformers", self._settings,
                    frozenset(() if self.is_partial else removed))

    def is_first_rank(self) -> bool:
        return bool(self.trainer.is_world_process_zero())

    def _remove(self, callback: PcollCallback) -> None:
        """The list is replaced, because the trainer may be iterating over it."""
        handler = self.trainer.callback_handler
        handler.callbacks = [each for each in handler.callbacks if each is not callback]

    def _refuse_collectives(self) -> None:
        trainer = self.trainer
        if trainer.args.include_num_input_tokens_seen not in ("no", False):
            raise ValueError("include_num_input_tokens_seen gathers a count from all ranks in "
                             "every step; turn it off")
        dispatches = trainer.accelerator.dispatch_batches
        if dispatches or (dispatches is None
                          and isinstance(trainer.train_dataset, torch.utils.data.IterableDataset)):
            raise ValueError("rank 0 broadcasts every batch, as it does by default for an iterable "
                             "data set; pass accelerator_config={'dispatch_batches': False}")

    def _change_settings(self) -> list[str]:
        trainer, arguments, changed = self.trainer, self.trainer.args, []
        # Trainer() has already copied its arguments for DDP to this handler.
        handler = require(trainer, "accelerator.ddp_handler", "change the settings of DDP")
        uses_ddp = not trainer.is_fsdp_enabled
        if arguments.average_tokens_across_devices:
            self._changes.set(arguments, _TOKEN_AVERAGE, False)
            changed.append(f"{_TOKEN_AVERAGE}=False: each rank averages the loss over its own "
                           "tokens, so tokens in shorter batches weigh more; for a model that "
                           "ignores num_items_in_batch, the loss and the gradients also become "
                           "smaller by the number of ranks")
        if (uses_ddp and arguments.ddp_find_unused_parameters is None
                and handler.find_unused_parameters):
            self._changes.set(handler, "find_unused_parameters", False)
            changed.append("ddp_find_unused_parameters=False: if some parameters are never used, "
                           "freeze them or pass ddp_static_graph=True")
        if uses_ddp and arguments.ddp_broadcast_buffers is None and list(trainer.model.buffers()):
            changed.append("ddp_broadcast_buffers=False: after the start, buffers such as "
                           "BatchNorm's statistics stay local to each rank, so base decisions such "
                           "as early stopping only on metrics that are gathered from all ranks, as "
                           "those of evaluate() are")
        return changed
