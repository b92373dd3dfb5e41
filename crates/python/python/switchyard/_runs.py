"""Runs that go to their end in one call, and their results."""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any, TypeVar

from . import _native
from ._convert import Paths, Table, Trace
from ._display import Displayed, Output, Reported
from ._origin import Origin
from ._scheduler import AnyScheduler, Schedulers, simulation

Result = TypeVar("Result", bound=Displayed)


@dataclass(frozen=True, repr=False)
class Jobs(Displayed):
    """The result of `jobs`."""

    table: Table
    """One row for each job, with times in seconds. It can be passed back as a trace."""
    notes: list[str]
    """What the reader skipped or assumed."""


class Replay(Reported):
    """The result of `replay`. It can be pickled."""

    policy: str
    """The name of the policy, with its modifiers."""
    metrics: dict[str, float | Any]
    """Every metric that applies, by its ID, such as `mean_pending_s`.

    The waits are None if no job started.
    """
    notes: list[str]
    """What was assumed, skipped or ignored."""

    def __init__(self, native: _native.Replay, origin: Origin) -> None:
        self._native = native
        self._output = Output(native.output())
        self._origin = origin
        self.policy = native.policy()
        self.metrics = json.loads(native.metrics())
        self.notes = native.notes()

    @cached_property
    def jobs(self) -> Table:
        """One row for each attempt of a job, with times in seconds."""
        return self._origin.complete(json.loads(self._native.jobs()))

    @cached_property
    def never_started(self) -> Table:
        """One row for each job that never started, with the reason."""
        return self._origin.complete(json.loads(self._native.never_started()))

    def __getstate__(self) -> dict[str, object]:
        names = ("policy", "metrics", "notes", "jobs", "never_started", "_output")
        return {name: getattr(self, name) for name in names}


@dataclass(frozen=True, repr=False)
class WhatIf(Reported):
    """The result of `what_if`."""

    headline: str
    """The answer, followed by any reasons not to take it at face value."""
    change: str | None
    """What was changed. After a search, it is the value that was found, if any."""
    summary: Table
    """One row for each metric that matters to the question, with its mean on both sides."""
    notes: list[str]
    """The trade-off, the bottleneck, the method, and what was assumed, skipped or ignored."""


@dataclass(frozen=True, repr=False)
class Comparison(Reported):
    """The result of `compare`."""

    summary: Table
    """One row for each metric and policy, with its paired difference from the first policy."""
    runs: Table
    """One row for each policy and workload, with a column for each metric."""
    notes: list[str]
    """What was assumed, skipped or ignored, and how far the differences can be trusted."""


@dataclass(frozen=True, repr=False)
class Forecast(Displayed):
    """The result of `forecast`."""

    jobs: Table
    """One row for each pending job, with ISO 8601 times in the cluster's time zone."""
    details: dict[str, Any]
    """Everything that `switchyard now --json` prints."""
    notes: list[str]
    """What the forecast assumes."""


def _result(kind: type[Result], returned: tuple[str, _native.Output]) -> Result:
    result = kind(**json.loads(returned[0]))
    # It isn't a field, so that `==` and `dataclasses.asdict` only see the data.
    vars(result)["_output"] = Output(returned[1])
    return result


def jobs(trace: Trace | None = None, **settings: object) -> Jobs:
    """Load the jobs of a trace, or generate them, as in `jobs(generate="yard:500:1")`."""
    result = _result(Jobs, simulation({"trace": trace, **settings}).jobs())
    Origin(trace).complete(result.table)
    return result


def replay(
    trace: Trace | None = None, *, scheduler: AnyScheduler | None = None, **settings: object
) -> Replay:
    """Run jobs under one policy, like `switchyard replay`.

    Args:
        trace: One or more paths, a DataFrame, a dict of columns, or a list of rows. Leave it out
            to use the `generate` or `mix` setting.
        scheduler: A priority function or a `Scheduler`, which replaces parts of the policy.
        **settings: The command's flags, such as `policy="fcfs"`, `nodes=16` or `script="my.rhai"`.
            The default policy is `easy-machine`, or a Kubernetes dump's own scheduler.
    """
    # A calibrated replay is run twice.
    given = [settings.get(key) for key in ("calibrate", "slurm_conf", "site")]
    repeats = given[0] not in (False, "off") and any(value is not None for value in given)
    native = simulation({"trace": trace, **settings}, scheduler, repeats=repeats)
    return Replay(native.replay(), Origin(trace))


def compare(
    trace: Trace | None = None,
    *,
    policies: str | Iterable[str] | None = None,
    scheduler: Schedulers | None = None,
    **settings: object,
) -> Comparison:
    """Run the same jobs under several policies, like `switchyard compare`.

    Args:
        trace: As in `replay`.
        policies: Their names, with the baseline first.
        scheduler: One or more schedulers, or a dict of them by name. Each policy also runs with
            each of them.
        **settings: The command's flags, such as `seeds=range(10)` or `slices=8`. Without a
            scheduler, the runs use all cores, or as many as `jobs` says.
    """
    given = {"trace": trace, "policies": policies, **settings}
    return _result(Comparison, simulation(given, scheduler, repeats=True).compare())


def what_if(
    trace: Trace | None = None,
    *,
    changes: str | Iterable[str],
    scheduler: AnyScheduler | None = None,
    **settings: object,
) -> WhatIf:
    """Run the same jobs with and without some changes, like `switchyard compare --what-if`.

    Args:
        trace: As in `replay`.
        changes: One or more of `KEY=VALUE`, such as `"nodes=+8"` or `"slurm_conf=new.conf"`.
        scheduler: As in `replay`.
        **settings: The command's flags, which describe the baseline.
    """
    if isinstance(changes, dict):
        raise TypeError('changes must be a string or a list of strings, such as ["nodes=+8"]')
    listed = [changes] if isinstance(changes, str) else list(changes)
    given = {"trace": trace, **settings}
    return _result(WhatIf, simulation(given, scheduler, repeats=True).what_if(listed))


def forecast(snapshot: Paths, **settings: object) -> Forecast:
    """Predict when the pending jobs of a real cluster will start, like `switchyard now`.

    Args:
        snapshot: The path of a Slurm snapshot or a kubectl dump, or several paths.
        **settings: The command's flags, such as `draws=30` or `drain="n[01-04]"`.
    """
    return _result(Forecast, simulation({"snapshot": snapshot, **settings}).forecast())
