//! The settings of the New cluster form, and how links and kept runs store them.
//!
//! The settings table parses and prints every value. This adapter adds what belongs to the stored format: its key
//! names and the limits that keep a run small enough for a browser.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_fabric::Hardware;
use switchyard_model::{CollectTree, Reliability, Repair, SimDuration};
use switchyard_queues::Team;
use switchyard_scheduler::Conditions;
use switchyard_workload::LoadScale;
use switchyard_workload::generate::MOST_NODES;

use crate::mix::{Mix, MixKind};
use crate::{Defaults, FrontEnd, PolicySpec, RunSpec, Setting, duration, table, values};

/// The nodes that trained Llama 3, with eight GPUs each.
pub const LLAMA3_NODES: u32 = 2_048;
pub const MOST_TEAMS: usize = 50;
/// The size of a cluster that no file describes.
pub const DEFAULT_NODES: u32 = 32;
/// The seed of the built-in scenes, chosen so that the queue reacts within seconds when backfill is turned off.
pub const FIRST_SEED: u64 = 56;

const MAX_DURATION: SimDuration = SimDuration::from_secs(365 * 86_400);

/// A cluster, its workload and its failures. A setting without a value is left to the visitor's files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "BTreeMap<String, String>", try_from = "BTreeMap<String, String>")]
pub struct ClusterPlan {
    pub spec: RunSpec,
}

impl Default for ClusterPlan {
    fn default() -> Self {
        ClusterPlan { spec: Defaults::LinkV1.spec() }
    }
}

/// The name of a setting in links, kept runs and the form's intents.
pub fn stored_key(setting: &Setting) -> String {
    match setting.key {
        "mix" => "workload".to_owned(),
        "team" => "teams".to_owned(),
        key => key.replace('-', "_"),
    }
}

impl ClusterPlan {
    /// The small cluster with the research mix, from which the other scenes start.
    pub fn small_cluster() -> Self {
        ClusterPlan { spec: Defaults::NewVisit.spec() }
    }

    /// What a visit without a link gets. Its queue is level, so that any change in it is the visitor's doing.
    pub fn opening() -> Self {
        Self::small_cluster_with(&[(&table::MIX, MixKind::Level.name())])
    }

    /// The GPU count and the failure rate of Llama 3's training (arXiv 2407.21783). The rest is assumed.
    pub fn llama3() -> Self {
        let mut plan = Self::small_cluster();
        let spec = &mut plan.spec;
        (spec.nodes, spec.failure_rate) = (Some(LLAMA3_NODES), Some(Reliability::LLAMA3_RATE));
        // The mix has a limited number of small jobs. Over a few days, there are enough of them to form a queue.
        (spec.mix, spec.run_nodes, spec.run_days) = (Some(MixKind::Training), Some(1_792), Some(3));
        (spec.load, spec.restart) = (Some(LoadScale::GpuPercent(100.0)), Some(SimDuration::from_secs(600)));
        (spec.checkpoint, spec.spares) = (Some(Some(SimDuration::from_secs(1_800))), Some(16));
        plan
    }

    /// A service that needs most of the cluster by day, and lends it to training at night.
    pub fn inference() -> Self {
        Self::small_cluster_with(&[
            (&table::POLICY, "volcano"),
            (&table::TEAM, "chat=160,training=96"),
            (&table::RECLAIM, "on"),
            (&table::GRACE, "20min"),
            (&table::CHECKPOINT, "30min"),
            (&table::SERVICE, "chat:gpus=8,min=4,max=20,load=25min,demand=day"),
            (&table::PRICE, "3"),
        ])
    }

    /// Three teams that borrow each other's idle GPUs under Kueue.
    pub fn quotas() -> Self {
        Self::small_cluster_with(&[
            (&table::POLICY, "kueue"),
            (&table::TEAM, "vision=96,language=96,climate=64"),
        ])
    }

    fn small_cluster_with(settings: &[(&'static Setting, &str)]) -> Self {
        let mut plan = Self::small_cluster();
        for (setting, text) in settings {
            let result = plan.set(setting, text);
            debug_assert!(result.is_ok(), "{result:?}");
        }
        plan
    }

    /// The hardware model. Without it, a job runs at the same speed wherever it is placed.
    pub fn hardware(&self) -> Option<&Hardware> {
        self.spec.hardware()
    }

    pub fn seed(&self) -> u64 {
        self.spec.seed.unwrap_or(FIRST_SEED)
    }

    pub fn teams(&self) -> &[Team] {
        self.spec.teams.as_deref().unwrap_or_default()
    }

    /// The workload mix, at the plan's load.
    pub fn mix(&self) -> Mix {
        let mix = self.spec.mix().unwrap_or(Mix::new(MixKind::Research));
        match self.spec.load {
            Some(LoadScale::GpuPercent(percent)) => Mix { load: percent as u32, ..mix },
            _ => mix,
        }
    }

    /// Sets the GPU load of the mix. A load that equals the mix's default follows the mix when another one is chosen.
    pub fn set_load(&mut self, percent: u32) {
        let is_default = percent == Mix::new(self.mix().kind).load;
        self.spec.load = (!is_default).then_some(LoadScale::GpuPercent(percent.into()));
    }

    pub fn reliability(&self) -> Reliability {
        let mut conditions = Conditions::default();
        self.spec.apply_to_conditions(&mut conditions);
        conditions.reliability
    }

    /// Chooses a policy, or leaves it to the files, and drops the changes that were made to the previous one.
    pub fn replace_policy(&mut self, policy: Option<PolicySpec>) {
        self.spec.policy = policy;
        for setting in [
            &table::ORDER,
            &table::DISCIPLINE,
            &table::PLACEMENT,
            &table::BACKFILL,
            &table::PREEMPT,
            &table::PARAM,
            &table::SCRIPT,
        ] {
            self.spec.clear(setting);
        }
    }

    /// A setting as [`set`](Self::set) reads it. It is empty if the plan leaves it open.
    pub fn get(&self, setting: &Setting) -> String {
        if *setting == table::LOAD {
            return self.mix().load.to_string();
        }
        self.spec.get(setting).unwrap_or_default()
    }

    /// Parses a setting's value. Empty text clears a setting that has no default.
    ///
    /// # Errors
    /// Says what to enter instead. The plan is unchanged.
    pub fn set(&mut self, setting: &Setting, text: &str) -> Result<(), String> {
        setting.check_support(FrontEnd::Page)?;
        // Errors in a script give line numbers, so its first lines must stay.
        let text = if *setting == table::SCRIPT { text.trim_end() } else { text.trim() };
        let mut changed = self.clone();
        if *setting == table::LOAD {
            // The stored format only has GPU loads, and writes them without a unit.
            let percent = text.trim_end_matches("gpu").trim_end_matches('%');
            changed.set_load(values::whole(percent, Mix::LOADS.0, Mix::LOADS.1)?);
        } else if text.is_empty() && !Self::default().spec.has(setting) {
            changed.spec.clear(setting);
        } else {
            changed.spec.set(setting, text)?;
        }
        changed.normalize();
        changed.check_limits()?;
        *self = changed;
        Ok(())
    }

    /// Gives equal plans equal values, and rounds the durations that the stored format keeps in whole seconds.
    fn normalize(&mut self) {
        self.set_load(self.mix().load);
        let spec = &mut self.spec;
        spec.teams.take_if(|teams| teams.is_empty());
        for time in durations(spec) {
            *time = duration::whole_seconds(*time);
        }
    }

    fn check_limits(&mut self) -> Result<(), String> {
        let spec = &mut self.spec;
        for (count, min) in [(spec.nodes, 1), (spec.run_nodes, 1), (spec.spares, 0)] {
            count.map(|count| values::whole(&count.to_string(), min, MOST_NODES)).transpose()?;
        }
        let problem = if spec.cpus.max(spec.gpus).is_some_and(|count| count > 1_024) {
            "a node can have at most 1,024 CPUs and 1,024 GPUs".to_owned()
        } else if spec.failure_rate.is_some_and(|rate| rate > 1_000.0) {
            "enter 0 to 1,000 failures per 1,000 node-days, such as 6.5".to_owned()
        } else if spec.checkpoint.flatten().is_some_and(|interval| interval < SimDuration::from_secs(60)) {
            "the shortest interval is 1 min; enter off for no checkpoints".to_owned()
        } else if durations(spec).any(|time| *time > MAX_DURATION) {
            "the maximum duration is 365 days".to_owned()
        } else if spec.teams.as_ref().is_some_and(|teams| teams.len() > MOST_TEAMS) {
            format!("there can be at most {MOST_TEAMS} teams; use manifests for more")
        } else if let Some(policy) = spec.policy.as_ref().filter(|policy| policy.needs_config()) {
            format!("{policy} needs --scheduler-config, so it only runs on the command line")
        } else {
            return Ok(());
        };
        Err(problem)
    }

    /// The settings that differ from the stored format's defaults.
    pub fn changed_settings(&self) -> impl Iterator<Item = &'static Setting> {
        let default = Self::default();
        self.spec.given().filter(move |setting| self.spec.get(setting) != default.spec.get(setting))
    }

    /// The stored keys and values: the hardware, and every other setting that differs from its default.
    pub fn entries(&self) -> impl Iterator<Item = (String, String)> {
        let others = self.changed_settings().filter(|setting| **setting != table::HARDWARE);
        std::iter::once(&table::HARDWARE)
            .chain(others)
            .map(|setting| (stored_key(setting), self.stored(setting)))
    }

    /// A value as links store it. Teams use colons there, unless a name has one.
    fn stored(&self, setting: &Setting) -> String {
        let text = self.get(setting);
        let is_plain =
            *setting == table::TEAM && self.teams().iter().all(|team| !team.name.contains([':', '=', '+']));
        if is_plain { text.replace(['=', '+'], ":") } else { text }
    }

    /// Reads the settings that `text_of` finds by their stored keys.
    ///
    /// # Errors
    /// Names the first key whose value is invalid.
    pub fn read<T: AsRef<str>>(text_of: impl Fn(&Setting) -> Option<T>) -> Result<Self, String> {
        let mut plan = Self::default();
        for setting in Setting::all() {
            if let Some(text) = text_of(setting) {
                plan.set(setting, text.as_ref()).map_err(|problem| {
                    format!("the value of {} is invalid; {problem}", stored_key(setting))
                })?;
            }
        }
        Ok(plan)
    }
}

/// The durations of checkpoints, restarts and repairs.
fn durations(spec: &mut RunSpec) -> impl Iterator<Item = &mut SimDuration> {
    let repair = match &mut spec.repair {
        Some(Repair::Fixed(time) | Repair::Median(time)) => Some(time),
        _ => None,
    };
    let checkpoint = spec.checkpoint.as_mut().and_then(Option::as_mut);
    [checkpoint, spec.checkpoint_write.as_mut(), spec.restart.as_mut(), repair].into_iter().flatten()
}

impl From<ClusterPlan> for BTreeMap<String, String> {
    fn from(plan: ClusterPlan) -> Self {
        plan.entries().collect_tree()
    }
}

impl TryFrom<BTreeMap<String, String>> for ClusterPlan {
    type Error = String;

    fn try_from(entries: BTreeMap<String, String>) -> Result<Self, String> {
        Self::read(|setting| entries.get(&stored_key(setting)))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// The keys of version 1, in the order in which links list them, each with its default and another value.
    const RELEASED: [(&str, &str, &str); 19] = [
        ("hardware", "none", r#"{"base": "pcie", "title": "Ours"}"#),
        ("nodes", "", "1,024"),
        ("policy", "", "seed-lab"),
        ("weight_age", "", "1"),
        ("weight_fairshare", "", "2"),
        ("weight_size", "", "3"),
        ("workload", "research", "Training"),
        ("load", "104", "104%"),
        ("run_nodes", "", "9"),
        ("run_days", "30", "7"),
        ("failure_rate", "0", "3.79"),
        ("checkpoint", "off", "1 h 30 min"),
        ("checkpoint_write", "1min", "44.6 s"),
        ("restart", "10min", "0"),
        ("repair", "typical", "1.5 days"),
        ("spares", "0", "2"),
        ("seed", "56", "7"),
        ("teams", "", "a=8, b:16:4"),
        ("reclaim", "", "On"),
    ];

    #[test]
    fn the_defaults_of_the_stored_formats_stay_as_released() {
        for (key, default, _) in RELEASED {
            assert_eq!(ClusterPlan::default().get(Setting::named(key).unwrap()), default, "{key}");
        }
    }

    #[test]
    fn the_released_keys_keep_their_order_and_spelling() {
        let mut plan = ClusterPlan::default();
        for (key, _, text) in RELEASED {
            plan.set(Setting::named(key).unwrap(), text).unwrap();
        }
        let (keys, texts): (Vec<String>, Vec<String>) = plan.entries().unzip();
        assert_eq!(keys, RELEASED.map(|(key, ..)| key));
        assert_eq!(
            texts[1..].join(" "),
            "1024 seed-lab 1 2 3 training 104 9 7 3.79 90min 45s 0s 36h 2 7 a:8,b:16:4 on"
        );
        assert_eq!(
            serde_json::from_str::<ClusterPlan>(&serde_json::to_string(&plan).unwrap()).unwrap(),
            plan
        );
    }

    #[test]
    fn an_invalid_value_changes_nothing() {
        let invalid = [
            ("nodes", "0"),
            ("nodes", "6,4"),
            ("nodes", "2049"),
            ("failure_rate", "NaN"),
            ("checkpoint", "59"),
            ("restart", "-5 min"),
            ("repair", "1e9 days"),
            ("teams", "a=8,a=4"),
            ("teams", "a=-1"),
            ("reclaim", "maybe"),
            ("site", "site.json"),
        ];
        for (key, text) in invalid {
            let mut plan = ClusterPlan::small_cluster();
            assert!(plan.set(Setting::named(key).unwrap(), text).is_err(), "{text}");
            assert_eq!(plan, ClusterPlan::small_cluster());
        }
    }
}
