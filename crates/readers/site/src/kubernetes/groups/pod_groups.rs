//! The jobs of Volcano and KAI, which both call them PodGroups.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_model::{CollectTree, SharedSort};
use switchyard_queues::{Kind, kai, volcano};
use switchyard_text::stamp;

use super::{Builder, Group, Key, count, in_field, manifests, owner_name, subgroups};
use crate::kubernetes::object::label;
use crate::kubernetes::repair::is_from_cluster;
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, KubernetesError, ListedPod};
use crate::parse::json::{at, list, text};

/// The priority of a KAI job without a priority class.
const KAI_DEFAULT_PRIORITY: i32 = 50;
/// The priority classes that KAI installs.
const KAI_CLASSES: [(&str, i32); 4] =
    [("train", 50), ("build-preemptible", 75), ("build", 100), ("inference", 125)];
const QUEUE_KEYS: [&str; 4] =
    ["kai.scheduler/queue", "runai/queue", "scheduling.volcano.sh/queue-name", "volcano.sh/queue-name"];

impl Builder<'_> {
    pub(super) fn pod_groups(
        &mut self,
        mut objects: BTreeMap<Key, Value>,
    ) -> Result<Vec<Group>, KubernetesError> {
        let mut members: BTreeMap<Key, Vec<usize>> = BTreeMap::new();
        for (index, pod) in self.pods.iter_mut().enumerate() {
            // The pods that share the GPU already account for it.
            pod.is_superseded |= self.kind == Kind::Kai && pod.membership.is_gpu_reservation;
            if pod.queue_manager == Some(self.kind.project()) && !pod.is_superseded {
                members.entry(pod.group_key()).or_default().push(index);
            }
        }
        let mut jobs = if self.kind == Kind::Volcano {
            std::mem::take(&mut self.source.volcano_jobs)
        } else {
            BTreeMap::new()
        };
        let mut groups = Vec::new();
        self.add_missing_groups(&mut objects, &members);
        for (key, object) in &objects {
            let is_owned =
                list(object, "metadata.ownerReferences").iter().any(|owner| owner["kind"] == "Job");
            let job = if is_owned { jobs.remove(&(key.0.clone(), owner_name(object))) } else { None };
            let own = members.remove(key).unwrap_or_default();
            groups.extend(
                self.tolerating(object, &own, &mut |this, own| this.pod_group(object, job.as_ref(), own))?,
            );
        }
        // A Job without a PodGroup has the same fields for its queue and priority.
        for job in jobs.values() {
            groups.extend(self.tolerating(job, &[], &mut |this, own| this.pod_group(job, Some(job), own))?);
        }
        Ok(groups)
    }

    /// Creates the PodGroup that a controller would create for pending pods that have none.
    fn add_missing_groups(
        &mut self,
        objects: &mut BTreeMap<Key, Value>,
        members: &BTreeMap<Key, Vec<usize>>,
    ) {
        for (key, pods) in members {
            let is_pending = |&pod: &usize| self.pods[pod].node.is_empty() && self.pods[pod].ended.is_none();
            let Some(pod) = self.source.samples.get(key).filter(|_| pods.iter().all(is_pending)) else {
                continue;
            };
            if objects.contains_key(key) {
                continue;
            }
            objects
                .insert(key.clone(), manifests::of_pod(self.kind, pod, &key.1, self.source.default_class()));
            if pods.iter().any(|&pod| self.pods[pod].membership.group.is_some()) {
                let missing = Caveat::missing(&format!("a PodGroup named {}", shown(&key.1)), "podgroups");
                self.source.notes.entry(key.clone()).or_default().caveats.push(missing);
            }
        }
    }

    /// `job` is the Volcano Job that owns the group. Returns `None` if the group has ended.
    fn pod_group(
        &mut self,
        object: &Value,
        job: Option<&Value>,
        mut members: Vec<usize>,
    ) -> Result<Option<Group>, KubernetesError> {
        let job_phase = job.map(|job| text(job, "status.state.phase")).unwrap_or_default();
        if at(object, "status.phase") == "Completed"
            || !matches!(&*job_phase, "" | "Pending" | "Running" | "Restarting")
        {
            return Ok(None);
        }
        // The pods of a job that is being deleted aren't replaced. They only take room until they are gone.
        let is_leaving = |&pod: &usize| self.pods[pod].is_terminating;
        if job.is_none() && !members.is_empty() && members.iter().all(is_leaving) {
            return Ok(None);
        }
        let default_queue = self.default_queue();
        let queue =
            at(object, "spec.queue").as_str().filter(|name| !name.is_empty()).unwrap_or(default_queue);
        let is_new = at(object, "metadata.creationTimestamp").is_null() && job.is_none();
        let of_namespace = self.source.manifests.queue_of_namespace(&namespace(object)).map(str::to_owned);
        let queue = of_namespace.as_deref().filter(|_| is_new && queue == "default").unwrap_or(queue);
        let mut group = Group::new(object, &owner_name(object), queue);
        group.started = label(object, "kai.scheduler/last-start-timestamp").and_then(stamp);

        let had_pods = !members.is_empty() || group.started.is_some();
        members.retain(|&pod| {
            let pod = &self.pods[pod];
            let is_gone = pod.has_failed || (pod.is_terminating && pod.node.is_empty());
            !is_gone
        });
        let mut sample = self.source.samples.get(&group.key).cloned().unwrap_or_default();
        if let Some(job) = job {
            self.create_missing_tasks(job, &mut members)?;
            if sample.is_null() {
                sample = at(job, "spec.tasks")[0]["template"].clone();
            }
        } else if members.is_empty() && self.kind == Kind::Volcano {
            self.create_pods_from_minimum(object, &mut members, &mut group)?;
        }
        let object = &*subgroups::flatten(self.kind, object, members.len() as u64, &mut group.caveats);
        let least = match job.filter(|_| at(object, "spec.minMember").is_null()) {
            Some(job) => min_available(job)?,
            None => count(object, at(object, "spec.minMember"), "spec.minMember")?.unwrap_or(1),
        };
        let succeeded = members.extract_if(.., |pod| self.pods[*pod].ended.is_some()).count() as u64;
        if members.is_empty() {
            if had_pods || job.is_some() || self.is_for_history || !is_waiting_for_pods(object) {
                return Ok(None);
            }
            let reason = "Its PodGroup has no pods. Check the events of the object that owns it, or delete it if it is left over.";
            return self.without_pods(object, reason.to_owned()).map(Some);
        }
        group.job.min_pods = least.saturating_sub(succeeded).max(1) as u32;
        members.shared_sort_by_cached_key(|&pod| pod_order(self.kind, &self.pods[pod]));
        group.pods = members;

        group.job.priority = self.priority(object, &mut group.caveats);
        (group.reason, group.message) = reported(object);
        if self.kind == Kind::Kai {
            group.job.kai = kai::JobOptions::read(object, &sample)?;
        } else {
            group.job.volcano = volcano::JobOptions::read(object, &sample)?;
            group
                .caveats
                .extend(volcano::JobOptions::unmodeled(object).iter().map(|what| Caveat::unmodeled(what)));
        }
        let is_built_in = self.kind == Kind::Volcano && queue == default_queue;
        if !is_built_in && self.find("Queue", "", queue).is_none() {
            let field = if object["apiVersion"].is_string() { "spec.queue" } else { "metadata.labels" };
            self.lacks_queue(&mut group, (object, field), "Queue", queue)?;
        } else if job.is_some_and(|job| at(job, "metadata.creationTimestamp").is_null())
            && !self.is_for_history
        {
            group.blocked = self.why_queue_rejects_jobs(queue);
        }
        Ok(Some(group))
    }

    /// A Volcano Job gets its pods only when it has been enqueued.
    fn create_missing_tasks(&mut self, job: &Value, members: &mut Vec<usize>) -> Result<(), KubernetesError> {
        let tasks = list(job, "spec.tasks");
        if tasks.is_empty() {
            return Err(in_field(job, "spec.tasks", "expected a list of tasks"));
        }
        let existing: BTreeSet<String> =
            members.iter().map(|&pod| self.pods[pod].name.clone()).collect_tree();
        for (place, task) in tasks.iter().enumerate() {
            let replicas =
                count(job, &task["replicas"], &format!("spec.tasks[{place}].replicas"))?.unwrap_or(0);
            let name = task["name"].as_str().map_or_else(|| format!("default{place}"), str::to_owned);
            let prefix = format!("{}-{name}", text(job, "metadata.name"));
            if (0..replicas).all(|index| existing.contains(&format!("{prefix}-{index}"))) {
                continue;
            }
            for (index, pod) in (0..).zip(self.create_pods(job, &task["template"], &prefix, replicas)?) {
                self.pods[pod].membership.is_optional =
                    task["minAvailable"].as_u64().is_some_and(|least| index >= least);
                self.pods[pod].is_superseded = existing.contains(&self.pods[pod].name);
                members.extend((!self.pods[pod].is_superseded).then_some(pod));
            }
        }
        Ok(())
    }

    /// Creates pods from a PodGroup's `minResources`, which is all that is known of them until it is enqueued.
    fn create_pods_from_minimum(
        &mut self,
        object: &Value,
        members: &mut Vec<usize>,
        group: &mut Group,
    ) -> Result<(), KubernetesError> {
        let total = volcano::JobOptions::read(object, &Value::Null)?.min_resources;
        let is_enqueued = at(object, "status.phase") == "Inqueue" && !self.is_for_history;
        let Some(total) = total.filter(|_| is_enqueued || at(object, "status.phase") == "Pending") else {
            return Ok(());
        };
        let pods = count(object, at(object, "spec.minMember"), "spec.minMember")?.unwrap_or(1).max(1);
        let requests = json!({
            "cpu": format!("{}m", total.cpu_milli / pods),
            "memory": total.memory_bytes / pods,
            "nvidia.com/gpu": total.gpus.div_ceil(pods),
        });
        let template = json!({"spec": {"containers": [{"resources": {"requests": requests}}]}});
        members.extend(self.create_pods(object, &template, &format!("{}/pod", group.key.1), pods)?);
        if is_enqueued {
            let reason = "Its PodGroup is Inqueue but has no pods, and its spec.minResources still count against other \
                jobs. Check the events of the object that owns it, or delete it if it is left over.";
            group.job.stalled = Some(reason.into());
        } else {
            group.caveats.push(Caveat::unmodeled("pods that a non-Volcano controller hasn't created yet"));
        }
        Ok(())
    }

    pub(super) fn default_queue(&self) -> &'static str {
        if self.kind == Kind::Kai { "default-queue" } else { "default" }
    }

    pub(super) fn priority(&self, object: &Value, caveats: &mut Vec<Caveat>) -> i32 {
        let mut classes = self.objects("PriorityClass");
        let global = classes
            .find(|class| class["globalDefault"] == true)
            .and_then(|class| super::priority(&class["value"]));
        let default = global.unwrap_or(if self.kind == Kind::Kai { KAI_DEFAULT_PRIORITY } else { 0 });
        let Some(class) = at(object, "spec.priorityClassName").as_str().filter(|class| !class.is_empty())
        else {
            return default;
        };
        let installed = KAI_CLASSES.iter().find(|(name, _)| self.kind == Kind::Kai && *name == class);
        self.source.priorities.get(class).or(installed.map(|(_, value)| value)).copied().unwrap_or_else(
            || {
                caveats.push(Caveat::missing(
                    &format!("the priority class {}", shown(class)),
                    "priorityclasses",
                ));
                default
            },
        )
    }
}

/// Whether a PodGroup from the cluster has never run.
fn is_waiting_for_pods(object: &Value) -> bool {
    is_from_cluster(object) && matches!(&*text(object, "status.phase"), "" | "Pending" | "Inqueue")
}

pub(super) fn queue_label(object: &Value) -> Option<&str> {
    QUEUE_KEYS.into_iter().find_map(|key| label(object, key))
}

/// A Volcano Job's `minAvailable`, which its webhook sets to the sum over its tasks.
fn min_available(job: &Value) -> Result<u64, KubernetesError> {
    let of_task = |task: &Value| task["minAvailable"].as_u64().or(task["replicas"].as_u64()).unwrap_or(0);
    let given = count(job, at(job, "spec.minAvailable"), "spec.minAvailable")?.filter(|count| *count > 0);
    Ok(given.unwrap_or_else(|| list(job, "spec.tasks").iter().map(of_task).fold(0, u64::saturating_add)))
}

/// Sorts a job's pods in the order in which the scheduler tries them.
fn pod_order(kind: Kind, pod: &ListedPod) -> (bool, Reverse<i64>, u64, String) {
    let (priority, rank) = if kind == Kind::Kai {
        (pod.membership.task_priority, pod.created.map(switchyard_model::SimTime::as_micros))
    } else {
        (pod.spec.priority.into(), pod.name.rsplit('-').next().and_then(|number| number.parse().ok()))
    };
    (pod.membership.is_optional, Reverse(priority), rank.unwrap_or(u64::MAX), pod.name.clone())
}

/// The reason and message of the scheduler's last failed attempt.
fn reported(group: &Value) -> (String, String) {
    if let Some(condition) = list(group, "status.schedulingConditions").last() {
        let reason = condition["reasons"].get(0).unwrap_or(condition);
        return (text(reason, "reason"), text(reason, "message"));
    }
    let mut conditions = list(group, "status.conditions").iter();
    match conditions.rfind(|condition| condition["type"] == "Unschedulable" && condition["status"] == "True")
    {
        Some(condition) => (text(condition, "reason"), text(condition, "message")),
        None => (text(group, "status.phase"), String::new()),
    }
}
