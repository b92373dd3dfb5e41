//! The objects of a dump that say more about its nodes and pods: devices, volumes, Jobs, priority classes and events.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{CLAIM_PREFIX, HOST_PORT_PREFIX, Selector};
use switchyard_model::{CollectTree, NamedResources, SimTime};

use super::devices::{Counted, Devices};
use super::diagnosis::Storage;
use super::events::{Event, EventLog, Origin};
use super::object::KUEUE_PREFIX;
use super::resources::{is_accelerator, is_gpu_share};
use super::spec::{namespace, selector};
use super::{Catalog, Caveat, ListedNode, ListedPod};
use crate::parse::json::{at, list, text};
use switchyard_text::stamp;

/// A namespace and a name.
type Key = (String, String);

/// Collects the objects that say more about nodes and pods, such as devices and volumes, and applies them.
#[derive(Debug, Default)]
pub(crate) struct Inventory {
    pub(super) catalog: Catalog,
    pub(super) devices: Devices,
    pub(super) storage: Storage,
    /// The node affinity of each volume.
    volumes: BTreeMap<String, Vec<Selector>>,
    /// The `activeDeadlineSeconds` of each Job that has one, and when the Job started.
    deadlines: BTreeMap<Key, (u64, Option<SimTime>)>,
    /// The value of each priority class, and whether it preempts.
    priorities: BTreeMap<String, (i32, bool)>,
    pub(super) events: EventLog,
    /// Whether any priority class comes from the cluster, and not from a manifest.
    pub(super) lists_priority_classes: bool,
    /// Whether Kueue holds a suspended Job, which has no pods yet.
    pub(super) has_kueue_jobs: bool,
    /// The time of the latest event.
    pub(super) latest: Option<SimTime>,
}

impl Inventory {
    /// Takes note of an object, and returns whether it was of a kind that matters here.
    pub(crate) fn add(&mut self, object: &Value) -> bool {
        let key = (namespace(object), text(object, "metadata.name"));
        self.events.add_conditions(object);
        match object["kind"].as_str() {
            Some("StatefulSet") => {
                self.storage.add_templates(object);
                return false;
            }
            Some("PersistentVolumeClaim") => self.storage.add_claim(object),
            Some("StorageClass") => self.storage.add_class(object),
            Some("PersistentVolume") => {
                self.storage.add_volume(object);
                let terms = list(object, "spec.nodeAffinity.required.nodeSelectorTerms");
                self.volumes.insert(key.1, terms.iter().map(selector).collect());
            }
            Some("Job") => {
                let labels = at(object, "metadata.labels").as_object();
                // A manifest without a queue is answered by itself, along with any label that is mistyped.
                let is_applied = at(object, "metadata.creationTimestamp").is_string();
                let is_for_kueue = |key: &String| {
                    key.strip_prefix(KUEUE_PREFIX).is_some_and(|name| is_applied || name == "queue-name")
                };
                self.has_kueue_jobs |= at(object, "spec.suspend") == true
                    && labels.is_some_and(|labels| labels.keys().any(is_for_kueue));
                if let Some(secs) = at(object, "spec.activeDeadlineSeconds").as_u64() {
                    self.deadlines.insert(key, (secs, stamp(&text(object, "status.startTime"))));
                }
                // A Job that was never submitted has no pods, and the caller should say that it is ignored.
                return is_applied;
            }
            Some("PriorityClass") => {
                self.lists_priority_classes |= at(object, "metadata.creationTimestamp").is_string();
                let value = text(object, "value").parse().unwrap_or(0);
                self.priorities.insert(key.1, (value, object["preemptionPolicy"] != "Never"));
            }
            Some("BindRequest") => self.events.add_bind_request(object),
            Some("Event") => self.add_event(object),
            _ => return self.devices.add(object),
        }
        true
    }

    fn add_event(&mut self, object: &Value) {
        let event = Event::read(object);
        self.latest = self.latest.max(event.time);
        if event.is_warning || event.origin != Origin::Other || event.kind == "PersistentVolumeClaim" {
            self.events.add(event);
        }
    }

    /// Applies these objects to all pods of one dump.
    pub(crate) fn resolve<'a>(&self, pods: impl Iterator<Item = &'a mut ListedPod>) {
        let mut pods: Vec<&mut ListedPod> = pods.collect();
        let mut users: BTreeMap<Key, usize> = BTreeMap::new();
        for pod in &pods {
            for claim in pod.claims.iter().filter(|claim| !claim.name.is_empty()) {
                *users.entry((pod.namespace.clone(), claim.name.clone())).or_default() += 1;
            }
        }
        let has_allocations = pods.iter().any(|pod| !pod.claims.is_empty() && !pod.node.is_empty());
        for pod in &mut pods {
            self.resolve_volumes(pod);
            let key = |name: &str| (pod.namespace.clone(), name.to_owned());
            if let Some(&(secs, job_start)) =
                self.deadlines.get(&key(&pod.owner.1)).filter(|_| pod.owner.0 == "Job")
            {
                let used =
                    pod.started.zip(job_start).map_or(0, |(own, job)| own.since(job).as_micros() / 1_000_000);
                let left = secs.saturating_sub(used).max(1);
                pod.deadline_secs = Some(pod.deadline_secs.map_or(left, |own| own.min(left)));
            }
            let mut events = self.events.about("Pod", (&pod.namespace, &pod.name), pod.created);
            if let Some(event) =
                events.find(|event| pod.message.is_empty() && event.origin == Origin::Scheduler)
            {
                pod.message.clone_from(&event.message);
            }
            let is_refused = pod.message.contains("allocate all claims");
            self.resolve_claims(
                pod,
                &users,
                is_refused && !has_allocations && self.catalog.lists("deviceclasses"),
            );
            if let Some(&(value, preempts)) =
                pod.priority_class.as_ref().and_then(|class| self.priorities.get(class))
            {
                (pod.spec.priority, pod.spec.preempts, pod.priority_class) = (value, preempts, None);
            }
        }
    }

    fn resolve_claims(&self, pod: &mut ListedPod, users: &BTreeMap<Key, usize>, has_no_devices: bool) {
        for mut claim in std::mem::take(&mut pod.claims) {
            claim.is_described = self.devices.described(&pod.namespace, &claim).is_some();
            let is_shared = users.get(&(pod.namespace.clone(), claim.name.clone())) > Some(&1);
            let counted = self.devices.count(&pod.namespace, &claim, has_no_devices);
            pod.diagnosis.has_uncounted_claims |= is_shared || !matches!(counted, Counted::Exactly(_));
            match counted {
                _ if is_shared => {
                    pod.caveats.push(Caveat::unmodeled("resource claims that several pods share"));
                }
                Counted::Missing => pod.claims.push(claim),
                Counted::Unmodeled => {
                    pod.caveats.push(Caveat::unmodeled("resource claims that select or partition devices"));
                }
                Counted::Exactly(devices) => {
                    for amounts in [&mut pod.spec.requests, &mut pod.spec.scored_requests] {
                        amounts.gpus = amounts.gpus.saturating_add(gpus_among(&devices));
                    }
                    pod.named.add_all(&devices);
                }
            }
        }
        pod.caveats.dedup();
    }

    /// A bound volume limits the pod to the nodes that can reach it.
    fn resolve_volumes(&self, pod: &mut ListedPod) {
        for claim in std::mem::take(&mut pod.volumes) {
            let is_explained = pod.caveats.iter().any(Caveat::is_obstacle);
            if self.storage.is_for_one_pod(pod, &claim.name) && !is_explained {
                pod.caveats.push(Caveat::unmodeled("a ReadWriteOncePod volume"));
            }
            let volume = self.storage.volume(pod, &claim.name);
            let follows_pod = self.storage.follows_pod(pod, &claim.name);
            let terms = volume.and_then(|volume| self.volumes.get(volume));
            pod.volume_affinity.extend(terms.map(|terms| (claim.name.clone(), terms.clone())));
            match terms {
                _ if volume == Some("") && (follows_pod || pod.diagnosis.blocker.is_some()) => {}
                _ if volume == Some("") => {
                    pod.caveats.push(Caveat::unmodeled("volume claims that aren't bound yet"));
                }
                None => pod.volumes.push(claim),
                Some(terms) if terms.is_empty() => {}
                Some(terms) => pod.spec.volume_nodes.push(terms.clone()),
            }
        }
        pod.caveats.dedup();
    }

    /// Gives nodes what these pods request and `allocatable` doesn't list: host ports and claimed devices. Shares of a
    /// GPU that no node lists are counted outside kube-scheduler, so they are unlimited here.
    pub(crate) fn complete<'a>(
        &self,
        nodes: &mut BTreeMap<Arc<str>, ListedNode>,
        pods: impl Iterator<Item = &'a ListedPod>,
    ) {
        let requested: BTreeSet<&Arc<str>> =
            pods.flat_map(|pod| pod.named.iter().map(|(name, _)| name)).collect_tree();
        for name in requested {
            let is_unlisted = is_gpu_share(name) && nodes.values().all(|node| node.named.get(name) == 0);
            for ListedNode { node, named, .. } in nodes.values_mut() {
                if name.starts_with(CLAIM_PREFIX) {
                    let count = self.devices.on_node(&node.name, name);
                    named.add(name, count);
                    node.allocatable.gpus =
                        node.allocatable.gpus.saturating_add(if is_accelerator(name) { count } else { 0 });
                } else if name.starts_with(HOST_PORT_PREFIX) {
                    named.add(name, 1);
                } else if is_unlisted {
                    named.add(name, 1 << 60);
                }
            }
        }
    }
}

fn gpus_among(resources: &NamedResources) -> u64 {
    resources
        .iter()
        .filter(|(name, _)| is_accelerator(name))
        .fold(0, |sum, (_, count)| sum.saturating_add(count))
}
