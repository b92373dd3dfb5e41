"""Schedulers in Python: subclasses, several at once, tuples as priorities, and preemption."""

import copy
import dataclasses
import functools
import gc
import pickle
import signal
import threading
import weakref

import pytest

import switchyard

ONE_GPU = {"nodes": 1, "cpus": 8, "gpus": 1, "policy": "fcfs"}


def jobs(*rows, **columns):
    """Return one-GPU jobs from their arrivals and runtimes in minutes."""
    submit, runtime = ([60 * value for value in column] for column in zip(*rows, strict=True))
    return {
        "submit": submit,
        "runtime": runtime,
        "limit": runtime,
        "gpus": [1] * len(rows),
        **columns,
    }


def turns(replay):
    """Return each attempt's job, start and end, in minutes and in the order of the starts."""
    table = replay.jobs
    rows = sorted(zip(table["start_s"], table["end_s"], table["job_id"], strict=True))
    return [(job, start / 60, end / 60) for start, end, job in rows]


class RoundRobin(switchyard.Scheduler):
    def __init__(self, quantum, stop="suspend"):
        self.quantum, self.stop = quantum, stop

    def schedule(self, cluster):
        for job in cluster.running:
            if job.running_minutes >= self.quantum:
                getattr(cluster, self.stop)(job)
                assert job in cluster.pending
        for job in cluster.pending:
            if cluster.fits(job):
                cluster.start(job)
        for job in cluster.running:
            cluster.wake_in(self.quantum - job.running_minutes)


def test_a_subclass_runs_round_robin():
    trace = jobs((0, 5), (1, 3))
    replay = switchyard.replay(trace, scheduler=copy.deepcopy(RoundRobin(2)), **ONE_GPU)
    assert turns(replay) == [(1, 0, 2), (2, 2, 4), (1, 4, 6), (2, 6, 7), (1, 7, 8)]
    assert replay.policy == "fcfs+RoundRobin"
    with pytest.raises(RuntimeError, match="seems to preempt forever"):
        switchyard.replay(trace, scheduler=RoundRobin(2, "preempt"), **ONE_GPU)


def test_every_kind_of_class_is_a_scheduler():
    class Plain(switchyard.Scheduler):
        name = "plain"

        def priority(self, job):
            return -job.limit_minutes

    class Named(Plain):
        def __init__(self):
            super().__init__()
            self.name = "named"

    @dataclasses.dataclass
    class Unrelated:
        sign: int

        def priority(self, job):
            return self.sign * job.limit_minutes

    for scheduler, name in [(Plain(), "plain"), (Named(), "named"), (Unrelated(-1), "Unrelated")]:
        replay = switchyard.replay(jobs((0, 5), (0, 3)), scheduler=scheduler, **ONE_GPU)
        assert (replay.policy, turns(replay)[0][0]) == (f"fcfs+{name}", 2)
    with pytest.raises(TypeError, match="instance"):
        switchyard.replay(jobs((0, 5)), scheduler=Plain, **ONE_GPU)


def test_several_lambdas_get_their_own_names():
    def policies(scheduler):
        return switchyard.compare(jobs((0, 5)), scheduler=scheduler, **ONE_GPU).runs["policy"]

    first, last = lambda job: -job.id, lambda job: job.id
    assert policies([first, last]) == ["fcfs", "fcfs+custom", "fcfs+custom-2"]
    assert policies({"first": first, "last": last}) == ["fcfs", "fcfs+first", "fcfs+last"]


def test_tuples_compare_as_in_python():
    trace = jobs((0, 1), (0, 2), (0, 3), (0, 4), user=["a", "ab", "b", "ab"])
    replay = switchyard.replay(
        trace, scheduler=lambda job: (job.user, job.limit_minutes), **ONE_GPU
    )
    assert [job for job, *_ in turns(replay)] == [3, 4, 2, 1]


def test_a_job_starts_on_chosen_nodes():
    def schedule(cluster):
        for job, nodes in zip(cluster.pending, [cluster.nodes[2], [1, 0]], strict=True):
            assert cluster.fits(job, nodes) and not cluster.fits(job, [])
            cluster.start(job, nodes)
        assert [cluster.nodes_of(job)[0].id for job in cluster.running] == [2, 1]

    scheduler = switchyard.Scheduler(schedule=schedule)
    replay = switchyard.replay(jobs((0, 1), (0, 2)), scheduler=scheduler, **{**ONE_GPU, "nodes": 3})
    assert replay.jobs["node_list"] == ["2", "1"]


def test_sorting_the_queue_in_place_is_not_silent():
    def schedule(cluster):
        cluster.pending.sort(key=lambda job: job.gpus)
        cluster.start(cluster.pending[0])

    with pytest.raises(TypeError, match=r"sorted\(cluster.pending"):
        switchyard.replay(
            jobs((0, 1)), scheduler=switchyard.Scheduler(schedule=schedule), **ONE_GPU
        )


def test_each_run_of_a_comparison_gets_its_own_copy():
    class Remembers(switchyard.Scheduler):
        def __init__(self):
            self.first = {}

        def priority(self, job):
            return -self.first.setdefault(job.id, job).limit_minutes

    given = {"generate": "yard:60:0", "nodes": 16, "cpus": 64, "gpus": 8, "seeds": range(3)}
    schedulers = [Remembers(), lambda job: -job.limit_minutes]
    waits = switchyard.compare(scheduler=schedulers, **given).runs["mean_pending_s"]
    assert waits[3:6] == waits[6:] != waits[:3]


def test_a_misspelled_method_is_not_silent():
    class Misspelled(switchyard.Scheduler):
        def priority(self, job):
            return 0

        def shedule(self, cluster):
            pass

    with pytest.raises(TypeError, match="did you mean schedule"):
        switchyard.replay(jobs((0, 1)), scheduler=Misspelled(), **ONE_GPU)


def test_preempting_forever_within_one_call_is_an_error():
    def schedule(cluster):
        while cluster.pending:
            job = cluster.pending[0]
            if not cluster.fits(job):
                cluster.suspend(cluster.running[0])
            cluster.start(job)

    scheduler = switchyard.Scheduler(schedule=schedule)
    with pytest.raises(ValueError, match="endless loop"):
        switchyard.replay(jobs((0, 2), (1, 2)), scheduler=scheduler, **ONE_GPU)


def test_a_team_column_is_the_jobs_team():
    trace = jobs((0, 1), (0, 1), team=["a", "b"])
    replay = switchyard.replay(trace, scheduler=lambda job: job.team == "b", **ONE_GPU)
    assert turns(replay)[0][0] == 2


class Cached:
    """Shortest job first, but wrong if it sees two workloads with the same job IDs."""

    def __init__(self):
        self.seen = {}

    def __call__(self, job):
        return self.seen.setdefault(job.id, -job.limit_minutes)


@pytest.mark.parametrize(
    "scheduler",
    [
        Cached(),
        Cached().__call__,
        functools.partial(Cached.__call__, Cached()),
        switchyard.Scheduler(priority=Cached()),
    ],
)
def test_no_callable_carries_state_to_the_next_seed(scheduler):
    runs = switchyard.compare(
        generate="yard:60:1", seeds=[1, 2, 3], policy="easy", scheduler=scheduler
    ).runs
    assert [round(wait) for wait in runs["mean_pending_s"][3:]] == [878, 79, 78]


def test_a_scheduler_that_cannot_be_copied_is_refused():
    scheduler = Cached()
    scheduler.lock = threading.Lock()
    with pytest.raises(TypeError, match="can't be copied"):
        switchyard.compare(jobs((0, 1)), scheduler=scheduler, **ONE_GPU)


def test_methods_come_before_calling_and_iterating():
    class LastFirst:
        def schedule(self, cluster):
            if cluster.pending and cluster.idle_gpus:
                cluster.start(cluster.pending[-1])

    class Calls(LastFirst, Cached):
        pass

    class Iterates(LastFirst, list):
        pass

    trace, expected = jobs((0, 1), (0, 2)), [(2, 0, 2), (1, 2, 3)]
    assert turns(switchyard.replay(trace, scheduler=Iterates(), **ONE_GPU)) == expected
    with pytest.raises(TypeError, match="__call__ isn't used"):
        switchyard.replay(trace, scheduler=Calls(), **ONE_GPU)


def interrupted_cluster(presses):
    """Return a cluster whose scheduler was running when Ctrl+C was pressed this many times."""
    signals = [signal.SIGINT] * presses

    def priority(job):
        while job.id == 10 and signals:
            signal.raise_signal(signals.pop())
        return -job.limit_minutes

    cluster = switchyard.Cluster(generate="yard:60:1", policy="easy", scheduler=priority)
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt):
            cluster.finish()
        assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    finally:
        signal.signal(signal.SIGINT, previous)
    return cluster


@pytest.mark.filterwarnings("error")
def test_a_cluster_keeps_its_scheduler_after_ctrl_c():
    cluster = interrupted_cluster(1)
    assert not cluster.state()["done"]
    cluster.finish()
    assert round(cluster.state()["mean_wait_per_start_s"]) == 878


def test_a_second_ctrl_c_ends_the_scheduler_with_a_warning():
    cluster = interrupted_cluster(2)
    with pytest.warns(switchyard.SwitchyardWarning, match="continues without it") as caught:
        cluster.finish()
    assert str(caught[0].message) in cluster.notes


@pytest.mark.parametrize("run", [switchyard.replay, switchyard.compare])
def test_starting_nothing_is_not_a_silent_win(run):
    idle = switchyard.Scheduler(schedule=lambda cluster: None)
    result = run(jobs((0, 1), (9, 1)), scheduler=idle, stop_after="5min", **ONE_GPU)
    if run is switchyard.compare:
        assert result.runs["mean_pending_s"][-1] == 300
    else:
        assert result.metrics["mean_pending_s"] == 300


def test_a_saved_view_is_refused():
    views = []
    scheduler = switchyard.Scheduler(schedule=views.append)
    switchyard.Cluster(jobs((0, 1)), scheduler=scheduler, **ONE_GPU).advance(60)
    with pytest.raises(ValueError, match="schedule has returned"):
        len(views[0].nodes)


@pytest.mark.parametrize(
    "run",
    [
        switchyard.replay,
        switchyard.compare,
        functools.partial(switchyard.what_if, changes="nodes=+1"),
    ],
)
def test_a_scheduler_that_keeps_its_result_is_freed(run):
    scheduler = RoundRobin(2)
    scheduler.result = run(jobs((0, 5), (1, 3)), scheduler=scheduler, **ONE_GPU)
    # Pickling makes every chart and report, none of which may need the scheduler.
    pickle.dumps(scheduler.result)
    reference = weakref.ref(scheduler)
    del scheduler
    gc.collect()
    assert reference() is None


@pytest.mark.filterwarnings("error")
def test_a_scheduler_may_sort_its_own_list():
    class Sorts:
        def schedule(self, cluster):
            self.pending = cluster.pending
            self.pending.sort(key=lambda job: job.gpus)
            cluster.start(self.pending[0])

    switchyard.replay(jobs((0, 1)), scheduler=Sorts(), **ONE_GPU)
