//! The names of the kinds of events.
//!
//! # The kinds of events
//!
//! A repeating refusal appears once after each intervention, and routine retries of overtaken or lost appends are
//! left out. `kind` is one of `intervention`, `leader_elected`, `leader_stepped_down`, `candidate_stepped_down`,
//! `vote_refused`, `append_rejected`, `membership_changed`, `read_answered`, `disk_failed`, `log_truncated`,
//! `disk_corrupt`, `job_accepted`, `job_started`, `job_finished`, `job_preempted`, `job_requeued`, `pods_bound`,
//! `job_admitted`, `admission_revoked`, `eviction_loop`, `node_fenced`, `node_up`, `node_suspect`, `node_down`,
//! `gpus_changed`, `order_committed`, `backfill_set`, `policy_set`, `queues_set`, `reclaim_set`,
//! `accounting_silent`, `accounting_caught_up`, `submission_refused`, `daemon_finding`, `node_failed`,
//! `node_repaired`.

use switchyard_sim::Event;

/// The event's name in output. Scripts rely on these names, so they aren't derived from the Rust ones.
pub const fn event_kind(event: &Event) -> &'static str {
    match event {
        Event::Intervened(_) => "intervention",
        Event::LeaderElected { .. } => "leader_elected",
        Event::LeaderStoodDown { .. } => "leader_stepped_down",
        Event::Regrouped { .. } => "membership_changed",
        Event::Answered { .. } => "read_answered",
        Event::DiskFailed { .. } => "disk_failed",
        Event::TornTailCut { .. } => "log_truncated",
        Event::DiskDistrusted { .. } => "disk_corrupt",
        Event::JobAccepted(_) => "job_accepted",
        Event::JobPlaced { .. } => "job_started",
        Event::JobFinished { .. } => "job_finished",
        Event::JobPreempted { .. } => "job_preempted",
        Event::JobAdmitted(_) => "job_admitted",
        Event::AdmissionRevoked { .. } => "admission_revoked",
        Event::EvictionLoop(_) => "eviction_loop",
        Event::QueuesSet => "queues_set",
        Event::ReclaimSet(_) => "reclaim_set",
        Event::PodsBound { .. } => "pods_bound",
        Event::JobRequeued { .. } => "job_requeued",
        Event::NodeFencedItself { .. } => "node_fenced",
        Event::NodeUp(_) => "node_up",
        Event::NodeSuspect(_) => "node_suspect",
        Event::NodeDown(_) => "node_down",
        Event::GpusChanged { .. } => "gpus_changed",
        Event::Ordered(_) => "order_committed",
        Event::BackfillSet(_) => "backfill_set",
        Event::PolicySet(_) => "policy_set",
        Event::AccountingSilent => "accounting_silent",
        Event::AccountingCaughtUp { .. } => "accounting_caught_up",
        Event::SubmissionRefused(_) => "submission_refused",
        Event::Found(_) => "daemon_finding",
        Event::NodeFailed { .. } => "node_failed",
        Event::NodeRepaired(_) => "node_repaired",
    }
}
