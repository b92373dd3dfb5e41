// Tiresias (Gu et al., NSDI 2019): a job drops to a lower
// queue once it has had this much service.
const GPU_MINUTES = 240.0;

// The upper queue goes first, each in arrival order.
fn priority(job) {
    let is_new = job.attained_gpu_minutes < GPU_MINUTES;
    [is_new, -job.submit_minutes]
}

fn schedule(cluster) {
    for job in cluster.running {
        // Unlike preempt, suspend loses no work.
        cluster.suspend(job);
    }
    // A job that starts again at once just keeps running.
    for job in cluster.pending {
        if cluster.fits(job) {
            cluster.start(job);
        }
    }
    for job in cluster.running {
        let left = GPU_MINUTES - job.attained_gpu_minutes;
        if left > 0.0 && job.gpus > 0 {
            cluster.wake_in(left / job.gpus);
        }
    }
}
