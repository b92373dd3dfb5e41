// EASY backfill: the first job that doesn't fit gets a
// reservation. Later jobs may start if they don't delay it.
fn schedule(cluster) {
    let reservation = ();
    for job in cluster.pending {
        if !cluster.fits(job) {
            if reservation == () {
                reservation = reserve(cluster, job);
            }
        } else if reservation == () || job.limit_minutes <= reservation.minutes {
            cluster.start(job);
        } else if covers(reservation.spare, job) {
            cluster.start(job);
            reservation.spare = add(reservation.spare, job, -1);
        }
    }
}

// When the job fits if all running jobs use their whole
// time limits, and what will be left over then.
fn reserve(cluster, job) {
    let idle = #{
        gpus: cluster.idle_gpus,
        cpus: cluster.idle_cpus,
        memory_gib: cluster.idle_memory_gib,
    };
    let minutes = 0.0;
    for other in cluster.running {
        if covers(idle, job) && other.remaining_minutes > minutes {
            break;
        }
        idle = add(idle, other, 1);
        minutes = other.remaining_minutes;
    }
    #{ minutes: minutes, spare: add(idle, job, -1) }
}

fn covers(idle, job) {
    idle.gpus >= job.gpus && idle.cpus >= job.cpus && idle.memory_gib >= job.memory_gib
}

fn add(idle, job, sign) {
    idle.gpus += sign * job.gpus;
    idle.cpus += sign * job.cpus;
    idle.memory_gib += sign * job.memory_gib;
    idle
}
