//! Checks the model against what Kueue, Volcano or KAI reported about each job, and names what the model leaves out.

use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Kind, StepKind};
use switchyard_workload::kubernetes::{QueuedJob, dump_command};

use super::super::evidence::{Found, quoted};
use super::QueuedCluster;
use crate::UnknownKind;
use crate::evidence::EXAMINED;
use crate::play::Played;

/// The sentence for a start that follows the assumed end of a job.
pub(super) const GUESSED: &str =
    "It is waiting for jobs that have no deadline, so its start time is a guess.";

/// What kind of obstacle a scheduler's message names, if that is clear.
pub(super) fn reported_obstacle(message: &str) -> Option<StepKind> {
    let message = message.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| message.contains(word));
    if has(&["quota", "overused", "overlimit", "capability"]) {
        Some(StepKind::NoQuota)
    } else if has(&["nodes are", "no nodes", "node(s)", "topology", "resource in cluster is"]) {
        Some(StepKind::NoRoom)
    } else {
        None
    }
}

/// The command that prints the scheduler's configuration, with the names of a default installation.
const fn configuration_command(kind: Kind) -> &'static str {
    match kind {
        Kind::Kueue => "kubectl get configmap -n kueue-system kueue-manager-config -o yaml",
        Kind::Kai => "kubectl get configmap -n kai-scheduler kai-scheduler-default -o yaml",
        _ => "kubectl get configmap -n volcano-system volcano-scheduler-configmap -o yaml",
    }
}

impl QueuedCluster<'_> {
    fn has_configuration(self) -> bool {
        let mut kinds = self.state.queues.objects.iter().filter_map(|object| object["kind"].as_str());
        kinds.any(|kind| matches!(kind, "Configuration" | "SchedulerConfiguration"))
    }

    /// Whether a queue comes from a manifest, so that the cluster's messages may be about other settings.
    fn has_edited_queues(self) -> bool {
        self.state.queues.objects.iter().any(|object| {
            matches!(object["kind"].as_str(), Some("Queue" | "ClusterQueue" | "Cohort"))
                && object["metadata"]["creationTimestamp"].is_null()
        })
    }

    pub(in crate::kubernetes) fn assumptions(self) -> [String; 3] {
        let (name, command) = (self.kind().project(), configuration_command(self.kind()));
        [
            if self.has_configuration() {
                format!("{name}'s settings come from the configuration in these files.")
            } else {
                format!("{name} is assumed to use its default settings. If yours differ, add the output of `{command}`.")
            },
            "Each job is equally likely to end at any time between now and its deadline.".to_owned(),
            "An evicted pod uses its whole grace period and is then replaced. A job that loses a pod it needs starts \
             over, without a checkpoint."
                .to_owned(),
        ]
    }

    /// `at_once` is what happens before any job ends, and `by_deadlines` is the run in which all jobs use their deadlines.
    pub(in crate::kubernetes) fn add_unknowns(
        self,
        at_once: &Played,
        by_deadlines: &Played,
        found: &mut Found,
    ) {
        let (name, all) = (self.kind().project(), || self.live.waiting().map(|spec| spec.id));
        if let Some(sentence) = self.unmodeled() {
            found.add(UnknownKind::Unmodeled, sentence, "", all());
        }
        // Volcano's default configuration ignores `deserved` and never reclaims, so its queues alone say little.
        if self.kind() == Kind::Volcano && !self.has_configuration() {
            let sentence = "The files don't include Volcano's configuration, which determines how queues share the cluster.";
            found.add(UnknownKind::Missing, sentence.to_owned(), configuration_command(self.kind()), all());
        }

        if let Some(pod) = self.pods.state.pods.iter().find(|pod| pod.is_stray) {
            let sentence =
                format!("Pods such as {} use {name}, but the dump doesn't have their jobs.", pod.label);
            found.add(UnknownKind::Allocation, sentence, dump_command(self.kind()), all());
        }
        let sentence = "No queue manages the pod, so the forecast starts it on the first node with room.";
        found.add(UnknownKind::Unmodeled, sentence.to_owned(), "", self.pods.pending().map(|(_, job)| job));

        let is_as_dumped =
            !self.has_edited_queues() && self.pods.state.pods.iter().all(|pod| pod.deleted.is_none());
        for (id, queued) in all().filter_map(|id| Some((id, self.job(id)?))) {
            queued.caveats.iter().for_each(|caveat| found.add_caveat("job", caveat, id));
            if is_as_dumped && at_once.starts.contains_key(&id) {
                self.explain_early_start(id, queued, found);
            }
            if by_deadlines.guessed.contains_key(&id) {
                found.add(UnknownKind::Missing, GUESSED.to_owned(), "", [id]);
            }
        }
    }

    /// The model starts a job at once that the real scheduler has left pending.
    fn explain_early_start(self, id: JobId, queued: &QueuedJob, found: &mut Found) {
        let (name, zero) = (self.kind().project(), SimTime::from_secs(self.live.clock.unix_start));
        let job = queued.job_at(zero, self.live.initial.at);
        let sentence = if !queued.message.is_empty() {
            format!("{name} reports \"{}\", which this dump doesn't explain.", quoted(&queued.message))
        } else if job.created + EXAMINED < self.live.initial.at
            && job.admission.is_none()
            && job.kueue.requeue_at.is_none()
        {
            format!("The job could start, but {name} hasn't started it.")
        } else {
            return;
        };
        let command = if self.has_configuration() {
            dump_command(self.kind())
        } else {
            configuration_command(self.kind())
        };
        found.add(UnknownKind::Reason, sentence, command, [id]);
    }
}
