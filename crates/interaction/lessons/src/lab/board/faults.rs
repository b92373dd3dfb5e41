//! The fault board: the student chooses which network links to cut, or which replicas to kill.

use serde::Deserialize;
use switchyard_actions::quorum::are_connected;
use switchyard_actions::words::counted;
use switchyard_controls::intent::LabIntent;
use switchyard_raft::Role;
use switchyard_sim::{Command, Endpoint, Link, World};

use super::{Choice, NO_SUCH_MOVE, place_of, place_piece};
use crate::lab::variable::is_on_disk;

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub(in crate::lab) struct Faults {
    action: Action,
    /// Each label with the hosts that it stands for, such as the nodes of a rack.
    hosts: Vec<(String, Vec<Endpoint>)>,
    /// How many faults the student may choose.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    most: usize,
    /// The replicas say whether the job with this ID is in their log.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    job: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
enum Action {
    Cut,
    Kill,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FaultsView {
    pub hosts: Vec<Host>,
    /// The indexes of two hosts, and whether the link between them is cut.
    pub links: Vec<((usize, usize), Toggle)>,
    /// Such as "2 of 8 cuts used".
    pub budget: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Host {
    pub name: String,
    pub status: String,
    pub is_leader: bool,
    pub has_job: bool,
    pub down: Toggle,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Toggle {
    pub is_on: bool,
    /// The move that flips it, if the student can.
    pub flip: Option<LabIntent>,
}

impl Faults {
    pub(super) fn check(&self, world: &World) -> Result<(), String> {
        let exists = |host: &Endpoint| match host {
            Endpoint::Replica(replica) => replica.index() < world.replicas().len(),
            Endpoint::Node(node) => node.index() < world.agents().len() && self.action == Action::Cut,
            Endpoint::Login => false,
        };
        let is_valid =
            |(_, hosts): &(String, Vec<Endpoint>)| (1..=4).contains(&hosts.len()) && hosts.iter().all(exists);
        if !(3..=5).contains(&self.hosts.len()) || !self.hosts.iter().all(is_valid) || self.most == 0 {
            return Err("\"faults\" needs \"most\" above zero, and 3 to 5 \"hosts\" with 1 to 4 replicas each (or nodes, to cut links)".to_owned());
        }
        Ok(())
    }

    fn pairs(&self) -> Vec<(usize, usize)> {
        (0..self.hosts.len())
            .flat_map(|one| (one + 1..self.hosts.len()).map(move |other| (one, other)))
            .collect()
    }

    fn pieces(&self) -> usize {
        if self.action == Action::Cut { self.pairs().len() } else { self.hosts.len() }
    }

    fn chosen(&self, choices: &[Choice]) -> Vec<usize> {
        // With only one fault to give, each choice replaces the one before.
        let choices = if self.most == 1 { &choices[choices.len().saturating_sub(1)..] } else { choices };
        (0..self.pieces()).filter(|piece| place_of(choices, *piece) > 0).collect()
    }

    pub(super) fn refusal(&self, choices: &[Choice], (piece, place): Choice) -> Option<String> {
        if piece >= self.pieces() || place > 1 {
            return Some(NO_SUCH_MOVE.to_owned());
        }
        (place == 1 && self.most > 1 && self.chosen(choices).len() == self.most).then(|| match self.action {
            Action::Cut => {
                format!("You can cut only {}, so heal one first.", counted(self.most as u64, "link"))
            }
            Action::Kill => {
                format!("You can kill only {}, so restart one first.", counted(self.most as u64, "replica"))
            }
        })
    }

    pub(super) fn summary(&self, choices: &[Choice]) -> Vec<String> {
        let words = |piece: usize| match self.action {
            Action::Kill => format!("killed {}", self.hosts[piece].0),
            Action::Cut => {
                let (one, other) = self.pairs()[piece];
                format!("cut {}–{}", self.hosts[one].0, self.hosts[other].0)
            }
        };
        self.chosen(choices).into_iter().map(words).collect()
    }

    pub(super) fn commands(&self, choices: &[Choice]) -> Vec<Command> {
        let mut commands = Vec::new();
        for piece in self.chosen(choices) {
            if self.action == Action::Kill {
                commands.extend(self.hosts[piece].1.iter().filter_map(|host| match host {
                    Endpoint::Replica(replica) => Some(Command::CrashReplica(*replica)),
                    _ => None,
                }));
                continue;
            }
            let (one, other) = self.pairs()[piece];
            for from in &self.hosts[one].1 {
                let cut = |to: &Endpoint| Command::CutLink(Link { both: true, ..Link::one_way(*from, *to) });
                commands.extend(self.hosts[other].1.iter().map(cut));
            }
        }
        commands
    }

    /// An open board shows the student's choices, and a closed one shows the world's faults.
    pub(super) fn view(&self, choices: &[Choice], is_open: bool, world: &World) -> FaultsView {
        let toggle = |action: Action, piece: usize, in_world: bool| {
            let (can_flip, place) =
                (is_open && action == self.action, usize::from(self.chosen(choices).contains(&piece)));
            Toggle {
                is_on: if can_flip { place > 0 } else { in_world },
                flip: can_flip.then(|| place_piece(piece, 1 - place)),
            }
        };
        let host = |(index, (name, hosts)): (usize, &(String, Vec<Endpoint>))| {
            let replica =
                if let Endpoint::Replica(id) = hosts[0] { world.replicas().get(id.index()) } else { None };
            let down = toggle(Action::Kill, index, replica.is_some_and(|replica| !replica.is_up()));
            let role =
                replica.and_then(|replica| Some(replica.raft()?.status().role)).filter(|_| !down.is_on);
            let status = match (role, hosts[0]) {
                (Some(Role::Leader), _) => "Leader".to_owned(),
                (Some(Role::Follower), _) => "Follower".to_owned(),
                (Some(Role::Candidate | Role::PreCandidate), _) => "Candidate".to_owned(),
                (None, Endpoint::Node(node)) => {
                    let part = world.agents().get(node.index()).and_then(|agent| agent.running().next());
                    part.map_or_else(|| "Idle".to_owned(), |part| format!("Running job {}", part.job))
                }
                (None, _) => "Down".to_owned(),
            };
            let has_job =
                replica.zip(self.job).is_some_and(|(replica, job)| is_on_disk(replica, &job.to_string()));
            Host { name: name.clone(), status, is_leader: role == Some(Role::Leader), has_job, down }
        };
        let link = |(index, (one, other)): (usize, (usize, usize))| {
            let is_cut = !are_connected(world, self.hosts[one].1[0], self.hosts[other].1[0]);
            ((one, other), toggle(Action::Cut, index, is_cut))
        };
        let used = self.chosen(choices).len();
        FaultsView {
            hosts: self.hosts.iter().enumerate().map(host).collect(),
            links: self.pairs().into_iter().enumerate().map(link).collect(),
            budget: match self.action {
                Action::Cut => format!("{used} of {} used", counted(self.most as u64, "cut")),
                Action::Kill => format!("{} killed", counted(used as u64, "replica")),
            },
        }
    }
}
