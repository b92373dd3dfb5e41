"""The programs that are measured, and the files that they read."""

import functools
import os
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from .process import ROOT, TARGET, Missing, build, program, run

TRACES = ROOT / os.environ.get("SWITCHYARD_TRACES", "traces/external")

KTH = "KTH-SP2-1996-2.1-cln.swf"
OPENB = ["openb_pod_list_default.csv", "openb_node_list_gpu_node.csv"]
# The packages and names of the example programs that the benchmarks use.
EXAMPLES = [
    ("switchyard-sim", "measure"),
    ("switchyard-sim", "snapshots"),
    ("switchyard-traces", "parse_speed"),
    ("switchyard-classroom", "hand_ins"),
]


@functools.cache
def switchyard() -> str:
    """A release build of the command, unless SWITCHYARD names another one."""
    if "SWITCHYARD" in os.environ:
        return program("switchyard", "Unset the variable to build it.")
    build("-p", "switchyard-cli")
    return str(TARGET / "release/switchyard")


@functools.cache
def examples() -> Path:
    """The folder with all examples. Building them together compiles their dependencies once."""
    build(*(word for package, name in EXAMPLES for word in ("-p", package, "--example", name)))
    return TARGET / "release/examples"


def printed_by(script: str, *arguments: str) -> Callable[[Path], object]:
    def write(path: Path) -> None:
        with path.open("wb") as file:
            run([sys.executable, ROOT / "bench" / script, *arguments], into=file)

    return write


# How to write each generated input. A case refers to one by its name.
GENERATORS: dict[str, Callable[[Path], object]] = {
    "training.csv": printed_by("large-training.py"),
    "teams.csv": printed_by("large-queues.py"),
    "gpu-jobs.csv": printed_by("peers/gpu_jobs.py"),
    "snapshot.txt": printed_by("large-snapshot.py"),
    "arrays.txt": printed_by("large-arrays.py", "7000"),
    "long-arrays.txt": printed_by("large-arrays.py", "70000"),
    **{
        f"{kind}-{jobs}.txt": printed_by("blocked-queue.py", kind, jobs)
        for kind in ("plain", "dependencies", "limit")
        for jobs in ("4500", "45000")
    },
    "kueue.json": printed_by("large-dump.py", "kueue"),
    "volcano.json": printed_by("large-dump.py", "volcano"),
    "kai.json": printed_by("large-dump.py", "kai"),
    "sacct.txt": lambda path: run([examples() / "parse_speed", "make", path, "200"]),
    "submissions": lambda path: run([examples() / "hand_ins", path]),
    "script-submissions": lambda path: run([examples() / "hand_ins", path, "--scripts"]),
}


@functools.cache
def generated() -> tempfile.TemporaryDirectory[str]:
    """The folder of the generated inputs. Python removes it at exit."""
    return tempfile.TemporaryDirectory(prefix="switchyard-bench-")


@functools.cache
def resolve(word: str) -> str:
    """The path of the trace or generated input with this name. Other words stay as they are."""
    if word in GENERATORS:
        path = Path(generated().name, word)
        GENERATORS[word](path)
        return str(path)
    if word not in [KTH, *OPENB]:
        return word
    if not (TRACES / word).exists():
        raise Missing(
            f'{word} isn\'t in {TRACES}. See "Third-party traces" in docs/evidence/validation.md.'
        )
    return str(TRACES / word)


def command(arguments: str) -> list[str]:
    """The command with these arguments, which are separated by spaces."""
    resolved = [resolve(word) for word in arguments.split()]
    return [switchyard(), *resolved]
