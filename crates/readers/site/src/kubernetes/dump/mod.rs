//! The objects in the output of `kubectl get`, parsed once for both of their uses.
//!
//! `Dump::state` is the cluster at the time of the dump, which forecasts and the scene start from. [`Dump::history`] has the
//! jobs that ran up to then, which a replay submits again.
//!
//! # What a replay assumes
//!
//! - Pods created within a minute form a gang if they share a Workload, a PodGroup, a pod-group label (coscheduling in
//!   any release, Volcano, Kueue, KAI, Koordinator), JobSet, Kubeflow job, Ray cluster or Indexed Job. The gang runs as
//!   long as its shortest pod, not counting pods that failed within that minute.
//! - Racks come from a label that ends in `rack`, or else have four nodes. Each zone has a switch.
//!
//! # What each kind of object adds
//!
//! - **`jobs,deployments,statefulsets`:** The pods that a controller hasn't created. A Job's
//!   `activeDeadlineSeconds` limits its pods, as do a pod's own and Kueue's `max-exec-time-seconds`.
//! - **`pvc,pv,storageclasses`:** A bound volume limits its pod to the nodes in the volume's node affinity. An
//!   unbound claim blocks its pod, unless its class has `WaitForFirstConsumer`.
//! - **`resourceslices,deviceclasses,resourceclaims,resourceclaimtemplates`:** Claims for a number of devices of a
//!   class, on one node. The class may select by driver and by equal attributes. Without its DeviceClass, a class
//!   is assumed to be all devices of the driver of that name.
//! - **`pdb`:** Preemption avoids breaking disruption budgets.
//! - **`events`:** The `FailedScheduling` message of a pod whose condition has none, warnings about pods, nodes,
//!   claims and controllers, and an autoscaler's decisions.
//! - **`priorityclasses`:** The priority of a manifest, including the `globalDefault`.
//! - **A `KubeSchedulerConfiguration`, or its ConfigMap:** The profile that most pending pods name, which is then
//!   used for all pods.
//! - **`limitranges,resourcequotas,runtimeclasses`:** Defaults and limits for pods that don't exist yet.
//! - **`namespaces`:** The labels that Kueue's queues select by.
//! - **`hypernodes`, `topologies.kai.scheduler`:** The topology of Volcano or KAI.
//!
//! If several schedulers are installed, the one with the most jobs is simulated, and the others are named. If none
//! has any, a replay takes the one with the most finished pods, and then the one with the most queues.

mod history;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{DisruptionBudget, Selector};
use switchyard_model::SimTime;

use super::configuration::{find_configuration, has_profile};
use super::groups::{Group, Groups};
use super::inventory::Inventory;
use super::object::{Object, last_condition};
use super::{Assembly, ClusterState, KubernetesError, ListedNode, ListedPod, diagnosis};

pub use history::{History, PastJob, PastPod, PastQueues};

/// A namespace and a name.
type Key = (String, String);

/// The nodes, pods, queues and other objects of one or more files.
#[derive(Debug, Default)]
pub struct Dump {
    files: Vec<File>,
    inventory: Inventory,
    groups: Groups,
    /// Where the first queue, Workload or PodGroup is.
    first_of_groups: Option<Source>,
    /// A `KubeSchedulerConfiguration`, with the name of its file.
    configuration: Option<(Arc<str>, Value)>,
    /// The first malformed configuration in a file that was read for its history.
    configuration_error: Option<KubernetesError>,
}

#[derive(Debug, Default)]
struct File {
    name: Arc<str>,
    /// The nodes, each with its line in the file.
    nodes: Vec<(u64, ListedNode)>,
    pods: Vec<(u64, ListedPod)>,
    /// The selectors of Services.
    selectors: Vec<(Key, Selector)>,
    budgets: Vec<(Key, DisruptionBudget)>,
    /// The latest time in any object's conditions.
    last_condition: SimTime,
}

/// Where an object is in the files.
#[derive(Clone, Debug, Default)]
pub(crate) struct Source {
    pub(crate) file: Arc<str>,
    pub(crate) line: u64,
}

/// A cluster at the time of its dump.
pub(crate) struct State {
    /// What its scheduler sees.
    pub(crate) cluster: ClusterState,
    pub(crate) nodes: BTreeMap<Arc<str>, ListedNode>,
    /// The location of each node in the files, in the order of `nodes`.
    pub(crate) node_sources: Vec<Source>,
    /// The pods in the files, followed by those that pending jobs will get.
    pub(crate) pods: Vec<ListedPod>,
    /// The location of each pod that comes from the files, including from a manifest.
    pub(crate) pod_sources: Vec<Source>,
    /// The jobs of Kueue, Volcano or KAI.
    pub(crate) groups: Vec<Group>,
    pub(crate) groups_source: Source,
    /// Whether the files have queues without their jobs, or jobs without their queues.
    pub(crate) has_unused_queues: bool,
    /// The manifests that are left out because the dump has a job of that name.
    pub(crate) repeated_manifests: Vec<String>,
    /// The dumped jobs that are left out because their pods can't be determined.
    pub(crate) unreadable_jobs: Vec<String>,
    /// Whether new pods were given tolerations for the resources that they request.
    pub(crate) has_implied_tolerations: bool,
}

impl Dump {
    /// The objects that are added from now on come from this file.
    pub fn begin_file(&mut self, name: &str) {
        self.files.push(File { name: name.into(), ..File::default() });
    }

    /// Adds an object or a manifest, and returns whether the cluster's state depends on its kind.
    pub(crate) fn add(&mut self, object: &Value, line: u64) -> Result<bool, KubernetesError> {
        let named = self.groups.named(object);
        let object = named.as_ref().unwrap_or(object);
        self.inventory.catalog.add(object);
        let is_setting = self.add_setting(object, line)?;
        Ok(self.add_listed(object, line)? || is_setting)
    }

    /// Adds an object for the [history](Self::history), which has no use for manifests.
    ///
    /// # Errors
    /// When a quantity or a time is malformed, or a job's pod has no creation time.
    pub fn add_recorded(&mut self, object: &Value, line: u64) -> Result<(), KubernetesError> {
        if let Err(error) = self.add_setting(object, line) {
            let error = KubernetesError(format!("{}: {error}", self.file().name));
            self.configuration_error.get_or_insert(error);
        }
        self.add_listed(object, line)?;
        match self.file().pods.last() {
            Some((_, pod)) if !pod.is_service && pod.created.is_none() => Err(KubernetesError(format!(
                "pod {} has no creationTimestamp; use the output of kubectl get, not a manifest",
                shown(&pod.label())
            ))),
            _ => Ok(()),
        }
    }

    fn file(&mut self) -> &mut File {
        if self.files.is_empty() {
            self.begin_file("");
        }
        let last = self.files.len() - 1;
        &mut self.files[last]
    }

    /// Keeps a queue, a queue's job or a scheduler's configuration, and returns whether the object was one.
    fn add_setting(&mut self, object: &Value, line: u64) -> Result<bool, KubernetesError> {
        let file = Arc::clone(&self.file().name);
        let is_of_groups = self.groups.add(object)?;
        if is_of_groups && self.first_of_groups.is_none() {
            self.first_of_groups = Some(Source { file: Arc::clone(&file), line });
        }
        let Some(configuration) = find_configuration(object)? else { return Ok(is_of_groups) };
        self.configuration = Some((file, configuration));
        Ok(true)
    }

    /// Keeps a node, a pod or an object that says more about those, and returns whether the state depends on it.
    fn add_listed(&mut self, object: &Value, line: u64) -> Result<bool, KubernetesError> {
        let is_in_inventory = self.inventory.add(object);
        let parsed = Object::read(object)?;
        if let Object::Pod(pod) = &parsed {
            self.groups.add_pod(pod, object);
        }
        let file = self.file();
        file.last_condition = file.last_condition.max(last_condition(object).unwrap_or_default());
        match parsed {
            Object::Node(node) => file.nodes.push((line, node)),
            Object::Pod(pod) => file.pods.push((line, *pod)),
            Object::Budget(key, budget) => file.budgets.push((key, budget)),
            Object::List => {}
            Object::Service(key, selector) => {
                file.selectors.push((key, selector));
                return Ok(false);
            }
            Object::Other => return Ok(is_in_inventory),
        }
        Ok(true)
    }

    /// The latest time in the conditions and events so far. The dump was taken after it.
    pub(crate) fn latest(&self) -> Option<SimTime> {
        let conditions = self.files.iter().map(|file| file.last_condition).max();
        conditions.filter(|time| *time > SimTime::ZERO).max(self.inventory.latest)
    }

    /// Whether any file has nodes.
    pub fn has_nodes(&self) -> bool {
        self.files.iter().any(|file| !file.nodes.is_empty())
    }

    /// Whether any file has pods.
    pub fn has_pods(&self) -> bool {
        self.files.iter().any(|file| !file.pods.is_empty())
    }

    /// The cluster at the time of the dump. A node or pod that is listed twice counts as it was listed first.
    pub(crate) fn state(mut self) -> Result<State, KubernetesError> {
        let groups_source = self.first_of_groups.take().unwrap_or_default();
        if !self.has_nodes() && !self.has_pods() && self.groups.has_objects() {
            return Err(KubernetesError(format!(
                "{}: there are queues or jobs, but no nodes; add the output of kubectl get nodes -o yaml",
                groups_source.file
            )));
        }
        let (mut pods, mut pod_sources, mut budgets) = (Vec::new(), Vec::new(), Vec::new());
        let (mut nodes, mut node_sources) = (BTreeMap::new(), BTreeMap::new());
        for file in self.files {
            let source = |line| Source { file: Arc::clone(&file.name), line };
            for (line, node) in file.nodes {
                node_sources.entry(Arc::clone(&node.node.name)).or_insert_with(|| source(line));
                nodes.entry(Arc::clone(&node.node.name)).or_insert(node);
            }
            for (line, pod) in file.pods {
                pod_sources.push(source(line));
                pods.push(pod);
            }
            budgets.extend(file.budgets.into_iter().map(|(_, budget)| budget));
        }
        let simulated = if nodes.is_empty() {
            self.groups.add_uncreated_pods(&mut pods, None);
            None
        } else {
            self.groups.submit(&mut pods)?
        };
        pod_sources.resize(pods.len(), groups_source.clone());
        let mut assembly = self.groups.assemble(simulated, &mut pods)?;
        let configuration = self.configuration.as_ref();
        let is_profile = |name: &str| configuration.is_some_and(|(_, document)| has_profile(document, name));
        // Kueue checks a flavor's own taints before the pods exist.
        let has_implied_tolerations = !assembly.as_ref().is_some_and(Assembly::checks_taints_itself)
            && diagnosis::add_implied_tolerations(&nodes, &mut pods);
        diagnosis::find_blockers(&nodes, &mut pods, &self.inventory, &is_profile);
        diagnosis::check_admission(&mut pods, &self.inventory, &self.groups);
        let quotas = diagnosis::apply_quotas(&mut pods, &self.groups, assembly.as_ref());
        if let Some(assembly) = &mut assembly {
            assembly.apply_blockers(&pods);
            assembly.apply_events(&self.inventory.events);
        }
        self.inventory.resolve(pods.iter_mut().filter(|pod| !pod.is_superseded));
        self.inventory.complete(&mut nodes, pods.iter());
        diagnosis::find_misfits(&nodes, &mut pods, &self.inventory.events);
        let cluster =
            ClusterState::of(&nodes, &pods, assembly.as_ref(), budgets, &self.inventory, configuration)?;
        Ok(State {
            cluster: ClusterState { quotas, catalog: self.inventory.catalog, ..cluster },
            has_implied_tolerations,
            nodes,
            node_sources: node_sources.into_values().collect(),
            pods,
            pod_sources,
            has_unused_queues: assembly.is_none() && self.groups.has_objects(),
            groups: assembly.map(|assembly| assembly.groups).unwrap_or_default(),
            groups_source,
            unreadable_jobs: self.groups.unreadable_jobs().to_vec(),
            repeated_manifests: self.groups.repeated_manifests().to_vec(),
        })
    }
}
