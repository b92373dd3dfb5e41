//! Changes a policy from text. Components are chosen by name, and parameters are spelled as in `slurm.conf(5)`.

mod conf;
mod note;
mod parts;
mod pods;
mod preempt;
mod priority;
mod priority_options;
#[cfg(test)]
mod tests;

use thiserror::Error;

use crate::{
    Discipline, Multifactor, Order, ParamProblem, PlacementRule, PlanOn, Policy, Preempt, PreemptError,
    PreemptSettingError, PriorityError, SlurmParams,
};

pub use conf::SlurmSettings;
pub use note::SettingNote;
pub use parts::PartError;

/// Why a parameter can't be set.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SettingError {
    /// An unknown parameter.
    #[error("unknown parameter \"{key}\"; check its spelling in slurm.conf(5)")]
    Unknown {
        /// The key that was given.
        key: String,
    },
    /// The parameter belongs to a component that the policy doesn't have.
    #[error("{key} is a parameter of {part}, which policy {policy} does not use; choose {remedy}")]
    NoPart {
        /// The parameter.
        key: String,
        /// The component that the parameter belongs to.
        part: &'static str,
        /// The policy's name.
        policy: String,
        /// What to choose instead.
        remedy: &'static str,
    },
    /// The value is invalid.
    #[error("{key} must be {expected}; found \"{found}\"")]
    Value {
        /// The parameter.
        key: &'static str,
        /// A description of the valid values.
        expected: &'static str,
        /// The value that was given.
        found: String,
    },
    /// The value isn't an integer in the allowed range.
    #[error("{key} must be an integer from {least} to {most}{}; found \"{found}\"", if *.off { ", or -1 to disable it" } else { "" })]
    Number {
        /// The parameter.
        key: &'static str,
        /// The minimum.
        least: i64,
        /// The maximum.
        most: i64,
        /// Whether -1 is allowed as well.
        off: bool,
        /// The value that was given.
        found: String,
    },
    /// The policy sets an order, placement or preemption, which a Kubernetes scheduler would ignore.
    #[error(
        "policy {policy} does its own ordering and placement, and decides itself whether to preempt; remove the order, placement and preempt settings"
    )]
    KubernetesParts {
        /// The policy's name.
        policy: String,
    },
    /// A Kubernetes scheduler was given a custom scheduler.
    #[error(
        "policy {policy} does its own ordering and placement, so it can't run your scheduler; use fcfs, easy, conservative or slurm"
    )]
    KubernetesScript {
        /// The policy's name.
        policy: String,
    },
    /// The priority settings are invalid.
    #[error(transparent)]
    Priority(#[from] PriorityError),
    /// The preemption settings are invalid.
    #[error(transparent)]
    Preempt(#[from] PreemptError),
    /// The `PreemptMode` value is invalid.
    #[error(transparent)]
    PreemptMode(#[from] PreemptSettingError),
}

/// The flag parameters and their accepted values. Only `bf_licenses` can also be turned off.
const FLAGS: [(&str, &[&str]); 3] = [
    ("bf_licenses", &["", "1", "yes", "true", "0", "no", "false"]),
    ("preempt_youngest_first", &["", "1", "yes", "true"]),
    ("preempt_strict_order", &["", "1", "yes", "true"]),
];

impl Policy {
    /// Sets one parameter from text, and records the change in the policy's name. The keys are those of `slurm.conf(5)`
    /// and its `SchedulerParameters`, and are case-insensitive.
    ///
    /// An invalid number is an error here, whereas a [`slurm.conf`](SlurmSettings) falls back to the default. Settings
    /// that have no effect are returned as notes.
    ///
    /// # Errors
    /// When the parameter is unknown, belongs to a component that the policy doesn't have, or has an invalid value.
    pub fn set(&mut self, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        let notes = self.set_quietly(key, value)?;
        self.name = format!("{}+{key}={value}", self.name).into();
        Ok(notes)
    }

    fn set_quietly(&mut self, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        if let Some((key, says)) = FLAGS.iter().find(|(flag, _)| flag.eq_ignore_ascii_case(key))
            && !says.contains(&value.trim().to_ascii_lowercase().as_str())
        {
            let expected = "written without a value, because it is a flag";
            return Err(SettingError::Value { key, expected, found: value.to_owned() });
        }
        if self.set_for_textbook(key, value)? || self.set_for_pods(key, value)? {
            return Ok(Vec::new());
        }
        if priority_options::is_ours(key) {
            let Some(mut rules) = self.order.multifactor().cloned() else {
                return Err(self.no_part(key, "multifactor priority", "the multifactor order"));
            };
            let notes = rules.set_parameter(key, value)?;
            *self.order.built_in_mut() = Order::Multifactor(rules);
            return Ok(notes);
        }
        if preempt::is_ours(key) {
            return self.set_preempt(key, value);
        }
        if key.eq_ignore_ascii_case(PlanOn::KEY) {
            let Discipline::Slurm(params) = &mut self.discipline else {
                return Err(self.no_part(key, "Slurm's schedulers", "the slurm discipline"));
            };
            params.plan_on = plan_on(value)?;
            return Ok(Vec::new());
        }
        if let Err(ParamProblem::Unknown { .. }) = SlurmParams::default().set(key, value) {
            return Err(SettingError::Unknown { key: key.to_owned() });
        }
        let Discipline::Slurm(params) = &mut self.discipline else {
            return Err(self.no_part(key, "Slurm's schedulers", "the slurm discipline"));
        };
        exact(value, &SlurmParams::default().set(key, ""))?;
        preempt::note(key, params.set(key, value))
    }

    /// Returns whether the key is a parameter of a textbook policy.
    fn set_for_textbook(&mut self, key: &str, value: &str) -> Result<bool, SettingError> {
        let key = &*key.to_ascii_lowercase();
        let (part, remedy) = match key {
            "quantum" => ("round robin", "the rr policy"),
            "first" | "preemptive" => ("priority scheduling", "the priority policy"),
            _ => return Ok(false),
        };
        let changed = self.textbook().map_or(Ok(None), |textbook| textbook.with(key, value.trim()))?;
        self.replace_textbook(changed.ok_or_else(|| self.no_part(key, part, remedy))?);
        Ok(true)
    }

    fn set_preempt(&mut self, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
        if self.discipline.slurm_params().is_none() {
            return Err(self.no_part(key, "Slurm preemption", "the slurm discipline"));
        }
        if key.eq_ignore_ascii_case("PreemptType") {
            self.preempt = preempt::of_type(value, self.preempt.take())?;
            return Ok(Vec::new());
        }
        match &mut self.preempt {
            Some(rules) => {
                let is_list = key.eq_ignore_ascii_case("PreemptParameters");
                for item in value.split(',').filter(|_| is_list) {
                    let (key, value) = item.split_once('=').unwrap_or((item, ""));
                    exact(value, &Preempt::default().set(key, ""))?;
                }
                exact(value, &Preempt::default().set(key, ""))?;
                preempt::set(rules, key, value)
            }
            None => Err(self.no_part(key, "preemption", "preemption by qos or partition")),
        }
    }

    fn no_part(&self, key: &str, part: &'static str, remedy: &'static str) -> SettingError {
        SettingError::NoPart { key: key.to_owned(), part, policy: self.name.to_string(), remedy }
    }

    /// Checks that the policy's parameters are consistent.
    ///
    /// # Errors
    /// When the priority settings are invalid, or a Kubernetes policy is given an order, placement or preemption.
    pub fn check(&self) -> Result<(), SettingError> {
        if self.discipline.binds_pods() && self.order.custom().is_some() {
            return Err(SettingError::KubernetesScript { policy: self.name.to_string() });
        }
        let has_parts =
            self.order != Order::Fifo || self.placement != PlacementRule::FirstFit || self.preempt.is_some();
        if self.discipline.binds_pods() && has_parts {
            return Err(SettingError::KubernetesParts { policy: self.name.to_string() });
        }
        match self.order.multifactor().map(Multifactor::check) {
            Some(Err(PriorityError::NeverForgets)) if self.follows_calendar() => Ok(()),
            Some(checked) => Ok(checked?),
            None => Ok(()),
        }
    }
}

/// Rejects a numeric parameter's value unless it is an integer in range. `none` is the result of setting an
/// empty value, which reveals the range.
fn exact(value: &str, none: &Result<(), ParamProblem>) -> Result<(), SettingError> {
    let &Err(ParamProblem::OutOfRange { key, least, most, off, .. }) = none else { return Ok(()) };
    let fits = |n: &i64| (least..=most).contains(n) || (off && *n == -1);
    match value.trim().parse::<i64>().ok().filter(fits) {
        Some(_) => Ok(()),
        None => Err(SettingError::Number { key, least, most, off, found: value.to_owned() }),
    }
}

fn plan_on(value: &str) -> Result<PlanOn, SettingError> {
    let known = PlanOn::ALL.into_iter().find(|(name, _)| *name == value.trim());
    known.map(|(_, plan_on)| plan_on).ok_or_else(|| SettingError::Value {
        key: PlanOn::KEY,
        expected: "will_run, first_free or lowest",
        found: value.to_owned(),
    })
}

/// The items of a comma-separated list, without empty ones.
fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|item| !item.is_empty())
}
