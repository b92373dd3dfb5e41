//! A dump, or a series of dumps, as the jobs that were submitted and how long each ran.
//!
//! # What a replay makes of a dump
//!
//! - All nodes are in service. MIG slices, time-sliced GPUs, GPUs named by model (`nvidia.com/a100`) and other
//!   accelerators count as one GPU each, but a pod only gets the kind that it requests. Other extended resources
//!   and host ports are counted by name. The output names what isn't modeled, with the number of pods affected.
//!
//! A replay numbers a dump's jobs from 1. Their names are in the last column of `--starts`, and `explain --at`
//! takes either.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{DisruptionBudget, HOSTNAME, Node, Selector};
use switchyard_model::{CollectTree, SharedSort, SimDuration, SimTime};
use switchyard_queues::{Kind, Queues};

use super::{Dump, File, Key};
use crate::kubernetes::{KubernetesError, ListedNode, ListedPod, Scarce};

/// A pod that is created this much later than the first of its group belongs to a later run of that group.
const GROUP_WINDOW: SimDuration = SimDuration::from_secs(60);

/// What has run on a cluster. An object that is in several files counts once, as the newest file has it.
#[derive(Debug, Default)]
pub struct History {
    /// The names of the files, oldest first.
    pub files: Vec<Arc<str>>,
    /// The nodes as they are listed, by name.
    pub listed_nodes: Vec<ListedNode>,
    /// The nodes, with the requests of their long-running services subtracted.
    pub nodes: Vec<Node>,
    /// The extended resources that can keep a pod from a node.
    pub scarce: Scarce,
    /// The jobs, in order of creation.
    pub jobs: Vec<PastJob>,
    /// The pods that run indefinitely.
    pub services: Vec<ListedPod>,
    /// The selectors of Services.
    pub selectors: Vec<Selector>,
    /// The disruption budgets.
    pub budgets: Vec<DisruptionBudget>,
    /// Set if the jobs were assigned to the queues of Kueue, Volcano or KAI.
    pub queues: Option<PastQueues>,
}

/// Pods that were created together.
#[derive(Debug)]
pub struct PastJob {
    /// `namespace/name`. A job that hasn't ended has the same name in a forecast.
    pub name: String,
    /// The job's pods in order of creation. There is at least one.
    pub pods: Vec<PastPod>,
}

/// A pod of a job.
#[derive(Debug)]
pub struct PastPod {
    /// The pod as it was last seen.
    pub pod: ListedPod,
    /// When it was created, in Unix time.
    pub created: SimTime,
    /// How long it has run, if it has started.
    pub ran: Option<SimDuration>,
}

/// The queues that a [`History`]'s jobs were assigned to.
#[derive(Debug)]
pub struct PastQueues {
    /// The queues and the scheduler's configuration.
    pub queues: Queues,
    /// The node labels that flavors and topologies select by.
    pub label_keys: BTreeSet<String>,
    /// What a replay leaves out, a noun phrase each.
    pub unmodeled: Vec<String>,
    /// How many pods are left out because they are in none of the queues.
    pub skipped_pods: usize,
}

impl PastJob {
    /// The pods that did the job's work. One that failed right away was replaced, unless all of them failed.
    pub fn workers(&self) -> impl Iterator<Item = &PastPod> {
        let (submitted, have_all_failed) =
            (self.pods[0].created, self.pods.iter().all(|one| one.pod.has_failed));
        let was_replaced = move |pod: &ListedPod| {
            pod.has_failed && pod.ended.is_some_and(|ended| ended.since(submitted) <= GROUP_WINDOW)
        };
        self.pods.iter().filter(move |one| have_all_failed || !was_replaced(&one.pod))
    }
}

/// The pods of one file.
struct Listing<'a> {
    file: &'a File,
    /// The pods, by creation time, namespace and name.
    pods: BTreeMap<(SimTime, Key), ListedPod>,
    services: BTreeMap<Key, ListedPod>,
    namespaces: BTreeSet<String>,
    /// The latest time that the file mentions.
    latest: SimTime,
}

impl<'a> Listing<'a> {
    fn of(file: &'a File) -> Self {
        let (pods, services, namespaces) = Default::default();
        let mut listing = Listing { file, pods, services, namespaces, latest: file.last_condition };
        file.pods.iter().for_each(|(_, pod)| listing.add(pod.clone()));
        listing
    }

    fn add(&mut self, pod: ListedPod) {
        let key = (pod.namespace.clone(), pod.name.clone());
        self.namespaces.insert(pod.namespace.clone());
        if pod.is_service {
            self.services.insert(key, pod);
        } else if let Some(created) = pod.created {
            self.latest =
                [pod.started, pod.ended].into_iter().flatten().fold(self.latest.max(created), SimTime::max);
            self.pods.insert((created, key), pod);
        }
    }
}

impl Dump {
    /// The jobs for a scheduler without queues. The pods of one Workload or PodGroup are still one job.
    pub fn history(&self) -> History {
        let mut listings: Vec<Listing<'_>> = self.files.iter().map(Listing::of).collect();
        self.groups.identify(listings.iter_mut().flat_map(|listing| listing.pods.values_mut()));
        self.merge(listings)
    }

    /// The jobs of Kueue, Volcano or KAI with their queues and priorities, including those that have no pods yet. Without any
    /// queues, this is the plain [history](Self::history).
    ///
    /// # Errors
    /// When a configuration or a pending job is malformed.
    pub fn history_by_queue(&self) -> Result<History, KubernetesError> {
        if let Some(error) = &self.configuration_error {
            return Err(error.clone());
        }
        let pods = self.files.iter().flat_map(|file| &file.pods).map(|(_, pod)| pod);
        let Some((kind, _)) = self.groups.scheduler(pods) else { return Ok(self.history()) };
        let mut listings: Vec<Listing<'_>> = self.files.iter().map(Listing::of).collect();
        let queues = self.assign_queues(kind, &mut listings)?;
        Ok(History { queues: Some(queues), ..self.merge(listings) })
    }

    fn assign_queues(&self, kind: Kind, listings: &mut [Listing<'_>]) -> Result<PastQueues, KubernetesError> {
        let queues = self.groups.queues(kind);
        let label_keys = label_keys(&queues);
        let mut fractions = 0;
        for listing in &mut *listings {
            let pods = listing.pods.values_mut().chain(listing.services.values_mut());
            fractions += pods.map(|pod| usize::from(pod.round_up_gpu_fraction())).sum::<usize>();
        }
        let pods = listings.iter_mut().flat_map(|listing| listing.pods.values_mut());
        let future = self.groups.enqueue(kind, pods, &label_keys)?;
        if let Some(newest) = listings.iter_mut().max_by_key(|listing| listing.latest) {
            future.into_iter().for_each(|pod| newest.add(pod));
        }
        let skip =
            |listing: &mut Listing<'_>| listing.pods.extract_if(.., |_, pod| pod.queue.is_none()).count();
        let skipped_pods = listings.iter_mut().map(skip).sum();
        let counts = [
            (skipped_pods, "pods outside the simulated queues, which are skipped"),
            (fractions, "fractional GPU requests, which are rounded up to whole GPUs"),
        ];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let counts = counts.map(|(count, what)| format!("{what} (pods affected: {count})"));
        Ok(PastQueues {
            queues,
            label_keys,
            skipped_pods,
            unmodeled: counts.chain(self.groups.unmodeled(kind)).collect(),
        })
    }

    fn merge(&self, mut listings: Vec<Listing<'_>>) -> History {
        listings.shared_sort_by_key(|listing| listing.latest);
        let mut last_seen: BTreeMap<String, SimTime> = BTreeMap::new();
        for listing in &mut listings {
            // File by file, since a pod that is in two dumps doesn't share its claims with itself.
            self.inventory.resolve(listing.pods.values_mut().chain(listing.services.values_mut()));
            last_seen.extend(listing.namespaces.iter().map(|namespace| (namespace.clone(), listing.latest)));
        }
        let end = listings.last().map_or(SimTime::ZERO, |listing| listing.latest);
        let (mut pods, mut services, mut nodes) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let (mut selectors, mut budgets, mut files) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
        for Listing { file, pods: own_pods, services: own_services, latest, .. } in listings {
            // If a newer file has pods of the same namespace, then what only this one has is gone.
            let is_current = |pod: &ListedPod| last_seen.get(&pod.namespace) == Some(&latest);
            for ((created, key), pod) in own_pods {
                let seen = if is_current(&pod) { end } else { latest };
                let ran = pod.started.map(|started| pod.ended.unwrap_or(seen).since(started));
                pods.insert((created, key), PastPod { pod, created, ran });
            }
            services.extend(own_services.into_iter().filter(|(_, pod)| is_current(pod)));
            nodes
                .extend(file.nodes.iter().map(|(_, listed)| (Arc::clone(&listed.node.name), listed.clone())));
            selectors.extend(file.selectors.iter().cloned());
            budgets.extend(file.budgets.iter().cloned());
            files.push(Arc::clone(&file.name));
        }
        let listed_nodes = nodes.values().cloned().collect();
        self.inventory.complete(&mut nodes, pods.values().map(|one| &one.pod).chain(services.values()));
        for service in services.values().filter(|service| service.ended.is_none()) {
            if let Some(node) = nodes.get_mut(&*service.node) {
                node.reserve(service);
            }
        }
        let offered: Vec<_> = nodes.values().map(|node| &node.named).collect();
        let scarce = Scarce::among(&offered, pods.values().map(|one| &one.pod.named));
        let with_extended = |ListedNode { mut node, named, .. }| {
            node.extended.add_all(&scarce.of(&named));
            node
        };
        History {
            files,
            listed_nodes,
            nodes: nodes.into_values().map(with_extended).collect(),
            scarce,
            jobs: jobs_of(pods.into_values()),
            services: services.into_values().collect(),
            selectors: selectors.into_values().collect(),
            budgets: budgets.into_values().collect(),
            queues: None,
        }
    }
}

/// Groups pods, which come in the order of their creation.
fn jobs_of(pods: impl Iterator<Item = PastPod>) -> Vec<PastJob> {
    let mut jobs: Vec<PastJob> = Vec::new();
    let mut latest_of_group: BTreeMap<String, usize> = BTreeMap::new();
    for one in pods {
        let group = one.pod.job.as_ref().map(|job| &job.object).or(one.pod.group.as_ref());
        match group.and_then(|group| latest_of_group.get(group)) {
            Some(&place) if one.created.since(jobs[place].pods[0].created) <= GROUP_WINDOW => {
                jobs[place].pods.push(one);
            }
            _ => {
                latest_of_group.extend(group.map(|group| (group.clone(), jobs.len())));
                let name = one.pod.job.as_ref().map(|job| &job.name).or(group);
                jobs.push(PastJob {
                    name: name.cloned().unwrap_or_else(|| one.pod.label()),
                    pods: vec![one],
                });
            }
        }
    }
    jobs
}

fn label_keys(queues: &Queues) -> BTreeSet<String> {
    let specs = || queues.objects.iter().map(|object| &object["spec"]);
    let of_flavors = specs()
        .filter_map(|spec| spec["nodeLabels"].as_object())
        .flat_map(|labels| labels.keys().map(String::as_str));
    let of_levels = specs()
        .filter_map(|spec| spec["levels"].as_array())
        .flatten()
        .filter_map(|level| level["nodeLabel"].as_str());
    of_flavors.chain(of_levels).filter(|key| *key != HOSTNAME).map(str::to_owned).collect_tree()
}
