//! The MIG board: the student creates instances on an H100, in order, and has to leave room for the later ones.

use std::ops::Range;

use switchyard_fabric::{Hardware, MigProfile};
use switchyard_format::listed_up_to;

use super::{Choice, NO_SUCH_MOVE};

/// As in the MIG diagram, the eighth memory slot is left out, since no instance starts there.
const SLOTS: u32 = 7;

#[derive(Clone, Debug)]
pub(super) struct Slots(Vec<MigProfile>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlotsView {
    pub slots: u32,
    /// Each instance's profile and slots. Those that haven't been placed start at 0.
    pub instances: Vec<(String, Range<u32>)>,
    /// How many of them have been placed.
    pub placed: usize,
}

impl Slots {
    pub(super) fn new(names: &[String]) -> Result<Self, String> {
        let known = Hardware::preset("dgx-h100").map(|hardware| hardware.mig_profiles()).unwrap_or_default();
        let profiles = names.iter().map(|name| known.iter().copied().find(|one| one.to_string() == *name));
        let slots = profiles
            .collect::<Option<_>>()
            .map(Slots)
            .filter(|slots| (1..=SLOTS as usize).contains(&names.len()) && slots.can_finish(&[]));
        slots.ok_or_else(|| {
            "a \"mig\" board needs profiles that fit on one H100 together, such as 1g.10gb".to_owned()
        })
    }

    fn span(&self, (instance, place): Choice) -> Range<u32> {
        let start = place as u32 - 1;
        start..start + self.0[instance].slots
    }

    pub(super) fn refusal(&self, choices: &[Choice], choice @ (instance, place): Choice) -> Option<String> {
        let is_next = instance == choices.len() && (1..=SLOTS as usize).contains(&place);
        let Some(profile) = self.0.get(instance).filter(|_| is_next) else {
            return Some(NO_SUCH_MOVE.to_owned());
        };
        let mut span = self.span(choice);
        if !profile.starts().contains(&span.start) {
            let starts: Vec<String> = profile.starts().iter().map(ToString::to_string).collect();
            return Some(format!(
                "A {profile} can only start at slot {}.",
                listed_up_to(SLOTS as usize, starts, "or")
            ));
        }
        let busy = span.find(|slot| choices.iter().any(|earlier| self.span(*earlier).contains(slot)))?;
        Some(format!("Slot {busy} is in use."))
    }

    fn moves(&self, choices: &[Choice]) -> impl Iterator<Item = Choice> {
        (1..=SLOTS as usize)
            .map(|place| (choices.len(), place))
            .filter(|one| self.refusal(choices, *one).is_none())
    }

    fn can_finish(&self, choices: &[Choice]) -> bool {
        choices.len() == self.0.len()
            || self.moves(choices).any(|one| self.can_finish(&[choices, &[one]].concat()))
    }

    /// Whether every instance was placed, once there is no move left.
    pub(super) fn verdict(&self, choices: &[Choice]) -> Option<bool> {
        self.moves(choices).next().is_none().then_some(choices.len() == self.0.len())
    }

    /// The caption if the next instance fits nowhere.
    pub(super) fn miss(&self, choices: &[Choice]) -> Option<String> {
        let next = self.0.get(choices.len()).filter(|_| self.verdict(choices).is_some())?;
        Some(format!(
            "The {next} fits nowhere. Every position at which it can start is blocked, and an instance can't move while it is in use."
        ))
    }

    pub(super) fn view(&self, choices: &[Choice]) -> SlotsView {
        let instance = |(index, profile): (usize, &MigProfile)| {
            let span = self.span(choices.get(index).copied().unwrap_or((index, 1)));
            (profile.to_string(), span.start..span.end.min(SLOTS))
        };
        SlotsView {
            slots: SLOTS,
            instances: self.0.iter().enumerate().map(instance).collect(),
            placed: choices.len(),
        }
    }

    pub(super) fn summary(&self, choices: &[Choice]) -> Vec<String> {
        choices
            .iter()
            .map(|&(instance, place)| format!("{} at slot {}", self.0[instance], place - 1))
            .collect()
    }
}
