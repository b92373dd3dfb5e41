//! The record of a finished replay.

use switchyard_runs::attempts;
use switchyard_runs::replay::Replayed;
use switchyard_scheduler::SlowdownRule;

use super::{PodHours, Trial};

impl Trial {
    /// The usual metrics.
    pub fn of_replay(replayed: &Replayed, slowdown: SlowdownRule) -> Trial {
        let suspended =
            attempts::time_of(replayed.occupancy(), &replayed.suspended).min(replayed.ledger.saved);
        let mut trial = Trial::of(&replayed.run, slowdown);
        trial.utilization = replayed.ledger.allocated().share_of(replayed.ledger.capacity);
        // A job's pods can be interrupted separately, so only their own spans say what was allocated.
        trial.has_interruptions |=
            replayed.pods.is_some() && replayed.ledger.interrupted != replayed.ledger.saved;
        if trial.has_interruptions && replayed.pods.is_some() && trial.allocated.gpus.is_some() {
            trial.allocated.gpus = Some(trial.utilization);
        }
        if let Some(share) = replayed.cpu_utilization {
            trial.set_cpu_utilization(share);
        }
        if let Some((run, _)) = &replayed.with_replicas {
            trial.take_utilization(&Trial::of(run, slowdown));
        }
        if let Some(run) = attempts::with_turns_delivered(replayed.occupancy(), &replayed.suspended) {
            trial.effective = Trial::of(&run, slowdown).effective;
        }
        if let Some(pending) = &replayed.pending_at_stop {
            trial.set_pending_at_stop(&pending.stats);
            trial.size_bands = pending.size_bands;
        }
        Trial {
            pod_hours: PodHours {
                is_by_pod: replayed.pods.is_some() || replayed.queue_notes.is_some(),
                stranded: replayed.stranded.as_hours_f64(),
                lost: (replayed.ledger.interrupted - suspended).as_hours_f64(),
                saved: (replayed.ledger.saved - suspended).as_hours_f64(),
            },
            takes_turns: replayed.takes_turns,
            terms: replayed.terms.clone(),
            capacity_hours: replayed.ledger.capacity.as_hours_f64(),
            allocated_hours: replayed.ledger.allocated().as_hours_f64(),
            timed_out: replayed.ledger.jobs.timed_out,
            down_hours: replayed.ledger.down.as_hours_f64(),
            down_share: replayed.ledger.down.share_of(replayed.ledger.capacity),
            fragmentation: attempts::fragmentation(replayed.occupancy(), &replayed.fleet),
            goodput: replayed.goodput.clone(),
            serving: replayed.serving.clone(),
            stopped: replayed.stopped,
            queue_notes: replayed.queue_notes.clone().unwrap_or_default(),
            script_notes: replayed.script_notes.clone(),
            ..trial
        }
    }
}
