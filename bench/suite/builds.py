"""Times the two builds that a new user starts with, each in a fresh clone."""

import tempfile
import time
from pathlib import Path

from .process import ROOT, run
from .table import Table

BUILDS = [
    ("`cargo install` of the command", "install --locked --path crates/cli --root installed"),
    # This is what `cargo xtask serve` does before it serves the page.
    ("`cargo xtask serve`, until the page is served", "xtask build"),
]


def cold_builds() -> Table:
    table = Table("Build", "Elapsed, min", "CPU time, min", "Largest process, MB")
    for name, arguments in BUILDS:
        with tempfile.TemporaryDirectory() as folder:
            clone = Path(folder, "switchyard")
            run(["git", "clone", "--quiet", ROOT, clone])
            run(["cargo", "fetch", "--locked"], clone)
            # An empty wrapper turns off compiler caches such as sccache.
            cold = {"CARGO_TARGET_DIR": str(clone / "target"), "RUSTC_WRAPPER": ""}
            start = time.monotonic()
            usage = run(["cargo", *arguments.split()], clone, cold)
            minutes = [f"{secs / 60:.1f}" for secs in (time.monotonic() - start, usage.cpu_secs)]
        table.add(name, [*minutes, f"{usage.megabytes:,.0f}"])
    return table
