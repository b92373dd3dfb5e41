#!/usr/bin/env python3
"""Runs one random trace on a real Slurm, and prints it as a line of tests/data/slurm/random.jsonl.

    sudo bench/record-slurm.py SEED

It needs Debian's slurmctld, slurmd, slurm-client, munge and iproute2, and takes about six minutes.
The cluster lives in private namespaces that end with the script, so several seeds can run at once.
"""

import json
import os
import random
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

CONF = Path(__file__).resolve().parent.parent / "tests/data/slurm/slurm.conf"
# The folder that slurm.conf names.
STATE = Path("/var/tmp/switchyard-slurm")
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


def run(command: str, *more: str) -> str:
    return subprocess.check_output([*command.split(), *more], text=True)


def start_cluster() -> None:
    run("ip link set lo up")
    # Slurm resolves no names on a host whose only address is 127.0.0.1.
    run("ip address add 127.0.0.2/8 dev lo")
    run("mount -t tmpfs -o mode=755 tmpfs /run")
    run("mount -t tmpfs tmpfs /var/tmp")
    for folder in [Path("/run/munge"), STATE / "state", STATE / "spool", STATE / "log"]:
        folder.mkdir(parents=True)
    run(f"mungekey --create --keyfile {STATE}/key")
    files = f"--key-file {STATE}/key --log-file {STATE}/log/munged --seed-file {STATE}/seed"
    run(f"munged --force {files}")
    run("slurmctld")
    for node in range(4):
        run(f"slurmd -N n{node}")
    for _ in range(60):
        if run("sinfo -h -o %t").split() == ["idle"]:
            return
        time.sleep(1)
    sys.exit("The nodes did not become idle within a minute.")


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
    if os.environ.get("SWITCHYARD_RECORDER_ISOLATED") is None:
        unshare = ["unshare", "--net", "--mount", "--pid", "--kill-child", "--mount-proc"]
        variables = {**os.environ, "SWITCHYARD_RECORDER_ISOLATED": "1", "SLURM_CONF": str(CONF)}
        os.execvpe("unshare", [*unshare, sys.executable, *sys.argv], variables)
    start_cluster()
    print(json.dumps(record(int(sys.argv[1])), separators=(",", ":")))


if __name__ == "__main__":
    main()
