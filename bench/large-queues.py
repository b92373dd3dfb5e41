#!/usr/bin/env python3
"""Prints a job table to time Kueue, Volcano and KAI: 20,000 jobs of 50 teams for 1,024 nodes.

The jobs have 1 to 64 GPUs and a median runtime of an hour, and they request 90% of the GPUs.
"""

import math
import random

NODES, TEAMS, JOBS, LOAD = 1024, 50, 20_000, 0.9
# Nodes, and GPUs on each.
SIZES = [(1, 1)] * 8 + [(1, 2)] * 3 + [(1, 4)] * 3 + [(1, 8)] * 3 + [(2, 8), (4, 8), (8, 8)]


def main() -> None:
    draw = random.Random(0)
    jobs = [
        (*draw.choice(SIZES), min(math.ceil(draw.lognormvariate(8.2, 1)), 86_400))
        for _ in range(JOBS)
    ]
    gap = sum(nodes * gpus * runtime for nodes, gpus, runtime in jobs) / (LOAD * NODES * 8) / JOBS
    now = 0.0
    print("job_id,account,submit,runtime,limit,nodes,cpus,gpus")
    for number, (nodes, gpus, runtime) in enumerate(jobs, 1):
        now += draw.expovariate(1 / gap)
        team = draw.randrange(TEAMS)
        print(f"{number},team{team},{now:.3f},{runtime},{runtime},{nodes},{gpus * 4},{gpus}")


if __name__ == "__main__":
    main()
