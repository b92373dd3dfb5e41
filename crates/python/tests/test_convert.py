"""Python values keep their meaning, or the error says what is wrong with them."""

import io
import uuid
from datetime import time, timedelta
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

import switchyard

FRAME = pd.DataFrame({"submit": [0, 0], "runtime": [10, 20], "cpus": [1, 1], "user": ["a", "b"]})
HOUR = timedelta(hours=1)


@pytest.mark.parametrize(
    ("key", "text"),
    [
        ("bf_window", "60"),
        ("bf_interval", "3600"),
        ("GraceTime", "3600"),
        ("PriorityMaxAge", "1:00:00"),
        ("PriorityDecayHalfLife", "1:00:00"),
        ("PriorityCalcPeriod", "1:00:00"),
        ("PreemptExemptTime", "1:00:00"),
    ],
)
def test_an_hour_is_an_hour_in_any_parameter(key, text):
    def policy(**given):
        return switchyard.replay(FRAME, policy="multifactor-slurm", preempt="qos", **given).policy

    assert policy(param={key: HOUR}) == policy(**{key: HOUR}) == policy(param={key: text})


def test_durations_work_where_a_number_means_minutes_or_days():
    def forecast(limit):
        snapshot = Path(__file__).parents[3] / "traces/snapshots/example.txt"
        return switchyard.forecast(snapshot, draws=0, no_remedies=True, time_limit={4661: limit})

    def training(days):
        return switchyard.jobs(mix="training", hardware="dgx-h100", nodes=4, run_days=days).table

    assert forecast(HOUR).details["what_ifs"] == forecast("1:00:00").details["what_ifs"]
    assert training(48 * HOUR) == training(2)


def test_durations_work_in_a_scenario_and_its_actions():
    def state(duration, seconds):
        jobs = {"jobs": [{"nodes": 1, "runs": "2 h", "limit": "2 h"}]}
        nodes = {"name": "n", "count": 2, "node": {"cpus": 8, "gpus": 8}, "nodes_per_rack": 2}
        fleet = {"name": "small", "classes": [nodes]}
        scenario = {
            "version": 1,
            "name": "test",
            "fleet": fleet,
            "workload": jobs,
            "until": duration,
        }
        cluster = switchyard.Cluster(scenario=scenario | {"reliability": {"restart_secs": seconds}})
        cluster.inject({"submit": {"nodes": 1, "runs": duration, "limit": duration}})
        cluster.finish()
        return cluster.state()

    assert state(HOUR, HOUR) == state("1 h", 3600)


@pytest.mark.parametrize("missing", [float("nan"), np.float32("nan"), pd.NA])
def test_a_setting_that_is_not_a_number_is_refused(missing):
    with pytest.raises(ValueError, match="load is"):
        switchyard.replay(FRAME, load=missing)


@pytest.mark.parametrize(
    "cell",
    [pd.Interval(0, 1), pd.Period("2026-03"), time(9), uuid.UUID(int=1), b"\xff", "\udcff", 1j],
    ids=type,
)
def test_any_cell_goes_in_unless_the_reader_needs_it(cell):
    frame = FRAME.assign(extra=pd.Series([cell] * 2, dtype=object))
    assert switchyard.replay(frame, procs=1).jobs["end_s"] == [10, 30]
    with pytest.raises(ValueError, match="cpus"):
        switchyard.replay(frame.assign(cpus=frame.extra), procs=1)


def test_long_doubles_go_in():
    frame = FRAME.astype({"runtime": np.longdouble})
    assert switchyard.jobs(frame).table["runtime"] == [10, 20]


@pytest.mark.parametrize(
    ("trace", "exception", "named"),
    [
        (pd.concat([FRAME, FRAME[["user"]]], axis=1), ValueError, '2 columns named "user"'),
        (FRAME.values, TypeError, "list of dicts"),
        (FRAME.itertuples(), TypeError, "list of dicts"),
        ([row for _, row in FRAME.iterrows()], TypeError, "list of dicts"),
        (io.StringIO(FRAME.to_csv()), TypeError, "open file"),
    ],
)
def test_an_unsupported_shape_is_named(trace, exception, named):
    with pytest.raises(exception, match=named):
        switchyard.replay(trace)
