//! The switch for the scheduler's main setting (backfill, bin packing or reclaim): what is committed, and what was asked for since.

use switchyard_queues::Kind;
use switchyard_sim::{Command, World};

use crate::intent::Intent;
use switchyard_actions::kubernetes;
use switchyard_actions::policy::{EASY, policy_asked, policy_wanted};
use switchyard_actions::switch::{backfill_wanted, on_its_way};

#[derive(Clone, Debug, PartialEq)]
pub struct SwitchView {
    /// The name of the setting.
    pub name: &'static str,
    /// The committed value.
    pub on: bool,
    /// The requested value, until it is committed.
    pub asked: Option<bool>,
    /// The label of the button that toggles the setting.
    pub act: String,
    pub intent: Intent,
    /// An explanation of the current state.
    pub words: String,
}

impl SwitchView {
    pub fn of(world: &World) -> Self {
        let kind = world.policies().in_force(&world.asked_setting()).discipline.queue_kind();
        let asked_queues = world.asked_queues();
        let has_queues = !asked_queues.teams.is_empty() || !asked_queues.objects.is_empty();
        let (name, on, wanted, intent, meanings) = if let Some(kind) = kind.filter(|_| has_queues) {
            let on = reclaims(world, kind);
            let wanted = asked_queues.reclaim.unwrap_or(on);
            let meanings = [
                "A team gets its quota back only as the jobs that borrowed it finish.",
                "A team that needs its quota back evicts the jobs that borrowed it.",
            ];
            ("Reclaim", on, wanted, Intent::Do(Command::SetReclaim(!wanted)), meanings)
        } else if let Some(Kind::Kueue | Kind::Kai) = kind {
            return SwitchView {
                name: "Teams",
                on: false,
                asked: None,
                act: "Add teams".to_owned(),
                intent: Intent::ShowClusterBuilder(true),
                words: "All jobs share one queue. Give teams their own quotas in Build a cluster.".to_owned(),
            };
        } else if kubernetes::is_wanted(world) {
            let [spreading, packing] = match kind {
                Some(_) => [Kind::Volcano, Kind::VolcanoBinpack].map(Kind::policy_name),
                None => [kubernetes::DEFAULT, kubernetes::PACKING],
            };
            let wanted = *policy_wanted(world) == *packing;
            let other = Intent::SetPolicy(if wanted { spreading } else { packing }.into());
            let meanings = [
                "Pods are spread across nodes by CPU and memory. Scoring ignores GPUs.",
                "Pods are packed onto the fullest nodes, which keeps other nodes completely free.",
            ];
            ("Bin packing", *world.setting().policy == *packing, wanted, other, meanings)
        } else {
            let meanings = match policy_asked(world).hooks().schedule {
                true => ["Your script's schedule function decides which jobs start."; 2],
                false => ["Jobs start strictly in order, even if that leaves nodes idle.", EASY],
            };
            ("Backfill", world.setting().backfill, backfill_wanted(world), Intent::ToggleBackfill, meanings)
        };
        let asked = (wanted != on).then_some(wanted);
        SwitchView {
            name,
            on,
            asked,
            act: match asked {
                None => format!("Turn {} {}", name.to_lowercase(), word(!on)),
                Some(wanted) => format!("Turning {} {}…", name.to_lowercase(), word(wanted)),
            },
            intent,
            words: match asked {
                None => meanings[usize::from(on)].to_owned(),
                Some(wanted) => format!("You asked to turn it {}. {}", word(wanted), on_its_way(world)),
            },
        }
    }

    /// A short status, such as "Backfill on".
    pub fn state(&self) -> String {
        match self.asked {
            None => format!("{} {}", self.name, word(self.on)),
            Some(wanted) => format!("{} turning {}", self.name, word(wanted)),
        }
    }
}

/// Whether any queue reclaims its quota, according to the committed queues.
fn reclaims(world: &World, kind: Kind) -> bool {
    let queues = world.queues();
    let of_objects = || {
        let scheduler = world.queue_scheduler().filter(|_| !queues.objects.is_empty())?;
        Some(scheduler.status().iter().any(|queue| queue.reclaims))
    };
    queues.reclaim.or_else(of_objects).unwrap_or(kind == Kind::Kai)
}

const fn word(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_actions::testing::{pass, world};

    #[test]
    fn the_switch_shows_the_committed_value_and_the_pending_change() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::SetBackfill(false)).unwrap();
        let view = SwitchView::of(&world);
        assert_eq!((view.on, view.asked, &*view.state()), (true, Some(false), "Backfill turning off"));
        insta::assert_snapshot!(view.words, @"You asked to turn it off. The change takes effect once a majority of the replicas has stored it.");
        pass(&mut world, 1);
        let view = SwitchView::of(&world);
        assert_eq!((view.on, view.asked, &*view.act), (false, None, "Turn backfill on"));
        world.apply(Command::CrashReplica(leader)).unwrap();
        world.apply(Command::SetBackfill(true)).unwrap();
        let view = SwitchView::of(&world);
        assert_eq!((view.on, &*view.act), (false, "Turning backfill on…"));
        assert!(view.words.contains("no leader"), "{}", view.words);
        pass(&mut world, 30);
        assert_eq!(SwitchView::of(&world).state(), "Backfill on");
    }
}
