//! Turns the settings of a [`RunSpec`] into the parts of a run.

use switchyard_fabric::Hardware;
use switchyard_queues::Queues;
use switchyard_scheduler::Conditions;
use switchyard_workload::LoadScale;

use super::{Group, RunSpec, Setting};
use crate::job_changes::JobChanges;
use crate::mix::Mix;
use crate::{Effect, PolicyStep};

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
    pub fn job_changes(&self) -> JobChanges {
        let mut changes = JobChanges::default();
        self.apply_to_jobs(&mut changes);
        changes
    }

    pub fn apply_to_jobs(&self, changes: &mut JobChanges) {
        for setting in self.given() {
            if let Effect::Jobs(apply) = setting.effect {
                apply(self, changes);
            }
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

    /// Overrides the values that this spec sets, except for the queues and the contents of files.
    pub fn apply_to_conditions(&self, conditions: &mut Conditions) {
        for setting in self.given() {
            if let Effect::Conditions(apply) = setting.effect {
                apply(self, conditions);
            }
        }
    }

    /// # Errors
    /// Names the setting that refers to a missing team, or to a quota that can't be changed.
    pub fn apply_to_queues(&self, queues: &mut Queues) -> Result<(), (&'static Setting, String)> {
        self.given().try_for_each(|setting| match setting.effect {
            Effect::Queues(apply) => apply(self, queues).map_err(|problem| (setting, problem)),
            _ => Ok(()),
        })
    }

    /// The policy settings of one step, as the keys and values of modifiers.
    pub fn policy_modifiers(&self, step: PolicyStep) -> Vec<(String, String)> {
        if step == PolicyStep::Parameter {
            return self.params.clone().unwrap_or_default();
        }
        let settings =
            Setting::all().filter(|setting| matches!(setting.effect, Effect::Policy(own) if own == step));
        settings.filter_map(|setting| Some((setting.key.to_owned(), self.get(setting)?))).collect()
    }

    /// # Errors
    /// When the load is a factor that could just as well be meant as a percentage.
    pub fn check_load(&self) -> Result<(), String> {
        match self.load {
            Some(LoadScale::Times(factor)) if factor > 10.0 && factor <= 200.0 => Err(format!(
                "a load of {factor} could mean {factor} times as many jobs, or a share of the cluster; write {factor}% for \
                 its CPUs, or {factor}%gpu"
            )),
            _ => Ok(()),
        }
    }
}
