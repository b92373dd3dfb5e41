#!/usr/bin/env python3
"""Runs one random trace on a real Slurm, and prints it as a line of tests/data/slurm/random.jsonl.

    sudo bench/record-slurm.py SEED

It needs Debian's slurmctld, slurmd, slurm-client, munge and iproute2, and takes about six minutes.
The cluster lives in private namespaces that end with the script, so several seeds can run at once.
"""

import json
import random
import sys
import time
from dataclasses import dataclass

from private_slurm import DATA, STATE, isolate, run, start_cluster

JOBS = 28


@dataclass
class Job:
    submit: int
    runtime: int
    limit_min: int
    nodes: int
    cpus: int


def generate(seed: int, whole_nodes: bool) -> list[Job]:
    draw = random.Random(seed).choice
    jobs, submit = [], 0
    for _ in range(JOBS):
        runtime = draw([6, 9, 12, 18, 25, 35, 45, 55])
        cpus = 2 if whole_nodes else draw([1, 2])
        jobs.append(Job(submit, runtime, draw([1, 2, 3]), draw([1, 1, 1, 2, 2, 3, 3, 4]), cpus))
        submit += draw([0, 1, 2, 3, 5, 8])
    return jobs


def record(seed: int) -> dict[str, object]:
    whole_nodes = seed % 2 == 1
    jobs = generate(seed, whole_nodes)
    zero = int(time.time()) + 2
    for job in jobs:
        time.sleep(max(0.0, zero + job.submit - time.time()))
        shape = "--exclusive" if whole_nodes else f"--ntasks-per-node=1 -c {job.cpus}"
        run(
            f"sbatch -o /dev/null -t {job.limit_min} -N {job.nodes} {shape} --wrap",
            f"sleep {job.runtime}",
        )
    while run("squeue -h"):
        time.sleep(5)

    rows = []
    for line in (STATE / "jobcomp.txt").read_text().splitlines():
        field = dict(part.split("=", 1) for part in line.split() if "=" in part)
        submit, start, end = (
            int(time.mktime(time.strptime(field[key], "%Y-%m-%dT%H:%M:%S"))) - zero
            for key in ["SubmitTime", "StartTime", "EndTime"]
        )
        number = int(field["JobId"])
        job = jobs[number - 1]
        request = [job.limit_min, job.nodes, job.cpus]
        rows.append([number, submit, *request, start, end - start, field["NodeList"]])
    if len(rows) != JOBS:
        sys.exit(f"The completion log has {len(rows)} jobs instead of {JOBS}.")
    return {
        "slurm": run("sinfo --version").split()[1],
        "seed": seed,
        "clock": zero % 30,
        "jobs": sorted(rows),
    }


def main() -> None:
    if len(sys.argv) != 2 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    isolate(DATA / "slurm.conf")
    start_cluster(4)
    print(json.dumps(record(int(sys.argv[1])), separators=(",", ":")))


if __name__ == "__main__":
    main()
