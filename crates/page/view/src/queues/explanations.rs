//! The scheduler's own steps, grouped and given a title.

use std::collections::BTreeMap;

use switchyard_actions::words::{listed, moment};
use switchyard_forecast::Eviction;
use switchyard_model::{CollectTree, JobId, Names, SimTime};
use switchyard_queues::{Action, Cause, Decision, Step};

use super::QueueRow;

/// The reasoning behind a decision, or behind leaving a job pending.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// The job that was being scheduled.
    pub job: JobId,
    /// The jobs that were evicted for it.
    pub victims: Vec<JobId>,
    /// When it was decided, also as text. `None` for a pending job, and in a forecast.
    pub at: Option<(SimTime, String)>,
    pub title: String,
    pub steps: Vec<Step>,
}

pub(super) fn of_pending(
    rows: &[QueueRow],
    mut steps: BTreeMap<JobId, Vec<Step>>,
) -> BTreeMap<JobId, Explanation> {
    let blocks = rows.iter().filter(|row| row.is_leaf).flat_map(|row| row.holding.iter().chain(&row.pending));
    let explain = |job: JobId, label: &str, steps| {
        let title = format!("Why {label} is pending");
        (job, Explanation { job, victims: Vec::new(), at: None, title, steps })
    };
    blocks
        .filter_map(|block| Some(explain(block.job?, &block.label, steps.remove(&block.job?)?)))
        .collect_tree()
}

/// Joins what was decided for one job at one moment, and returns the newest first.
pub(super) fn of_decisions<'a>(
    decisions: impl Iterator<Item = &'a (SimTime, Decision)>,
    names: &Names,
    now: SimTime,
) -> Vec<Explanation> {
    let decisions: Vec<&(SimTime, Decision)> = decisions.collect();
    let groups = decisions.chunk_by(|(at, one), (next_at, next)| (at, one.job) == (next_at, next.job));
    let explain = |group: &[&(SimTime, Decision)]| {
        let (at, last) = *group.last()?;
        let (mut victims, mut title) = (Vec::new(), None);
        for (_, decision) in group {
            if let Action::Evict(pods, cause) = &decision.action {
                victims.extend(pods.iter().map(|pod| pod.job));
                victims.dedup();
                title = Some(eviction_title(last.job, &victims, *cause, names));
            }
        }
        let title = title.unwrap_or_else(|| match last.action {
            Action::Admit(_) => format!("Admitted {}", names.job_phrase(last.job)),
            Action::Enqueue => format!("Enqueued {}", names.job_phrase(last.job)),
            _ => format!("Placed {}", names.job_phrase(last.job)),
        });
        let steps: Vec<Step> =
            group.iter().flat_map(|(_, decision)| decision.steps.iter().cloned()).collect();
        (!steps.is_empty()).then(|| Explanation {
            job: last.job,
            victims,
            at: Some((*at, moment(*at, now))),
            title,
            steps,
        })
    };
    groups.rev().filter_map(explain).collect()
}

/// The evictions that a forecast expects, newest first.
pub(super) fn of_forecast(evictions: &[Eviction], names: &Names) -> Vec<Explanation> {
    let explain = |Eviction { job, victims, cause, steps }: &Eviction| Explanation {
        job: *job,
        victims: victims.clone(),
        at: None,
        title: eviction_title(*job, victims, *cause, names),
        steps: steps.clone(),
    };
    evictions.iter().rev().map(explain).collect()
}

fn eviction_title(job: JobId, victims: &[JobId], cause: Cause, names: &Names) -> String {
    let name = names.job_phrase(job);
    let all: Vec<String> = victims.iter().map(|victim| names.job(*victim)).collect();
    let victims = match victims.len() {
        1 => names.job_phrase(victims[0]),
        2 | 3 => format!("jobs {}", listed(&all)),
        count => format!("{count} jobs"),
    };
    match cause {
        Cause::Timeout => format!("Evicted {victims} after a timeout"),
        Cause::Consolidation => format!("Moved {victims} for {name}"),
        _ => format!("Preempted {victims} for {name}"),
    }
}
