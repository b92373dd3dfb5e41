//! The policy that a cluster's `slurm.conf` describes.

use switchyard_model::{PreemptMode, SimDuration};

use super::{SettingError, SettingNote, items, preempt};
use crate::{
    Discipline, Multifactor, Order, PlacementRule, PlanOn, Policy, Preempt, PreemptSetting, SlurmParams,
};

/// Builds a policy from the settings of a `slurm.conf`, which can be given in any order.
///
/// Anything that isn't set has Slurm's default: multifactor priority with zero weights (order of arrival), main passes
/// and backfill cycles, and no preemption. Backfill chooses nodes [as Slurm does](PlanOn::WillRun), to match the real
/// cluster.
#[derive(Clone, Debug)]
pub struct SlurmSettings {
    priority: Multifactor,
    /// `PriorityUsageResetPeriod`, if it is given.
    reset: Option<String>,
    /// Whether `PriorityType` is `priority/basic`.
    basic: bool,
    params: SlurmParams,
    /// Whether `SchedulerType` is `sched/builtin`.
    builtin: bool,
    preempt_type: String,
    mode: PreemptSetting,
    /// Whether `PreemptMode` is `SUSPEND`. If so, only jobs whose partition or QOS has a mode of its own are preempted.
    suspends: bool,
    rules: Preempt,
}

impl Default for SlurmSettings {
    fn default() -> Self {
        SlurmSettings {
            priority: Multifactor::slurm(),
            reset: None,
            basic: false,
            params: SlurmParams::default(),
            builtin: false,
            preempt_type: "preempt/none".to_owned(),
            mode: PreemptSetting::default(),
            suspends: false,
            rules: Preempt::default(),
        }
    }
}

impl SlurmSettings {
    /// Applies one setting. The key is case-insensitive. Problems that Slurm would only warn about are returned as
    /// notes.
    ///
    /// # Errors
    /// When the key isn't a scheduler setting, or the value is invalid.
    pub fn set(&mut self, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        let lower = value.trim().to_ascii_lowercase();
        let wrong = |key, expected| SettingError::Value { key, expected, found: value.to_owned() };
        match key.to_ascii_lowercase().as_str() {
            "prioritytype" => {
                self.basic = match lower.as_str() {
                    "priority/basic" | "basic" => true,
                    "priority/multifactor" | "multifactor" => false,
                    _ => return Err(wrong("PriorityType", "priority/basic or priority/multifactor")),
                };
            }
            "schedulertype" => {
                self.builtin = match lower.as_str() {
                    "sched/builtin" | "builtin" => true,
                    "sched/backfill" | "backfill" => false,
                    _ => return Err(wrong("SchedulerType", "sched/backfill or sched/builtin")),
                };
            }
            "schedulerparameters" => return Ok(self.set_parameters(value)),
            "preempttype" => value.clone_into(&mut self.preempt_type),
            "preemptmode" => return self.set_mode(value),
            "priorityusageresetperiod" => {
                self.reset = Some(lower);
                return self.priority.set_parameter(key, value);
            }
            "preemptexempttime" if lower == "none" => {}
            _ if preempt::is_ours(key) => return preempt::set(&mut self.rules, key, value),
            _ => return self.priority.set_parameter(key, value),
        }
        Ok(Vec::new())
    }

    fn set_mode(&mut self, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        let suspends = |word: &&str| ["SUSPEND", "ON"].contains(&word.trim().to_ascii_uppercase().as_str());
        let (suspend, rest): (Vec<&str>, Vec<&str>) = value.split(',').partition(suspends);
        (self.mode, self.suspends) = (rest.join(",").parse()?, !suspend.is_empty());
        // `SUSPEND` isn't modeled, so `REQUEUE` stands in for it while `PreemptType` is validated.
        if self.suspends && self.mode.base.replace(PreemptMode::Requeue).is_some() {
            let expected = "one of OFF, CANCEL, REQUEUE or SUSPEND";
            return Err(SettingError::Value { key: "PreemptMode", expected, found: value.to_owned() });
        }
        let words =
            [self.suspends.then_some("SUSPEND"), self.mode.gang.then_some("GANG")].into_iter().flatten();
        Ok(words
            .map(|word| SettingNote::NotModelled { key: "PreemptMode", value: word.to_owned() })
            .collect())
    }

    /// Sets `SchedulerParameters`, which also contains some preemption parameters.
    fn set_parameters(&mut self, list: &str) -> Vec<SettingNote> {
        let is_preemption = |item: &&str| preempt::is_ours(item.split('=').next().unwrap_or(item).trim());
        let mut notes = preempt::set_all(&mut self.rules, items(list).filter(is_preemption));
        let rest: Vec<&str> = items(list).filter(|item| !is_preemption(item)).collect();
        let (params, problems) = SlurmParams::parse(&rest.join(","));
        self.params = params;
        notes.extend(problems.into_iter().map(SettingNote::Scheduler));
        notes
    }

    /// Builds the policy, which is named `slurm`.
    ///
    /// # Errors
    /// When settings conflict.
    pub fn policy(self) -> Result<Policy, SettingError> {
        let mut priority = self.priority;
        // Slurm lets usage grow forever if NONE is spelled out (`read_config.c`).
        if priority.half_life.is_zero() && self.reset.as_deref() == Some("none") {
            priority.half_life = SimDuration::MAX;
        }
        if self.basic {
            priority.weights = Default::default();
            priority.options_mut().tres.clear();
        }
        let bf_interval = if self.builtin { -1 } else { self.params.bf_interval };
        let configured = Preempt::configured(&self.preempt_type, &self.mode)?;
        let rules = self.rules;
        let policy = Policy {
            name: "slurm".into(),
            order: Order::Multifactor(priority),
            discipline: Discipline::Slurm(SlurmParams {
                bf_interval,
                plan_on: PlanOn::WillRun,
                ..self.params
            }),
            placement: PlacementRule::FirstFit,
            preempt: configured.map(|fresh| Preempt {
                by: fresh.by,
                mode: if self.suspends { PreemptMode::Off } else { fresh.mode },
                within: fresh.within,
                priority: fresh.priority,
                ..rules
            }),
        };
        policy.check()?;
        Ok(policy)
    }
}
