"""Gives tables of jobs the index and the time zone of the input that they came from."""

from collections.abc import Iterable, Mapping
from datetime import datetime, tzinfo
from itertools import islice
from typing import Any

from ._convert import Table

DATE_COLUMNS = ("submitted_at", "started_at", "ended_at")
SAMPLE_ROWS = 100
"""A time zone is looked for in this many rows."""


class Origin:
    """What the native module can't know about a trace."""

    def __init__(self, trace: object = None) -> None:
        index = getattr(trace, "index", None)
        self._index: Any = index if hasattr(index, "get_level_values") else None
        self._zones = _zones(trace)

    def complete(self, table: Table) -> Table:
        """Add `input_index` for a pandas DataFrame, and turn the dates into datetimes."""
        if self._index is not None and "input_row" in table:
            labels = self._index.tolist()
            rows = table["input_row"]
            table["input_index"] = [None if row is None else labels[row] for row in rows]
        zone = self._zone(next(filter(None, table.get("submitted_at", [])), None))
        for name in DATE_COLUMNS:
            if name in table:
                dates = (text and datetime.fromisoformat(text) for text in table[name])
                table[name] = [date.astimezone(zone) if date and zone else date for date in dates]
        return table

    def _zone(self, first: str | None) -> tzinfo | None:
        """Return the input's time zone. Unlike an offset, it knows about daylight saving time."""
        if first is None or (date := datetime.fromisoformat(first)).tzinfo is None:
            return None
        fitting = (z for z in self._zones if date.astimezone(z).utcoffset() == date.utcoffset())
        return next(fitting, self._zones[0] if self._zones else None)


def _zones(trace: Any) -> list[tzinfo]:
    """Return the time zones of a table's dates."""
    groups: Iterable[Any] = []
    if hasattr(trace, "to_pydict"):  # PyArrow
        groups = trace.slice(0, SAMPLE_ROWS).to_pydict().values()
    elif isinstance(trace, Mapping):
        groups = trace.values()
    elif isinstance(trace, list | tuple):
        groups = (row.values() for row in trace[:SAMPLE_ROWS] if isinstance(row, Mapping))
    elif hasattr(trace, "iter_rows"):  # Polars
        groups = trace.head(SAMPLE_ROWS).iter_rows()
    elif hasattr(trace, "itertuples"):  # pandas
        groups = trace.head(SAMPLE_ROWS).itertuples(name=None)
    # Looking at an iterator would use it up.
    samples = (islice(group, SAMPLE_ROWS) for group in groups if _is_collection(group))
    dates = (value for sample in samples for value in sample if isinstance(value, datetime))
    zones = {id(date.tzinfo): date.tzinfo for date in dates}
    return [zone for zone in zones.values() if zone is not None]


def _is_collection(values: object) -> bool:
    return isinstance(values, Iterable) and hasattr(values, "__len__")
