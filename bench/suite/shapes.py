"""The inputs of the `everything` section. Each shape makes its files at any size."""

import functools
import json
import random
import sys
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from pathlib import Path

from .inputs import generated
from .process import ROOT, run

Files = dict[str, str]
START = datetime(2026, 1, 5)


@dataclass(frozen=True)
class Job:
    id: str
    submit: int
    runs: int
    limit: int
    nodes: int
    gpus: int
    user: int
    partition: str = "all"
    options: str = ""


def arrivals(count: int, load: float = 0.85, users: int = 40) -> list[Job]:
    """Jobs that request this share of the GPUs of 64 nodes."""
    draw, now, jobs = random.Random(1), 0.0, []
    for number in range(1, count + 1):
        nodes = draw.choice([1, 1, 1, 1, 2, 4])
        gpus = 8 if nodes > 1 else draw.choice([1, 2, 4, 8])
        runs, user = int(draw.lognormvariate(7, 1)) + 10, draw.randrange(users)
        now += draw.expovariate(load / 37.3)
        jobs.append(Job(str(number), int(now), runs, runs * draw.randint(1, 4), nodes, gpus, user))
    return jobs


def sacct_row(job: Job, has_waits: bool) -> dict[str, object]:
    submit = START + timedelta(seconds=job.submit)
    return {
        "JobID": job.id,
        "User": f"u{job.user}",
        "Account": f"a{job.user // 5}",
        "Partition": job.partition,
        "Submit": submit.isoformat(),
        **(
            {"Start": (submit + timedelta(seconds=job.runs % 600)).isoformat()} if has_waits else {}
        ),
        "ElapsedRaw": job.runs,
        "TimelimitRaw": job.limit // 60 + 1,
        "State": "COMPLETED",
        "NNodes": job.nodes,
        "NCPUS": 4 * job.gpus * job.nodes,
        "AllocTRES": f"gres/gpu={job.gpus * job.nodes}",
        "SubmitLine": f"sbatch {job.options} job.sh",
    }


def trace(
    jobs: list[Job],
    nodes: int = 64,
    site: dict[str, object] | None = None,
    has_waits: bool = False,
    **more: object,
) -> Files:
    """The jobs as sacct prints them, with their cluster, and a scenario with all of that."""
    rows = [sacct_row(job, has_waits) for job in jobs]
    lines = ["|".join(rows[0]), *("|".join(map(str, row.values())) for row in rows)]
    group = {"name": "n", "count": nodes, "node": {"cpus": 64, "gpus": 8}, "nodes_per_rack": 4}
    fleet = {"name": "bench", "classes": [group]}
    workload = {"trace": {"file": "jobs.txt", "as_is": True}}
    scenario = {"version": 2, "name": "bench", "replicas": 3, "fleet": fleet, "workload": workload}
    return {
        "jobs.txt": "\n".join(lines) + "\n",
        "fleet.json": json.dumps(fleet),
        "site.json": json.dumps(site or {}),
        "scenario.json": json.dumps({**scenario, "site": site or {}, **more}),
    }


def short_jobs(count: int) -> list[Job]:
    return [Job(str(i + 1), 0, 20 + i % 7, 60, 1, 1 + i % 8, i % 40) for i in range(count)]


def chain(count: int) -> Files:
    first, *rest = short_jobs(count)
    rest = [replace(job, options=f"--dependency=afterok:{int(job.id) - 1}") for job in rest]
    return trace([first, *rest], nodes=8)


def arrays(count: int) -> Files:
    """Ten arrays, each of which runs 20 tasks at a time."""
    jobs, tasks = arrivals(count), count // 10
    heads = [replace(job, options=f"--array=0-{tasks - 1}%20") for job in jobs[::tasks]]
    return trace([replace(job, id=f"{job.id}_{task}") for job in heads for task in range(tasks)])


def partitions(count: int) -> Files:
    """One partition for every 100 jobs, each on half of the nodes."""
    names = [f"p{index}" for index in range(count // 100)]
    listed = [
        {"name": name, "nodes": sorted((index * 32 + index // 2 + node) % 64 for node in range(32))}
        for index, name in enumerate(names)
    ]
    jobs = [replace(job, partition=names[int(job.id) % len(names)]) for job in arrivals(count)]
    return trace(jobs, site={"partitions": listed})


def reservations(count: int) -> Files:
    """One short reservation for every two jobs. They cover each node in turn."""
    starts = [index * 80 * 10**6 for index in range(count // 2)]
    listed = [
        {"name": f"r{index}", "start": start, "end": start + 30 * 10**6, "nodes": [index % 64]}
        for index, start in enumerate(starts)
    ]
    end = len(starts) * 80
    # Reservations end with the arrivals, so that the longest jobs can start too.
    return trace(arrivals(count, count * 37.3 / end), site={"reservations": listed})


def faults(count: int) -> Files:
    """Eight teams at 130% load with reclaim, and a node that fails every ten minutes."""
    jobs = arrivals(count, 1.3)
    actions = [
        {"at": f"{at + delay} s", "do": {action: f"n{at // 600 % 64}"}}
        for at in range(100, jobs[-1].submit, 600)
        for delay, action in [(0, "crash_node"), (200, "restart_node")]
    ]
    teams = [{"name": f"a{team}", "quota": 64} for team in range(8)]
    return trace(jobs, interventions=actions, queues={"teams": teams, "reclaim": True})


def snapshot(script: str, *arguments: object) -> Files:
    words = [sys.executable, str(ROOT / "bench" / script), *map(str, arguments)]
    return {"snapshot.txt": run(words).output}


def pods(count: int) -> Files:
    rows = [f"p{i},4000,16384,1,{[250, 500, 1000][i % 3]}" for i in range(count)]
    nodes = [f"n{i},64000,524288,8,A100" for i in range(64)]
    return {
        "pods.csv": "\n".join(["name,cpu_milli,memory_mib,num_gpu,gpu_milli", *rows]),
        "nodes.csv": "\n".join(["sn,cpu_milli,memory_mib,gpu,model", *nodes]),
    }


def submissions(count: int) -> Files:
    text = (ROOT / "traces/sample/hand-in.html").read_text()
    return {f"{student}.html": text for student in range(count)}


def article(count: int) -> Files:
    jobs = "\n".join(f"nodes={1 + i % 4} runs={5 + i % 7}min" for i in range(count))
    return {"article.html": f'<switch-yard figure="gantt" nodes="8" jobs="{jobs}"></switch-yard>'}


def tool_calls(count: int) -> Files:
    client = {"name": "bench", "version": "1"}
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client}
    calls = [("initialize", hello), *[("tools/call", {"name": "overview"})] * count]
    messages = [
        {"jsonrpc": "2.0", "id": number, "method": method, "params": parameters}
        for number, (method, parameters) in enumerate(calls)
    ]
    return {"stdin": "".join(json.dumps(message) + "\n" for message in messages)}


# The size of these is a number of jobs.
TRACES: dict[str, Callable[[int], Files]] = {
    "steady": lambda count: trace(arrivals(count)),
    "overload": lambda count: trace(arrivals(count, 1.3)),
    "burst": lambda count: trace(short_jobs(count), nodes=8),
    "arrays": arrays,
    "users": lambda count: trace(arrivals(count, 0.95, users=count // 2)),
    "partitions": partitions,
    "chain": chain,
    "reservations": reservations,
    "faults": faults,
    "history": lambda count: trace(arrivals(count), has_waits=True),
}
OTHERS: dict[str, Callable[[int], Files]] = {
    "pending jobs": lambda count: snapshot("large-snapshot.py", 100, count),
    "pending tasks": lambda count: snapshot("large-arrays.py", count),
    "pending in chains": lambda count: snapshot("blocked-queue.py", "dependencies", count),
    "Kueue nodes": lambda count: snapshot("large-dump.py", "kueue", count),
    "KAI nodes": lambda count: snapshot("large-dump.py", "kai", count),
    "quiet minutes": lambda count: trace(
        [Job("1", 0, 60 * count, 60 * count, 1, 8, 0)], nodes=8, replicas=7
    ),
    "pods": pods,
    "submissions": submissions,
    "drawn jobs": article,
    "tool calls": tool_calls,
    "seeds": lambda _: {},
    "": lambda _: {},
}


@functools.cache
def folder(shape: str, size: int) -> Path:
    """A folder with the shape's files."""
    path = Path(generated().name, f"{shape}-{size}".replace(" ", "-"))
    path.mkdir()
    for name, text in (TRACES | OTHERS)[shape](size).items():
        (path / name).write_text(text)
    return path
