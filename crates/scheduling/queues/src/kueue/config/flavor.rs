//! ResourceFlavors and their Topologies, and which jobs can use them.

use std::sync::Arc;

use switchyard_kube::{Effect, HOSTNAME, Labels, Node, PodSpec, Requirement, Selector, Taint, Toleration};

use super::{latest, required, setting};
use crate::QueueError;
use crate::cluster::Cluster;
use crate::engine::Setup;
use crate::kueue::TopologyRequest;
use crate::manifest::Field;

/// Kueue's limit on the number of levels in a Topology.
const MAX_LEVELS: usize = 16;

const EFFECTS: [(&str, Effect); 3] = [
    ("NoSchedule", Effect::NoSchedule),
    ("PreferNoSchedule", Effect::PreferNoSchedule),
    ("NoExecute", Effect::NoExecute),
];

/// A kind of node.
#[derive(Debug, Default)]
pub(in crate::kueue) struct Flavor {
    pub(in crate::kueue) name: Arc<str>,
    labels: Labels,
    taints: Vec<Taint>,
    tolerations: Vec<Toleration>,
    /// The labels of its topology from the top down, ending with the node. Empty if it has no topology.
    pub(in crate::kueue) levels: Vec<Arc<str>>,
}

/// Why a job can't use a flavor, whatever the quota.
#[derive(Clone, Copy, Debug)]
pub(in crate::kueue) enum Mismatch {
    Taint,
    Selector,
    Topology,
}

impl Flavor {
    pub(in crate::kueue) fn has_topology(&self) -> bool {
        !self.levels.is_empty()
    }

    pub(in crate::kueue) fn includes(&self, node: &Node) -> bool {
        self.labels.0.iter().all(|(key, value)| node.labels.get(key) == Some(value))
    }

    /// An explanation if the flavor's labels match no node, and otherwise `None`.
    pub(in crate::kueue) fn why_no_node(&self, cluster: &Cluster) -> Option<String> {
        if self.labels.0.is_empty() || cluster.nodes.iter().any(|state| self.includes(&state.node)) {
            return None;
        }
        let labels: Vec<String> = self.labels.0.iter().map(|(key, value)| format!("{key}={value}")).collect();
        Some(format!(
            "No node has the spec.nodeLabels of ResourceFlavor {} ({}).",
            self.name,
            labels.join(", ")
        ))
    }

    pub(in crate::kueue) fn mismatch(
        &self,
        pod: &Arc<PodSpec>,
        request: Option<&TopologyRequest>,
        cluster: &Cluster,
    ) -> Option<Mismatch> {
        let repels =
            |taint: &Taint| taint.effect != Effect::PreferNoSchedule && !self.tolerant(pod).tolerates(taint);
        // Only the labels that the flavor sets can contradict a selector.
        let allows = |selector: &Selector| {
            selector
                .0
                .iter()
                .all(|rule| self.labels.get(&rule.key).is_none_or(|value| rule.holds(Some(value))))
        };
        let includes =
            |&index: &u32| cluster.nodes.get(index as usize).is_some_and(|state| self.includes(&state.node));
        let is_selected = allows(&pod.node_selector)
            && pod.meets_affinity(allows)
            && (self.labels.0.is_empty()
                || pod.only_nodes.as_ref().is_none_or(|only| only.iter().any(includes)));
        let has_level = |request: &TopologyRequest| {
            self.levels.iter().any(|level| request.level().is_none_or(|wanted| **level == *wanted))
        };
        if self.taints.iter().any(repels) {
            Some(Mismatch::Taint)
        } else if !is_selected {
            Some(Mismatch::Selector)
        } else {
            (!request.is_none_or(has_level)).then_some(Mismatch::Topology)
        }
    }

    /// The pod with the flavor's tolerations.
    pub(in crate::kueue) fn tolerant(&self, pod: &Arc<PodSpec>) -> Arc<PodSpec> {
        let mut pod = Arc::clone(pod);
        if !self.tolerations.is_empty() {
            Arc::make_mut(&mut pod).tolerations.extend_from_slice(&self.tolerations);
        }
        pod
    }

    /// The pod as Kueue hands it to kube-scheduler: confined to the flavor's nodes, or to the one that it was assigned.
    pub(in crate::kueue) fn confine(&self, pod: &Arc<PodSpec>, node: Option<u32>) -> Arc<PodSpec> {
        let mut pod = self.tolerant(pod);
        if let Some(node) = node {
            Arc::make_mut(&mut pod).only_nodes = Some([node].into());
        } else {
            for (key, value) in &self.labels.0 {
                Arc::make_mut(&mut pod).node_selector.0.push(Requirement::equal(key, value));
            }
        }
        pod
    }
}

pub(super) fn read_all(setup: &Setup<'_>, unmodeled: &mut Vec<String>) -> Result<Vec<Flavor>, QueueError> {
    let topologies = latest(setup, "Topology")?;
    let mut flavors = Vec::new();
    for object in latest(setup, "ResourceFlavor")? {
        let spec = object.key("spec");
        let mut flavor = Flavor { name: object.name().into(), ..Flavor::default() };
        for (key, value) in spec.key("nodeLabels").members()? {
            flavor.labels.0.push((key.into(), value.text()?.unwrap_or_default().into()));
        }
        for taint in spec.key("nodeTaints").items()? {
            flavor.taints.push(Taint {
                key: required(&taint.key("key"))?.into(),
                value: taint.key("value").text()?.unwrap_or_default().into(),
                effect: taint.key("effect").choice(&EFFECTS)?.unwrap_or(Effect::NoSchedule),
            });
        }
        for toleration in spec.key("tolerations").items()? {
            let is_any_value = toleration.key("operator").choice(&[("Equal", false), ("Exists", true)])?;
            let value = toleration.key("value").text()?.unwrap_or_default();
            flavor.tolerations.push(Toleration {
                key: toleration.key("key").text()?.map(Arc::from),
                value: (is_any_value != Some(true)).then(|| value.into()),
                effect: toleration.key("effect").choice(&EFFECTS)?,
            });
        }
        let field = spec.key("topologyName");
        if let Some(name) = field.text()? {
            let topology = topologies.iter().find(|topology| topology.name() == name);
            let missing = || field.error(&format!("there is no Topology named \"{name}\""));
            flavor.levels = read_levels(topology.ok_or_else(missing)?, unmodeled)?;
        }
        flavors.push(flavor);
    }
    Ok(flavors)
}

/// The one flavor of teams and of the default queue. It keeps the topology of the objects, if they have one.
pub(super) fn whole_cluster(
    setup: &Setup<'_>,
    flavors: &[Flavor],
    unmodeled: &mut Vec<String>,
) -> Result<Flavor, QueueError> {
    let levels = match (flavors, latest(setup, "Topology")?.first()) {
        ([], Some(topology)) => read_levels(topology, unmodeled)?,
        _ => flavors
            .iter()
            .find(|flavor| flavor.has_topology())
            .map_or_else(Vec::new, |flavor| flavor.levels.clone()),
    };
    let tolerations = flavors.iter().flat_map(|flavor| flavor.tolerations.iter().cloned()).collect();
    Ok(Flavor { name: "default".into(), levels, tolerations, ..Flavor::default() })
}

fn read_levels(topology: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<Vec<Arc<str>>, QueueError> {
    let field = topology.get("spec.levels");
    let mut levels: Vec<Arc<str>> = Vec::new();
    for level in field.items()? {
        levels.push(required(&level.key("nodeLabel"))?.into());
    }
    if !(1..=MAX_LEVELS).contains(&levels.len()) {
        return Err(field.error(&format!("expected 1 to {MAX_LEVELS} levels, found {}", levels.len())));
    }
    if levels.last().is_some_and(|last| **last != *HOSTNAME) {
        levels.push(HOSTNAME.into());
        let finding = setting(topology, "a lowest level other than kubernetes.io/hostname in spec.levels");
        if !unmodeled.contains(&finding) {
            unmodeled.push(finding);
        }
    }
    Ok(levels)
}
