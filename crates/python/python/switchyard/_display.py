"""How results show themselves, and what they export. The native module makes all of it."""

import html
import json
import sys
import zlib
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any, Literal, TypeAlias, cast

from . import _native
from ._convert import FilePath, Table

ChartName: TypeAlias = Literal[
    "timeline", "utilization", "queue", "gantt", "nodes", "waits", "search"
]
"""A chart that `plot` can draw."""


@dataclass(frozen=True)
class Chart:
    """The result of `plot`. It displays itself in a notebook."""

    title: str
    """What it shows."""
    svg: str = field(repr=False)
    """An SVG document with a white background."""
    html: str = field(repr=False)
    """An element for a light or dark page."""

    def save(self, path: FilePath) -> None:
        """Write the chart to an SVG file."""
        if Path(path).suffix.lower() != ".svg":
            raise ValueError(f"charts are saved as SVG, so {Path(path).name} must end in .svg")
        Path(path).write_text(self.svg, encoding="utf-8")

    def _repr_html_(self) -> str:
        return self.html

    def _repr_svg_(self) -> str:
        return self.svg


class Link(str):
    """An address. A notebook displays it as a short link."""

    def _repr_html_(self) -> str:
        return f'<a href="{html.escape(self)}" target="_blank">Open this run in 3D</a>'


class Output:
    """The parts of a result, made on demand. A pickle has all of them, but not the run itself."""

    def __init__(self, source: _native.Output | dict[str, bytes | ValueError]) -> None:
        self._source = source

    def get(self, name: str) -> Any:
        if not isinstance(self._source, dict):
            return json.loads(self._source.part(name))
        stored = self._source[name]
        if isinstance(stored, ValueError):
            raise ValueError(*stored.args)
        return json.loads(zlib.decompress(stored))

    def __deepcopy__(self, memo: object) -> "Output":
        return self

    def __reduce__(self) -> tuple[object, ...]:
        if isinstance(self._source, dict):
            return Output, (self._source,)
        stored: dict[str, bytes | ValueError] = {}
        names = ["text", "html", "charts", "series", "report", "link", "files"]
        for name in names + self.get("charts"):
            try:
                stored[name] = zlib.compress(self._source.part(name).encode(), 1)
            except ValueError as error:
                stored[name] = error
        return Output, (stored,)


class Displayed:
    """A result that shows its answer and a table, as text or in a notebook."""

    def _part(self, name: str) -> Any:
        if "_output" not in vars(self):
            raise ValueError("this result wasn't returned by a run, so it only has its attributes")
        return vars(self)["_output"].get(name)

    def show(self) -> None:
        """Display the result in a notebook, or print it anywhere else."""
        ipython = sys.modules.get("IPython")
        if ipython and ipython.get_ipython():
            ipython.display.display(self)
        else:
            print(self)

    def __repr__(self) -> str:
        try:
            return cast(str, self._part("text"))
        except ValueError:
            return object.__repr__(self)

    def _repr_html_(self) -> str:
        return cast(str, self._part("html"))


class Plotted(Displayed):
    """One or more runs, with their charts."""

    def plot(self, chart: ChartName | None = None) -> Chart:
        """Draw a chart, by default the one that the result displays.

        Args:
            chart: `"utilization"` or `"queue"` over time, `"timeline"` for both, `"gantt"` for the
                schedule, `"nodes"` for the schedule by node, `"waits"` for their distribution, or
                `"search"` for the values that a What if tried.
        """
        names = self._part("charts")
        if chart is not None and chart not in names:
            raise ValueError(f"this result has no chart {chart!r}; use one of {', '.join(names)}")
        return Chart(**self._part(chart or names[0]))

    def link(self, page: str = _native.LOCAL_PAGE) -> Link:
        """Return a link that opens the run in 3D, or raise `ValueError` with the reason why not.

        The link contains the jobs, with pseudonyms for users, accounts, partitions and nodes.

        Args:
            page: The address of Switchyard's page. The default is that of `cargo xtask serve`.
        """
        return Link(page.partition("#")[0] + self._part("link"))

    def save_scenario(self, path: FilePath) -> list[Path]:
        """Write the run as a scenario, and return the files to drop on the page.

        Jobs that the scenario can't list go in a second file, whose name ends in `-jobs.json`.
        """
        scenario, jobs = self._part("files")
        paths = [Path(path)]
        if jobs is not None:
            paths.append(paths[0].with_name(f"{paths[0].stem}-jobs.json"))
            paths[1].write_text(jobs, encoding="utf-8")
            keys = json.loads(scenario)
            keys["workload"]["trace"]["file"] = paths[1].name
            scenario = json.dumps(keys, indent=2) + "\n"
        paths[0].write_text(scenario, encoding="utf-8")
        return paths


class Reported(Plotted):
    """Runs that have ended."""

    @cached_property
    def series(self) -> Table:
        """The queue and the utilization over time, with a row for each change.

        The values hold for `duration_s`, so weight a mean by that column.

        A comparison or a What if has them for its first workload, with a `policy` column.
        """
        return cast(Table, self._part("series"))

    def save_report(self, path: FilePath) -> None:
        """Write a self-contained HTML report."""
        Path(path).write_text(self._part("report"), encoding="utf-8")
