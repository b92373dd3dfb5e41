// Round robin: jobs take turns. When its turn is over,
// a job goes to the back of the queue.
const QUANTUM_MINUTES = 30.0;

fn schedule(cluster) {
    for job in cluster.running {
        if job.running_minutes >= QUANTUM_MINUTES {
            // Unlike preempt, suspend loses no work.
            cluster.suspend(job);
        }
    }
    for job in cluster.pending {
        if cluster.fits(job) {
            cluster.start(job);
        }
    }
    for job in cluster.running {
        cluster.wake_in(QUANTUM_MINUTES - job.running_minutes);
    }
}
