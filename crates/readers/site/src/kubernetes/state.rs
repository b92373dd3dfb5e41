//! A cluster at the moment of a dump, exactly as kube-scheduler sees it. Forecasts start from this.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{DisruptionBudget, Labels, Node, PodSpec, Profile, Selector};
use switchyard_model::{CollectTree, NamedResources, SharedSort, SimTime};
use switchyard_queues::kai::DRA_LABEL;

use super::configuration::{has_profile, profile_of};
use super::diagnosis::autoscaling;
use super::events::Event;
use super::{
    Assembly, Catalog, Caveat, DEFAULT_SCHEDULER, Diagnosis, Inventory, KubernetesError, ListedNode,
    ListedPod, QueueState, Quota,
};

/// The one resource that `Amounts::gpus` counts here. All other accelerators keep their own names.
const GPU: &str = "nvidia.com/gpu";

/// The nodes of a dump, and the pods that hold or await resources.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ClusterState {
    /// The nodes, sorted by name.
    pub nodes: Vec<NodeState>,
    /// The pods, in order of creation.
    pub pods: Vec<PodState>,
    /// Each distinct spec once.
    pub specs: Vec<Arc<PodSpec>>,
    /// The pod disruption budgets that preemption takes into account.
    pub budgets: Vec<DisruptionBudget>,
    /// From the scheduler's configuration, if the files have one.
    pub profile: Option<Profile>,
    /// What the configuration says that isn't modeled, one sentence each.
    pub notes: Vec<String>,
    /// The queue managers and other schedulers that pods name, but that aren't simulated. They affect every pod.
    pub other_schedulers: Vec<String>,
    /// Nodes that have pods but aren't listed.
    pub unlisted_nodes: Vec<String>,
    /// Whether an autoscaler manages some of the nodes.
    pub has_autoscaler: bool,
    /// The queues and jobs of Kueue, Volcano or KAI, if the files have both.
    pub queued: Option<QueueState>,
    /// The entries of ResourceQuotas that pods which don't exist yet are charged to.
    #[serde(default)]
    pub quotas: Vec<Quota>,
    /// The pods that aren't running although they were given a node, including failed ones. Each has its `namespace/name`,
    /// that of its controller, and its [problem](Diagnosis::startup_problem).
    #[serde(default)]
    pub stuck_pods: Vec<(String, String, Arc<str>)>,
    /// What the files contain. It is only needed while they are being read.
    #[serde(skip)]
    pub catalog: Catalog,
}

/// A node.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NodeState {
    /// The node as it is while in service, with only the labels and extended resources that matter to some pod.
    pub node: Node,
    /// Whether its `Ready` condition is true or missing.
    pub is_ready: bool,
}

/// A pod that hasn't ended.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PodState {
    /// `namespace/name`.
    pub label: String,
    /// An index into [`ClusterState::specs`].
    pub spec: usize,
    /// An index into [`QueueState::jobs`], if a queue manages it.
    pub job: Option<usize>,
    /// Whether it uses the simulated queue manager, but its job isn't in the files.
    pub is_stray: bool,
    /// The index of the node that it is bound to.
    pub node: Option<u32>,
    /// The index of the node on which it has preempted others.
    pub nominated: Option<u32>,
    /// When its grace period ends, in Unix time, if it is terminating.
    pub deleted: Option<SimTime>,
    /// `terminationGracePeriodSeconds`.
    pub grace_secs: u64,
    /// Whether a controller replaces it after it is preempted.
    pub is_replaced: bool,
    /// Whether it is expected to end, but nothing says by when.
    pub lacks_deadline: bool,
    /// The names of its scheduling gates.
    pub gates: Vec<String>,
    /// The scheduler's explanation of its last failed attempt; may be empty.
    pub message: String,
    /// Why one of its containers hasn't started; may be empty.
    pub container_problem: String,
    /// Whether an autoscaler has announced a node for it.
    pub is_scaling_up: bool,
    /// What the simulation leaves out about it.
    pub caveats: Vec<Caveat>,
    /// `namespace/name` of the manifest that it was created from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manifest: Option<String>,
    /// `namespace/name` of its Job, Deployment or other controller.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub controller: Option<String>,
    /// Whether the API server has yet to create it.
    #[serde(default)]
    pub is_uncreated: bool,
    /// What keeps it from starting.
    #[serde(default)]
    pub diagnosis: Diagnosis,
}

impl ClusterState {
    /// `configuration` is a file's name and the `KubeSchedulerConfiguration` in it.
    pub(crate) fn of(
        nodes: &BTreeMap<Arc<str>, ListedNode>,
        listed: &[ListedPod],
        assembly: Option<&Assembly>,
        budgets: Vec<DisruptionBudget>,
        inventory: &Inventory,
        configuration: Option<&(Arc<str>, Value)>,
    ) -> Result<ClusterState, KubernetesError> {
        let is_present = |pod: &ListedPod| {
            pod.ended.is_none() && !pod.is_superseded && !(pod.is_terminating && pod.node.is_empty())
        };
        let mut indexes: Vec<usize> = (0..listed.len()).filter(|&pod| is_present(&listed[pod])).collect();
        let mut seen = BTreeSet::new();
        indexes.retain(|&pod| seen.insert((&listed[pod].namespace, &listed[pod].name)));
        // A manifest that hasn't been applied has no creation time, and comes last.
        indexes.shared_sort_by_key(|&pod| listed[pod].created.unwrap_or(SimTime::MAX));
        let pods: Vec<&ListedPod> = indexes.iter().map(|&pod| &listed[pod]).collect();
        let mut state = ClusterState { budgets, ..ClusterState::default() };
        let stuck = |pod: &ListedPod| {
            let problem = pod.diagnosis.startup_problem.clone().filter(|_| !pod.is_terminating)?;
            Some((pod.label(), controller(pod).unwrap_or_default(), problem))
        };
        state.stuck_pods = listed.iter().filter_map(stuck).collect();
        state.find_schedulers(&pods, inventory, configuration)?;

        let (mut node_keys, pod_keys) = selected_keys(&pods, &state.budgets);
        if let Some(assembly) = assembly {
            state.other_schedulers.retain(|name| name != assembly.project());
            let keys = nodes.values().flat_map(|listed| &listed.node.labels.0).map(|(key, _)| key);
            node_keys.extend(assembly.used_labels(keys.collect_tree()));
        }
        let claimed =
            |named: &NamedResources| assembly.map(|one| one.claimed_gpus(named)).unwrap_or_default();
        let gpus = |named: &NamedResources| {
            claimed(named).iter().fold(named.get(GPU), |sum, (_, count)| sum.saturating_add(count))
        };
        let mut requested: NamedResources = pods.iter().flat_map(|pod| pod.named.iter()).collect();
        requested.remove_all(&claimed(&requested));
        let limited = assembly.map(|one| one.limited_resources(&requested)).unwrap_or_default();
        let is_scarce = |(name, total): &(&Arc<str>, u64)| {
            ***name != *GPU
                && (limited.contains(name) || nodes.values().any(|node| node.named.get(name) < *total))
        };
        let scarce: NamedResources = requested.iter().filter(is_scarce).collect();
        let extended =
            |named: &NamedResources| named.iter().filter(|(name, _)| scarce.get(name) > 0).collect();
        for listed in nodes.values() {
            let mut node = listed.node.clone();
            state.has_autoscaler |= autoscaling::manages(&node);
            keep(&mut node.labels, &node_keys);
            node.allocatable.gpus = gpus(&listed.named);
            if node.allocatable.gpus > listed.named.get(GPU) {
                node.labels.0.push((DRA_LABEL.into(), "true".into()));
            }
            node.extended.add_all(&extended(&listed.named));
            state.nodes.push(NodeState { node, is_ready: listed.is_ready });
        }

        let places: BTreeMap<&str, u32> = nodes.keys().map(|name| &**name).zip(0..).collect_tree();
        let lowest_priority = pods.iter().map(|pod| pod.spec.priority).min().unwrap_or(0);
        let (mut specs, mut unlisted) = (BTreeMap::new(), BTreeSet::new());
        let mut pod_places = BTreeMap::new();
        for (pod, &index) in pods.iter().zip(&indexes) {
            let node = places.get(&*pod.node).copied();
            if node.is_none() && !pod.node.is_empty() {
                unlisted.insert(shown(&pod.node));
                continue;
            }
            let mut spec = pod.spec.clone();
            keep(&mut spec.labels, &pod_keys);
            (spec.requests.gpus, spec.scored_requests.gpus) = (gpus(&pod.named), gpus(&pod.named));
            spec.extended.add_all(&extended(&pod.named));
            // This spares the search for victims that can't exist. A queue also reclaims from equal priorities.
            spec.preempts &= assembly.is_some() || spec.priority > lowest_priority;
            let spec = *specs.entry(format!("{spec:?}")).or_insert_with(|| {
                state.specs.push(Arc::new(spec));
                state.specs.len() - 1
            });
            let mut caveats = pod.caveats();
            if pod.is_gang && pod.queue_manager.is_none() {
                caveats.push(Caveat::unmodeled("gang scheduling"));
            }
            caveats.extend(foreign_scheduler(pod, configuration.map(|(_, document)| document)));
            pod_places.insert(index, state.pods.len());
            state.pods.push(PodState {
                label: pod.label(),
                spec,
                job: None,
                is_stray: !pod.is_terminating
                    && assembly.is_some_and(|one| pod.queue_manager == Some(one.project())),
                node,
                nominated: places.get(&*pod.nominated).copied(),
                deleted: pod.deleted,
                grace_secs: pod.grace_secs,
                is_replaced: !pod.owner.0.is_empty(),
                lacks_deadline: pod.deadline_secs.is_none() && !pod.is_service && !pod.is_terminating,
                gates: pod.gates.clone(),
                message: if node.is_none() && pod.reason != "SchedulingGated" {
                    pod.message.clone()
                } else {
                    String::new()
                },
                container_problem: pod.container_problem.clone(),
                is_scaling_up: autoscaling::decision(pod, &inventory.events)
                    .is_some_and(Event::announces_node),
                caveats,
                manifest: pod.membership.manifest.clone(),
                controller: controller(pod),
                is_uncreated: pod.is_uncreated(),
                diagnosis: pod.diagnosis.clone(),
            });
        }
        state.unlisted_nodes = unlisted.into_iter().collect();
        state.queued =
            assembly.map(|assembly| assembly.finish(&mut state, listed, &pod_places)).transpose()?;
        Ok(state)
    }

    /// Picks the profile that most pending pods name, and lists the schedulers that aren't simulated.
    fn find_schedulers(
        &mut self,
        pods: &[&ListedPod],
        inventory: &Inventory,
        configuration: Option<&(Arc<str>, Value)>,
    ) -> Result<(), KubernetesError> {
        let mut simulated = DEFAULT_SCHEDULER;
        if let Some((file, document)) = configuration {
            let mut pending: BTreeMap<&str, usize> = BTreeMap::new();
            for pod in pods.iter().filter(|pod| pod.node.is_empty() && has_profile(document, &pod.scheduler))
            {
                *pending.entry(&pod.scheduler).or_default() += 1;
            }
            simulated =
                pending.into_iter().max_by_key(|(_, count)| *count).map_or(simulated, |(name, _)| name);
            let (profile, notes) = profile_of(file, document, simulated)?;
            (self.profile, self.notes) = (Some(profile), notes);
        }
        let other = |pod: &&ListedPod| match pod.queue_manager {
            Some(name) => Some(name.to_owned()),
            // A pod that is already bound is no longer up to its scheduler.
            None if pod.node.is_empty()
                && pod.scheduler != simulated
                && pod.scheduler != DEFAULT_SCHEDULER =>
            {
                Some(format!("the scheduler \"{}\"", shown(&pod.scheduler)))
            }
            None => None,
        };
        let mut others: BTreeSet<String> = pods.iter().filter_map(other).collect_tree();
        others.extend(inventory.has_kueue_jobs.then(|| "Kueue".to_owned()));
        self.other_schedulers = others.into_iter().collect();
        Ok(())
    }
}

fn controller(pod: &ListedPod) -> Option<String> {
    Some(pod.controller_name())
        .filter(|name| !name.is_empty())
        .map(|name| format!("{}/{name}", pod.namespace))
}

/// Names the `schedulerName` of a queue's pending pod, unless it is the simulated scheduler or one of its profiles.
fn foreign_scheduler(pod: &ListedPod, configuration: Option<&Value>) -> Option<Caveat> {
    let is_simulated = match pod.queue_manager? {
        "Kueue" => configuration.is_some_and(|document| has_profile(document, &pod.scheduler)),
        "Volcano" => pod.scheduler.starts_with("volcano"),
        _ => true,
    };
    (pod.node.is_empty() && !is_simulated && pod.scheduler != DEFAULT_SCHEDULER)
        .then(|| Caveat::unmodeled(&format!("schedulerName: {}", shown(&pod.scheduler))))
}

/// The label keys of nodes, and of pods, that some selector reads. Real objects have many others, which only cost time.
fn selected_keys(
    pods: &[&ListedPod],
    budgets: &[DisruptionBudget],
) -> (BTreeSet<Arc<str>>, BTreeSet<Arc<str>>) {
    let keys = |selector: &Selector| selector.0.iter().map(|rule| Arc::clone(&rule.key)).collect::<Vec<_>>();
    let mut of_nodes = BTreeSet::new();
    let mut of_pods: BTreeSet<Arc<str>> =
        budgets.iter().flat_map(|budget| keys(&budget.selector)).collect_tree();
    for ListedPod { spec, .. } in pods {
        let preferred = spec.preferred_nodes.iter().map(|(_, term)| term);
        of_nodes.extend(
            spec.required_nodes
                .iter()
                .chain(spec.volume_nodes.iter().flatten())
                .chain(preferred)
                .chain([&spec.node_selector])
                .flat_map(keys),
        );
        let affinity = spec.affinity.iter().map(|term| (&term.selector, &term.topology_key));
        for (selector, topology_key) in
            affinity.chain(spec.spread.iter().map(|rule| (&rule.selector, &rule.topology_key)))
        {
            of_pods.extend(keys(selector));
            of_nodes.insert(Arc::clone(topology_key));
        }
    }
    (of_nodes, of_pods)
}

fn keep(labels: &mut Labels, keys: &BTreeSet<Arc<str>>) {
    labels.0.retain(|(key, _)| keys.contains(key));
}
