//! The events of a run, one a line, in the words of the page's Events tab.

use serde::Serialize;
use switchyard_actions::events::sentence;
use switchyard_actions::words::clock_millis;
use switchyard_sim::{Event, Record, World};

use crate::failure::Failure;

/// Prints events while the run goes on: the world keeps only the newest.
pub(crate) struct EventPrinter {
    json: bool,
    printed: u64,
}

#[derive(Serialize)]
struct JsonLine<'a> {
    at_s: f64,
    kind: &'static str,
    text: &'a str,
}

impl EventPrinter {
    pub(crate) const fn new(json: bool) -> Self {
        EventPrinter { json, printed: 0 }
    }

    /// Prints what happened since the last call.
    pub(crate) fn print_new(&mut self, world: &World) -> Result<(), Failure> {
        let dropped = world.events_dropped();
        if dropped > self.printed {
            super::say(&format!(
                "Skipped {} events because too many happened at once.",
                dropped - self.printed
            ));
            self.printed = dropped;
        }
        while let Some(Record { at, event }) = world.events().get((self.printed - dropped) as usize) {
            let text = sentence(world, event);
            let line = if self.json {
                let line = JsonLine { at_s: at.as_secs_f64(), kind: kind(event), text: &text };
                serde_json::to_string(&line).map_err(std::io::Error::from)?
            } else {
                format!("{}  {text}", clock_millis(*at))
            };
            super::result(&line)?;
            self.printed += 1;
        }
        Ok(())
    }
}

/// Scripts rely on these words, so they are not derived from the Rust names.
const fn kind(event: &Event) -> &'static str {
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
