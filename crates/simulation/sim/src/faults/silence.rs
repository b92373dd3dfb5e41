//! Whom a command silences, and what repairs it.
//!
//! The catalog answers for its faults. Cuts of the network take parameters, so they are listed here.

use std::collections::BTreeSet;

use switchyard_model::CollectTree;

use super::{FaultKind, Phase, Target};
use crate::command::Command;
use crate::endpoint::Endpoint;
use crate::world::World;

/// Why hosts stop answering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// They lose power, and their jobs die at once.
    Killed,
    /// They keep running, but the others can't hear them.
    CutOff,
}

impl Command {
    /// How it silences hosts, if it does.
    pub fn silence(&self) -> Option<Silence> {
        match self {
            Command::Partition(_) | Command::Mute(_) => Some(Silence::CutOff),
            _ => self.fault().filter(|(_, phase)| *phase == Phase::Begin)?.0.kind.entry().silences,
        }
    }

    /// The hosts that it silences. For a partition, that is the side that it names.
    pub fn silenced(&self, world: &World) -> BTreeSet<Endpoint> {
        if let Command::Partition(side) | Command::Mute(side) = self {
            return side.clone();
        }
        let Some((fault, _)) = self.fault().filter(|_| self.silence().is_some()) else {
            return BTreeSet::new();
        };
        let places = world.network().hosts();
        match fault.target {
            Target::Rack(rack) => {
                world.hosts().filter(|host| places.rack(*host) == Some(rack)).collect_tree()
            }
            Target::Feed(feed) => {
                world.hosts().filter(|host| places.feed(*host) == Some(feed)).collect_tree()
            }
            target => [target.host()].into(),
        }
    }

    /// Whether it cuts links of the management network. [`Command::Heal`] repairs all such faults.
    pub fn cuts_network(&self) -> bool {
        matches!(self, Command::CutLink(_) | Command::Topology(_)) || self.silence() == Some(Silence::CutOff)
    }

    /// The command that repairs what this one broke, and as little else as possible.
    pub fn repair(&self) -> Option<Command> {
        match self {
            Command::Partition(side) | Command::Mute(side) => Some(Command::HealSide(side.clone())),
            Command::CutLink(link) => Some(Command::HealLink(*link)),
            Command::Topology(_) => Some(Command::Heal),
            Command::BreakDisk { replica, .. } => Some(Command::MendDisk(*replica)),
            _ => self.fault().filter(|(_, phase)| *phase == Phase::Begin)?.0.command(Phase::End),
        }
    }

    /// Whether it repairs what `earlier` broke.
    pub fn repairs(&self, earlier: &Command) -> bool {
        *self == Command::Heal && earlier.cuts_network() || earlier.repair().as_ref() == Some(self)
    }

    /// The single node or replica that it kills or restarts.
    pub fn switched_host(&self) -> Option<(Endpoint, Phase)> {
        let (fault, phase) = self.fault()?;
        matches!(fault.kind, FaultKind::NodeDown | FaultKind::ReplicaDown)
            .then(|| (fault.target.host(), phase))
    }
}
