// The job with the highest priority starts first.
fn priority(job) {
    -job.limit_minutes
}

// Optional: it goes to the node with the highest score.
fn node_score(job, node) {
    -node.idle_gpus  // fullest node first
}
