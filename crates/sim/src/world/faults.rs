//! Fault injection: applies commands to hosts, processes and the network.

use switchyard_model::{GpuFault, NodeId, ReplicaId, SimDuration};
use switchyard_raft::RawNode;

use super::{World, find_agent, find_replica, node_name};
use crate::cluster_state::OrderError;
use crate::command::{Command, CommandError};
use crate::context::ScheduledEvent;
use crate::endpoint::Endpoint;
use crate::net::MessageFilter;
use crate::operations::Fault;

impl World {
    /// Carries out a command that breaks or mends something.
    pub(super) fn disturb(&mut self, command: &Command) -> Result<(), CommandError> {
        let context = &mut self.context;
        let now = context.now;
        match command {
            Command::CrashReplica(id) => self.crash(Endpoint::Replica(*id)),
            Command::RestartReplica(id) => self.boot(Endpoint::Replica(*id)),
            Command::BreakDisk { replica, fault } => {
                find_replica(&mut self.replicas, *replica)?.break_disk(*fault, context);
                Ok(())
            }
            Command::MendDisk(id) => {
                let replica = find_replica(&mut self.replicas, *id)?;
                if replica.disk().faults().is_empty() {
                    return Err(CommandError::DiskIsSound(*id));
                }
                replica.mend_disk(context);
                Ok(())
            }
            Command::CrashNode(id) => self.crash(Endpoint::Node(*id)),
            Command::RestartNode(id) => self.boot(Endpoint::Node(*id)),
            Command::BreakGpu { node, gpu, fault } => self.set_gpu(*node, *gpu, Some(*fault)),
            Command::ResetGpu { node, gpu } => self.set_gpu(*node, *gpu, None),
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
                Ok(())
            }
            Command::CutLink(link) => {
                context.net.cut(*link);
                Ok(())
            }
            Command::HealLink(link) if !context.net.heal_link(*link) => Err(CommandError::NothingToHeal),
            Command::HealLink(_) => Ok(()),
            Command::Topology(topology) => {
                let replicas = self.replicas.len() as u32;
                if replicas < topology.replicas() {
                    return Err(CommandError::TooFewReplicas { needed: topology.replicas(), replicas });
                }
                let leader = self.leader().ok_or(CommandError::NobodyLeads)?.0.id();
                let context = &mut self.context;
                context.net.cut_between(topology.cuts(leader, replicas));
                Ok(())
            }
            Command::Weather { on, set } => {
                context.net.set_conditions(*on, set).map_err(CommandError::Weather)
            }
            Command::Clog { on, lasts } => {
                context.net.clog(*on, now + *lasts);
                Ok(())
            }
            Command::Hold(filter) => {
                context.net.hold(*filter, true);
                Ok(())
            }
            Command::Pass(filter) => {
                context.net.hold(*filter, false);
                Ok(())
            }
            Command::Release(filter) => self.let_go(*filter, false),
            Command::Replay(filter) => self.let_go(*filter, true),
            Command::Drop(filter) => {
                let gone = context.net.drop_held(*filter);
                gone.iter().for_each(|in_flight| context.lose(in_flight));
                if gone.is_empty() { Err(CommandError::NothingHeld) } else { Ok(()) }
            }
            Command::Heal => {
                let freed = context.net.heal(now).ok_or(CommandError::NothingToHeal)?;
                context.fly(freed);
                Ok(())
            }
            Command::FailLeaf(rack) | Command::RestoreLeaf(rack) => {
                let fails = matches!(command, Command::FailLeaf(_));
                if rack.0 >= context.net.hosts().racks() {
                    return Err(CommandError::NoSuchRack { rack: *rack, racks: context.net.hosts().racks() });
                }
                match context.net.set_leaf(*rack, !fails) {
                    true => Ok(()),
                    false if fails => Err(CommandError::IsOut),
                    false => Err(CommandError::IsNotOut),
                }
            }
            Command::FailFeed(feed) => self.set_feed(*feed, false),
            Command::RestoreFeed(feed) => self.set_feed(*feed, true),
            Command::Pause(host) => self.pause(*host),
            Command::Resume(host) => self.resume(*host),
            Command::SetClock { of, drift_ppm, ahead } => {
                context.clocks.set(*of, *drift_ppm, *ahead, now);
                // The check that is pending was meant for another pace.
                if let Endpoint::Node(id) = of {
                    find_agent(&mut self.agents, *id)?.look_at_lease(context);
                }
                Ok(())
            }
            Command::FreezeDatabase if context.accounting.set_frozen(true) => Ok(()),
            Command::FreezeDatabase => Err(CommandError::DatabaseIsFrozen),
            Command::ThawDatabase if context.accounting.set_frozen(false) => Ok(()),
            Command::ThawDatabase => Err(CommandError::DatabaseRuns),
            Command::CrashAccounting if context.accounting.set_down(true) => Ok(()),
            Command::CrashAccounting => Err(CommandError::AccountingIsDown),
            Command::RestartAccounting if context.accounting.set_down(false) => Ok(()),
            Command::RestartAccounting => Err(CommandError::AccountingIsUp),
            Command::MakeStorageReadOnly | Command::MakeStorageWritable => {
                let read_only = *command == Command::MakeStorageReadOnly;
                match std::mem::replace(&mut context.storage_is_read_only, read_only) == read_only {
                    false => Ok(()),
                    true if read_only => Err(CommandError::StorageIsReadOnly),
                    true => Err(CommandError::StorageIsWritable),
                }
            }
            Command::Transfer(id) => self.transfer(*id),
            Command::Campaign(id) => {
                let replica = find_replica(&mut self.replicas, *id)?;
                if !replica.is_up() {
                    return Err(CommandError::ReplicaIsDown(*id));
                }
                replica.campaign(context);
                Ok(())
            }
            Command::BreakRule(rule) if context.broken.has(*rule) => Err(CommandError::RuleIsBroken),
            Command::MendRule(rule) if !context.broken.has(*rule) => Err(CommandError::RuleIsKept),
            Command::BreakRule(rule) | Command::MendRule(rule) => {
                context.broken = context.broken.set(*rule, matches!(command, Command::BreakRule(_)));
                context.broken_since.turn(context.checker.highest_applied(), context.broken);
                self.replicas.iter_mut().for_each(|replica| replica.set_broken_rules(context.broken));
                Ok(())
            }
            Command::Inject(fault) => self.inject(fault),
            Command::Repair(fault) => self.repair(fault),
            Command::SetDaemon { daemon, mode } if context.operations.mode(*daemon) == *mode => {
                Err(OrderError::IsSo.into())
            }
            Command::SetDaemon { daemon, mode } => {
                self.set_daemon(*daemon, *mode);
                Ok(())
            }
            Command::ActOnAbsentEvidence(acts) => {
                let before = std::mem::replace(&mut context.operations.acts_on_absent_evidence, *acts);
                if before == *acts { Err(OrderError::IsSo.into()) } else { Ok(()) }
            }
            Command::Ask { .. }
            | Command::SetBackfill(_)
            | Command::SetPolicy(_)
            | Command::Order(_)
            | Command::Drain { .. }
            | Command::SetLimits(_)
            | Command::Submit { .. } => Ok(()),
        }
    }

    fn transfer(&mut self, to: ReplicaId) -> Result<(), CommandError> {
        let leader = self.leader().ok_or(CommandError::NobodyLeads)?.0.id();
        let target = find_replica(&mut self.replicas, to)?;
        let peer = target.raft().map(RawNode::id).ok_or(CommandError::CantLead(to))?;
        let leader = find_replica(&mut self.replicas, leader)?;
        if leader.hand_over(peer, &mut self.context) { Ok(()) } else { Err(CommandError::CantLead(to)) }
    }

    fn crash(&mut self, host: Endpoint) -> Result<(), CommandError> {
        match host {
            Endpoint::Replica(id) => {
                let replica = find_replica(&mut self.replicas, id)?;
                if !replica.is_up() {
                    return Err(CommandError::ReplicaIsDown(id));
                }
                replica.crash(&mut self.context);
            }
            Endpoint::Node(id) => {
                let agent = find_agent(&mut self.agents, id)?;
                if !agent.is_up() {
                    return Err(CommandError::NodeIsDown(node_name(&self.context.fleet, id)));
                }
                agent.crash(&mut self.context);
                let ends = |fault: &Fault| fault.node == Some(id) && fault.kind.ends_with_power();
                self.context.operations.end(self.context.now, &ends);
            }
            Endpoint::Login => {}
        }
        // What waited for a process that is gone finds nobody.
        self.context.wake(host);
        Ok(())
    }

    pub(super) fn boot(&mut self, host: Endpoint) -> Result<(), CommandError> {
        let context = &mut self.context;
        if let Some(feed) = context.net.hosts().feed(host).filter(|feed| context.dark_feeds.contains(feed)) {
            return Err(CommandError::NoPower { feed });
        }
        match host {
            Endpoint::Replica(id) => {
                let replica = find_replica(&mut self.replicas, id)?;
                if replica.is_up() {
                    return Err(CommandError::ReplicaIsUp(id));
                }
                if replica.is_spare() {
                    return Err(CommandError::IsSpare(id));
                }
                replica.start(context);
            }
            Endpoint::Node(id) => {
                let agent = find_agent(&mut self.agents, id)?;
                if agent.is_up() {
                    return Err(CommandError::NodeIsUp(node_name(&context.fleet, id)));
                }
                agent.restart(context);
            }
            Endpoint::Login => {}
        }
        Ok(())
    }

    /// A GPU breaks, or is reset.
    fn set_gpu(&mut self, node: NodeId, gpu: u32, fault: Option<GpuFault>) -> Result<(), CommandError> {
        let agent = find_agent(&mut self.agents, node)?;
        if !agent.is_up() {
            return Err(CommandError::GpuHasNoPower(node_name(&self.context.fleet, node)));
        }
        match (agent.gpus().of(gpu), fault) {
            (Some(GpuFault::OffBus), _) => return Err(CommandError::GpuIsOffBus),
            (Some(GpuFault::MemoryError), Some(GpuFault::MemoryError)) => {
                return Err(CommandError::GpuIsBroken);
            }
            (None, None) => return Err(CommandError::GpuIsSound),
            (_, Some(fault)) => agent.break_gpu(gpu, fault, &mut self.context),
            (_, None) => agent.reset_gpu(gpu, &mut self.context),
        }
        Ok(())
    }

    /// All hosts on a power feed go down together, and boot together.
    fn set_feed(&mut self, feed: u32, on: bool) -> Result<(), CommandError> {
        let hosts = self.context.net.hosts();
        if feed >= hosts.feeds() {
            return Err(CommandError::NoSuchFeed { feed, feeds: hosts.feeds() });
        }
        let replicas = (0..self.replicas.len() as u32).map(|id| Endpoint::Replica(ReplicaId(id)));
        let nodes = (0..self.agents.len() as u32).map(|id| Endpoint::Node(NodeId(id)));
        let fed: Vec<_> = replicas.chain(nodes).filter(|host| hosts.feed(*host) == Some(feed)).collect();
        let dark = &mut self.context.dark_feeds;
        match on {
            true if !dark.remove(&feed) => return Err(CommandError::IsNotOut),
            false if !dark.insert(feed) => return Err(CommandError::IsOut),
            _ => {}
        }
        for host in fed {
            // Some were down before, by themselves; those boot with the rest.
            drop(if on { self.boot(host) } else { self.crash(host) });
        }
        Ok(())
    }

    fn let_go(&mut self, filter: MessageFilter, keep: bool) -> Result<(), CommandError> {
        let freed = self.context.net.release(filter, keep, self.context.now);
        if freed.is_empty() {
            return Err(CommandError::NothingHeld);
        }
        self.context.fly(freed);
        Ok(())
    }

    fn pause(&mut self, host: Endpoint) -> Result<(), CommandError> {
        let runs = match host {
            Endpoint::Replica(id) => find_replica(&mut self.replicas, id)?.is_up(),
            Endpoint::Node(id) => find_agent(&mut self.agents, id)?.is_up(),
            Endpoint::Login => false,
        };
        if !runs || self.context.paused.contains_key(&host) {
            return Err(CommandError::NothingToPause);
        }
        self.context.paused.insert(host, Vec::new());
        Ok(())
    }

    /// The process goes on: first it learns how much time has passed, then it sees what came meanwhile.
    fn resume(&mut self, host: Endpoint) -> Result<(), CommandError> {
        let waited = self.context.paused.get(&host).ok_or(CommandError::NothingToResume)?;
        let missed =
            waited.iter().find_map(|(at, what)| matches!(what, ScheduledEvent::Tick { .. }).then_some(*at));
        if let (Endpoint::Replica(id), Some(since)) = (host, missed) {
            let late: SimDuration = self.context.now.since(since);
            find_replica(&mut self.replicas, id)?.make_up_for(late, &mut self.context);
        }
        self.context.wake(host);
        Ok(())
    }
}
