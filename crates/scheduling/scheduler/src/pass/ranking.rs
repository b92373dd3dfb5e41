//! The sorted queue, in blocks that can be skipped when none of their jobs could start.
//!
//! A pass looks for jobs that fit the free capacity and end in time. In a long queue, nearly all are too
//! large or too long, so each block stores the shortest time limit for each size class.

use std::cmp::Reverse;

use switchyard_model::{JobId, Resources, SimDuration, SimTime};

use crate::cluster::Handle;
use crate::pass::batch::{Batch, Skip};
use crate::pass::gates::{Gate, GateCounts};
use crate::queue::Partitions;
use crate::{Cluster, Pending};

const BLOCK_MAX: usize = 128;
/// The number of size classes. Class k holds jobs that need up to 2^(k - CLASSES + 1) of the cluster.
const CLASSES: usize = 12;
/// The capacity of the whole cluster, in the fixed-point unit of [`part`].
const WHOLE: u32 = 1 << 24;
/// The placeholder for the shortest time limit of an empty size class. Real limits count as at most [`LONGEST`], which
/// never causes a block to be skipped wrongly.
const NO_JOB: SimDuration = SimDuration::from_micros(u64::MAX);
const LONGEST: SimDuration = SimDuration::from_micros(u64::MAX - 1);

/// `amount` as a fraction of `whole`, in units of 2^-24 and rounded down. It is monotonic in `amount`.
fn part(amount: u32, whole: u32) -> u32 {
    let scaled = u64::from(amount) * u64::from(WHOLE);
    let part = scaled.checked_div(u64::from(whole)).unwrap_or(0);
    u32::try_from(part).unwrap_or(WHOLE).min(WHOLE)
}

/// The smallest size class that contains this fraction.
fn class(part: u32) -> usize {
    let power = part.max(1).next_power_of_two().ilog2() as usize;
    (power + CLASSES - 1).saturating_sub(WHOLE.ilog2() as usize).min(CLASSES - 1)
}

/// The unit of a job's size: GPUs if it requests any, and otherwise CPUs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unit {
    Cpus,
    Gpus,
}

impl Unit {
    const fn of(total: &Resources) -> Unit {
        if total.gpus > 0 { Unit::Gpus } else { Unit::Cpus }
    }

    /// The size class of `amount`, by its fraction of the cluster's CPUs or GPUs.
    fn class(self, amount: &Resources, fleet: &Resources) -> usize {
        match self {
            Unit::Cpus => class(part(amount.cpus, fleet.cpus)),
            Unit::Gpus => class(part(amount.gpus, fleet.gpus)),
        }
    }
}

/// The primary sort key of the queue: higher tiers first, then lower values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    tier: Reverse<u16>,
    value: u64,
}

impl Rank {
    /// Encodes `value` so that integer comparison gives the total order of floats.
    pub(crate) const fn new(tier: u16, value: f64) -> Rank {
        let bits = value.to_bits();
        Rank { tier: Reverse(tier), value: if bits >> 63 == 1 { !bits } else { bits | 1 << 63 } }
    }
}

/// A job's sort key in the queue: lower ranks first, then earlier submit times, then lower job IDs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    rank: Rank,
    pub(crate) submitted: SimTime,
    pub(crate) job: JobId,
}

impl Key {
    pub(crate) fn new(rank: Rank, job: &Pending) -> Key {
        Key { rank, submitted: job.submitted, job: job.spec.id }
    }

    /// Whether the two keys differ only in their job IDs.
    pub(crate) fn ties_with(self, other: Key) -> bool {
        (self.rank, self.submitted) == (other.rank, other.submitted)
    }

    /// The same job's key with another rank.
    pub(crate) const fn with(self, rank: Rank) -> Key {
        Key { rank, ..self }
    }

    /// The rank's value without the tier, as a sortable integer. Lower comes first.
    pub(crate) const fn value(self) -> u64 {
        self.rank.value
    }

    /// The rank's value, decoded back to the float that was passed to `Rank::new`.
    pub(crate) const fn value_as_given(self) -> f64 {
        let value = self.rank.value;
        f64::from_bits(if value >> 63 == 1 { value & !(1 << 63) } else { !value })
    }
}

/// The fields of a pending job that are needed to skip it quickly.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry {
    pub(crate) key: Key,
    pub(crate) total: Resources,
    /// The GPUs that the job needs together on one node.
    gpus_per_node: u32,
    class: u8,
    partition: u32,
    /// The ID of the job's array, if the job is an array task.
    pub(crate) array: Option<JobId>,
    pub(crate) batch: Option<Batch>,
    pub(crate) gate: Option<Gate>,
    pub(crate) nice: i32,
    pub(crate) limit: SimDuration,
    /// The job's handle in the cluster's queue.
    pub(crate) handle: Handle,
}

impl Entry {
    pub(crate) fn new(
        key: Key,
        job: &Pending,
        batch: Option<Batch>,
        gate: Option<Gate>,
        cluster: &Cluster,
    ) -> Entry {
        Entry {
            batch,
            gate,
            gpus_per_node: job.request.shape.parts().1.gpus,
            nice: job.spec.terms.nice,
            partition: Partitions::of_site(cluster.site()).of(&job.spec) as u32,
            array: job.spec.terms.array.map(|task| task.array),
            ..Entry::of(key, job.request.total, job.spec.limit, job.handle, &cluster.capacity())
        }
    }

    /// Whether the job has an unmet dependency.
    pub(crate) fn is_blocked(&self) -> bool {
        self.gate == Some(Gate::DEPENDENCY)
    }

    /// The index of the job's partition in the site.
    pub(crate) const fn partition(&self) -> usize {
        self.partition as usize
    }

    fn of(key: Key, total: Resources, limit: SimDuration, handle: Handle, fleet: &Resources) -> Entry {
        Entry {
            key,
            total,
            gpus_per_node: 0,
            class: Unit::of(&total).class(&total, fleet) as u8,
            partition: 0,
            array: None,
            batch: None,
            gate: None,
            nice: 0,
            limit,
            handle,
        }
    }
}

/// Matches the jobs that fit into `free`, and either are no longer than `left` or fit into `spare`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StartFilter {
    pub(crate) free: Resources,
    /// The most GPUs that are free on one node.
    pub(crate) gpus_per_node: u32,
    pub(crate) left: SimDuration,
    pub(crate) spare: Resources,
    pub(crate) fleet: Resources,
}

impl StartFilter {
    fn lets(&self, entry: &Entry) -> bool {
        entry.gpus_per_node <= self.gpus_per_node
            && self.free.covers(&entry.total)
            && (entry.limit <= self.left || self.spare.covers(&entry.total))
    }

    /// The largest size classes that fit the free and the spare capacity, for CPUs and for GPUs.
    fn classes(&self) -> [(usize, usize); 2] {
        let spare = self.spare.min(&self.free);
        [Unit::Cpus, Unit::Gpus]
            .map(|unit| (unit.class(&self.free, &self.fleet), unit.class(&spare, &self.fleet)))
    }
}

#[derive(Clone, Debug)]
struct Block {
    entries: Vec<Entry>,
    /// For CPU jobs and for GPU jobs: the shortest time limit in each size class or any smaller one, or [`NO_JOB`].
    shortest: [[SimDuration; CLASSES]; 2],
    /// The fewest GPUs that any of its jobs needs on one node.
    gpus_per_node: u32,
    /// The batch of identical array tasks that all of the block's entries belong to, if there is one.
    batch: Option<Batch>,
    gates: GateCounts,
}

impl Block {
    fn of(entries: Vec<Entry>) -> Block {
        let first = entries.first().and_then(|entry| entry.batch);
        let batch = first.filter(|_| entries.iter().all(|entry| entry.batch == first));
        let mut gates = GateCounts::default();
        entries.iter().for_each(|entry| *gates.count_mut(entry.gate) += 1);
        let mut block = Block { entries, batch, gates, gpus_per_node: 0, shortest: [[NO_JOB; CLASSES]; 2] };
        block.survey();
        block
    }

    fn survey(&mut self) {
        self.shortest = [[NO_JOB; CLASSES]; 2];
        self.gpus_per_node = u32::MAX;
        for entry in &self.entries {
            self.gpus_per_node = self.gpus_per_node.min(entry.gpus_per_node);
            let shortest = &mut self.shortest[Unit::of(&entry.total) as usize][usize::from(entry.class)];
            *shortest = entry.limit.min(LONGEST).min(*shortest);
        }
        for classes in &mut self.shortest {
            (1..CLASSES).for_each(|class| classes[class] = classes[class].min(classes[class - 1]));
        }
    }

    /// Updates the minimums for an entry that has been added.
    fn include(&mut self, entry: &Entry) {
        self.gpus_per_node = self.gpus_per_node.min(entry.gpus_per_node);
        for shortest in &mut self.shortest[Unit::of(&entry.total) as usize][usize::from(entry.class)..] {
            *shortest = entry.limit.min(LONGEST).min(*shortest);
        }
    }

    /// Whether removing an entry may have raised one of the minimums.
    fn is_minimum(&self, entry: &Entry) -> bool {
        self.shortest[Unit::of(&entry.total) as usize][usize::from(entry.class)] == entry.limit.min(LONGEST)
            || entry.gpus_per_node > 0 && entry.gpus_per_node == self.gpus_per_node
    }

    fn may_pass(&self, filter: &StartFilter, classes: &[(usize, usize); 2]) -> bool {
        let (mut units, left) = (self.shortest.iter().zip(classes), filter.left);
        self.gpus_per_node <= filter.gpus_per_node
            && units.any(|(shortest, &(free, spare))| {
                shortest[free] <= left.min(LONGEST) || shortest[spare] < NO_JOB
            })
    }

    fn is_skipped(&self, skip: &Skip) -> bool {
        self.gates.are_all_closed(skip) || skip.covers_batch(self.batch)
    }

    fn last(&self) -> Option<Key> {
        self.entries.last().map(|entry| entry.key)
    }
}

/// The pending jobs, in queue order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ranking {
    blocks: Vec<Block>,
    len: usize,
    /// Whether each pending job has an unmet dependency, indexed by handle.
    blocked: Vec<bool>,
}

impl Ranking {
    pub(crate) const fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn insert(&mut self, entry: Entry) {
        let place = self.blocks.partition_point(|block| block.last() < Some(entry.key));
        let place = place.min(self.blocks.len().saturating_sub(1));
        self.len += 1;
        self.blocked.resize(self.blocked.len().max(entry.handle.index() + 1), false);
        self.blocked[entry.handle.index()] = entry.is_blocked();
        let Some(block) = self.blocks.get_mut(place) else {
            self.blocks.push(Block::of(vec![entry]));
            return;
        };
        let at = block.entries.partition_point(|other| other.key < entry.key);
        block.entries.insert(at, entry);
        *block.gates.count_mut(entry.gate) += 1;
        block.batch.take_if(|batch| entry.batch != Some(*batch));
        if block.entries.len() > BLOCK_MAX {
            // Queues mostly grow at the end: a full last block is left as it is.
            let at_end = at == BLOCK_MAX;
            let tail = block.entries.split_off(if at_end { BLOCK_MAX } else { BLOCK_MAX / 2 });
            *block = Block::of(std::mem::take(&mut block.entries));
            self.blocks.insert(place + 1, Block::of(tail));
        } else {
            block.include(&entry);
        }
    }

    pub(crate) fn remove(&mut self, key: Key) {
        let place = self.blocks.partition_point(|block| block.last() < Some(key));
        let Some(block) = self.blocks.get_mut(place) else { return };
        let Ok(at) = block.entries.binary_search_by_key(&key, |entry| entry.key) else { return };
        let entry = block.entries.remove(at);
        *block.gates.count_mut(entry.gate) -= 1;
        self.len -= 1;
        if block.entries.is_empty() {
            self.blocks.remove(place);
        } else if block.is_minimum(&entry) {
            block.survey();
        }
    }

    pub(crate) fn set_gate(&mut self, key: Key, gate: Option<Gate>) {
        let place = self.blocks.partition_point(|block| block.last() < Some(key));
        if let Some(block) = self.blocks.get_mut(place)
            && let Ok(at) = block.entries.binary_search_by_key(&key, |entry| entry.key)
        {
            *block.gates.count_mut(std::mem::replace(&mut block.entries[at].gate, gate)) -= 1;
            *block.gates.count_mut(gate) += 1;
            self.blocked[block.entries[at].handle.index()] = block.entries[at].is_blocked();
        } else {
            debug_assert!(false, "job {} isn't in the queue", key.job);
        }
    }

    pub(crate) fn batch_of(&self, key: Key) -> Option<Batch> {
        let block = self.blocks.get(self.blocks.partition_point(|block| block.last() < Some(key)))?;
        block.entries[block.entries.binary_search_by_key(&key, |entry| entry.key).ok()?].batch
    }

    /// All jobs in order.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.blocks.iter().flat_map(|block| &block.entries)
    }

    /// Whether a pending job has an unmet dependency.
    pub(crate) fn is_blocked(&self, job: &Pending) -> bool {
        self.blocked.get(job.handle.index()) == Some(&true)
    }

    /// All jobs in queue order, except those that `skip` covers. `skip` may change during the iteration.
    pub(crate) fn entries_except<'a>(&'a self, skip: &'a Skip) -> impl Iterator<Item = &'a Entry> {
        let entries = |block: &'a Block| block.entries.iter().take_while(|_| !skip.covers_batch(block.batch));
        let open = self.blocks.iter().filter(|block| !block.is_skipped(skip));
        open.flat_map(entries).filter(|entry| !skip.covers(entry))
    }

    /// Replaces each job's key, in queue order. Returns whether that changed the order.
    pub(crate) fn rekey(&mut self, mut key_of: impl FnMut(&Entry) -> Key) -> bool {
        let (mut previous, mut is_sorted) = (None, true);
        for block in &mut self.blocks {
            for entry in &mut block.entries {
                entry.key = key_of(entry);
                is_sorted &= previous.replace(entry.key) <= Some(entry.key);
            }
        }
        if !is_sorted {
            let mut entries = Vec::with_capacity(self.len);
            self.blocks.iter().for_each(|block| entries.extend_from_slice(&block.entries));
            entries.sort_unstable_by_key(|entry| entry.key);
            self.blocks = entries.chunks(BLOCK_MAX / 2).map(|chunk| Block::of(chunk.to_vec())).collect();
        }
        !is_sorted
    }

    /// All keys in order.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Key> + '_ {
        self.entries().map(|entry| entry.key)
    }

    /// Calls `look` for each job behind `after` (or from the front) that passes the filter, unless `skip` covers it.
    /// `look` returns the filter for the remaining jobs, or `None` to stop.
    pub(crate) fn sift(
        &self,
        after: Option<Key>,
        skip: &Skip,
        mut start_filter: StartFilter,
        mut look: impl FnMut(&Entry) -> Option<StartFilter>,
    ) {
        let first = self.blocks.partition_point(|block| block.last() <= after);
        let mut classes = start_filter.classes();
        for block in self.blocks.iter().skip(first) {
            if !block.may_pass(&start_filter, &classes) || block.is_skipped(skip) {
                continue;
            }
            for entry in &block.entries {
                if Some(entry.key) > after && start_filter.lets(entry) && !skip.covers(entry) {
                    match look(entry) {
                        Some(next) if next == start_filter => {}
                        Some(next) => (start_filter, classes) = (next, next.classes()),
                        None => return,
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const FLEET: Resources = Resources { cpus: 4096, gpus: 64, memory_mib: 0 };

    fn amount(cpus: u32, gpus: u32) -> Resources {
        Resources { cpus, gpus, memory_mib: 0 }
    }

    fn entry(rank: u64, total: Resources, limit: u64) -> Entry {
        let key = Key { rank: Rank::new(1, rank as f64), submitted: SimTime::ZERO, job: JobId(rank) };
        let entry = Entry::of(key, total, SimDuration::from_secs(limit), Handle::default(), &FLEET);
        Entry { gpus_per_node: total.gpus % 9, ..entry }
    }

    fn amounts() -> impl Strategy<Value = Resources> {
        (0u32..=12, 0u32..=5000, prop_oneof![Just(0), 1u32..=64])
            .prop_map(|(shift, cpus, gpus)| amount((cpus >> shift).min(4096), gpus))
    }

    #[test]
    fn ranks_are_ordered_as_numbers() {
        let values = [f64::NEG_INFINITY, -2.5, -0.0, 0.0, 1e-9, 7.0, f64::INFINITY];
        assert!(values.map(|value| Rank::new(1, value)).is_sorted());
        assert!(Rank::new(2, 7.0) < Rank::new(1, 1e-9));
        for value in values {
            let key = Key { rank: Rank::new(1, value), submitted: SimTime::ZERO, job: JobId(1) };
            assert_eq!(key.value_as_given().to_bits(), value.to_bits());
        }
    }

    proptest! {
        /// Inserting and removing in any order, then sifting, gives what sorting and filtering gives.
        #[test]
        fn sifting_matches_sorting_and_filtering(
            rows in prop::collection::vec((0u64..2000, amounts(), 0u64..100, any::<bool>()), 0..600),
            free in amounts(), spare in amounts(), left in 0u64..100, after in prop::option::of(0u64..2000),
            gpus_per_node in 0u32..=8,
        ) {
            let mut ranking = Ranking::default();
            let mut kept = std::collections::BTreeMap::new();
            for (rank, total, limit, _) in &rows {
                if kept.insert(*rank, (*total, *limit)).is_none() {
                    ranking.insert(entry(*rank, *total, *limit));
                } else {
                    ranking.remove(entry(*rank, Resources::default(), 0).key);
                    ranking.insert(entry(*rank, *total, *limit));
                }
            }
            for (rank, _, _, removed) in &rows {
                if *removed && kept.remove(rank).is_some() {
                    ranking.remove(entry(*rank, Resources::default(), 0).key);
                }
            }
            prop_assert_eq!(ranking.len(), kept.len());
            let keys: Vec<u64> = ranking.keys().map(|key| key.job.0).collect();
            prop_assert_eq!(&keys, &kept.keys().copied().collect::<Vec<_>>());
            let start_filter = StartFilter { free, gpus_per_node, left: SimDuration::from_secs(left), spare, fleet: FLEET };
            let mut seen = Vec::new();
            ranking.sift(after.map(|rank| entry(rank, Resources::default(), 0).key), &Skip::default(), start_filter, |entry| {
                seen.push(entry.key.job.0);
                Some(start_filter)
            });
            let lets = |total: &Resources, limit: u64| total.gpus % 9 <= gpus_per_node && free.covers(total) && (limit <= left || spare.covers(total));
            let behind = kept.iter().filter(|(rank, _)| after.is_none_or(|after| **rank > after));
            let expected: Vec<u64> = behind.filter(|(_, (total, limit))| lets(total, *limit)).map(|(rank, _)| *rank).collect();
            prop_assert_eq!(seen, expected);
        }
    }
}
