//! Classifies and quotes the messages that schedulers leave on pods and jobs.

use switchyard_queues::StepKind;

/// A quoted message is cut to this length.
const QUOTED_CHARS: usize = 400;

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

/// Whether a scheduler's message is about a volume or a claim for one.
pub(super) fn is_about_volume(message: &str) -> bool {
    let message = message.to_ascii_lowercase();
    ["persistentvolume", "volume node affinity", "volume zone"].iter().any(|word| message.contains(word))
}

/// Whether one of Kueue's messages says that the job wouldn't be admitted even if its queue were empty.
pub(super) fn is_final(message: &str) -> bool {
    let has = |words: &[&str]| words.iter().any(|word| message.contains(word));
    has(&["unavailable in ClusterQueue"])
        || has(&["maximum capacity", "untolerated taint", "doesn't match node affinity"])
            && has(&["couldn't assign flavors"])
            && !has(&["insufficient unused quota", "borrowing limit", "topology", "preempt"])
}

/// Whether a message only says that a job is waiting its turn, or was evicted.
pub(super) fn is_routine(message: &str) -> bool {
    let words = [
        "preempt",
        "reclaim",
        "evict",
        "podsready",
        "deactivated",
        "no longer fits",
        "not ready",
        "gang",
        "resources",
        "insufficient",
        "couldn't assign flavors",
        "backoff",
        "requeue",
        "admissioncheck",
        "is stopped",
        "can possibly be assigned",
    ];
    let message = message.to_ascii_lowercase();
    message.is_empty() || words.iter().any(|word| message.contains(word))
}

/// Whether a message such as `0/3 nodes are available: ...` rules out the nodes, but names no filter that is modeled.
pub(super) fn names_only_other_filters(message: &str) -> bool {
    let modeled = [
        "insufficient",
        "resource",
        "taint",
        "affinity",
        "selector",
        "ports",
        "many pods",
        "pod number",
        "unschedulable",
        "ready",
        "topology",
        "allocate all claims",
    ];
    let message = message.to_ascii_lowercase();
    let filters =
        message.strip_prefix("0/").and_then(|rest| rest.split(" preemption:").next()?.split_once(": "));
    filters.is_some_and(|(_, filters)| !modeled.iter().any(|word| filters.contains(word)))
}

/// A message on one line, without its final period.
pub(super) fn quoted(text: &str) -> String {
    let text = text.trim().trim_end_matches('.');
    let letters = text.chars().map(|letter| if letter.is_control() { ' ' } else { letter });
    let short: String = letters.take(QUOTED_CHARS).collect();
    if text.chars().count() > QUOTED_CHARS { short + "…" } else { short }
}
