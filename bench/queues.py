#!/usr/bin/env python3
"""Times Kueue, Volcano and KAI on an 800-job trace and on a large cluster.

usage: queues.py [SWITCHYARD [--reclaim]]

SWITCHYARD is a release build of the command. Exits with 1 if a run misses its target. Needs Linux or macOS.
--reclaim adds the large cluster with reclaim under Kueue and Volcano. Those runs have no target, and take minutes.
"""
import json
import math
import os
import random
import subprocess
import sys
import tempfile
import time

SWITCHYARD = sys.argv[1] if len(sys.argv) > 1 else "switchyard"
ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
ALLOCATE_ONLY = os.path.join(ROOT, "tests/data/schedulers/kai/config/allocate_only.yaml")
FAIR_SHARING = os.path.join(ROOT, "tests/data/schedulers/kueue/config/fair.yaml")
POLICIES = ["kueue", "volcano", "volcano-binpack", "kai"]
NODES, TEAMS, JOBS, LOAD, MAX_MB = 1024, 50, 20_000, 0.9, 500


def write_large_trace(path):
    """Jobs of 1 to 64 GPUs with a median runtime of an hour, which request 90% of the GPUs."""
    draw = random.Random(0)
    sizes = [(1, 1)] * 8 + [(1, 2)] * 3 + [(1, 4)] * 3 + [(1, 8)] * 3 + [(2, 8), (4, 8), (8, 8)]
    jobs = [(*draw.choice(sizes), min(math.ceil(draw.lognormvariate(8.2, 1)), 86_400)) for _ in range(JOBS)]
    gap = sum(nodes * gpus * runtime for nodes, gpus, runtime in jobs) / (LOAD * NODES * 8) / JOBS
    now = 0
    with open(path, "w") as out:
        print("job_id,account,submit,runtime,limit,nodes,cpus,gpus", file=out)
        for number, (nodes, gpus, runtime) in enumerate(jobs, 1):
            now += draw.expovariate(1 / gap)
            print(f"{number},team{draw.randrange(TEAMS)},{now:.3f},{runtime},{runtime},{nodes},{gpus * 4},{gpus}", file=out)


def measure(name, max_seconds, args):
    """Prints one row, and returns whether the run met its targets. `max_seconds` is None for a run that has none."""
    began = time.perf_counter()
    process = subprocess.Popen([SWITCHYARD, "replay", "--json", *args], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    output = process.stdout.read()
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"this failed: {SWITCHYARD} replay {' '.join(args)}")
    wall, cpu = time.perf_counter() - began, usage.ru_utime + usage.ru_stime
    megabytes = usage.ru_maxrss / (1e6 if sys.platform == "darwin" else 1e3)
    result = json.loads(output)
    is_met = max_seconds is None or (cpu < max_seconds and megabytes < MAX_MB)
    print(
        f"{name:44} {cpu:7.2f} {wall:7.2f} {max_seconds or '':>7} {megabytes:5.0f} {result['jobs']:6} {result['preemptions']:9}"
        f"{'' if is_met else '  MISSED'}",
        flush=True,
    )
    return is_met


print(f"{'':44} {'CPU, s':>7} {'wall, s':>7} {'target':>7} {'MB':>5} {'jobs':>6} {'evictions':>9}")
lab = ["--generate", "k8s-lab:800:0"]
met = []
for policy in POLICIES:
    config = ["--queues", ALLOCATE_ONLY] if policy == "kai" else []
    met.append(measure(f"800 jobs without evictions, {policy}", 0.3, [*lab, "--policy", policy, *config]))
met.append(measure("800 jobs in three teams, kai", 3, [*lab, "--policy", "kai", "--team", "research=60,trading=48,infra=32"]))
with tempfile.TemporaryDirectory() as folder:
    trace = os.path.join(folder, "large.csv")
    write_large_trace(trace)
    teams = ",".join(f"team{team}={NODES * 8 // TEAMS}" for team in range(TEAMS))
    large = [trace, "--nodes", str(NODES), "--cpus", "64", "--gpus", "8", "--team", teams]
    for policy in POLICIES:
        met.append(measure(f"20,000 jobs in 50 queues, {policy}", 20, [*large, "--policy", policy]))
    if "--reclaim" in sys.argv[2:]:
        for name, options in [("kueue", []), ("kueue, fair sharing", ["--queues", FAIR_SHARING]), ("volcano", [])]:
            policy = name.split(",")[0]
            measure(f"The same with reclaim, {name}", None, [*large, "--policy", policy, "--reclaim", "on", *options])
sys.exit(0 if all(met) else 1)
