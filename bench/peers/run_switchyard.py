"""Replays a trace with the Python package, and prints the mean wait in seconds.

Usage: python run_switchyard.py TRACE PROCESSORS POLICY [shortest]

With `shortest`, a Python function orders the queue.
"""

import sys

import switchyard


def shortest(job: switchyard.Job) -> float:
    return -job.limit_minutes


def main() -> None:
    trace, processors, policy, *rest = sys.argv[1:]
    priority = shortest if rest else None
    result = switchyard.replay(trace, procs=int(processors), policy=policy, scheduler=priority)
    print(result.metrics["mean_to_last_start_s"])


if __name__ == "__main__":
    main()
