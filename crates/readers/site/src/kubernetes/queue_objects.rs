//! The objects that define the queues of Kueue, Volcano or KAI, and the configuration of each.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use switchyard_format::shown;
use switchyard_queues::{Kind, Queues};

use super::configuration::find_configuration;
use super::object::condition;
use super::repair::repair;
use super::{KubernetesError, yaml};
use crate::parse::entries;
use crate::parse::json::{at, is_json, list, text};

/// The schedulers with queues. If the files suggest several equally, the last one is chosen.
pub(super) const SCHEDULERS: [Kind; 3] = [Kind::Kai, Kind::Volcano, Kind::Kueue];
const CONFIGURATION: &str = "SchedulerConfiguration";
/// Actions and plugins that only KAI has. Volcano's configuration has the same layout.
const KAI_WORDS: [&str; 8] = [
    "consolidation",
    "stalegangeviction",
    "nodeplacement",
    "nodeavailability",
    "gpupack",
    "gpuspread",
    "gpusharingorder",
    "resourcetype",
];

/// Reads queues from `kubectl` dumps, manifests, and a scheduler's ConfigMap or configuration file, in YAML or JSON. Each
/// file is a name for messages and a text. [`Queues::scheduler`] tells which scheduler they are for.
///
/// # Errors
/// When a file is malformed, or none has a queue or a configuration of Kueue, Volcano or KAI.
pub fn read_queues(files: &[(&str, &str)]) -> Result<Queues, KubernetesError> {
    let objects = QueueObjects::read(files)?;
    // A Topology doesn't show that a cluster uses queues, but one that is passed on purpose applies to the default queue.
    let kind = objects.scheduler().or_else(|| objects.objects.iter().find_map(scheduler_of));
    kind.map(|kind| objects.queues(kind)).ok_or_else(|| {
        let names: Vec<&str> = files.iter().map(|(name, _)| *name).collect();
        KubernetesError(format!(
            "{}: found no queues; expected Kueue's ClusterQueues, Volcano's or KAI's Queues, or the configuration \
             of one of these schedulers",
            names.join(", ")
        ))
    })
}

/// Whether a text has queues or a configuration for [`read_queues`]. This only looks for keywords.
pub fn has_queues(content: &str) -> bool {
    let groups =
        ["kueue.x-k8s.io/v1", "scheduling.volcano.sh/v1", "scheduling.run.ai/v2", "volcano-scheduler.conf"];
    groups.iter().any(|group| content.contains(group)) || has_tiers(content)
}

/// Whether a text has a configuration of Volcano or KAI. Those have no `apiVersion`.
pub(crate) fn has_tiers(content: &str) -> bool {
    let has = |key: &str| content.contains(&format!("{key}:")) || content.contains(&format!("\"{key}\""));
    has("actions") && has("tiers")
}

/// The scheduler that defines an object's API group.
pub(super) fn scheduler_of(object: &Value) -> Option<Kind> {
    Kind::of_api_group(object["apiVersion"].as_str()?.split_once('/')?.0)
}

/// What the files suggest about whether the cluster is running with one of their objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Provenance {
    /// It was dumped from the cluster.
    Cluster,
    /// It has no creation time, and the files have no other version of it. It may or may not have been applied.
    Manifest,
    /// It replaces a different version.
    Edit,
}

/// Collects the objects. One that is given twice counts as it was given last, as with `kubectl apply`.
#[derive(Clone, Debug, Default)]
pub(crate) struct QueueObjects {
    objects: Vec<Value>,
    /// Where each of the objects comes from.
    provenances: Vec<Provenance>,
    /// The index of each object, by its project, kind, namespace and name.
    indexes: BTreeMap<[String; 4], usize>,
    /// The flags in KAI's SchedulingShard.
    kai_flags: Vec<String>,
}

impl QueueObjects {
    fn read(files: &[(&str, &str)]) -> Result<Self, KubernetesError> {
        let mut objects = QueueObjects::default();
        for &(name, content) in files {
            let mut take = |object: &Value, _| objects.add(object).map(drop).map_err(|error| error.0);
            if is_json(content) {
                entries::each(name, &mut content.as_bytes(), &mut take)
                    .map_err(|error| KubernetesError(error.to_string()))?;
            } else {
                yaml::each(name, content, &mut take)?;
            }
        }
        Ok(objects)
    }

    /// Keeps an object if it defines queues or is a configuration, and returns whether it did.
    pub(crate) fn add(&mut self, object: &Value) -> Result<bool, KubernetesError> {
        self.add_from(object, at(object, "metadata.creationTimestamp").is_string())
    }

    fn add_from(&mut self, object: &Value, is_dumped: bool) -> Result<bool, KubernetesError> {
        let is_kai_operator = text(object, "apiVersion").starts_with("kai.scheduler/");
        let kept = match (object["kind"].as_str().unwrap_or_default(), scheduler_of(object)) {
            ("ConfigMap", _) => return self.add_config_map(object, is_dumped),
            ("Configuration" | CONFIGURATION, Some(_)) | ("KubeSchedulerConfiguration", _) => object.clone(),
            ("", _) if object["tiers"].is_array() => with_kind(object, ""),
            ("SchedulingShard", _) if is_kai_operator => {
                let flags = at(object, "spec.args").as_object().into_iter().flatten();
                let flag = |(name, value): (&String, &Value)| match value.as_str() {
                    Some(unquoted) => format!("--{name}={unquoted}"),
                    None => format!("--{name}={value}"),
                };
                self.kai_flags = flags.map(flag).collect();
                return Ok(true);
            }
            ("Topology", _) if is_kai_operator => without_noise(object),
            (
                "ClusterQueue"
                | "LocalQueue"
                | "Cohort"
                | "ResourceFlavor"
                | "Topology"
                | "AdmissionCheck"
                | "WorkloadPriorityClass"
                | "Queue"
                | "HyperNode",
                Some(_),
            )
            | ("PriorityClass", _) => without_noise(object),
            _ => return Ok(false),
        };
        let project = scheduler_of(&kept).map_or("", Kind::project).to_owned();
        let key =
            [project, text(&kept, "kind"), text(&kept, "metadata.namespace"), text(&kept, "metadata.name")];
        let index = *self.indexes.entry(key).or_insert(self.objects.len());
        if let Some((earlier, provenance)) = self.objects.get_mut(index).zip(self.provenances.get_mut(index))
        {
            if is_dumped && *provenance == Provenance::Manifest {
                *provenance = Provenance::Cluster;
            } else if earlier.get("spec").unwrap_or(earlier) != kept.get("spec").unwrap_or(&kept) {
                *provenance = Provenance::Edit;
            }
            *earlier = kept;
        } else {
            self.objects.push(kept);
            self.provenances.push(if is_dumped { Provenance::Cluster } else { Provenance::Manifest });
        }
        Ok(true)
    }

    fn add_config_map(&mut self, map: &Value, is_dumped: bool) -> Result<bool, KubernetesError> {
        let mut found: Vec<Value> = find_configuration(map)?.into_iter().collect();
        for (key, value) in map["data"].as_object().into_iter().flatten() {
            let content = value.as_str().unwrap_or_default();
            if !has_tiers(content) && !content.contains("config.kueue.x-k8s.io/") {
                continue;
            }
            let name = text(map, "metadata.name");
            let place = format!("ConfigMap \"{}\", data.{}", shown(&name), shown(key));
            yaml::each(&place, content, &mut |object, _| {
                if object["tiers"].is_array() {
                    found.push(with_kind(object, &format!("{name} {key}")));
                } else if object["kind"] == "Configuration" {
                    found.push(object.clone());
                }
                Ok(())
            })?;
        }
        for configuration in &found {
            self.add_from(configuration, is_dumped)?;
        }
        Ok(!found.is_empty())
    }

    /// Whether a setting that all of a scheduler's queues share has this provenance.
    pub(super) fn has_setting(&self, kind: Kind, provenance: Provenance) -> bool {
        let shared = ["Configuration", CONFIGURATION, "ResourceFlavor", "Topology", "HyperNode"];
        self.objects.iter().zip(&self.provenances).any(|(object, own)| {
            *own == provenance
                && scheduler_of(object) == Some(kind)
                && shared.iter().any(|name| object["kind"] == *name)
        })
    }

    /// The scheduler with the most queues, or else the one whose configuration is here.
    pub(crate) fn scheduler(&self) -> Option<Kind> {
        SCHEDULERS.into_iter().filter(|kind| self.weight(*kind) > 0).max_by_key(|kind| self.weight(*kind))
    }

    /// How much the objects suggest that a scheduler is in use; zero if none do.
    pub(crate) fn weight(&self, kind: Kind) -> usize {
        let weight = |object: &Value| match object["kind"].as_str() {
            // Volcano creates these two when it is installed, whether or not anybody uses it.
            Some("Queue") if matches!(&*text(object, "metadata.name"), "root" | "default") => 1,
            Some("Queue" | "ClusterQueue") => 8,
            Some("Topology") => 0,
            _ => 1,
        };
        self.objects.iter().filter(|object| scheduler_of(object) == Some(kind)).map(weight).sum()
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.objects.is_empty()
    }

    /// Whether there is a queue of this scheduler.
    pub(crate) fn has_queues_of(&self, kind: Kind) -> bool {
        let is_queue = |object: &&Value| matches!(object["kind"].as_str(), Some("Queue" | "ClusterQueue"));
        self.objects.iter().filter(is_queue).any(|queue| scheduler_of(queue) == Some(kind))
    }

    /// The objects that one scheduler reads, with its own ones first.
    pub(crate) fn queues(&self, kind: Kind) -> Queues {
        let own = self.objects.iter().filter(|object| scheduler_of(object) == Some(kind));
        let is_shared = |object: &&Value| match (object["kind"].as_str(), scheduler_of(object)) {
            // KAI used Kueue's Topology before it had its own.
            (Some("Topology"), None | Some(Kind::Kueue)) => kind == Kind::Kai,
            (Some("KubeSchedulerConfiguration"), _) => kind == Kind::Kueue,
            (_, scheduler) => scheduler.is_none(),
        };
        let mut queues = Queues {
            objects: own.chain(self.objects.iter().filter(is_shared)).cloned().collect(),
            ..Queues::default()
        };
        if kind == Kind::Kai && !self.kai_flags.is_empty() {
            for configuration in queues.objects.iter_mut().filter(|object| object["kind"] == CONFIGURATION) {
                configuration["args"] = json!(self.kai_flags);
            }
        }
        repair(kind, &mut queues);
        queues
    }
}

/// Gives a configuration of Volcano or KAI the `apiVersion` and `kind` that it lacks. `origin` names its ConfigMap.
fn with_kind(configuration: &Value, origin: &str) -> Value {
    let actions = text(configuration, "actions");
    let plugins = list(configuration, "tiers").iter().flat_map(|tier| list(tier, "plugins"));
    let mut words =
        actions.split(',').map(str::trim).chain(plugins.filter_map(|plugin| plugin["name"].as_str()));
    let is_kai = !origin.contains("volcano")
        && (origin.starts_with("kai-") || words.any(|word| KAI_WORDS.contains(&word)));
    let mut object = configuration.clone();
    object["apiVersion"] = json!(if is_kai { "config.run.ai/v1" } else { "config.volcano.sh/v1" });
    object["kind"] = json!(CONFIGURATION);
    object
}

/// An object without the fields that the API server and controllers add, other than its creation time.
fn without_noise(object: &Value) -> Value {
    let members = |value: &Value, keep: &dyn Fn(&str) -> bool| -> Map<String, Value> {
        let all = value.as_object().into_iter().flatten();
        all.filter(|(key, _)| keep(key)).map(|(key, value)| (key.clone(), value.clone())).collect()
    };
    let mut metadata = members(&object["metadata"], &|key| {
        matches!(key, "name" | "namespace" | "creationTimestamp" | "labels")
    });
    let annotations = members(at(object, "metadata.annotations"), &|key| !key.starts_with("kubectl."));
    if !annotations.is_empty() {
        metadata.insert("annotations".to_owned(), annotations.into());
    }
    let mut kept = members(object, &|key| !matches!(key, "metadata" | "status"));
    kept.insert("metadata".to_owned(), metadata.into());
    // Volcano records that a queue is closed nowhere but in its status.
    if let Some(state) = at(object, "status.state").as_str().filter(|state| *state != "Open") {
        kept.insert("status".to_owned(), json!({ "state": state }));
    }
    if let Some(active) = condition(object, "Active").filter(|_| object["kind"] == "ClusterQueue") {
        let active = members(active, &|key| matches!(key, "status" | "reason" | "message"));
        kept.insert("status".to_owned(), json!({ "active": active }));
    }
    kept.into()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const QUEUE: &str = "apiVersion: scheduling.volcano.sh/v1beta1\nkind: Queue\n\
        metadata: {name: a, uid: x, annotations: {kubectl.kubernetes.io/last-applied-configuration: x}}\n\
        spec: {weight: 1}\nstatus: {state: Closed, running: 3}\n";

    #[test]
    fn the_last_copy_of_an_object_is_kept_without_its_noise() {
        let changed = QUEUE.replace("weight: 1", "weight: 2");
        let queues = read_queues(&[("a.yaml", QUEUE), ("b.yaml", &changed)]).unwrap();
        let expected = json!({
            "apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": {"name": "a"},
            "spec": {"weight": 2}, "status": {"state": "Closed"},
        });
        assert_eq!(queues.objects, [expected]);
    }

    #[test]
    fn a_configuration_names_its_scheduler_in_a_config_map_or_alone() {
        let kueue = "apiVersion: config.kueue.x-k8s.io/v1beta1\nkind: Configuration\n";
        let volcano = "actions: enqueue, allocate\ntiers:\n- plugins:\n  - name: gang\n";
        let kai = "actions: allocate\ntiers:\n- plugins:\n  - name: nodeplacement\n";
        for (content, kind) in [(kueue, Kind::Kueue), (volcano, Kind::Volcano), (kai, Kind::Kai)] {
            let map =
                json!({"apiVersion": "v1", "kind": "ConfigMap", "data": {"config": content}}).to_string();
            let alone = read_queues(&[("config.yaml", content)]).unwrap();
            assert!(has_queues(content) && has_queues(&map));
            assert_eq!(alone.scheduler(), Some(kind));
            assert_eq!(read_queues(&[("map.json", &map)]).unwrap(), alone);
        }
    }

    #[test]
    fn the_default_queue_of_an_unused_volcano_does_not_hide_kueue() {
        let kueue = "apiVersion: kueue.x-k8s.io/v1beta2\nkind: ClusterQueue\nmetadata: {name: a}\n";
        let both = format!("{}---\n{kueue}", QUEUE.replace("name: a", "name: default"));
        let queues = read_queues(&[("both.yaml", &both)]).unwrap();
        assert_eq!((queues.scheduler(), queues.objects.len()), (Some(Kind::Kueue), 1));
    }

    #[test]
    fn a_file_without_queues_is_refused() {
        let error = read_queues(&[("pod.yaml", "apiVersion: v1\nkind: Pod\n")]).unwrap_err();
        assert!(error.0.starts_with("pod.yaml: found no queues"), "{error}");
    }
}
