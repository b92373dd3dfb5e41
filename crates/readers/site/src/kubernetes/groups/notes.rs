//! What the files say about a job outside its Workload or PodGroup, and the settings that nothing here knows.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_model::CollectTree;
use switchyard_queues::{Kind, Queues};

use super::known::{Unknown, unknown_fields, unknown_keys};
use super::{Group, Groups, Key};
use crate::kubernetes::queue_objects::scheduler_of;
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, ListedPod};
use crate::parse::json::{list, text};

/// A headline names at most this many unknown settings.
const NAMED_MAX: usize = 12;
/// How far up a queue's ancestors are followed, since they may form a cycle.
const DEPTH_MAX: usize = 16;

/// What is known about one job from its manifest.
#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    /// Its place among the manifests, from 1. They are applied in the order of the files.
    pub(super) place: usize,
    /// `namespace/name` of the manifest, which may have several jobs.
    pub(super) manifest: Option<String>,
    pub(super) caveats: Vec<Caveat>,
    pub(super) unknown: Vec<Unknown>,
    /// Why it can't start, as a sentence.
    pub(super) blocked: Option<String>,
    /// Whether Volcano has to enqueue it for the requests of its minimum number of pods.
    pub(super) awaits_pods: bool,
}

impl Groups {
    /// Remembers the unknown settings of an object that may be, or own, a job. Pods keep their own.
    pub(super) fn note_unknown(&mut self, object: &Value) {
        let kind = object["kind"].as_str().unwrap_or_default();
        if !["Job", "Set", "Workload", "PodGroup", "Deployment", "RayCluster", "RayService", "AppWrapper"]
            .iter()
            .any(|end| kind.ends_with(end))
        {
            return;
        }
        let mut found = unknown_keys(object);
        found
            .extend(scheduler_of(object).into_iter().flat_map(|scheduler| unknown_fields(scheduler, object)));
        if !found.is_empty() {
            self.unknown
                .entry((namespace(object), text(object, "metadata.name")))
                .or_default()
                .append(&mut found);
        }
    }

    /// Applies the notes to the jobs, and gives each one caveat that names all of its unknown settings.
    pub(super) fn apply_notes(
        &self,
        kind: Kind,
        queues: &Queues,
        groups: &mut [Group],
        pods: &mut [ListedPod],
    ) {
        let of_queues = unknown_of_queues(kind, queues);
        let none = Notes::default();
        for group in groups {
            let notes = self.notes.get(&group.key).unwrap_or(&none);
            group.place = notes.place;
            group.caveats.extend(notes.caveats.iter().cloned());
            group.blocked = notes.blocked.clone().or(group.blocked.take());
            if notes.manifest.is_some() {
                group.pods.iter().for_each(|&pod| pods[pod].membership.manifest.clone_from(&notes.manifest));
            }
            group.job.volcano.awaits_pods |= notes.awaits_pods && kind == Kind::Volcano;

            let owner = group.job.name.split_once('/').map_or("", |(_, name)| name);
            let owner = (group.key.0.clone(), owner.to_owned());
            let queues = [
                (String::new(), group.job.queue.to_string()),
                (group.key.0.clone(), group.local_queue.clone()),
            ];
            let of_objects = [&group.key, &owner].into_iter().filter_map(|key| self.unknown.get(key));
            let all = of_objects
                .chain(queues.iter().filter_map(|key| of_queues.get(key)))
                .chain(group.pods.iter().map(|&pod| &pods[pod].membership.unknown))
                .chain([&notes.unknown]);
            let own: BTreeSet<&str> = all
                .flatten()
                .filter(|(scheduler, _)| *scheduler == kind)
                .map(|(_, what)| what.as_str())
                .collect_tree();
            let mut named: Vec<String> = own.iter().take(NAMED_MAX).map(|&what| what.to_owned()).collect();
            named.extend((own.len() > NAMED_MAX).then(|| format!("{} more", own.len() - NAMED_MAX)));
            group.caveats.extend(match named.split_last() {
                Some((only, [])) => Some(Caveat::unknown_setting(only.clone())),
                Some((last, others)) => {
                    Some(Caveat::unknown_setting(format!("{} and {last}", others.join(", "))))
                }
                None => None,
            });
        }
    }
}

/// The unknown settings of each queue, along with those of its ancestors and flavors. Only a LocalQueue has a namespace.
fn unknown_of_queues(kind: Kind, queues: &Queues) -> BTreeMap<Key, Vec<Unknown>> {
    let objects: BTreeMap<Key, &Value> = queues
        .objects
        .iter()
        .map(|object| ((text(object, "kind"), text(object, "metadata.name")), object))
        .collect_tree();
    let find = |kind: &str, name: String| objects.get(&(kind.to_owned(), name)).copied();
    let parent = |object: &&Value| {
        let fields = ["cohortName", "cohort", "parentName", "parent", "parentQueue"];
        let name = fields.iter().find_map(|field| object["spec"][*field].as_str())?;
        find(if kind == Kind::Kueue { "Cohort" } else { "Queue" }, name.to_owned())
    };
    let mut all = BTreeMap::new();
    for queue in queues.objects.iter().filter(|object| text(object, "kind").ends_with("Queue")) {
        let flavors = list(queue, "spec.resourceGroups").iter().flat_map(|group| list(group, "flavors"));
        let flavors = flavors.filter_map(|flavor| find("ResourceFlavor", text(flavor, "name")));
        let related = std::iter::successors(Some(queue), parent).take(DEPTH_MAX).chain(flavors);
        let found = related.flat_map(|object| [unknown_keys(object), unknown_fields(kind, object)].concat());
        let scope = if queue["kind"] == "LocalQueue" { namespace(queue) } else { String::new() };
        all.insert((scope, text(queue, "metadata.name")), found.collect());
    }
    all
}
