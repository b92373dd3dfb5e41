//! `squeue`: who waits and who runs.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use switchyard_model::{JobId, Shape, SimDuration, SimTime};
use switchyard_sim::{JobRecord, JobState, World};

use super::PARTITION;
use super::arguments::{Arguments, Complaint};
use super::hostlist::hostlist;
use super::times::{elapsed, moment};
use crate::queue::{Waiter, Waiters};

/// The name of a job that was given none: that of `sbatch --wrap`.
pub(super) const NAME: &str = "wrap";

struct Row<'a> {
    job: JobId,
    record: &'a JobRecord,
    /// When it is expected to start.
    planned: Option<SimTime>,
    /// Where it runs, or why it doesn't.
    last: String,
}

pub(super) fn squeue(world: &World, arguments: &Arguments<'_>) -> Result<String, Complaint> {
    let valued = [("-u", "--user"), ("-A", "--account"), ("-j", "--jobs"), ("-t", "--states")];
    let ([user, account, jobs, states], [start]) = arguments.parse(valued, ["--start"])?;
    let jobs = arguments.jobs(jobs)?;
    let state = |state| if state == JobState::Running { ("R", "RUNNING") } else { ("PD", "PENDING") };
    let wanted = |row: &Row<'_>| {
        let (short, long) = state(row.record.state);
        let one = |word: &str| [short, long, "all"].iter().any(|known| known.eq_ignore_ascii_case(word));
        user.is_none_or(|user| *row.record.spec.user == *user)
            && account.is_none_or(|account| *row.record.spec.account == *account)
            && jobs.as_ref().is_none_or(|jobs| jobs.contains(&row.job))
            && states.is_none_or(|states| states.split(',').any(one))
    };
    let waiters = Waiters::of(world);
    let waiting = waiters.all().filter_map(|Waiter { job, why, planned }| {
        let record = world.cluster_state().job(job)?;
        Some(Row { job, record, planned, last: format!("({})", why.slurm()) })
    });
    let running = world.cluster_state().jobs().iter().filter(|(_, record)| record.state == JobState::Running);
    let running = running.map(|(&job, record)| Row {
        job,
        record,
        planned: None,
        last: hostlist(world.fleet(), record.placement.nodes()),
    });
    let rows = waiting.chain(running.filter(|_| !start)).filter(wanted);
    Ok(if start { expected(world, rows) } else { table(world, rows) })
}

// Writing to a string never fails.

fn table<'a>(world: &World, rows: impl Iterator<Item = Row<'a>>) -> String {
    let mut out = format!(
        "{:>18} {:>9} {:>8} {:>8} {:>2} {:>10} {:>6} NODELIST(REASON)\n",
        "JOBID", "PARTITION", "NAME", "USER", "ST", "TIME", "NODES"
    );
    for Row { job, record, last, .. } in rows {
        let runs = record.state == JobState::Running;
        let ran = if runs { world.now().since(record.started_at) } else { SimDuration::ZERO };
        let (state, ran, nodes) = (if runs { "R" } else { "PD" }, elapsed(ran), nodes(record));
        let _ = writeln!(
            out,
            "{:>18} {PARTITION:>9} {NAME:>8} {:>8.8} {state:>2} {ran:>10} {nodes:>6} {last}",
            job.0, record.spec.user
        );
    }
    out
}

/// When they are expected to start.
fn expected<'a>(world: &World, rows: impl Iterator<Item = Row<'a>>) -> String {
    let kept: BTreeMap<JobId, String> = world.plan().map_or_else(BTreeMap::new, |plan| {
        let list = |nodes: &[_]| hostlist(world.fleet(), nodes.iter().copied());
        plan.reservations.iter().map(|kept| (kept.job, list(&kept.nodes))).collect()
    });
    let mut out = format!(
        "{:>18} {:>9} {:>8} {:>8} {:>2} {:>19} {:>6} {:<20} NODELIST(REASON)\n",
        "JOBID", "PARTITION", "NAME", "USER", "ST", "START_TIME", "NODES", "SCHEDNODES"
    );
    for Row { job, record, planned, last } in rows {
        let at = planned.map_or_else(|| "N/A".to_owned(), moment);
        let on = kept.get(&job).map_or("(null)", String::as_str);
        let _ = writeln!(
            out,
            "{:>18} {PARTITION:>9} {NAME:>8} {:>8.8} PD {at:>19} {:>6} {on:<20} {last}",
            job.0,
            record.spec.user,
            nodes(record)
        );
    }
    out
}

/// How many nodes it has, or needs at least.
pub(super) fn nodes(record: &JobRecord) -> usize {
    match (record.state, record.spec.shape) {
        (JobState::Pending, Shape::Nodes { nodes, .. }) => nodes as usize,
        (JobState::Pending, Shape::Tasks { .. }) => 1,
        _ => record.placement.0.len(),
    }
}
