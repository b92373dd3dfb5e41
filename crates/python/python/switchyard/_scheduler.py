"""Schedulers that are written in Python."""

import copy
import inspect
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from typing import Any, Protocol, TypeAlias

from ._convert import settings_to_json
from ._mistakes import reject_lost_sorting, reject_misspellings
from ._native import ClusterView, Job, Node, Simulation

_FUNCTIONS = ("priority", "node_score", "schedule")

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


class HasPriority(Protocol):
    def priority(self, job: Job, /) -> Priority: ...


class HasNodeScore(Protocol):
    def node_score(self, job: Job, node: Node, /) -> float: ...


class HasSchedule(Protocol):
    def schedule(self, cluster: ClusterView, /) -> object: ...


AnyScheduler: TypeAlias = (
    Scheduler | Callable[[Job], Priority] | HasPriority | HasNodeScore | HasSchedule
)
"""A plain function is a `priority`. Any object with one of a `Scheduler`'s methods works too."""
Schedulers: TypeAlias = AnyScheduler | Iterable[AnyScheduler] | Mapping[str, AnyScheduler]
"""The keys of a mapping are the schedulers' names."""


@dataclass(frozen=True, kw_only=True)
class _Renewed(Scheduler):
    begin_replay: Callable[[], None]


def simulation(
    settings: Mapping[str, object], scheduler: Schedulers | None = None, *, repeats: bool = False
) -> Simulation:
    """Return the native description of a run. With `repeats`, it has several replays."""
    convert = _for_each_replay if repeats else _scheduler
    if _has_functions(scheduler):
        schedulers = [convert(scheduler)]
    elif isinstance(scheduler, Mapping):
        schedulers = [replace(convert(one), name=str(name)) for name, one in scheduler.items()]
    elif isinstance(scheduler, Iterable) and not isinstance(scheduler, str):
        schedulers = [convert(one) for one in scheduler]
    else:
        schedulers = [] if scheduler is None else [convert(scheduler)]
    return Simulation(settings_to_json(settings), schedulers)


def _scheduler(given: object) -> Scheduler:
    """Return a plain `Scheduler` for a function, or for any object with a scheduler's methods."""
    if isinstance(given, type):
        raise TypeError(f"scheduler must be an instance, such as {given.__name__}(), not a class")
    if callable(given) and not _has_functions(given):
        name = getattr(given, "__name__", "")
        return Scheduler(priority=given, name=name if name.isidentifier() else "custom")
    names = [field.name for field in fields(Scheduler) if hasattr(given, field.name)]
    if not any(name in names for name in _FUNCTIONS):
        raise TypeError(
            f"scheduler must be a function or a Scheduler, not {type(given).__name__}; "
            "use policy for a built-in policy, and script for a Rhai script"
        )
    scheduler = Scheduler(**{name: getattr(given, name) for name in names})
    if callable(given) and not scheduler.priority:
        raise TypeError(
            f"{type(given).__name__} has a scheduler's methods, so its __call__ isn't used; "
            "to order the queue with it, name it priority"
        )
    reject_lost_sorting(scheduler.schedule)
    reject_misspellings(given, [name for name in _FUNCTIONS if not getattr(scheduler, name)])
    is_unnamed = _has_methods(given) and scheduler.name == Scheduler.name
    return replace(scheduler, name=type(given).__name__) if is_unnamed else scheduler


def _has_functions(given: object) -> bool:
    # A static lookup ignores the attributes that a proxy or a mock makes up.
    defined = (name for name in _FUNCTIONS if inspect.getattr_static(given, name, None))
    return any(callable(getattr(given, name, None)) for name in defined)


def _has_methods(given: object) -> bool:
    return any(getattr(type(given), name, None) for name in _FUNCTIONS)


def _for_each_replay(given: object) -> Scheduler:
    """Like `_scheduler`, but each replay gets its own copy of any object, which may have state."""
    original = current = _scheduler(given)
    names = [name for name in _FUNCTIONS if getattr(original, name)]
    if all(inspect.isfunction(getattr(original, name)) for name in names):
        return original
    try:
        copy.deepcopy(original)
    except Exception as error:
        raise TypeError(
            f"each run needs its own copy of the scheduler {original.name}, which can't be copied "
            f"({error}); define __deepcopy__ to say what the runs may share"
        ) from error

    def begin_replay() -> None:
        nonlocal current
        current = copy.deepcopy(original)

    def function(name: str) -> Callable[..., Any]:
        return lambda *arguments: getattr(current, name)(*arguments)

    functions: dict[str, Any] = {name: function(name) for name in names}
    return _Renewed(**(vars(original) | functions), begin_replay=begin_replay)
