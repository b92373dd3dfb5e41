//! What happened to the queue since the last pass.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimTime};

use crate::Cluster;
use crate::cluster::{Bookmark, Change, Handle};
use crate::order::Ranker;
use crate::pass::free_capacity::FreeCapacity;
use crate::pass::ranking::{Entry, Key, Ranking};

/// What the scheduler knows of a live job.
#[derive(Clone, Copy, Debug)]
enum Known {
    Pending(Handle),
    Running,
}

/// What changed since the last pass.
#[derive(Clone, Debug, Default)]
pub(crate) struct Changes {
    /// There was no last pass, or it was on another cluster: everything is new.
    pub(crate) anew: bool,
    /// Came into the queue, in order of their keys.
    pub(crate) arrived: Vec<Key>,
    /// Left the queue to run.
    pub(crate) started: Vec<JobId>,
    /// Ran and no longer does.
    pub(crate) ended: Vec<JobId>,
    /// Left the queue without running.
    pub(crate) withdrawn: Vec<JobId>,
    /// Nodes went out of service or came back, or the expected end of a running job moved.
    pub(crate) service: bool,
    /// Nodes went out of service or came back.
    pub(crate) nodes: bool,
    /// All ranks were taken anew.
    pub(crate) reordered: bool,
    /// And the order is no longer what it was.
    pub(crate) overtaken: bool,
    /// In so many passes in a row, this one included, nothing but ranks changed.
    pub(crate) calm_passes: u64,
    /// Someone who was held back may be eligible now: a moment has come, or a job has started for which others wait.
    pub(crate) released: bool,
    /// A job has stopped waiting for its `--switches`.
    pub(crate) switch_timeout: bool,
}

impl Changes {
    /// Whether more happened than arrivals and new ranks.
    pub(crate) const fn concern_capacity(&self) -> bool {
        let same_jobs = self.started.is_empty() && self.ended.is_empty() && self.withdrawn.is_empty();
        self.anew || self.service || self.released || !same_jobs
    }

    /// Whether all that happened is that `planned` jobs started and others arrived.
    pub(crate) fn only_arrivals(&self, planned: &[JobId]) -> bool {
        let calm = !self.anew && !self.service && !self.reordered && !self.released;
        calm && self.ended.is_empty() && self.withdrawn.is_empty() && self.started == planned
    }
}

/// The queue as it was at the last pass, brought up to date from what the cluster says has changed.
#[derive(Clone, Debug, Default)]
pub(crate) struct QueueTracker {
    bookmark: Option<Bookmark>,
    known: BTreeMap<JobId, Known>,
    ranking: Ranking,
    /// The places of the waiting jobs in it, by handle.
    keys: Vec<Key>,
    /// The moment of the last pass.
    looked: SimTime,
    calm_passes: u64,
    /// Ranks were due to be taken anew while timers were paused.
    has_stale_ranks: bool,
}

impl QueueTracker {
    /// The queue in order.
    pub(crate) const fn ranking(&self) -> &Ranking {
        &self.ranking
    }

    /// The copy of a cluster for a copy of this, which goes on from where this one stands. What it would look at anew in another
    /// copy is not all there was: when a job came that waits, and who has ended since the last pass.
    pub(crate) fn follow(&mut self, cluster: &Cluster) -> Cluster {
        match self.bookmark.as_ref().and_then(|bookmark| cluster.copy_for(bookmark)) {
            Some((copy, bookmark)) => {
                self.bookmark = Some(bookmark);
                copy
            }
            None => cluster.clone(),
        }
    }

    /// Forgets everything: the next pass looks at all there is.
    pub(crate) fn forget(&mut self) {
        *self = QueueTracker::default();
    }

    /// Reads what happened, tells `ranker`, and brings queue and `room` up to date. The queue keeps its order until `timers_resume`.
    pub(crate) fn sync(
        &mut self,
        cluster: &Cluster,
        ranker: &mut Ranker,
        room: &mut FreeCapacity,
        now: SimTime,
        timers_resume: SimTime,
    ) -> Changes {
        let mut changes = Changes::default();
        let mut touched: Vec<JobId> = Vec::new();
        match self.bookmark.as_ref().and_then(|bookmark| cluster.changes_since(bookmark)) {
            Some(read) => {
                for change in read {
                    match change {
                        Change::Job(job) => touched.push(job),
                        Change::Node(node) => room.refresh(cluster, node),
                        Change::Service(node) => {
                            changes.service = true;
                            changes.nodes = true;
                            room.topology.service_changed();
                            room.refresh(cluster, node);
                        }
                    }
                }
                room.begin(cluster, now);
            }
            None => {
                *self = QueueTracker::default();
                ranker.forget();
                room.rebuild(cluster, now);
                changes.anew = true;
                touched.extend(cluster.running().map(|job| job.spec.id));
                touched.extend(cluster.pending().map(|job| job.spec.id));
            }
        }
        self.bookmark = Some(cluster.bookmark());
        room.jobs_changed(cluster, &touched);
        let came = cluster.next_opening(self.looked).is_some_and(|opening| opening <= now);
        changes.switch_timeout =
            room.topology.next_switch_timeout(cluster, self.looked).is_some_and(|at| at <= now);
        self.looked = now;
        self.jobs_changed(touched, cluster, ranker, now, &mut changes);
        changes.released =
            came || changes.switch_timeout || changes.started.iter().any(|&job| cluster.is_awaited(job));
        self.has_stale_ranks |= ranker.begin_pass(cluster, now);
        changes.reordered = now >= timers_resume && std::mem::take(&mut self.has_stale_ranks);
        if changes.reordered {
            changes.overtaken = self.rank_all(cluster, ranker, now);
        }
        let is_calm = !changes.concern_capacity() && changes.arrived.is_empty();
        self.calm_passes = if is_calm { self.calm_passes + 1 } else { 0 };
        changes.calm_passes = self.calm_passes;
        changes
    }

    fn jobs_changed(
        &mut self,
        touched: Vec<JobId>,
        cluster: &Cluster,
        ranker: &mut Ranker,
        now: SimTime,
        changes: &mut Changes,
    ) {
        // Each job once, with the place of its first change.
        let mut touched: Vec<(JobId, usize)> = touched.into_iter().zip(0..).collect();
        touched.sort_unstable();
        touched.dedup_by_key(|(job, _)| *job);
        let mut arrived = Vec::new();
        for &(job, _) in &touched {
            let running = cluster.running_job(job);
            match self.known.remove(&job) {
                Some(Known::Pending(handle)) => {
                    self.keys.get(handle.index()).into_iter().for_each(|&key| self.ranking.remove(key));
                    match (running, cluster.pending_job(job)) {
                        (Some(_), _) => changes.started.push(job),
                        // Or it started and came back, or left and was submitted again.
                        (None, _) => changes.withdrawn.push(job),
                    }
                }
                Some(Known::Running) if running.is_some() => {
                    changes.service = true;
                    self.known.insert(job, Known::Running);
                    continue;
                }
                Some(Known::Running) => changes.ended.push(job),
                None if running.is_some() => changes.started.push(job),
                None => {}
            }
            if let Some(running) = running {
                ranker.started(cluster, running);
                self.known.insert(job, Known::Running);
            } else if cluster.pending_job(job).is_some() {
                arrived.push(job);
            }
        }
        // In the order in which it happened: an earlier start may be what a later one was charged against.
        let place = |job: &JobId| {
            touched
                .binary_search_by_key(job, |(job, _)| *job)
                .ok()
                .and_then(|at| touched.get(at))
                .map(|(_, place)| *place)
        };
        changes.started.sort_by_cached_key(place);
        changes.ended.sort_by_cached_key(place);
        ranker.settle(cluster, now);
        for &job in &changes.ended {
            ranker.ended(job, now);
        }
        // Only now: a newcomer may have the handle of someone who left.
        for pending in arrived.into_iter().filter_map(|job| cluster.pending_job(job)) {
            let key = Key::new(ranker.arrived(cluster, pending, now), pending);
            self.known.insert(pending.spec.id, Known::Pending(pending.handle));
            self.keys.resize(self.keys.len().max(pending.handle.index() + 1), key);
            self.note(pending.handle, key);
            self.ranking.insert(Entry::new(key, pending, cluster));
            changes.arrived.push(key);
        }
        changes.arrived.sort_unstable();
    }

    /// Whether that changes the order.
    fn rank_all(&mut self, cluster: &Cluster, ranker: &Ranker, now: SimTime) -> bool {
        let mut entries: Vec<Entry> = self.ranking.entries().copied().collect();
        for entry in &mut entries {
            let Some(job) = cluster.pending_by(entry.handle) else { continue };
            entry.key = entry.key.with(ranker.rank(entry.key.job, job, now));
            self.note(entry.handle, entry.key);
        }
        let overtaken = !entries.is_sorted_by_key(|entry| entry.key);
        self.ranking = Ranking::of(entries);
        overtaken
    }

    fn note(&mut self, handle: Handle, key: Key) {
        self.keys.get_mut(handle.index()).into_iter().for_each(|known| *known = key);
    }
}
