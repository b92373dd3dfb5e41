"""Times the command, the Python package and AccaSim on KTH-SP2, and prints a Markdown table.

Usage: python bench/library.py SWITCHYARD KTH.swf [PYTHON_WITH_ACCASIM]

Run it with a Python that has a release build of the wheel. AccaSim 1.1.3 needs Python 3.9 or older.
Times are CPU seconds, and include reading the trace. Ours are medians, and AccaSim runs once.
"""

import json
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

import switchyard

RUNS = 11
PROCESSORS = 100
WAIT = "mean_to_last_start_s"
SCRIPTS = {
    "shortest": "fn priority(job) { -job.limit_minutes }",
    "aging": "fn priority(job) { job.pending_minutes / job.limit_minutes }",
}
ACCASIM = """
import sys
from accasim.base.allocator_class import FirstFit
from accasim.base.scheduler_class import ShortestJobFirst
from accasim.base.simulator_class import Simulator

dispatcher = ShortestJobFirst(FirstFit())
options = {"RESULTS_FOLDER_PATH": ".", "scheduling_output": False, "show_statistics": False}
Simulator(sys.argv[1], "system.json", dispatcher, **options).start_simulation()
"""
ACCASIM_SYSTEM = {
    "groups": {"node": {"core": 1, "mem": 1 << 40}},
    "resources": {"node": PROCESSORS},
    "equivalence": {"processor": {"core": 1}},
    "start_time": 0,
}

Case = Callable[[], float]
"""Runs once, and returns the mean wait."""


def cpu_seconds() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


def timed(case: Case) -> tuple[float, float]:
    start = cpu_seconds()
    wait = case()
    return cpu_seconds() - start, wait


def output_of(*words: object, folder: Path | None = None) -> str:
    command = [str(word) for word in words]
    return subprocess.run(command, cwd=folder, check=True, capture_output=True, text=True).stdout


def shortest(job: switchyard.Job) -> float:
    return -job.limit_minutes


def our_cases(program: Path, trace: Path, folder: Path) -> dict[str, Case]:
    for name, text in SCRIPTS.items():
        (folder / name).write_text(text)

    def command(policy: str, *flags: object) -> Case:
        words = [program, "replay", trace, "--procs", PROCESSORS, "--json", "--policy", policy]
        return lambda: float(json.loads(output_of(*words, *flags))[WAIT])

    def python(policy: str, priority: Callable[[switchyard.Job], float] | None = None) -> Case:
        def run() -> float:
            result = switchyard.replay(trace, procs=PROCESSORS, policy=policy, scheduler=priority)
            return result.metrics[WAIT]

        return run

    return {
        "Command, `easy+order=shortest`": command("easy+order=shortest"),
        "Python, `easy+order=shortest`": python("easy+order=shortest"),
        "Command, `easy` with shortest first in Rhai": command(
            "easy", "--script", folder / "shortest"
        ),
        "Command, `easy` with aging in Rhai": command("easy", "--script", folder / "aging"),
        "Python, `easy` with shortest first in Python": python("easy", shortest),
        "Python, `fcfs` with shortest first in Python": python("fcfs", shortest),
    }


def accasim(python: str, trace: Path, folder: Path) -> float:
    (folder / "system.json").write_text(json.dumps(ACCASIM_SYSTEM))
    (folder / "run.py").write_text(ACCASIM)
    output_of(python, "run.py", trace, folder=folder)
    report = next(folder.glob("stats-*")).read_text()
    return float(report.split("Avg. waiting times:")[1].split()[0])


def main() -> None:
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    program, trace = (Path(argument).resolve() for argument in sys.argv[1:3])
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        cases = our_cases(program, trace, folder)
        # The cases take turns, so that a busy machine affects them alike.
        rounds = [{name: timed(case) for name, case in cases.items()} for _ in range(RUNS)]
        results = {name: statistics.median_low(one[name] for one in rounds) for name in cases}
        if len(sys.argv) == 4:
            peer = timed(lambda: accasim(sys.argv[3], trace, folder))
            results["AccaSim, shortest first without backfill"] = peer
    print("| Run | CPU time, s | Mean wait, s |\n|---|--:|--:|")
    for name, (seconds, wait) in results.items():
        print(f"| {name} | {seconds:.3f} | {wait:,.0f} |")


if __name__ == "__main__":
    main()
