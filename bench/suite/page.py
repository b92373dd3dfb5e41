"""Rewrites the generated parts of the manual's performance page and of bench/results.md.

Each table lies between `<!-- bench NAME: STAMP -->` and `<!-- /bench -->`. The stamp names the
commit and the machine, and the part called `stamps` shows a page's stamps to the reader.
"""

import os
import platform
import re
from pathlib import Path

from .process import ROOT, run

PAGES = [ROOT / "docs/evidence/performance.md", ROOT / "bench/results.md"]
PART = re.compile(r"<!-- bench ([a-z-]+)(?:: (.*?))? -->\n(?s:.*?)<!-- /bench -->")


def stamp() -> str:
    commit = run(["git", "rev-parse", "--short=8", "HEAD"]).output.strip()
    sources = [".", ":!docs", ":!bench/results.md"]
    changed = run(["git", "status", "--porcelain", "--", *sources]).output
    rust = run(["rustc", "--version"]).output.split()[1]
    source = f"commit `{commit}`{' (modified)' if changed else ''}"
    return f"{source} with Rust {rust}, on {os.cpu_count()} cores of {processor()}"


def processor() -> str:
    if platform.system() == "Darwin":
        name = run(["sysctl", "-n", "machdep.cpu.brand_string"]).output.strip()
        return f"{name} under macOS"
    info = dict(re.findall(r"^(.*?)\t+: (.*)", Path("/proc/cpuinfo").read_text(), re.MULTILINE))
    name = info.get("model name", platform.machine())
    # A virtual machine may give several generations of processor the same name.
    family = f" (family {info['cpu family']})" if "cpu family" in info else ""
    return f"{name}{family} under Linux"


def locations() -> dict[str, Path]:
    """The page that has each section's marker."""
    return {name: path for path in PAGES for name, _ in PART.findall(path.read_text())}


def with_table(text: str, name: str, lines: list[str], stamp: str) -> str:
    text = with_part(text, name, f": {stamp}", lines)
    return with_part(text, "stamps", "", summary(text))


def with_part(text: str, name: str, suffix: str, lines: list[str]) -> str:
    part = "\n".join([f"<!-- bench {name}{suffix} -->", "", *lines, "", "<!-- /bench -->"])
    return PART.sub(lambda found: part if found[1] == name else found[0], text)


def summary(text: str) -> list[str]:
    """A sentence with the most common stamp, and a list of the tables that have another one."""
    sections: dict[str, list[str]] = {}
    for name, stamp in PART.findall(text):
        if stamp:
            sections.setdefault(stamp, []).append(f"`{name}`")
    usual, *others = sorted(sections, key=lambda stamp: -len(sections[stamp]))
    if not others:
        return [f"The tables were measured at {usual}."]
    exceptions = [f"- {', '.join(sections[stamp])}: {stamp}" for stamp in others]
    return [f"The tables were measured at {usual}, except for these sections:", "", *exceptions]
