//! The events of a dump, as evidence for why a pod, a claim or a controller is stuck.

use std::collections::BTreeMap;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::{SimDuration, SimTime};
use switchyard_text::stamp;

use super::conditions::has_failed;
use super::spec::namespace;
use crate::parse::json::{list, text};

/// A quoted message is cut to this length.
const QUOTED_CHARS: usize = 300;
/// HAMi emits an event with this reason for each cause that rules out some nodes, and then one that only counts the nodes.
const HAMI_REJECTION: &str = "FilteringFailed";

/// What reported an [`Event`]. Later ones tend to say more about the present.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Origin {
    Scheduler,
    Other,
    /// A failed condition in the object's status.
    Condition,
    /// The cluster autoscaler or Karpenter.
    Autoscaler,
}

/// A `v1` or `events.k8s.io/v1` Event, or a failed condition.
#[derive(Clone, Debug)]
pub(super) struct Event {
    /// The kind of the object that it is about; may be empty.
    pub(super) kind: String,
    /// The namespace and name of the object that the event is about.
    pub(super) subject: (String, String),
    pub(super) reason: String,
    pub(super) message: String,
    pub(super) is_warning: bool,
    /// Whether a scheduler chose a node for the pod, but couldn't bind it.
    pub(super) is_binding_failure: bool,
    pub(super) origin: Origin,
    /// When it was last seen.
    pub(super) time: Option<SimTime>,
}

impl Event {
    pub(super) fn read(event: &Value) -> Event {
        let subject = event.get("involvedObject").unwrap_or(&event["regarding"]);
        let in_namespace = subject["namespace"].as_str().map_or_else(|| namespace(event), str::to_owned);
        let times = ["lastTimestamp", "eventTime", "series.lastObservedTime", "metadata.creationTimestamp"];
        let reason = text(event, "reason");
        let message = text(event, if event["note"].is_string() { "note" } else { "message" });
        let reporter = ["source.component", "reportingComponent", "reportingController"]
            .map(|path| text(event, path))
            .concat();
        let origin = match &*reason {
            "TriggeredScaleUp" | "NotTriggerScaleUp" | "FailedScaleUp" | "Nominated" => Origin::Autoscaler,
            "FailedScheduling"
                if reporter.contains("karpenter") || message.starts_with("Failed to schedule pod") =>
            {
                Origin::Autoscaler
            }
            "FailedScheduling" | "Unschedulable" => Origin::Scheduler,
            _ => Origin::Other,
        };
        Event {
            kind: text(subject, "kind"),
            subject: (in_namespace, text(subject, "name")),
            message,
            origin,
            is_warning: event["type"] == "Warning" || reason.starts_with("Failed"),
            is_binding_failure: matches!(&*reason, "BindingError" | "FailedBinding"),
            reason,
            time: times.iter().filter_map(|path| stamp(&text(event, path))).max(),
        }
    }

    /// Whether an autoscaler says that it is adding a node.
    pub(super) fn announces_node(&self) -> bool {
        matches!(&*self.reason, "TriggeredScaleUp" | "Nominated")
    }

    /// Whether this is a generic follow-up, which the kubelet or HAMi emits after the event with the cause, often under the same reason.
    fn is_echo(&self) -> bool {
        self.reason == "BackOff"
            || self.message.is_empty()
            || self.reason == HAMI_REJECTION && self.message.starts_with("no available node")
            || self.message.starts_with("Unable to attach or mount")
            || self.message.strip_prefix("Error: ").is_some_and(|rest| !rest.contains(' '))
    }

    /// Whether the two events give different causes for one failed attempt.
    pub(super) fn complements(&self, other: &Event) -> bool {
        [self, other].iter().all(|event| event.reason == HAMI_REJECTION && !event.is_echo())
&& self.message != other.message
// An attempt's events can fall on both sides of a full second.
&& self.time.zip(other.time).is_none_or(|(one, two)| one.max(two).since(one.min(two)) <= SimDuration::from_secs(1))
    }

    /// The event with the highest value is the one to quote.
    pub(super) fn informativeness(&self) -> impl Ord + use<> {
        (!self.is_echo(), self.origin, self.time, self.message.len())
    }

    /// Formats the event as `FailedMount: "the message"`.
    pub(super) fn quoted(&self) -> String {
        with_message(&self.reason, &self.message)
    }
}

/// The latest event of each reason for each object. An echo doesn't replace its cause, and neither does another cause of
/// the same failure.
#[derive(Debug, Default)]
pub(super) struct EventLog(BTreeMap<(String, String), Vec<Event>>);

impl EventLog {
    pub(super) fn add_conditions(&mut self, object: &Value) {
        let kind = object["kind"].as_str().unwrap_or_default();
        for condition in list(object, "status.conditions").iter().filter(|one| has_failed(kind, one)) {
            let [name, status, reason, message] =
                ["type", "status", "reason", "message"].map(|field| text(condition, field));
            self.add(Event {
                kind: kind.to_owned(),
                subject: (namespace(object), text(object, "metadata.name")),
                reason: if reason.is_empty() {
                    format!("{name}={status}")
                } else {
                    format!("{name}={status} ({reason})")
                },
                message,
                is_warning: true,
                is_binding_failure: name == "PodBound",
                origin: Origin::Condition,
                time: None,
            });
        }
    }

    /// Records one of KAI's BindRequests as a warning about its pod, if it has failed.
    pub(super) fn add_bind_request(&mut self, request: &Value) {
        if request["status"]["phase"] == "Failed" {
            self.add(Event {
                kind: "Pod".to_owned(),
                subject: (namespace(request), text(request, "spec.podName")),
                reason: "a failed BindRequest".to_owned(),
                message: text(request, "status.reason"),
                is_warning: true,
                is_binding_failure: true,
                origin: Origin::Other,
                time: None,
            });
        }
    }

    pub(super) fn add(&mut self, mut event: Event) {
        if event.kind == "Node" {
            // A node has no namespace, but its events are stored in one.
            event.subject.0.clear();
        }
        let known = self.0.entry(event.subject.clone()).or_default();
        let is_rival = |one: &Event| {
            one.kind == event.kind
                && one.reason == event.reason
                && (one.origin, one.is_echo()) == (event.origin, event.is_echo())
                && !one.complements(&event)
        };
        if !known.iter().any(|one| is_rival(one) && one.time > event.time) {
            let place = known.iter().position(is_rival).unwrap_or(known.len());
            known.retain(|one| !is_rival(one));
            known.insert(place, event);
        }
    }

    /// The events about an object since it was `created`. Older ones are about an earlier object of the same name.
    pub(super) fn about<'a>(
        &'a self,
        kind: &'a str,
        (in_namespace, name): (&str, &str),
        created: Option<SimTime>,
    ) -> impl Iterator<Item = &'a Event> + use<'a> {
        let all = self.0.get(&(in_namespace.to_owned(), name.to_owned())).into_iter().flatten();
        all.filter(move |one| {
            (one.kind.is_empty() || one.kind == kind) && (one.time.is_none() || one.time >= created)
        })
    }
}

/// A reason, followed by its message if there is one.
pub(super) fn with_message(reason: &str, message: &str) -> String {
    if message.is_empty() { shown(reason) } else { format!("{}: {}", shown(reason), quotation(message)) }
}

/// A message from the cluster in quotation marks, safe to print and without its final period.
pub(super) fn quotation(message: &str) -> String {
    let mut letters: Vec<char> =
        message.trim().chars().map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    if letters.len() > QUOTED_CHARS {
        // Each layer wraps the error of the one below it, so the cause is at the end.
        letters.splice(QUOTED_CHARS / 2..letters.len() - QUOTED_CHARS / 2, ['…']);
    }
    let short: String = letters.into_iter().collect();
    format!("\"{}\"", short.trim_end_matches('.'))
}
