"""Schedulers that are written in Python."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import TypeAlias

from ._convert import settings_to_json
from ._native import ClusterView, Job, Node, Simulation


@dataclass(frozen=True, kw_only=True)
class Scheduler:
    """Up to three functions that replace parts of a policy.

    They may be called at any time and in any order, so a run is only reproducible if their results
    depend on nothing but their arguments.
    """

    priority: Callable[[Job], float] | None = None
    """Orders the queue, highest first."""
    node_score: Callable[[Job, Node], float] | None = None
    """Places each job on the nodes with the highest scores."""
    schedule: Callable[[ClusterView], object] | None = None
    """Starts jobs, in place of the policy's backfill rule."""
    priority_is_fixed: bool = False
    """Whether `priority` ignores `pending_minutes`, so that one call for each job is enough."""
    name: str = "custom"
    """Results call the combination `POLICY+NAME`."""

    def __post_init__(self) -> None:
        if not (self.priority or self.node_score or self.schedule):
            raise TypeError("a Scheduler needs priority, node_score or schedule")


AnyScheduler: TypeAlias = Scheduler | Callable[[Job], float]
"""A plain function is a `priority`."""


def simulation(
    settings: Mapping[str, object], scheduler: AnyScheduler | Iterable[AnyScheduler] | None = None
) -> Simulation:
    """Return the native description of a run."""
    if isinstance(scheduler, Iterable) and not isinstance(scheduler, str):
        schedulers = [_scheduler(one) for one in scheduler]
    else:
        schedulers = [] if scheduler is None else [_scheduler(scheduler)]
    return Simulation(settings_to_json(settings), schedulers)


def _scheduler(given: object) -> Scheduler:
    if isinstance(given, Scheduler):
        return given
    if not callable(given):
        raise TypeError(
            f"scheduler must be a function or a Scheduler, not {type(given).__name__}; "
            "use policy for a built-in policy, and script for a Rhai script"
        )
    name = getattr(given, "__name__", "")
    return Scheduler(priority=given, name=name if name.isidentifier() else "custom")
