// Short jobs go first, but a job that has been pending
// for two hours goes ahead of all of them.
fn priority(job) {
    if job.pending_minutes >= 120 {
        job.pending_minutes
    } else {
        -job.limit_minutes
    }
}
