"""Keeps Ctrl+C out of a live cluster's scheduler, where an exception would count as a failure."""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType

from . import _native


@contextmanager
def between_passes(cluster: _native.Cluster) -> Iterator[None]:
    """Delay the exception of Ctrl+C until the cluster has finished its scheduling pass."""
    handler = signal.getsignal(signal.SIGINT)
    if not callable(handler) or threading.current_thread() is not threading.main_thread():
        yield
        return
    delayed: BaseException | None = None

    def delay(number: int, frame: FrameType | None) -> None:
        nonlocal delayed
        try:
            handler(number, frame)
        except BaseException as exception:
            # A second Ctrl+C gets through, in case the scheduler is stuck in a loop.
            if delayed is not None:
                raise
            delayed = exception
            cluster.set_stopping(True)

    signal.signal(signal.SIGINT, delay)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, handler)
        if delayed is not None:
            cluster.set_stopping(False)
            raise delayed from None
