//! `sprio`: what the priorities of waiting jobs are made of.

use std::fmt::Write as _;

use switchyard_sim::World;

use super::PARTITION;
use super::arguments::{Arguments, Complaint};
use crate::queue::Waiters;

pub(super) fn sprio(world: &World, arguments: &Arguments<'_>) -> Result<String, Complaint> {
    let ([jobs], []) = arguments.parse([("-j", "--jobs")], [])?;
    let jobs = arguments.jobs(jobs)?;
    let controller = world.leader().and_then(|(leader, _)| leader.controller());
    let waiters = Waiters::of(world);
    let rows: Vec<_> = waiters
        .all()
        .map(|waiter| waiter.job)
        .filter(|job| jobs.as_ref().is_none_or(|jobs| jobs.contains(job)))
        .filter_map(|job| Some((job, controller?.priority_of(job, world.now()))))
        .collect();
    if rows.iter().any(|(_, priority)| priority.is_none()) {
        let policy = world.policy().name;
        return Err(Complaint(format!(
            "You are not running a supported priority plugin\n(priority/basic).\nOnly 'priority/multifactor' is supported.\n\
             The policy {policy} orders jobs without priorities; seed-lab has them.\n"
        )));
    }
    let mut out = format!(
        "{:>15} {:>9} {:>10} {:>10} {:>10} {:>10} {:>10}\n",
        "JOBID", "PARTITION", "PRIORITY", "AGE", "FAIRSHARE", "JOBSIZE", "QOS"
    );
    for (job, priority) in rows {
        let Some(of) = priority else { continue };
        // Writing to a string never fails.
        let _ = writeln!(
            out,
            "{:>15} {PARTITION:>9} {:>10.0} {:>10.0} {:>10.0} {:>10.0} {:>10.0}",
            job.0, of.priority, of.age, of.fairshare, of.job_size, of.qos
        );
    }
    Ok(out)
}
