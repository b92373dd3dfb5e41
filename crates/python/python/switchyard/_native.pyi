from collections.abc import Iterable, Sequence
from typing import Any, TypeAlias, final

from ._scheduler import Scheduler

__all__ = [
    "LOCAL_PAGE",
    "VERSION",
    "Cluster",
    "ClusterView",
    "Job",
    "Node",
    "Output",
    "Replay",
    "Simulation",
]

LOCAL_PAGE: str
VERSION: str

@final
class Job:
    """A pending or running job. A scheduler never sees how long it will really run."""

    @property
    def id(self) -> int:
        """The job's ID."""
    @property
    def gpus(self) -> int:
        """Its GPUs, on all nodes together."""
    @property
    def cpus(self) -> int:
        """Its CPUs, on all nodes together."""
    @property
    def memory_gib(self) -> float:
        """Its memory in GiB, on all nodes together."""
    @property
    def nodes(self) -> int:
        """The fewest nodes that it fits on, or the nodes that it runs on."""
    @property
    def pending_minutes(self) -> float:
        """How long it has been pending, or was pending before it started."""
    @property
    def limit_minutes(self) -> float:
        """Its time limit."""
    @property
    def remaining_minutes(self) -> float:
        """How much of its time limit is left."""
    @property
    def team(self) -> str:
        """The account that submitted it."""
    @property
    def user(self) -> str:
        """The user who submitted it."""
    @property
    def attempt(self) -> int:
        """The attempt number, starting at 1."""
    @property
    def submit_minutes(self) -> float:
        """When it was submitted, on the clock of `ClusterView.now_minutes`."""
    @property
    def is_running(self) -> bool:
        """Whether it is running."""
    @property
    def running_minutes(self) -> float:
        """How long it has been running since the scheduler last started it."""
    @property
    def attained_minutes(self) -> float:
        """How long it has run, in all of its attempts."""
    @property
    def attained_gpu_minutes(self) -> float:
        """Its attained service: `attained_minutes` times its GPUs."""
    @property
    def qos(self) -> str:
        """The name of its QOS, or an empty string."""
    @property
    def partition(self) -> str:
        """The name of its partition, or an empty string."""
    @property
    def input_id(self) -> int | float | str:
        """Its own ID in the input table, or `id` if it has none."""
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __deepcopy__(self, _memo: object, /) -> Job: ...
    @property
    def columns(self) -> dict[str, Any]:
        """Its cells in the columns of the input table that the reader doesn't use."""
    def __getattribute__(self, name: str, /) -> Any:
        """Return a field, or else one of the `columns`."""
    def __getitem__(self, name: str, /) -> Any:
        """Return a field, or else one of the `columns`."""

@final
class Node:
    """A node that is in service."""

    @property
    def id(self) -> int:
        """Its position in the cluster, starting at 0."""
    @property
    def rack(self) -> int:
        """The position of its rack, starting at 0."""
    @property
    def gpus(self) -> int:
        """All of its GPUs."""
    @property
    def cpus(self) -> int:
        """All of its CPUs."""
    @property
    def memory_gib(self) -> float:
        """All of its memory, in GiB."""
    @property
    def idle_gpus(self) -> int:
        """The GPUs that no job uses."""
    @property
    def idle_cpus(self) -> int:
        """The CPUs that no job uses."""
    @property
    def idle_memory_gib(self) -> float:
        """The memory that no job uses, in GiB."""
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __deepcopy__(self, _memo: object, /) -> Node: ...

_Nodes: TypeAlias = Node | int | Iterable[Node | int]
"""A node, its ID, or several of those."""

@final
class ClusterView:
    """The queue, the running jobs and the nodes during one call of `schedule`."""

    @property
    def pending(self) -> list[Job]:
        """The jobs that could start, in queue order."""
    @property
    def running(self) -> list[Job]:
        """The running jobs, starting with the one that reaches its time limit first."""
    @property
    def nodes(self) -> list[Node]:
        """The nodes that are in service."""
    @property
    def idle_gpus(self) -> int:
        """The GPUs that no job uses."""
    @property
    def idle_cpus(self) -> int:
        """The CPUs that no job uses."""
    @property
    def idle_memory_gib(self) -> float:
        """The memory that no job uses, in GiB."""
    @property
    def now_minutes(self) -> float:
        """The simulated time."""
    def nodes_of(self, job: Job) -> list[Node]:
        """Return the nodes that a job runs on."""
    def fits(self, job: Job, nodes: _Nodes | None = None) -> bool:
        """Return whether the job is pending, and the nodes have room for it now."""
    def start(self, job: Job, nodes: _Nodes | None = None) -> None:
        """Start a pending job, on these nodes if given. Raise `ValueError` if it doesn't fit."""
    def preempt(self, job: Job) -> None:
        """Stop a running job and requeue it. It loses the work that no checkpoint has saved."""
    def suspend(self, job: Job) -> None:
        """Stop a running job and requeue it, free of cost. It resumes where it left off."""
    def wake_in(self, minutes: float) -> None:
        """Ask for another call of `schedule` after this time, even if nothing happens."""

@final
class Simulation:
    def __new__(cls, settings: str, schedulers: Sequence[Scheduler]) -> Simulation: ...
    def jobs(self) -> tuple[str, Output]: ...
    def replay(self) -> Replay: ...
    def compare(self) -> tuple[str, Output]: ...
    def what_if(self, changes: list[str]) -> tuple[str, Output]: ...
    def forecast(self) -> tuple[str, Output]: ...
    def cluster(self) -> Cluster: ...

@final
class Output:
    def part(self, name: str) -> str: ...

@final
class Replay:
    def output(self) -> Output: ...
    def policy(self) -> str: ...
    def notes(self) -> list[str]: ...
    def metrics(self) -> str: ...
    def jobs(self) -> str: ...
    def never_started(self) -> str: ...

@final
class Cluster:
    def advance(self, duration: str) -> None: ...
    def finish(self) -> None: ...
    def set_stopping(self, is_stopping: bool) -> None: ...
    def step(self) -> bool: ...
    def output(self) -> Output: ...
    def inject(self, action: str) -> None: ...
    def copy(self) -> Cluster: ...
    def notes(self) -> list[str]: ...
    def state(self) -> str: ...
    def jobs(self) -> str: ...
    def nodes(self) -> str: ...
    def events(self) -> str: ...
