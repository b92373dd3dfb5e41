//! Finds a pod or a job of a dump by any name that the files show, and describes those that have nothing to forecast.
//!
//! A name is `NAME`, `NAMESPACE/NAME`, `KIND/NAME` or a UID. It can be that of a pod, or of any owner or group above one.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{CollectTree, JobId};
use switchyard_site::kubernetes::{CatalogEntry, Phase};

use super::messages::quoted;
use super::{Pods, is_named};
use crate::paragraph::Paragraph;
use crate::{EndedJob, LiveCluster};

const POD: &str = "Pod";
/// How many levels of owners are followed, as from a TrainJob through a JobSet and a Job to a pod.
const OWNER_LEVELS: usize = 5;

#[derive(Debug, Default)]
pub(crate) struct DumpNames {
    entries: Vec<CatalogEntry>,
    /// The job of each simulated pod.
    of_pods: BTreeMap<String, JobId>,
    /// Each job of a queue, by its own name and that of its Workload or PodGroup.
    of_groups: BTreeMap<String, JobId>,
}

/// Whether `name` refers to the object of this kind and `namespace/name`.
fn is_called(kind: &str, label: &str, name: &str) -> bool {
    let is_kind = |given: &str| {
        let given = given.split('.').next().unwrap_or_default();
        let given = if given == "vcjob" { "job" } else { given.trim_end_matches('s') };
        given.eq_ignore_ascii_case(kind)
    };
    is_named(label, name)
        || name.split_once('/').is_some_and(|(given, rest)| is_kind(given) && is_named(label, rest))
}

impl DumpNames {
    /// Takes the catalog's entries out of `pods`.
    pub(super) fn take(live: &LiveCluster, pods: &mut Pods) -> DumpNames {
        let mut names =
            DumpNames { entries: std::mem::take(&mut pods.state.catalog.entries), ..DumpNames::default() };
        for reported in &live.reported {
            let queued = pods.queued_jobs.get(&reported.job).zip(pods.state.queued.as_ref());
            let Some(queued) = queued.map(|(&index, queues)| &queues.jobs[index]) else {
                names.of_pods.insert(reported.id.to_string(), reported.job);
                continue;
            };
            names
                .of_pods
                .extend(queued.pods.iter().map(|&pod| (pods.state.pods[pod].label.clone(), reported.job)));
            names.of_groups.extend(
                [reported.id.to_string(), queued.object_name.clone()].map(|name| (name, reported.job)),
            );
        }
        names
    }

    fn named(&self, name: &str) -> impl Iterator<Item = &CatalogEntry> {
        self.entries
            .iter()
            .filter(move |entry| entry.uid == name || is_called(&entry.kind, &entry.label, name))
    }

    /// The objects of this name, followed by all that belong to them.
    fn family(&self, name: &str) -> Vec<&CatalogEntry> {
        if name.is_empty() {
            return Vec::new();
        }
        let mut members: Vec<&CatalogEntry> = Vec::new();
        for _ in 0..OWNER_LEVELS {
            let owners = members.iter().filter(|entry| entry.kind != POD);
            let owners: BTreeSet<&String> = owners.map(|entry| &entry.label).collect_tree();
            let is_owner = |(kind, label): &(String, String)| {
                kind != POD && (owners.contains(label) || is_called(kind, label, name))
            };
            let owned = self.entries.iter().filter(|entry| entry.parents.iter().any(is_owner));
            let next: Vec<&CatalogEntry> = self.named(name).chain(owned).collect();
            if next.len() == members.len() {
                break;
            }
            members = next;
        }
        members
    }

    /// The simulated jobs that a name stands for.
    pub(crate) fn jobs(&self, name: &str) -> Vec<JobId> {
        let job = |entry: &CatalogEntry| {
            if entry.kind != POD {
                return self.of_groups.get(&entry.label).copied();
            }
            // A gated pod isn't simulated if its Workload has no place for it yet.
            let mut groups = entry.parents.iter().filter(|_| entry.phase == Phase::Pending);
            self.of_pods
                .get(&entry.label)
                .or_else(|| groups.find_map(|(_, label)| self.of_groups.get(label)))
                .copied()
        };
        self.family(name).into_iter().filter_map(job).collect_tree::<BTreeSet<_>>().into_iter().collect()
    }

    /// Describes the object of this name, which must have no simulated jobs.
    pub(crate) fn unsimulated(&self, live: &LiveCluster, name: &str) -> Option<EndedJob> {
        let (family, stuck) = (self.family(name), &live.evidence.stuck_pods);
        let pods = family.iter().copied().filter(|entry| entry.kind == POD);
        let pod = pods.min_by_key(|pod| (pod.phase, stuck.problem(&pod.label).is_none()));
        let own = self.named(name).find(|entry| entry.kind != POD && entry.phase != Phase::Unknown);
        let first = family.first().copied()?;
        let subject = own.or(pod).unwrap_or(first);
        let detail = pod.filter(|pod| {
            own.is_some() && subject.phase != Phase::Completed && pod.phase != Phase::Completed
        });
        let sentence = |entry: &CatalogEntry| {
            let problem = stuck.problem(&entry.label).filter(|_| entry.kind == POD);
            format!(
                "{} {} {}",
                entry.kind,
                quoted(&entry.label),
                problem.map_or_else(|| predicate(entry), str::to_owned)
            )
        };
        Some(EndedJob {
            id: subject.label.clone(),
            state: state(subject.phase).to_owned(),
            account: Paragraph::new(sentence(subject)).and(detail.map(sentence)),
        })
    }
}

const fn state(phase: Phase) -> &'static str {
    match phase {
        Phase::Pending => "pending",
        Phase::Running => "running",
        Phase::Terminating => "terminating",
        Phase::Failed => "failed",
        Phase::Completed => "completed",
        Phase::Suspended => "suspended",
        Phase::Unknown => "unknown",
    }
}

/// The words that follow an object's name.
fn predicate(CatalogEntry { kind, phase, node, failure, .. }: &CatalogEntry) -> String {
    let place = if node.is_empty() { String::new() } else { format!(" on node {node}") };
    match phase {
        Phase::Failed | Phase::Completed => {
            format!("has {}{place}. {failure}", state(*phase)).trim_end().to_owned()
        }
        Phase::Terminating if !node.is_empty() => {
            format!("is terminating{place}, and holds its resources until it is gone.")
        }
        Phase::Unknown if kind == POD => format!("is in an unknown phase{place}."),
        Phase::Unknown => "has no pods in the dump.".to_owned(),
        Phase::Pending => format!("is pending{place}, but has no forecast of its own."),
        _ => format!("is {}{place}.", state(*phase)),
    }
}
