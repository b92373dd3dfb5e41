#!/usr/bin/env python3
"""Prints a long queue of one user's jobs on 20 nodes, to time `switchyard now`.

usage: blocked-queue.py plain|dependencies|limit JOBS > queue.txt

With `dependencies`, the jobs form 20 chains. With `limit`, the user may run only 10 jobs at once.
"""

import sys

kind, jobs = sys.argv[1], int(sys.argv[2])
running = 10 if kind == "limit" else 20
reason = {"plain": "Priority", "dependencies": "Dependency", "limit": "QOSMaxJobsPerUserLimit"}[kind]

print("Tue Mar 10 12:00:00 2026")
for node in range(1, 21):
    usage = "8 State=ALLOCATED" if node <= running else "0 State=IDLE"
    print(f"NodeName=n{node} CPUTot=8 CPUAlloc={usage} Partitions=main")
print("JOBID|PARTITION|USER|ACCOUNT|QOS|SUBMIT_TIME|TIME_LIMIT|NODES|CPUS|STATE|TIME|DEPENDENCY|NODELIST(REASON)")
for job in range(1, jobs + 1):
    request = f"{job}|main|user1|lab|normal|2026-03-10T11:00:00|{10 + job % 21}:00|1|8"
    if job <= running:
        print(f"{request}|RUNNING|5:00|(null)|n{job}")
    else:
        dependency = f"afterok:{job - 20}(unfulfilled)" if kind == "dependencies" else "(null)"
        print(f"{request}|PENDING|0:00|{dependency}|({reason})")
if kind == "limit":
    print("$ sacctmgr -P show qos format=name,priority,maxjobspu\nName|Priority|MaxJobsPU\nnormal|0|10")
