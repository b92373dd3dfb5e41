// The job with the highest priority starts first.
fn priority(job) {
    job.gpus
}
