fn schedule(cluster) {
    let minutes = ();
    for job in cluster.pending {
        if cluster.fits(job) {
            if minutes == () || job.limit_minutes <= minutes {
                cluster.start(job);
            }
        } else if minutes == () {
            minutes = 0.0;
            let gpus = cluster.idle_gpus;
            for other in cluster.running {
                if gpus >= job.gpus { break; }
                gpus += other.gpus;
                minutes = other.remaining_minutes;
            }
        }
    }
}
