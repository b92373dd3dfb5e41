//! Policies as users write them, such as `easy+order=shortest`, and the settings that modify a policy.

use std::fmt;
use std::str::FromStr;

use switchyard_queues::Kind;
use switchyard_scheduler::{NamedPolicy, PodPolicy, Policy, SettingError, SettingNote};

use super::{RunSpec, Setting, table, values};
use crate::job_changes::JobChanges;
use crate::{OF_CONF, PolicyStep};

/// The names of the policy that `--scheduler-config` defines.
pub const CONFIGURED_POLICY: [&str; 2] = ["kube-scheduler-own", "K0-own"];

/// The name of a policy, followed by any number of `+KEY=VALUE` modifiers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicySpec {
    pub base: String,
    pub modifiers: Vec<(String, String)>,
}

impl PolicySpec {
    /// A policy without modifiers. The name is checked when the policy is [built](Self::variant).
    pub fn named(name: &str) -> PolicySpec {
        PolicySpec { base: name.to_owned(), modifiers: Vec::new() }
    }

    /// Parses a policy that a scenario may define. The name is checked when the policy is [built](Self::variant).
    ///
    /// # Errors
    /// When a modifier is malformed.
    pub fn with_any_name(text: &str) -> Result<PolicySpec, String> {
        let mut parts = text.split('+').map(str::trim);
        let mut spec = PolicySpec::named(parts.next().unwrap_or_default());
        for part in parts {
            let (key, value) = part.split_once('=').ok_or_else(|| {
                format!(
                    "invalid modifier \"{part}\" in the policy \"{text}\"; expected NAME+KEY=VALUE, such as easy+order=shortest"
                )
            })?;
            spec.modifiers.push((key.trim().to_owned(), value.trim().to_owned()));
        }
        Ok(spec)
    }

    /// Whether it needs the profile of `--scheduler-config`.
    pub fn needs_config(&self) -> bool {
        CONFIGURED_POLICY.contains(&self.base.as_str())
    }

    /// Builds the policy. `defined` is a policy from a `slurm.conf` or a scenario, and `job_changes` is what modifiers such as `limits` change.
    ///
    /// # Errors
    /// When a name is unknown, or a modifier doesn't fit the policy.
    pub fn variant(&self, defined: Option<&Policy>, job_changes: JobChanges) -> Result<Variant, String> {
        let base = if let Some(policy) = defined.filter(|policy| *policy.name == *self.base) {
            policy.clone()
        } else if self.base == OF_CONF {
            defined.cloned().ok_or("the slurm-conf policy requires a slurm.conf (--slurm-conf FILE)")?
        } else {
            let name = if self.needs_config() { "kube-scheduler" } else { &self.base };
            let policy = Policy::named(name).map_err(|_| unknown_policy(name))?;
            Policy { name: self.base.as_str().into(), ..policy }
        };
        let mut variant = Variant::new(base, job_changes);
        for (key, value) in &self.modifiers {
            variant.modify(key, value)?;
        }
        Ok(variant)
    }
}

/// What to type in place of a name that no policy for jobs has.
fn unknown_policy(name: &str) -> String {
    const COMMON: [&str; 6] = ["fcfs", "easy", "slurm", "kueue", "volcano", "kai"];
    if PodPolicy::named(name).is_ok() {
        return format!("{name} is a policy for pods, not jobs; use `switchyard pods --policy {name}`");
    }
    let others = NamedPolicy::all().map(|entry| entry.name).filter(|other| !COMMON.contains(other));
    let (common, others) = (COMMON.join(", "), others.collect::<Vec<_>>().join(", "));
    let advice = if name.to_lowercase().contains("backfill") {
        "use easy for backfill and fcfs for none, or "
    } else {
        ""
    };
    format!("unknown policy \"{name}\"; {advice}choose one of {common}. Less common policies: {others}")
}

impl FromStr for PolicySpec {
    type Err = String;

    fn from_str(text: &str) -> Result<PolicySpec, String> {
        let name = text.split('+').next().unwrap_or_default().trim();
        if name != OF_CONF && !CONFIGURED_POLICY.contains(&name) {
            Policy::named(name).map_err(|_| unknown_policy(name))?;
        }
        PolicySpec::with_any_name(text)
    }
}

impl fmt::Display for PolicySpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.base)?;
        self.modifiers.iter().try_for_each(|(key, value)| write!(f, "+{key}={value}"))
    }
}

/// A policy with all its modifications, and the changes to the jobs that it runs.
#[derive(Clone, Debug)]
pub struct Variant {
    pub policy: Policy,
    pub job_changes: JobChanges,
    /// Whether the user asked for preemption. If the site lists no QOS, each one may then preempt those with lower priority.
    pub grants_preemption: bool,
    /// Sentences about parameters that aren't modeled.
    pub notes: Vec<String>,
    /// The modifiers that change when jobs arrive, such as `+load=0.5`.
    pub arrival_modifiers: String,
    /// The keys that have been set, in lowercase.
    modified: Vec<String>,
}

impl Variant {
    pub const fn new(policy: Policy, job_changes: JobChanges) -> Variant {
        Variant {
            policy,
            job_changes,
            grants_preemption: false,
            notes: Vec::new(),
            arrival_modifiers: String::new(),
            modified: Vec::new(),
        }
    }

    /// Applies the policy settings of each spec.
    ///
    /// The parts of all specs are replaced before any parameter is set, because a parameter needs the part that it belongs to.
    /// The order of the changes shows in the policy's name, which sweep tables store.
    ///
    /// # Errors
    /// When a setting is given twice or doesn't fit the policy.
    pub fn apply(&mut self, specs: &[&RunSpec]) -> Result<(), String> {
        for step in PolicyStep::ALL {
            // The form keeps its weights while the user tries policies that have none.
            if step == PolicyStep::Weight && self.policy.order.multifactor().is_none() {
                continue;
            }
            for (key, value) in specs.iter().flat_map(|spec| spec.policy_modifiers(step)) {
                self.modify_policy(&key, &value)?;
            }
        }
        self.policy = match specs.iter().rev().find_map(|spec| spec.script.clone()) {
            Some(_) if self.policy.textbook().is_some() => {
                return Err(format!(
                    "a script would replace policy {}; use it with fcfs instead",
                    self.policy.name
                ));
            }
            Some(script) => self.policy.clone().with_script(script),
            // A new order removes a script that the policy had.
            None => self.policy.clone().following_hooks(),
        };
        self.policy.check().map_err(|error| error.to_string())
    }

    /// Adds the modifiers that change arrivals to the policy's name, to tell it from a policy without them.
    pub fn name_arrivals(&mut self) {
        self.policy.name = format!("{}{}", self.policy.name, self.arrival_modifiers).into();
    }

    /// Applies one `+KEY=VALUE` modifier.
    fn modify(&mut self, key: &str, value: &str) -> Result<(), String> {
        let of_jobs = [&table::LIMITS, &table::LOAD, &table::SHAKE];
        let Some(setting) = Setting::named(key).filter(|setting| of_jobs.contains(setting)) else {
            return self.modify_policy(key, value);
        };
        self.record(setting.key)?;
        let mut spec = RunSpec::default();
        spec.set(setting, value)?;
        spec.apply_to_jobs(&mut self.job_changes);
        if *setting != table::LIMITS {
            self.arrival_modifiers += &format!("+{}={value}", setting.key);
        }
        Ok(())
    }

    fn modify_policy(&mut self, key: &str, value: &str) -> Result<(), String> {
        self.grants_preemption |= key == "preempt" && matches!(value, "qos" | "partition");
        let (key, value) = as_parameter(key, value);
        self.record(key)?;
        let notes = modify_policy(&mut self.policy, key, value)?;
        self.notes.extend(notes.iter().map(|note| format!("{note}.")));
        Ok(())
    }

    /// Rejects a key that has been set before.
    fn record(&mut self, key: &str) -> Result<(), String> {
        let key = key.to_ascii_lowercase();
        if self.modified.contains(&key) {
            return Err(format!("the parameter {key} is set more than once"));
        }
        self.modified.push(key);
        Ok(())
    }
}

/// The settings for priority weights, each with its name in `slurm.conf`.
static WEIGHTS: [(&Setting, &str); 3] = [
    (&table::WEIGHT_AGE, "PriorityWeightAge"),
    (&table::WEIGHT_FAIRSHARE, "PriorityWeightFairshare"),
    (&table::WEIGHT_SIZE, "PriorityWeightJobSize"),
];

/// Translates the settings that are shorthand for a `slurm.conf` parameter, and returns any other unchanged.
fn as_parameter<'a>(key: &'a str, value: &'a str) -> (&'a str, &'a str) {
    let weight = WEIGHTS.iter().find(|(setting, _)| Setting::named(key) == Some(*setting));
    match (key, value) {
        ("preempt", "qos") => ("PreemptType", "preempt/qos"),
        ("preempt", "partition") => ("PreemptType", "preempt/partition_prio"),
        ("preempt", "none") => ("PreemptType", "preempt/none"),
        _ => (weight.map_or(key, |(_, name)| name), value),
    }
}

/// Replaces one part of a policy, or sets one of its parameters. Returns notes about what isn't modeled.
///
/// # Errors
/// When the key is unknown, the value is invalid, or the policy has no part that the key belongs to.
pub fn modify_policy(policy: &mut Policy, key: &str, value: &str) -> Result<Vec<SettingNote>, String> {
    let (key, value) = as_parameter(key, value);
    let is_fixed = key == "order" || matches!(key, "discipline" | "backfill") && policy.hooks().schedule;
    if is_fixed && policy.textbook().is_some() {
        return Err(format!("the {key} setting doesn't apply to policy {}", policy.name));
    }
    let replaced = match key {
        "order" => policy.clone().with_order(value),
        "discipline" => policy.clone().with_discipline(value),
        "placement" => policy.clone().with_placement(value),
        "script" => return Err("a script is not a modifier; use --script FILE".to_owned()),
        "backfill" if policy.discipline.binds_pods() => {
            let scheduler = policy.discipline.queue_kind().map_or("kube-scheduler", Kind::project);
            return Err(format!("{scheduler} has no backfill to turn on or off"));
        }
        "backfill" if values::switch(value)? => Ok(policy.backfill_on()),
        "backfill" => Ok(policy.backfill_off()),
        "preempt" if value != "never" || !policy.discipline.binds_pods() => {
            return Err(format!("unknown preemption type \"{value}\"; use qos, partition or none"));
        }
        _ => return policy.set(key, value).map_err(|error| error.to_string()),
    };
    *policy = replaced.map_err(|error| error.to_string())?;
    Ok(Vec::new())
}

/// Checks that `name` is an order, a discipline or a placement, as `part` says.
pub(super) fn part_name(part: &str, name: &str) -> Result<String, String> {
    let mut any_policy = Policy::named("fcfs").map_err(|error| error.to_string())?;
    modify_policy(&mut any_policy, part, name).map(|_| name.to_owned())
}

/// Whether any policy has a parameter with this name.
pub(super) fn is_parameter(key: &str) -> bool {
    Policy::named("slurm")
        .is_ok_and(|mut policy| !matches!(policy.set(key, ""), Err(SettingError::Unknown { .. })))
}
