//! The cluster state that a policy may see. The driver (a replay or the simulated leader) keeps it up to date.
//!
//! A replay reports submissions, starts and ends as they happen, while the leader rebuilds it from the replicated
//! state. It holds time limits but never true runtimes, so a running job is expected to end at its start plus its
//! limit.

mod admission;
mod broken;
mod dependencies;
mod error;
mod history;
mod hold;
mod holdings;
mod jobs;
mod journal;
mod machines;
mod memory;
mod named;
mod options;
mod outages;
mod pods;
mod query;
mod reserved_window;
mod rules;
mod time_limit;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use slab::Slab;
use switchyard_model::{
    Destination, Fleet, GpuSet, JobConstraints, JobId, JobSpec, Names, NodeId, NodeShare, Outcome, Placement,
    Resources, SimDuration, SimTime, Site,
};
use switchyard_queues::Queues;

use crate::Request;
use crate::limits::CapTable;

pub use admission::cap_limits;
pub(crate) use admission::reservation_deadline;
pub(crate) use broken::without;
pub(crate) use dependencies::Met;
use dependencies::Past;
pub use error::ClusterError;
pub(crate) use history::History;
pub(crate) use hold::HELD;
pub(crate) use holdings::{Holdings, used};
pub(crate) use jobs::Handle;
pub use jobs::{Pending, Running};
use journal::Journal;
pub(crate) use journal::{Bookmark, Change};
use machines::MachineSetCache;
pub use machines::{Machines, NodeSet};
pub(crate) use named::NamedNeeds;
pub(crate) use options::{Exclusivity, Segments};
use options::{Options, OptionsSeen};
use outages::Outages;
pub(crate) use reserved_window::{ReservedWindow, ReservedWindows};
pub(crate) use rules::Rules;
use rules::request_of;

/// The free resources and availability of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeState {
    /// The unallocated resources.
    pub free: Resources,
    /// The unallocated GPUs. `free.gpus` is their count.
    pub free_gpus: GpuSet,
    /// Whether new jobs may start here: not down, suspect, drained or fenced.
    pub available: bool,
}

/// Whether a job is pending or running, with the key that locates its record.
#[derive(Clone, Copy, Debug)]
enum Place {
    Pending(Handle),
    Running { expected_end: SimTime },
}

/// The scheduler's view of a cluster: its nodes, pending jobs and running jobs.
#[derive(Clone, Debug)]
pub struct Cluster {
    fleet: Arc<Fleet>,
    site: Arc<Site>,
    queues: Arc<Queues>,
    /// The seed for the random choices of Kueue, Volcano and KAI.
    seed: u64,
    pub(crate) names: Names,
    /// The Unix time that corresponds to simulated time zero, if known.
    pub(crate) unix_start: Option<u64>,
    /// The time limits that jobs asked for, if the driver has raised them.
    pub(crate) requested_limits: Arc<BTreeMap<JobId, SimDuration>>,
    nodes: Vec<NodeState>,
    /// Sum of `free` over available nodes.
    free: Resources,
    /// Number of nodes with `available == false`.
    unavailable: u32,
    /// GPUs that don't work, by node; nodes without any are left out.
    broken: Arc<BTreeMap<NodeId, GpuSet>>,
    /// The handles of the pending jobs, sorted by submit time and then by job ID.
    queue: BTreeMap<(SimTime, JobId), Handle>,
    /// The records of the pending jobs, indexed by handle.
    pending: Slab<Pending>,
    /// The running jobs, sorted by expected end and then by ID.
    running: BTreeMap<(SimTime, JobId), Running>,
    places: BTreeMap<JobId, Place>,
    /// The outcomes and cancellations of past jobs, kept to resolve job dependencies.
    past: Past,
    /// Pending jobs that have an earliest start time.
    later: BTreeSet<(SimTime, JobId)>,
    /// The usable nodes for each set of constraints seen so far.
    machines: MachineSetCache,
    caps: CapTable,
    /// The running jobs' usage of licenses, limits, job array throttles and generic resources (GRES).
    held: Holdings,
    /// The nodes of the site's advance reservations.
    kept: Arc<ReservedWindows>,
    outages: Outages,
    site_with_outages: Arc<Site>,
    /// Whether the site has no rules that apply to any job.
    plain_site: bool,
    options_seen: OptionsSeen,
    journal: Journal,
}

impl Cluster {
    /// An idle cluster with all nodes in service, one partition and no limits.
    pub fn new(fleet: Arc<Fleet>) -> Self {
        Cluster::with_site(fleet, Arc::default())
    }

    /// An idle cluster with all nodes in service, and with the partitions, limits and other settings of `site`.
    pub fn with_site(fleet: Arc<Fleet>, site: Arc<Site>) -> Self {
        let idle = |capacity: Resources| NodeState {
            free: capacity,
            free_gpus: GpuSet::first(capacity.gpus),
            available: true,
        };
        let ((outages, site), site_with_outages) = (Outages::split(&site), site);
        Cluster {
            outages,
            site_with_outages,
            nodes: fleet.nodes().iter().map(|node| idle(node.capacity)).collect(),
            free: fleet.capacity(),
            machines: MachineSetCache::new(&fleet),
            journal: Journal::new(fleet.nodes().len()),
            kept: Arc::new(ReservedWindows::of(&fleet, &site)),
            plain_site: site.is_plain(),
            options_seen: OptionsSeen::default(),
            caps: CapTable::of(&site),
            fleet,
            site,
            queues: Arc::default(),
            seed: 0,
            names: Names::default(),
            unix_start: None,
            requested_limits: Arc::default(),
            unavailable: 0,
            broken: Arc::default(),
            queue: BTreeMap::new(),
            pending: Slab::new(),
            running: BTreeMap::new(),
            places: BTreeMap::new(),
            past: Past::default(),
            later: BTreeSet::new(),
            held: Holdings::default(),
        }
    }

    /// Replaces the queues of Kueue, Volcano and KAI. The next pass uses them, and jobs keep what they hold.
    pub fn set_queues(&mut self, queues: Arc<Queues>) {
        self.queues = queues;
    }

    /// The queues of Kueue, Volcano and KAI. Other policies ignore them.
    pub const fn queues(&self) -> &Arc<Queues> {
        &self.queues
    }

    /// Sets the seed from which Kueue, Volcano and KAI choose among equal nodes and victims. Call it before the first pass.
    pub const fn set_seed(&mut self, seed: u64) {
        self.seed = seed;
    }

    /// Sets the job names that Kueue, Volcano and KAI use in explanations. Call it before the first scheduling pass.
    pub fn set_names(&mut self, names: Names) {
        self.names = names;
    }

    pub(crate) const fn seed(&self) -> u64 {
        self.seed
    }

    /// Adds a job to the queue. A job that can never run on this cluster stays pending without blocking others. A job
    /// with a time limit of zero gets its partition's limit.
    ///
    /// # Errors
    /// When a pending or running job has the same ID.
    pub fn submit(&mut self, spec: Arc<JobSpec>, now: SimTime) -> Result<(), ClusterError> {
        self.resubmit(spec, now, 0)
    }

    /// Starts a pending job on `placement`.
    ///
    /// # Errors
    /// When the job isn't pending, the placement isn't free or in service, or too few licenses are free. The cluster is
    /// then unchanged.
    pub fn start(&mut self, job: JobId, placement: Placement, now: SimTime) -> Result<(), ClusterError> {
        let handle = self.handle_of(job)?;
        self.check(job, &placement)?;
        let pending = self.leave_queue(handle, job)?;
        placement.0.iter().for_each(|share| self.take(share));
        if let Some(rules) = &pending.rules {
            self.held.take(rules, pending.spec.shape, &placement);
        }
        let running = pending.into_running(placement, now);
        let expected_end = running.expected_end;
        self.places.insert(job, Place::Running { expected_end });
        self.running.insert((expected_end, job), running);
        self.journal.note(Change::Job(job));
        Ok(())
    }

    /// Ends a running job, frees its resources and returns its record.
    ///
    /// # Errors
    /// When the job isn't running.
    pub fn finish(&mut self, job: JobId, outcome: Outcome) -> Result<Running, ClusterError> {
        let running = self.take_off(job)?;
        self.past.ended(job, outcome);
        Ok(running)
    }

    /// Requeues a running job with its original submit time.
    ///
    /// # Errors
    /// When the job isn't running.
    pub fn requeue(&mut self, job: JobId) -> Result<(), ClusterError> {
        let Running { spec, submitted, attempt, history, .. } = self.take_off(job)?;
        self.enqueue(spec, submitted, SimTime::ZERO, attempt + 1, history);
        Ok(())
    }

    /// Requeues a running job with `submitted` as its submit time. It can't start again before `not_before`.
    ///
    /// # Errors
    /// When the job isn't running.
    pub fn requeue_anew(
        &mut self,
        job: JobId,
        submitted: SimTime,
        not_before: SimTime,
    ) -> Result<(), ClusterError> {
        let Running { spec, attempt, history, .. } = self.take_off(job)?;
        self.enqueue(spec, submitted, not_before, attempt + 1, history);
        Ok(())
    }

    /// Marks a running job as preempted, and moves its expected end to `at`, the end of its grace period, if that is earlier.
    ///
    /// # Errors
    /// When the job isn't running.
    pub fn shorten(&mut self, job: JobId, at: SimTime) -> Result<(), ClusterError> {
        let Some(Place::Running { expected_end }) = self.places.get_mut(&job) else {
            return Err(ClusterError::NotRunning { job });
        };
        let mut running =
            self.running.remove(&(*expected_end, job)).ok_or(ClusterError::NotRunning { job })?;
        running.is_preempted = true;
        running.expected_end = at.min(*expected_end);
        *expected_end = running.expected_end;
        self.running.insert((running.expected_end, job), running);
        self.journal.note(Change::Job(job));
        Ok(())
    }

    /// Removes a pending job from the queue and returns it.
    ///
    /// # Errors
    /// When the job isn't pending.
    pub fn cancel(&mut self, job: JobId) -> Result<Pending, ClusterError> {
        let pending = self.leave_queue(self.handle_of(job)?, job)?;
        self.places.remove(&job);
        self.past.cancelled(job);
        self.journal.note(Change::Job(job));
        Ok(pending)
    }

    /// Takes a node out of service, or returns it to service. Jobs on it stay until they finish or are requeued.
    pub fn set_available(&mut self, node: NodeId, available: bool) {
        if let Some(active) = self.outages.active.get_mut(&node) {
            active.in_service = available;
            return;
        }
        let Some(state) = self.nodes.get_mut(node.index()) else { return };
        if state.available == available {
            return;
        }
        state.available = available;
        self.journal.note(Change::Service(node));
        let free = state.free;
        if available {
            self.free = self.free.plus(&free);
            self.unavailable -= 1;
        } else {
            self.free = self.free.minus(&free);
            self.unavailable += 1;
        }
    }

    fn enqueue(
        &mut self,
        spec: Arc<JobSpec>,
        submitted: SimTime,
        not_before: SimTime,
        attempt: u32,
        history: History,
    ) {
        let id = spec.id;
        let (request, machines, rules) = self.measure(&spec);
        if not_before > submitted && not_before < HELD {
            self.later.insert((not_before, id));
        }
        self.past.waits_for(&spec.terms.after);
        let handle = Handle(self.pending.vacant_key());
        let mut job = Pending {
            spec,
            submitted,
            not_before,
            attempt,
            request,
            machines,
            handle,
            rules,
            options: None,
            history,
        };
        job.options = self.options_of(&job);
        self.pending.insert(job);
        self.queue.insert((submitted, id), handle);
        self.places.insert(id, Place::Pending(handle));
        self.journal.note(Change::Job(id));
    }

    /// Resolves a job's request, eligible nodes and site rules.
    fn measure(&mut self, spec: &JobSpec) -> (Request, Arc<Machines>, Option<Arc<Rules>>) {
        if self.plain_site && spec.terms == JobConstraints::default() {
            let machines = Arc::clone(self.machines.all());
            return (Request::new(spec.shape, &machines), machines, None);
        }
        let partition = match self.site.destination(&spec.terms) {
            Destination::Partition(place) => Some(place),
            Destination::Anywhere | Destination::Unknown => None,
        };
        let reserved = spec.terms.reservation.as_ref();
        let reservation =
            reserved.and_then(|name| self.site.reservations.iter().position(|other| other.name == *name));
        let machines = self.machines.get(&self.fleet, &self.site, &spec.terms, partition, reservation);
        let at = partition.and_then(|place| self.site.partitions.get(place));
        let request = request_of(spec, &machines, rules::is_exclusive(spec, at));
        let caps = self.caps.caps((&self.site, &self.fleet), spec, partition);
        let rules = Rules::of(&self.site, spec, &request, &machines, caps);
        // The site can't reject a job for a time limit that it didn't ask for.
        if rules.as_ref().is_some_and(|rules| rules.never.is_some())
            && let Some(&limit) = self.requested_limits.get(&spec.id).filter(|limit| **limit < spec.limit)
        {
            return self.measure(&JobSpec { limit, ..spec.clone() });
        }
        (request, machines, rules)
    }

    #[inline]
    fn handle_of(&self, job: JobId) -> Result<Handle, ClusterError> {
        match self.places.get(&job) {
            Some(&Place::Pending(handle)) => Ok(handle),
            _ => Err(ClusterError::NotPending { job }),
        }
    }

    /// Changes a pending job, and looks up its rules again.
    fn amend(&mut self, job: JobId, change: impl FnOnce(&mut Pending)) -> Result<(), ClusterError> {
        let mut pending = self.leave_queue(self.handle_of(job)?, job)?;
        change(&mut pending);
        self.enqueue(pending.spec, pending.submitted, pending.not_before, pending.attempt, pending.history);
        Ok(())
    }

    fn leave_queue(&mut self, handle: Handle, job: JobId) -> Result<Pending, ClusterError> {
        let pending = self.pending.try_remove(handle.0).ok_or(ClusterError::NotPending { job })?;
        self.queue.remove(&(pending.submitted, job));
        self.later.remove(&(pending.not_before, job));
        self.past.no_longer_waits_for(&pending.spec.terms.after);
        Ok(pending)
    }

    fn take_off(&mut self, job: JobId) -> Result<Running, ClusterError> {
        let Some(&Place::Running { expected_end }) = self.places.get(&job) else {
            return Err(ClusterError::NotRunning { job });
        };
        self.places.remove(&job);
        let running = self.running.remove(&(expected_end, job)).ok_or(ClusterError::NotRunning { job })?;
        running.placement.0.iter().for_each(|share| self.give_back(share));
        if let Some(rules) = &running.rules {
            let given = running.was_given.as_ref().unwrap_or(&running.placement);
            self.held.give_back(rules, running.spec.shape, given);
        }
        self.journal.note(Change::Job(job));
        Ok(running)
    }

    pub(crate) fn check(&self, job: JobId, placement: &Placement) -> Result<(), ClusterError> {
        let pending = self.pending_job(job);
        let licenses = pending.map(Pending::licenses).unwrap_or_default();
        if !licenses.is_empty() && !self.licenses().covers(licenses) {
            return Err(ClusterError::NoLicences { job });
        }
        let named = pending
            .filter(|_| self.has_named())
            .map(|job| (job, pods::pod_shares(job.spec.shape, placement)));
        let mut previous = None;
        for share in &placement.0 {
            let node = share.node;
            let state = self.node(node).ok_or(ClusterError::NoSuchNode { node })?;
            if !state.available {
                return Err(ClusterError::NodeUnavailable { job, node });
            }
            let free = state.free.covers(&share.resources()) && share.gpus.minus(state.free_gpus).is_empty();
            // Require distinct, sorted nodes. A repeated node would be checked twice against the same free
            // capacity.
            if !free
                || previous >= Some(node)
                || named.as_ref().is_some_and(|(job, pods)| !self.has_named_room(job, share, pods))
            {
                return Err(ClusterError::NoRoom { job, node });
            }
            previous = Some(node);
        }
        Ok(())
    }

    fn take(&mut self, share: &NodeShare) {
        let Some(state) = self.nodes.get_mut(share.node.index()) else { return };
        state.free = state.free.minus(&share.resources());
        state.free_gpus = state.free_gpus.minus(share.gpus);
        if state.available {
            self.free = self.free.minus(&share.resources());
        }
        self.journal.note(Change::Node(share.node));
    }

    fn give_back(&mut self, share: &NodeShare) {
        let Some(state) = self.nodes.get_mut(share.node.index()) else { return };
        state.free = state.free.plus(&share.resources());
        state.free_gpus = state.free_gpus.union(share.gpus);
        if state.available {
            self.free = self.free.plus(&share.resources());
        }
        self.journal.note(Change::Node(share.node));
    }
}

#[cfg(test)]
mod tests;
