//! A `KubeSchedulerConfiguration` as a [`Profile`].

use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{Plugin, Profile, SHAPE_POINTS_MAX, Strategy};

use super::KubernetesError;
use super::resources::{is_accelerator, kind};
use super::spec::scheduler_name;
use crate::parse::json::{at, list, text};

const KIND: &str = "KubeSchedulerConfiguration";
/// The configuration keys that are either read or irrelevant to scheduling.
const KNOWN: &str = "apiVersion kind clientConnection leaderElection enableProfiling enableContentionProfiling parallelism \
    delayCacheUntilActive healthzBindAddress metricsBindAddress profiles percentageOfNodesToScore podInitialBackoffSeconds \
    podMaxBackoffSeconds";

/// Reads the profile named `scheduler`, or else the first one, and returns it with a sentence for each setting that
/// isn't modeled. The configuration may be in a ConfigMap, or among other documents. `file` is the file name used in
/// messages.
///
/// # Errors
/// When the text isn't such a configuration in YAML or JSON, or a value is out of range.
pub fn read_scheduler_configuration(
    file: &str,
    yaml: &str,
    scheduler: &str,
) -> Result<(Profile, Vec<String>), KubernetesError> {
    let mut found = None;
    super::yaml::each(file, yaml, &mut |object, _| {
        if found.is_none() {
            found = find_configuration(object).map_err(|error| error.0)?;
        }
        Ok(())
    })?;
    let document = found.ok_or_else(|| {
        KubernetesError(format!(
            "{file}: expected \"kind: {KIND}\"; use the file that you pass to kube-scheduler --config"
        ))
    })?;
    profile_of(file, &document, scheduler)
}

/// The object itself if it is a scheduler's configuration, or the one that it holds as a ConfigMap.
pub(crate) fn find_configuration(object: &Value) -> Result<Option<Value>, KubernetesError> {
    if object["kind"] == KIND {
        return Ok(Some(object.clone()));
    }
    let mut entries = object["data"].as_object().into_iter().flatten();
    let Some((key, inner)) =
        entries.find_map(|(key, value)| Some((key, value.as_str().filter(|text| text.contains(KIND))?)))
    else {
        return Ok(None);
    };
    let mut found = None;
    super::yaml::each(&shown(key), inner, &mut |object, _| {
        found = found.take().or_else(|| (object["kind"] == KIND).then(|| object.clone()));
        Ok(())
    })?;
    Ok(found)
}

/// Whether a configuration has a profile for this scheduler.
pub(super) fn has_profile(document: &Value, scheduler: &str) -> bool {
    list(document, "profiles").iter().any(|profile| scheduler_name(profile) == scheduler)
}

pub(super) fn profile_of(
    file: &str,
    document: &Value,
    scheduler: &str,
) -> Result<(Profile, Vec<String>), KubernetesError> {
    let profile = Profile::default();
    let mut reader = Reader { profile, weights: profile.weights.map(u32::from), notes: Vec::new() };
    reader.document(document, scheduler).map_err(|problem| KubernetesError(format!("{file}: {problem}")))?;
    reader.fit_weights();
    Ok((reader.profile, reader.notes.iter().map(|note| format!("{file}: {note}")).collect()))
}

struct Reader {
    profile: Profile,
    /// The weights of the score plugins. They may exceed the range that a `Profile` can store.
    weights: [u32; 7],
    notes: Vec<String>,
}

impl Reader {
    fn not_modelled(&mut self, what: &str) {
        self.notes.push(format!("{} is not modeled and has no effect.", shown(what)));
    }

    fn fit_weights(&mut self) {
        let divisor = self.weights.iter().max().map_or(1, |most| most.div_ceil(u16::MAX.into()).max(1));
        self.profile.weights = self.weights.map(|weight| weight.div_ceil(divisor) as u16);
        if divisor > 1 {
            self.notes.push(format!("all plugin weights are divided by {divisor} and rounded up."));
        }
    }

    fn document(&mut self, document: &Value, scheduler: &str) -> Result<(), String> {
        let members = document.as_object().into_iter().flatten().map(|(name, _)| name);
        members
            .filter(|name| !KNOWN.split_whitespace().any(|known| known == *name))
            .for_each(|name| self.not_modelled(name));
        let profiles = list(document, "profiles");
        let is_named = |profile: &&Value| scheduler_name(profile) == scheduler;
        let chosen = profiles.iter().find(is_named).or(profiles.first()).unwrap_or(&Value::Null);
        if profiles.len() > 1 {
            let name = shown(&scheduler_name(chosen));
            self.notes
                .push(format!("there are {} profiles, and \"{name}\" is used for all pods.", profiles.len()));
        }
        let percentage = number(document, "percentageOfNodesToScore", 0, 100, 0)?;
        let profile = &mut self.profile;
        profile.percentage_of_nodes = number(chosen, "percentageOfNodesToScore", 0, 100, percentage)? as u8;
        profile.initial_backoff_secs = number(document, "podInitialBackoffSeconds", 1, 86_400, 1)?;
        profile.max_backoff_secs = number(document, "podMaxBackoffSeconds", 1, 86_400, 10)?;
        if profile.max_backoff_secs < profile.initial_backoff_secs {
            return Err("podMaxBackoffSeconds is less than podInitialBackoffSeconds; increase it".to_owned());
        }
        // Settings for a specific extension point override `multiPoint`.
        let points =
            chosen["plugins"].as_object().into_iter().flatten().filter(|(point, _)| *point != "multiPoint");
        self.extension_point("multiPoint", at(chosen, "plugins.multiPoint"))?;
        points.into_iter().try_for_each(|(point, plugins)| self.extension_point(point, plugins))?;
        list(chosen, "pluginConfig")
            .iter()
            .try_for_each(|entry| self.arguments(&text(entry, "name"), &entry["args"]))
    }

    fn extension_point(&mut self, point: &str, plugins: &Value) -> Result<(), String> {
        let (scores, preempts) =
            (matches!(point, "multiPoint" | "score"), matches!(point, "multiPoint" | "postFilter"));
        for (state, is_on) in [("disabled", false), ("enabled", true)] {
            for entry in list(plugins, state) {
                let name = text(entry, "name");
                let plugin = Plugin::ALL.into_iter().find(|plugin| plugin.name() == name);
                let weight = if is_on { number(entry, "weight", 0, i32::MAX as u32, 1)?.max(1) } else { 0 };
                match plugin {
                    Some(plugin) if scores => self.weights[plugin as usize] = weight,
                    Some(_) if point == "preScore" => {}
                    None if name == "DefaultPreemption" && preempts => self.profile.preemption = is_on,
                    None if name == "*" && !is_on && (scores || preempts) => {
                        self.weights = if scores { [0; 7] } else { self.weights };
                        self.profile.preemption &= !preempts;
                    }
                    _ => self.not_modelled(&format!("{name} {state} at {point}")),
                }
                let filters = |plugin| {
                    !matches!(plugin, Plugin::NodeResourcesBalancedAllocation | Plugin::ImageLocality)
                };
                if point == "multiPoint" && !is_on && (name == "*" || plugin.is_some_and(filters)) {
                    self.notes.push(format!(
                        "scoring is disabled for {name}, but its filter stays enabled in the simulation."
                    ));
                }
            }
        }
        Ok(())
    }

    fn arguments(&mut self, plugin: &str, args: &Value) -> Result<(), String> {
        let members = args
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(name, _)| !matches!(name.as_str(), "kind" | "apiVersion"));
        for (name, value) in members {
            match (plugin, name.as_str()) {
                ("NodeResourcesFit", "scoringStrategy") => self.strategy(value)?,
                ("NodeResourcesBalancedAllocation", "resources") => {
                    self.profile.balanced = self.resources(args)?.map(|weight| weight > 0);
                }
                ("InterPodAffinity", "hardPodAffinityWeight") => {
                    self.profile.hard_affinity_weight = number(args, name, 0, 100, 1)? as u8;
                }
                _ => self.not_modelled(&format!("{name} of {plugin}")),
            }
        }
        Ok(())
    }

    fn strategy(&mut self, strategy: &Value) -> Result<(), String> {
        self.profile.resources = self.resources(strategy)?;
        self.profile.strategy = match text(strategy, "type").as_str() {
            "" | "LeastAllocated" => Strategy::LeastAllocated,
            "MostAllocated" => Strategy::MostAllocated,
            "RequestedToCapacityRatio" => {
                Strategy::RequestedToCapacityRatio(shape(list(strategy, "requestedToCapacityRatio.shape"))?)
            }
            other => {
                return Err(format!(
                    "unknown scoring strategy \"{}\"; choose LeastAllocated, MostAllocated or RequestedToCapacityRatio",
                    shown(other)
                ));
            }
        };
        Ok(())
    }

    /// The weights of CPU, memory and GPUs in the list `resources`.
    fn resources(&mut self, holder: &Value) -> Result<[u16; 3], String> {
        let listed = list(holder, "resources");
        let mut weights = if listed.is_empty() { Profile::default().resources } else { [0; 3] };
        for entry in listed {
            let (name, weight) = (text(entry, "name"), number(entry, "weight", 0, 100, 1)?.max(1) as u16);
            match kind(&name) {
                "cpu" => weights[0] = weight,
                "memory" => weights[1] = weight,
                _ if is_accelerator(&name) => weights[2] = weight,
                _ => self.not_modelled(&format!("the resource {name}")),
            }
        }
        Ok(weights)
    }
}

fn shape(points: &[Value]) -> Result<[(u8, u8); SHAPE_POINTS_MAX], String> {
    let point = |point: &Value| {
        Ok((number(point, "utilization", 0, 100, 0)? as u8, number(point, "score", 0, 10, 0)? as u8))
    };
    let points = points.iter().map(point).collect::<Result<Vec<_>, String>>()?;
    let last = points
        .last()
        .filter(|_| points.len() <= SHAPE_POINTS_MAX && points.is_sorted_by(|one, next| one.0 < next.0));
    let last = last.ok_or(format!(
        "requestedToCapacityRatio.shape must have 1 to {SHAPE_POINTS_MAX} points with increasing utilization"
    ))?;
    Ok(std::array::from_fn(|place| *points.get(place).unwrap_or(last)))
}

fn number(holder: &Value, name: &str, least: u32, most: u32, usual: u32) -> Result<u32, String> {
    match text(holder, name).as_str() {
        "" => Ok(usual),
        found => found.parse().ok().filter(|number| (least..=most).contains(number)).ok_or_else(|| {
            format!("{name} must be a whole number from {least} to {most}; found \"{}\"", shown(found))
        }),
    }
}
