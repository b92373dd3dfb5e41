//! Labels and annotations that a manifest has where its scheduler doesn't look for them.

use serde_json::Value;
use switchyard_queues::Kind;

use super::{KAI_QUEUE, KUEUE_QUEUE, Manifest, Operator, VOLCANO_QUEUE, given};
use crate::kubernetes::object::label;
use crate::kubernetes::{Caveat, DEFAULT_SCHEDULER};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    JobLabel,
    JobAnnotation,
    PodLabel,
    PodAnnotation,
}
use Place::{JobAnnotation, JobLabel, PodAnnotation, PodLabel};

/// The places where each key is read. The first is the usual one.
const PLACES: [(Kind, &str, &[Place]); 16] = [
    (Kind::Kueue, "kueue.x-k8s.io/priority-class", &[JobLabel]),
    (Kind::Kueue, "kueue.x-k8s.io/max-exec-time-seconds", &[JobLabel]),
    (Kind::Kueue, "kueue.x-k8s.io/job-min-parallelism", &[JobAnnotation]),
    (Kind::Kueue, "kueue.x-k8s.io/podset-required-topology", &[PodAnnotation]),
    (Kind::Kueue, "kueue.x-k8s.io/podset-preferred-topology", &[PodAnnotation]),
    (Kind::Kueue, "kueue.x-k8s.io/podset-slice-required-topology", &[PodAnnotation]),
    (Kind::Volcano, VOLCANO_QUEUE, &[PodAnnotation]),
    (Kind::Volcano, "scheduling.volcano.sh/group-min-member", &[JobAnnotation]),
    (Kind::Volcano, "volcano.sh/network-topology-mode", &[PodAnnotation]),
    (Kind::Volcano, "volcano.sh/sla-waiting-time", &[JobAnnotation]),
    (Kind::Kai, KAI_QUEUE, &[JobLabel, PodLabel]),
    (Kind::Kai, "priorityClassName", &[JobLabel, PodLabel]),
    (Kind::Kai, "kai.scheduler/preemptibility", &[JobLabel, PodLabel]),
    (Kind::Kai, "kai.scheduler/batch-min-member", &[JobAnnotation]),
    (Kind::Kai, "kai.scheduler/topology-required-placement", &[JobAnnotation]),
    (Kind::Kai, "kai.scheduler/topology-preferred-placement", &[JobAnnotation]),
];

/// Finds the queue of Volcano or KAI in a pod or its owner, if the pod doesn't name that scheduler.
pub(super) fn queue_without_scheduler(owner: &Value, pod: &Value) -> Option<Caveat> {
    let keys = [(Kind::Kai, KAI_QUEUE, "kai-scheduler"), (Kind::Volcano, VOLCANO_QUEUE, "volcano")];
    let (kind, key, name) =
        keys.into_iter().find(|(_, key, _)| label(owner, key).or(label(pod, key)).is_some())?;
    let what = format!("{key}, but {} only schedules pods with schedulerName: {name}", kind.project());
    given(&pod["spec"]["schedulerName"])
        .is_none_or(|name| name == DEFAULT_SCHEDULER)
        .then(|| Caveat::ignored(what))
}

impl Place {
    const fn name(self) -> &'static str {
        match self {
            JobLabel => "a label of the job",
            JobAnnotation => "an annotation of the job",
            PodLabel => "a label of the pod template",
            PodAnnotation => "an annotation of the pod template",
        }
    }
}

impl Manifest {
    fn has(&self, key: &str, place: Place) -> bool {
        let map = if matches!(place, JobLabel | PodLabel) { "labels" } else { "annotations" };
        let is_in = |object: &Value| !object["metadata"][map][key].is_null();
        match place {
            JobLabel | JobAnnotation => is_in(&self.object) || self.sets.iter().any(|set| is_in(&set.job)),
            PodLabel | PodAnnotation => self.sets.iter().any(|set| is_in(&set.template)),
        }
    }

    /// The keys for this scheduler that have no effect where they are.
    pub(super) fn misplaced(&self, kind: Kind) -> Vec<Caveat> {
        let mut found = Vec::new();
        if kind == Kind::Kueue && self.has(KUEUE_QUEUE, JobAnnotation) && !self.has(KUEUE_QUEUE, JobLabel) {
            found.push(Caveat::unmodeled(&format!("{KUEUE_QUEUE} as an annotation instead of a label")));
        }
        let has_level = self.has("kai.scheduler/topology-required-placement", JobAnnotation);
        if kind == Kind::Kai && has_level && !self.has("kai.scheduler/topology", JobAnnotation) {
            let what =
                "a required placement, but KAI ignores that without the annotation kai.scheduler/topology";
            found.push(Caveat::ignored(what.to_owned()));
        }
        // Other operators have rules of their own.
        let is_plain = matches!(
            self.operator,
            Operator::Job | Operator::JobSet | Operator::Deployment | Operator::StatefulSet
        );
        let has_rules = match kind {
            Kind::Volcano => is_plain,
            Kind::Kai => !matches!(self.operator, Operator::Ray | Operator::LeaderWorkerSet),
            _ => true,
        };
        for (_, key, places) in PLACES.into_iter().filter(|(own, ..)| *own == kind && has_rules) {
            let mut all = [JobLabel, JobAnnotation, PodLabel, PodAnnotation].into_iter();
            let wrong = all.find(|place| self.has(key, *place));
            if let Some(wrong) = wrong.filter(|_| !places.iter().any(|place| self.has(key, *place))) {
                found.push(Caveat::ignored(format!(
                    "{key} as {}, but {} only reads it as {}",
                    wrong.name(),
                    kind.project(),
                    places[0].name()
                )));
            }
        }
        found
    }
}
