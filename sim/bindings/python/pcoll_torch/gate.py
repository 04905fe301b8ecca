"""Binding of ../gate.h, which documents each function. The protocol itself is in C."""
import ctypes
import enum
from ctypes import c_bool, c_char_p, c_double, c_int, c_uint32, c_void_p
from pathlib import Path
from typing import Any, Iterator, NamedTuple

TIMER = 0
_MESSAGE_SIZE = 256


class Deposit(enum.Enum):
    """What a new gradient does to the gradients that no round has taken yet."""

    REPLACE = 0
    ADD = 1
    DROP = 2


class Signal(NamedTuple):
    """A control message between two gates."""

    kind: int
    round: int
    value: int


class _Outgoing(ctypes.Structure):
    _fields_ = [("peer", c_int), ("kind", c_int), ("round", c_uint32), ("value", c_uint32)]


def _load() -> ctypes.PyDLL:
    path = Path(__file__).with_name("libgate.so")
    if not path.exists():
        raise ImportError(f"attach() needs {path}, which was not built; it needs GCC 16 or newer, "
                          "so name that compiler in CC, and repeat `pip install` with the options "
                          "--force-reinstall --no-cache-dir --no-deps")
    library = ctypes.PyDLL(str(path))  # Releasing the GIL would take longer than the calls do.
    signatures: dict[str, tuple[Any, ...]] = {
        "create": (c_void_p, c_char_p, c_int, c_int, c_uint32, c_char_p),
        "destroy": (None, c_void_p),
        "max_lag": (c_uint32, c_void_p),
        "sync_period": (c_uint32, c_void_p),
        "grace_s": (c_double, c_void_p),
        "is_sync": (c_bool, c_void_p),
        "holds_buckets": (c_bool, c_void_p),
        "waits_for_all": (c_bool, c_void_p, c_uint32),
        "call": (c_int, c_void_p, c_uint32),
        "pause": (None, c_void_p),
        "receive": (c_bool, c_void_p, c_int, c_uint32, c_uint32),
        "next_signal": (c_bool, c_void_p, ctypes.POINTER(_Outgoing)),
        "take": (c_bool, c_void_p),
        "is_closing": (c_bool, c_void_p),
        "publish": (None, c_void_p),
    }
    for name, (result, *arguments) in signatures.items():
        function = getattr(library, f"pcoll_gate_{name}")
        function.restype, function.argtypes = result, arguments
    return library


class Gate:
    """Decides on one rank when rounds start. The owner serializes all calls."""

    def __init__(self, rule: str, rank: int, ranks: int, rounds_before: int) -> None:
        self._handle = None
        self._library = _load()
        message = ctypes.create_string_buffer(_MESSAGE_SIZE)
        self._handle = self._library.pcoll_gate_create(rule.encode(), rank, ranks, rounds_before,
                                                       message)
        if not self._handle:
            raise ValueError(f"rule {rule!r}: {message.value.decode(errors='replace')}")
        self.rank, self.ranks = rank, ranks
        self.max_lag: int = self._library.pcoll_gate_max_lag(self._handle)
        self.sync_period: int = self._library.pcoll_gate_sync_period(self._handle)
        self.grace_s: float = self._library.pcoll_gate_grace_s(self._handle)
        self.is_sync: bool = self._library.pcoll_gate_is_sync(self._handle)
        self.holds_buckets: bool = self._library.pcoll_gate_holds_buckets(self._handle)

    def __del__(self) -> None:
        if self._handle:
            self._library.pcoll_gate_destroy(self._handle)

    def waits_for_all(self, number: int) -> bool:
        return bool(self._library.pcoll_gate_waits_for_all(self._handle, number))

    def call(self, step: int) -> Deposit:
        deposit = self._library.pcoll_gate_call(self._handle, step)
        if deposit < 0:
            raise RuntimeError(f"step {step} is out of order")
        return Deposit(deposit)

    def pause(self) -> None:
        self._library.pcoll_gate_pause(self._handle)

    def receive(self, signal: Signal) -> None:
        if not self._library.pcoll_gate_receive(self._handle, *signal):
            raise RuntimeError(f"{signal} violates the protocol")

    def due_signals(self) -> Iterator[tuple[int, Signal]]:
        """Yield the receiver and content of each signal that must be sent now."""
        out = _Outgoing()
        while self._library.pcoll_gate_next_signal(self._handle, out):
            yield out.peer, Signal(out.kind, out.round, out.value)

    def take(self) -> bool:
        return bool(self._library.pcoll_gate_take(self._handle))

    def is_closing(self) -> bool:
        return bool(self._library.pcoll_gate_is_closing(self._handle))

    def publish(self) -> None:
        self._library.pcoll_gate_publish(self._handle)
