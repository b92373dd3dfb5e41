//! What has already happened to a pending job: an eviction, or a failure to create its pods.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::SimTime;
use switchyard_queues::Kind;
use switchyard_text::stamp;

use super::workloads::holds;
use super::{Group, Key, owner_name};
use crate::kubernetes::ListedPod;
use crate::kubernetes::events::{Event, quotation};
use crate::kubernetes::object::label;
use crate::parse::json::{at, list, text};

/// The last time that the scheduler evicted a job.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PastEviction {
    /// The Unix time of the eviction.
    pub at: SimTime,
    /// Whether it made room for another job.
    pub is_preemption: bool,
    /// The job that preempted it, if the dump has that job.
    pub preemptor: Option<String>,
    /// The scheduler's explanation in quotation marks; may be empty.
    pub message: String,
}

/// The latest event of each kind that matters here, by the name of the object that it is about.
#[derive(Clone, Debug, Default)]
pub(super) struct Events {
    evictions: BTreeMap<Key, (SimTime, String)>,
    failed_creations: BTreeMap<Key, (SimTime, String)>,
}

impl Events {
    pub(super) fn add(&mut self, object: &Value) {
        let Event { kind, mut subject, reason, message, time, .. } = Event::read(object);
        let events = match &*reason {
            "Evict" if kind == "PodGroup" => &mut self.evictions,
            "FailedCreate" => &mut self.failed_creations,
            _ => return,
        };
        let Some(time) = time else { return };
        // A Deployment's ReplicaSet has a hash after the Deployment's name.
        if let Some(dash) = subject.1.rfind('-').filter(|_| kind == "ReplicaSet") {
            subject.1.truncate(dash);
        }
        let latest = events.entry(subject).or_default();
        if latest.0 <= time {
            *latest = (time, message);
        }
    }

    /// The message of a controller's latest `FailedCreate` event, unless that is from before `since`.
    pub(super) fn failed_creation(&self, controller: &Key, since: Option<SimTime>) -> Option<&str> {
        let (time, message) = self.failed_creations.get(controller)?;
        (Some(*time) >= since).then_some(message)
    }
}

/// Finds the setbacks of the jobs of one dump.
pub(super) struct Setbacks {
    /// The name of each job, by the words with which a message may refer to it.
    jobs: BTreeMap<String, String>,
    evictions: BTreeMap<Key, (SimTime, bool, String)>,
}

impl Setbacks {
    /// `objects` are the Workloads or PodGroups.
    pub(super) fn new(kind: Kind, objects: &BTreeMap<Key, Value>, events: &Events) -> Setbacks {
        let (mut jobs, mut evictions) = (BTreeMap::new(), BTreeMap::new());
        for (key, object) in objects {
            let owners = list(object, "metadata.ownerReferences").iter().map(|owner| text(owner, "uid"));
            for word in owners.chain([text(object, "metadata.uid"), format!("{}/{}", key.0, key.1)]) {
                jobs.insert(word, shown(&format!("{}/{}", key.0, owner_name(object))));
            }
            let of_condition = holds(object, "Evicted").and_then(|evicted| {
                let time = stamp(&text(evicted, "lastTransitionTime"))?;
                Some((time, evicted["reason"] == "Preempted", text(evicted, "message")))
            });
            let of_event = events.evictions.get(key).map(|(time, message)| {
                let is_preemption = ["preempt", "reclaim"].iter().any(|word| message.contains(word));
                (*time, is_preemption, message.clone())
            });
            let of_annotation =
                label(object, "kai.scheduler/last-eviction-timestamp").filter(|_| kind == Kind::Kai);
            let of_annotation = of_annotation.and_then(stamp).map(|time| (time, false, String::new()));
            // An older event is about an earlier object of the same name.
            let created = stamp(at(object, "metadata.creationTimestamp").as_str().unwrap_or_default());
            let found =
                of_condition.or(of_event).or(of_annotation).filter(|(time, ..)| Some(*time) >= created);
            evictions.extend(found.map(|found| (key.clone(), found)));
        }
        jobs.remove("");
        Setbacks { jobs, evictions }
    }

    pub(super) fn apply(&self, group: &mut Group, pods: &[ListedPod], events: &Events) {
        if let Some((time, is_preemption, message)) = self.evictions.get(&group.key) {
            let words =
                message.split([' ', ',', ';', '(', ')', '<', '>']).map(|word| word.trim_end_matches('.'));
            let mut named = words.filter_map(|word| self.jobs.get(word));
            group.eviction = Some(PastEviction {
                at: *time,
                is_preemption: *is_preemption,
                preemptor: named.find(|name| ***name != *group.job.name).cloned(),
                message: if message.is_empty() { String::new() } else { quotation(message) },
            });
        }
        let owner = group.job.name.split_once('/').map_or("", |(_, name)| name);
        let controller = (group.key.0.clone(), owner.to_owned());
        if let Some(message) = events.failed_creation(&controller, group.started.or(group.created))
            && group.blocked.is_none()
            && !group.is_running(pods)
            && group.pods.iter().any(|&pod| pods[pod].is_from_template)
        {
            let sentence = format!("Its controller can't create its pods: {}.", quotation(message));
            if group.job.admission.is_some()
                || group.job.volcano.phase == switchyard_queues::volcano::Phase::Inqueue
            {
                group.job.stalled = Some(sentence.into());
            }
        }
    }
}
