//! Everything that a dump says about why one job is pending, in the same form under every scheduler.
//!
//! The headline, the job's row, its reason and its unknowns are all worded from a [`Diagnosis`], so they can't disagree about
//! whether the cause is known.

use switchyard_model::{JobId, SharedSort};
use switchyard_queues::{Kind, StepKind};
use switchyard_site::kubernetes::{Caveat, PodState, QueuedJob};

use super::messages::{is_about_volume, is_routine, names_only_other_filters, quoted, reported_obstacle};
use super::{Pods, neighbors};
use crate::answer::Findings;

/// How many different messages are quoted. Each pod of a large job can have its own.
const QUOTED_MESSAGES: usize = 3;
/// Follows a report of an obstacle that isn't simulated.
const UNTIMED: &str =
    "The simulation doesn't reproduce this problem, so it can't predict when the job will start.";

/// How much is known about why a job is pending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// The simulation accounts for it.
    Simulated,
    /// The scheduler reports a problem with a volume that the simulation doesn't see.
    Volume,
    /// The dump shows some other cause that the simulation doesn't follow.
    Reported,
    /// Nothing in the dump says why.
    Unknown,
}

/// A scheduler's explanation of its last failed attempt.
#[derive(Clone, Copy)]
pub(super) struct Message<'a> {
    scheduler: &'static str,
    /// The pod that it is about, or `None` if it is about the whole job.
    pod: Option<&'a str>,
    pub(super) text: &'a str,
}

impl Message<'_> {
    /// Whether it only says that the job is waiting, and not what for.
    pub(super) fn is_general(&self) -> bool {
        reported_obstacle(self.text).is_none() && is_routine(self.text)
    }

    /// Quotes `part` of the message as an obstacle that the simulation doesn't find.
    pub(super) fn unsimulated(&self, part: &str) -> String {
        format!("{} reports \"{}\". {UNTIMED}", self.scheduler, quoted(part))
    }
}

pub(super) struct Diagnosis<'a> {
    cluster: &'a Pods,
    queued: Option<&'a QueuedJob>,
    /// The job's pods.
    pub(super) pods: Vec<&'a PodState>,
    /// The messages about the job and its pods, with the most specific one first.
    pub(super) messages: Vec<Message<'a>>,
    /// Sentences that quote a warning about one of the pods or its owner.
    pub(super) warning: Option<&'a str>,
}

impl<'a> Diagnosis<'a> {
    pub(super) fn of(cluster: &'a Pods, job: JobId) -> Self {
        let queues = cluster.state.queued.as_ref();
        let queued = cluster
            .queued_jobs
            .get(&job)
            .zip(queues)
            .map(|(&index, queues)| (queues.kind, &queues.jobs[index]));
        let pods: Vec<&PodState> = match queued {
            // A pod that names another scheduler stays outside the group that it owns, but shares that group's job.
            Some((_, queued)) => queued
                .pods
                .iter()
                .map(|&pod| &cluster.state.pods[pod])
                .chain(cluster.pending_pod(job))
                .collect(),
            None => {
                let running = || Some(cluster.all().find(|(_, own)| *own == Some(job))?.0);
                cluster.pending_pod(job).or_else(running).into_iter().collect()
            }
        };
        // Kueue only admits a job, and leaves its pods to another scheduler.
        let scheduler = queued
            .filter(|(kind, _)| *kind != Kind::Kueue)
            .map_or("The scheduler", |(kind, _)| kind.project());
        let of_pods = pods.iter().map(|&pod| Message {
            scheduler,
            pod: queued.map(|_| &*pod.label),
            text: &pod.message,
        });
        let of_job = queued.map(|(kind, queued)| Message {
            scheduler: kind.project(),
            pod: None,
            text: &queued.message,
        });
        let mut all: Vec<Message<'a>> =
            of_pods.chain(of_job).filter(|message| !message.text.is_empty()).collect();
        // A pod has the better account of an obstacle, and its group has the better summary.
        all.shared_sort_by_cached_key(|message| {
            (message.is_general(), message.is_general() == message.pod.is_some())
        });
        let mut messages: Vec<Message<'a>> = Vec::new();
        for message in all {
            if messages.len() < QUOTED_MESSAGES && messages.iter().all(|other| other.text != message.text) {
                messages.push(message);
            }
        }
        let warning = pods.iter().find_map(|&pod| pod.diagnosis.warning.as_deref());
        Diagnosis { cluster, queued: queued.map(|(_, queued)| queued), pods, messages, warning }
    }

    pub(super) fn cause(&self, findings: &Findings<'_>, job: JobId) -> Cause {
        let has_finding = |pod: &&PodState| {
            pod.diagnosis.node_warning.is_some()
                || pod.diagnosis.misfit.is_some()
                || pod.diagnosis.blocker.is_some()
        };
        let caveats = self.pods.iter().flat_map(|pod| &pod.caveats);
        let mut caveats = caveats.chain(self.queued.iter().flat_map(|queued| &queued.caveats));
        if !findings.is_unexplained(job) {
            Cause::Simulated
        } else if self.is_about_volume() {
            Cause::Volume
        } else if self.has_reports()
            || self.queued.is_some_and(|queued| queued.blocked.is_some() || queued.job.stalled.is_some())
            || caveats.any(Caveat::is_obstacle)
            || self.pods.iter().any(|pod| has_finding(pod) || !pod.gates.is_empty())
            || self.rule_about_other_pods().is_some()
        {
            Cause::Reported
        } else {
            Cause::Unknown
        }
    }

    /// Whether the cluster itself has said anything about the job.
    pub(super) fn has_reports(&self) -> bool {
        !self.messages.is_empty()
            || self.warning.is_some()
            || self.queued.is_some_and(|queued| queued.eviction.is_some())
    }

    pub(super) fn is_about_volume(&self) -> bool {
        self.messages.iter().any(|message| is_about_volume(message.text))
    }

    /// The warning, as the reason for which a job that fits hasn't started.
    pub(super) fn unsimulated_warning(&self) -> Option<String> {
        self.warning.map(|warning| {
            format!("{warning} The nodes have room for it, but the dump doesn't say when it will be placed.")
        })
    }

    /// Names the affinity or spread rule that keeps the first pending pod off some nodes.
    pub(super) fn rule_about_other_pods(&self) -> Option<String> {
        neighbors::rule(&self.cluster.state, self.pods.iter().find(|pod| pod.node.is_none())?)
    }

    /// Quotes every message. `verdict` is the model's own reason, which the first message is compared with.
    pub(super) fn quotes(&self, mut verdict: Option<StepKind>) -> Vec<String> {
        let quote = |Message { scheduler, pod, text }: &Message<'_>| {
            let verb = match verdict.take().zip(reported_obstacle(text)) {
                Some((own, reported)) if own == reported && !names_only_other_filters(text) => {
                    "reports the same reason"
                }
                Some((StepKind::NoQuota | StepKind::NoRoom, _)) => "reports a different reason",
                _ => "reports",
            };
            let subject = pod.filter(|_| self.messages.len() > 1).map(|pod| format!(" for the pod {pod}"));
            format!("{scheduler} {verb}{}: \"{}\".", subject.unwrap_or_default(), quoted(text))
        };
        self.messages.iter().map(quote).collect()
    }
}
