//! Answers about the jobs that the files list, but that are no longer running or pending.

use switchyard_site::snapshot::{ReasonHelp, SkippedJob};

use super::ids::Selector;
use super::{diagnosis, outages};
use crate::LiveCluster;
use crate::paragraph::Paragraph;
use crate::words::grouped;

/// Slurm's states, each with our name for it, the rest of a sentence about the job, and the reason that it implies.
const STATES: [(&str, &str, &str, &str); 13] = [
    ("COMPLETED", "completed", "completed", ""),
    ("COMPLETING", "completing", "is completing", ""),
    ("CANCELLED", "canceled", "was canceled", ""),
    ("FAILED", "failed", "failed", "NonZeroExitCode"),
    ("TIMEOUT", "timed out", "timed out", "TimeLimit"),
    ("NODE_FAIL", "failed", "was ended by a node failure", "NodeDown"),
    ("PREEMPTED", "preempted", "was preempted", ""),
    ("BOOT_FAIL", "failed", "was ended by a boot failure", "NodeDown"),
    ("DEADLINE", "failed", "missed its deadline", "DeadLine"),
    ("OUT_OF_MEMORY", "failed", "ran out of memory", "OutOfMemory"),
    ("REVOKED", "revoked", "was taken over by another cluster of the federation", ""),
    ("STAGE_OUT", "completing", "has ended, and is copying its files out of the burst buffer", ""),
    ("LAUNCH_FAILED", "failed", "failed to launch", "JobLaunchFailure"),
];

/// A job that the files list, but that has nothing to forecast.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndedJob {
    pub id: String,
    /// Its state, such as `completing` or `failed`.
    pub state: String,
    /// What happened to it, and what its user can do.
    pub(crate) account: Paragraph,
}

impl LiveCluster {
    /// The job with this ID, if the files list it and the forecast doesn't simulate it. Of several, one that didn't
    /// complete is preferred.
    pub fn ended_job(&self, id: &str) -> Option<EndedJob> {
        if self.evidence.is_kubernetes && self.find(id).is_empty() {
            return self.evidence.names.unsimulated(self, id);
        }
        let files = self.slurm.as_ref().filter(|_| !id.is_empty() && self.find(id).is_empty())?;
        let (selector, no_details) = (Selector::new(self, id), SkippedJob::default());
        let listed = files.background.skipped_jobs.iter().filter(|job| selector.matches(&job.id));
        let mut all: Vec<_> = listed.map(|job| (&*job.id, job.state, job)).collect();
        if all.is_empty() {
            all.extend(
                files.accounting.find(&selector).into_iter().map(|(id, state)| (id, state, &no_details)),
            );
            // The last row of a job that was requeued has its final state.
            all.reverse();
            all.dedup_by_key(|job| job.0);
            all.reverse();
        }
        let &(label, state, details) = all.iter().min_by_key(|job| job.1 == "COMPLETED")?;
        let mut job = describe(self, label, state, details);
        if all.len() > 1 {
            job.account =
                job.account.and([format!("It is one of {} jobs with the ID {id}.", grouped(all.len()))]);
        }
        Some(job)
    }
}

fn describe(live: &LiveCluster, id: &str, state: &str, job: &SkippedJob) -> EndedJob {
    let Some(&(code, name, verb, implied)) =
        STATES.iter().find(|one| state.len() > 2 && one.0.starts_with(state))
    else {
        let cause = if job.reason == "Prolog" {
            "its prolog is still running. Check again in a few minutes"
        } else if job.nodes.is_empty() {
            "it isn't in the queue in these files"
        } else {
            "other jobs hold all the CPUs of its nodes"
        };
        let sentence = format!("Job {id} is listed as {state}, but has no forecast, because {cause}.");
        return EndedJob {
            id: id.to_owned(),
            state: state.to_ascii_lowercase(),
            account: Paragraph::new(sentence),
        };
    };
    let is_completing = code == "COMPLETING";
    let mut first = format!("Job {id} {verb}");
    first.extend((!job.nodes.is_empty()).then(|| format!(" on {}", job.nodes)));
    first.extend(job.end.filter(|_| !is_completing).map(|end| format!(" at {}", live.time(end))));
    if !matches!(&*job.exit_code, "" | "0" | "0:0") {
        first += &format!(", with exit code {}", job.exit_code);
    }
    let mut sentences = vec![first + "."];
    sentences.extend(outages::of_hosts(live, &job.nodes));
    if is_completing {
        sentences.push(
            "The job has ended, and Slurm is waiting for its processes to exit and its epilog to finish. If this \
             lasts more than a few minutes, ask an operator to check its nodes for stuck processes.".to_owned(),
        );
    } else if !implied.is_empty() {
        // Other states keep the reason that the job had while it was pending.
        sentences.extend((!job.reason.is_empty()).then(|| diagnosis::quote(&job.reason)));
        let help = ReasonHelp::of(&job.reason, id).or_else(|| ReasonHelp::of(implied, id));
        sentences.extend(help.map(|help| help.next_step));
    }
    EndedJob { id: id.to_owned(), state: name.to_owned(), account: Paragraph::default().and(sentences) }
}
