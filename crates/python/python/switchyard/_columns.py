"""The extra columns of a job."""

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ._native import Job


class Columns(dict[str, Any]):
    """A job's cells in the columns of the input table that the reader doesn't use."""

    __slots__ = ("_job",)

    def __init__(self, job: "Job") -> None:
        self._job = job

    def __missing__(self, name: str) -> Any:
        self._job[name]  # Unless the name is that of a field, this raises an error that explains.
        raise KeyError(f"{name} isn't an extra column; use job.{name}")
