//! Turns the settings of a [`RunSpec`] into the parts of a run.

use switchyard_fabric::Hardware;
use switchyard_model::{Reliability, Service, SimTime};
use switchyard_queues::Queues;
use switchyard_scheduler::Conditions;
use switchyard_workload::LoadScale;

use super::{Group, RunSpec, Setting};
use crate::job_changes::JobChanges;
use crate::mix::Mix;
use crate::quotas::{set_borrowing, set_quota, team_names};

impl RunSpec {
    pub fn hardware(&self) -> Option<&Hardware> {
        self.hardware.as_ref()?.as_ref()
    }

    pub fn has_any(&self, group: Group) -> bool {
        Setting::all().any(|setting| setting.group == group && self.has(setting))
    }

    /// Whether it sets a failure rate, even one of zero, or a fault trace.
    pub const fn sets_failures(&self) -> bool {
        self.failure_rate.is_some() || self.fault_trace.is_some()
    }

    /// Whether it sets anything about hardware, failures, checkpoints or services. Results then include goodput.
    pub fn sets_conditions(&self) -> bool {
        self.hardware.is_some()
            || self.profiles.is_some()
            || self.has_any(Group::Failures)
            || self.services.is_some()
    }

    /// The changes to make to the jobs before they run.
    pub fn form(&self) -> JobChanges {
        JobChanges {
            load: self.load,
            shake: self.shake,
            scale: false,
            limits: self.limits.unwrap_or_default(),
            speedup: self.speedup.as_ref().and_then(|speedup| speedup.on(self.hardware())),
        }
    }

    /// The workload mix at its default load. [`Mix::take_load`] applies the `load` setting.
    pub fn mix(&self) -> Option<Mix> {
        let default = Mix::new(self.mix?);
        Some(Mix {
            run_nodes: self.run_nodes,
            run_days: self.run_days.unwrap_or(default.run_days),
            ..default
        })
    }

    /// Overrides the values that this spec sets. The caller reads the fault trace, if there is one.
    pub fn apply_to_reliability(&self, reliability: &mut Reliability) {
        if self.sets_failures() {
            reliability.failure_rate = self.failure_rate.unwrap_or(0.0);
            reliability.fault_trace.clear();
        }
        reliability.repair = self.repair.unwrap_or(reliability.repair);
        reliability.spares = self.spares.unwrap_or(reliability.spares);
        reliability.checkpoint = self.checkpoint.unwrap_or(reliability.checkpoint);
        reliability.checkpoint_write = self.checkpoint_write.unwrap_or(reliability.checkpoint_write);
        reliability.restart = self.restart.unwrap_or(reliability.restart);
        if let Some(lemons) = self.lemons {
            reliability.lemon_share = lemons.share;
            reliability.lemon_factor = lemons.factor.unwrap_or(reliability.lemon_factor);
        }
    }

    /// Overrides the values that this spec sets, except for the queues.
    pub fn apply_to_conditions(&self, conditions: &mut Conditions) {
        if let Some(hardware) = &self.hardware {
            conditions.hardware.clone_from(hardware);
        }
        if let Some(profiles) = &self.profiles {
            conditions.profiles.clone_from(profiles);
        }
        self.apply_to_reliability(&mut conditions.reliability);
        conditions.seed = self.failure_seed.unwrap_or(conditions.seed);
        conditions.until = self.stop_after.map(|length| SimTime::ZERO + length).or(conditions.until);
        self.apply_to_services(&mut conditions.services);
    }

    /// Adds the services, or changes those with the same names. The caller reads their demand files.
    pub fn apply_to_services(&self, services: &mut Vec<Service>) {
        for edit in self.services.iter().flatten() {
            // The fields were checked when they were set, so only a service beyond the limit can fail. It is left out.
            drop(Service::edit(services, edit));
        }
    }

    /// Adds the teams, or changes the queues with their names if there are any queues already. Then applies the quotas,
    /// borrowing limits and reclaim. The caller reads the queue files.
    ///
    /// # Errors
    /// Names the setting that refers to a missing team, or to a quota that can't be changed.
    pub fn apply_to_queues(&self, queues: &mut Queues) -> Result<(), (&'static Setting, String)> {
        use super::table::{BORROW, QUOTA, TEAM};
        let has_queues = !team_names(queues).is_empty();
        for team in self.teams.iter().flatten() {
            if has_queues {
                set_quota(queues, &team.name, team.quota)
                    .and_then(|()| set_borrowing(queues, &team.name, team.borrow))
                    .map_err(|problem| (&TEAM, problem))?;
            } else {
                queues.teams.push(team.clone());
            }
        }
        for (team, quota) in self.quotas.iter().flatten() {
            set_quota(queues, team, *quota).map_err(|problem| (&QUOTA, problem))?;
        }
        for (team, limit) in self.borrowing.iter().flatten() {
            set_borrowing(queues, team, *limit).map_err(|problem| (&BORROW, problem))?;
        }
        queues.reclaim = self.reclaim.or(queues.reclaim);
        queues.grace_secs = self.grace.map(|grace| grace.as_secs_f64() as u32).or(queues.grace_secs);
        Ok(())
    }

    /// A warning if the load is a valid factor, but was probably meant as a percentage.
    pub fn load_warning(&self) -> Option<String> {
        let LoadScale::Times(factor) = self.load? else { return None };
        (factor >= 10.0).then(|| {
            format!(
                "A load of {factor} makes jobs arrive {factor} times as fast. For a share of the cluster, use {factor}% (of its \
                 CPUs) or {factor}%gpu."
            )
        })
    }
}
