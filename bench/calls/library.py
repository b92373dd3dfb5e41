"""Prints the CPU seconds of one call of the Python package, for each folder of inputs.

usage: library.py CALL FOLDER...
"""

import os
import pickle
import sys
import time
import warnings
from collections.abc import Callable
from typing import Any

import switchyard

CLUSTER: dict[str, Any] = {"fleet": "fleet.json", "site": "site.json"}
# It is filled before the clock starts.
table: switchyard.Table = {}


def replay(trace: Any = "jobs.txt", **more: Any) -> switchyard.Replay:
    return switchyard.replay(trace, policy="easy-machine", **CLUSTER, **more)


def compare() -> switchyard.Comparison:
    return switchyard.compare("jobs.txt", policies=["fcfs", "easy-machine"], **CLUSTER)


def finish() -> object:
    cluster = switchyard.Cluster(scenario="scenario.json")
    cluster.finish()
    return cluster.jobs(), cluster.nodes(), cluster.events()


def watch() -> None:
    cluster = switchyard.Cluster(scenario="scenario.json")
    cluster.advance("1min")
    cluster.copy().inject({"crash_node": 3})
    cluster.jobs()
    while not cluster.state()["done"]:
        cluster.advance("1min")


def step() -> None:
    cluster = switchyard.Cluster(scenario="scenario.json")
    while cluster.step():
        pass


CALLS: dict[str, Callable[[], object]] = {
    "jobs": lambda: switchyard.jobs("jobs.txt"),
    "replay": lambda: replay().jobs,
    "replay a table": lambda: replay(table).jobs,
    "replay with a priority": lambda: replay(scheduler=lambda job: -job.limit_minutes).jobs,
    "compare": compare,
    "what if": lambda: switchyard.what_if(
        "jobs.txt", changes="policy=fcfs", policy="easy-machine", **CLUSTER
    ),
    "forecast": lambda: switchyard.forecast("snapshot.txt"),
    "finish a cluster": finish,
    "watch a cluster": watch,
    "step a cluster": step,
    "display": lambda: replay()._repr_html_(),
    "plot a schedule": lambda: replay().plot("nodes"),
    "report": lambda: compare().save_report("python.html"),
    "export": lambda: replay().save_scenario("python.json"),
    "series": lambda: replay().series,
    "pickle": lambda: pickle.dumps(replay()),
    "link": lambda: replay().link(),
}

if __name__ == "__main__":
    warnings.simplefilter("ignore", switchyard.SwitchyardWarning)
    name, *folders = sys.argv[1:]
    for folder in folders:
        os.chdir(folder)
        if name == "replay a table":
            table = switchyard.jobs("jobs.txt").table
        start = time.process_time()
        CALLS[name]()
        print(time.process_time() - start)
