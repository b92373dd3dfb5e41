//! Checks the model against what Kueue, Volcano or KAI reported about each job, and names what the model leaves out.

use serde_json::Value;
use switchyard_format::listed;
use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Kind, StepKind};
use switchyard_site::kubernetes::QueuedJob;

use super::super::diagnosis::{Diagnosis, Message};
use super::super::evidence::{Found, GET_EVENTS, GET_VOLUMES};
use super::super::messages::{is_final, is_routine, names_only_other_filters, quoted, reported_obstacle};
use super::QueuedCluster;
use crate::UnknownKind;
use crate::evidence::EXAMINED;
use crate::play::Played;

/// The command that prints the scheduler's configuration, with the names of a default installation.
const fn configuration_command(kind: Kind) -> &'static str {
    match kind {
        Kind::Kueue => "kubectl get configmap -n kueue-system kueue-manager-config -o yaml",
        Kind::Kai => "kubectl get configmap -n kai-scheduler kai-scheduler-default -o yaml",
        _ => "kubectl get configmap -n volcano-system volcano-scheduler-configmap -o yaml",
    }
}

/// The command that lists the scheduler's jobs.
const fn jobs_command(kind: Kind) -> &'static str {
    match kind {
        Kind::Kueue => "kubectl get workloads -A -o json",
        Kind::Kai => "kubectl get podgroups.scheduling.run.ai -A -o json",
        _ => "kubectl get podgroups.scheduling.volcano.sh -A -o json",
    }
}

/// Whether a change to a queue object can matter to the jobs in the queue `name`.
fn may_affect(queue: &Value, name: &str) -> bool {
    let is_alone = ["cohort", "cohortName"].iter().all(|field| queue["spec"][field].is_null());
    queue["kind"] != "ClusterQueue" || !is_alone || queue["metadata"]["name"] == name
}

impl<'a> QueuedCluster<'a> {
    fn has_configuration(self) -> bool {
        let mut kinds = self.state.queues.objects.iter().filter_map(|object| object["kind"].as_str());
        kinds.any(|kind| matches!(kind, "Configuration" | "SchedulerConfiguration"))
    }

    /// The queues that come from manifests instead of the live cluster. The scheduler's messages may predate their settings.
    fn edited_queues(self) -> Vec<&'a Value> {
        let is_edited = |object: &&Value| {
            matches!(object["kind"].as_str(), Some("Queue" | "ClusterQueue" | "Cohort"))
                && object["metadata"]["creationTimestamp"].is_null()
        };
        self.state.queues.objects.iter().filter(is_edited).collect()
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
            found.add(UnknownKind::Allocation, sentence, jobs_command(self.kind()), all());
        }
        // An unmodeled setting may protect a running job from preemption.
        let running = self.state.jobs.iter().filter(|queued| queued.job.bindings().next().is_some());
        let mut settings =
            running.flat_map(|queued| queued.caveats.iter().map(move |caveat| (queued, caveat)));
        if let Some((queued, caveat)) = settings.find(|(_, caveat)| caveat.is_unknown_setting()) {
            let sentence = format!(
                "It preempts other jobs, and running jobs such as {} use {}, which the forecast doesn't model.",
                queued.job.name, caveat.what
            );
            found.add(UnknownKind::Unmodeled, sentence, "", by_deadlines.preemptors.iter().copied());
        }
        if let Some(after) = by_deadlines.approximate_after {
            let sentence = "To limit computation time, KAI's search for victims was cut short, so jobs may preempt others \
                sooner than forecast.";
            let is_later = |job: &JobId| by_deadlines.starts.get(job).is_none_or(|start| *start > after);
            found.add(UnknownKind::Unmodeled, sentence.to_owned(), "", all().filter(is_later));
        }
        let sentence = "No queue manages the pod, so the forecast starts it on the first node with room.";
        found.add(UnknownKind::Unmodeled, sentence.to_owned(), "", self.pods.pending().map(|(_, job)| job));

        self.add_anti_affinity_of_others(found);

        let edited = self.edited_queues();
        for (id, queued) in all().filter_map(|id| Some((id, self.job(id)?))) {
            for caveat in &queued.caveats {
                // The job has to wait anyway, and the obstacle may be gone by the time its turn comes.
                if caveat.is_obstacle() && !at_once.starts.contains_key(&id) {
                    found.add(UnknownKind::Unmodeled, caveat.what.clone(), "", [id]);
                } else {
                    found.add_caveat("job", caveat, id);
                }
            }
            if queued.blocked.is_some() || queued.job.stalled.is_some() {
                continue;
            }
            if !queued.admission_checks.is_empty() {
                let sentence = format!(
                    "That only gives it quota. It also has to pass the admission check {}, and the dump doesn't say how \
                     long that takes.",
                    listed(queued.admission_checks.clone(), "and")
                );
                found.add(UnknownKind::Unmodeled, sentence, "", [id]);
            }
            let diagnosis = Diagnosis::of(self.pods, id);
            // A manifest alone may be what the cluster already runs, so it only counts as new if it lets the job preempt.
            let has_new_settings = self.state.has_edited_settings
                || self.state.has_settings_from_manifests && at_once.preemptors.contains(&id);
            let is_unaffected = diagnosis.is_about_volume()
                || diagnosis.messages.iter().any(|message| names_only_other_filters(message.text));
            let is_current = (!has_new_settings || is_unaffected)
                && !edited.iter().any(|queue| may_affect(queue, &queued.job.queue));
            let warning = diagnosis
                .unsimulated_warning()
                .filter(|_| diagnosis.messages.iter().all(Message::is_general) && !queued.lacks_pods);
            match (at_once.starts.contains_key(&id), warning) {
                (true, Some(warning)) => found.add_warning(warning, id),
                _ if !is_current => {}
                (true, None) => self.explain_early_start(queued, &diagnosis, found),
                (false, _) => {
                    self.compare_reasons(queued, &diagnosis, by_deadlines.starts.contains_key(&id), found);
                }
            }
            if by_deadlines.guessed.contains_key(&id) {
                found.add_guessed_start(id);
            }
        }
    }

    /// For a job that the model also keeps pending, notes any other obstacle that the real scheduler reports.
    fn compare_reasons(
        self,
        queued: &QueuedJob,
        diagnosis: &Diagnosis<'_>,
        starts_later: bool,
        found: &mut Found,
    ) {
        let Some(message) = diagnosis.messages.first().map(|message| message.text) else { return };
        let (name, id, reported) = (self.kind().project(), queued.job.id, reported_obstacle(message));
        if starts_later
            && (is_final(message)
                || names_only_other_filters(message)
                || reported.is_none() && !is_routine(message))
        {
            self.explain_early_start(queued, diagnosis, found);
        } else if reported == Some(StepKind::NoQuota) && self.verdict(id) == StepKind::NoRoom {
            let sentence = format!("{name} reports a different reason: \"{}\".", quoted(message));
            found.add(UnknownKind::Missing, sentence, "", [id]);
        }
    }

    /// Adds a caveat for a job that the model starts at once, but that the real scheduler has left pending.
    fn explain_early_start(self, queued: &QueuedJob, diagnosis: &Diagnosis<'_>, found: &mut Found) {
        let id = queued.job.id;
        let (name, zero) = (self.kind().project(), SimTime::from_secs(self.live.clock.unix_start));
        let job = queued.job_at(zero, self.live.initial.at);
        let sentence = if let Some(message) = diagnosis.messages.first() {
            message.unsimulated(message.text)
        } else if job.created + EXAMINED < self.live.initial.at
            && job.admission.is_none()
            && job.kueue.requeue_at.is_none()
        {
            format!("The job could start, but {name} hasn't started it.")
        } else if queued.lacks_pods
            && !queued.awaits_admission_checks
            && job.admission.is_some_and(|admission| admission.since + EXAMINED < self.live.initial.at)
        {
            let sentence = "Kueue has admitted the job, but the dump has none of its pods. Its controller may be failing \
                to create them.";
            return found.add(UnknownKind::Reason, sentence.to_owned(), GET_EVENTS, [id]);
        } else {
            return;
        };
        let command = if diagnosis.is_about_volume() {
            GET_VOLUMES
        } else if self.has_configuration() {
            if diagnosis.has_reports() { "" } else { GET_EVENTS }
        } else {
            configuration_command(self.kind())
        };
        found.add(UnknownKind::Reason, sentence, command, [id]);
    }
}
