const URGENT = 1000;

fn priority(job) { [job.predicted < URGENT, -job.attained_gpu_minutes, -job.submit_minutes] }

fn schedule(cluster) {
    if cluster.pending.some(|job| job.columns["predicted"] < URGENT) {
        for job in cluster.running { cluster.preempt(job); }
    }
    let nodes = cluster.nodes.order_by_key(|node| -node.id);
    for job in cluster.pending {
        if cluster.fits(job, nodes) { cluster.start(job, nodes); }
    }
}
