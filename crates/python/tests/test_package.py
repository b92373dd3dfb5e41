"""What the bindings add to the Rust library: conversions, callbacks, threads and signals."""

import pickle
import signal
import subprocess
import sys
import threading
from datetime import datetime, timedelta
from pathlib import Path

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

import switchyard

CHECKOUT = Path(__file__).parents[3]
# On two nodes, job 2 needs both and waits for job 1 until 100 s. Job 3 fits into the gap.
JOBS = {
    "submit": [0, 10, 20],
    "runtime": [100, 50, 30],
    "limit": [100, 50, 30],
    "nodes": [1, 2, 1],
    "cpus": [4, 4, 4],
}
CLUSTER = {"nodes": 2, "cpus": 4}
ENDLESS = {"generate": "poisson:200000:0:150%", "procs": 256, "policy": "conservative-replan"}


def waits(trace, **settings):
    return switchyard.replay(trace, **CLUSTER, **settings).jobs["wait_s"]


@pytest.mark.parametrize("frame", [dict, pd.DataFrame, pl.DataFrame])
def test_frames_go_in_with_dates_durations_and_gaps(frame):
    assert waits(frame(JOBS)) == [0, 90, 0]
    typed = JOBS | {
        "submit": [datetime(2026, 1, 1, 0, 0, second) for second in JOBS["submit"]],
        "runtime": [timedelta(seconds=seconds) for seconds in JOBS["runtime"]],
        "limit": [timedelta(seconds=100), None, timedelta(seconds=30)],
        "gpus": [0, None, 0],
    }
    assert waits(frame(typed), policy="fcfs") == [0, 90, 130]


@pytest.mark.parametrize("frame", [pd.DataFrame, pl.DataFrame])
@pytest.mark.parametrize("limit", ["Timelimit", "TimelimitRaw"])
def test_durations_keep_their_unit_in_sacct_columns(frame, limit):
    start, hour = datetime(2026, 3, 8, 6, 30), timedelta(hours=1)
    row = {"JobID": 1, "Submit": start, "Start": start, "Elapsed": hour / 6, "NCPUS": 1}
    table = switchyard.jobs(frame([row | {"State": "COMPLETED", limit: hour}])).table
    assert (table["runtime"], table["limit"]) == ([600], [3600])


def test_durations_keep_their_unit_whatever_the_column_is_called():
    times = np.array([0, 93_600_500_000_000], dtype="timedelta64[ns]")
    hour = [timedelta(hours=1)] * 2
    jobs = {"submit": times, "runtime_ms": hour, "limit_minutes": hour, "cpus": [1, 1]}
    table = switchyard.jobs(jobs).table
    assert table["submit"] == [0, 93_600.5]
    assert table["runtime"] == table["limit"] == [3600, 3600]


def test_an_index_is_a_column_and_an_infinite_limit_is_unlimited():
    jobs = pd.DataFrame(JOBS | {"limit": [100, 50, float("inf")]}).set_index("submit")
    table = switchyard.jobs(jobs).table
    assert (table["submit"], table["limit"]) == ([0, 10, 20], [100, 50, 365 * 86_400])


def test_an_arrow_table_goes_in():
    assert waits(pa.table(JOBS)) == [0, 90, 0]


def test_paths_go_in(tmp_path):
    pl.DataFrame(JOBS).write_parquet(tmp_path / "jobs.parquet")
    assert waits(tmp_path / "jobs.parquet") == [0, 90, 0]


@pytest.mark.parametrize("frame", [pd.DataFrame, pl.DataFrame])
def test_every_table_becomes_a_frame(frame):
    replay = switchyard.replay(JOBS, nodes=1, cpus=4)
    comparison = switchyard.compare(JOBS, policies=["fcfs", "easy"], repeats=2, **CLUSTER)
    snapshot = CHECKOUT / "traces/snapshots/example.txt"
    forecast = switchyard.forecast(snapshot, draws=1, no_remedies=True)
    cluster = switchyard.Cluster(JOBS, **CLUSTER)
    cluster.advance(timedelta(seconds=60))
    tables = [switchyard.jobs(JOBS).table, replay.jobs, replay.never_started, forecast.jobs]
    tables += [comparison.summary, comparison.runs]
    tables += [cluster.jobs(), cluster.nodes(), cluster.events()]
    for table in tables:
        assert list(frame(table).columns) == list(table)
        assert len(frame(table)) > 0
    assert list(cluster.state()) == list(switchyard.State.__annotations__)


def test_it_needs_no_other_package():
    code = "import switchyard; switchyard.replay([{'submit': 0, 'runtime': 5, 'cpus': 1}]).jobs"
    block = "import sys; sys.modules.update(pandas=None, polars=None, numpy=None)"
    subprocess.run([sys.executable, "-c", f"{block}; {code}"], check=True)


def test_a_function_a_script_and_the_built_in_order_agree():
    def starts(**settings):
        return switchyard.replay(generate="yard:80:1", **settings).jobs["start_s"]

    def priority(job):
        return -job.limit_minutes

    expected = starts(order="shortest")
    assert expected != starts()
    assert starts(scheduler=priority) == expected
    assert (
        starts(scheduler=switchyard.Scheduler(priority=priority, priority_is_fixed=True))
        == expected
    )
    assert starts(script="fn priority(job) { -job.limit_minutes }") == expected


def test_node_score_and_schedule():
    def greedy(cluster):
        for job in cluster.pending:
            if cluster.fits(job):
                cluster.start(job)

    scheduler = switchyard.Scheduler(node_score=lambda job, node: node.id, schedule=greedy)
    jobs = switchyard.replay(JOBS, policy="fcfs", scheduler=scheduler, **CLUSTER).jobs
    assert (jobs["start_s"], jobs["node_list"]) == ([0, 100, 20], ["1", "0-1", "0"])


@pytest.mark.parametrize(
    "run",
    [
        lambda **given: switchyard.replay(JOBS, **given),
        lambda **given: switchyard.compare(JOBS, policy="easy", **given),
        lambda **given: switchyard.Cluster(JOBS, **given).finish(),
    ],
)
def test_a_schedulers_own_exception_propagates(run):
    def priority(job):
        raise LookupError(job.id)

    with pytest.raises(LookupError, match="1") as raised:
        run(scheduler=priority, **CLUSTER)
    assert raised.traceback[-1].name == "priority"


@pytest.mark.parametrize(
    ("settings", "exception", "named"),
    [
        ({"trace": "none.csv"}, FileNotFoundError, "none.csv"),
        ({"nodez": 2}, ValueError, "nodez"),
        ({"policy": "eazy"}, ValueError, "eazy"),
        ({"script": "fn priority(job) { job.size }"}, RuntimeError, "line 1"),
        ({"scheduler": lambda job: None}, TypeError, "must return a number"),
        ({"scheduler": "easy"}, TypeError, "use policy"),
        ({"trace": pl.LazyFrame(JOBS)}, TypeError, "collect"),
    ],
)
def test_mistakes_raise_ordinary_exceptions(settings, exception, named):
    with pytest.raises(exception, match=named):
        switchyard.replay(**{"trace": JOBS, **CLUSTER, **settings})


def test_a_scheduler_cannot_deadlock_its_cluster():
    cluster = switchyard.Cluster(JOBS, scheduler=lambda job: len(cluster.state()), **CLUSTER)
    with pytest.raises(RuntimeError, match="is running"):
        cluster.finish()


def test_results_can_be_pickled():
    replay = switchyard.replay(JOBS, **CLUSTER)
    assert pickle.loads(pickle.dumps(replay)).jobs == replay.jobs


@pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals")
def test_another_thread_runs_meanwhile_and_ctrl_c_interrupts():
    # The run would take hours, and the timer can only fire if the GIL is free.
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    threading.Timer(0.5, signal.raise_signal, [signal.SIGINT]).start()
    try:
        with pytest.raises(KeyboardInterrupt):
            switchyard.replay(**ENDLESS)
    finally:
        signal.signal(signal.SIGINT, previous)
