"""The sections that measure WebAssembly in Node.js, and the published site in Chromium."""

import json
import os
import re
import shutil
import zipfile
from pathlib import Path

from .inputs import examples, resolve
from .process import ROOT, TARGET, Missing, build, program, run
from .table import Table, parse

SITE = ROOT / os.environ.get("SITE", "dist")
WASM = "wasm32-unknown-unknown"
BROWSERS = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]


def node() -> str:
    return program("node", "Install Node.js from https://nodejs.org.")


def manifest() -> Path:
    path = SITE / "manifest.json"
    if not path.exists() or json.loads(path.read_text()).get("quick"):
        raise Missing(f"{SITE} isn't a published site. Run `cargo xtask dist`.")
    return path


def engine() -> Path:
    """The JavaScript library. Its module `full` is also the one that the page's workers run."""
    if not (SITE / "engine/full.js").exists():
        raise Missing(f"{SITE} has no JavaScript library. Run `cargo xtask dist`.")
    return SITE / "engine"


def in_browser(tool: str, *arguments: str) -> str:
    """The output of a script in tests/browser/tools."""
    manifest()
    if "CHROMIUM" not in os.environ and not any(map(shutil.which, BROWSERS)):
        raise Missing("Chromium wasn't found. Install it, or set CHROMIUM to its path.")
    if not (ROOT / "node_modules/playwright-core").exists():
        raise Missing("The npm packages aren't installed. Run `npm ci`.")
    return run([node(), f"tests/browser/tools/{tool}.mjs", *arguments]).output


def wasm() -> Table:
    script = [node(), "crates/simulation/sim/benches/wasm.mjs"]
    native = examples() / "measure"
    build("-p", "switchyard-sim", "--example", "measure_wasm", "--target", WASM)
    module = TARGET / WASM / "release/examples/measure_wasm.wasm"
    table = Table("Case", "Native, ms", "WebAssembly, ms")
    for what, workload, *cells, _ratio in parse(run([*script, module, native, "3"]).output):
        table.add(f"{what}: {workload}", cells)
    return table


def sizes() -> Table:
    site = json.loads(manifest().read_text())
    rows = {"A first visit": site["first_visit"], "Later, for offline use": site["background"]}
    for name, file in site["files"].items():
        if name.endswith(".wasm"):
            rows["`" + re.sub(r"[-.][0-9a-f]{8,}", "", name) + "`"] = file
    table = Table("Download", "Uncompressed, MB", "gzip, MB", "brotli, MB")
    for name, file in rows.items():
        table.add(name, [f"{file[key] / 1e6:.2f}" for key in ("bytes", "gzip", "brotli")])
    with zipfile.ZipFile(SITE / "switchyard-minimal.zip") as archive:
        minimal = sum(entry.file_size for entry in archive.infolist())
    full = sum(path.stat().st_size for path in SITE.rglob("*") if path.is_file())
    for name, size in [("minimal", minimal), ("full", full)]:
        table.add(f"The {name} folder, on disk", [f"{size / 1e6:.2f}", "", ""])
    return table


def results_of(tool: str, *arguments: str) -> Table:
    """The table of a tool that prints one row for each measure."""
    rows = parse(in_browser(tool, *arguments))
    table = Table("Measure", "Result")
    for name, *cells in rows:
        table.add(name, cells)
    return table


def hero() -> Table:
    table = Table("Measure", "model-viewer", "Hero", "Hero with a pin")
    for name, *cells in parse(in_browser("hero")):
        table.add(name, cells)
    return table


def levers() -> Table:
    table = Table("Measure", "Result", "Target")
    for name, *cells in parse(in_browser("levers")):
        table.add(name, cells)
    return table


def memory() -> Table:
    columns = ["Simulated hours", "Page, MB", "Workers, MB", "Slowest seek, ms", "Slider, ms"]
    table = Table("Scene", *columns)
    for name, *cells in parse(in_browser("memory")):
        table.add(name, cells)
    return table


def sliders() -> Table:
    frames = ["Median frame", "Longest frame", "Longest frame, CPU time"]
    table = Table("Scene", "Answer", "Simulation caught up", *frames)
    for name, *cells in parse(in_browser("sliders")):
        table.add(name, cells)
    return table


def what_if() -> Table:
    result = json.loads(in_browser("what-if"))
    table = Table("Measure", "Seconds")
    for name, key in [("First answer", "first_answer_s"), ("Final answer", "final_answer_s")]:
        table.add(name, [f"{result[key]:.1f}"])
    return table


def submissions() -> Table:
    manifest()
    table = Table("200 submissions", "Seconds")
    for name, folder in [
        ("Four labs", "submissions"),
        ("Three labs and Write a scheduler", "script-submissions"),
    ]:
        table.add(name, [in_browser("submissions", resolve(folder)).strip()])
    return table


def frames() -> Table:
    runs: dict[str, dict[str, str]] = {}
    for name, pace, median, high, _, reached in parse(in_browser("frames")):
        speed = (
            "" if pace == "paused" else f" ({int(reached.rstrip('x')):,}\N{MULTIPLICATION SIGN})"
        )
        runs.setdefault(name, {})[pace.capitalize()] = f"{median}, {high}{speed}"
    table = Table("Run", *next(iter(runs.values())))
    for name, cells in runs.items():
        table.add(name[0].upper() + name[1:], list(cells.values()))
    return table


def drawing() -> Table:
    levels = ["Full", "No reflections", "No halos", "Density 1.5", "Lowest"]
    table = Table("Scene", *levels)
    for name, *cells in parse(in_browser("drawing")):
        table.add(name, cells)
    return table
