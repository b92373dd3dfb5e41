//! The events of a dump, as evidence for why a pod, a claim or a controller is stuck.

use std::collections::BTreeMap;

use serde_json::Value;
use switchyard_model::SimTime;

use super::spec::namespace;
use crate::parse::json::text;
use crate::parse::{shown, stamp};

/// A quoted message is cut to this length.
const QUOTED_CHARS: usize = 300;

/// A `v1` or `events.k8s.io/v1` Event.
#[derive(Clone, Debug)]
pub(super) struct Event {
    /// The kind of the object that it is about; may be empty.
    pub(super) kind: String,
    /// The namespace and name of that object.
    pub(super) subject: (String, String),
    pub(super) reason: String,
    pub(super) message: String,
    pub(super) is_warning: bool,
    /// When it was last seen.
    pub(super) time: Option<SimTime>,
}

impl Event {
    pub(super) fn read(event: &Value) -> Event {
        let subject = event.get("involvedObject").unwrap_or(&event["regarding"]);
        let in_namespace = subject["namespace"].as_str().map_or_else(|| namespace(event), str::to_owned);
        let times = ["lastTimestamp", "eventTime", "series.lastObservedTime", "metadata.creationTimestamp"];
        let reason = text(event, "reason");
        Event {
            kind: text(subject, "kind"),
            subject: (in_namespace, text(subject, "name")),
            message: text(event, if event["note"].is_string() { "note" } else { "message" }),
            is_warning: event["type"] == "Warning" || reason.starts_with("Failed"),
            reason,
            time: times.iter().filter_map(|path| stamp(&text(event, path))).max(),
        }
    }

    /// `FailedMount: "the message"`.
    pub(super) fn quoted(&self) -> String {
        format!("{}: {}", shown(&self.reason), quotation(&self.message))
    }
}

/// The latest event of each reason for each object.
#[derive(Debug, Default)]
pub(super) struct EventLog(BTreeMap<(String, String), Vec<Event>>);

impl EventLog {
    pub(super) fn add(&mut self, event: Event) {
        let known = self.0.entry(event.subject.clone()).or_default();
        match known.iter_mut().find(|one| one.kind == event.kind && one.reason == event.reason) {
            Some(one) if one.time <= event.time => *one = event,
            Some(_) => {}
            None => known.push(event),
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

/// A message from the cluster in quotation marks, safe to print and without its final period.
pub(super) fn quotation(message: &str) -> String {
    let mut letters = message.trim().chars().map(|letter| if letter.is_control() { ' ' } else { letter });
    let mut short: String = letters.by_ref().take(QUOTED_CHARS).collect();
    short.extend(letters.next().map(|_| '…'));
    format!("\"{}\"", short.trim_end_matches('.'))
}
