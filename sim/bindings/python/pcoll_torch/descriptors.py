"""Makes room for the connections of attach() under the limit of open files."""
import contextlib
import os
import resource
import warnings

_HEADROOM = 256  # for the files that the training loop and its data loader open later


class Reservation:
    """Raises the soft limit if `count` further descriptors would leave too little room."""

    def __init__(self, count: int) -> None:
        self._before, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        self._raised_to = self._before
        needed = len(_open_descriptors()) + count
        if self._before == resource.RLIM_INFINITY or needed + _HEADROOM <= self._before:
            return
        ceiling = needed + _HEADROOM if hard == resource.RLIM_INFINITY else hard
        if needed > ceiling:
            warnings.warn(f"pcoll_torch needs about {needed} open files, but their hard limit is "
                          f"{hard}; raise it (ulimit -Hn) on every host")
        with contextlib.suppress(OSError, ValueError):  # gloo reports it if they do run out.
            resource.setrlimit(resource.RLIMIT_NOFILE, (min(needed + _HEADROOM, ceiling), hard))
            self._raised_to = min(needed + _HEADROOM, ceiling)

    def release(self) -> None:
        """Restore the limit, unless the program has changed it or has come to rely on it."""
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        if soft != self._raised_to or soft == self._before:
            return
        in_use = _open_descriptors()
        if in_use and len(in_use) + min(_HEADROOM, self._before // 2) <= self._before:
            resource.setrlimit(resource.RLIMIT_NOFILE, (self._before, hard))


def _open_descriptors() -> list[str]:
    try:
        return os.listdir("/proc/self/fd")
    except OSError:
        return []
