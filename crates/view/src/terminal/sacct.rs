//! `sacct`: the day's jobs, as the accounting knows them.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use switchyard_model::{JobId, Outcome};
use switchyard_sim::{AccountingRecord, Change, JobState, World};

use super::PARTITION;
use super::arguments::{Arguments, Complaint};
use super::squeue::NAME;
use crate::words::day;

/// State and exit code, as Slurm writes them.
pub(super) const fn state(state: JobState) -> (&'static str, &'static str) {
    match state {
        JobState::Pending => ("PENDING", "0:0"),
        JobState::Running => ("RUNNING", "0:0"),
        JobState::Finished(Outcome::Completed) => ("COMPLETED", "0:0"),
        JobState::Finished(Outcome::TimeLimit) => ("TIMEOUT", "0:0"),
        JobState::Finished(Outcome::Failed) => ("FAILED", "1:0"),
        JobState::Finished(Outcome::NodeFail) => ("NODE_FAIL", "1:0"),
        JobState::Finished(Outcome::Preempted) => ("PREEMPTED", "0:0"),
        JobState::Finished(Outcome::Cancelled) => ("CANCELLED", "0:0"),
    }
}

/// What it prints when nobody listens at the daemon's port.
const REFUSED: &str = "sacct: error: slurm_persist_conn_open_without_init: failed to open persistent connection to \
                       host:dbd:6819: Connection refused\n\
                       sacct: error: Sending PersistInit msg: Connection refused\n\
                       sacct: error: Problem talking to the database: Connection refused\n";

/// How the accounting has a job after this.
const fn after(change: Change) -> JobState {
    match change {
        Change::Started => JobState::Running,
        Change::Ended(outcome) => JobState::Finished(outcome),
        Change::Requeued => JobState::Pending,
    }
}

/// The answer from what the database holds. While that is frozen, nobody sees it.
pub(super) fn sacct(world: &World, arguments: &Arguments<'_>) -> Result<String, Complaint> {
    let ([jobs, user, account], []) =
        arguments.parse([("-j", "--jobs"), ("-u", "--user"), ("-A", "--accounts")], [])?;
    let jobs = arguments.jobs(jobs)?;
    if world.accounting().is_down() {
        return Err(Complaint(REFUSED.to_owned()));
    }
    let today = day(world.now());
    let ended_before = |record: &AccountingRecord| {
        matches!(record.change, Change::Ended(_)) && day(record.at) < today && jobs.is_none()
    };
    let records = world.accounting().records().iter();
    let last: BTreeMap<JobId, &AccountingRecord> = records.map(|record| (record.job, record)).collect();
    let mut out = format!(
        "{:<12} {:>10} {:>10} {:>10} {:>10} {:>10} {:>8} \n",
        "JobID", "JobName", "Partition", "Account", "AllocCPUS", "State", "ExitCode"
    );
    let line = |width: usize| "-".repeat(width);
    // Writing to a string never fails.
    let _ = writeln!(out, "{} {} {2} {2} {2} {2} {3} ", line(12), line(10), line(10), line(8));
    for (job, record) in last {
        // What was asked for never changes, so that it can be read in the cluster state.
        let Some(spec) = world.cluster_state().job(job).map(|record| &record.spec) else { continue };
        let wanted = jobs.as_ref().is_none_or(|jobs| jobs.contains(&job))
            && user.is_none_or(|user| *spec.user == *user)
            && account.is_none_or(|account| *spec.account == *account);
        if !wanted || ended_before(record) {
            continue;
        }
        let (state, code) = state(after(record.change));
        let cpus = record.cpus;
        let _ = writeln!(
            out,
            "{:<12} {NAME:>10} {PARTITION:>10} {:>10.10} {cpus:>10} {state:>10} {code:>8} ",
            job.0, spec.account
        );
    }
    Ok(out)
}
