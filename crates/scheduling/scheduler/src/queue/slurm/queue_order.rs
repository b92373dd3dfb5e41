//! Slurm's queue order: preemptors before their possible victims, then by priority tier, then by priority.

use std::collections::BTreeMap;
use std::iter::Peekable;

use switchyard_model::{Qos, SharedSort};

use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::ranking::{Entry, Ranking};
use crate::{Preempt, PreemptBy, Work};

/// The jobs of one QOS, identified by its index in the site if it is known.
type Group = Option<usize>;

/// Iterates over the queue in the order of `line` if given, or else of `ranking`, omitting the jobs that `skip` covers.
pub(super) fn entries<'a>(
    ranking: &'a Ranking,
    line: Option<&'a [Entry]>,
    skip: &'a Skip,
) -> impl Iterator<Item = Entry> {
    let lined = line.unwrap_or_default().iter().filter(|entry| !skip.covers(entry));
    lined.chain(ranking.entries_except(skip).take_while(move |_| line.is_none())).copied()
}

/// Sorts the queue so that jobs come before those that their QOS may preempt. `None` if the priority order needs no change.
///
/// "May preempt" isn't transitive: if c may preempt b and b may preempt a, c and a are still compared by tier
/// and priority. So this repeatedly takes the best job that no remaining job may preempt.
pub(super) fn line_up(pass: &mut Pass<'_>) -> Option<Vec<Entry>> {
    let qos = &pass.cluster.site().qos;
    // The ranking already has the right order for preemption by partition or by priority.
    let by_lists = |rules: &Preempt| rules.by == PreemptBy::Qos && !rules.priority;
    if !pass.policy.preempt.as_ref().is_some_and(by_lists) || qos.iter().all(|qos| qos.preempt.is_empty()) {
        return None;
    }
    let (cluster, ranking, skip) = (pass.cluster, pass.ranking, Skip::default());
    let group_of = |entry: &Entry| {
        let name = cluster.pending_by(entry.handle)?.spec.terms.qos.as_ref()?;
        qos.iter().position(|qos| qos.name == *name)
    };
    let mut of_batches = ranking.entries_except(&skip).inspect(|entry| skip.set(entry.batch)).map(group_of);
    let mut group = of_batches.next()?;
    if of_batches.all(|other| other == group) {
        return None;
    }
    let (mut groups, mut batch) = (BTreeMap::<Group, Vec<Entry>>::new(), None);
    for entry in ranking.entries() {
        if batch.is_some() && batch == entry.batch {
            pass.work.passes += Work::BATCHED_TASK;
        } else {
            (group, batch) = (group_of(entry), entry.batch);
        }
        groups.entry(group).or_default().push(*entry);
    }
    Some(merge(groups, qos))
}

fn merge(groups: BTreeMap<Group, Vec<Entry>>, qos: &[Qos]) -> Vec<Entry> {
    let mut line = Vec::with_capacity(groups.values().map(Vec::len).sum());
    let mut left: Vec<_> =
        groups.into_iter().map(|(group, jobs)| (group, jobs.into_iter().peekable())).collect();
    loop {
        left.retain_mut(|(_, jobs)| jobs.peek().is_some());
        let free: Vec<bool> = left.iter().map(|(group, _)| is_free(*group, &left, qos)).collect();
        // QOS preemption has no cycles, so some QOS is free, meaning that no remaining job may preempt it. If none is,
        // consider them all.
        let none_free = free.iter().all(|free| !free);
        let heads = left.iter_mut().zip(free).enumerate().filter(|(_, (_, free))| *free || none_free);
        let heads = heads.filter_map(|(place, ((_, jobs), _))| Some((jobs.peek()?.key, place)));
        let mut heads: Vec<_> = heads.collect();
        heads.shared_sort();
        let Some((_, jobs)) = heads.first().and_then(|&(_, place)| left.get_mut(place)) else { return line };
        // The candidates only change when a QOS runs out of jobs, so take from the best QOS until the second best has a
        // job that ranks ahead.
        let is_ahead = |entry: &Entry| heads.get(1).is_none_or(|&(key, _)| entry.key <= key);
        line.extend(std::iter::from_fn(|| jobs.next_if(is_ahead)));
    }
}

/// Whether no remaining job may preempt the jobs of this group.
fn is_free(group: Group, left: &[(Group, Peekable<std::vec::IntoIter<Entry>>)], qos: &[Qos]) -> bool {
    let of = |group: Group| group.and_then(|place| qos.get(place));
    let Some(victim) = of(group) else { return true };
    let may = |other: &Qos| other.name != victim.name && other.preempt.contains(&victim.name);
    !left.iter().any(|(other, _)| of(*other).is_some_and(may))
}
