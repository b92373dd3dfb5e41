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
        // Skipping a large job would cost it its turn.
        if !cluster.fits(job) {
            break;
        }
        cluster.start(job);
    }
    for job in cluster.running {
        let left = QUANTUM_MINUTES - job.running_minutes;
        cluster.wake_in(left);
    }
}
