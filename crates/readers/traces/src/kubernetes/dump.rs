//! Reads `kubectl get nodes,pods -o json` as a trace. Each pod arrives at its creation time, and runs as long as it did
//! originally.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{Node, Operator, Requirement};
use switchyard_model::{JobId, NamedResources, Names, Outcome, SharedSort, SimDuration, SimTime};
use switchyard_queues::Queues;
use switchyard_site::kubernetes::{
    self as site, Caveat, DEFAULT_SCHEDULER, History, KubernetesError, PastJob, PastPod, PastQueues, Scarce,
    yaml,
};
use switchyard_site::parse::entries;
use switchyard_text::Source;

use super::trace::Group;
use super::{DumpSummary, PodJob, PodTrace};
use crate::ReadError;

/// The prefix of the notes that are shown next to the results of a comparison.
pub(super) const NOT_MODELED: &str = "not modeled: ";

/// How long the jobs of a dump with queues run if none of its pods has a start time.
const ASSUMED_RUNTIME: SimDuration = SimDuration::from_secs(3_600);

const SCHEDULERS_NAMED: usize = 5;

/// The nodes and pods from one or more files of `kubectl get` output. If an object is in several, its newest version is
/// used.
#[derive(Debug, Default)]
pub struct Dump {
    objects: site::Dump,
    /// The jobs that have run, computed on first use.
    history: OnceLock<History>,
}

impl Dump {
    /// Adds a file.
    ///
    /// # Errors
    /// When it is neither JSON nor YAML, or an object lacks what it needs.
    pub fn add(&mut self, source: &mut Source<'_>) -> Result<(), KubernetesError> {
        self.history.take();
        let name = &source.file().to_owned();
        self.objects.begin_file(name);
        let mut add =
            |object: &Value, line| self.objects.add_recorded(object, line).map_err(|error| error.to_string());
        if yaml::is_yaml(source.head()) || !switchyard_site::parse::json::is_json(source.head()) {
            yaml::each(name, &source.whole()?, &mut add)?;
        } else {
            entries::each(name, source.reader(), &mut add).map_err(ReadError::from)?;
        }
        Ok(())
    }

    /// Reads files, each a name and a text, together with the queues that they define. Each job's account is then its queue, and
    /// jobs that have no pods yet are included. Without any queues, this is the same as [adding](Self::add) each file.
    ///
    /// # Errors
    /// As for `add`, and when a queue is malformed.
    pub fn with_queues(files: &[(&str, &str)]) -> Result<(Dump, Queues), KubernetesError> {
        let mut dump = Dump::default();
        files.iter().try_for_each(|(name, text)| dump.add(&mut Source::of_text(name, *text)?))?;
        let history = dump.objects.history_by_queue()?;
        let queues = history.queues.as_ref().map(|found| found.queues.clone()).unwrap_or_default();
        dump.history = history.into();
        Ok((dump, queues))
    }

    fn history(&self) -> &History {
        self.history.get_or_init(|| self.objects.history())
    }

    fn pods(&self) -> impl Iterator<Item = &PastPod> + Clone {
        self.history().jobs.iter().flat_map(|job| &job.pods)
    }

    /// How many pods are left out because they are in none of the [queues](Self::with_queues).
    pub fn skipped_pods(&self) -> usize {
        self.history().queues.as_ref().map_or(0, |queues| queues.skipped_pods)
    }

    /// Whether any file had nodes.
    pub fn has_nodes(&self) -> bool {
        self.objects.has_nodes()
    }

    /// Whether any file had pods, or jobs that will get some.
    pub fn has_pods(&self) -> bool {
        self.objects.has_pods() || self.pods().next().is_some()
    }

    /// The nodes in order of name, with the resources of long-running services subtracted.
    pub fn nodes(&self) -> Vec<Node> {
        self.history().nodes.clone()
    }

    /// What users call the jobs of the [trace](Self::trace), such as `training/j09`. A forecast uses the same names.
    pub fn names(&self) -> Names {
        let jobs = (1..).map(JobId).zip(&self.history().jobs);
        Names::new(jobs.map(|(id, job)| (id, job.name.as_str().into())), None)
    }

    /// What a comparison on this dump leaves out, one sentence each.
    pub fn cautions(&self) -> Vec<String> {
        let (mut caveats, mut managers) = (BTreeMap::<Caveat, usize>::new(), BTreeMap::<&str, usize>::new());
        for PastPod { pod, .. } in self.pods() {
            pod.caveats().into_iter().for_each(|caveat| *caveats.entry(caveat).or_default() += 1);
            pod.queue_manager.into_iter().for_each(|name| *managers.entry(name).or_default() += 1);
        }
        let managed =
            managers.into_iter().filter(|_| self.history().queues.is_none()).map(|(name, count)| {
                format!("{NOT_MODELED}the queues and quotas of {name} (pods affected: {count}).")
            });
        let left_out = caveats.into_iter().map(|(Caveat { what, command, .. }, count)| {
            let remedy =
                command.map(|command| format!(" Add the output of `{command}`.")).unwrap_or_default();
            format!("{NOT_MODELED}{what} (pods affected: {count}).{remedy}")
        });
        let has_pod_rules = |one: &&PastPod| {
            let spec = &one.pod.spec;
            spec.affinity.iter().any(|term| term.weight.is_none())
                || spec.spread.iter().any(|rule| rule.required)
        };
        let ruled = Some(self.pods().filter(has_pod_rules).count()).filter(|count| *count > 0).map(|count| {
            format!("{NOT_MODELED}pod affinity and topology spread, except under kube-scheduler (pods affected: {count}).")
        });
        managed.chain(left_out).chain(ruled).collect()
    }

    /// How many pods name each scheduler.
    fn schedulers(&self) -> BTreeMap<&str, usize> {
        let mut schedulers: BTreeMap<&str, usize> = BTreeMap::new();
        self.pods().for_each(|one| *schedulers.entry(&one.pod.scheduler).or_default() += 1);
        schedulers
    }

    /// The scheduler that most pods name.
    pub fn scheduler(&self) -> &str {
        let most_named = self.schedulers().into_iter().max_by_key(|(_, count)| *count);
        most_named.map_or(DEFAULT_SCHEDULER, |(name, _)| name)
    }

    /// Counts of the dump's nodes and pods.
    pub fn summary(&self) -> DumpSummary {
        let History { listed_nodes, services, .. } = self.history();
        DumpSummary::of(listed_nodes.iter(), self.pods().map(|one| &one.pod).chain(services))
    }

    /// Converts the pods to jobs on `nodes`. If these aren't the dump's own nodes, requests for resources that none of
    /// them has are ignored.
    ///
    /// # Errors
    /// When no pod belongs to a job that has started, there are too many pods, or the nodes don't form a valid cluster.
    pub fn trace(self, nodes: Vec<Node>) -> Result<PodTrace, KubernetesError> {
        let history = self.history();
        let name = history.files.join(", ");
        let mut known: Vec<SimDuration> = self.pods().filter_map(|one| one.ran).collect();
        known.shared_sort();
        let assumed = (history.queues.is_some() && !history.jobs.is_empty()).then_some(ASSUMED_RUNTIME);
        let median = known.get(known.len() / 2).copied().or(assumed).ok_or_else(|| {
            KubernetesError::new(format!(
                "{name}: no job has a pod that started, so there is nothing to replay; provide the output of \
                 kubectl get nodes,pods -A -o json, including finished pods"
            ))
        })?;
        let of_other_nodes = (nodes != history.nodes).then(|| Scarce::offered_by(&nodes));
        let mut notes = self.assumptions(median, of_other_nodes.as_ref());
        notes.extend(self.cautions());
        notes.extend(recorded(&history.jobs).filter(|_| !known.is_empty()));

        let schedulers = self.schedulers();
        let others =
            schedulers.iter().filter(|(other, _)| **other != DEFAULT_SCHEDULER && history.queues.is_none());
        for (other, count) in others.take(SCHEDULERS_NAMED) {
            let other = shown(other);
            notes.push(format!(
                "pods that specify the scheduler \"{other}\" are scheduled like all other pods ({count})."
            ));
        }

        let counted = of_other_nodes.as_ref().unwrap_or(&history.scarce);
        let groups = history.jobs.iter().map(|job| group(job, history, counted, median)).collect();
        let label_keys = history.queues.as_ref().map(|queues| queues.label_keys.clone()).unwrap_or_default();
        let mut trace = PodTrace::of_groups(&name, groups, nodes, &label_keys)?;
        if let Some(queues) = &history.queues {
            notes.extend(queues.unmodeled.iter().map(|what| format!("{NOT_MODELED}{what}.")));
            for job in &mut trace.jobs {
                keep_priority_and_flavor(job, queues);
            }
        }
        Ok(PodTrace {
            notes: notes.iter().map(|note| format!("{name}: {note}")).collect(),
            scheduler: self.scheduler().to_owned(),
            budgets: history.budgets.clone(),
            ..trace
        })
    }

    /// What a replay assumes about the pods. `offered` has the resources of the nodes, if those aren't the dump's own.
    fn assumptions(&self, median: SimDuration, offered: Option<&Scarce>) -> Vec<String> {
        let mut notes = Vec::new();
        let mut note =
            |count: usize, what: &str| notes.extend((count > 0).then(|| format!("{what} ({count}).")));
        note(
            self.history().services.len(),
            "long-running pods (such as Deployments and DaemonSets) keep the resources that they request on their nodes",
        );
        let running = self.pods().filter(|one| one.ran.is_some() && one.pod.ended.is_none());
        note(running.count(), "pods that were still running are replayed with their runtime so far");
        let never_started = if self.pods().all(|one| one.ran.is_none()) {
            format!("no pod has a start time, so all are assumed to run for {median}")
        } else {
            format!("pods that never started are given the median runtime of {median}")
        };
        note(self.pods().filter(|one| one.ran.is_none()).count(), &never_started);
        if let Some(offered) = offered {
            let requests = self.pods().flat_map(|one| one.pod.named.iter().map(|(name, _)| (name, 1)));
            for (resource, count) in offered.ignored(&requests.collect::<NamedResources>()) {
                let resource = shown(resource);
                note(
                    count as usize,
                    &format!("requests for {resource} are ignored, because no node has that resource"),
                );
            }
        }
        notes
    }
}

/// Converts a job to a pod group. A job that never started runs for the `median` time. Only the extended resources in
/// `counted` are kept.
fn group(job: &PastJob, history: &History, counted: &Scarce, median: SimDuration) -> Group {
    let spec = |PastPod { pod, .. }: &PastPod| {
        let mut spec = pod.spec.clone();
        for selector in history.selectors.iter().filter(|one| one.matches(&pod.spec.labels)) {
            spec.selected_by_service(selector);
        }
        spec.extended.add_all(&counted.of(&pod.named));
        Arc::new(spec)
    };
    let first = &job.pods[0];
    Group {
        account: first.pod.queue.as_deref().unwrap_or(&first.pod.namespace).into(),
        submit: first.created,
        // The pod that started last did not wait for the others.
        duration: job.workers().filter_map(|one| one.ran).min().unwrap_or(median),
        outcome: if job.workers().any(|one| one.pod.has_failed) {
            Outcome::Failed
        } else {
            Outcome::Completed
        },
        pods: job.workers().map(spec).collect(),
    }
}

/// Keeps a job's real priority as the name of its QOS, and its choice of flavor as a feature.
fn keep_priority_and_flavor(job: &mut PodJob, queues: &PastQueues) {
    let Some(pod) = job.pods.first() else { return };
    let spec = Arc::make_mut(&mut job.job.spec);
    spec.terms.qos = Some(format!("p{}", pod.priority).into());
    for Requirement { key, operator, values } in &pod.node_selector.0 {
        if let (Operator::In, [value], true) = (operator, &values[..], queues.label_keys.contains(&**key)) {
            spec.terms.features.push(format!("{key}={value}").into());
        }
    }
}

/// What really happened, to compare the policies with.
fn recorded(jobs: &[PastJob]) -> Option<String> {
    let wait = |job: &PastJob| {
        let last = job.pods.iter().try_fold(SimTime::ZERO, |last, one| Some(last.max(one.pod.started?)))?;
        Some(last.since(job.pods[0].created).as_secs_f64())
    };
    let waits: Vec<f64> = jobs.iter().filter_map(wait).collect();
    let hours = jobs.last()?.pods[0].created.since(jobs.first()?.pods[0].created).as_secs_f64() / 3600.0;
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

    /// A one-GPU pod on node `n` that runs between two days of January 2026, or is still running.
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
            dump.add(&mut Source::of_text("dump", json!({"items": items}).to_string()).unwrap()).unwrap();
        }
        let nodes = dump.nodes();
        let trace = dump.trace(nodes).unwrap();
        let jobs = trace.jobs.iter().map(|job| (job.pods.len(), job.duration.as_micros() / 86_400_000_000));
        (trace.nodes[0].allocatable.gpus, jobs.collect())
    }

    #[test]
    fn objects_missing_from_a_newer_dump_are_dropped_in_either_order() {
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
