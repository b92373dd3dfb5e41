"""What results show and export: text, HTML, charts, time series, links, files and copies."""

import base64
import copy
import dataclasses
import json
import pickle
import re
import signal
import sys
import threading
import zlib
from pathlib import Path
from urllib.parse import parse_qs
from xml.etree import ElementTree

import pytest

import switchyard

CHECKOUT = Path(__file__).parents[3]
# On two nodes, job 2 needs both and waits for job 1 until 100 s. Job 3 fits into the gap.
JOBS = {
    "submit": [0, 10, 20],
    "runtime": [100, 50, 30],
    "limit": [100, 50, 30],
    "nodes": [1, 2, 1],
    "gpus": [4, 4, 4],
}
CLUSTER = {"nodes": 2, "cpus": 8, "gpus": 4}
RUNS = {
    "replay": lambda: switchyard.replay(JOBS, **CLUSTER),
    "compare": lambda: switchyard.compare(JOBS, policies=["fcfs", "easy"], **CLUSTER),
    "what_if": lambda: switchyard.what_if(JOBS, changes="nodes=+2", seeds=0, **CLUSTER),
}


@pytest.mark.parametrize(
    ("run", "sentence", "row"),
    [
        ("replay", "Under easy-machine, a job waits 30 s on average", "Mean wait 30 s"),
        ("compare", "Waits are shortest under easy: 30 s", "Mean wait 1.2 min 30 s"),
        ("what_if", "the mean wait drops from 30 s to 0 s", "Mean wait 30 s 0 s"),
    ],
)
def test_a_result_shows_its_sentence_table_and_chart(run, sentence, row):
    result = RUNS[run]()
    page = result._repr_html_()
    for text in [repr(result), " ".join(ElementTree.fromstring(page).itertext())]:
        assert sentence in " ".join(text.split())
        assert row in " ".join(text.split())
    assert "<svg" in page
    assert not re.search(r"<script|<style| id=", page)


@pytest.mark.parametrize("run", RUNS)
@pytest.mark.parametrize(
    "clone", [copy.copy, copy.deepcopy, lambda x: pickle.loads(pickle.dumps(x))]
)
def test_a_copy_shows_the_same(run, clone, tmp_path):
    result = RUNS[run]()
    other = clone(clone(result))
    assert (other._repr_html_(), other.series) == (result._repr_html_(), result.series)
    assert other.plot("queue") == result.plot("queue")
    other.save_report(tmp_path / "report.html")
    assert "<svg" in (tmp_path / "report.html").read_text(encoding="utf-8")


def test_a_result_is_still_plain_data():
    comparison = RUNS["compare"]()
    assert comparison == RUNS["compare"]()
    assert json.loads(json.dumps(dataclasses.asdict(comparison)))["runs"] == comparison.runs


def test_jobs_forecasts_and_clusters_show_themselves():
    snapshot = CHECKOUT / "traces/snapshots/example.txt"
    cluster = switchyard.Cluster(JOBS, **CLUSTER)
    cluster.advance(25)
    for result, words in [
        (switchyard.jobs(JOBS, **CLUSTER), "3 jobs"),
        (switchyard.forecast(snapshot, draws=1, no_remedies=True), "4661"),
        (cluster, "2 jobs are running, 1 pending and 0 finished"),
    ]:
        assert words in repr(result)
        assert words in result._repr_html_()


def test_names_are_escaped():
    name = '<b x="1">&'
    scheduler = switchyard.Scheduler(name=name, priority=lambda job: job.gpus)
    jobs = JOBS | {"job_id": [name, "b", "c"]}
    result = switchyard.compare(jobs, policy="easy", scheduler=scheduler, **CLUSTER)
    for markup in [result._repr_html_(), result.plot("gantt").svg]:
        assert "<b x" not in markup
        text = "".join(ElementTree.fromstring(markup).itertext())
        assert f"easy+{name}" in text
        assert f"Job {name}" in text


def test_series():
    series = RUNS["replay"]().series
    assert list(series)[:2] == ["time_s", "duration_s"]
    assert series["time_s"] == [0, 10, 20, 50, 100, 150]
    assert series["duration_s"] == [10, 10, 30, 50, 50, 0]
    assert series["pending_jobs"] == [0, 1, 1, 1, 0, 0]
    assert series["running_jobs"] == [1, 1, 2, 1, 1, 0]
    assert series["busy_gpus"] == [4, 4, 8, 4, 8, 0]
    assert series["gpu_utilization"] == [0.5, 0.5, 1, 0.5, 1, 0]
    both = RUNS["compare"]().series
    assert both["policy"] == ["fcfs"] * 6 + ["easy"] * 6
    assert both["pending_jobs"] == [0, 1, 2, 1, 0, 0, *series["pending_jobs"]]
    # With twice the nodes, all three jobs run at once.
    changed = RUNS["what_if"]().series
    assert changed["gpu_utilization"][6:] == [0.25, 0.75, 1, 0.75, 0.25, 0]


def test_charts_stay_small_and_can_be_saved(tmp_path):
    result = switchyard.replay(generate="poisson:5000:0:90%", procs=64)
    for name in ["timeline", "utilization", "queue", "gantt", "nodes", "waits"]:
        result.plot(name).save(tmp_path / "chart.svg")
        assert len(list(ElementTree.parse(tmp_path / "chart.svg").iter())) < 4000
    assert len(result._repr_html_()) < 40_000
    with pytest.raises(ValueError, match="use one of timeline"):
        result.plot("search")


def schedule(jobs):
    """Return the starts of the first three minutes."""
    rows = zip(jobs["submit_s"], jobs["start_s"], jobs["node_list"], strict=True)
    return sorted(row for row in rows if row[1] is not None and row[1] <= 180)


def played(scenario):
    cluster = switchyard.Cluster(scenario=scenario)
    cluster.advance(180)
    return cluster


@pytest.mark.parametrize(
    ("settings", "files"),
    [
        ({"generate": "yard:30:1", "fleet": "yard", "policy": "fcfs"}, 1),
        ({"trace": JOBS, "script": "fn priority(job) { job.gpus }", **CLUSTER}, 1),
        ({"trace": JOBS | {"job_id": [70, 80, 90]}, "policy": "slurm", **CLUSTER}, 2),
    ],
)
def test_a_link_and_a_scenario_give_the_same_schedule(settings, files, tmp_path):
    replay = pickle.loads(pickle.dumps(switchyard.replay(**settings)))
    page, fragment = replay.link("https://example.org/sim/#old").split("#")
    packed = base64.urlsafe_b64decode(parse_qs(fragment)["z"][0] + "==")
    linked = json.loads(parse_qs(zlib.decompress(packed).decode())["scenario"][0])
    paths = replay.save_scenario(tmp_path / "run.json")
    assert (page, len(paths)) == ("https://example.org/sim/", files)
    for cluster in [played(linked), played(paths[0])]:
        assert cluster.state()["policy"] == replay.policy
        assert schedule(cluster.jobs()) == schedule(replay.jobs) != []


def test_a_run_says_why_it_has_no_link():
    many = {"submit": list(range(5001)), "runtime": [1] * 5001, "cpus": [1] * 5001}
    for result, reason in [
        (switchyard.replay(JOBS, scheduler=lambda job: 0, **CLUSTER), "Rhai script instead"),
        (switchyard.replay(many, **CLUSTER), "5,001 jobs.*scenario file"),
        (RUNS["compare"](), "call replay"),
    ]:
        with pytest.raises(ValueError, match=reason):
            result.link()


@pytest.mark.parametrize("clone", [copy.copy, copy.deepcopy])
def test_a_copy_of_a_cluster_goes_on_independently(clone):
    cluster = switchyard.Cluster(JOBS, **CLUSTER)
    cluster.advance(15)
    other = clone(cluster)
    other.finish()
    assert cluster.state()["simulated_s"] == 15
    cluster.finish()
    assert cluster.state()["digest"] == other.state()["digest"]
    with pytest.raises(TypeError, match="save_scenario"):
        pickle.dumps(cluster)


def test_a_deep_copy_of_a_cluster_has_its_own_scheduler():
    class StartsEachJobOnce(switchyard.Scheduler):
        def __init__(self):
            self.started = set()

        def schedule(self, cluster):
            for job in cluster.pending:
                if job.id not in self.started and cluster.fits(job):
                    self.started.add(job.id)
                    cluster.start(job)

    scheduler = StartsEachJobOnce()
    cluster = switchyard.Cluster(JOBS, scheduler=scheduler, **CLUSTER)
    cluster.advance(15)
    other, its_scheduler = copy.deepcopy((cluster, scheduler))
    other.advance(200)
    assert (scheduler.started, its_scheduler.started) == ({1}, {1, 2, 3})
    cluster.advance(200)
    assert cluster.state() == other.state()


def test_a_cluster_steps_from_one_decision_to_the_next():
    cluster, seen = switchyard.Cluster(JOBS, **CLUSTER), {}
    while cluster.step():
        seen[cluster.state()["simulated_s"]] = cluster.state()["running"]
    assert seen.items() >= {10: 1, 20: 2, 50: 1, 100: 1}.items()
    assert cluster.state()["finished"] == 3


def test_threads_do_not_change_results():
    given = {"generate": "yard:20:0", "seeds": range(3)}
    for run, more in [
        (switchyard.compare, {"policies": ["fcfs", "easy"]}),
        (switchyard.what_if, {"changes": "nodes=-8", "fleet": "yard"}),
    ]:
        assert run(**given, **more, jobs=1) == run(**given, **more, jobs=3)


@pytest.mark.skipif(sys.platform == "win32", reason="needs POSIX signals")
@pytest.mark.parametrize(
    ("run", "more"),
    [
        (switchyard.compare, {"policies": ["conservative-replan", "conservative"]}),
        (switchyard.what_if, {"policy": "conservative-replan", "changes": "nodes=+1"}),
    ],
)
def test_ctrl_c_interrupts_all_threads(run, more):
    # Each replay would take hours.
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    threading.Timer(0.5, signal.raise_signal, [signal.SIGINT]).start()
    try:
        with pytest.raises(KeyboardInterrupt):
            run(generate="poisson:50000:0:150%", procs=256, seeds=0, jobs=2, **more)
    finally:
        signal.signal(signal.SIGINT, previous)
