//! Caches how many tasks of a given size each node will fit as running jobs end. The cache is kept between backfill
//! cycles, and only the nodes that changed are recomputed.

use std::collections::BTreeMap;

use switchyard_model::{Resources, Shape, SimTime};

use super::bits;
use super::ends::Ends;
use crate::cluster::Pending;

/// The cache's size limit: the number of nodes times the number of distinct request sizes.
const KEPT_MAX: usize = 1 << 19;
/// Jobs with 2 to this many tasks of the same size share one cache entry, which counts at most this many tasks per node.
const FEW_TASKS: u32 = 8;

/// A capacity increase: from time `at`, `node` fits `parts` more of a job's requested nodes or tasks.
#[derive(Clone, Copy, Debug)]
struct Gain {
    at: SimTime,
    node: u32,
    parts: u32,
}

/// The cache key: CPUs, GPUs and memory per node or task, whether the job is exclusive, and the most tasks counted per node.
type Size = (u32, u32, u64, bool, u32);

/// The cached capacity gains for one per-node or per-task request, valid for one version of the job end times.
#[derive(Debug, Default)]
struct List {
    version: u64,
    /// The capacity gains, earliest first.
    gains: Vec<Gain>,
}

/// The cached capacity gains for each per-node or per-task request, with a cursor into the list for the job being planned.
#[derive(Debug, Default)]
pub(super) struct Gains {
    others: BTreeMap<Size, List>,
    size: Size,
    list: List,
    /// The number of nodes or tasks that the selected job requests.
    wanted: u32,
    /// The cursor: how many capacity increases have happened by the time being examined.
    behind: usize,
    /// The bit set of nodes that fit at least one requested node or task at the time being examined.
    open: Vec<u64>,
    parts: Vec<u32>,
    /// A reused buffer for queries that return a set of nodes.
    nodes: Vec<u64>,
}

/// A clone starts with an empty cache to save memory, because the web app keeps many clones of a scheduler.
impl Clone for Gains {
    fn clone(&self) -> Self {
        Gains::default()
    }
}

impl Gains {
    /// Selects the job for the following queries.
    pub(super) fn turn_to(
        &mut self,
        job: &Pending,
        ends: &Ends,
        free: &[Option<Resources>],
        capacity: &[Resources],
    ) {
        let (wanted, each) = job.request.shape.parts();
        let most = match job.request.shape {
            Shape::Nodes { .. } | Shape::Tasks { tasks: 1, .. } => 1,
            Shape::Tasks { tasks: ..=FEW_TASKS, .. } => FEW_TASKS,
            Shape::Tasks { .. } => u32::MAX,
        };
        let size = (each.cpus, each.gpus, each.memory_mib, job.is_exclusive(), most);
        if size != self.size {
            if self.others.len() * free.len() > KEPT_MAX {
                self.others.clear();
            }
            std::mem::swap(self.others.entry(self.size).or_default(), &mut self.list);
            std::mem::swap(self.others.entry(size).or_default(), &mut self.list);
        }
        (self.size, self.wanted, self.behind) = (size, wanted, 0);
        self.open.resize(free.len().div_ceil(64), 0);
        self.open.fill(0);
        self.nodes.clone_from(&self.open);
        self.parts.resize(free.len(), 0);
        self.parts.fill(0);
        self.list.update(ends, free, most, |node, free| {
            match free.covers(each) && (!job.is_exclusive() || capacity.get(node) == Some(free)) {
                true if most > 1 => free.times(each).min(most),
                fits => u32::from(fits),
            }
        });
    }

    /// Whether the selected job fits on the nodes in `among` at `time`, or at the latest time queried so far if that is later.
    pub(super) fn have_room(&mut self, among: &[u64], time: SimTime) -> bool {
        let ahead = self.list.gains.get(self.behind..).unwrap_or_default();
        for gain in ahead.iter().take_while(|gain| gain.at <= time) {
            bits::insert(&mut self.open, gain.node as usize);
            if let Some(parts) = self.parts.get_mut(gain.node as usize) {
                *parts += gain.parts;
            }
            self.behind += 1;
        }
        let (count, (.., most)) = (bits::intersection(&mut self.nodes, among, &self.open), self.size);
        let parts =
            bits::iter(&self.nodes).filter_map(|node| self.parts.get(node)).map(|parts| u64::from(*parts));
        count >= self.wanted
            || count.saturating_mul(most) >= self.wanted && parts.sum::<u64>() >= u64::from(self.wanted)
    }

    /// When the selected job first fits on the nodes in `among`: zero if it fits now, and `None` if not by `latest`.
    pub(super) fn first_room(&self, among: &[u64], latest: SimTime) -> Option<SimTime> {
        let mut missing = self.wanted;
        if missing == 0 {
            return Some(SimTime::ZERO);
        }
        let enough = self.list.gains.iter().take_while(|gain| gain.at <= latest).find(|gain| {
            missing =
                missing.saturating_sub(gain.parts * u32::from(bits::contains(among, gain.node as usize)));
            missing == 0
        });
        enough.map(|gain| gain.at)
    }

    /// The nodes in `among` that fit at least one requested node or task at `time`.
    pub(super) fn open_at(&mut self, among: &[u64], time: SimTime) -> &[u64] {
        self.nodes.fill(0);
        for gain in self.list.gains.iter().take_while(|gain| gain.at <= time) {
            bits::insert(&mut self.nodes, gain.node as usize);
        }
        self.nodes.iter_mut().zip(among).for_each(|(open, among)| *open &= among);
        &self.nodes
    }
}

impl List {
    /// Recomputes the capacity increases of the changed nodes. `takes` returns how many tasks, up to `most`, fit in a
    /// node's free resources.
    fn update(
        &mut self,
        ends: &Ends,
        free: &[Option<Resources>],
        most: u32,
        takes: impl Fn(usize, &Resources) -> u32,
    ) {
        let since = std::mem::replace(&mut self.version, ends.version());
        if since == self.version {
            return;
        }
        self.gains.retain(|gain| !ends.has_changed(gain.node as usize, since));
        for (node, free) in free.iter().enumerate().filter(|(node, _)| ends.has_changed(*node, since)) {
            let Some(free) = *free else { continue };
            let (mut sum, mut before) = (Resources::default(), 0);
            let later = ends.on(node).iter().map(|(end, amount)| (end.at, *amount));
            for (at, amount) in std::iter::once((SimTime::ZERO, free)).chain(later) {
                sum = sum.plus(&amount);
                let parts = takes(node, &sum);
                if parts > before {
                    self.gains.push(Gain { at, node: node as u32, parts: parts - before });
                    before = parts;
                }
                if parts == most {
                    break;
                }
            }
        }
        // Only the newly appended entries are out of order, and the stable sort is fast on nearly sorted input.
        self.gains.sort_by_key(|gain| gain.at);
    }
}
