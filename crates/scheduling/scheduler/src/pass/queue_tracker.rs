//! What happened to the queue since the last pass.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SharedSort, SimTime};

use crate::cluster::{Bookmark, Change, Handle};
use crate::order::Ranker;
use crate::pass::batch::Batches;
use crate::pass::free_capacity::FreeCapacity;
use crate::pass::gates::{Gates, first_unmet};
use crate::pass::ranking::{Entry, Key, Ranking};
use crate::{Cluster, Work, shortcuts};

/// How many jobs a debug build checks in each pass. Checking all of a long queue would take quadratic time.
pub(crate) const CHECKED_MAX: usize = 100;

/// Whether a job was pending or running when the scheduler last saw it.
#[derive(Clone, Copy, Debug)]
enum Known {
    Pending(Handle),
    Running,
}

/// What changed since the last pass.
#[derive(Clone, Debug, Default)]
pub(crate) struct Changes {
    /// Whether the whole cluster was rescanned, because this is the first pass or the last one was on another cluster.
    pub(crate) anew: bool,
    /// Jobs that entered the queue, sorted by key.
    pub(crate) arrived: Vec<Key>,
    /// Jobs that were already pending, and whose dependencies are now all met.
    pub(crate) unblocked: Vec<Key>,
    /// Jobs that started.
    pub(crate) started: Vec<JobId>,
    /// Jobs that stopped running.
    pub(crate) ended: Vec<JobId>,
    /// Jobs that left the queue without running.
    pub(crate) withdrawn: Vec<JobId>,
    /// Whether nodes went out of service or came back, or the expected end of a running job moved.
    pub(crate) service: bool,
    /// Whether nodes went out of service or came back.
    pub(crate) nodes: bool,
    /// Whether the queue ranks of all pending jobs were recomputed.
    pub(crate) reordered: bool,
    /// Whether recomputing the ranks changed the queue order.
    pub(crate) overtaken: bool,
    /// What recomputing the ranks cost, in units of [`Work`].
    pub(crate) ranking_work: u64,
    /// The number of consecutive passes, including this one, in which only ranks changed.
    pub(crate) calm_passes: u64,
    /// Whether a job may have become eligible, because its begin time or advance reservation has come or a job that it
    /// depends on has started.
    pub(crate) released: bool,
    /// Whether a job has stopped waiting for its `--switches`.
    pub(crate) switch_timeout: bool,
}

impl Changes {
    /// Resets all fields, but keeps the vectors' allocations.
    fn clear(&mut self) {
        self.arrived.clear();
        self.unblocked.clear();
        self.started.clear();
        self.ended.clear();
        self.withdrawn.clear();
        *self = Changes {
            arrived: std::mem::take(&mut self.arrived),
            unblocked: std::mem::take(&mut self.unblocked),
            started: std::mem::take(&mut self.started),
            ended: std::mem::take(&mut self.ended),
            withdrawn: std::mem::take(&mut self.withdrawn),
            ..Changes::default()
        };
    }

    /// Whether anything changed other than job arrivals and recomputed queue ranks.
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

/// Keeps the sorted queue between passes, and updates it from the cluster's change log.
#[derive(Clone, Debug, Default)]
pub(crate) struct QueueTracker {
    bookmark: Option<Bookmark>,
    known: BTreeMap<JobId, Known>,
    ranking: Ranking,
    batches: Batches,
    gates: Gates,
    /// Each pending job's key in the ranking, indexed by handle.
    keys: Vec<Key>,
    /// The moment of the last pass.
    looked: SimTime,
    changes: Changes,
    /// The jobs that have changed, each with the position of its entry in the change log. It is a field only to reuse its memory.
    touched: Vec<(JobId, usize)>,
    /// Whether a recomputation of the ranks came due while timers were paused.
    has_stale_ranks: bool,
}

impl QueueTracker {
    /// The queue in order.
    pub(crate) const fn ranking(&self) -> &Ranking {
        &self.ranking
    }

    /// The changes that the last [`sync`](Self::sync) found.
    pub(crate) const fn changes(&self) -> &Changes {
        &self.changes
    }

    /// Clones the cluster and moves this tracker's position in the change log to the clone. A plain clone would force a
    /// rescan, which loses when pending jobs arrived and which jobs ended since the last pass.
    pub(crate) fn move_to_clone(&mut self, cluster: &Cluster) -> Cluster {
        match self.bookmark.as_ref().and_then(|bookmark| cluster.copy_for(bookmark)) {
            Some((copy, bookmark)) => {
                self.bookmark = Some(bookmark);
                copy
            }
            None => cluster.clone(),
        }
    }

    /// Resets the tracker, so that the next pass rescans the whole cluster.
    pub(crate) fn forget(&mut self) {
        *self = QueueTracker::default();
    }

    /// Applies the cluster's changes since the last pass to the queue, `ranker` and `room`. Ranks aren't recomputed
    /// before `timers_resume`.
    pub(crate) fn sync(
        &mut self,
        cluster: &Cluster,
        ranker: &mut Ranker,
        room: &mut FreeCapacity,
        now: SimTime,
        timers_resume: SimTime,
    ) {
        let calm_passes = self.changes.calm_passes;
        self.changes.clear();
        self.touched.clear();
        match self.bookmark.as_mut().and_then(|bookmark| cluster.read_changes(bookmark)) {
            Some(read) => {
                read.for_each(|change| match change {
                    Change::Job(job) => self.touched.push((job, self.touched.len())),
                    Change::Node(node) => room.refresh(cluster, node),
                    Change::Service(node) => {
                        self.changes.service = true;
                        self.changes.nodes = true;
                        room.topology.service_changed();
                        room.refresh(cluster, node);
                    }
                });
                room.begin(cluster, now);
            }
            None => {
                *self = QueueTracker { bookmark: Some(cluster.bookmark()), ..QueueTracker::default() };
                ranker.forget();
                room.rebuild(cluster, now);
                self.changes.anew = true;
                self.touched.extend(job_ids(cluster).zip(0..));
            }
        }
        if shortcuts::are_on() {
            room.jobs_changed(cluster, self.touched.iter().map(|(job, _)| *job));
        } else {
            room.rebuild(cluster, now);
            room.jobs_changed(cluster, job_ids(cluster));
        }
        let came = cluster.next_opening(self.looked).is_some_and(|opening| opening <= now);
        let switch_timeout = room.topology.next_switch_timeout(cluster, self.looked);
        self.looked = now;
        self.jobs_changed(cluster, ranker, now);
        debug_assert!(self.ranking.entries().take(CHECKED_MAX).all(|entry| {
            cluster.pending_by(entry.handle).is_some_and(|job| {
                self.ranking.is_blocked(job) == entry.is_blocked()
                    && (!entry.is_blocked() || first_unmet(job, cluster).is_some())
            })
        }));
        self.has_stale_ranks |= ranker.begin_pass(cluster, now);
        self.changes.reordered = now >= timers_resume && std::mem::take(&mut self.has_stale_ranks);
        let may_differ = self.changes.reordered && !(ranker.has_fixed_ranks() && shortcuts::are_on());
        self.changes.overtaken = may_differ && self.rank_all(cluster, ranker, now);

        let changes = &mut self.changes;
        changes.switch_timeout = switch_timeout.is_some_and(|at| at <= now);
        changes.released =
            came || changes.switch_timeout || changes.started.iter().any(|&job| cluster.is_awaited(job));
        let is_calm = !changes.concern_capacity() && changes.arrived.is_empty();
        changes.calm_passes = if is_calm { calm_passes + 1 } else { 0 };
    }

    fn jobs_changed(&mut self, cluster: &Cluster, ranker: &mut Ranker, now: SimTime) {
        let QueueTracker { known, ranking, keys, batches, gates, changes, touched, .. } = self;
        // Keep only the first change of each job.
        touched.sort_unstable();
        touched.dedup_by_key(|(job, _)| *job);
        for &(job, _) in touched.iter() {
            let running = cluster.running_job(job);
            let before = match running {
                Some(_) => known.insert(job, Known::Running),
                None => known.remove(&job),
            };
            if let Some(Known::Pending(handle)) = before {
                keys.get(handle.index()).into_iter().for_each(|&key| ranking.remove(key));
            }
            match (before, running) {
                (Some(Known::Running), Some(_)) => changes.service = true,
                (_, Some(running)) => {
                    changes.started.push(job);
                    ranker.started(cluster, running);
                }
                // This also covers a job that started and was requeued, or was withdrawn and resubmitted.
                (Some(Known::Pending(_)), None) => changes.withdrawn.push(job),
                (Some(Known::Running), None) => changes.ended.push(job),
                (None, None) => {}
            }
        }
        // Keep chronological order, since an earlier start can affect how a later one is charged.
        let position = |job: &JobId| touched[touched.partition_point(|(other, _)| other < job)].1;
        for jobs in [&mut changes.started, &mut changes.ended].into_iter().filter(|jobs| jobs.len() > 1) {
            jobs.shared_sort_by_cached_key(position);
        }
        ranker.settle(cluster, now);
        for &job in &changes.ended {
            ranker.ended(job, now);
        }
        let mut previous = None;
        // Handle arrivals after departures, because a new job may have the handle of one that has left.
        for pending in touched.iter().filter_map(|&(job, _)| cluster.pending_job(job)) {
            let key = ranker.arrived(cluster, pending, now);
            known.insert(pending.spec.id, Known::Pending(pending.handle));
            keys.resize(keys.len().max(pending.handle.index() + 1), key);
            keys[pending.handle.index()] = key;
            let batch = batches.assign(pending, previous.replace(pending));
            ranking.insert(Entry::new(key, pending, batch, gates.assign(pending, cluster), cluster));
            changes.arrived.push(key);
        }
        changes.arrived.shared_sort();
        for &(job, _) in touched.iter() {
            for pending in gates.take_dependents(job).into_iter().filter_map(|job| cluster.pending_job(job)) {
                let (key, was_blocked) = (keys[pending.handle.index()], ranking.is_blocked(pending));
                ranking.set_gate(key, gates.assign(pending, cluster));
                if was_blocked && !ranking.is_blocked(pending) {
                    changes.unblocked.push(key);
                }
            }
        }
    }

    /// Recomputes all ranks, and returns whether the order changed.
    fn rank_all(&mut self, cluster: &Cluster, ranker: &Ranker, now: SimTime) -> bool {
        let QueueTracker { ranking, keys, changes, .. } = self;
        let (shares_ranks, mut previous) = (ranker.is_multifactor(), None);
        let overtaken = ranking.rekey(|entry| {
            let kind = entry.batch.filter(|_| shares_ranks).map(|batch| (batch, entry.nice));
            let (rank, work) = match previous {
                Some((same, rank)) if Some(same) == kind => (rank, Work::BATCHED_TASK),
                _ => match cluster.pending_by(entry.handle) {
                    Some(job) => (ranker.rank(entry.key.job, job, now), Work::RANKED_JOB),
                    None => return entry.key,
                },
            };
            previous = kind.map(|kind| (kind, rank));
            changes.ranking_work += work;
            let key = entry.key.with(rank);
            keys.get_mut(entry.handle.index()).into_iter().for_each(|known| *known = key);
            key
        });
        if overtaken {
            // The queue had to be sorted again, so batched array tasks cost as much as other jobs.
            changes.ranking_work = ranking.len() as u64 * Work::RANKED_JOB;
        }
        overtaken
    }
}

fn job_ids(cluster: &Cluster) -> impl Iterator<Item = JobId> {
    cluster.running().map(|job| job.spec.id).chain(cluster.pending().map(|job| job.spec.id))
}
