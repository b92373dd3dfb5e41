#!/usr/bin/env python3
"""Runs one random trace with QOS preemption on a real Slurm, and prints it as a line of
tests/data/slurm/preemption/random.jsonl.

    sudo bench/record-slurm-preemption.py SEED

It needs Debian's slurmctld, slurmd, slurmdbd, slurm-client, mariadb-server, munge and iproute2, and
takes 10 to 20 minutes. Several seeds can run at once.
"""

import json
import random
import re
import sys
import time
from dataclasses import dataclass

from private_slurm import DATA, STATE, isolate, run, start_accounting, start_cluster

NODES = 8


@dataclass
class Job:
    submit: int
    qos: str
    runtime: int
    limit_min: int
    nodes: int
    cpus: int


def generate(seed: int) -> tuple[int, list[Job]]:
    """The grace time, and jobs that fill the cluster followed by two bursts that may preempt them."""
    draw = random.Random(seed).choice
    cpus = [2] if seed % 2 == 1 else [1, 2, 2]
    grace = draw([0, 120, 120, 180, 240, 240])
    jobs: list[Job] = []
    while sum(job.nodes * job.cpus for job in jobs) < 2 * NODES:
        runtime = draw([250, 500, 3000, 3000, 3000, 3000])
        jobs.append(Job(len(jobs), "normal", runtime, 60, draw([1, 1, 1, 1, 2, 2, 3]), draw(cpus)))
    for submit in [draw(range(40, 100)), draw(range(200, 400))]:
        for _ in range(draw([2, 3, 3, 4, 5])):
            runtime, limit_min = draw([60, 120, 200, 400]), draw([10, 20])
            jobs.append(Job(submit, "high", runtime, limit_min, draw([1, 1, 1, 2, 2, 3]), draw(cpus)))
            submit += draw([0, 0, 0, 1, 10])
    return grace, jobs


def unix_time(text: str) -> int:
    return int(time.mktime(time.strptime(text, "%Y-%m-%dT%H:%M:%S")))


def first_times(pattern: str) -> dict[int, int]:
    """When the controller's log first matches for each job. The pattern captures the job's ID."""
    lines = re.findall(rf"^\[(.{{19}}).*{pattern}", (STATE / "log/ctld.log").read_text(), re.MULTILINE)
    return {int(job): unix_time(when) for when, job in reversed(lines)}


def record(seed: int, grace: int, jobs: list[Job]) -> dict[str, object]:
    zero = int(time.time()) + 2
    for job in jobs:
        time.sleep(max(0.0, zero + job.submit - time.time()))
        shape = f"-N {job.nodes} --ntasks-per-node=1 -c {job.cpus}"
        run(
            f"sbatch -o /dev/null -q {job.qos} -t {job.limit_min} {shape} --wrap",
            f"trap '' TERM; sleep {job.runtime}",
        )
    while run("squeue -h -q high -t pending"):
        time.sleep(5)
    end = int(time.time())

    starts = first_times(r"(?:Allocate|Started) JobId=(\d+)")
    preemptions = first_times(r"(?:preemption grace time for|preempted) JobId=(\d+)")
    rows = []
    for number, job in enumerate(jobs, 1):
        times = [found[number] - zero if number in found else None for found in [starts, preemptions]]
        rows.append([number, job.submit, job.qos, job.runtime, job.limit_min, job.nodes, job.cpus, *times])
    version = run("sinfo --version").split()[1]
    return {"slurm": version, "seed": seed, "grace": grace, "end": end - zero, "jobs": rows}


def main() -> None:
    if len(sys.argv) != 2 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    seed = int(sys.argv[1])
    grace, jobs = generate(seed)
    isolate(DATA / "preemption/slurm.conf")
    start_accounting()
    run(f"sacctmgr -i modify qos normal set GraceTime={grace}")
    run("sacctmgr -i add qos high Priority=100 Preempt=normal")
    run("sacctmgr -i modify user root set qos=normal,high")
    start_cluster(NODES)
    print(json.dumps(record(seed, grace, jobs), separators=(",", ":")))


if __name__ == "__main__":
    main()
