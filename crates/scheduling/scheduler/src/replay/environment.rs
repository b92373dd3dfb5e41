//! The part of the replay loop that applies [`Conditions`]: failures, repairs, spares, checkpoints and speeds.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_fabric::{Effect, Fabric, Part};
use switchyard_model::{
    CollectTree, FailureCause, FailureSource, GpuSet, Job, JobId, NodeEvent, NodeId, Outcome, Placement,
    Profile, Progress, Reliability, SharedSort, SimDuration, SimTime, SparePool, Tier,
};

use super::driver::{Driver, Live};
use super::overrun::Planned;
use super::{Conditions, PartFault, ReplayError, Stopped};
use crate::ClusterError;
use crate::metrics::{AttemptUsage, GoodputTally, Resource};

/// The state of the hardware during a replay under [`Conditions`].
#[derive(Debug)]
pub(super) struct Environment {
    pub(super) reliability: Reliability,
    /// The jobs whose speed depends on the fabric.
    profiles: BTreeMap<JobId, Profile>,
    pub(super) fabric: Option<Fabric>,
    pub(super) failures: FailureSource,
    pub(super) spares: SparePool,
    /// The nodes that are under repair.
    pub(super) down: BTreeSet<NodeId>,
    /// The part faults that are still to come, with the next one last.
    pub(super) part_faults: Vec<PartFault>,
    /// The GPUs (or CPUs) that are out of service: on failed nodes, on spares, or unusable because of a failed hardware
    /// component.
    pub(super) out_of_service: u64,
    /// The topology tier that each running job spans, for jobs with a communication profile.
    tiers: BTreeMap<JobId, Tier>,
    /// The goodput totals of the attempts that have ended.
    pub(super) tally: GoodputTally,
    pub(super) until: SimTime,
    pub(super) stopped: Option<Stopped>,
    /// The cached result of `job_awaiting_repair`, with the number of job starts and submissions for which it is valid.
    pub(super) awaits_repair: Option<(usize, Option<JobId>)>,
    /// When a node or hardware component last failed, or entered or left service.
    pub(super) changed_at: SimTime,
}

impl Environment {
    /// Registers a starting attempt with the network model, and returns its initial progress.
    pub(super) fn start(
        &mut self,
        planned: &Planned,
        attempt: u32,
        placement: &Placement,
        tier: impl FnOnce() -> Tier,
        now: SimTime,
    ) -> Progress {
        if let Some(fabric) = &mut self.fabric {
            let profile = self.profiles.get(&planned.spec.id).copied();
            fabric.start(&planned.spec, profile, placement);
            if profile.is_some() {
                self.tiers.insert(planned.spec.id, tier());
            }
        }
        self.reliability.progress(
            now,
            planned.work(),
            planned.checkpoint,
            attempt > 1 && !planned.is_suspended,
        )
    }

    /// The time of the next failure or repair of a node or hardware component.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        self.failures.next_at().into_iter().chain(self.part_faults.last().map(|fault| fault.at)).min()
    }
}

impl Driver {
    /// Applies `conditions` to a replay in which nothing has happened yet.
    pub(super) fn set_conditions(
        &mut self,
        jobs: &[Job],
        conditions: &Conditions,
    ) -> Result<(), ReplayError> {
        let Conditions {
            hardware,
            profiles,
            reliability,
            seed,
            part_faults,
            until,
            queues,
            aborts_on_nic_failure,
            services: _,
        } = conditions;
        self.set_queues(Arc::clone(queues), *seed)?;
        let fleet = Arc::clone(self.cluster.fleet());
        let nodes = fleet.nodes().len() as u32;
        reliability.validate(nodes)?;
        let fabric = hardware.as_ref().map(|hardware| Fabric::new(hardware, &fleet)).transpose()?;
        let fabric = fabric.map(|fabric| fabric.with_nic_failover(!aborts_on_nic_failure));
        if fabric.is_none() && !part_faults.is_empty() {
            return Err(ReplayError::PartFaultsWithoutHardware);
        }
        let mut part_faults = part_faults.clone();
        part_faults.shared_sort_by_key(|fault| fault.at);
        part_faults.reverse();
        for job in &mut self.jobs {
            job.spec = reliability.planned(self.cluster.site(), Arc::clone(&job.spec));
            job.limits_work = true;
        }
        let spares = SparePool::new(nodes, reliability.spares);
        let standby: Vec<NodeId> = spares.standby().collect();
        let training = jobs.iter().filter(|job| !self.is_model_replica(job.spec.id));
        self.environment = Some(Box::new(Environment {
            reliability: reliability.clone(),
            profiles: training.filter_map(|job| Some((job.spec.id, profiles.of(job)?))).collect_tree(),
            fabric,
            failures: FailureSource::new(reliability, *seed, nodes),
            spares,
            down: BTreeSet::new(),
            part_faults,
            out_of_service: 0,
            tiers: BTreeMap::new(),
            tally: GoodputTally::default(),
            until: until.unwrap_or(SimTime::MAX),
            stopped: None,
            awaits_repair: None,
            changed_at: SimTime::ZERO,
        }));
        standby.into_iter().for_each(|spare| self.set_in_service(spare, false));
        Ok(())
    }

    /// Applies the failures and repairs that are due: first those of nodes, then those of parts.
    pub(super) fn change_hardware(&mut self) -> Result<(), ReplayError> {
        let now = self.now;
        while let Some(environment) = &mut self.environment
            && let Some(event) = environment.failures.pop(now)
        {
            if let NodeEvent::Failed { node, cause, .. } = event {
                environment.tally.node_failures += 1;
                environment.down.insert(node);
                self.update_spares(node);
                self.jobs_on(node).into_iter().try_for_each(|job| self.interrupt(job, cause))?;
                self.set_in_service(node, false);
            } else if let NodeEvent::Repaired { node } = event {
                environment.down.remove(&node);
                if !self.cluster.broken(node).is_empty() {
                    // It can't become a spare, but its other GPUs can take jobs.
                    self.set_in_service(node, true);
                }
                self.update_spares(node);
            }
        }
        while let Some(environment) = &mut self.environment
            && let Some(fabric) = &mut environment.fabric
            && let Some(fault) = environment.part_faults.pop_if(|fault| fault.at <= now)
        {
            fabric.set_health(fault.part, fault.health)?;
            let nodes = self.cluster.fleet().nodes().iter();
            let unusable: Vec<(NodeId, GpuSet)> =
                nodes.map(|node| (node.id, fabric.unusable(node.id))).collect();
            self.follow_fabric()?;
            for (node, gpus) in unusable {
                self.change_node(node, |driver| driver.cluster.set_broken(node, gpus));
                self.update_spares(node);
            }
        }
        Ok(())
    }

    /// Applies the job speed changes and aborts that the network model reports. Returns whether a job was aborted.
    pub(super) fn follow_fabric(&mut self) -> Result<bool, ReplayError> {
        let mut has_aborted = false;
        while let Some(environment) = &mut self.environment
            && let Some((job, effect)) = environment.fabric.as_mut().and_then(Fabric::next_change)
        {
            if let Effect::Abort(part) = effect {
                self.interrupt(job, abort_cause(part))?;
                has_aborted = true;
            } else if let Effect::Rate(rate) = effect {
                self.set_rate(job, rate, self.now);
            }
        }
        Ok(has_aborted)
    }

    fn jobs_on(&self, node: NodeId) -> Vec<JobId> {
        let there = self.cluster.running().filter(|running| running.placement.share_of(node).is_some());
        let mut jobs: Vec<JobId> = there.map(|running| running.spec.id).collect();
        jobs.shared_sort();
        jobs
    }

    pub(super) fn set_in_service(&mut self, node: NodeId, available: bool) {
        self.change_node(node, |driver| driver.cluster.set_available(node, available));
    }

    /// Applies `change` to a node, and updates the count of out-of-service GPUs or CPUs.
    fn change_node(&mut self, node: NodeId, change: impl FnOnce(&mut Driver)) {
        let before = self.out_of_service_on(node);
        change(self);
        let after = self.out_of_service_on(node);
        if let Some(environment) = &mut self.environment {
            environment.out_of_service = environment.out_of_service + after - before;
            environment.changed_at = self.now;
        }
    }

    fn out_of_service_on(&self, node: NodeId) -> u64 {
        if self.cluster.is_in_service(node) {
            return u64::from(self.cluster.broken(node).len());
        }
        let resource = Resource::main(&self.cluster.capacity());
        self.cluster.fleet().node(node).map_or(0, |node| resource.amount(&node.capacity))
    }

    /// A failure ends a job's attempt now. The job returns to its place in the queue, unless it must not be requeued.
    fn interrupt(&mut self, job: JobId, cause: FailureCause) -> Result<(), ReplayError> {
        let now = self.now;
        let (Some(&live), Some(running)) = (self.live.get(&job), self.cluster.running_job(job)) else {
            return Err(self.impossible(ClusterError::NotRunning { job }));
        };
        let (attempt, start, is_requeued) = (running.attempt, running.start, !running.spec.terms.no_requeue);
        // Detect an earlier preemption by a custom scheduler, which resets the job's submit time.
        let takes_turns = self.policy().hooks().schedule && running.submitted > running.spec.submit;
        self.stirred = now;
        if let Some(span) = self.spans.get_mut(live.span) {
            span.end = now;
            if live.preempted.is_some() {
                // The job was already being preempted, so the failure only shortens its grace time.
                return self.release(job, live);
            }
            span.outcome = Outcome::NodeFail;
        }
        let saved = self.close_attempt(job, live, cause, is_requeued);
        self.live.remove(&job);
        self.progress.remove(&job);
        if !is_requeued {
            if let Some((_, ended)) = self.turns.get_mut(&job) {
                *ended = Some(now);
            }
            return self
                .cluster
                .finish(job, Outcome::NodeFail)
                .map(drop)
                .map_err(|source| self.impossible(source));
        }
        if let Some(planned) = self.index.get(&job).and_then(|&place| self.jobs.get_mut(place)) {
            (planned.checkpoint, planned.interrupted_at, planned.is_suspended) = (saved, now, false);
        }
        if !self.is_model_replica(job) {
            self.check_pace(job, attempt);
        }
        self.cluster.requeue(job).map_err(|source| self.impossible(source))?;
        self.cluster.add_attained(job, now.since(start));
        if takes_turns {
            self.cluster.set_saved(job, saved);
        }
        Ok(())
    }

    /// Removes an ending attempt from the network model, and adds it to the goodput totals. Returns the job's saved work.
    pub(super) fn close_attempt(
        &mut self,
        job: JobId,
        live: Live,
        cause: FailureCause,
        is_requeued: bool,
    ) -> SimDuration {
        let outcome = self.spans.get(live.span).map(|span| span.outcome);
        let is_training = !self.is_model_replica(job);
        let (Some((usage, saved)), Some(environment)) =
            (self.usage(job, live, outcome), &mut self.environment)
        else {
            return live.checkpoint;
        };
        if is_training {
            environment.tally.add(&AttemptUsage { cause, is_requeued, ..usage });
        }
        environment.tiers.remove(&job);
        if let Some(fabric) = &mut environment.fabric {
            fabric.end(job);
        }
        saved
    }

    /// An attempt's resource usage so far, and its job's saved work. `None` if the replay has no `Conditions`.
    pub(super) fn usage(
        &self,
        job: JobId,
        live: Live,
        outcome: Option<Outcome>,
    ) -> Option<(AttemptUsage, SimDuration)> {
        let (environment, now) = (self.environment.as_ref()?, self.now);
        let (progress, span) = (self.progress.get(&job)?, self.spans.get(live.span)?);
        let units = Resource::main(&self.cluster.capacity()).amount(&span.placement.total());
        let saved = progress.saved_by(now).max(live.checkpoint);
        let usage = match outcome {
            Some(Outcome::Preempted) => AttemptUsage::keeping(units, progress, now, outcome, saved),
            _ => AttemptUsage::new(units, progress, now, outcome),
        };
        Some((AttemptUsage { tier: environment.tiers.get(&job).copied(), ..usage }, saved))
    }
}

/// The cause under which an interruption by a failed `part` is counted.
pub const fn abort_cause(part: Part) -> FailureCause {
    match part {
        Part::Gpu(..) => FailureCause::Gpu,
        Part::NvSwitch(..) | Part::NvLink(..) => FailureCause::NvLink,
        Part::Nic(..) => FailureCause::Nic,
        Part::Leaf(_) | Part::Spine(_) => FailureCause::Network,
    }
}
