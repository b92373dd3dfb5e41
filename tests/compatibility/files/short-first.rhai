fn priority(job) { -job.limit_minutes }
