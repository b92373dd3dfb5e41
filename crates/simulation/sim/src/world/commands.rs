//! Applies commands to disks, clocks, the network and the control plane.

use switchyard_model::ReplicaId;
use switchyard_raft::RawNode;

use super::{World, find_agent, find_replica};
use crate::cluster_state::OrderError;
use crate::command::Command;
use crate::command_error::CommandError;
use crate::endpoint::Endpoint;
use crate::net::MessageFilter;

impl World {
    /// Carries out a command that breaks or repairs something.
    pub(super) fn apply_fault(&mut self, command: &Command) -> Result<(), CommandError> {
        let context = &mut self.context;
        let now = context.now;
        match command {
            Command::BreakDisk { replica, fault } => {
                find_replica(&mut self.replicas, *replica)?.break_disk(*fault, context);
            }
            Command::MendDisk(id) => {
                let replica = find_replica(&mut self.replicas, *id)?;
                if replica.disk().faults().is_empty() {
                    return Err(CommandError::DiskIsSound(*id));
                }
                replica.mend_disk(context);
            }
            Command::Partition(side) | Command::Mute(side) | Command::HealSide(side) => {
                if side.is_empty() || side.len() == self.replicas.len() + self.agents.len() + 1 {
                    return Err(CommandError::OneSided);
                }
                match command {
                    Command::Partition(_) => context.net.partition(side.clone()),
                    Command::Mute(_) => context.net.mute(side.clone()),
                    _ if !context.net.heal_side(side) => return Err(CommandError::NothingToHeal),
                    _ => {}
                }
            }
            Command::CutLink(link) => context.net.cut(*link),
            Command::HealLink(link) if !context.net.heal_link(*link) => {
                return Err(CommandError::NothingToHeal);
            }
            Command::HealLink(_) => {}
            Command::Topology(topology) => {
                let replicas = self.replicas.len() as u32;
                if replicas < topology.replicas() {
                    return Err(CommandError::TooFewReplicas { needed: topology.replicas(), replicas });
                }
                let leader = self.leader().ok_or(CommandError::NobodyLeads)?.0.id();
                self.context.net.cut_between(topology.cuts(leader, replicas));
            }
            Command::Weather { on, set } => {
                context.net.set_conditions(*on, set).map_err(CommandError::Weather)?;
            }
            Command::Clog { on, lasts } => context.net.clog(*on, now + *lasts),
            Command::Hold(filter) => context.net.hold(*filter, true),
            Command::Pass(filter) => context.net.hold(*filter, false),
            Command::Release(filter) => self.let_go(*filter, false)?,
            Command::Replay(filter) => self.let_go(*filter, true)?,
            Command::Drop(filter) => {
                let gone = context.net.drop_held(*filter);
                gone.iter().for_each(|in_flight| context.lose(in_flight));
                if gone.is_empty() {
                    return Err(CommandError::NothingHeld);
                }
            }
            Command::Heal => {
                let freed = context.net.heal(now).ok_or(CommandError::NothingToHeal)?;
                context.fly(freed);
            }
            Command::SetClock { of, drift_ppm, ahead } => {
                context.clocks.set(*of, *drift_ppm, *ahead, now);
                // The pending lease check was scheduled for the old clock rate.
                if let Endpoint::Node(id) = of {
                    find_agent(&mut self.agents, *id)?.look_at_lease(context);
                }
            }
            Command::Transfer(id) => self.transfer(*id)?,
            Command::Campaign(id) => {
                let replica = find_replica(&mut self.replicas, *id)?;
                if !replica.is_up() {
                    return Err(CommandError::ReplicaIsDown(*id));
                }
                replica.campaign(context);
            }
            Command::BreakRule(rule) if context.broken.has(*rule) => return Err(CommandError::RuleIsBroken),
            Command::MendRule(rule) if !context.broken.has(*rule) => return Err(CommandError::RuleIsKept),
            Command::BreakRule(rule) | Command::MendRule(rule) => {
                context.broken = context.broken.set(*rule, matches!(command, Command::BreakRule(_)));
                context.broken_since.turn(context.checker.highest_applied(), context.broken);
                context.is_compromised = true;
                self.replicas.iter_mut().for_each(|replica| replica.set_broken_rules(context.broken));
            }
            Command::Inject(fault) => self.inject(fault)?,
            Command::Repair(fault) => self.repair(fault)?,
            Command::SetDaemon { daemon, mode } if context.operations.mode(*daemon) == *mode => {
                return Err(OrderError::IsSo.into());
            }
            Command::SetDaemon { daemon, mode } => self.set_daemon(*daemon, *mode),
            Command::ActOnAbsentEvidence(acts) => {
                let before = std::mem::replace(&mut context.operations.acts_on_absent_evidence, *acts);
                if before == *acts {
                    return Err(OrderError::IsSo.into());
                }
            }
            _ => {
                let fault = command.fault();
                debug_assert!(fault.is_some(), "nothing carries out {command:?}");
                if let Some((fault, phase)) = fault {
                    (fault.kind.entry().effect)(self, &fault, phase)?;
                }
            }
        }
        Ok(())
    }

    fn transfer(&mut self, to: ReplicaId) -> Result<(), CommandError> {
        let leader = self.leader().ok_or(CommandError::NobodyLeads)?.0.id();
        let target = find_replica(&mut self.replicas, to)?;
        let peer = target.raft().map(RawNode::id).ok_or(CommandError::CantLead(to))?;
        let leader = find_replica(&mut self.replicas, leader)?;
        if leader.hand_over(peer, &mut self.context) { Ok(()) } else { Err(CommandError::CantLead(to)) }
    }

    fn let_go(&mut self, filter: MessageFilter, keep: bool) -> Result<(), CommandError> {
        let freed = self.context.net.release(filter, keep, self.context.now);
        if freed.is_empty() {
            return Err(CommandError::NothingHeld);
        }
        self.context.fly(freed);
        Ok(())
    }
}
