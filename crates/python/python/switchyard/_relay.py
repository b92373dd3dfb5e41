"""Lets each copy of a cluster have its own scheduler, although the native copies share one."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import replace
from typing import Any

from ._scheduler import Scheduler

_current: ContextVar[Scheduler | None] = ContextVar("scheduler")


def relay(scheduler: Scheduler) -> Scheduler:
    """Return a scheduler like this one, which passes each call to the one that is in use."""

    def function(name: str) -> Callable[..., Any]:
        return lambda *arguments: getattr(_current.get(), name)(*arguments)

    names = [name for name in ("priority", "node_score", "schedule") if getattr(scheduler, name)]
    functions: dict[str, Any] = {name: function(name) for name in names}
    return replace(scheduler, **functions)


@contextmanager
def using(scheduler: Scheduler | None) -> Iterator[None]:
    token = _current.set(scheduler)
    try:
        yield
    finally:
        _current.reset(token)
