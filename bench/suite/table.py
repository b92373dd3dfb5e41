"""Markdown tables whose rows are measured one at a time."""

from collections.abc import Callable, Sequence

from .process import Failed, Missing, Usage

Cells = Sequence[str]
NOT_MEASURED = "not measured"

# How to get each thing that this run has found missing.
missing: set[str] = set()


class Table:
    """The first column names the case, and the others hold numbers. Each row is also printed."""

    def __init__(self, *headings: str) -> None:
        self.width = len(headings) - 1
        self.lines = [line(headings), "|---|" + "--:|" * self.width]
        self.has_results = False
        print(*self.lines, sep="\n", flush=True)

    def add(self, name: str, cells: Cells) -> None:
        assert len(cells) == self.width, f"{name} has {len(cells)} cells instead of {self.width}"
        self.has_results |= cells[0] != NOT_MEASURED
        self.lines.append(line([name, *cells]))
        print(self.lines[-1], flush=True)

    def measure(self, name: str, cells: Callable[..., Cells], *arguments: object) -> None:
        """Adds the row that `cells(*arguments)` returns, or a gap if something is missing."""
        try:
            self.add(name, cells(*arguments))
        except Missing as problem:
            missing.add(str(problem))
            self.add(name, [NOT_MEASURED] + [""] * (self.width - 1))


def line(cells: Cells) -> str:
    return f"| {' | '.join(cells)} |"


def parse(text: str) -> list[list[str]]:
    """The rows of the Markdown table in a program's output, without its headings."""
    rows = [row.strip("| ").split(" | ") for row in text.splitlines() if row.startswith("| ")]
    if len(rows) < 2:
        raise Failed(f"Expected a table, but the output was:\n{text}")
    return rows[1:]


def seconds(secs: float) -> str:
    return f"{secs:,.{3 if secs < 0.1 else 2 if secs < 10 else 1}f}"


def time_and_memory(usage: Usage) -> Cells:
    return [seconds(usage.cpu_secs), f"{usage.megabytes:,.0f}"]
