"""Runs programs, and measures their CPU time, memory and instructions."""

import os
import resource
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import IO

ROOT = Path(__file__).resolve().parents[2]
TARGET = ROOT / os.environ.get("CARGO_TARGET_DIR", "target")
# A short case is repeated until it has used this much CPU time, but at most MAX_RUNS times.
REPEAT_SECS = 1.5
MAX_RUNS = 5

Words = Sequence[str | Path]


class Missing(Exception):
    """A program or an input isn't there. The message says how to get it."""


class Failed(Exception):
    """A program ended with an error."""


class TooSlow(Failed):
    """A program was stopped at its limit of CPU time."""


@dataclass(frozen=True)
class Usage:
    """What one run used, including the child processes that it waited for."""

    cpu_secs: float
    megabytes: float
    output: str


def run(
    words: Words,
    folder: Path = ROOT,
    variables: Mapping[str, str] | None = None,
    into: IO[bytes] | None = None,
    limit_secs: int | None = None,
    stdin: Path | None = None,
) -> Usage:
    """Runs a program to its end. Its output is returned, unless it goes `into` a file."""
    if limit_secs:
        words = ["sh", "-c", f'ulimit -t {limit_secs} && exec "$@"', "sh", *words]
    with (
        open(stdin or os.devnull, "rb") as source,
        tempfile.TemporaryFile() as output,
        tempfile.TemporaryFile() as errors,
    ):
        process = subprocess.Popen(
            words,
            cwd=folder,
            env={**os.environ, **(variables or {})},
            stdin=source,
            stdout=into or output,
            stderr=errors,
        )
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        text = read_back(output)
        if limit_secs and -process.returncode in (signal.SIGKILL, signal.SIGXCPU):
            raise TooSlow
        if process.returncode != 0:
            last_lines = (text + read_back(errors)).splitlines()[-20:]
            problem = f"`{shlex.join(map(str, words))}` exited with {process.returncode}."
            raise Failed("\n".join([problem, *last_lines]))
    return usage_of(usage, text)


def run_until(
    words: Words, folder: Path, variables: Mapping[str, str], is_done: Callable[[], bool]
) -> Usage:
    """Runs a server until `is_done`, and then stops it along with its child processes."""
    process = subprocess.Popen(
        words,
        cwd=folder,
        env={**os.environ, **variables},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        while not is_done():
            if process.poll() is not None:
                raise Failed(f"`{shlex.join(map(str, words))}` exited with {process.returncode}.")
            time.sleep(0.5)
    finally:
        if process.returncode is None:
            os.killpg(process.pid, signal.SIGKILL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return usage_of(usage, "")


def usage_of(usage: resource.struct_rusage, text: str) -> Usage:
    # macOS reports bytes, and Linux KiB.
    size = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
    return Usage(usage.ru_utime + usage.ru_stime, size / 1e6, text)


def read_back(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode(errors="replace")


def median_run(words: Words, folder: Path = ROOT) -> Usage:
    """The run with the median CPU time, of an odd number. A long case runs only once."""
    runs = [run(words, folder)]
    while len(runs) < MAX_RUNS and sum(one.cpu_secs for one in runs) < REPEAT_SECS:
        runs += [run(words, folder), run(words, folder)]
    return sorted(runs, key=lambda one: one.cpu_secs)[len(runs) // 2]


def instructions(words: Words) -> int:
    valgrind = program("valgrind", "Install it with your package manager.")
    with tempfile.TemporaryDirectory() as folder:
        profile = Path(folder, "profile")
        run([valgrind, "--tool=callgrind", f"--callgrind-out-file={profile}", *words])
        with profile.open() as lines:
            return next(int(line.split()[1]) for line in lines if line.startswith("summary:"))


def program(name: str, how_to_get: str) -> str:
    """A program on the search path, or the one that the variable of the same name points to."""
    found = shutil.which(os.environ.get(name.upper(), name))
    if found is None:
        raise Missing(f"{name} wasn't found in PATH or in {name.upper()}. {how_to_get}")
    return os.path.abspath(found)


def build(*arguments: str, folder: Path = ROOT) -> None:
    """Makes a release build, and shows its progress."""
    words = ["cargo", "build", "--release", "--target-dir", str(TARGET), *arguments]
    if subprocess.run(words, cwd=folder).returncode != 0:
        raise Failed(f"`{shlex.join(words)}` failed. See its output above.")
