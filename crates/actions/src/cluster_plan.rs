//! The settings of the New cluster form. Each has one key and one spelling, shared by the form, links and kept runs.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_experiment::what_if::words::{self, compact};
use switchyard_experiment::what_if::{Mix, MixKind};
use switchyard_fabric::Hardware;
use switchyard_model::{Reliability, Repair, SimDuration};
use switchyard_queues::Team;
use switchyard_scheduler::Policy;

/// The largest cluster that the form generates.
pub const MOST_NODES: u32 = 2_048;
pub const MOST_TEAMS: usize = 50;
/// The size and the policy of a cluster that no file describes.
pub const DEFAULT_NODES: u32 = 32;
pub const DEFAULT_POLICY: &str = "easy-machine";
/// The `slurm.conf` names of [`ClusterPlan::weights`].
pub const WEIGHT_NAMES: [&str; 3] = ["PriorityWeightAge", "PriorityWeightFairshare", "PriorityWeightJobSize"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
    Hardware,
    Nodes,
    Policy,
    AgeWeight,
    FairShareWeight,
    SizeWeight,
    Workload,
    Load,
    RunNodes,
    RunDays,
    FailureRate,
    Checkpoint,
    CheckpointWrite,
    Restart,
    Repair,
    Spares,
    Seed,
    Teams,
    Reclaim,
}

impl Field {
    /// All fields with their keys. The workload comes before the load, because it sets the load's default.
    pub const KEYS: [(Field, &'static str); 19] = [
        (Field::Hardware, "hardware"),
        (Field::Nodes, "nodes"),
        (Field::Policy, "policy"),
        (Field::AgeWeight, "weight_age"),
        (Field::FairShareWeight, "weight_fairshare"),
        (Field::SizeWeight, "weight_size"),
        (Field::Workload, "workload"),
        (Field::Load, "load"),
        (Field::RunNodes, "run_nodes"),
        (Field::RunDays, "run_days"),
        (Field::FailureRate, "failure_rate"),
        (Field::Checkpoint, "checkpoint"),
        (Field::CheckpointWrite, "checkpoint_write"),
        (Field::Restart, "restart"),
        (Field::Repair, "repair"),
        (Field::Spares, "spares"),
        (Field::Seed, "seed"),
        (Field::Teams, "teams"),
        (Field::Reclaim, "reclaim"),
    ];
    pub const WEIGHTS: [Field; 3] = [Field::AgeWeight, Field::FairShareWeight, Field::SizeWeight];

    pub const fn key(self) -> &'static str {
        Self::KEYS[self as usize].1
    }

    pub fn named(key: &str) -> Option<Field> {
        Self::KEYS.iter().find(|(_, own)| *own == key).map(|(field, _)| *field)
    }
}

/// A cluster, its workload and its failures. `None` leaves a setting to the visitor's files, or to its default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "BTreeMap<String, String>", try_from = "BTreeMap<String, String>")]
pub struct ClusterPlan {
    /// Without it, a job runs at the same speed wherever it is placed.
    pub hardware: Option<Hardware>,
    pub nodes: Option<u32>,
    pub policy: Option<Arc<str>>,
    /// They only apply to a policy with multifactor priority.
    pub weights: [Option<u32>; 3],
    pub mix: Mix,
    pub reliability: Reliability,
    pub seed: u64,
    /// The queues of Kueue, Volcano and KAI, unless files give them.
    pub teams: Vec<Team>,
    pub reclaim: Option<bool>,
}

/// Links and kept runs leave these values out, so they belong to those formats and must never change.
impl Default for ClusterPlan {
    fn default() -> Self {
        let mut reliability = Reliability::default();
        reliability.checkpoint_write = SimDuration::from_secs(60);
        reliability.restart = SimDuration::from_secs(600);
        ClusterPlan {
            hardware: None,
            nodes: None,
            policy: None,
            weights: [None; 3],
            mix: Mix::new(MixKind::Research),
            reliability,
            seed: 56,
            teams: Vec::new(),
            reclaim: None,
        }
    }
}

impl ClusterPlan {
    /// The cluster of a new visit.
    pub fn first() -> Self {
        ClusterPlan {
            hardware: Hardware::preset("dgx-h100"),
            seed: crate::sizes::FIRST_SEED,
            ..Self::default()
        }
    }

    /// A field as [`set`](Self::set) reads it. It is empty where the plan leaves it open.
    pub fn get(&self, field: Field) -> String {
        let optional = |number: Option<u32>| number.map(|number| number.to_string()).unwrap_or_default();
        let reliability = &self.reliability;
        match field {
            Field::Hardware => match &self.hardware {
                None => "none".to_owned(),
                Some(preset) if preset.is_preset() => preset.name.to_string(),
                Some(own) => serde_json::to_string(own).unwrap_or_default(),
            },
            Field::Nodes => optional(self.nodes),
            Field::Policy => self.policy.as_deref().unwrap_or_default().to_owned(),
            Field::AgeWeight => optional(self.weights[0]),
            Field::FairShareWeight => optional(self.weights[1]),
            Field::SizeWeight => optional(self.weights[2]),
            Field::Workload => self.mix.kind.to_string(),
            Field::Load => self.mix.load.to_string(),
            Field::RunNodes => optional(self.mix.run_nodes),
            Field::RunDays => self.mix.run_days.to_string(),
            Field::FailureRate => reliability.failure_rate.to_string(),
            Field::Checkpoint => reliability.checkpoint.map_or("off".to_owned(), compact),
            Field::CheckpointWrite => compact(reliability.checkpoint_write),
            Field::Restart => compact(reliability.restart),
            Field::Repair => match reliability.repair {
                Repair::Fixed(time) => compact(time),
                _ => "typical".to_owned(),
            },
            Field::Spares => reliability.spares.to_string(),
            Field::Seed => self.seed.to_string(),
            Field::Teams => self.teams.iter().map(Team::to_string).collect::<Vec<_>>().join(","),
            Field::Reclaim => self.reclaim.map_or("", |on| if on { "on" } else { "off" }).to_owned(),
        }
    }

    /// # Errors
    /// Says what to enter instead. The plan stays as it was.
    pub fn set(&mut self, field: Field, text: &str) -> Result<(), String> {
        let (text, reliability) = (text.trim(), &mut self.reliability);
        let optional = |least, most| (!text.is_empty()).then(|| words::whole(text, least, most)).transpose();
        match field {
            Field::Hardware if text == "none" => self.hardware = None,
            Field::Hardware => {
                self.hardware = Some(text.parse::<Hardware>().map_err(|error| error.to_string())?);
            }
            Field::Nodes => self.nodes = optional(1, MOST_NODES)?,
            Field::Policy if text.is_empty() => self.policy = None,
            Field::Policy => self.policy = Some(Policy::named(text).map_err(|error| error.to_string())?.name),
            Field::AgeWeight => self.weights[0] = optional(0, 1_000_000_000)?,
            Field::FairShareWeight => self.weights[1] = optional(0, 1_000_000_000)?,
            Field::SizeWeight => self.weights[2] = optional(0, 1_000_000_000)?,
            Field::Workload => {
                let (old, new) = (self.mix, Mix::new(text.parse()?));
                let load = if old.load == Mix::new(old.kind).load { new.load } else { old.load };
                self.mix = Mix { kind: new.kind, load, ..old };
            }
            Field::Load => {
                self.mix.load = words::whole(text.trim_end_matches('%'), Mix::LOADS.0, Mix::LOADS.1)?;
            }
            Field::RunNodes => self.mix.run_nodes = optional(1, MOST_NODES)?,
            Field::RunDays => self.mix.run_days = words::whole(text, 1, Mix::MOST_DAYS)?,
            Field::FailureRate => reliability.failure_rate = words::failure_rate(text)?,
            Field::Checkpoint => reliability.checkpoint = words::interval(text)?,
            Field::CheckpointWrite => reliability.checkpoint_write = words::duration(text)?,
            Field::Restart => reliability.restart = words::duration(text)?,
            Field::Repair if text.eq_ignore_ascii_case("typical") => reliability.repair = Repair::Typical,
            Field::Repair => {
                let time = words::duration(text).map_err(|expected| format!("{expected}, or typical"))?;
                reliability.repair = Repair::Fixed(time);
            }
            Field::Spares => reliability.spares = words::whole(text, 0, MOST_NODES)?,
            Field::Seed => self.seed = text.parse().map_err(|_| "enter a whole number, such as 56")?,
            Field::Teams => self.teams = teams(text)?,
            Field::Reclaim => {
                self.reclaim = match &*text.to_ascii_lowercase() {
                    "" => None,
                    "on" => Some(true),
                    "off" => Some(false),
                    _ => return Err("enter on or off".to_owned()),
                }
            }
        }
        Ok(())
    }

    /// The hardware, and every other field that differs from its default.
    pub fn entries(&self) -> impl Iterator<Item = (&'static str, String)> {
        let default = ClusterPlan { mix: Mix::new(self.mix.kind), ..Self::default() };
        Field::KEYS.into_iter().filter_map(move |(field, key)| {
            let is_default = match field {
                Field::Hardware => false,
                Field::Workload => self.mix.kind == Self::default().mix.kind,
                _ => self.get(field) == default.get(field),
            };
            (!is_default).then(|| (key, self.stored(field)))
        })
    }

    /// A field as links store it. Teams use colons there, unless a name has one.
    fn stored(&self, field: Field) -> String {
        let text = self.get(field);
        let is_plain =
            field == Field::Teams && self.teams.iter().all(|team| !team.name.contains([':', '=', '+']));
        if is_plain { text.replace(['=', '+'], ":") } else { text }
    }

    /// Reads the fields that `text_of` finds by their keys.
    ///
    /// # Errors
    /// Names the first key whose value is invalid.
    pub fn read<'a>(text_of: impl Fn(&str) -> Option<&'a str>) -> Result<Self, String> {
        let mut plan = Self::default();
        for (field, key) in Field::KEYS {
            if let Some(text) = text_of(key) {
                plan.set(field, text)
                    .map_err(|problem| format!("the value of {key} is invalid; {problem}"))?;
            }
        }
        Ok(plan)
    }
}

/// Reads teams separated by commas. A colon may stand for the `=` and the `+`, which need escaping in a link.
fn teams(text: &str) -> Result<Vec<Team>, String> {
    let mut teams: Vec<Team> = Vec::new();
    for part in text.split(',').filter(|part| !part.trim().is_empty()) {
        let part =
            if part.contains('=') { part.to_owned() } else { part.replacen(':', "=", 1).replace(':', "+") };
        let new = part.parse::<Team>().map_err(|_| {
            format!(
                "team {} needs a name, and its quota and borrowing limit must be whole numbers of GPUs",
                teams.len() + 1
            )
        })?;
        if teams.iter().any(|other| other.name == new.name) {
            return Err(format!("two teams are named \"{}\"", new.name));
        } else if teams.len() == MOST_TEAMS {
            return Err(format!("there can be at most {MOST_TEAMS} teams; use manifests for more"));
        }
        teams.push(new);
    }
    Ok(teams)
}

impl From<ClusterPlan> for BTreeMap<String, String> {
    fn from(plan: ClusterPlan) -> Self {
        plan.entries().map(|(key, text)| (key.to_owned(), text)).collect()
    }
}

impl TryFrom<BTreeMap<String, String>> for ClusterPlan {
    type Error = String;

    fn try_from(entries: BTreeMap<String, String>) -> Result<Self, String> {
        Self::read(|key| entries.get(key).map(String::as_str))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_defaults_of_the_stored_formats_stay_as_released() {
        let texts =
            Field::KEYS.map(|(field, _)| format!("{}={}", field.key(), ClusterPlan::default().get(field)));
        assert_eq!(
            texts.join(" "),
            "hardware=none nodes= policy= weight_age= weight_fairshare= weight_size= workload=research load=104 \
             run_nodes= run_days=30 failure_rate=0 checkpoint=off checkpoint_write=1min restart=10min repair=typical \
             spares=0 seed=56 teams= reclaim="
        );
    }

    #[test]
    fn every_field_survives_being_written_and_read() {
        let values = [
            r#"{"base": "pcie", "title": "Ours"}"#,
            "1,024",
            "seed-lab",
            "1",
            "2",
            "3",
            "Training",
            "104%",
            "9",
            "7",
            "3.79",
            "1 h 30 min",
            "45 s",
            "0",
            "1.5 days",
            "2",
            "7",
            "a=8, b:16:4",
            "On",
        ];
        let mut plan = ClusterPlan::default();
        for ((field, _), text) in Field::KEYS.into_iter().zip(values) {
            plan.set(field, text).unwrap();
        }
        assert_eq!(plan.entries().count(), Field::KEYS.len());
        assert_eq!([Field::Checkpoint, Field::Repair].map(|field| plan.get(field)), ["90min", "36h"]);
        assert_eq!(
            serde_json::from_str::<ClusterPlan>(&serde_json::to_string(&plan).unwrap()).unwrap(),
            plan
        );
    }

    #[test]
    fn an_invalid_value_changes_nothing() {
        let invalid = [
            (Field::Nodes, "0"),
            (Field::Nodes, "6,4"),
            (Field::Nodes, "2049"),
            (Field::FailureRate, "NaN"),
            (Field::Checkpoint, "60"),
            (Field::Restart, "-5 min"),
            (Field::Repair, "1e9 days"),
            (Field::Teams, "a=8,a=4"),
            (Field::Teams, "a=-1"),
            (Field::Reclaim, "maybe"),
        ];
        for (field, text) in invalid {
            let mut plan = ClusterPlan::first();
            assert!(plan.set(field, text).is_err(), "{text}");
            assert_eq!(plan, ClusterPlan::first());
        }
    }
}
