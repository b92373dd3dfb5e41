//! Derives pending reasons from the decision steps that Kueue, Volcano or KAI recorded.

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_model::{JobId, Resources, SharedSort, SimTime};
use switchyard_queues::{QueueError, Step, StepKind, Verdict};

use super::jobs::gate;
use super::{Quotas, State, dump};
use crate::pass::Pass;
use crate::queue::kubernetes::pods;
use crate::{Cluster, Pending, Reason, Waiting};

impl Quotas {
    /// Finds out why the scheduler holds the jobs that the last pass left waiting for a cycle.
    pub(crate) fn add_reasons(&self, waiting: &mut [Waiting], cluster: &Cluster, now: SimTime) {
        let mut queued =
            waiting.iter_mut().filter(|job| matches!(job.reason, Reason::Queued { .. })).peekable();
        let (Some(state), Some(_)) = (self.state(), queued.peek()) else { return };
        // Use a copy of the random stream, so that computing reasons doesn't change later scheduling decisions.
        let mut steps = state.scheduler.last_steps(now, &mut state.draws.clone());
        for Waiting { job, reason, .. } in queued {
            if let Some(last) = steps.remove(job) {
                *reason = state.reason(*job, last, dump::contains(cluster, *job));
            }
        }
    }
}

impl State {
    /// Gives every pending job a reason, by priority and then by arrival.
    pub(super) fn explain(&self, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let mut jobs: Vec<&Pending> =
            cluster.pending().filter(|job| !self.starting.contains(&job.spec.id)).collect();
        jobs.shared_sort_by_cached_key(|job| Reverse(self.translator.priority(&job.spec, cluster)));
        let queued = next_cycle();
        for job in jobs {
            let id = job.spec.id;
            if let Some(outcome) = gate(job, pass) {
                pass.note(job, outcome);
            } else if dump::lone_pod(cluster, id).is_some() {
                let message =
                    Some("No queue manages the pod, so it starts on the first node with room.".into());
                pass.note_reason(
                    job,
                    Reason::PodsPending { pods: 1, bound: 0, held: Resources::default(), message },
                );
            } else if !self.scheduler.has_queue(&job.spec.account) {
                let text = format!("There is no queue named \"{}\".", job.spec.account);
                pass.note_reason(job, Reason::NoQueue { problem: text.into() });
            } else if let Some(jobs) = self.loops.found().filter(|jobs| jobs.contains(&id)) {
                pass.note_reason(job, Reason::EvictionLoop { jobs: jobs.into() });
            } else {
                pass.note_reason(job, queued.clone());
            }
        }
    }

    fn reason(&self, id: JobId, last: Step, is_dumped: bool) -> Reason {
        match (self.bound.get(&id), self.scheduler.job(id), last.kind) {
            (Some(bound), Some(job), _) => Reason::PodsPending {
                pods: job.pods.len() as u32,
                bound: bound.len() as u32,
                held: pods::placement(bound).total(),
                message: Some(last.detail.into()),
            },
            // Use the same wording as the start forecast for this cluster dump.
            (_, Some(job), _) if is_dumped => {
                let Verdict { kind, text, detail, .. } = Verdict::of(&job.name, Some(&last));
                let is_obstacle = matches!(kind, StepKind::NoQuota | StepKind::NoRoom);
                let kind = if is_obstacle { kind } else { StepKind::Wait };
                Reason::Queued { kind, text: text.into(), detail: detail.into() }
            }
            (.., StepKind::NoQuota | StepKind::NoRoom | StepKind::Wait) => {
                Reason::Queued { kind: last.kind, text: last.text.into(), detail: last.detail.into() }
            }
            _ => next_cycle(),
        }
    }
}

fn next_cycle() -> Reason {
    Reason::Queued {
        kind: StepKind::Wait,
        text: "It is waiting for the next scheduling cycle.".into(),
        detail: "The cluster has changed since the last attempt to schedule this job.".into(),
    }
}

/// Gives pending jobs the error as their reason. Nothing can be scheduled while the queues are invalid.
pub(super) fn invalid_queues(error: &QueueError, pass: &mut Pass<'_>) {
    let problem: Arc<str> = error.to_string().into();
    for job in pass.cluster.pending() {
        pass.note_reason(job, Reason::NoQueue { problem: Arc::clone(&problem) });
    }
}
