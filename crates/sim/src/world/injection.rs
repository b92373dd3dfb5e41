//! Begins and ends the faults of [`operations`](crate::operations), in the open or hidden.

use std::sync::Arc;

use switchyard_model::{Association, Limits, Outcome};

use super::World;
use crate::agent::Agent;
use crate::cluster_state::{JobState, OrderError};
use crate::command::{CommandError, Intervention};
use crate::context::ScheduledEvent;
use crate::operations::{Fault, FaultKind};

/// Each round of the monitor goes through all of them for each job.
const FAULTS_MAX: usize = 256;

impl World {
    /// Plans faults that are no part of the story: neither [`World::interventions`] nor [`World::events`] tells of them. One that
    /// can't be carried out at its time is left out.
    pub fn hide(&mut self, faults: &[Intervention]) {
        for fault in faults {
            let place = self.hidden.len() as u32;
            Arc::make_mut(&mut self.hidden).push(fault.command.clone());
            self.context.queue.push_last(fault.at.max(self.now()), ScheduledEvent::Hidden { place });
        }
    }

    /// Whether it has hidden faults, so that whoever shows it must not show more than an operator could see.
    pub fn has_hidden_faults(&self) -> bool {
        !self.hidden.is_empty()
    }

    pub(super) fn carry_out_hidden(&mut self, place: u32) {
        let Some(command) = self.hidden.get(place as usize).cloned() else { return };
        drop(self.execute(&command));
    }

    pub(super) fn check_fault(&self, fault: &Fault) -> Result<(), CommandError> {
        if !fault.has_its_targets() {
            return Err(CommandError::FaultTarget(fault.kind));
        }
        if let Some(job) = fault.job.filter(|job| !self.context.truths.contains_key(job)) {
            return Err(OrderError::NoSuchJob(job).into());
        }
        match &fault.account {
            Some(account) if self.jobs.iter().all(|job| job.spec.account != *account) => {
                Err(CommandError::Workload(format!("no job uses account \"{account}\"")))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn inject(&mut self, fault: &Fault) -> Result<(), CommandError> {
        let has_ended = |job: &_| {
            self.cluster_state().job(*job).is_some_and(|job| matches!(job.state, JobState::Finished(_)))
        };
        if let Some(job) = fault.job.filter(has_ended) {
            return Err(OrderError::HasEnded(job).into());
        }
        if self.operations().has(fault) {
            return Err(CommandError::FaultStands);
        }
        if self.operations().active().len() == FAULTS_MAX {
            return Err(CommandError::Workload(format!(
                "at most {FAULTS_MAX} faults can be active at once; repair some first"
            )));
        }
        self.context.operations.begin(fault.clone(), self.context.now);
        self.follow_fault(fault);
        self.fail_jobs_on_bad_memory();
        Ok(())
    }

    pub(super) fn repair(&mut self, fault: &Fault) -> Result<(), CommandError> {
        if !self.operations().has(fault) {
            return Err(CommandError::NoSuchFault);
        }
        self.context.operations.end(self.context.now, &|other| other == fault);
        self.follow_fault(fault);
        Ok(())
    }

    fn follow_fault(&mut self, fault: &Fault) {
        self.start_monitor();
        if fault.kind == FaultKind::JobLimit {
            self.set_job_limits();
        }
    }

    /// The site as it was given, with the limits of the faults. Limits come from the accounting, not through the log.
    fn set_job_limits(&mut self) {
        let context = &mut self.context;
        let mut site =
            Arc::clone(self.given_site.get_or_insert_with(|| Arc::clone(&context.environment.site)));
        for account in context.operations.active().iter().filter_map(|outage| outage.fault.account.as_ref()) {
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
    }

    pub(super) fn fail_jobs_on_bad_memory(&mut self) {
        let faults = self.operations().active().iter().map(|outage| &outage.fault);
        let mut failing = Vec::new();
        for fault in faults.filter(|fault| fault.kind == FaultKind::GpuEcc) {
            let agent = fault.node.and_then(|node| self.agents.get(node.index()));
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
}
