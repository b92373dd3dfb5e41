//! The switch of backfill, or of bin packing under Kubernetes: how it stands by what is committed, and what was asked for since.

use switchyard_sim::World;

use crate::intent::Intent;
use crate::kubernetes;
use crate::policy::{EASY, policy_wanted};

#[derive(Clone, Debug, PartialEq)]
pub struct SwitchView {
    /// What it switches.
    pub name: &'static str,
    /// Whether it is on, by what is committed.
    pub on: bool,
    /// How it was asked to be, while that is not committed.
    pub asked: Option<bool>,
    /// What throwing it does, as the words of a button.
    pub act: String,
    pub intent: Intent,
    /// What that means.
    pub words: String,
}

impl SwitchView {
    /// The switch of a world.
    pub fn of(world: &World) -> Self {
        let (name, on, wanted, intent, meanings) = if kubernetes::is_wanted(world) {
            let wanted = *policy_wanted(world) == *kubernetes::PACKING;
            let other =
                Intent::SetPolicy(if wanted { kubernetes::DEFAULT } else { kubernetes::PACKING }.into());
            let meanings = [
                "Pods are spread across nodes by CPU and memory. Scoring ignores GPUs.",
                "Pods are packed onto the fullest nodes, which keeps other nodes completely free.",
            ];
            ("Bin packing", *world.setting().policy == *kubernetes::PACKING, wanted, other, meanings)
        } else {
            let meanings = ["Jobs start strictly in order, even if that leaves nodes idle.", EASY];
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

    /// How it stands, in a word or two.
    pub fn state(&self) -> String {
        match self.asked {
            None => format!("{} {}", self.name, word(self.on)),
            Some(wanted) => format!("{} turning {}", self.name, word(wanted)),
        }
    }
}

const fn word(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

/// Whether backfill is on, or will be once what was asked for is committed.
pub fn backfill_wanted(world: &World) -> bool {
    world.asked_setting().backfill
}

/// What is still to happen to something that was asked for.
pub(crate) fn on_its_way(world: &World) -> &'static str {
    match world.leader() {
        Some(_) => "The change takes effect once a majority of the replicas has stored it.",
        None => "There is no leader, so the request will be retried until one is elected.",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::testing::{pass, world};
    use switchyard_sim::Command;

    #[test]
    fn the_switch_shows_what_is_committed_and_says_what_is_on_its_way() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::SetBackfill(false)).unwrap();
        let view = SwitchView::of(&world);
        assert_eq!((view.on, view.asked, &*view.state()), (true, Some(false), "Backfill turning off"));
        assert_eq!(
            view.words,
            "You asked to turn it off. The change takes effect once a majority of the replicas has stored it."
        );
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
