//! The run's ledger of GPU-hours, for the Metrics tab.

use switchyard_actions::words::{counted, grouped, unit};
use switchyard_model::{Price, with_cost};
use switchyard_sim::{ResourceTime, World};

use crate::daemons::DaemonReport;
use crate::inference::running_jobs;

/// The kinds of entries, which decide their colors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Completed,
    Running,
    Inference,
    Lost,
    Held,
    Unused,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    pub name: &'static str,
    pub fate: Fate,
    pub hours: String,
    /// What follows the hours if there is a price, such as ` ($96.00)`.
    pub cost: String,
    pub percent: String,
    /// The fraction of the cluster's capacity, from 0 to 1.
    pub share: f32,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LedgerView {
    pub title: String,
    /// The ledger's nonzero entries.
    pub parts: Vec<Part>,
    pub price: Option<Price>,
    /// Whether a price can be set.
    pub has_gpus: bool,
    /// What the daemons and silent faults have cost. The caller adds it, with its baseline.
    pub daemons: Option<DaemonReport>,
}

impl LedgerView {
    pub fn of(world: &World) -> Self {
        let ledger = world.ledger();
        let jobs = |name: &str, count: u64| {
            if count > 0 { format!(", {} {name}", grouped(count)) } else { String::new() }
        };
        // The ledger counts model replicas as running or completed jobs.
        let replicas = running_jobs(world).filter(|record| world.is_model_replica(record.spec.id));
        let serving: ResourceTime = replicas
            .map(|record| {
                ResourceTime::of(record.placement.total().gpus.into(), world.now().since(record.started_at))
            })
            .sum();
        let entries = [
            ("Completed jobs", Fate::Completed, ledger.completed + serving - ledger.inference),
            ("Saved before an interruption", Fate::Completed, ledger.saved),
            ("Running jobs", Fate::Running, ledger.running - serving),
            ("Model replicas", Fate::Inference, ledger.inference),
            ("Failed jobs", Fate::Lost, ledger.failed),
            ("Lost to node failures or preemption", Fate::Lost, ledger.interrupted - ledger.saved),
            ("Canceled jobs", Fate::Lost, ledger.canceled),
            ("Jobs that reached their time limit", Fate::Lost, ledger.timed_out),
            ("Held by partially scheduled jobs", Fate::Held, ledger.stranded),
            ("Idle", Fate::Unused, ledger.idle),
            ("Down", Fate::Unused, ledger.down),
        ];
        let (capacity, price) = (ledger.capacity.as_hours_f64(), world.price());
        let parts =
            entries.into_iter().filter(|(_, _, time)| time.as_micros() > 0).map(|(name, fate, time)| {
                let (hours, share) = (time.as_hours_f64(), time.as_hours_f64() / capacity);
                Part {
                    name,
                    fate,
                    hours: format!("{hours:.1}"),
                    cost: with_cost("", hours, price),
                    percent: format!("{:.1}%", 100.0 * share),
                    share: share as f32,
                }
            });
        let ended = ledger.jobs;
        LedgerView {
            title: format!(
                "Where {} went ({} completed{}{})",
                with_cost(&format!("{capacity:.1} {}-hours", unit(world.fleet())), capacity, price),
                counted(ended.completed, "job"),
                jobs("failed", ended.failed),
                jobs("timed out", ended.timed_out),
            ),
            parts: parts.collect(),
            price,
            daemons: None,
            has_gpus: world.fleet().has_gpus(),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::NodeId;
    use switchyard_sim::Command;

    use super::*;
    use switchyard_actions::testing::{job, pass, world};

    #[test]
    fn an_hour_of_four_nodes_is_accounted_for() {
        // One node works for half of the hour, two work throughout, and the fourth is idle.
        let view = LedgerView::of(&world(4, vec![job(1, "a", 1, 1_800, 1), job(2, "a", 1, 9_000, 2)], 3_600));
        assert!(view.title.starts_with("Where 32.0 GPU-hours went (1 job completed"), "{}", view.title);
        let parts: Vec<_> =
            view.parts.iter().map(|part| (part.name, part.fate, &*part.hours, &*part.percent)).collect();
        assert_eq!(
            parts,
            [
                ("Completed jobs", Fate::Completed, "4.0", "12.5%"),
                ("Running jobs", Fate::Running, "16.0", "50.0%"),
                ("Idle", Fate::Unused, "12.0", "37.5%"),
            ]
        );
    }

    #[test]
    fn a_killed_node_adds_lost_work_and_downtime_and_the_shares_still_add_up() {
        let mut world = world(1, vec![job(1, "a", 1, 9_000, 1)], 1_780);
        world.apply(Command::CrashNode(NodeId(0))).unwrap();
        pass(&mut world, 1_820);
        let parts = LedgerView::of(&world).parts;
        let hours =
            |name: &str| parts.iter().find(|part| part.name == name).map(|part| (part.fate, &*part.hours));
        assert_eq!(hours("Lost to node failures or preemption"), Some((Fate::Lost, "4.0")));
        assert_eq!(hours("Down"), Some((Fate::Unused, "4.0")));
        assert!((parts.iter().map(|part| part.share).sum::<f32>() - 1.0).abs() < 1e-5, "{parts:?}");
    }

    #[test]
    fn a_price_adds_dollars_and_leaves_the_digest_alone() {
        let mut plain = world(4, vec![job(1, "a", 1, 1_800, 1)], 1_000);
        let mut priced = plain.clone();
        priced.set_price("2.50".parse().ok());
        pass(&mut plain, 2_600);
        pass(&mut priced, 2_600);
        assert_eq!(priced.digest(), plain.digest());
        let view = LedgerView::of(&priced);
        assert!(view.title.starts_with("Where 32.0 GPU-hours ($80.00) went"), "{}", view.title);
        assert_eq!(view.parts.iter().map(|part| &*part.cost).collect::<Vec<_>>(), [" ($10.00)", " ($70.00)"]);
    }

    #[test]
    fn there_are_no_shares_before_any_time_has_passed() {
        assert_eq!(LedgerView::of(&world(1, Vec::new(), 0)).parts, []);
    }
}
