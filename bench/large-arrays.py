#!/usr/bin/env python3
"""Prints a short queue with three long job arrays on eight nodes, to time `switchyard now`.

usage: large-arrays.py [TASKS] > arrays.txt

Job 203 is behind all of the tasks.
"""

import sys

tasks = int(sys.argv[1]) if len(sys.argv) > 1 else 7000

print("Tue Mar 10 12:00:00 2026")
for node in range(1, 9):
    print(f"NodeName=c{node} CPUAlloc=64 CPUTot=64 State=ALLOCATED Partitions=main")
print("JOBID PARTITION USER ST TIME TIME_LIMIT CPUS NODES NODELIST(REASON)")
for node in range(1, 9):
    print(f"{100 + node} main u{node % 3} R {node}:10:00 12:00:00 64 1 c{node}")
print(f"200_[1-{tasks * 3 // 7}%20] main u1 PD 0:00 1:00:00 4 1 (Resources)")
print(f"201_[1-{tasks * 2 // 7}%10] main u2 PD 0:00 1:00:00 4 1 (Priority)")
print(f"202_[1-{tasks * 2 // 7}] main u0 PD 0:00 1:00:00 4 1 (Priority)")
print("203 main u3 PD 0:00 4:00:00 64 1 (Priority)")
