//! `slurm-JOB.out`: a job's output. Every job is treated as a training run that logs its speed once a minute.

use std::fmt::Write as _;

use switchyard_model::{JobId, Outcome, SimDuration};
use switchyard_sim::JobState;
use switchyard_sim::operations::Outage;

use super::context::Context;
use super::times::second;
use super::{Printed, refuse};

/// The speed of a healthy job in ib-slurm-exporter's example.
const SAMPLES_PER_SECOND: u64 = 4_200;
const MINUTES_KEPT: u64 = 600;

/// Parses the job ID from a file name such as `slurm-7.out`.
pub(super) fn job_of(word: &str) -> Option<JobId> {
    word.strip_prefix("slurm-")?.strip_suffix(".out")?.parse().ok().map(JobId)
}

pub(super) fn read(context: &Context<'_>, tool: &str, job: JobId) -> Printed {
    let world = context.world;
    let Some(record) = world
        .cluster_state()
        .job(job)
        .filter(|job| job.state != JobState::Pending && !job.placement.0.is_empty())
    else {
        return refuse!("{tool}: slurm-{job}.out: No such file or directory");
    };
    let (start, nodes) = (record.started_at, context.hostlist(&record.placement.nodes().collect::<Vec<_>>()));
    let end = if record.state == JobState::Running { world.now() } else { record.ended_at };
    let mut out = format!("{} started on {nodes}\n", context.calendar.moment(second(start)));
    let minutes = end.since(start).as_micros() / 60_000_000;
    for minute in minutes.saturating_sub(MINUTES_KEPT) + 1..=minutes {
        let at = start + SimDuration::from_secs(60 * minute);
        let speed = SAMPLES_PER_SECOND * u64::from(world.speed_of(job, at)) / 1_000;
        if speed > 0 {
            let _ = writeln!(
                out,
                "{} {} samples/s",
                context.calendar.moment(second(at)),
                speed - (job.0 % 13 + minute * 7) % 13
            );
        }
    }
    let error_from = |outage: &Outage| {
        let was_there = outage.since <= end && outage.until.is_none_or(|until| until >= end);
        outage
            .fault
            .kind
            .entry()
            .job_error
            .filter(|_| was_there && outage.fault.concerns(job, &record.placement))
    };
    let cancelled = |why| {
        format!(
            "slurmstepd: error: *** JOB {job} CANCELLED AT {}{why} ***\n",
            context.calendar.moment(second(end))
        )
    };
    out += &match record.state {
        JobState::Finished(Outcome::Completed) => "done\n".to_owned(),
        JobState::Finished(Outcome::Failed) => {
            let error = world.all_faults().iter().find_map(error_from);
            format!("{}\n", error.unwrap_or("srun: error: task 0: Exited with exit code 1"))
        }
        JobState::Finished(Outcome::TimeLimit) => cancelled(" DUE TO TIME LIMIT"),
        JobState::Finished(_) => cancelled(""),
        JobState::Pending | JobState::Running => String::new(),
    };
    Ok(out)
}
