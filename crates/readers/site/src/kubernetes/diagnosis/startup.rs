//! Why a pod that has a node isn't running.

use serde_json::Value;
use switchyard_format::shown;

use super::warnings;
use crate::kubernetes::ListedPod;
use crate::kubernetes::events::{EventLog, with_message};
use crate::parse::json::{at, list, text};

/// The reasons of a container that is only waiting its turn.
const ROUTINE: [&str; 2] = ["ContainerCreating", "PodInitializing"];

/// What a pod's status says about its start.
#[derive(Clone, Debug, Default)]
pub(in crate::kubernetes) enum Startup {
    /// It is running, has ended normally, or has no status.
    #[default]
    Normal,
    /// It has neither a status nor a creation time.
    Unapplied,
    /// Its phase is Pending. The text is what a container is doing or waiting for; may be empty.
    Pending(String),
    /// Its phase is Running, but a container is not.
    Restarting(String),
    /// The kubelet has rejected or evicted it.
    Failed(String),
}

impl Startup {
    pub(in crate::kubernetes) fn of(pod: &Value) -> Startup {
        let (init, main) = (list(pod, "status.initContainerStatuses"), list(pod, "status.containerStatuses"));
        let reasons = || init.iter().chain(main).map(|status| (status, text(status, "state.waiting.reason")));
        let stuck = reasons().find(|(_, reason)| !reason.is_empty() && !ROUTINE.contains(&reason.as_str()));
        let stuck = stuck.map(|(status, reason)| {
            let exit = at(status, "lastState.terminated");
            let exit = exit.is_object().then(|| {
                let [reason, code] = ["reason", "exitCode"].map(|field| shown(&text(exit, field)));
                format!(" It last ended with {reason} (exit code {code}).")
            });
            format!(
                "Its container {} is waiting with reason {}.{}",
                shown(&text(status, "name")),
                with_message(&reason, &text(status, "state.waiting.message")),
                exit.unwrap_or_default()
            )
        });
        let initializing = || {
            let is_busy = |status: &&Value| at(status, "state.running").is_object();
            let name = text(init.iter().rev().find(is_busy)?, "name");
            Some(format!("Its init container {} is still running.", shown(&name)))
        };
        let routine = || {
            reasons().find(|(_, reason)| !reason.is_empty()).map(|(_, reason)| format!("It is in {reason}."))
        };
        match (at(pod, "status.phase").as_str(), at(pod, "status.reason").as_str()) {
            (Some("Pending"), _) => {
                Startup::Pending(stuck.or_else(initializing).or_else(routine).unwrap_or_default())
            }
            (Some("Failed"), Some(reason)) => {
                Startup::Failed(with_message(reason, &text(pod, "status.message")))
            }
            (Some("Failed" | "Succeeded"), _) => Startup::Normal,
            _ if pod["status"].is_null() && at(pod, "metadata.creationTimestamp").is_null() => {
                Startup::Unapplied
            }
            _ => stuck.or_else(routine).map_or(Startup::Normal, Startup::Restarting),
        }
    }

    pub(super) const fn is_pending(&self) -> bool {
        matches!(self, Startup::Pending(_) | Startup::Unapplied)
    }
}

/// The words that follow the name of a pod that has a node but isn't running.
pub(super) fn problem(pod: &ListedPod, events: &EventLog) -> Option<String> {
    let node = shown(&pod.node);
    let (state, detail) = match &pod.startup {
        Startup::Failed(reason) => return Some(format!("has failed with reason {reason}.")),
        _ if node.is_empty() => return None,
        Startup::Normal => return None,
        Startup::Unapplied => {
            return Some(format!(
                "hasn't been created. Its nodeName bypasses the scheduler, so it starts right away if node {node} has room \
                 for it, and fails otherwise."
            ));
        }
        Startup::Pending(detail) => ("hasn't started", detail),
        Startup::Restarting(detail) => ("isn't running", detail),
    };

    let sentences = [
        format!("{state}, although it is assigned to node {node}."),
        detail.clone(),
        warnings::of_bound_pod(pod, events).unwrap_or_default(),
    ];
    Some(sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect::<Vec<_>>().join(" "))
}
