"""A deterministic simulator of GPU clusters and their schedulers.

>>> import switchyard
>>> result = switchyard.replay(generate="yard:100:1", policy="easy")
>>> result.metrics["jobs"]
100

Keyword arguments are the flags of the `switchyard` command, with `_` in place of `-`. Tables are
dicts of lists, which `pandas.DataFrame` and `polars.DataFrame` accept. Results display themselves
in a notebook, and `plot()` draws their charts.

An invalid setting or input raises `ValueError`, a file that can't be read raises `OSError`, and a
script that fails raises `RuntimeError`. An exception in your scheduler ends the run and propagates.
A result that may mislead comes with a `SwitchyardWarning`.
"""

from ._cluster import Cluster, State
from ._convert import Table
from ._display import Chart
from ._native import VERSION, ClusterView, Job, Node
from ._runs import (
    Comparison,
    Forecast,
    Jobs,
    Replay,
    WhatIf,
    compare,
    forecast,
    jobs,
    replay,
    what_if,
)
from ._scheduler import Scheduler
from ._warnings import DroppedJobsWarning, NeverStartedWarning, PoorFitWarning, SwitchyardWarning

__version__ = VERSION

__all__ = [
    "Chart",
    "Cluster",
    "ClusterView",
    "Comparison",
    "DroppedJobsWarning",
    "Forecast",
    "Job",
    "Jobs",
    "NeverStartedWarning",
    "Node",
    "PoorFitWarning",
    "Replay",
    "Scheduler",
    "State",
    "SwitchyardWarning",
    "Table",
    "WhatIf",
    "compare",
    "forecast",
    "jobs",
    "replay",
    "what_if",
]
