//! Kubernetes nodes and pods as records: a pod is a job on one node, and its namespace is the user.
//!
//! Under Kueue, Volcano or KAI, a Workload or PodGroup is one job instead, and its queue is the user.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_kube::Amounts;
use switchyard_model::{CollectTree, SimTime};

use super::{Input, Kind};
use crate::kubernetes::{
    DUMP_COMMAND, Dump, Group, KubernetesError, ListedNode, ListedPod, Source, State, gpu_model,
};
use crate::parse::json::text;
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::exact::Exact;
use crate::snapshot::record::Record;
use crate::snapshot::waiting::NODE_SETS_MAX;
use crate::snapshot::{Result, SnapshotError};

const CPUS_MAX: u64 = u32::MAX as u64;

/// Collects the objects of a dump, which can become records only when all of them are known.
#[derive(Default)]
pub(super) struct Objects {
    dump: Dump,
}

fn record_at(source: &Source) -> Record {
    Record::new(&source.file, source.line)
}

impl Objects {
    pub(super) fn begin_file(&mut self, name: &str) {
        self.dump.begin_file(name);
    }

    pub(super) fn add(
        &mut self,
        entry: &Value,
        mut record: Record,
        input: &mut Input,
        assumptions: &mut Assumptions,
    ) -> std::result::Result<(), KubernetesError> {
        input.kubernetes = true;
        if !self.dump.add(entry, record.line)? {
            assumptions.about("Some kinds of objects are ignored", &text(entry, "kind"));
        }
        record.add("NotBefore", &unix_secs(self.dump.latest()));
        input.add(Kind::Moment, record);
        Ok(())
    }

    pub(super) fn finish(self, input: &mut Input, assumptions: &mut Assumptions) -> Result<()> {
        if !input.kubernetes {
            return Ok(());
        }
        if let Some(other) = input.all(Kind::Job).first().or(input.all(Kind::Node).first()) {
            return Err(other.error("this file is from Slurm, but another is from Kubernetes; provide files from a single cluster"));
        }
        assumptions
            .say("Autoscaling is not modeled, and ResourceQuotas are only checked if they are in the files");
        let State {
            cluster,
            nodes,
            node_sources,
            pods,
            pod_sources,
            groups,
            groups_source,
            has_unused_queues,
            repeated_manifests,
            unreadable_jobs,
            has_implied_tolerations,
        } = self.dump.state().map_err(|error| SnapshotError(error.to_string()))?;
        input.pods = Some(cluster);
        if has_implied_tolerations {
            assumptions.say(
                "New pods tolerate the taints that are named after the resources that they request, as on GKE, EKS and AKS",
            );
        }
        if has_unused_queues {
            assumptions.say("Queues are only simulated if the files have both the queues and their jobs");
        }
        for name in &repeated_manifests {
            assumptions.about("A manifest is ignored if the dump already has a job of that name", name);
        }
        for name in &unreadable_jobs {
            assumptions.about("A job is left out if the files don't say what its pods request", name);
        }
        if !unreadable_jobs.is_empty() {
            let names = crate::parse::first_of(&unreadable_jobs, 3);
            assumptions.unread(&format!(
                "Some jobs are left out, because the files don't say what their pods request ({names})"
            ));
        }
        if nodes.is_empty() && pods.is_empty() {
            return Err(SnapshotError(format!(
                "the files have no nodes or pods; add the output of `{DUMP_COMMAND}`"
            )));
        }
        let mut namespaces = pods.iter().map(|pod| &pod.namespace);
        if namespaces.next().is_some_and(|first| namespaces.all(|other| other == first)) {
            assumptions.say(
                "All pods are in one namespace, so resources used by other namespaces appear free. Add -A to include them",
            );
        }

        let (mut rounded_cpus, mut shared_gpus) = (BTreeMap::<String, u64>::new(), BTreeSet::new());
        let mut gangs = BTreeMap::new();
        for group in &groups {
            let mut record = record_at(&groups_source);
            let shares = describe_group(group, &pods, &mut shared_gpus, &mut record);
            for (node, share) in &shares {
                *rounded_cpus.entry(node.clone()).or_default() += whole_cpus(*share).min(CPUS_MAX);
            }
            gangs.insert(group.job.name.to_string(), shares);
            input.add(Kind::Job, record);
        }
        let grouped: BTreeSet<usize> = groups.iter().flat_map(|group| &group.pods).copied().collect_tree();
        let own = pod_sources.iter().map(record_at).zip(pods).enumerate();
        let mut pods: Vec<(Record, ListedPod)> = own
            .filter(|(index, (_, pod))| !grouped.contains(index) && !pod.is_superseded)
            .map(|(_, one)| one)
            .collect();

        let mut nodes: BTreeMap<String, _> = nodes
            .into_iter()
            .zip(node_sources.iter().map(record_at))
            .map(|((name, node), record)| (name.to_string(), (record, node)))
            .collect_tree();
        let small: BTreeMap<String, _> = pods
            .extract_if(.., |(_, pod)| is_small_service(pod))
            .map(|one| (one.1.label(), one))
            .collect_tree();
        input.has_queue |= !small.is_empty();
        let mut unlisted = BTreeMap::new();
        for (record, service) in small.into_values() {
            assumptions.about(
                "Long-running pods that request less than one CPU keep their resources, but aren't listed as jobs",
                &service.label(),
            );
            if let Some((_, node)) = nodes.get_mut(&service.node) {
                // A record reads less than 2 MiB as "not counted", so a full node must keep that much.
                let least = node.node.allocatable.memory_bytes.min(2 << 20);
                node.reserve(&service);
                node.node.allocatable.memory_bytes = node.node.allocatable.memory_bytes.max(least);
            } else {
                let (_, total) = unlisted.entry(service.node).or_insert((record, Amounts::default()));
                *total = total.plus(service.spec.requests);
            }
        }
        let live = pods.iter().map(|(_, pod)| pod).filter(|pod| !has_ended(pod));
        input.exact = Exact::of(nodes.values().map(|(_, node)| node), live, gangs);
        let lowest = pods.iter().map(|(_, pod)| i64::from(pod.spec.priority)).min().unwrap_or(0).min(0);
        if lowest < 0 {
            assumptions.say("Priorities are shifted so that the lowest is 0");
        }
        let mut selectors = BTreeMap::new();
        for (mut record, pod) in pods {
            let (spec, cpus) = (&pod.spec, add_size(pod.spec.requests, &mut record));
            *rounded_cpus.entry(pod.node.clone()).or_default() +=
                if has_ended(&pod) { 0 } else { cpus.min(CPUS_MAX) };
            record.add("Priority", &(i64::from(spec.priority) - lowest).to_string());
            if has_ended(&pod) {
                record.add("JobState", "COMPLETED");
            } else if pod.node.is_empty() {
                record.add("JobState", "PENDING");
                record.add("Reason", &pod.reason);
                record.add("Blocked", if pod.diagnosis.blocker.is_some() { "1" } else { "0" });
                let key = format!(
                    "{:?}",
                    (&spec.node_selector, &spec.required_nodes, &spec.volume_nodes, &spec.tolerations)
                );
                let next = selectors.len();
                let set = *selectors.entry(key).or_insert(next);
                if set == next && set < NODE_SETS_MAX && !nodes.is_empty() {
                    let accepted = nodes.iter().filter(|(_, (_, listed))| spec.accepts(0, &listed.node));
                    input.node_sets.push(accepted.map(|(name, _)| name.clone()).collect());
                }
                record.add("NodeSet", &set.to_string());
                if nodes.is_empty() {
                    assumptions.about(
                        "Without a list of nodes, requests are rounded to whole CPUs, and only CPUs and GPUs are counted",
                        &pod.label(),
                    );
                }
            }
            describe_pod(&pod, &mut record);
            input.add(Kind::Job, record);
        }
        for (node, (mut record, total)) in
            unlisted.into_iter().filter(|(_, (_, total))| total.cpu_milli >= 500)
        {
            add_size(total, &mut record);
            record.add("Label", &format!("services@{node}"));
            record.add("NodeList", &node);
            record.add("JobName", "small pods");
            record.add("UserId", "services");
            record.add("TimeLimit", "UNLIMITED");
            input.add(Kind::Job, record);
        }
        for (name, (mut record, node)) in nodes {
            // Every pod has to fit while it counts as at least one whole CPU. `Exact` restores the real size.
            let cpus =
                node.node.allocatable.cpu_milli.div_ceil(1000).max(rounded_cpus.remove(&name).unwrap_or(1));
            record.add("CPUTot", &cpus.clamp(1, CPUS_MAX).to_string());
            describe_node(&node, &mut record);
            input.add(Kind::Node, record);
        }
        Ok(())
    }
}

fn has_ended(pod: &ListedPod) -> bool {
    pod.ended.is_some() || pod.is_terminating
}

fn unix_secs(time: Option<SimTime>) -> String {
    time.map(|time| (time.as_micros() / 1_000_000).to_string()).unwrap_or_default()
}

/// Whether a pod is only a fixed load on its node, and not worth a job of its own.
fn is_small_service(pod: &ListedPod) -> bool {
    let is_small = pod.spec.requests.cpu_milli < 1000 && pod.spec.requests.gpus == 0;
    is_small && pod.is_service && pod.deadline_secs.is_none() && !has_ended(pod) && !pod.node.is_empty()
}

fn whole_cpus(requests: Amounts) -> u64 {
    (requests.cpu_milli.saturating_add(500) / 1000).max(1)
}

/// Adds a pod's requests to its record, and returns its CPUs rounded to a whole number.
fn add_size(requests: Amounts, record: &mut Record) -> u64 {
    let cpus = whole_cpus(requests);
    record.add("NumNodes", "1-1");
    record.add("NumCPUs", &cpus.to_string());
    record.add("MinMemoryNode", &(requests.memory_bytes >> 20).to_string());
    record.add("TresPerNode", &format!("gpu:{}", requests.gpus));
    cpus
}

fn describe_pod(pod: &ListedPod, record: &mut Record) {
    record.add("Label", &pod.label());
    record.add("JobName", &pod.name);
    record.add("UserId", &pod.namespace);
    record.add("Account", &pod.namespace);
    record.add("NodeList", &pod.node);
    record.add("SubmitTime", &unix_secs(pod.created));
    record.add("StartTime", &unix_secs(pod.started));
    add_time_limit(pod.deadline_secs, pod.is_service, record);
    record.add("Hold", if pod.gates.is_empty() { "0" } else { "1" });
}

/// Fills in a job's record, and returns what it holds on each node. A shared GPU goes to the first job on it, and is
/// added to `shared_gpus`.
fn describe_group<'a>(
    group: &Group,
    all: &'a [ListedPod],
    shared_gpus: &mut BTreeSet<&'a String>,
    record: &mut Record,
) -> BTreeMap<String, Amounts> {
    let (job, pods) = (&group.job, || group.pods.iter().map(|&pod| &all[pod]));
    record.add("Label", &job.name);
    record.add("JobName", job.name.split_once('/').map_or("", |(_, name)| name));
    record.add("UserId", &job.queue);
    record.add("Account", &job.queue);
    record.add("Priority", &job.priority.max(0).to_string());
    record.add("SubmitTime", &unix_secs(group.created));
    add_time_limit(group.deadline_secs(all), group.is_service(all), record);
    let mut shares: BTreeMap<String, Amounts> = BTreeMap::new();
    if !group.is_running(all) {
        let largest = pods().fold(Amounts::default(), |most, pod| most.max(pod.spec.requests));
        // A launcher without GPUs would otherwise count as one more worker.
        let workers = pods().filter(|pod| pod.spec.requests.gpus > 0 || largest.gpus == 0).count() as u64;
        record.add("JobState", "PENDING");
        record.add("Reason", &group.reason);
        record.add("Blocked", if group.blocked.is_some() { "1" } else { "0" });
        record.add("NumNodes", "1");
        record.add("NumTasks", &workers.to_string());
        record.add("CPUs/Task", &whole_cpus(largest).min(CPUS_MAX).to_string());
        record.add("TresPerTask", &format!("gpu:{}", largest.gpus));
        return shares;
    }
    for pod in pods().filter(|pod| !pod.node.is_empty() && !pod.is_terminating) {
        let mut requests = pod.spec.requests;
        requests.gpus += pod.gpu_groups().iter().filter(|&gpu| shared_gpus.insert(gpu)).count() as u64;
        let share = shares.entry(pod.node.clone()).or_default();
        *share = share.plus(requests);
    }
    let started = pods().filter_map(|pod| pod.started).min().or(group.started).or(group.created);
    record.add("JobState", "RUNNING");
    record.add("StartTime", &unix_secs(started));
    record.add("NumNodes", &shares.len().to_string());
    record.add("NodeList", &shares.keys().cloned().collect::<Vec<_>>().join(","));
    for (node, share) in &shares {
        let (cpus, mib) = (whole_cpus(*share), share.memory_bytes >> 20);
        record.add("Share", &format!("{node} {cpus} {mib} gpu:{}", share.gpus));
    }
    shares
}

fn add_time_limit(deadline_secs: Option<u64>, is_service: bool, record: &mut Record) {
    match deadline_secs {
        Some(secs) => record.add("TimeLimit", &format!("{}:{}", secs / 60, secs % 60)),
        None => record.add("TimeLimit", if is_service { "UNLIMITED" } else { "" }),
    }
}

fn describe_node(ListedNode { node, is_ready, is_cordoned, .. }: &ListedNode, record: &mut Record) {
    record.add("NodeName", &node.name);
    record.add("RealMemory", &(node.allocatable.memory_bytes >> 20).to_string());
    record.add("Gres", &format!("gpu:{}:{}", gpu_model(node).unwrap_or_default(), node.allocatable.gpus));
    if !is_ready {
        record.add("State", "DOWN");
        record.add("Reason", "NotReady");
    } else if *is_cordoned {
        record.add("State", "DRAIN");
        record.add("Reason", "SchedulingDisabled");
    }
}
