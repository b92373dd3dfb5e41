//! What the files leave open, or the model leaves out, that can change when particular jobs start.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_format::shown;
use switchyard_model::{CollectTree, Fleet, JobId, NodeId, Site};

use super::ClusterSnapshot;
use super::queue::Queue;
use crate::parse::first_of;

/// A reason to distrust the forecast for some jobs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// What sort of problem it is.
    pub kind: GapKind,
    /// The problem, as a full sentence.
    pub sentence: String,
    /// For [`GapKind::Unmodeled`], what isn't modeled.
    pub unmodeled: Option<String>,
    /// The command whose output would close the gap, if there is one.
    pub command: Option<String>,
    /// The pending jobs that it affects, sorted.
    pub jobs: Vec<JobId>,
}

impl Gap {
    /// One sentence about any number of things that aren't modeled.
    pub fn unmodeled_sentence(things: &[&str]) -> String {
        format!("The simulation doesn't model {}.", things.join(" or "))
    }
}

/// What sort of problem a [`Gap`] is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapKind {
    /// The running jobs don't add up to what a node reports as allocated.
    Allocation,
    /// A request or setting is in the files, but the simulation doesn't follow it.
    Unmodeled,
    /// The files lack something that the forecast needs.
    Missing,
    /// The files show so little that any start time would come from made-up nodes, jobs or time limits.
    Incomplete,
}

/// Which pending jobs a gap affects.
#[derive(Clone, Copy, Debug)]
pub(super) enum Affects<'a> {
    All,
    /// The jobs of the row with this label.
    Job(&'a str),
    Partition(&'a str),
    /// The jobs whose partition has this node. The sentence is followed by the names of such nodes.
    Node(&'a str),
}

/// Jobs can name any number of different resources. Beyond this many sentences, they share one.
const GAPS_MAX: usize = 200;
const NODES_NAMED: usize = 3;

#[derive(Debug, Default)]
struct Subjects {
    all: bool,
    rows: BTreeSet<String>,
    partitions: BTreeSet<String>,
    nodes: BTreeSet<String>,
}

/// The gaps found so far, by kind, words and command. The words are a sentence, or the thing that isn't modeled.
#[derive(Debug, Default)]
pub(super) struct Gaps(BTreeMap<(GapKind, String, &'static str), Subjects>);

impl Gaps {
    pub(super) fn add(&mut self, kind: GapKind, affects: Affects<'_>, sentence: &str, command: &'static str) {
        let mut key = (kind, sentence.to_owned(), command);
        if self.0.len() >= GAPS_MAX && !self.0.contains_key(&key) {
            let rest = match kind {
                GapKind::Unmodeled => "some other requests or settings in the files",
                _ => "The files contain more requests or settings that can't be simulated",
            };
            key = (kind, rest.to_owned(), "");
        }
        let subjects = self.0.entry(key).or_default();
        match affects {
            Affects::All => subjects.all = true,
            Affects::Job(label) => _ = subjects.rows.insert(label.to_owned()),
            Affects::Partition(name) => _ = subjects.partitions.insert(name.to_owned()),
            Affects::Node(name) => _ = subjects.nodes.insert(name.to_owned()),
        }
    }

    /// The gaps that affect at least one pending job.
    pub(super) fn resolve(
        &self,
        snapshot: &ClusterSnapshot,
        queue: &Queue<'_>,
        (fleet, site): (&Fleet, &Site),
    ) -> Vec<Gap> {
        let running: BTreeSet<JobId> = snapshot.initial.running.iter().map(|one| one.job).collect_tree();
        let (mut by_row, mut by_partition) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::<_, Vec<_>>::new());
        for entry in queue.entries.iter().filter(|entry| snapshot.reported.contains_key(&entry.id)) {
            by_row.entry(&*queue.rows[entry.row].label).or_default().push(entry.id);
        }
        for job in &snapshot.jobs {
            by_partition.entry(job.spec.terms.partition.as_deref()).or_default().push(job.spec.id);
        }
        let mut gaps = Vec::new();
        for ((kind, sentence, command), subjects) in &self.0 {
            let nodes = fleet.nodes().iter().filter(|node| subjects.nodes.contains(&*node.name));
            let nodes: Vec<NodeId> = nodes.map(|node| node.id).collect();
            let is_affected = |name: Option<&str>| {
                let partition = site.partitions.iter().find(|one| Some(&*one.name) == name);
                let members = partition.and_then(|one| one.nodes.as_ref());
                subjects.all
                    || name.is_some_and(|name| subjects.partitions.contains(name))
                    || nodes.iter().any(|node| members.is_none_or(|all| all.binary_search(node).is_ok()))
            };
            let in_partitions =
                by_partition.iter().filter(|(name, _)| is_affected(**name)).map(|(_, jobs)| jobs);
            let in_rows = subjects.rows.iter().filter_map(|label| by_row.get(label.as_str()));
            let jobs = in_partitions.chain(in_rows).flatten().copied().filter(|job| !running.contains(job));
            let jobs: Vec<JobId> = jobs.collect_tree::<BTreeSet<_>>().into_iter().collect();
            if !jobs.is_empty() {
                let words = format!("{sentence}{}", listed(&subjects.nodes));
                let is_unmodeled = *kind == GapKind::Unmodeled;
                gaps.push(Gap {
                    kind: *kind,
                    sentence: if is_unmodeled {
                        Gap::unmodeled_sentence(&[&words])
                    } else {
                        format!("{words}.")
                    },
                    unmodeled: is_unmodeled.then_some(words),
                    command: (!command.is_empty()).then(|| (*command).to_owned()),
                    jobs,
                });
            }
        }
        gaps
    }
}

/// ` (n1, n2, n3 and 4 more)`, or nothing.
fn listed(nodes: &BTreeSet<String>) -> String {
    let names: Vec<String> = nodes.iter().map(|name| shown(name)).collect();
    if names.is_empty() { String::new() } else { format!(" ({})", first_of(&names, NODES_NAMED)) }
}
