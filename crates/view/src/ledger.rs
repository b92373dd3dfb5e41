//! The run's ledger of GPU-hours, for the Metrics tab.

use switchyard_sim::World;

use crate::words::{grouped, unit};

/// The kinds of entries, which decide their colors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Completed,
    Running,
    Lost,
    Held,
    Unused,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    pub name: &'static str,
    pub fate: Fate,
    pub hours: String,
    pub percent: String,
    /// Of the cluster's capacity, from 0 to 1.
    pub share: f32,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LedgerView {
    pub title: String,
    /// Those that are not zero.
    pub parts: Vec<Part>,
}

impl LedgerView {
    pub fn of(world: &World) -> Self {
        let ledger = world.ledger();
        let jobs = |name: &str, count: u64| {
            if count > 0 { format!(", {} {name}", grouped(count)) } else { String::new() }
        };
        let entries = [
            ("Completed jobs", Fate::Completed, ledger.completed),
            ("Running jobs", Fate::Running, ledger.running),
            ("Failed jobs", Fate::Lost, ledger.failed),
            ("Lost to node failures or preemption", Fate::Lost, ledger.interrupted),
            ("Canceled jobs", Fate::Lost, ledger.canceled),
            ("Jobs that reached their time limit", Fate::Lost, ledger.timed_out),
            ("Held by partially scheduled jobs", Fate::Held, ledger.stranded),
            ("Idle", Fate::Unused, ledger.idle),
            ("Down", Fate::Unused, ledger.down),
        ];
        let capacity = ledger.capacity.as_hours_f64();
        let parts =
            entries.into_iter().filter(|(_, _, time)| time.as_micros() > 0).map(|(name, fate, time)| {
                let (hours, share) = (time.as_hours_f64(), time.as_hours_f64() / capacity);
                Part {
                    name,
                    fate,
                    hours: format!("{hours:.1}"),
                    percent: format!("{:.1}%", 100.0 * share),
                    share: share as f32,
                }
            });
        let ended = ledger.jobs;
        LedgerView {
            title: format!(
                "Where {capacity:.1} {}-hours went ({} jobs completed{}{})",
                unit(world.fleet()),
                grouped(ended.completed),
                jobs("failed", ended.failed),
                jobs("timed out", ended.timed_out),
            ),
            parts: parts.collect(),
        }
    }
}
