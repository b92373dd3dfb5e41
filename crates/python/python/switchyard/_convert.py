"""Converts Python values to the JSON that the native module reads."""

import json
import math
import os
from collections.abc import Iterable, Mapping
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
Paths: TypeAlias = FilePath | Iterable[FilePath]
Trace: TypeAlias = Paths | DataFrame | Mapping[str, Iterable[Any]] | Iterable[Mapping[str, Any]]


def to_json(value: object) -> str:
    """Return the value as JSON, with durations in seconds and DataFrames as their columns."""
    return json.dumps(_plain(value), allow_nan=False)


def _plain(value: Any) -> object:
    if value is None or isinstance(value, str | int):
        return value
    if isinstance(value, float | Decimal):
        return None if math.isnan(value) else float(value)
    if type(value).__name__ in ("NAType", "NaTType"):  # pandas.NA and pandas.NaT
        return None
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        return {str(key): _plain(item) for key, item in value.items()}
    if hasattr(value, "to_list"):  # a Series
        return _plain(value.to_list())
    if hasattr(value, "tolist"):  # a NumPy array or scalar
        return _plain(value.tolist())
    if hasattr(type(value), "collect"):
        raise TypeError("switchyard can't use a lazy frame; call its collect() method first")
    if hasattr(value, "columns"):
        return {str(name): _plain(value[name]) for name in value.columns}
    if isinstance(value, Iterable) and not isinstance(value, bytes):
        return [_plain(item) for item in value]
    raise TypeError(f"switchyard can't use a value of type {type(value).__name__}")
