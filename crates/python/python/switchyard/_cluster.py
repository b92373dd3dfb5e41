"""A live cluster that runs step by step."""

import json
from collections.abc import Mapping
from datetime import timedelta
from typing import TypedDict, cast

from ._convert import FilePath, Table, Trace, to_json
from ._scheduler import AnyScheduler, simulation


class State(TypedDict):
    """The main numbers of a `Cluster` at one moment."""

    simulated_s: float
    policy: str
    leader: str | None
    pending: int
    running: int
    finished: int
    requeued: int
    backfilled: int
    mean_wait_per_start_s: float | None
    served_share: float | None
    done: bool
    violations: list[str]
    digest: str


class Cluster:
    """A simulated cluster with its control plane, starting at time zero.

    It takes the arguments of `replay`, or a `scenario` (a path or a dict) with the flags of
    `switchyard run`.
    """

    def __init__(
        self,
        trace: Trace | None = None,
        *,
        scenario: FilePath | Mapping[str, object] | None = None,
        scheduler: AnyScheduler | None = None,
        **settings: object,
    ) -> None:
        given = {"trace": trace, "scenario": scenario, **settings}
        self._native = simulation(given, scheduler).cluster()

    def advance(self, duration: float | str | timedelta) -> None:
        """Run for a number of seconds, or for a duration such as `"10min"`."""
        self._native.advance(to_json(duration))

    def finish(self) -> None:
        """Run until all jobs have ended, or nothing makes progress any more."""
        self._native.finish()

    def inject(self, action: str | Mapping[str, object]) -> None:
        """Apply a scenario's intervention now, such as `{"crash_node": "n3"}` or `"heal"`."""
        self._native.inject(to_json(action))

    def copy(self) -> "Cluster":
        """Return a cluster that continues independently from this moment."""
        other = object.__new__(Cluster)
        other._native = self._native.copy()
        return other

    __copy__ = copy

    def state(self) -> State:
        """Return the time, the leader, the counts of jobs, and the digest."""
        return cast(State, json.loads(self._native.state()))

    def jobs(self) -> Table:
        """Return one row for each accepted job. A pending job has a `reason`."""
        return cast(Table, json.loads(self._native.jobs()))

    def nodes(self) -> Table:
        """Return one row for each node, as the control plane sees it."""
        return cast(Table, json.loads(self._native.nodes()))

    def events(self) -> Table:
        """Return one row for each of the latest 20,000 events."""
        return cast(Table, json.loads(self._native.events()))

    @property
    def notes(self) -> list[str]:
        """What was assumed, skipped or ignored when the cluster was built."""
        return self._native.notes()

    def __repr__(self) -> str:
        return f"Cluster({self.state()})"
