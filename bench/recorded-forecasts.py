#!/usr/bin/env python3
"""Scores `switchyard now` on the recorded snapshots of a real Slurm, and prints the table of tests/data/README.md.

usage: recorded-forecasts.py [SWITCHYARD]
"""
import csv
import gzip
import json
import math
import subprocess
import sys
from datetime import datetime, timezone
from pathlib import Path

COMMAND = sys.argv[1] if len(sys.argv) > 1 else "switchyard"
RECORDINGS = Path(__file__).parent.parent / "tests/data/slurm/snapshots"


def unix(time):
    return time and int(datetime.fromisoformat(time).replace(tzinfo=timezone.utc).timestamp())


def percentile(values, percent):
    return sorted(values)[math.ceil(len(values) * percent / 100) - 1]


# For each method, the real start, the expected start and the latest start of each job.
methods = {"run by limits": [], "expected": [], "naive guess": []}
for folder in sorted(RECORDINGS.iterdir()):
    output = subprocess.check_output([COMMAND, "now", "--json", "--no-remedies", *sorted(folder.glob("*.txt.gz"))])
    answer = json.loads(output)
    with gzip.open(folder / "starts.csv.gz", "rt") as file:
        starts = {row["job"]: int(row["start"]) for row in csv.DictReader(file)}
    for job in answer["jobs"]:
        real, times = starts[job["id"]], job["start"]
        methods["run by limits"].append((real, unix(times["by_limits"]), None))
        methods["expected"].append((real, unix(times["about"]), unix(times["latest"])))
        # No running job had waited as long as the pending ones, so the naive guess is the snapshot's time.
        methods["naive guess"].append((real, unix(answer["at"]), unix(answer["at"])))

print("| | median error | 90th percentile error | median bias | within 15 s | started by the latest simulated time |\n|---|--:|--:|--:|--:|--:|")
for name, jobs in methods.items():
    signed = [expected - real for real, expected, _ in jobs]
    errors = [abs(error) for error in signed]
    held = "" if jobs[0][2] is None else f"{sum(real <= latest for real, _, latest in jobs)} of {len(jobs)}"
    close = f"{sum(error <= 15 for error in errors)} of {len(jobs)}"
    print(f"| {name} | {percentile(errors, 50)} s | {percentile(errors, 90)} s | {percentile(signed, 50)} s | {close} | {held} |")
