"""Schedulers that are written in Python."""

import dis
import warnings
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from itertools import pairwise
from typing import TypeAlias

from ._convert import settings_to_json
from ._native import ClusterView, Job, Node, Simulation
from ._warnings import SwitchyardWarning

_FUNCTIONS = {"priority", "node_score", "schedule"}

Priority: TypeAlias = float | Sequence[float | str]
"""In a tuple, each item breaks the ties of those before it."""


@dataclass(frozen=True, kw_only=True)
class Scheduler:
    """Up to three functions that replace parts of a policy.

    Pass them as arguments, or define them as methods of a subclass. They may be called at any time
    and in any order, so a run is only reproducible if their results depend on nothing but their
    arguments.
    """

    priority: Callable[[Job], Priority] | None = None
    """Orders the queue, highest first."""
    node_score: Callable[[Job, Node], float] | None = None
    """Places each job on the nodes with the highest scores."""
    schedule: Callable[[ClusterView], object] | None = None
    """Starts and preempts jobs, in place of the policy's backfill rule."""
    priority_is_fixed: bool = False
    """Whether `priority` ignores `pending_minutes`, so that one call for each job is enough."""
    name: str = "custom"
    """Results call the combination `POLICY+NAME`. A class with methods goes by its own name."""

    def __post_init__(self) -> None:
        # An argument that was left out must not hide what a subclass defines.
        for field in fields(Scheduler):
            if vars(self).get(field.name) is field.default:
                vars(self).pop(field.name, None)
        if not (self.priority or self.node_score or self.schedule):
            raise TypeError("a Scheduler needs priority, node_score or schedule")


# A subclass may set attributes such as its name.
del Scheduler.__setattr__

AnyScheduler: TypeAlias = Scheduler | Callable[[Job], Priority]
"""A plain function is a `priority`."""
Schedulers: TypeAlias = AnyScheduler | Iterable[AnyScheduler] | Mapping[str, AnyScheduler]
"""The keys of a mapping are the schedulers' names."""


def simulation(settings: Mapping[str, object], scheduler: Schedulers | None = None) -> Simulation:
    """Return the native description of a run."""
    if isinstance(scheduler, Mapping):
        schedulers = [replace(_scheduler(one), name=str(name)) for name, one in scheduler.items()]
    elif isinstance(scheduler, Iterable) and not isinstance(scheduler, str):
        schedulers = [_scheduler(one) for one in scheduler]
    else:
        schedulers = [] if scheduler is None else [_scheduler(scheduler)]
    return Simulation(settings_to_json(settings), schedulers)


def _scheduler(given: object) -> Scheduler:
    """Return a plain `Scheduler` for a function, or for any object with a scheduler's methods."""
    if isinstance(given, type):
        raise TypeError(f"scheduler must be an instance, such as {given.__name__}(), not a class")
    if callable(given) and not isinstance(given, Scheduler):
        name = getattr(given, "__name__", "")
        return Scheduler(priority=given, name=name if name.isidentifier() else "custom")
    names = [field.name for field in fields(Scheduler) if hasattr(given, field.name)]
    if not _FUNCTIONS.intersection(names):
        raise TypeError(
            f"scheduler must be a function or a Scheduler, not {type(given).__name__}; "
            "use policy for a built-in policy, and script for a Rhai script"
        )
    scheduler = Scheduler(**{name: getattr(given, name) for name in names})
    _warn_about_lost_sorting(scheduler.schedule)
    has_methods = any(getattr(type(given), name, None) for name in _FUNCTIONS)
    is_unnamed = has_methods and scheduler.name == Scheduler.name
    return replace(scheduler, name=type(given).__name__) if is_unnamed else scheduler


def _warn_about_lost_sorting(schedule: object) -> None:
    """Warn about `cluster.pending.sort()`, which sorts a new list that nothing else refers to."""
    code = getattr(schedule, "__code__", None)
    for read, call in pairwise(dis.get_instructions(code) if code else []):
        is_list = read.opname == "LOAD_ATTR" and read.argval in ("pending", "running", "nodes")
        is_method = call.opname in ("LOAD_ATTR", "LOAD_METHOD")
        if code and is_list and is_method and call.argval in ("sort", "reverse"):
            warnings.warn_explicit(
                f"cluster.{read.argval} is a new list each time, so {call.argval}() has no effect "
                f"on it; loop over sorted(cluster.{read.argval}, key=...) instead",
                SwitchyardWarning,
                code.co_filename,
                code.co_firstlineno,
            )
