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
    cluster.inject({"crash_node": "n1"})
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
    replay = switchyard.replay(trace, nodes=2, cpus=8, gpus=4, scheduler=scheduler)
    assert (replay.policy, replay.jobs["node_list"]) == ("easy+last", ["1"])


def test_errors_keep_their_types() -> None:
    with pytest.raises(ValueError):
        switchyard.replay(generate="yard:10:1", nodes=4)
    with pytest.raises(OSError):
        switchyard.replay(HERE / "missing.csv")
    with pytest.raises(RuntimeError):
        switchyard.replay(generate="yard:10:1", script="fn priority(job) { job.nothing }")
