//! What Kueue checks before and after quota: holds, the state of the queue, the namespace, and admission checks.

use serde_json::Value;
use switchyard_format::shown;

use super::workloads::holds;
use super::{Builder, Group, owner_name};
use crate::kubernetes::Caveat;
use crate::kubernetes::events::quotation;
use crate::kubernetes::object::condition;
use crate::kubernetes::repair::{fault, flavors_of, is_from_cluster, is_placeholder};
use crate::kubernetes::spec::selector;
use crate::parse::json::{at, list, plain, text};

const GATE: &str = "kueue.x-k8s.io/admission-gated-by";

/// Phrases in Kueue's refusals that waiting can't resolve, each with its remedy.
const REFUSALS: [(&str, &str); 3] = [
    (
        "limitrange",
        "Change its containers' resources, or the spec.limits of the LimitRange in its namespace.",
    ),
    ("validation failed", "Change its containers' resources.requests or resources.limits."),
    ("namespace doesn't match", "Label its namespace, or change the ClusterQueue's spec.namespaceSelector."),
];

/// Why a LocalQueue or ClusterQueue admits nothing, if that is so.
fn why_inactive(queue: &Value) -> Option<String> {
    let name = format!("{} {}", text(queue, "kind"), shown(&text(queue, "metadata.name")));
    let (policy, active) = (text(queue, "spec.stopPolicy"), at(queue, "status.active"));
    if matches!(&*policy, "Hold" | "HoldAndDrain") {
        return Some(format!("Its {name} is stopped. Change its spec.stopPolicy from {policy} to None."));
    }
    // A manifest may have added the flavor or Topology that the status still calls missing.
    let is_checked = matches!(active["reason"].as_str(), Some("FlavorNotFound" | "TopologyNotFound"));
    let is_inactive = (active["status"] == "False" || active["status"] == false) && !is_checked;
    let reported = || format!("{name} is inactive. Its status says {}.", quotation(&text(active, "message")));
    fault(queue).map(str::to_owned).or_else(|| is_inactive.then(reported))
}

/// Why Kueue doesn't put a Workload in its queue, if it doesn't.
fn why_held(workload: &Value, group: &Group) -> Option<String> {
    if let Some(gates) = at(workload, "metadata.annotations")[GATE].as_str().filter(|gates| !gates.is_empty())
    {
        return Some(format!(
            "It is gated by {}. Kueue considers it once the annotation {GATE} is removed from the job.",
            shown(gates)
        ));
    }
    if let Some(reason) = fault(workload) {
        return Some(reason.to_owned());
    }
    if holds(workload, "WaitingForReplacementPods").is_some() {
        return Some(
            "Kueue is waiting for its missing pods to be replaced (WaitingForReplacementPods).".to_owned(),
        );
    }
    matches!(&*group.reason, "OnHold" | "AdmissionGated")
        .then(|| format!("Its Workload is on hold, and Kueue reports {}.", quotation(&group.message)))
}

impl Builder<'_> {
    /// Gives a Workload the reason, other than quota, for which it can't start.
    pub(super) fn check_admission(&self, workload: &Value, group: &mut Group) {
        let Some(queue) = self.find("ClusterQueue", "", &group.job.queue) else { return };
        let inactive = why_inactive(queue);
        let local = self.local_queue(&group.key.0, &group.local_queue);
        if let Some(admission) = &mut group.job.admission {
            admission.is_protected = inactive.is_some();
            if [Some(queue), local]
                .into_iter()
                .flatten()
                .any(|one| at(one, "spec.stopPolicy") == "HoldAndDrain")
            {
                group.caveats.push(Caveat::unmodeled("a queue that is being drained (HoldAndDrain)"));
            }
            self.check_resumed(workload, group);
            return await_checks(workload, group);
        }
        let mut flavors = flavors_of(queue).filter_map(|name| self.find("ResourceFlavor", "", name));
        if inactive.is_none() && flavors.any(is_placeholder) {
            group.caveats.push(Caveat::missing("flavors or topologies", "resourceflavors,topologies"));
        }
        let reason = why_held(workload, group)
            .or_else(|| local.and_then(why_inactive))
            .or(inactive)
            .or_else(|| self.why_namespace_is_refused(queue, group))
            .or_else(|| self.why_refused(queue, group));
        group.blocked = group.blocked.take().or(reason);
        let named = list(queue, "spec.admissionChecks").iter().map(|name| (name, &Value::Null));
        let rules = list(queue, "spec.admissionChecksStrategy.admissionChecks").iter();
        for (name, flavors) in named.chain(rules.map(|rule| (&rule["name"], &rule["onFlavors"]))) {
            let flavors = shown(&plain(flavors));
            let scope = if flavors.is_empty() { flavors } else { format!(" (for the flavor {flavors})") };
            group.admission_checks.push(shown(name.as_str().unwrap_or_default()) + &scope);
        }
    }

    /// Kueue resumes a Job as soon as it has admitted its Workload, so one that is still suspended is stuck.
    fn check_resumed(&self, workload: &Value, group: &mut Group) {
        let job = self.source.batch_jobs.get(&(group.key.0.clone(), owner_name(workload)));
        if job.is_some_and(|job| at(job, "spec.suspend") == true && is_from_cluster(job))
            && holds(workload, "Admitted").is_some()
            && holds(workload, "Evicted").is_none()
            && group.pods.iter().all(|&pod| self.pods[pod].is_from_template)
        {
            let sentence = "Kueue has admitted its Workload, but the Job still has spec.suspend set to true, so it has no \
                pods. Check Kueue's log, and whether another controller or a webhook keeps the Job suspended.";
            group.job.stalled = Some(sentence.into());
        }
    }

    fn why_namespace_is_refused(&self, queue: &Value, group: &mut Group) -> Option<String> {
        // Kueue only looks for flavors once it has accepted the namespace.
        if is_from_cluster(queue) && group.message.contains("couldn't assign flavors") {
            return None;
        }
        let (name, own, rules) = (shown(&group.job.queue), &group.key.0, at(queue, "spec.namespaceSelector"));
        if rules.is_null() {
            return Some(format!(
                "ClusterQueue {name} has no spec.namespaceSelector, so it accepts no namespace. Set that field to {{}} to \
                 accept all of them."
            ));
        }
        let (labels, mut is_known) = (self.source.namespaces.labels(own), true);
        for rule in selector(rules).0 {
            let value = match labels {
                _ if *rule.key == *"kubernetes.io/metadata.name" => Some(own.as_str()),
                Some(labels) => labels[&*rule.key].as_str(),
                None => {
                    is_known = false;
                    continue;
                }
            };
            if !rule.holds(value) {
                return Some(format!(
                    "Its namespace {} doesn't match the spec.namespaceSelector of ClusterQueue {name}, because of the \
                     label {}. Change the label or the selector.",
                    shown(own),
                    shown(&rule.key)
                ));
            }
        }
        let is_proven =
            is_from_cluster(queue) && self.accepted.contains(&(own.clone(), group.job.queue.to_string()));
        if !is_known && !is_proven && !group.message.contains(REFUSALS[2].0) {
            group.caveats.push(Caveat::missing("a queue that selects namespaces by labels", "namespaces"));
        }
        None
    }

    /// Kueue's own reason for refusing a job, unless a manifest may have removed its cause.
    fn why_refused(&self, queue: &Value, group: &Group) -> Option<String> {
        let message = group.message.to_ascii_lowercase();
        let (words, remedy) = REFUSALS.iter().find(|(words, _)| message.contains(words))?;
        let is_outdated = *words == REFUSALS[2].0 && !is_from_cluster(queue);
        // The files may show the cause itself, which says more than the message.
        let has_cause = group.pods.iter().any(|&pod| self.pods[pod].rejection.is_some());
        (!is_outdated && !has_cause)
            .then(|| format!("Kueue refuses it: {}. {remedy}", quotation(&group.message)))
    }
}

/// A Workload keeps its quota while it waits for its admission checks, and `waitForPodsReady` hasn't begun yet.
fn await_checks(workload: &Value, group: &mut Group) {
    let checks = list(workload, "status.admissionChecks");
    if holds(workload, "Admitted").is_some() || checks.is_empty() {
        return;
    }
    group.awaits_admission_checks = true;
    let Some(check) = checks.iter().find(|check| check["state"] != "Ready") else {
        return group.message =
            condition(workload, "Admitted").map(|one| text(one, "message")).unwrap_or_default();
    };
    group.message = text(check, "message");
    let said =
        if group.message.is_empty() { String::new() } else { format!(" ({})", quotation(&group.message)) };
    let sentence = format!(
        "It has quota, but its admission check {} is {}{said}. It is admitted once that check's controller sets it to Ready.",
        shown(&text(check, "name")),
        shown(&text(check, "state"))
    );
    group.job.stalled = Some(sentence.into());
}
