//! What the host page, the browser and the visitor's system say about how the page should look.

use switchyard_sim::Command;
use switchyard_sim::faults::Silence;

/// How much of the page is shown around the scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    #[default]
    Full,
    /// The caption, the scene and one row of actions.
    Minimal,
    /// The caption and the scene.
    None,
}

/// A control of the ordinary cluster that an embed's author can offer. `web/shell/chosen-controls.mjs` has them in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    KillNode,
    KillLeader,
    Partition,
    Backfill,
    Load,
}

impl Action {
    /// The control that is most like this command.
    pub fn of(command: &Command) -> Option<Self> {
        Some(match command {
            Command::CrashReplica(_) => Action::KillLeader,
            Command::SetBackfill(_) => Action::Backfill,
            Command::SetArrivalRate(_) => Action::Load,
            _ if command.cuts_network() => Action::Partition,
            _ if command.silence() == Some(Silence::Killed) => Action::KillNode,
            _ => return None,
        })
    }
}

/// The actions that an embed's author has left out, with a bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HiddenActions(pub u8);

impl HiddenActions {
    pub const fn contains(self, action: Action) -> bool {
        self.0 >> action as u8 & 1 == 1
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }
}

/// Settings and state from the host page, the browser and the operating system.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub struct Surroundings {
    pub controls: Controls,
    pub framed: bool,
    pub light: bool,
    pub reduced_motion: bool,
    /// Whether the page was in view since the last frame.
    pub in_sight: bool,
    /// Whether the page is in full screen, or `None` if that isn't allowed.
    pub full_screen: Option<bool>,
    pub is_hero: bool,
    pub hidden_actions: HiddenActions,
}

impl Surroundings {
    /// Decodes the bit flags from `web/shell/guest.mjs`.
    pub fn from_bits(bits: u16) -> Self {
        let is_set = |place: u8| bits & (1 << place) != 0;
        Surroundings {
            controls: match (is_set(0), is_set(1)) {
                (true, _) => Controls::Minimal,
                (_, true) => Controls::None,
                _ => Controls::Full,
            },
            framed: is_set(2),
            light: is_set(3),
            reduced_motion: is_set(4),
            in_sight: is_set(5),
            full_screen: is_set(6).then_some(is_set(7)),
            is_hero: is_set(8),
            hidden_actions: HiddenActions((bits >> 9) as u8),
        }
    }
}
