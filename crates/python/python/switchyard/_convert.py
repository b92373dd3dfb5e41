"""Converts Python values to the JSON that the native module reads."""

import json
import math
import os
from collections.abc import Callable, Iterable, Mapping
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, Protocol, TypeAlias

Table: TypeAlias = dict[str, list[Any]]
"""A list of values for each column. A missing value is `None`."""


class DataFrame(Protocol):
    """A pandas or Polars DataFrame."""

    @property
    def columns(self) -> Iterable[Any]: ...

    def __getitem__(self, column: Any, /) -> Any: ...


FilePath: TypeAlias = str | os.PathLike[str]
"""The path of a file."""
Paths: TypeAlias = FilePath | Iterable[FilePath]
"""One or more paths."""
Trace: TypeAlias = Paths | DataFrame | Mapping[str, Iterable[Any]] | Iterable[Mapping[str, Any]]
"""Jobs as files, a DataFrame, a dict of columns, or a list of rows."""


def to_json(value: object) -> str:
    """Return the value as JSON, with durations in seconds."""
    return json.dumps(_plain(value, _seconds), allow_nan=False)


def settings_to_json(settings: Mapping[str, object]) -> str:
    """Return the settings as JSON. A table of jobs becomes its columns or rows."""
    plain = {
        key: _plain(value, _with_unit if key == "trace" else _seconds)
        for key, value in settings.items()
    }
    return json.dumps(plain, allow_nan=False)


def _seconds(duration: timedelta) -> float:
    return duration.total_seconds()


def _with_unit(duration: timedelta) -> str | float:
    """Return a duration in ISO 8601, so that no column name can give it another unit."""
    seconds = duration.total_seconds()
    # The reader reports a negative number, whatever its unit.
    return seconds if seconds < 0 else f"PT{seconds:.6f}".rstrip("0").rstrip(".") + "S"


def _plain(value: Any, write_duration: Callable[[timedelta], object]) -> object:
    if value is None or isinstance(value, str | int):
        return value
    if isinstance(value, float | Decimal):
        if math.isinf(value):
            return "UNLIMITED" if value > 0 else "-inf"
        return None if math.isnan(value) else float(value)
    if type(value).__name__ in ("NAType", "NaTType"):  # pandas.NA and pandas.NaT
        return None
    if isinstance(value, timedelta):
        return write_duration(value)
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        return {str(key): _plain(item, write_duration) for key, item in value.items()}
    if isinstance(value, list):
        return [_plain(item, write_duration) for item in value]
    return _plain(_builtin(value), write_duration)


def _builtin(value: Any) -> object:
    """Convert another library's table, column or scalar to a built-in type."""
    if hasattr(type(value), "collect"):
        raise TypeError("switchyard can't use a lazy frame; call its collect() method first")
    for method in ("to_pydict", "to_pylist", "as_py", "to_list"):  # PyArrow, or a Series
        if hasattr(type(value), method):
            return getattr(value, method)()
    if hasattr(type(value), "tolist"):
        return _from_numpy(value)
    if hasattr(value, "columns"):
        return _columns(value)
    if isinstance(value, Iterable) and not isinstance(value, bytes):
        return list(value)
    raise TypeError(f"switchyard can't use a value of type {type(value).__name__}")


def _from_numpy(value: Any) -> object:
    dtype = getattr(value, "dtype", None)
    if names := getattr(dtype, "names", None):
        return {name: value[name] for name in names}
    # tolist() turns times that are finer than Python's into bare integers.
    unit = {"m": "timedelta64[us]", "M": "datetime64[us]"}.get(getattr(dtype, "kind", ""))
    return (value.astype(unit) if unit else value).tolist()


def _columns(frame: Any) -> dict[object, object]:
    """Return a DataFrame's columns, including the named levels of a pandas index."""
    index: Any = getattr(frame, "index", None)
    levels = [name for name in getattr(index, "names", []) if name is not None]
    columns = {name: index.get_level_values(name) for name in levels}
    return columns | {name: frame[name] for name in frame.columns}
