"""Times every command, library call and worker task against the plain replay, worst first."""

import functools
import math
import os
import re
import sys
from dataclasses import dataclass

from . import peers, shapes, web
from .inputs import switchyard
from .process import ROOT, Missing, TooSlow, median_run, run
from .table import Table, missing, seconds

# The slower kinds of work get fewer jobs.
JOBS, FEW_JOBS, LIVE_JOBS = 10_000, 2_000, 1_000
LIMIT_SECS = 10
ROWS_ON_PAGE = 15
# The most that each front end should take, as a multiple of the command's time.
TARGETS = {"Python": 1.5, "JavaScript": 2.0, "Page": 2.0}

# These words stand for longer arguments.
WORDS = {
    "TRACE": "jobs.txt --fleet fleet.json --site site.json",
    "SCRIPT": str(ROOT / "bench/peers/shortest.rhai"),
    "LAB": str(ROOT / "traces/labs/backfill.json"),
}


@dataclass(frozen=True)
class Case:
    """The arguments of the command, or the name of a call in bench/calls. N is the size."""

    what: str
    shape: str = "steady"
    size: int = JOBS
    front_end: str = "Command"

    @property
    def name(self) -> str:
        if self.front_end == "Command":
            return f"`{self.what.replace(' TRACE', '').replace(' scenario.json', '')}`"
        return f"{self.front_end}: {self.what}"

    @property
    def input(self) -> str:
        unit = "jobs, " if self.shape in shapes.TRACES else ""
        return self.shape and f"{self.size:,} {unit}{self.shape}"


PLAIN = "replay TRACE --policy easy-machine"
COMPARE = "compare TRACE --policies fcfs,easy-machine"
WHAT_IF = "compare TRACE --policy easy-machine --what-if policy=fcfs"
SWEEP = "sweep --generate yard:20:1 --policy easy --seeds 1..N"
QUEUES = ["kueue", "volcano", "kai"]
SHAPES = ["steady", "overload", "burst", "arrays", "users", "partitions", "chain"]
SNAPSHOTS = {
    "pending jobs": 3_000,
    "pending tasks": JOBS,
    "pending in chains": 5_000,
    "Kueue nodes": 200,
    "KAI nodes": 200,
}

COMMANDS = [
    *(
        Case(f"replay TRACE --policy {policy}", shape, size)
        for policy in ["easy-machine", "conservative-machine", "slurm", "kube-scheduler", *QUEUES]
        for shape, size in [*((shape, JOBS) for shape in SHAPES), ("reservations", FEW_JOBS)]
    ),
    *(
        Case(
            f"run scenario.json --policy {policy}",
            shape,
            FEW_JOBS if shape == "burst" else LIVE_JOBS,
        )
        for policy, chosen in [
            ("easy-machine", ["steady", "burst", "arrays", "chain", "reservations", "faults"]),
            ("slurm", ["burst", "users", "partitions"]),
            *((policy, ["burst", "faults"]) for policy in QUEUES),
        ]
        for shape in chosen
    ),
    *(
        Case(what, shape)
        for what in [
            f"{PLAIN} --metrics --json",
            f"{PLAIN} --gantt out.svg",
            f"{COMPARE} --html out.html",
            "inspect jobs.txt",
            "convert jobs.txt --to json",
        ]
        for shape in ["steady", "arrays", "users", "partitions"]
    ),
    *(Case("explain 1 TRACE --policy easy --at +3d", shape) for shape in ["steady", "overload"]),
    *(Case("now snapshot.txt --json", shape, size) for shape, size in SNAPSHOTS.items()),
    Case("now snapshot.txt --job 100300", "pending jobs", 3_000),
    Case("explain 100300 snapshot.txt", "pending jobs", 3_000),
    Case("now --backtest jobs.txt --moments 10", "history", FEW_JOBS),
    Case(f"{PLAIN} --curves out.png --gantt gantt.png"),
    Case(f"{PLAIN} --failure-rate 50 --checkpoint 30m"),
    Case(f"{PLAIN} --calibrate", "history"),
    Case(f"{COMPARE} --slices 10 --metrics --json"),
    Case("sweep TRACE --vary policy=fcfs,easy-machine --metrics"),
    Case(f"{SWEEP} --shard 1/1 -o shard.csv", "seeds", 1_000),
    Case("merge shard.csv", "seeds", 1_000),
    *(Case(f"run scenario.json{more}", "quiet minutes", 240) for more in ["", " --events"]),
    *(
        Case(f"run scenario.json {more}", "faults", LIVE_JOBS)
        for more in ["--events", "--baseline"]
    ),
    Case("generate yard:N:1"),
    Case("pods pods.csv --nodes nodes.csv --policy fgd", "pods"),
    Case("check --seeds N", "seeds", 50),
    Case("lab .", "submissions", 100),
    Case("lab LAB", ""),
    Case("incident run --answerer walk --only S01 --seeds N", "seeds", 10),
    Case("incident check --only S01 --seeds N", "seeds", 10),
    Case("incident score --seeds N", "seeds", 10),
    Case("figure article.html -o out.png", "drawn jobs", 100),
    Case("mcp", "tool calls", 100),
    *(
        Case(what, "")
        for what in ["incident list", "incident show S01", "policies", "completions bash"]
    ),
    Case("man pages", ""),
]

LIBRARIES = ["Python", "JavaScript"]
STARTS = f"{PLAIN} --starts out.csv"
# Each call in bench/calls, the command that does the same work, and the front ends that have it.
CALLS: list[tuple[str, Case, list[str]]] = [
    ("jobs", Case("convert jobs.txt --to csv"), LIBRARIES),
    *(("replay", Case(STARTS, shape), LIBRARIES) for shape in ["steady", "overload", "arrays"]),
    ("replay a table", Case(STARTS), LIBRARIES),
    ("replay with a priority", Case(f"{STARTS} --script SCRIPT"), LIBRARIES),
    *(("compare", Case(COMPARE, shape), [*TARGETS]) for shape in ["steady", "users"]),
    ("what if", Case(WHAT_IF), [*TARGETS]),
    ("forecast", Case("now snapshot.txt --json", "pending tasks"), [*TARGETS]),
    *(
        (call, Case("run scenario.json --policy easy-machine", shape, LIVE_JOBS), LIBRARIES)
        for call, shape in [("finish a cluster", "steady"), ("watch a cluster", "burst")]
    ),
    (
        "step a cluster",
        Case("run scenario.json --policy easy-machine", "burst", LIVE_JOBS),
        ["Python"],
    ),
    ("display", Case(f"{PLAIN} --curves out.svg"), ["Python"]),
    ("plot a schedule", Case(f"{PLAIN} --gantt out.svg"), ["Python"]),
    ("report", Case(f"{COMPARE} --html out.html"), ["Python", "Page"]),
    ("baseline", Case("run scenario.json --baseline", "faults", LIVE_JOBS), ["Page"]),
    *(("open a trace", Case("inspect jobs.txt", shape), ["Page"]) for shape in ["steady", "users"]),
    ("export", Case("convert jobs.txt --to json"), ["Python", "Page"]),
    ("check a replay", Case(f"{PLAIN} --calibrate", "history"), ["Page"]),
    ("scoreboard", Case("compare TRACE --policies fcfs,easy-machine,slurm"), ["Page"]),
    ("grade", Case("lab .", "submissions", 100), ["Page"]),
]
# No command does the same as these.
OTHER_CALLS = [
    *(Case(call, front_end="Python") for call in ["series", "pickle"]),
    Case("link", size=1_000, front_end="Python"),
    *(Case(call, front_end="Page") for call in ["survey two policies", "survey the levers"]),
]


@functools.cache
def command_time(what: str, shape: str, size: int) -> float:
    what = re.sub(r"\bN\b", str(size), what)
    words = [switchyard()]
    for word in what.split():
        words += WORDS[word].split() if word == "TRACE" else [WORDS.get(word, word)]
    folder = shapes.folder(shape, size)
    # The plain replay is in every ratio, so it is repeated.
    if what == PLAIN and shape == "steady":
        return median_run(words, folder).cpu_secs
    stdin = folder / "stdin" if what == "mcp" else None
    try:
        return run(words, folder, limit_secs=LIMIT_SECS, stdin=stdin).cpu_secs
    except TooSlow:
        return math.inf


@functools.cache
def times(case: Case) -> tuple[float, float]:
    """The CPU times at a tenth of the size, and at the full size."""
    sizes = case.size // 10, case.size
    if case.front_end == "Command":
        small = command_time(case.what, case.shape, sizes[0])
        return small, small if math.isinf(small) else command_time(case.what, case.shape, sizes[1])
    if case.front_end == "Python":
        words = [peers.python_with("switchyard"), "bench/calls/library.py"]
    else:
        script = "library" if case.front_end == "JavaScript" else "worker"
        words = [web.node(), f"bench/calls/{script}.mjs", str(web.engine())]
    # The first call loads and compiles what the others need.
    folders = [shapes.folder(case.shape, size) for size in (sizes[0], *sizes)]
    try:
        output = run([*words, case.what, *folders], limit_secs=2 * LIMIT_SECS).output
    except TooSlow:
        return math.inf, math.inf
    _, small, large = map(float, output.split())
    return small, large


def ratio(secs: float, other: float) -> str:
    if math.isinf(other):
        return ""
    value = min(secs, LIMIT_SECS) / other if math.isinf(secs) else secs / other
    return f"{'over ' if math.isinf(secs) else ''}{value:,.{1 if value < 10 else 0}f}"


def plain_time(case: Case) -> float:
    return command_time(PLAIN, "steady", case.size if case.shape in shapes.TRACES else JOBS)


def measured() -> list[Case]:
    """Runs the cases that CASES selects, and returns those that nothing was missing for."""
    calls = [Case(call, same.shape, same.size, one) for call, same, ends in CALLS for one in ends]
    cases = []
    for case in dict.fromkeys([*COMMANDS, *(same for _, same, _ in CALLS), *calls, *OTHER_CALLS]):
        label = f"{case.name} {case.input}"
        if re.search(os.environ.get("CASES", ""), label):
            try:
                print(f"{label}: {seconds(times(case)[1])} s", file=sys.stderr, flush=True)
                cases.append(case)
            except Missing as problem:
                missing.add(str(problem))
    return cases


def against_commands(cases: list[Case]) -> Table:
    table = Table("Call", "Input", "Command, s", *TARGETS)
    for call, same, _ in CALLS:
        cells = dict.fromkeys(TARGETS, "")
        for front_end, target in TARGETS.items():
            if (case := Case(call, same.shape, same.size, front_end)) in cases:
                secs, command = times(case)[1], times(same)[1]
                mark = "**" if secs > target * command else ""
                cells[front_end] = f"{mark}{ratio(secs, command)}{mark}"
        if any(cells.values()):
            table.add(call.capitalize(), [same.input, seconds(times(same)[1]), *cells.values()])
    return table


def everything() -> Table:
    cases = measured()
    cases.sort(key=lambda case: (times(case)[1] / plain_time(case), times(case)[0]), reverse=True)
    table = Table("Case", "Input", "CPU time, s", "Plain replays", "Growth")
    for case in cases:
        small, large = times(case)
        time = f"over {LIMIT_SECS}" if math.isinf(large) else seconds(large)
        growth = ratio(large, small) if case.shape else ""
        table.add(case.name, [case.input, time, ratio(large, plain_time(case)), growth])
    print()
    table.lines[2 + ROWS_ON_PAGE :] = ["", *against_commands(cases).lines]
    # A part of the cases would leave the page with a misleading list of the worst.
    table.has_results &= "CASES" not in os.environ
    return table
