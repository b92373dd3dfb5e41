//! The names of the kinds of events.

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
