"""Replays generated jobs on 2,048 GPUs under Tiresias, and prints the mean wait in seconds.

Usage: python run_tiresias.py LOAD [all]

The scheduler suspends jobs one at a time, starting with the lowest priority. With `all`, it
suspends every running job in each call, as `tiresias.rhai` does.
"""

import sys

import switchyard
from switchyard import ClusterView, Job

GPU_MINUTES = 240


def priority(job: Job) -> tuple[bool, float]:
    return job.attained_gpu_minutes < GPU_MINUTES, -job.submit_minutes


def start_what_fits(cluster: ClusterView) -> None:
    for job in cluster.pending:
        if cluster.fits(job):
            cluster.start(job)
    for job in cluster.running:
        if job.gpus and job.attained_gpu_minutes < GPU_MINUTES:
            cluster.wake_in((GPU_MINUTES - job.attained_gpu_minutes) / job.gpus)


def suspend_as_needed(cluster: ClusterView) -> None:
    victims = sorted(cluster.running, key=priority, reverse=True)
    for job in cluster.pending:
        while victims and not cluster.fits(job) and priority(victims[-1]) < priority(job):
            cluster.suspend(victims.pop())
        if not cluster.fits(job):
            break
        cluster.start(job)
    start_what_fits(cluster)


def suspend_all(cluster: ClusterView) -> None:
    for job in cluster.running:
        cluster.suspend(job)
    start_what_fits(cluster)


def main() -> None:
    load, *rest = sys.argv[1:]
    schedule = suspend_all if rest else suspend_as_needed
    scheduler = switchyard.Scheduler(priority=priority, priority_is_fixed=True, schedule=schedule)
    result = switchyard.replay(
        generate="yard:10000:1", load=load, nodes=256, cpus=112, gpus=8, scheduler=scheduler
    )
    print(result.metrics["mean_pending_s"])


if __name__ == "__main__":
    main()
