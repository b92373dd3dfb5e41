#!/usr/bin/env python3
"""Compares Kueue, Volcano, KAI and kube-scheduler over ten seeds, and prints the tables in Markdown.

usage: queues-comparison.py [SWITCHYARD]
"""
import json
import os
import statistics
import subprocess
import sys

SWITCHYARD = sys.argv[1] if len(sys.argv) > 1 else "switchyard"
ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
TOPOLOGY = os.path.join(ROOT, "traces/queues/kueue-topology.yaml")
NO_TIMEOUT = os.path.join(ROOT, "traces/queues/kueue-no-timeout.yaml")
ALLOCATE_ONLY = os.path.join(ROOT, "tests/data/schedulers/kai/config/allocate_only.yaml")
HEAVY, LIGHT = "k8s-lab:800", "k8s-lab-light:300"
FRAGMENTATION = ["fragmentation_a_gpus", "fragmentation_b_gpus", "fragmentation_c_gpus_node"]


def runs(workload, policy, *options):
    """The results of seeds 0 to 9."""
    results = []
    for seed in range(10):
        command = [SWITCHYARD, "replay", "--generate", f"{workload}:{seed}", "--policy", policy, "--json", "--metrics", *options]
        results.append(json.loads(subprocess.run(command, check=True, capture_output=True).stdout))
    return results


def mean(results, value):
    return statistics.mean(map(value, results))


def table(headings, rows):
    for row in [headings, ["---"] + ["---:"] * (len(headings) - 1), *rows]:
        print(f"| {' | '.join(row)} |")
    print(flush=True)


def overview(results):
    waits = [run["mean_wait_s"] / 60 for run in results]
    return [
        f"{statistics.mean(waits):.0f} ± {statistics.stdev(waits):.0f}",
        f"{mean(results, lambda run: run['p95_wait_s'] / 60):.0f}",
        f"{mean(results, lambda run: run['gpu_effective_share']):.1%}",
        f"{mean(results, lambda run: run['preemptions']):.0f}",
        f"{mean(results, lambda run: run['usage']['parts']['interrupted']):.0f}",
        f"{mean(results, lambda run: run['usage']['parts']['stranded']):.0f}",
        f"{sum(run['never_started'] for run in results)}",
    ]


heavy = {
    "`kube-scheduler`": runs(HEAVY, "kube-scheduler"),
    "`kubernetes`": runs(HEAVY, "kubernetes"),
    "`kueue`": runs(HEAVY, "kueue"),
    "`kueue` without `waitForPodsReady`": runs(HEAVY, "kueue", "--queues", NO_TIMEOUT),
    "`kueue` with a topology": runs(HEAVY, "kueue", "--queues", TOPOLOGY),
    "`volcano`": runs(HEAVY, "volcano"),
    "`volcano-binpack`": runs(HEAVY, "volcano-binpack"),
    "`kai`": runs(HEAVY, "kai"),
    "`kai` with only `allocate`": runs(HEAVY, "kai", "--queues", ALLOCATE_ONLY),
}
table(
    ["Policy", "Mean wait, min", "95th percentile, min", "GPU utilization", "Preemptions", "Lost GPU-h", "Stranded GPU-h", "Never started"],
    [[name, *overview(results)] for name, results in heavy.items()],
)

rows = []
for load, spread, packed in [
    ("Heavy (800 jobs)", heavy["`volcano`"], heavy["`volcano-binpack`"]),
    ("Light (300 jobs)", runs(LIGHT, "volcano"), runs(LIGHT, "volcano-binpack")),
]:
    cells = []
    for key in FRAGMENTATION:
        before, after = (mean(results, lambda run: run["metrics"][key]["value"]) for results in (spread, packed))
        cells.append(f"{before:.1%} to {after:.1%} ({after / before - 1:+.0%})")
    before, after = (mean(results, lambda run: run["mean_wait_s"] / 60) for results in (spread, packed))
    rows.append([load, *cells, f"{before:.0f} to {after:.0f} ({after / before - 1:+.0%})"])
table(["Load", "A", "B", "C (node)", "Mean wait, min"], rows)
