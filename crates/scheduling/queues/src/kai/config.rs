//! The scheduler's configuration file and flags.

use serde_json::Value;
use switchyard_model::SimDuration;

use super::API_GROUP;
use super::options::{grace_period, parse_seconds, read_period};
use crate::QueueError;
use crate::manifest::{Field, comma_separated};

/// The model always behaves as if these plugins were on.
const ASSUMED_PLUGINS: [&str; 8] = [
    "predicates",
    "proportion",
    "priority",
    "nodeavailability",
    "resourcetype",
    "elastic",
    "minruntime",
    "topology",
];

/// The other plugins of a default install. They only act on fields that the dump reader handles or reports.
const PASSIVE_PLUGINS: [&str; 11] = [
    "podaffinity",
    "kubeflow",
    "ray",
    "subgrouporder",
    "taskorder",
    "nominatednode",
    "dynamicresources",
    "snapshot",
    "sg-nodelocalgreedy",
    "sg-multinodegang",
    "gpupack",
];

/// Flags that change decisions, with the only value that is modeled.
const FIXED_FLAGS: [(&str, &str); 5] = [
    ("full-hierarchy-fairness", "true"),
    ("allow-consolidating-reclaim", "true"),
    ("use-scheduling-signatures", "true"),
    ("restrict-node-scheduling", "false"),
    ("partition-label-value", ""),
];

/// An action that evicts pods for a pending job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Eviction {
    Consolidation,
    Reclaim,
    Preempt,
}

/// One of the actions of a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Allocate,
    Evict(Eviction),
    StaleGangEviction,
}

const RECLAIM: Stage = Stage::Evict(Eviction::Reclaim);

/// The actions by name, in the order of a default install.
const STAGES: [(&str, Stage); 5] = [
    ("allocate", Stage::Allocate),
    ("consolidation", Stage::Evict(Eviction::Consolidation)),
    ("reclaim", RECLAIM),
    ("preempt", Stage::Evict(Eviction::Preempt)),
    ("stalegangeviction", Stage::StaleGangEviction),
];

/// How to choose among the nodes, or the shared GPUs, that have room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Packing {
    Binpack,
    Spread,
}

/// The settings that are modeled.
#[derive(Debug)]
pub(super) struct Config {
    pub(super) stages: Vec<Stage>,
    pub(super) gpu_pods: Packing,
    pub(super) cpu_pods: Packing,
    pub(super) shared_gpus: Packing,
    /// Whether the `gpusharingorder` plugin is enabled.
    pub(super) prefers_shared_gpus: bool,
    /// How many running jobs consolidation considers at a time.
    pub(super) sample_size: usize,
    pub(super) staleness_grace_period: SimDuration,
    pub(super) preempt_min_runtime: SimDuration,
    pub(super) reclaim_min_runtime: SimDuration,
}

impl Config {
    /// The last configuration among the objects, or that of a default install.
    pub(super) fn read(objects: &[Value], unmodeled: &mut Vec<String>) -> Result<Config, QueueError> {
        let mut config = Config {
            stages: STAGES.map(|(_, stage)| stage).into(),
            gpu_pods: Packing::Binpack,
            cpu_pods: Packing::Binpack,
            shared_gpus: Packing::Binpack,
            prefers_shared_gpus: true,
            sample_size: 17,
            staleness_grace_period: SimDuration::from_secs(60),
            preempt_min_runtime: SimDuration::ZERO,
            reclaim_min_runtime: SimDuration::ZERO,
        };
        let Some(file) = Field::objects(objects, API_GROUP, "SchedulerConfiguration").pop() else {
            return Ok(config);
        };
        config.read_actions(&file.get("actions"))?;
        config.read_plugins(&file.get("tiers"), unmodeled)?;
        config.read_flags(&file.get("args"), unmodeled)?;
        for (key, what) in
            [("usageDBConfig", "time-based fair share"), ("queueDepthPerAction", "limit on jobs per action")]
        {
            if file.get(key).is_set() {
                unmodeled.push(format!("KAI's {what} ({key})"));
            }
        }
        if has_short_budget(&file.get("scenarioSearchBudgets")) {
            unmodeled.push("KAI's time limit on the search for victims (scenarioSearchBudgets)".to_owned());
        }
        Ok(config)
    }

    pub(super) fn reclaims(&self) -> bool {
        self.stages.contains(&RECLAIM)
    }

    pub(super) fn set_reclaim(&mut self, reclaims: bool) {
        if !reclaims {
            self.stages.retain(|&stage| stage != RECLAIM);
        } else if !self.reclaims() {
            let is_later =
                |stage: &Stage| matches!(stage, Stage::Evict(Eviction::Preempt) | Stage::StaleGangEviction);
            let place = self.stages.iter().position(is_later).unwrap_or(self.stages.len());
            self.stages.insert(place, RECLAIM);
        }
    }

    fn read_actions(&mut self, field: &Field<'_>) -> Result<(), QueueError> {
        let Some(names) = field.text()? else { return Ok(()) };
        self.stages.clear();
        for name in comma_separated(names) {
            let Some(&(_, stage)) = STAGES.iter().find(|(known, _)| *known == name) else {
                let known = STAGES.map(|(known, _)| known).join(", ");
                return Err(field.error(&format!("expected one of {known}, found \"{name}\"")));
            };
            self.stages.push(stage);
        }
        Ok(())
    }

    fn read_plugins(&mut self, tiers: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<(), QueueError> {
        if !tiers.is_set() {
            return Ok(());
        }
        let mut names = Vec::new();
        for tier in tiers.items()? {
            for plugin in tier.get("plugins").items()? {
                let name = plugin.get("name").required("a plugin needs a name")?;
                self.read_plugin(name, &plugin.get("arguments"), unmodeled)?;
                names.push(name);
            }
        }
        self.prefers_shared_gpus = names.contains(&"gpusharingorder");
        let needed = ASSUMED_PLUGINS.iter().chain(&["nodeplacement"]);
        let missing = needed.filter(|name| !names.contains(name));
        unmodeled.extend(missing.map(|name| format!("running KAI without its {name} plugin")));
        Ok(())
    }

    fn read_plugin(
        &mut self,
        name: &str,
        arguments: &Field<'_>,
        unmodeled: &mut Vec<String>,
    ) -> Result<(), QueueError> {
        let mut report = |key: &str| unmodeled.push(format!("the {key} argument of KAI's {name} plugin"));
        match name {
            "nodeplacement" => {
                let words = [("binpack", Packing::Binpack), ("spread", Packing::Spread)];
                self.gpu_pods = arguments.get("gpu").choice(&words)?.unwrap_or(Packing::Binpack);
                self.cpu_pods = arguments.get("cpu").choice(&words)?.unwrap_or(Packing::Binpack);
            }
            "minruntime" => {
                let period = |key: &str| read_period(&arguments.get(key)).map(Option::unwrap_or_default);
                self.preempt_min_runtime = period("defaultPreemptMinRuntime")?;
                self.reclaim_min_runtime = period("defaultReclaimMinRuntime")?;
                if arguments.get("reclaimResolveMethod").text()? == Some("queue") {
                    report("reclaimResolveMethod");
                }
            }
            "proportion" => {
                // The misspelling is KAI's.
                let key = "relcaimerSaturationMultiplier";
                if arguments.get(key).number()?.is_some_and(|multiplier| multiplier > 1.0) {
                    report(key);
                }
            }
            "gpuspread" => self.shared_gpus = Packing::Spread,
            "gpusharingorder" => {}
            _ if ASSUMED_PLUGINS.contains(&name) || PASSIVE_PLUGINS.contains(&name) => {}
            _ => unmodeled.push(format!("KAI's {name} plugin")),
        }
        Ok(())
    }

    fn read_flags(&mut self, args: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<(), QueueError> {
        let args = args.items()?;
        for (index, arg) in args.iter().enumerate() {
            let Some(flag) = arg.value.as_str().and_then(|text| text.strip_prefix("--")) else { continue };
            let next = args.get(index + 1).map(|next| match next.value {
                Value::String(text) => text.clone(),
                other => other.to_string(),
            });
            let next = next.as_deref().filter(|next| !next.starts_with("--"));
            let (name, value) = flag.split_once('=').unwrap_or((flag, next.unwrap_or("true")));
            let invalid =
                |expected: &str| arg.error(&format!("--{name} needs {expected}, found \"{value}\""));
            match name {
                "max-consolidation-preemptees" => {
                    let most: i32 = value.parse().map_err(|_| invalid("a whole number"))?;
                    // KAI compares before it counts, so it takes one more than the flag says.
                    self.sample_size = usize::try_from(most).map_or(usize::MAX, |most| most + 1);
                    self.stages.retain(|&stage| most != 0 || stage != Stage::Evict(Eviction::Consolidation));
                }
                "default-staleness-grace-period" => {
                    let seconds = parse_seconds(value).ok_or_else(|| invalid("a duration such as 60s"))?;
                    self.staleness_grace_period = grace_period(seconds);
                }
                _ if FIXED_FLAGS.iter().any(|&(fixed, modeled)| fixed == name && modeled != value) => {
                    unmodeled.push(format!("KAI's flag --{name}={value}"));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Whether a search gets less time than in a default install, where the operator always fills in these limits.
fn has_short_budget(budgets: &Field<'_>) -> bool {
    let is_short = |limit: &Value, default_secs: f64| {
        limit.as_str().and_then(parse_seconds).is_some_and(|secs| secs > 0.0 && secs < default_secs)
    };
    let limits = |key: &str| budgets.value[key].as_object().into_iter().flatten();
    is_short(&budgets.value["maxJobSearchDuration"], 240.0)
        || limits("maxActionSearchDuration").any(|(_, limit)| is_short(limit, 300.0))
        || limits("maxGeneratorSearchDuration")
            .any(|(name, limit)| is_short(limit, if name == "NodeLocalGreedy" { 30.0 } else { 120.0 }))
}
