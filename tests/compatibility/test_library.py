"""Programs written against the Python package of commit b441148a, which recorded library.json."""

import json
from pathlib import Path
from typing import Any

import pytest

import switchyard

HERE = Path(__file__).parent
RECORDED = json.loads((HERE / "library.json").read_text())


def assert_contains(new: Any, old: Any, path: str = "") -> None:
    """Allows new keys. A recorded table has only its first rows, and `<text>` is any wording."""
    if isinstance(old, dict):
        for key, value in old.items():
            member = new[key] if isinstance(new, dict) else getattr(new, key)
            assert_contains(member() if callable(member) else member, value, f"{path}.{key}")
    elif isinstance(old, list):
        for index, value in enumerate(old):
            assert_contains(new[index], value, f"{path}[{index}]")
    elif old == "<text>":
        assert isinstance(new, str), path
    else:
        assert new == old, path


def run(case: dict[str, Any]) -> object:
    files = {key: HERE / "files" / name for key, name in case["files"].items()}
    if case["call"] != "cluster":
        return getattr(switchyard, case["call"])(**files, **case["settings"])
    cluster = switchyard.Cluster(**files, **case["settings"])
    cluster.advance("10min")
    cluster.inject({"crash_node": 1})
    cluster.advance(120)
    return cluster.copy()


@pytest.mark.parametrize("case", RECORDED["calls"], ids=lambda case: case["call"])
def test_recorded_calls(case: dict[str, Any]) -> None:
    assert_contains(run(case), case["result"])


def test_public_names() -> None:
    names = "Cluster ClusterView Comparison Forecast Job Jobs Node Replay Scheduler State Table"
    for name in names.split():
        assert hasattr(switchyard, name), name


def test_a_scheduler_sees_the_same_fields() -> None:
    def schedule(cluster: switchyard.ClusterView) -> None:
        for job in cluster.pending:
            seen = {"job": job, "node": cluster.nodes[0], "cluster": cluster}
            assert_contains(seen, RECORDED["scheduler"])
            if cluster.fits(job):
                cluster.start(job)

    scheduler = switchyard.Scheduler(
        name="last",
        priority=lambda job: job.gpus,
        priority_is_fixed=True,
        node_score=lambda job, node: node.id,
        schedule=schedule,
    )
    trace = [{"submit": 0, "runtime": 60, "limit": 120, "gpus": 2, "cpus": 1}]
    replay = switchyard.replay(trace, nodes=2, cpus=8, gpus=4, policy="easy", scheduler=scheduler)
    assert (replay.policy, replay.jobs["node_list"]) == ("easy+last", ["1"])


def test_errors_keep_their_types() -> None:
    with pytest.raises(ValueError):
        switchyard.replay(generate="yard:10:1", nodes=4)
    with pytest.raises(OSError):
        switchyard.replay(HERE / "missing.csv")
    with pytest.raises(RuntimeError):
        switchyard.replay(generate="yard:10:1", script="fn priority(job) { job.nothing }")


# The tests below, and the call with predicted.csv in library.json, are from commit 913973ea.


def test_public_names_at_913973ea() -> None:
    shown = "show plot series link save_scenario"
    members = {
        "Chart": "save",
        "Cluster": f"{shown} step",
        "ClusterView": "now_minutes nodes_of preempt suspend wake_in",
        "Comparison": f"{shown} save_report",
        "Forecast": "show",
        "Job": "submit_minutes is_running attained_minutes attained_gpu_minutes qos partition",
        "Jobs": "show",
        "Replay": f"{shown} save_report",
        "WhatIf": f"{shown} save_report",
    }
    for owner, names in members.items():
        assert set(names.split()) <= set(dir(getattr(switchyard, owner))), owner
    for name in ["DroppedJobsWarning", "NeverStartedWarning", "PoorFitWarning"]:
        assert issubclass(getattr(switchyard, name), switchyard.SwitchyardWarning)


def test_what_if_makes_several_changes_at_once() -> None:
    trace = [{"submit": 0, "runtime": 3600, "nodes": 1, "gpus": 8}] * 6
    changes = ["nodes=+2", "speedup=2"]
    answer = switchyard.what_if(trace, nodes=2, cpus=8, gpus=8, seeds=0, changes=changes)
    assert_contains(answer, {"headline": "<text>", "change": "<text>", "notes": []})
    assert_contains(answer.summary, {"baseline": [3600], "changed": [600]})
    assert {"metric", "low", "high", "is_clear"} <= set(answer.summary)


def test_a_scheduler_suspends_jobs_chooses_nodes_and_sets_timers() -> None:
    def schedule(cluster: switchyard.ClusterView) -> None:
        for job in cluster.running:
            if job.running_minutes >= job.columns["quantum"]:
                cluster.suspend(job)
        for job in cluster.pending:
            if cluster.fits(job, 0):
                cluster.start(job, cluster.nodes)
        for job in cluster.running:
            cluster.wake_in(job.quantum - job.running_minutes)

    trace = {"submit": [0, 60], "runtime": [300, 180], "gpus": [1, 1], "quantum": [2, 2]}
    scheduler = switchyard.Scheduler(schedule=schedule)
    replay = switchyard.replay(trace, nodes=1, cpus=8, gpus=1, scheduler=scheduler)
    assert replay.jobs["start_s"] == [0, 240, 420, 120, 360]


def test_a_replay_keeps_its_charts_and_series() -> None:
    trace = {"submit": [0, 10, 20], "runtime": [100, 50, 30], "cpus": [4, 8, 4]}
    replay = switchyard.replay(trace, nodes=1, cpus=8)
    assert_contains(replay.series, {"time_s": [0, 10, 20, 50], "pending_jobs": [0, 1, 1, 1]})
    assert_contains(replay.plot("gantt"), {"title": "<text>", "svg": "<text>", "html": "<text>"})


def test_a_scheduler_sees_the_ids_of_the_input_table() -> None:
    """The starts are those of the command at commit e6a25588."""
    result = switchyard.replay(
        HERE / "files/priorities.csv",
        policy="fcfs",
        scheduler=lambda job: int(job.input_id == "P3"),
    )
    assert result.jobs["start_s"] == [0, 17, 8, 21, 26]


# The test below, and the first four calls in library.json, are from commit b4471711.


def test_a_scheduler_survives_its_leader() -> None:
    scheduler = switchyard.Scheduler(name="widest", priority=lambda job: job.gpus)
    cluster = switchyard.Cluster(generate="yard:60:1", policy="easy", scheduler=scheduler)
    cluster.advance("10min")
    cluster.inject({"crash_replica": cluster.state()["leader"]})
    cluster.advance("20min")
    assert cluster.state()["digest"] == "973a6c1a1057e128"
