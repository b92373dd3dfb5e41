fn priority(job) { job.pending_minutes / job.limit_minutes }
