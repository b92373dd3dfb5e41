#!/usr/bin/env python3
"""Prints a synthetic snapshot of a full cluster with a long queue, to time `switchyard now`.

usage: large-snapshot.py [NODES [PENDING]] > snapshot.txt

Pending jobs are numbered from 100001, in order of priority.
"""
import random
import sys

NOW = 1773144000
nodes = int(sys.argv[1]) if len(sys.argv) > 1 else 2000
pending = int(sys.argv[2]) if len(sys.argv) > 2 else 5000
draw = random.Random(0)


def job(number, width, gpus, hours, rest):
    user = draw.randrange(200)
    return (
        f"JobId={number} JobName=work UserId=user{user} Account=account{user % 20} QOS=normal Partition=gpu "
        f"TimeLimit={hours}:00:00 NumNodes={width}-{width} NumCPUs={width * gpus * 8} "
        f"MinMemoryNode={gpus * 64000}M OverSubscribe=NO Exclusive=NO TresPerNode=gres/gpu:{gpus} {rest}"
    )


def size():
    """Nodes, and GPUs on each."""
    return draw.choice([(1, 1), (1, 2), (1, 4), (1, 4), (1, 8), (1, 8), (2, 8), (4, 8), (16, 8)])


print(f"# switchyard-snapshot 1 Time={NOW} Zone=+0000\n[configuration]")
print("AccountingStorageEnforce = associations,limits,qos\nPriorityType = priority/multifactor")
print("PriorityWeightAge = 1000\nSchedulerType = sched/backfill\nSelectType = select/cons_tres")
print("SelectTypeParameters = CR_CORE_MEMORY\n[partitions]")
print("PartitionName=gpu Default=YES QoS=partition MaxTime=2-00:00:00 Nodes=ALL State=UP\n[nodes]")
for node in range(nodes):
    print(f"NodeName=n{node:05} CPUAlloc=64 CPUTot=64 Gres=gpu:8 RealMemory=512000 AllocMem=512000 State=ALLOCATED")
print("[jobs]")
node = number = 0
while node < nodes:
    width, gpus = size()
    width = min(width, nodes - node)
    for _ in range(8 // gpus):
        number += 1
        hours = draw.choice([4, 8, 24, 48])
        start = NOW - draw.randrange(hours * 3600)
        where = f"NodeList=n[{node:05}-{node + width - 1:05}]"
        print(job(number, width, gpus, hours, f"JobState=RUNNING SubmitTime={start} StartTime={start} {where}"))
    node += width
for place in range(pending):
    rest = f"JobState=PENDING Reason=Priority Priority={20000 - place} SubmitTime={NOW - draw.randrange(86400)}"
    print(job(100001 + place, *size(), draw.choice([1, 4, 8, 24, 48]), rest))
print("[qos]\nName|MaxTRESPU|MaxTRESPA\nnormal||\npartition|gres/gpu=512|gres/gpu=2048\n[end]")
