"""The sections that measure our own native programs."""

import json
import re
import statistics
from datetime import datetime

from . import cases
from .inputs import command, examples
from .process import instructions, median_run, run
from .table import Cells, Table, seconds, time_and_memory


def timed(rows: cases.Cases) -> Table:
    def cells(arguments: str) -> Cells:
        return time_and_memory(median_run(command(arguments)))

    table = Table("Case", "CPU time, s", "Memory, MB")
    for name, arguments in rows:
        table.measure(name, cells, arguments)
    return table


def with_evictions(rows: cases.Cases) -> Table:
    def cells(arguments: str) -> Cells:
        usage = median_run(command(f"{arguments} --json"))
        evictions = json.loads(usage.output)["preemptions"]
        return [*time_and_memory(usage), f"{evictions:,}"]

    table = Table("Case", "CPU time, s", "Memory, MB", "Evictions")
    for name, arguments in rows:
        table.measure(name, cells, arguments)
    return table


def growth() -> Table:
    table = Table("Policy", "30,000 jobs, s", "300,000 jobs, s", "Ratio")
    for policy in cases.GROWTH_POLICIES:
        few, many = (
            median_run(command(f"replay --generate poisson:{jobs}:1 --policy {policy}")).cpu_secs
            for jobs in (30_000, 300_000)
        )
        table.add(f"`{policy}`", [seconds(few), seconds(many), f"{many / few:.1f}"])
    return table


def instruction_counts() -> Table:
    def cells(arguments: str) -> Cells:
        return [f"{instructions(command(arguments)) / 1e6:,.0f}"]

    table = Table("Case", "Instructions, millions")
    for name, arguments in cases.INSTRUCTIONS:
        table.measure(name, cells, arguments)
    return table


def forecast_errors() -> Table:
    def starts(effort: int) -> list[float]:
        output = run(command(f"now snapshot.txt --json --draws 0 --effort {effort}")).output
        times = (job["start"]["by_limits"] for job in json.loads(output)["jobs"])
        return [datetime.fromisoformat(f"{time}+00:00").timestamp() for time in times]

    table = Table("`--effort`", "Median error, h", "90th percentile error, h", "Late")
    exact = starts(10_000)
    for effort in (1, 4):
        errors = [(one - other) / 3600 for one, other in zip(starts(effort), exact, strict=True)]
        deciles = statistics.quantiles(map(abs, errors), n=10)
        late = sum(error > 0 for error in errors) / len(errors)
        table.add(str(effort), [f"{deciles[4]:.1f}", f"{deciles[8]:.1f}", f"{late:.0%}"])
    return table


def copies() -> Table:
    program = examples() / "snapshots"
    table = Table("Cluster", "Memory per copy, kB", "Time per copy")
    for name, arguments in [
        ("The default, for a day", ["24"]),
        ("256 nodes, for three hours", ["3", "256"]),
    ]:
        output = run([program, *arguments]).output
        [size] = re.findall(r"a copy weighs (\d+) bytes", output)
        [(time, unit)] = re.findall(r"a copy takes ([\d.]+)(\w+);", output)
        table.add(name, [f"{int(size) / 1000:,.0f}", f"{float(time):.3g} {unit}"])
    return table
