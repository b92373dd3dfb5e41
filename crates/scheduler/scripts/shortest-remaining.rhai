// Shortest remaining time first. A scheduler can't know
// a job's runtime, so this goes by its time limit.
fn priority(job) {
    -job.remaining_minutes
}

fn schedule(cluster) {
    let shortest = cluster.pending[0];
    for job in cluster.running {
        if job.remaining_minutes > shortest.remaining_minutes {
            // Unlike preempt, suspend loses no work.
            cluster.suspend(job);
        }
    }
    // A suspended job that starts again just keeps running.
    for job in cluster.pending {
        if cluster.fits(job) {
            cluster.start(job);
        }
    }
}
