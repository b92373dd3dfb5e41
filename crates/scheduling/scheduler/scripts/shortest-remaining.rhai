// Shortest remaining time first. A scheduler can't know
// a job's runtime, so this goes by its time limit.
fn priority(job) {
    -job.remaining_minutes
}

fn schedule(cluster) {
    let shortest = cluster.pending[0].remaining_minutes;
    for job in cluster.running {
        if job.remaining_minutes > shortest {
            // Unlike preempt, suspend loses no work.
            cluster.suspend(job);
        }
    }
    // A job that starts again at once just keeps running.
    for job in cluster.pending {
        if cluster.fits(job) {
            cluster.start(job);
        }
    }
}
