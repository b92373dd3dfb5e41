"""Replays a job table with hpcsim's FIFO scheduler, and prints the mean wait in seconds.

Usage: python run_hpcsim.py JOBS.csv NODES

The table has the columns submit, runtime and gpus. Each node has eight GPUs.
"""

import csv
import sys

from hpcsim import GPU_SPECS, Cluster, GPUType, SimulationEngine, TrainingJob, create_scheduler
from hpcsim.cluster.cluster import ClusterConfig, NodeSpec


def job_of(row: dict[str, str]) -> TrainingJob:
    gpus = int(row["gpus"])
    # Without a model, a job does one iteration per GPU and second, which gives it a fixed runtime.
    return TrainingJob(
        job_id=row["id"],
        submit_time=float(row["submit"]),
        arch=None,
        num_gpus_requested=gpus,
        num_iterations=gpus * int(row["runtime"]),
        # Otherwise, hpcsim puts several jobs on one GPU.
        memory_per_gpu_gb=GPU_SPECS[GPUType.V100].memory_gb,
    )


def main() -> None:
    with open(sys.argv[1]) as table:
        jobs = [job_of(row) for row in csv.DictReader(table)]
    nodes = NodeSpec(gpu_type=GPUType.V100, num_nodes=int(sys.argv[2]), gpus_per_node=8)
    cluster = Cluster(ClusterConfig("benchmark", nodes=[nodes]))
    # hpcsim samples its metrics until this time, and leaves out the jobs that end after it.
    end = jobs[-1].submit_time + 86_400
    engine = SimulationEngine(cluster, create_scheduler("fifo", cluster), jobs, max_sim_time=end)
    result = engine.run()
    if len(result.completed_jobs) != len(jobs):
        sys.exit(f"only {len(result.completed_jobs)} of {len(jobs)} jobs completed")
    print(result.avg_queue_time())


if __name__ == "__main__":
    main()
