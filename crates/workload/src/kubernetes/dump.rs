//! `kubectl get nodes,pods -o json` as a trace: each pod comes when it was created, and runs as long as it did.

mod queued;

use std::collections::{BTreeMap, BTreeSet};
use std::io::BufRead;
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{DisruptionBudget, Node, Selector};
use switchyard_model::{NamedResources, SimDuration, SimTime};
use switchyard_site::kubernetes::{
    Caveat, Inventory, ListedNode, ListedPod, Object, Scarce, last_condition, yaml,
};
use switchyard_site::parse::{entries, shown};

use super::trace::Group;
use super::{DumpSummary, KubernetesError, PodTrace};
use crate::ReadError;
use crate::source::Source;
use queued::Queued;

/// A pod that is created so much later than the first of its group belongs to a later run of it.
const GROUP_WINDOW: SimDuration = SimDuration::from_secs(60);

/// How the notes begin that belong next to the results of a comparison.
pub(super) const NOT_MODELED: &str = "not modeled: ";

/// How long the jobs of a dump with queues run if none of its pods has a start time.
const ASSUMED_RUNTIME: SimDuration = SimDuration::from_secs(3_600);

const SCHEDULERS_NAMED: usize = 5;

/// Whether a file begins like what `kubectl get` prints as JSON or YAML. A scheduler's configuration is not a dump.
pub fn is_dump(head: &[u8]) -> bool {
    Source::open("", Box::new(head)).is_ok_and(|source| {
        if yaml::is_yaml(source.head()) {
            let has = |text: &str| source.head().contains(text);
            return !has("KubeSchedulerConfiguration") || has("kind: Node") || has("kind: Pod");
        }
        let has = |member: &str| source.head().contains(&format!("\"{member}\""));
        has("items") && (has("apiVersion") || has("kind") || has("metadata"))
            || has("apiVersion") && has("metadata")
    })
}

/// A pod that is part of a job.
#[derive(Clone, Copy)]
struct JobPod<'a> {
    pod: &'a ListedPod,
    created: SimTime,
    /// How long it has run, if it has started.
    ran: Option<SimDuration>,
}

/// The objects of one or several files. An object that is in several counts once, as the newest one has it.
#[derive(Debug, Default)]
pub struct Dump {
    files: Vec<File>,
    inventory: Inventory,
    /// Set if it was read [with its queues](Self::with_queues).
    queued: Option<Queued>,
}

#[derive(Debug, Default)]
struct File {
    name: String,
    nodes: BTreeMap<Arc<str>, ListedNode>,
    /// By namespace, name and time of creation.
    pods: BTreeMap<(String, String, SimTime), ListedPod>,
    /// Pods that run indefinitely, by namespace and name.
    services: BTreeMap<(String, String), ListedPod>,
    /// Those of which it has any pod.
    namespaces: BTreeSet<String>,
    selectors: BTreeMap<(String, String), Selector>,
    budgets: BTreeMap<(String, String), DisruptionBudget>,
    /// The latest moment that it names.
    latest: SimTime,
}

impl Dump {
    /// Adds a file, which may be packed with gzip. `name` is what messages call it.
    ///
    /// # Errors
    /// When it is neither JSON nor YAML, or an object lacks what it needs.
    pub fn add<'a>(&mut self, name: &str, input: Box<dyn BufRead + 'a>) -> Result<(), KubernetesError> {
        let mut file = File { name: name.to_owned(), ..File::default() };
        each_object(name, input, &mut |object| {
            self.inventory.add(object);
            file.add(Object::read(object)?, object)
        })?;
        self.insert(file);
        Ok(())
    }

    fn insert(&mut self, file: File) {
        self.files.insert(self.files.partition_point(|other| other.latest <= file.latest), file);
        // File by file, since a pod that is in two dumps doesn't share its claims with itself.
        for file in &mut self.files {
            self.inventory.resolve(file.pods.values_mut().chain(file.services.values_mut()));
        }
    }

    /// Whether any file had nodes.
    pub fn has_nodes(&self) -> bool {
        self.files.iter().any(|file| !file.nodes.is_empty())
    }

    /// Whether any file had pods.
    pub fn has_pods(&self) -> bool {
        self.files.iter().any(|file| !file.namespaces.is_empty())
    }

    /// Whether a file with pods of this namespace is newer than `file`, so that what only `file` has is gone.
    fn is_outdated(&self, file: &File, namespace: &str) -> bool {
        self.files.iter().any(|other| other.latest > file.latest && other.namespaces.contains(namespace))
    }

    fn services(&self) -> BTreeMap<&(String, String), &ListedPod> {
        let current =
            |file| move |((namespace, _), _): &(&(String, String), _)| !self.is_outdated(file, namespace);
        self.files.iter().flat_map(|file| file.services.iter().filter(current(file))).collect()
    }

    /// The nodes by name, without what their services take.
    pub fn nodes(&self) -> Vec<Node> {
        self.nodes_and_scarce().0
    }

    fn nodes_and_scarce(&self) -> (Vec<Node>, Scarce) {
        let mut nodes: BTreeMap<_, _> = self.files.iter().flat_map(|file| file.nodes.clone()).collect();
        let jobs = self.pods();
        self.inventory
            .complete(&mut nodes, jobs.iter().map(|one| one.pod).chain(self.services().into_values()));
        for service in self.services().into_values().filter(|service| service.ended.is_none()) {
            if let Some(node) = nodes.get_mut(&*service.node) {
                node.reserve(service);
            }
        }
        let offered: Vec<_> = nodes.values().map(|node| &node.named).collect();
        let scarce = Scarce::among(&offered, jobs.iter().map(|one| &one.pod.named));
        let with_extended = |ListedNode { mut node, named, .. }| {
            node.add_extended(&scarce.of(&named));
            node
        };
        (nodes.into_values().map(with_extended).collect(), scarce)
    }

    /// The pods of jobs, by creation.
    fn pods(&self) -> Vec<JobPod<'_>> {
        let (mut pods, latest) =
            (BTreeMap::new(), self.files.last().map_or(SimTime::ZERO, |file| file.latest));
        for file in &self.files {
            for ((namespace, name, created), pod) in &file.pods {
                let seen = || if self.is_outdated(file, namespace) { file.latest } else { latest };
                let ran = pod.started.map(|started| pod.ended.unwrap_or_else(seen).since(started));
                pods.insert((created, namespace, name), JobPod { pod, created: *created, ran });
            }
        }
        pods.into_values().collect()
    }

    /// What a comparison on this dump leaves out, a sentence each.
    pub fn cautions(&self) -> Vec<String> {
        let pods = self.pods();
        let (mut caveats, mut managers) = (BTreeMap::<Caveat, usize>::new(), BTreeMap::<&str, usize>::new());
        for JobPod { pod, .. } in &pods {
            pod.caveats().into_iter().for_each(|caveat| *caveats.entry(caveat).or_default() += 1);
            pod.queue_manager.into_iter().for_each(|name| *managers.entry(name).or_default() += 1);
        }
        let managed = managers.into_iter().filter(|_| self.queued.is_none()).map(|(name, count)| {
            format!("{NOT_MODELED}the queues and quotas of {name} (pods affected: {count}).")
        });
        let left_out = caveats.into_iter().map(|(Caveat { what, command, .. }, count)| {
            let remedy =
                command.map(|command| format!(" Add the output of `{command}`.")).unwrap_or_default();
            format!("{NOT_MODELED}{what} (pods affected: {count}).{remedy}")
        });
        let has_pod_rules = |one: &&JobPod<'_>| {
            let spec = &one.pod.spec;
            spec.affinity.iter().any(|term| term.weight.is_none())
                || spec.spread.iter().any(|rule| rule.required)
        };
        let ruled = Some(pods.iter().filter(has_pod_rules).count()).filter(|count| *count > 0).map(|count| {
            format!("{NOT_MODELED}pod affinity and topology spread, except under kube-scheduler (pods affected: {count}).")
        });
        managed.chain(left_out).chain(ruled).collect()
    }

    /// How many nodes and pods of each sort it has.
    pub fn summary(&self) -> DumpSummary {
        let nodes: BTreeMap<_, _> = self.files.iter().flat_map(|file| &file.nodes).collect();
        let (jobs, services) = (self.pods(), self.services());
        DumpSummary::of(nodes.into_values(), jobs.iter().map(|one| one.pod).chain(services.into_values()))
    }

    /// The pods as jobs on these nodes. If they aren't the dump's own, requests for resources that none of them has are ignored.
    ///
    /// # Errors
    /// When no pod is a job that has started, there are too many, or the nodes make no fleet.
    pub fn trace(self, nodes: Vec<Node>) -> Result<PodTrace, KubernetesError> {
        let (name, pods) =
            (self.files.iter().map(|file| &*file.name).collect::<Vec<_>>().join(", "), self.pods());
        let mut known: Vec<SimDuration> = pods.iter().filter_map(|one| one.ran).collect();
        known.sort_unstable();
        let assumed = (self.queued.is_some() && !pods.is_empty()).then_some(ASSUMED_RUNTIME);
        let median = known.get(known.len() / 2).copied().or(assumed).ok_or_else(|| {
            KubernetesError::new(format!(
                "{name}: no job has a pod that started, so there is nothing to replay; provide the output of \
                 kubectl get nodes,pods -A -o json, including finished pods"
            ))
        })?;
        let mut notes = Vec::new();
        let mut note = |count: usize, what: &str| {
            notes.extend((count > 0).then(|| format!("{name}: {what} ({count}).")));
        };
        note(
            self.services().len(),
            "long-running pods (such as Deployments and DaemonSets) keep the resources that they request on their nodes",
        );
        let running = pods.iter().filter(|one| one.ran.is_some() && one.pod.ended.is_none());
        note(running.count(), "pods that were still running are replayed with their runtime so far");
        note(
            pods.len() - known.len(),
            &match known.len() {
                0 => format!("no pod has a start time, so all are assumed to run for {median}"),
                _ => format!("pods that never started are given the median runtime of {median}"),
            },
        );
        let (own_nodes, mut counted) = self.nodes_and_scarce();
        if nodes != own_nodes {
            counted = Scarce::offered_by(&nodes);
            let requests = pods.iter().flat_map(|one| one.pod.named.iter().map(|(name, _)| (name, 1)));
            for (resource, count) in counted.ignored(&requests.collect::<NamedResources>()) {
                note(
                    count as usize,
                    &format!(
                        "requests for {} are ignored, because no node has that resource",
                        shown(resource)
                    ),
                );
            }
        }
        notes.extend(self.cautions().iter().map(|words| format!("{name}: {words}")));
        let selectors: BTreeMap<_, _> = self.files.iter().flat_map(|file| &file.selectors).collect();
        let spec = |JobPod { pod, .. }: &JobPod<'_>| {
            let mut spec = pod.spec.clone();
            for selector in selectors.values().filter(|one| one.matches(&pod.spec.labels)) {
                spec.selected_by_service(selector);
            }
            spec.add_extended(&counted.of(&pod.named));
            Arc::new(spec)
        };
        let group = |mut gang: Vec<JobPod<'_>>| {
            let JobPod { pod: first, created: submit, .. } = gang[0];
            let account = first.queue.as_deref().unwrap_or(&first.namespace).into();
            // A pod that failed early was replaced.
            if gang.iter().any(|one| !one.pod.has_failed) {
                gang.retain(|JobPod { pod, .. }| {
                    pod.ended.is_none_or(|ended| !pod.has_failed || ended.since(submit) > GROUP_WINDOW)
                });
            }
            // The pod that started last did not wait for the others.
            let duration = gang.iter().filter_map(|one| one.ran).min().unwrap_or(median);
            Group { account, submit, duration, pods: gang.iter().map(spec).collect() }
        };
        let (mut gangs, mut open): (Vec<Vec<JobPod<'_>>>, BTreeMap<&str, usize>) = Default::default();
        let mut schedulers: BTreeMap<&str, usize> = BTreeMap::new();
        for one in pods {
            *schedulers.entry(&one.pod.scheduler).or_default() += 1;
            match one.pod.group.as_deref().and_then(|group| open.get(group)) {
                Some(&place) if one.created.since(gangs[place][0].created) <= GROUP_WINDOW => {
                    gangs[place].push(one);
                }
                _ => {
                    open.extend(one.pod.group.as_deref().map(|group| (group, gangs.len())));
                    gangs.push(vec![one]);
                }
            }
        }
        notes.extend(recorded(&gangs).filter(|_| !known.is_empty()).map(|words| format!("{name}: {words}")));
        let others = schedulers
            .iter()
            .filter(|(other, _)| **other != super::DEFAULT_SCHEDULER && self.queued.is_none());
        for (other, count) in others.take(SCHEDULERS_NAMED) {
            let other = shown(other);
            notes.push(format!(
                "{name}: pods that specify the scheduler \"{other}\" are scheduled like all other pods ({count})."
            ));
        }
        let most_named = schedulers.into_iter().max_by_key(|(_, count)| *count);
        let budgets: BTreeMap<_, _> = self.files.iter().flat_map(|file| &file.budgets).collect();
        let label_keys = self.queued.as_ref().map(|queued| queued.label_keys.clone()).unwrap_or_default();
        let mut trace =
            PodTrace::of_groups(&name, gangs.into_iter().map(group).collect(), nodes, &label_keys)?;
        if let Some(queued) = &self.queued {
            notes.extend(queued.notes.iter().map(|note| format!("{name}: {note}")));
            trace.jobs.iter_mut().for_each(|job| queued.complete(job));
        }
        Ok(PodTrace {
            notes,
            scheduler: most_named.map_or(super::DEFAULT_SCHEDULER, |(name, _)| name).to_owned(),
            budgets: budgets.into_values().cloned().collect(),
            ..trace
        })
    }
}

fn each_object<'a>(
    name: &str,
    input: Box<dyn BufRead + 'a>,
    take: &mut dyn FnMut(&Value) -> Result<(), KubernetesError>,
) -> Result<(), KubernetesError> {
    let mut source = Source::open(name, input)?;
    let mut take = |object: &Value, _| take(object).map_err(|error| error.to_string());
    if yaml::is_yaml(source.head()) {
        yaml::each(name, &source.whole()?, &mut take)?;
    } else {
        entries::each(name, source.reader(), &mut take).map_err(ReadError::from)?;
    }
    Ok(())
}

impl File {
    fn add(&mut self, parsed: Object, object: &Value) -> Result<(), KubernetesError> {
        self.latest = self.latest.max(last_condition(object).unwrap_or_default());
        match parsed {
            Object::Pod(pod) => self.pod(*pod)?,
            Object::Node(node) => _ = self.nodes.insert(Arc::clone(&node.node.name), node),
            Object::Service(key, selector) => _ = self.selectors.insert(key, selector),
            Object::Budget(key, budget) => _ = self.budgets.insert(key, budget),
            _ => {}
        }
        Ok(())
    }

    fn pod(&mut self, pod: ListedPod) -> Result<(), KubernetesError> {
        let (namespace, name) = (pod.namespace.clone(), pod.name.clone());
        self.namespaces.insert(namespace.clone());
        if pod.is_service {
            self.services.insert((namespace, name), pod);
            return Ok(());
        }
        let created = pod.created.ok_or_else(|| {
            KubernetesError::new(format!(
                "pod {} has no creationTimestamp; use the output of kubectl get, not a manifest",
                shown(&pod.label())
            ))
        })?;
        self.latest =
            [pod.created, pod.started, pod.ended].into_iter().flatten().fold(self.latest, SimTime::max);
        self.pods.insert((namespace, name, created), pod);
        Ok(())
    }
}

/// What really happened, to hold the configurations against.
fn recorded(gangs: &[Vec<JobPod<'_>>]) -> Option<String> {
    let wait = |gang: &Vec<JobPod<'_>>| {
        let last = gang.iter().try_fold(SimTime::ZERO, |last, one| Some(last.max(one.pod.started?)))?;
        Some(last.since(gang[0].created).as_secs_f64())
    };
    let waits: Vec<f64> = gangs.iter().filter_map(wait).collect();
    let hours = gangs.last()?[0].created.since(gangs.first()?[0].created).as_secs_f64() / 3600.0;
    let minutes = waits.iter().sum::<f64>() / waits.len().max(1) as f64 / 60.0;
    Some(format!(
        "the jobs were submitted over {hours:.1} h, and those that ran on the real cluster waited \
         {minutes:.1} min on average."
    ))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde_json::json;

    use super::*;

    /// Of one GPU on the node `n`, from one day of January 2026 to another, or still running.
    fn pod(name: &str, owner: &str, from: u32, to: Option<u32>) -> Value {
        let day = |day: u32| format!("2026-01-{day:02}T00:00:00Z");
        json!({
            "kind": "Pod",
            "metadata": {"name": name, "creationTimestamp": day(from), "ownerReferences": [{"kind": owner}], "labels": {"pod-group-name": &name[..1]}},
            "spec": {"nodeName": "n", "containers": [{"resources": {"limits": {"nvidia.com/gpu": "1"}}}]},
            "status": {
                "phase": if to.is_some() { "Succeeded" } else { "Running" },
                "startTime": day(from),
                "containerStatuses": [{"state": {"terminated": {"finishedAt": to.map(day)}}}],
            },
        })
    }

    /// The GPUs that are left of eight, and each job's pods and days.
    fn read(files: &[&[Value]]) -> (u64, Vec<(usize, u64)>) {
        let node = json!({"kind": "Node", "metadata": {"name": "n"}, "status": {"allocatable": {"cpu": "8", "nvidia.com/gpu": "8"}}});
        let mut dump = Dump::default();
        for items in files.iter().copied().chain([&[node][..]]) {
            dump.add("dump", Box::new(json!({"items": items}).to_string().as_bytes())).unwrap();
        }
        let nodes = dump.nodes();
        let trace = dump.trace(nodes).unwrap();
        let jobs = trace.jobs.iter().map(|job| (job.pods.len(), job.duration.as_micros() / 86_400_000_000));
        (trace.nodes[0].allocatable.gpus, jobs.collect())
    }

    #[test]
    fn what_a_newer_dump_lacks_is_gone_in_whichever_order_they_come() {
        let old = [
            pod("a", "Job", 1, None),
            pod("b", "Job", 2, None),
            pod("web-1", "ReplicaSet", 1, None),
            pod("c", "Job", 3, Some(4)),
        ];
        let new = [pod("b", "Job", 2, Some(9)), pod("web-2", "ReplicaSet", 8, None)];
        assert_eq!(read(&[&old, &new]), (7, vec![(1, 3), (1, 7), (1, 1)]));
        assert_eq!(read(&[&new, &old]), read(&[&old, &new]));
    }

    #[test]
    fn a_gang_runs_as_long_as_its_last_pod_and_without_one_that_was_replaced() {
        let (mut crashed, mut waiting) = (pod("g-0", "Job", 1, Some(1)), pod("g-1", "Job", 1, None));
        (crashed["status"]["phase"], waiting["status"]) = (json!("Failed"), json!({"phase": "Pending"}));
        let pods = [
            crashed,
            waiting,
            pod("g-2", "Job", 1, Some(6)),
            pod("g-3", "Job", 1, Some(5)),
            pod("h", "Job", 2, Some(3)),
        ];
        assert_eq!(read(&[&pods]).1, [(3, 4), (1, 1)]);
    }
}
