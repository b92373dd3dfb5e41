"""A live cluster that runs step by step."""

import copy
import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, nullcontext
from datetime import timedelta
from typing import Any, NoReturn, TypedDict, cast

from ._convert import FilePath, Table, Trace, to_json
from ._display import Output, Plotted
from ._interrupts import between_passes
from ._origin import Origin
from ._relay import relay, using
from ._scheduler import AnyScheduler, _scheduler, simulation


class State(TypedDict):
    """The main numbers of a `Cluster` at one moment."""

    simulated_s: float
    """The simulated time, in seconds."""
    policy: str
    """The policy in force."""
    leader: str | None
    """The letter of the replica that leads, if any does."""
    pending: int
    """The number of pending jobs."""
    running: int
    """The number of running jobs."""
    finished: int
    """The number of jobs that have ended, with any outcome."""
    requeued: int
    """How many times a job was requeued."""
    backfilled: int
    """How many starts were backfills."""
    mean_wait_per_start_s: float | None
    """The mean time pending before a start, over all starts so far."""
    served_share: float | None
    """The share of the services' demand that has been served, if there are services."""
    done: bool
    """Whether no job is left that can run."""
    violations: list[str]
    """A sentence for each violation of an invariant."""
    digest: str
    """A hash of everything that has happened. It is the same on every platform."""


class Cluster(Plotted):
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
        self._scheduler = None if scheduler is None else _scheduler(scheduler)
        with using(self._scheduler):
            self._native = simulation(given, self._scheduler and relay(self._scheduler)).cluster()
        self._origin = Origin(trace)

    def advance(self, duration: float | str | timedelta) -> None:
        """Run for a number of seconds, or for a duration such as `"10min"`."""
        with self._scheduling():
            self._native.advance(to_json("duration", duration))

    def finish(self) -> None:
        """Run until all jobs have ended, or nothing makes progress any more.

        It stops earlier at `stop_after`, or at the scenario's `until`.
        """
        with self._scheduling():
            self._native.finish()

    def step(self) -> bool:
        """Run through the scheduler's next pass. Return `False` if the run ends without one."""
        with self._scheduling():
            return self._native.step()

    def inject(self, action: str | Mapping[str, object]) -> None:
        """Apply a scenario's intervention now, such as `{"crash_node": "n04"}` or `"heal"`."""
        with self._scheduling():
            self._native.inject(to_json("action", action))

    def copy(self) -> "Cluster":
        """Return a cluster that continues independently from this moment.

        Both call the same scheduler. If it keeps state, use `copy.deepcopy` to copy that too.
        """
        other = object.__new__(Cluster)
        other._scheduler = self._scheduler
        other._native = self._native.copy()
        other._origin = self._origin
        return other

    __copy__ = copy

    def __deepcopy__(self, memo: dict[int, Any]) -> "Cluster":
        other = memo[id(self)] = self.copy()
        other._scheduler = copy.deepcopy(self._scheduler, memo)
        return other

    def __reduce__(self) -> NoReturn:
        raise TypeError(
            "a live Cluster can't be pickled; use copy() for a second one in this process, or "
            "save_scenario() for a file that Cluster(scenario=...) plays again"
        )

    def state(self) -> State:
        """Return the time, the leader, the counts of jobs, and the digest."""
        return cast(State, json.loads(self._native.state()))

    def jobs(self) -> Table:
        """Return one row for each accepted job. A pending job has a `reason`."""
        with self._scheduling():
            return self._origin.complete(json.loads(self._native.jobs()))

    def nodes(self) -> Table:
        """Return one row for each node, as the control plane sees it."""
        return cast(Table, json.loads(self._native.nodes()))

    def events(self) -> Table:
        """Return one row for each of the latest 20,000 events."""
        return cast(Table, json.loads(self._native.events()))

    def series(self) -> Table:
        """Return samples of the queue and the utilization so far."""
        return cast(Table, self._part("series"))

    @property
    def notes(self) -> list[str]:
        """What was assumed, skipped or ignored, and whether the scheduler has failed."""
        return self._native.notes()

    def _part(self, name: str) -> Any:
        with self._scheduling():
            return Output(self._native.output()).get(name)

    @contextmanager
    def _scheduling(self) -> Iterator[None]:
        """Prepare for a native call that may call the scheduler."""
        interrupts = between_passes(self._native) if self._scheduler else nullcontext()
        with using(self._scheduler), interrupts:
            yield
