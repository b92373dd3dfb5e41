//! Replays the failure after the answer, with nothing hidden, while the picture follows it from hop to hop.

use switchyard_actions::operations::Failure;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_incident::Component::{self, *};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::World;

use super::{Finding, Investigation, Replay, clue};
use crate::lab::Effect;

/// The replay starts this long before the fault.
const LEAD_IN: SimDuration = SimDuration::from_secs(3);
/// Each hop is on screen for about this many seconds.
const SECS_PER_HOP: f64 = 2.5;

impl Investigation {
    /// Starts the run again, with its faults in the open.
    pub(super) fn restart(&self) -> Vec<Effect> {
        // Otherwise the healthy cluster would answer a command that still hangs in the terminal.
        let clear = Effect::Send(Intent::Enter("clear".into()));
        vec![clear, Effect::Start(Box::new(RunSource::incident(&self.case, false)))]
    }

    /// The chain of services that the debrief shows, if the failure traveled along one. Its choice gives the cause away.
    pub(super) fn chain(&self) -> Option<Failure> {
        match self.case.incident.cause() {
            _ if !self.is_answered() => None,
            Unknown => None,
            SharedStorage | Database | Slurmdbd | Slurmctld => Some(Failure::Storage),
            _ => self.case.faults().iter().find_map(|fault| Some(Failure::of(&fault.command)?.0)),
        }
    }

    /// Ends a step's playback.
    pub(super) fn stop(&mut self) -> Vec<Effect> {
        self.replay = Replay::There;
        vec![Effect::Play { speed: 1.0, until: SimTime::MAX }, Effect::Pause]
    }

    /// Plays each hop until the next one begins, and the last one until the report.
    pub(super) fn update_replay(&mut self, page: &World) -> Vec<Effect> {
        let from = SimTime::ZERO + self.case.fault_at().since(SimTime::ZERO + LEAD_IN);
        if page.has_hidden_faults() || self.replay == Replay::Wanted && page.now() > from {
            return self.restart();
        }
        if page.now() < from {
            self.replay = Replay::Wanted;
            return vec![Effect::Hurry(from)];
        }
        if page.now() >= self.case.reported_at() {
            self.look_at_hop(0, page);
            return self.stop();
        }
        let chain = &self.case.incident.chain;
        let hop = chain.iter().rposition(|hop| self.case.fault_at() + hop.at <= page.now()).unwrap_or(0);
        if std::mem::replace(&mut self.replay, Replay::Playing(hop)) == Replay::Playing(hop) {
            return Vec::new();
        }
        let next = chain.iter().find(|next| next.at > chain[hop].at);
        let until = next.map_or(self.case.reported_at(), |next| self.case.fault_at() + next.at);
        self.look_at_hop(hop, page);
        vec![Effect::Play { speed: (until.since(page.now()).as_secs_f64() / SECS_PER_HOP).ceil(), until }]
    }

    /// Turns the picture to the hop's clue, or to its component if it has none.
    fn look_at_hop(&mut self, hop: usize, page: &World) {
        self.look_at(match self.findings[hop] {
            Finding::Found(clue) | Finding::Overlooked(clue) | Finding::NotChecked(clue) => {
                self.notebook.clues[clue].thing
            }
            Finding::NotVisible | Finding::Reported => {
                self.thing_of(self.case.incident.chain[hop].component, page)
            }
        });
    }

    /// What stands for a component in the scene. If the cause is unknown, pointing at anything new would blame it.
    pub(super) fn thing_of(&self, component: Component, world: &World) -> Option<Thing> {
        match component {
            _ if self.case.incident.cause() == Unknown => self.start.subjects.first().copied(),
            SharedStorage | StateDirectory => Some(Thing::Storage),
            Database | Slurmdbd => Some(Thing::Accounting),
            Slurmctld => clue::controller(world),
            Scheduler | Configuration => Some(Thing::Signal),
            Slurmd | GpuDevice | GpuDriver | Fabric => Some(Thing::Node(self.case.target.node)),
            Network | Unknown => None,
        }
    }
}
