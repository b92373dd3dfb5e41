"""What a run keeps of its input table: extra columns, IDs and dates. Also its warnings."""

from datetime import timedelta

import pandas as pd
import pytest

import switchyard

# On one CPU, these jobs start at 0 s, 10 s and 30 s.
JOBS = {"submit": [0, 0, 0], "runtime": [10, 20, 40], "cpus": [1, 1, 1]}


def test_a_scheduler_sees_extra_columns_with_their_types():
    extra = {"n": [1, 2, 3], "x": [1.5, None, 2], "ok": [True, False, True], "team": list("abc")}
    frame = pd.DataFrame(JOBS | extra | {"guess": [timedelta(minutes=1)] * 3, "duration": 5})
    seen = {}

    def priority(job):
        seen[job.id] = job
        return job.n

    assert switchyard.replay(frame, procs=1, scheduler=priority).jobs["start_s"] == [60, 40, 0]
    job = seen[2]
    assert job.columns == {"n": 2, "x": None, "ok": False, "team": "b", "guess": 60}
    assert (job["n"], job["cpus"], job.team, job.columns.get("none")) == (2, 1, "b", None)
    with pytest.raises(AttributeError, match="its extra columns are guess, n, ok, team, x"):
        job.m  # noqa: B018
    with pytest.raises(KeyError, match="is hidden"):
        job.columns["duration"]


@pytest.mark.parametrize("ids", [[7, 7, 5], ["7", "08", "9"], ["a", "b", "c"]])
def test_results_join_by_id_and_by_index(ids):
    frame = pd.DataFrame(JOBS | {"id": ids}, index=[30, 20, 10])
    jobs = pd.DataFrame(switchyard.replay(frame, procs=1).jobs).sort_values("input_row")
    assert jobs.input_id.tolist() == ids
    joined = jobs.merge(frame, left_on="input_index", right_index=True)
    assert (joined.end_s - joined.start_s).tolist() == joined.runtime.tolist()


@pytest.mark.parametrize("zone", [None, "UTC", "Europe/Paris"])
def test_dates_keep_their_time_zone(zone):
    # In Paris, the clocks go forward between these jobs.
    submit = pd.date_range("2026-03-28", periods=3, freq="D", tz=zone)
    frame = pd.DataFrame(JOBS | {"submit": submit, "runtime": [600] * 3})
    cluster = switchyard.Cluster(frame, procs=1)
    cluster.advance(1)
    assert cluster.copy().jobs()["ended_at"] == [None]
    for table in [switchyard.replay(frame, procs=1).jobs, switchyard.jobs(frame).table]:
        joined = pd.DataFrame(table).merge(frame, left_on="submitted_at", right_on="submit")
        assert len(joined) == 3
        assert str(joined.submitted_at.dt.tz) == str(zone)


RUNS = [
    lambda jobs: switchyard.replay(jobs, procs=1),
    lambda jobs: switchyard.compare(jobs, procs=1, policies=["fcfs", "easy"]),
    lambda jobs: switchyard.what_if(jobs, procs=1, changes="policy=fcfs"),
    lambda jobs: switchyard.Cluster(jobs, procs=1).finish(),
    switchyard.jobs,
]
# The replay makes most of these jobs wait for hours, but the trace says that they didn't.
UNFIT = {"submit": range(200), "runtime": [3600] * 200, "cpus": [1] * 200, "wait": [60] * 200}


@pytest.mark.parametrize(
    ("jobs", "category", "runs"),
    [
        (JOBS | {"runtime": [10, None, 40]}, switchyard.DroppedJobsWarning, RUNS),
        (JOBS | {"cpus": [1, 2, 1]}, switchyard.NeverStartedWarning, RUNS[:4]),
        (UNFIT, switchyard.PoorFitWarning, RUNS[:3]),
    ],
)
def test_a_warning_comes_once_and_points_at_the_caller(jobs, category, runs):
    for run in runs:
        with pytest.warns(category) as caught:
            run(jobs)
        assert [warning.filename for warning in caught] == [__file__]


@pytest.mark.filterwarnings("error")
def test_a_clean_run_has_no_warning():
    for run in RUNS:
        run(JOBS)
