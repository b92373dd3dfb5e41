"""The sections that run other simulators and consensus systems next to ours."""

import functools
import json
import os
import re
import sys
from collections.abc import Callable

from .cases import ON_KTH
from .inputs import KTH, command, resolve
from .process import (
    ROOT,
    TARGET,
    Failed,
    Missing,
    build,
    instructions,
    median_run,
    program,
    run,
)
from .table import Cells, Table, time_and_memory

# What to install into the Python that runs each package.
PACKAGES = {
    "switchyard": "`pip install .`",
    "accasim": "`pip install accasim==1.1.3` (it needs Python 3.9 or older)",
    "hpcsim": "`pip install hpcsim==0.3.1`",
}


def with_command(arguments: str) -> Cells:
    usage = median_run(command(f"{arguments} --json"))
    wait = json.loads(usage.output)["mean_to_last_start_s"]
    return [*time_and_memory(usage), f"{wait:,.1f}"]


@functools.cache
def python_with(package: str) -> str:
    """A Python that can import the package."""
    variable = f"{package.upper()}_PYTHON"
    python = os.environ.get(variable, sys.executable)
    try:
        run([python, "-c", f"import {package}"])
    except (Failed, OSError):
        raise Missing(
            f"{python} can't import {package}. Run {PACKAGES[package]} in a virtual environment, "
            f"and set {variable} to its python."
        ) from None
    return python


def with_python(arguments: str) -> Cells:
    """The first word names a script in bench/peers, and the rest are its arguments."""
    script, *words = arguments.split()
    python = python_with(script if script in PACKAGES else "switchyard")
    usage = median_run([python, ROOT / f"bench/peers/run_{script}.py", *map(resolve, words)])
    wait = float(usage.output.split()[-1])
    return [*time_and_memory(usage), f"{wait:,.1f}"]


# Each row has a name, the function that measures it, and the arguments.
Rows = list[tuple[str, Callable[[str], Cells], str]]

RHAI = f"{ON_KTH} --policy easy --script bench/peers"
PYTHON = f"switchyard {KTH} 100"
LIBRARIES: Rows = [
    ("Command, built-in order", with_command, f"{ON_KTH} --policy easy+order=shortest"),
    ("Command, Rhai priority", with_command, f"{RHAI}/shortest.rhai"),
    ("Command, Rhai priority with aging", with_command, f"{RHAI}/aging.rhai"),
    ("Python, built-in order", with_python, f"{PYTHON} easy+order=shortest"),
    ("Python, Python priority", with_python, f"{PYTHON} easy shortest"),
]
TIRESIAS: Rows = [
    ("90% load", with_python, "tiresias 90%gpu"),
    ("100% load", with_python, "tiresias 100%gpu"),
    ("90% load, suspending every job in each call", with_python, "tiresias 90%gpu all"),
    ("100% load, suspending every job in each call", with_python, "tiresias 100%gpu all"),
]
SIMULATORS: Rows = [
    ("KTH-SP2: the command", with_command, f"{ON_KTH} --policy fcfs+order=shortest"),
    ("KTH-SP2: our Python package, Python priority", with_python, f"{PYTHON} fcfs shortest"),
    ("KTH-SP2: AccaSim", with_python, f"accasim {KTH} 100"),
    (
        "GPU jobs: the command",
        with_command,
        "replay gpu-jobs.csv --nodes 32 --cpus 64 --gpus 8 --policy fcfs",
    ),
    ("GPU jobs: hpcsim", with_python, "hpcsim gpu-jobs.csv 32"),
]


def side_by_side(rows: Rows) -> Table:
    table = Table("Case", "CPU time, s", "Memory, MB", "Mean wait, s")
    for row in rows:
        table.measure(*row)
    return table


def consensus() -> Table:
    program("protoc", "The raft crate needs it. On Debian, install protobuf-compiler.")
    build(folder=ROOT / "bench/raft-peers")
    peers = TARGET / "release/raft-peers"
    pattern = r"batch (\d+): ours (\d+) k/s.*theirs (\d+) k/s.*ratio ([\d.]+), lowest ([\d.]+)"
    results = re.findall(pattern, run([peers]).output)
    batches, ours, theirs, ratios, lowest = zip(*results, strict=True)

    def per_proposal(core: str) -> Cells:
        def count(batch: str, proposals: int) -> int:
            return instructions([peers, "count", core, batch, str(proposals)])

        return [f"{(count(batch, 8192) - count(batch, 4096)) / 4096:,.0f}" for batch in batches]

    table = Table("Batch size", *batches)
    table.add("Proposals per second, ours", [f"{int(rate) * 1000:,}" for rate in ours])
    table.add("Proposals per second, `raft`", [f"{int(rate) * 1000:,}" for rate in theirs])
    table.add("Median ratio", ratios)
    table.add("Lowest ratio", lowest)
    table.measure("Instructions per proposal, ours", per_proposal, "ours")
    table.measure("Instructions per proposal, `raft`", per_proposal, "theirs")
    return table


def etcd() -> Table:
    peer = program("etcd", "Get it from https://etcd.io or from your package manager.")
    if sys.platform != "linux" or os.geteuid() != 0:
        raise Missing("The comparison with etcd needs root on Linux.")
    build("-p", "real-hosts")
    words = ["throughput", "--seconds", "5", "--etcd", peer]
    try:
        output = run([TARGET / "release/real-hosts", *words]).output
    except Failed as failure:
        for reason in re.findall(r"^Skipped: (.*)", str(failure), re.MULTILINE):
            raise Missing(f"The comparison with etcd was skipped: {reason}") from None
        raise
    if "tmpfs" in output:
        raise Missing("The comparison with etcd needs loop devices and mkfs.ext4 to time fsync.")
    table = Table("System", "Clients", "Writes per second", "Median, ms", "99th percentile, ms")
    pattern = r"^(\S.*?) +(\d+) +(\d+) +([\d.]+) +([\d.]+)$"
    rows = re.findall(pattern, output, re.MULTILINE)
    if not rows:
        raise Failed(f"real-hosts printed no results:\n{output}")
    for name, clients, rate, median, high in rows:
        table.add(name, [clients, f"{int(rate):,}", median, high])
    return table
