//! What keeps a job from starting under any of the schedulers, apart from quota and room: gates, a broken queue, the rules
//! of its namespace, or an object that can't be read.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_model::CollectTree;
use switchyard_queues::Kind;

use super::{Assembly, Builder, Group, in_field, owner_name};
use crate::kubernetes::object::KUEUE_PREFIX;
use crate::kubernetes::repair::{fault, has_hierarchy, is_from_cluster, is_placeholder};
use crate::kubernetes::{Caveat, KubernetesError, ListedPod};
use crate::parse::json::{list, text};

/// The object's job, if it has one.
type Built = Result<Option<Group>, KubernetesError>;

impl Assembly {
    /// Whether Kueue compares a job's tolerations with a flavor's or a topology's taints.
    pub(in crate::kubernetes) fn checks_taints_itself(&self) -> bool {
        let checks =
            |one: &Value| !list(one, "spec.nodeTaints").is_empty() || one["spec"]["topologyName"].is_string();
        self.queues.objects.iter().any(checks)
    }

    /// Stops the jobs that have too few pods without a blocker.
    pub(in crate::kubernetes) fn apply_blockers(&mut self, pods: &[ListedPod]) {
        for group in
            self.groups.iter_mut().filter(|group| group.blocked.is_none() && group.job.stalled.is_none())
        {
            let blockers = || group.pods.iter().filter_map(|&pod| pods[pod].diagnosis.blocker.clone());
            let is_short = group.pods.len() - blockers().count() < group.job.min_pods as usize;
            let Some(reason) = blockers().next().filter(|_| is_short && !group.is_running(pods)) else {
                continue;
            };
            if group.job.admission.is_some() {
                group.job.stalled = Some(reason);
            } else if group.pods.iter().all(|&pod| pods[pod].node.is_empty()) {
                group.blocked = Some(reason.to_string());
            } else {
                group.caveats.push(Caveat::obstacle(reason.to_string(), None));
            }
        }
    }
}

impl Builder<'_> {
    /// Whether the scheduler itself removes a scheduling gate when a pod's turn comes.
    pub(super) fn is_own_gate(&self, gate: &str) -> bool {
        self.is_for_history
            || match self.kind {
                Kind::Kueue => gate.starts_with(KUEUE_PREFIX),
                Kind::Kai => false,
                _ => gate.contains("volcano.sh/"),
            }
    }

    /// A missing queue is an error in a manifest. In an object from the cluster, it is the reason for its job.
    pub(super) fn lacks_queue(
        &self,
        group: &mut Group,
        (object, field): (&Value, &str),
        kind: &str,
        name: &str,
    ) -> Result<(), KubernetesError> {
        if !is_from_cluster(object) && !self.is_for_history {
            return Err(in_field(object, field, &format!("there is no {kind} named \"{}\"", shown(name))));
        }
        let is_confirmed = ["doesn't exist", "does not exist", "not found"]
            .iter()
            .any(|words| group.message.contains(words));
        if !is_confirmed && (!group.message.is_empty() || !self.index.keys().any(|(own, ..)| own == kind)) {
            group.caveats.push(Caveat::missing(&format!("a {kind}"), &format!("{}s", kind.to_lowercase())));
        }
        let (owner, own_name) = (text(object, "kind"), shown(&text(object, "metadata.name")));
        group.blocked = Some(format!(
            "There is no {kind} named {}. Create it, or change the {field} of {owner} {own_name}.",
            shown(name)
        ));
        group.lacks_queue = true;
        Ok(())
    }

    /// Why Volcano's webhook (`admit_job.go`) rejects a new Volcano Job in this queue, if it does.
    pub(super) fn why_queue_rejects_jobs(&self, queue: &str) -> Option<String> {
        let is_parent = queue == "root" || self.objects("Queue").any(|one| one["spec"]["parent"] == queue);
        is_parent.then(|| {
            format!(
                "Volcano only accepts jobs in leaf queues, and {} is a parent queue. Change the job's spec.queue.",
                shown(queue)
            )
        })
    }

    /// Warns that Kueue picks a flavor and a topology from the template, before the RuntimeClass adds its selector and
    /// tolerations.
    pub(super) fn runtime_class_caveat(&self, pod: &ListedPod) -> Option<Caveat> {
        self.source.namespaces.scheduling(pod)?;
        let flavors = || self.objects("ResourceFlavor");
        let is_selective =
            |one: &Value| !list(one, "spec.nodeTaints").is_empty() || one["spec"]["topologyName"].is_string();
        (flavors().count() > 1 || flavors().any(is_selective)).then(|| {
            let name = shown(&pod.runtime_class);
            Caveat::unmodeled(&format!(
                "RuntimeClass {name} to restrict its nodes after Kueue has picked a flavor"
            ))
        })
    }

    /// Builds a job. If that fails for an object from the cluster, only this job goes without a forecast.
    pub(super) fn tolerating(
        &mut self,
        object: &Value,
        members: &[usize],
        build: &mut dyn FnMut(&mut Self, Vec<usize>) -> Built,
    ) -> Built {
        let (count, created) = (self.pods.len(), self.created_pods);
        let error = match build(self, members.to_vec()) {
            Err(error) if is_from_cluster(object) && !self.is_for_history => error,
            built => return built,
        };
        self.pods.truncate(count);
        self.originals.split_off(&count);
        self.created_pods = created;
        for &member in members {
            self.pods[member].is_superseded = self.pods[member].node.is_empty();
        }
        // Its running pods still take room, and the answer says that their job is missing.
        if members.iter().any(|&member| !self.pods[member].is_superseded && self.pods[member].ended.is_none())
        {
            return Ok(None);
        }
        self.without_pods(object, format!("The forecast can't read {error}.")).map(Some)
    }

    /// A job whose pods are unknown. It gets an empty pod, so that it is listed with its reason.
    pub(super) fn without_pods(&mut self, object: &Value, reason: String) -> Result<Group, KubernetesError> {
        let queue = text(object, if self.kind == Kind::Kueue { "spec.queueName" } else { "spec.queue" });
        let mut group = Group::new(object, &owner_name(object), &queue);
        let (template, prefix) = (json!({"spec": {"containers": []}}), format!("{}/pod", group.key.1));
        group.pods.extend(self.create_pods(object, &template, &prefix, 1)?);
        group.blocked = Some(reason);
        Ok(group)
    }

    /// Finds what blocks each job. The bound pods of blocked jobs then count as pods outside all queues.
    pub(super) fn find_obstacles(&mut self, groups: &mut Vec<Group>) {
        let objects = &self.queues.objects;
        let unreadable = objects.iter().find(|object| is_placeholder(object) && fault(object).is_some());
        let unreadable = unreadable.map(|object| {
            let name = shown(&text(object, "metadata.name"));
            Caveat::unmodeled(&format!("a cluster with the unreadable {} {name}", text(object, "kind")))
        });
        // Volcano's capacity plugin may schedule nothing at all while its tree is invalid.
        let is_tree_broken = self.kind == Kind::Volcano
            && has_hierarchy(objects)
            && objects.iter().any(|one| fault(one).is_some());
        for group in groups.iter_mut() {
            let fault = self.find("Queue", "", &group.job.queue).and_then(fault);
            group.lacks_queue |= fault.is_some();
            group.blocked = group.blocked.take().or(fault.map(str::to_owned));
            group.caveats.extend(unreadable.clone());
            group
                .caveats
                .extend(is_tree_broken.then(|| Caveat::unmodeled("a hierarchy with an invalid spec.parent")));
            if group.blocked.is_none() && group.job.stalled.is_none() && !group.is_running(self.pods) {
                let reason = self.why_gated(group).or_else(|| self.why_pods_are_rejected(group));
                match reason {
                    Some(reason) if group.job.admission.is_some() => group.job.stalled = Some(reason.into()),
                    reason => group.blocked = reason,
                }
            }
        }
        self.note_mig(groups);
        groups.retain_mut(|group| self.settle_bound_pods(group));
    }

    fn why_gated(&self, group: &Group) -> Option<String> {
        let pods = || group.pods.iter().map(|&pod| &self.pods[pod]);
        let gate = |pod: &ListedPod| pod.gates.iter().find(|gate| !self.is_own_gate(gate)).cloned();
        let is_enough = pods().filter(|pod| gate(pod).is_none()).count() >= group.job.min_pods as usize;
        let name = pods().find_map(gate).filter(|_| !is_enough)?;
        Some(format!(
            "Its pods have the scheduling gate {}. They aren't scheduled until its controller removes it from their \
             spec.schedulingGates.",
            shown(&name)
        ))
    }

    /// Why the API server would reject the job's pods, if it would. Only pods that don't exist yet can be rejected.
    fn why_pods_are_rejected(&self, group: &mut Group) -> Option<String> {
        let needed = group.pods.iter().take(group.job.min_pods as usize).map(|&pod| &self.pods[pod]);
        let pods: Vec<&ListedPod> = needed.filter(|pod| pod.is_uncreated()).collect();
        if let Some(reason) = pods.iter().find_map(|pod| pod.rejection.clone()) {
            return Some(reason);
        }
        for rule in self.source.quota_rules(&group.key.0) {
            let wanted = pods.iter().map(|pod| rule.charge(pod)).fold(0, u64::saturating_add);
            if wanted > rule.hard {
                return Some(rule.excess(wanted));
            }
            if let Some(reason) = pods.iter().find_map(|pod| rule.rejection(pod)) {
                return Some(reason);
            }
            let used = rule.used.unwrap_or(0);
            if wanted > rule.hard.saturating_sub(used) {
                group.caveats.push(Caveat::obstacle(rule.shortage(wanted, used), None));
            }
        }
        None
    }

    /// KAI counts MIG devices toward a queue's GPU quota, but the model only finds room for them.
    fn note_mig(&self, groups: &mut [Group]) {
        let is_mig =
            |&pod: &usize| self.pods[pod].named.iter().any(|(name, _)| name.starts_with("nvidia.com/mig-"));
        let users = groups.iter().filter(|group| self.kind == Kind::Kai && group.pods.iter().any(is_mig));
        let queues: BTreeSet<String> = users.map(|group| group.job.queue.to_string()).collect_tree();
        for group in groups.iter_mut().filter(|group| queues.contains(&*group.job.queue)) {
            group.caveats.push(Caveat::unmodeled("a queue whose GPU quota also counts MIG devices"));
        }
    }

    /// The scheduler never sees a blocked job, so its bound pods have to take their room as pods outside all queues. Returns
    /// whether it remains a job.
    fn settle_bound_pods(&mut self, group: &mut Group) -> bool {
        let is_running = group.is_running(self.pods);
        if is_running && !group.lacks_queue {
            group.blocked = None;
        }
        if group.blocked.is_none() {
            return true;
        }
        let deadline_secs = group.deadline_secs(self.pods);
        let indexes = group.pods.clone();
        if !is_running {
            group.job.admission = None;
            self.release_bound_pods(group);
        }
        for index in indexes {
            let is_bound = !self.pods[index].node.is_empty();
            self.pods[index].is_superseded |= is_running || is_bound;
            if is_bound {
                let pod = &mut self.pods[self.originals.get(&index).copied().unwrap_or(index)];
                (pod.is_superseded, pod.is_gang) = (false, false);
                (pod.queue_manager, pod.deadline_secs) = (None, deadline_secs);
            }
        }
        !is_running
    }
}
