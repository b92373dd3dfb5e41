"""Rejects mistakes in a scheduler that would otherwise silently do nothing."""

import difflib
import dis
import inspect
from collections.abc import Iterable


def reject_misspellings(scheduler: object, missing: Iterable[str]) -> None:
    """Reject a method whose name is almost that of a function that the scheduler lacks."""
    names = [
        name for name in dir(type(scheduler)) if callable(getattr(type(scheduler), name, None))
    ]
    methods = {name.lower(): name for name in names if not name.startswith("_")}
    for function in missing:
        for close in difflib.get_close_matches(function, methods, n=1, cutoff=0.87):
            raise TypeError(f"Switchyard doesn't call {methods[close]}; did you mean {function}?")


def reject_lost_sorting(schedule: object) -> None:
    """Reject `cluster.pending.sort()`, which sorts a new list that nothing else refers to."""
    code = getattr(schedule, "__code__", None)
    position = 1 if inspect.ismethod(schedule) else 0
    if code is None or code.co_argcount <= position:
        return
    steps = list(dis.get_instructions(code))
    for load, read, call in zip(steps, steps[1:], steps[2:], strict=False):
        # Since Python 3.13, one instruction can name two variables.
        variables = load.argval if isinstance(load.argval, tuple) else (load.argval,)
        is_cluster = load.opname != "LOAD_ATTR" and code.co_varnames[position] in variables[-1:]
        is_list = read.opname == "LOAD_ATTR" and read.argval in ("pending", "running", "nodes")
        is_method = call.opname in ("LOAD_ATTR", "LOAD_METHOD")
        if is_cluster and is_list and is_method and call.argval in ("sort", "reverse"):
            raise TypeError(
                f"cluster.{read.argval} is a new list each time, so {call.argval}() has no effect "
                f"on it; loop over sorted(cluster.{read.argval}, key=...) instead"
            )
