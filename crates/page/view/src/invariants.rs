//! The Invariants tab: each invariant's status, its violations, and the rules that protect it, which the user
//! can break.

use switchyard_actions::words::{capitalised, clock_millis};
use switchyard_model::SharedSort;
use switchyard_sim::{Invariant, Sabotage, World};

#[derive(Clone, Debug, PartialEq)]
pub struct InvariantRow {
    /// The invariant's standard name.
    pub name: &'static str,
    /// What it says.
    pub statement: &'static str,
    /// The violation, or `None` while the invariant holds.
    pub broke: Option<Breach>,
    /// The rules that protect it, and whether each is broken on purpose.
    pub rules: Vec<(Sabotage, bool)>,
}

/// An invariant violation.
#[derive(Clone, Debug, PartialEq)]
pub struct Breach {
    /// The time of the first violation, in simulated seconds.
    pub secs: f64,
    /// The time of the first violation, formatted.
    pub clock: String,
    /// A description of the violation.
    pub seen: String,
}

/// All invariants, with the violated ones listed first.
#[derive(Clone, Debug, PartialEq)]
pub struct InvariantsView {
    pub rows: Vec<InvariantRow>,
    /// A summary of how many invariants hold.
    pub summary: String,
}

impl InvariantsView {
    pub fn of(world: &World) -> Self {
        let broken: Vec<Sabotage> = world.broken_rules().collect();
        let row = |invariant: &Invariant| InvariantRow {
            name: invariant.name(),
            statement: invariant.statement(),
            broke: breach(world, *invariant),
            rules: Sabotage::ALL
                .into_iter()
                .filter(|rule| rule.caught_by() == *invariant)
                .map(|rule| (rule, broken.contains(&rule)))
                .collect(),
        };
        let mut rows: Vec<InvariantRow> = Invariant::ALL.iter().map(row).collect();
        rows.shared_sort_by_key(|row| row.broke.is_none());
        let verdict = match holding(world) {
            (held, all) if held == all => {
                format!("All {all} invariants (safety properties) have held so far.")
            }
            (held, all) => {
                let has = if all - held == 1 { "has" } else { "have" };
                format!("{} of {all} invariants (safety properties) {has} been violated.", all - held)
            }
        };
        let events = switchyard_actions::words::grouped(world.steps());
        let summary = format!("{verdict} They were checked after each of {events} events.");
        InvariantsView { rows, summary }
    }

    /// Adds the cost of checking to the summary, if known. `share` is a fraction of the simulation's CPU time.
    pub fn tell_cost(&mut self, share: Option<f32>) {
        if let Some(share) = share {
            self.summary
                .push_str(&format!(" Checking takes {:.0}% of the simulation's CPU time.", share * 100.0));
        }
    }
}

fn breach(world: &World, invariant: Invariant) -> Option<Breach> {
    let mut broken = world.violations().iter().filter(|violation| violation.invariant == invariant);
    let first = broken.next()?;
    let also = match broken.count() {
        0 => String::new(),
        1 => " It happened one more time.".to_owned(),
        more => format!(" It happened {more} more times."),
    };
    Some(Breach {
        secs: first.at.as_secs_f64(),
        clock: clock_millis(first.at),
        seen: format!("{}.{also}", capitalised(&first.seen)),
    })
}

/// The rules that are broken on purpose; nothing while all are kept.
pub fn sabotage(world: &World) -> Option<String> {
    let rules: Vec<&str> = world.broken_rules().map(Sabotage::rule).collect();
    (!rules.is_empty()).then(|| format!("Disabled safety rules: {}", rules.join(" ")))
}

/// How many invariants have held so far, and how many there are.
pub fn holding(world: &World) -> (usize, usize) {
    let holds = |one: &&Invariant| world.violations().iter().all(|seen| seen.invariant != **one);
    (Invariant::ALL.iter().filter(holds).count(), Invariant::ALL.len())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Command;

    #[test]
    fn every_rule_is_shown_with_its_description() {
        let view = InvariantsView::of(&world(2, vec![], 30));
        assert_eq!(view.rows.len(), Invariant::ALL.len());
        assert!(view.rows.iter().all(|row| row.broke.is_none() && row.statement.ends_with('.')));
        let held = format!("All {} invariants (safety properties) have held", Invariant::ALL.len());
        assert!(view.summary.starts_with(&held), "{}", view.summary);
    }
    #[test]
    fn a_broken_rule_is_listed_under_its_invariant_and_violations_come_first() {
        let mut world = world(2, vec![job(1, "a", 35, 60, 1)], 30);
        assert_eq!(sabotage(&world), None);
        let rule = Sabotage::AcknowledgeAfterFsync;
        world.apply(Command::BreakRule(rule)).unwrap();
        pass(&mut world, 30);
        let view = InvariantsView::of(&world);
        assert!(view.rows.is_sorted_by_key(|row| row.broke.is_none()));
        let first = view.rows.iter().find(|row| row.name == rule.caught_by().name()).unwrap();
        assert!(
            first.rules.contains(&(rule, true)) && first.rules.contains(&(Sabotage::DurableVotes, false))
        );
        let breach = first.broke.as_ref().unwrap();
        assert!((30.0..60.0).contains(&breach.secs) && breach.clock.starts_with("00:00:"), "{breach:?}");
        assert!(sabotage(&world).unwrap().ends_with(rule.rule()));
    }
}
