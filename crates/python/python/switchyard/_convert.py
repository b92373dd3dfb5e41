"""Converts Python values to the JSON that the native module reads."""

import io
import json
import math
import os
from collections import Counter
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
"""The path of a file."""
Paths: TypeAlias = FilePath | Iterable[FilePath]
"""One or more paths."""
Trace: TypeAlias = Paths | DataFrame | Mapping[str, Iterable[Any]] | Iterable[Mapping[str, Any]]
"""Jobs as files, a DataFrame, a dict of columns, or a list of rows."""

# Where a bare number isn't seconds, these take Slurm's HOURS:MINUTES:SECONDS.
_CLOCK_SETTINGS = ("time_limit", "run_days", "last_days")
_CLOCK_PARAMETERS = (
    "prioritymaxage",
    "prioritydecayhalflife",
    "prioritycalcperiod",
    "preemptexempttime",
)
# These have the format of a file, where a number is microseconds unless its key has such an ending.
_MICROSECOND_SETTINGS = ("scenario", "site", "action")
_SECOND_ENDINGS = (
    "_s",
    "_secs",
    "bf_interval",
    "bf_resolution",
    "sched_interval",
    "max_switch_wait",
    "utc_offset",
)


def to_json(name: str, value: object) -> str:
    """Return a method's argument as JSON."""
    return json.dumps(_plain(value, (name,)), allow_nan=False)


def settings_to_json(settings: Mapping[str, object]) -> str:
    """Return the settings as JSON. A table of jobs becomes its columns or rows."""
    plain = {key: _plain(value, (key,)) for key, value in settings.items()}
    if isinstance(trace := plain.get("trace"), list):
        is_table = all(isinstance(row, dict) for row in trace)
        if not is_table and not _are_paths(trace):
            raise TypeError(
                "trace must be one or more paths, a DataFrame, a dict of columns, "
                "or a list of dicts; other kinds of rows aren't supported"
            )
    return json.dumps(plain, allow_nan=False)


def _are_paths(value: object) -> bool:
    return all(map(_are_paths, value)) if isinstance(value, list) else isinstance(value, str)


def _duration(duration: timedelta, keys: tuple[str, ...]) -> object:
    """Return a duration in the form that its setting reads."""
    setting, key = keys[0].replace("-", "_"), keys[-1].lower()
    if setting == "trace":
        return _with_unit(duration)
    if key == "bf_window":
        return math.ceil(duration / timedelta(minutes=1))
    if setting in _MICROSECOND_SETTINGS and not key.endswith(_SECOND_ENDINGS):
        return duration // timedelta(microseconds=1)
    if setting in _CLOCK_SETTINGS or key in _CLOCK_PARAMETERS:
        minutes, seconds = divmod(round(duration.total_seconds()), 60)
        return f"{minutes // 60}:{minutes % 60:02}:{seconds:02}"
    return duration.total_seconds()


def _with_unit(duration: timedelta) -> str | float:
    """Return a duration in ISO 8601, so that no column name can give it another unit."""
    seconds = duration.total_seconds()
    # The reader reports a negative number, whatever its unit.
    return seconds if seconds < 0 else f"PT{seconds:.6f}".rstrip("0").rstrip(".") + "S"


def _plain(value: Any, keys: tuple[str, ...]) -> object:
    """Convert a value. `keys` has the name of its setting, and the keys that lead to it."""
    if value is None or isinstance(value, int):
        return value
    if isinstance(value, str):
        # A lone surrogate, which stands for a byte that couldn't be decoded, isn't valid in JSON.
        return value if value.isascii() else value.encode(errors="backslashreplace").decode()
    if isinstance(value, float | Decimal) and not math.isnan(value):
        if math.isinf(value):
            return "UNLIMITED" if value > 0 else "-inf"
        return float(value)
    if isinstance(value, float | Decimal) or type(value).__name__ in ("NAType", "NaTType"):
        if keys[0] != "trace":
            name = ".".join(keys)
            raise ValueError(f"{name} is {value}; give a number, or None to leave it unset")
        return None
    if isinstance(value, timedelta):
        return _duration(value, keys)
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, os.PathLike):
        return os.fspath(value)
    if isinstance(value, Mapping):
        return {str(key): _plain(item, (*keys, str(key))) for key, item in value.items()}
    if isinstance(value, list):
        return value if _is_plain(value) else [_plain(item, keys) for item in value]
    return _plain(_builtin(value, keys), keys)


def _is_plain(column: list[Any]) -> bool:
    """Whether no item needs converting. Checking is much faster than converting each one."""
    types = set(map(type, column)) - {type(None)}
    if types == {str}:
        return "".join(filter(None, column)).isascii()
    return all(map(math.isfinite, filter(None, column))) if types == {float} else types <= {int}


def _builtin(value: Any, keys: tuple[str, ...]) -> object:
    """Convert another library's table, column or scalar to a built-in type."""
    if isinstance(value, io.IOBase):
        raise TypeError(f"{keys[0]} can't be an open file; pass its path instead")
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
    if keys[0] == "trace" and len(keys) > 1:
        # A cell becomes text, as in a CSV file. The reader objects only if it needs the column.
        return value.decode(errors="backslashreplace") if isinstance(value, bytes) else str(value)
    raise TypeError(f"{'.'.join(keys)} can't be a value of type {type(value).__name__}")


def _from_numpy(value: Any) -> object:
    dtype = getattr(value, "dtype", None)
    if names := getattr(dtype, "names", None):
        return {name: value[name] for name in names}
    # tolist() turns times that are finer than Python's into bare integers, and keeps long doubles.
    types = {"m": "timedelta64[us]", "M": "datetime64[us]", "f": "float64", "c": "complex128"}
    plain = types.get(getattr(dtype, "kind", ""))
    return (value.astype(plain) if plain else value).tolist()


def _columns(frame: Any) -> dict[object, object]:
    """Return a DataFrame's columns, including the named levels of a pandas index."""
    for name, count in Counter(frame.columns).items():
        if count > 1:
            raise ValueError(f'the table has {count} columns named "{name}"; keep only one')
    index: Any = getattr(frame, "index", None)
    levels = [name for name in getattr(index, "names", []) if name is not None]
    columns = {name: index.get_level_values(name) for name in levels}
    return columns | {name: frame[name] for name in frame.columns}
