//! Begins and ends the faults of the [catalog](crate::faults), and holds the effects that its entries name.

use std::sync::Arc;

use switchyard_model::{Association, GpuFault, Limits, NodeId, Outcome, ReplicaId, SimDuration};

use super::{World, find_agent, find_replica, node_name};
use crate::agent::Agent;
use crate::cluster_state::OrderError;
use crate::command::Intervention;
use crate::command_error::CommandError;
use crate::context::ScheduledEvent;
use crate::endpoint::Endpoint;
use crate::faults::{Fault, Phase, Target};

/// The maximum number of active faults. Each round of the monitor checks all of them for each job.
const FAULTS_MAX: usize = 256;

impl World {
    /// Schedules hidden faults, which appear in neither [`World::interventions`] nor [`World::events`]. A fault that
    /// can't be applied at its time is skipped.
    pub fn hide(&mut self, faults: &[Intervention]) {
        for fault in faults {
            let place = self.hidden.len() as u32;
            Arc::make_mut(&mut self.hidden).push(fault.command.clone());
            self.context.queue.push_last(fault.at.max(self.now()), ScheduledEvent::Hidden { place });
        }
    }

    /// Whether the world has hidden faults. If so, a view must show no more than an operator could see.
    pub fn has_hidden_faults(&self) -> bool {
        !self.hidden.is_empty()
    }

    pub(super) fn execute_hidden(&mut self, place: u32) {
        let Some(command) = self.hidden.get(place as usize).cloned() else { return };
        // As with a scenario's interventions, the run goes on if the command no longer applies.
        drop(self.execute(&command));
    }

    pub(super) fn check_fault(&self, fault: &Fault) -> Result<(), CommandError> {
        if !fault.can_be_injected() {
            return Err(CommandError::FaultTarget(fault.kind));
        }
        self.check_part(fault)?;
        match &fault.target {
            Target::Job(job) if !self.context.truths.contains_key(job) => {
                Err(OrderError::NoSuchJob(*job).into())
            }
            Target::Account(account) if self.jobs.iter().all(|job| job.spec.account != *account) => {
                Err(CommandError::NoSuchAccount(Arc::clone(account)))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn inject(&mut self, fault: &Fault) -> Result<(), CommandError> {
        if let Target::Job(job) = fault.target
            && self.cluster_state().has_ended(job)
        {
            return Err(OrderError::HasEnded(job).into());
        }
        if self.active_twin(fault).is_some() {
            return Err(CommandError::FaultStands);
        }
        if self.all_faults().active().len() == FAULTS_MAX {
            return Err(CommandError::TooManyFaults { limit: FAULTS_MAX });
        }
        self.context.operations.faults.begin(fault.clone(), self.context.now);
        self.follow_fault(fault, Phase::Begin)?;
        self.fail_jobs_on_bad_memory();
        Ok(())
    }

    pub(super) fn repair(&mut self, fault: &Fault) -> Result<(), CommandError> {
        let fault = &self.active_twin(fault).ok_or(CommandError::NoSuchFault)?.clone();
        self.context.operations.faults.end(self.context.now, &|other| other == fault);
        self.follow_fault(fault, Phase::End)
    }

    fn follow_fault(&mut self, fault: &Fault, phase: Phase) -> Result<(), CommandError> {
        self.start_monitor();
        (fault.kind.entry().effect)(self, fault, phase)
    }

    /// Rebuilds the site with the job limits that active faults impose. Limits come from the accounting
    /// database, so they bypass the log.
    pub(crate) fn set_job_limits(&mut self) -> Result<(), CommandError> {
        let context = &mut self.context;
        let mut site =
            Arc::clone(context.given_site.get_or_insert_with(|| Arc::clone(&context.environment.site)));
        for outage in context.operations.faults.active() {
            let Target::Account(account) = &outage.fault.target else { continue };
            let all = &mut Arc::make_mut(&mut site).associations;
            let place = all
                .iter()
                .position(|one| one.account == *account && one.user.is_none())
                .unwrap_or_else(|| {
                    let (account, limits) = (Arc::clone(account), Limits::default());
                    all.push(Association { account, user: None, parent: None, shares: 1, limits });
                    all.len() - 1
                });
            all[place].limits.jobs = Some(1);
        }
        context.environment.site = site;
        for leader in self.replicas.iter_mut().filter_map(|replica| replica.controller_mut()) {
            leader.site_changed(context);
        }
        Ok(())
    }

    pub(super) fn fail_jobs_on_bad_memory(&mut self) {
        let faults = self.all_faults().active().iter().map(|outage| &outage.fault);
        let mut failing = Vec::new();
        for fault in faults.filter(|fault| fault.kind.fails_jobs()) {
            let agent = fault.target.node().and_then(|node| self.agents.get(node.index()));
            let jobs = agent
                .into_iter()
                .flat_map(Agent::running)
                .filter_map(|part| self.cluster_state().job(part.job));
            failing.extend(
                jobs.filter(|job| fault.concerns(job.spec.id, &job.placement)).map(|job| job.spec.id),
            );
        }
        for job in failing {
            if self.agents.iter().any(|agent| agent.running().any(|part| part.job == job)) {
                self.count_as_wasted(job);
            }
            self.agents.iter_mut().for_each(|agent| agent.end_job(job, Outcome::Failed, &mut self.context));
        }
    }

    /// The replicas, and then the nodes.
    pub fn hosts(&self) -> impl Iterator<Item = Endpoint> {
        let replicas = (0..self.replicas.len() as u32).map(|id| Endpoint::Replica(ReplicaId(id)));
        replicas.chain((0..self.agents.len() as u32).map(|id| Endpoint::Node(NodeId(id))))
    }

    pub(crate) fn set_power(&mut self, fault: &Fault, phase: Phase) -> Result<(), CommandError> {
        match phase {
            Phase::Begin => self.crash(fault.target.host()),
            Phase::End => self.boot(fault.target.host()),
        }
    }

    pub(crate) fn is_host_down(&self, fault: &Fault) -> bool {
        match fault.target.host() {
            Endpoint::Replica(id) => self.replicas.get(id.index()).is_some_and(|replica| !replica.is_up()),
            Endpoint::Node(id) => self.agents.get(id.index()).is_some_and(|agent| !agent.is_up()),
            Endpoint::Login => false,
        }
    }

    pub(super) fn crash(&mut self, host: Endpoint) -> Result<(), CommandError> {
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
                let ends =
                    |fault: &Fault| fault.target.node() == Some(id) && fault.kind.entry().ends_with_power;
                self.context.operations.faults.end(self.context.now, &ends);
            }
            Endpoint::Login => {}
        }
        // Release the events that queued up during a pause. Their process no longer exists.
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
                self.end_failure(id);
            }
            Endpoint::Login => {}
        }
        Ok(())
    }

    pub(super) fn crash_if_up(&mut self, host: Endpoint) {
        match self.crash(host) {
            Ok(()) | Err(CommandError::ReplicaIsDown(_) | CommandError::NodeIsDown(_)) => {}
            Err(error) => debug_assert!(false, "{host:?} didn't crash: {error}"),
        }
    }

    /// Boots a host, unless it is already up, is a spare or has no power.
    pub(super) fn boot_if_able(&mut self, host: Endpoint) {
        use CommandError::{IsSpare, NoPower, NodeIsUp, ReplicaIsUp};
        match self.boot(host) {
            Ok(()) | Err(ReplicaIsUp(_) | NodeIsUp(_) | IsSpare(_) | NoPower { .. }) => {}
            Err(error) => debug_assert!(false, "{host:?} didn't boot: {error}"),
        }
    }

    pub(crate) fn gpu_state(&self, fault: &Fault) -> Option<GpuFault> {
        let Target::Gpu(node, gpu) = fault.target else { return None };
        self.agents.get(node.index())?.gpus().of(gpu)
    }

    /// Puts a GPU into a broken state, or resets it.
    pub(crate) fn set_gpu(
        &mut self,
        fault: &Fault,
        phase: Phase,
        state: GpuFault,
    ) -> Result<(), CommandError> {
        let Target::Gpu(node, gpu) = fault.target else { return Err(CommandError::FaultTarget(fault.kind)) };
        let agent = find_agent(&mut self.agents, node)?;
        if !agent.is_up() {
            return Err(CommandError::GpuHasNoPower(node_name(&self.context.fleet, node)));
        }
        match (agent.gpus().of(gpu), phase) {
            (Some(GpuFault::OffBus), _) => return Err(CommandError::GpuIsOffBus),
            (Some(current), Phase::Begin) if current == state => return Err(CommandError::GpuIsBroken),
            (Some(GpuFault::Unavailable), Phase::End) => return Err(CommandError::GpuIsUnavailable),
            (None, Phase::End) => return Err(CommandError::GpuIsSound),
            (_, Phase::Begin) => agent.break_gpu(gpu, state, &mut self.context),
            (_, Phase::End) => agent.reset_gpu(gpu, &mut self.context),
        }
        Ok(())
    }

    pub(crate) fn set_leaf(&mut self, fault: &Fault, phase: Phase) -> Result<(), CommandError> {
        let Target::Rack(rack) = fault.target else { return Err(CommandError::FaultTarget(fault.kind)) };
        let changed = self.context.net.set_leaf(rack, phase == Phase::End);
        require_change(changed, phase, CommandError::IsOut, CommandError::IsNotOut)
    }

    /// All hosts on a power feed go down together, and boot together.
    pub(crate) fn set_feed(&mut self, fault: &Fault, phase: Phase) -> Result<(), CommandError> {
        let Target::Feed(feed) = fault.target else { return Err(CommandError::FaultTarget(fault.kind)) };
        let dark = &mut self.context.dark_feeds;
        let changed = if phase == Phase::Begin { dark.insert(feed) } else { dark.remove(&feed) };
        require_change(changed, phase, CommandError::IsOut, CommandError::IsNotOut)?;
        for host in Vec::from_iter(self.hosts()) {
            let awaits_repair = matches!(host, Endpoint::Node(node) if self.node_failure(node).is_some());
            if self.context.net.hosts().feed(host) == Some(feed) && !awaits_repair {
                // A host that was already down boots with the rest.
                if phase == Phase::Begin { self.crash_if_up(host) } else { self.boot_if_able(host) }
            }
        }
        Ok(())
    }

    pub(crate) fn set_database_frozen(&mut self, phase: Phase) -> Result<(), CommandError> {
        let changed = self.context.accounting.set_frozen(phase == Phase::Begin);
        require_change(changed, phase, CommandError::DatabaseIsFrozen, CommandError::DatabaseRuns)
    }

    pub(crate) fn set_accounting_down(&mut self, phase: Phase) -> Result<(), CommandError> {
        let changed = self.context.accounting.set_down(phase == Phase::Begin);
        require_change(changed, phase, CommandError::AccountingIsDown, CommandError::AccountingIsUp)
    }

    pub(crate) fn set_storage_read_only(&mut self, phase: Phase) -> Result<(), CommandError> {
        let read_only = phase == Phase::Begin;
        let changed = std::mem::replace(&mut self.context.storage_is_read_only, read_only) != read_only;
        require_change(changed, phase, CommandError::StorageIsReadOnly, CommandError::StorageIsWritable)
    }

    pub(crate) fn set_paused(&mut self, fault: &Fault, phase: Phase) -> Result<(), CommandError> {
        match phase {
            Phase::Begin => self.pause(fault.target.host()),
            Phase::End => self.resume(fault.target.host()),
        }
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

    /// Resumes a paused process. It catches up on elapsed time before it handles queued events.
    fn resume(&mut self, host: Endpoint) -> Result<(), CommandError> {
        let waited = self.context.paused.get(&host).ok_or(CommandError::NothingToResume)?;
        let missed =
            waited.iter().find_map(|(at, what)| matches!(what, ScheduledEvent::Tick { .. }).then_some(*at));
        if let (Endpoint::Replica(id), Some(since)) = (host, missed) {
            let late: SimDuration = self.context.now.since(since);
            find_replica(&mut self.replicas, id)?.catch_up_ticks(late, &mut self.context);
        }
        self.context.wake(host);
        Ok(())
    }
}

/// Refuses a command that found the fault already `active`, or already `repaired`.
fn require_change(
    changed: bool,
    phase: Phase,
    active: CommandError,
    repaired: CommandError,
) -> Result<(), CommandError> {
    match phase {
        _ if changed => Ok(()),
        Phase::Begin => Err(active),
        Phase::End => Err(repaired),
    }
}
