//! `kubectl get nodes,pods -o json` as a trace: each pod comes when it was created, and runs as long as it did.

use std::collections::{BTreeMap, BTreeSet};
use std::io::BufRead;
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{Amounts, DisruptionBudget, NAMESPACE, Node, PodSpec, Requirement, Selector};
use switchyard_model::{SimDuration, SimTime};
use switchyard_site::kubernetes::objects::{self, equal_to, is_service, namespace, selector};
use switchyard_site::parse::json::{at, list, text};
use switchyard_site::parse::{entries, stamp};

use super::trace::Group;
use super::{KubernetesError, PodTrace};
use crate::ReadError;
use crate::source::Source;

/// Labels and annotations that name a pod's gang.
const GROUP_KEYS: [&str; 7] = [
    "scheduling.x-k8s.io/pod-group",
    "scheduling.k8s.io/group-name",
    "kueue.x-k8s.io/pod-group-name",
    "pod-group-name",
    "jobset.sigs.k8s.io/jobset-name",
    "training.kubeflow.org/job-name",
    "ray.io/cluster",
];
/// A pod that is created so much later than the first of its group belongs to a later run of it.
const GROUP_WINDOW: SimDuration = SimDuration::from_secs(60);

const SCHEDULERS_NAMED: usize = 5;

/// Whether a file begins like what `kubectl get -o json` prints.
pub fn is_dump(head: &[u8]) -> bool {
    Source::open("", Box::new(head)).is_ok_and(|source| {
        let has = |member: &str| source.head().contains(&format!("\"{member}\""));
        has("items") && (has("apiVersion") || has("kind") || has("metadata"))
            || has("apiVersion") && has("metadata")
    })
}

#[derive(Debug)]
struct Pod {
    spec: PodSpec,
    group: Option<String>,
    created: SimTime,
    started: Option<SimTime>,
    ended: Option<SimTime>,
    has_failed: bool,
    scheduler: String,
}

/// The objects of one or several files. An object that is in several counts once, as the newest one has it.
#[derive(Debug, Default)]
pub struct Dump {
    files: Vec<File>,
}

#[derive(Debug, Default)]
struct File {
    name: String,
    nodes: BTreeMap<String, Node>,
    /// By namespace, name and time of creation.
    pods: BTreeMap<(String, String, SimTime), Pod>,
    /// What pods that run for ever take, with their nodes; by namespace and name.
    services: BTreeMap<(String, String), (String, Amounts)>,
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
    /// When it is no JSON, or an object lacks what it needs.
    pub fn add<'a>(&mut self, name: &str, input: Box<dyn BufRead + 'a>) -> Result<(), KubernetesError> {
        let mut file = File { name: name.to_owned(), ..File::default() };
        let mut take = |object: &Value, _| file.object(object).map_err(|problem| problem.to_string());
        entries::each(name, Source::open(name, input)?.reader(), &mut take).map_err(ReadError::from)?;
        self.files.insert(self.files.partition_point(|other| other.latest <= file.latest), file);
        Ok(())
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

    fn services(&self) -> BTreeMap<&(String, String), &(String, Amounts)> {
        let current =
            |file| move |((namespace, _), _): &(&(String, String), _)| !self.is_outdated(file, namespace);
        self.files.iter().flat_map(|file| file.services.iter().filter(current(file))).collect()
    }

    /// The nodes by name, without what their services take.
    pub fn nodes(&self) -> Vec<Node> {
        let mut nodes: BTreeMap<String, Node> =
            self.files.iter().flat_map(|file| file.nodes.clone()).collect();
        for (name, requests) in self.services().into_values() {
            if let Some(node) = nodes.get_mut(name) {
                (node.allocatable, node.max_pods) =
                    (node.allocatable.minus(*requests), node.max_pods.saturating_sub(1));
            }
        }
        nodes.into_values().collect()
    }

    /// Each pod with how long it has run, by creation.
    fn pods(&self) -> Vec<(&Pod, Option<SimDuration>)> {
        let (mut pods, latest) =
            (BTreeMap::new(), self.files.last().map_or(SimTime::ZERO, |file| file.latest));
        for file in &self.files {
            for ((namespace, name, created), pod) in &file.pods {
                let seen = || if self.is_outdated(file, namespace) { file.latest } else { latest };
                let ran = pod.started.map(|started| pod.ended.unwrap_or_else(seen).since(started));
                pods.insert((created, namespace, name), (pod, ran));
            }
        }
        pods.into_values().collect()
    }

    /// The pods as jobs on these nodes.
    ///
    /// # Errors
    /// When no pod is a job that has started, there are too many, or the nodes make no fleet.
    pub fn trace(self, nodes: Vec<Node>) -> Result<PodTrace, KubernetesError> {
        let (name, pods) =
            (self.files.iter().map(|file| &*file.name).collect::<Vec<_>>().join(", "), self.pods());
        let mut known: Vec<SimDuration> = pods.iter().filter_map(|(_, ran)| *ran).collect();
        known.sort_unstable();
        let median = *known.get(known.len() / 2).ok_or_else(|| {
            KubernetesError::new(format!(
                "{name}: no job has a pod that started, so there is nothing to replay; provide the output of \
                 kubectl get nodes,pods -A -o json, including finished pods"
            ))
        })?;
        let count = |is: fn(&Pod) -> bool| pods.iter().filter(|(pod, _)| is(pod)).count();
        let notes = [
            (
                self.services().len(),
                "long-running pods (such as Deployments and DaemonSets) keep their share of their nodes"
                    .to_owned(),
            ),
            (
                count(|pod| pod.started.is_some() && pod.ended.is_none()),
                "pods that were still running are replayed with their runtime so far".to_owned(),
            ),
            (
                count(|pod| pod.started.is_none()),
                format!("pods that never started are given the median runtime of {median}"),
            ),
        ];
        let selectors: BTreeMap<_, _> = self.files.iter().flat_map(|file| &file.selectors).collect();
        let spec = |(pod, _): &(&Pod, _)| {
            let mut spec = pod.spec.clone();
            selectors
                .values()
                .filter(|one| one.matches(&pod.spec.labels))
                .for_each(|one| spec.selected_by_service(one));
            Arc::new(spec)
        };
        let group = |mut gang: Vec<(&Pod, Option<SimDuration>)>| {
            let (submit, account) =
                (gang[0].0.created, gang[0].0.spec.labels.get(NAMESPACE).unwrap_or_default().into());
            // A pod that failed early was replaced.
            if gang.iter().any(|(pod, _)| !pod.has_failed) {
                gang.retain(|(pod, _)| {
                    pod.ended.is_none_or(|ended| !pod.has_failed || ended.since(submit) > GROUP_WINDOW)
                });
            }
            // The pod that started last did not wait for the others.
            let duration = gang.iter().filter_map(|(_, ran)| *ran).min().unwrap_or(median);
            Group { account, submit, duration, pods: gang.iter().map(spec).collect() }
        };
        let (mut gangs, mut open): (Vec<Vec<_>>, BTreeMap<&str, (usize, SimTime)>) = Default::default();
        for &(pod, ran) in &pods {
            match pod.group.as_deref().and_then(|group| open.get(group)) {
                Some(&(place, first)) if pod.created.since(first) <= GROUP_WINDOW => {
                    gangs[place].push((pod, ran));
                }
                _ => {
                    open.extend(pod.group.as_deref().map(|group| (group, (gangs.len(), pod.created))));
                    gangs.push(vec![(pod, ran)]);
                }
            }
        }
        let recorded = recorded(&gangs);
        let mut trace = PodTrace::of_groups(&name, gangs.into_iter().map(group).collect(), nodes)?;
        trace.notes = notes
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, what)| format!("{name}: {what} ({count})."))
            .collect();
        trace.notes.extend(recorded.map(|words| format!("{name}: {words}")));
        let mut named: BTreeMap<&str, usize> = BTreeMap::new();
        pods.iter().for_each(|(pod, _)| *named.entry(&pod.scheduler).or_default() += 1);
        named
            .iter()
            .max_by_key(|(_, count)| **count)
            .into_iter()
            .for_each(|(most, _)| (*most).clone_into(&mut trace.scheduler));
        for (other, count) in
            named.iter().filter(|(other, _)| **other != super::DEFAULT_SCHEDULER).take(SCHEDULERS_NAMED)
        {
            let other = crate::error::shown(other);
            trace.notes.push(format!(
                "{name}: pods that specify the scheduler \"{other}\" are scheduled like all other pods ({count})."
            ));
        }
        let budgets: BTreeMap<_, _> = self.files.iter().flat_map(|file| &file.budgets).collect();
        trace.budgets = budgets.into_values().cloned().collect();
        Ok(trace)
    }
}

impl File {
    fn object(&mut self, object: &Value) -> Result<(), KubernetesError> {
        let within = |mut selector: Selector| {
            selector.0.push(Requirement::equal(NAMESPACE, &namespace(object)));
            selector
        };
        let key = (namespace(object), text(object, "metadata.name"));
        for condition in list(object, "status.conditions") {
            let stamps =
                ["lastHeartbeatTime", "lastTransitionTime"].map(|name| stamp(&text(condition, name)));
            self.latest = stamps.into_iter().flatten().fold(self.latest, SimTime::max);
        }
        // The API's own lists name the kind only once.
        match text(object, "kind").as_str() {
            "Pod" | "" if at(object, "spec.containers").is_array() => self.pod(object)?,
            "Node" | ""
                if at(object, "status.allocatable").is_object()
                    || at(object, "status.capacity").is_object() =>
            {
                self.nodes.insert(text(object, "metadata.name"), objects::node(object)?);
            }
            "Service" if at(object, "spec.selector").is_object() => {
                self.selectors.insert(key, within(equal_to(at(object, "spec.selector"))));
            }
            "PodDisruptionBudget" => {
                let allowed = text(object, "status.disruptionsAllowed").parse().unwrap_or(0);
                self.budgets.insert(
                    key,
                    DisruptionBudget { selector: within(selector(at(object, "spec.selector"))), allowed },
                );
            }
            _ => {}
        }
        Ok(())
    }

    fn pod(&mut self, pod: &Value) -> Result<(), KubernetesError> {
        let (spec, namespace, name) = (objects::pod_spec(pod)?, namespace(pod), text(pod, "metadata.name"));
        self.namespaces.insert(namespace.clone());
        let has_ended = matches!(text(pod, "status.phase").as_str(), "Succeeded" | "Failed");
        if is_service(pod) {
            let node = if has_ended { String::new() } else { text(pod, "spec.nodeName") };
            self.services.insert((namespace, name), (node, spec.requests));
            return Ok(());
        }
        let created = stamp(&text(pod, "metadata.creationTimestamp")).ok_or_else(|| {
            let name = crate::error::shown(&format!("{namespace}/{name}"));
            KubernetesError::new(format!(
                "pod {name} has no creationTimestamp; use the output of kubectl get, not a manifest"
            ))
        })?;
        let started = stamp(&text(pod, "status.startTime"));
        let finished = list(pod, "status.containerStatuses")
            .iter()
            .filter_map(|one| stamp(&text(one, "state.terminated.finishedAt")));
        let changed =
            list(pod, "status.conditions").iter().filter_map(|one| stamp(&text(one, "lastTransitionTime")));
        let ended = has_ended.then(|| finished.max().or(changed.max()).or(started).unwrap_or(created));
        self.latest = [Some(created), started, ended].into_iter().flatten().fold(self.latest, SimTime::max);
        let scheduler = objects::scheduler_name(at(pod, "spec"));
        let has_failed = text(pod, "status.phase") == "Failed";
        self.pods.insert(
            (namespace, name, created),
            Pod { spec, group: group_of(pod), created, started, ended, scheduler, has_failed },
        );
        Ok(())
    }
}

/// What really happened, to hold the configurations against.
fn recorded(gangs: &[Vec<(&Pod, Option<SimDuration>)>]) -> Option<String> {
    let created = |gang: &Vec<(&Pod, _)>| Some(gang.first()?.0.created);
    let wait = |gang: &Vec<(&Pod, _)>| {
        let last = gang.iter().try_fold(SimTime::ZERO, |last, (pod, _)| Some(last.max(pod.started?)))?;
        Some(last.since(created(gang)?).as_secs_f64())
    };
    let waits: Vec<f64> = gangs.iter().filter_map(wait).collect();
    let hours = created(gangs.last()?)?.since(created(gangs.first()?)?).as_secs_f64() / 3600.0;
    let minutes = waits.iter().sum::<f64>() / waits.len().max(1) as f64 / 60.0;
    Some(format!(
        "the jobs were submitted over {hours:.1} h, and on the real cluster those that started waited \
         {minutes:.1} min on average."
    ))
}

/// The gang that a label or an annotation names, or else the Indexed Job that the pod is of.
fn group_of(pod: &Value) -> Option<String> {
    let named = |key: &str| {
        at(pod, "metadata.labels")[key].as_str().or(at(pod, "metadata.annotations")[key].as_str())
    };
    let indexed = || {
        named("batch.kubernetes.io/job-completion-index")
            .and(at(pod, "metadata.ownerReferences")[0]["name"].as_str())
    };
    Some(format!("{}/{}", namespace(pod), GROUP_KEYS.into_iter().find_map(named).or_else(indexed)?))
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
