//! Preempts running jobs for a pending one that finds no room.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, JobSpec, NodeId, Placement, Resources, SharedSort, SimTime};

use crate::SchedulerState;
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::queue_tracker::Changes;
use crate::pass::ranking::Key;
use crate::plan::Preemption;
use crate::preempt::{Candidate, Claim, Need, Rights, select};
use crate::state::Note;

/// From this attempt on, a job is no longer preempted. Otherwise jobs could preempt each other forever.
const LAST_ATTEMPT: u32 = 1000;

/// The preemption state that is kept between scheduling passes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Preemptor {
    /// The queue rank that each running job had when it started. Lower values mean higher priority.
    values: BTreeMap<JobId, u64>,
    /// For each pending job that has preempted others: when it last did so, and its victims' nodes.
    asked: BTreeMap<JobId, (SimTime, Vec<NodeId>)>,
    /// The jobs being preempted, with the end of their grace time.
    leaving: BTreeMap<JobId, SimTime>,
}

/// A running job, or one that this pass starts.
struct Live<'a> {
    spec: &'a JobSpec,
    attempt: u32,
    start: SimTime,
    submitted: SimTime,
    placement: &'a Placement,
}

impl Preemptor {
    pub(crate) fn notes(&self) -> Vec<(JobId, Note)> {
        self.values.iter().map(|(&job, &rank)| (job, Note::StartRank(rank))).collect()
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState) {
        for (job, note) in state.notes() {
            if let Note::StartRank(rank) = *note {
                self.values.insert(job, rank);
            }
        }
    }

    /// Forgets the preemptions in progress, but keeps the ranks of the running jobs.
    pub(super) fn without_timers(self) -> Preemptor {
        Preemptor { values: self.values, ..Preemptor::default() }
    }

    pub(super) fn note_changes(&mut self, changes: &Changes) {
        for job in &changes.ended {
            self.values.remove(job);
            self.leaving.remove(job);
        }
        for job in changes.started.iter().chain(&changes.withdrawn) {
            self.asked.remove(job);
        }
    }

    /// Whether the mere passing of time may lead to a preemption: one is under way, or a running job is still exempt.
    pub(super) fn waits_for_time(&self, pass: &Pass<'_>) -> bool {
        let Some(rules) = &pass.policy.preempt else { return false };
        let rights = Rights::new(rules, pass.cluster);
        let is_exempt = |job: &crate::Running| {
            !rights.is_exposed(&job.spec, job.start, pass.now)
                && rights.is_exposed(&job.spec, job.start, SimTime::MAX)
        };
        self.asked.values().any(|(asked, _)| pass.now.since(*asked) <= rules.repeat_after)
            || pass.cluster.running().any(is_exempt)
    }

    /// Records the rank of a job that starts.
    pub(super) fn note_start(&mut self, key: Key) {
        self.values.insert(key.job, key.value());
    }

    /// Preempts the jobs that hold what `job` needs, if it is allowed to. `cap` limits what it may use of
    /// each node.
    pub(super) fn make_room(
        &mut self,
        pass: &mut Pass<'_>,
        job: &Pending,
        key: Key,
        cap: Option<&[Resources]>,
    ) {
        let Some(rules) = &pass.policy.preempt else { return };
        // The job's earlier preemptions may still be in progress.
        if self.asked.get(&job.spec.id).is_some_and(|(asked, _)| pass.now.since(*asked) < rules.repeat_after)
        {
            return;
        }
        let rights = Rights::new(rules, pass.cluster);
        let mut candidates = self.candidates(pass, rights, job, key);
        candidates.shared_sort_by_key(|live| {
            (rights.order(live.spec, live.start, live.placement), live.spec.id, live.submitted)
        });
        let places: Vec<Candidate<'_>> = candidates
            .iter()
            .map(|live| Candidate { job: live.spec.id, placement: live.placement })
            .collect();
        let free = usable(pass, job, cap);
        let idle: Option<Vec<Resources>> = job.is_exclusive().then(|| {
            pass.cluster.fleet().nodes().iter().map(|node| pass.cluster.capacity_of(node.id)).collect()
        });
        let placement = pass.policy.rule();
        let place_without = |evicted: &[JobId]| {
            let usable =
                |node: NodeId| free.get(node.index())?.and(pass.room.usable_at(job, node, pass.now, evicted));
            pass.room.place_within(job, pass.now, &usable)
        };
        let need = Need {
            place_without: pass.room.bookings.is_some().then_some(&place_without),
            shape: &job.request.shape,
            max_nodes: job.max_nodes(),
        };
        let victims = select(need, &free, idle.as_deref(), &places, rules, placement);
        let victims = victims.unwrap_or_default();
        let (mut asked, mut nodes) = (Vec::new(), BTreeSet::new());
        for live in victims.iter().filter_map(|victim| candidates.iter().find(|live| live.spec.id == *victim))
        {
            let victim = live.spec.id;
            nodes.extend(live.placement.nodes());
            if self.leaving.get(&victim).is_some_and(|until| pass.now < *until) {
                continue;
            }
            let grace = rights.grace(live.spec);
            self.leaving.insert(victim, pass.now + grace + rules.repeat_after);
            asked.push(Preemption { victim, by: job.spec.id, mode: rights.mode(live.spec), grace });
        }
        if !victims.is_empty() {
            self.asked.insert(job.spec.id, (pass.now, nodes.into_iter().collect()));
        }
        drop((places, candidates));
        pass.preemptions.extend(asked);
    }

    /// The nodes of the jobs that are being preempted for `job`, unless its last preemption is older than `repeat_after`.
    pub(super) fn claimed_nodes(&self, pass: &Pass<'_>, job: JobId) -> Option<&[NodeId]> {
        let (asked, nodes) = self.asked.get(&job)?;
        let is_recent =
            *asked == pass.now || pass.now.since(*asked) < pass.policy.preempt.as_ref()?.repeat_after;
        is_recent.then_some(nodes)
    }

    /// The jobs that `job` may preempt now, and what they hold.
    pub(super) fn preemptable<'a>(
        &self,
        pass: &'a Pass<'_>,
        job: &Pending,
        key: Key,
    ) -> Vec<(JobId, &'a Placement)> {
        let Some(rules) = &pass.policy.preempt else { return Vec::new() };
        let candidates = self.candidates(pass, Rights::new(rules, pass.cluster), job, key);
        candidates.into_iter().map(|live| (live.spec.id, live.placement)).collect()
    }

    fn candidates<'a>(
        &self,
        pass: &'a Pass<'_>,
        rights: Rights<'_>,
        job: &Pending,
        key: Key,
    ) -> Vec<Live<'a>> {
        let running = pass.cluster.running().map(|running| Live {
            spec: &running.spec,
            attempt: running.attempt,
            start: running.start,
            submitted: running.submitted,
            placement: &running.placement,
        });
        let started = pass.starts.iter().map(|(job, start)| Live {
            spec: &job.spec,
            attempt: job.attempt,
            start: pass.now,
            submitted: job.submitted,
            placement: &start.placement,
        });
        let by = Claim { spec: &job.spec, value: key.value() };
        let may_go = |live: &Live<'_>| {
            // A job that started before the run, or under a policy without preemption, has no rank. Within a QOS, assume an equal one.
            let unknown = if live.spec.terms.qos == job.spec.terms.qos { by.value } else { u64::MAX };
            let value = self.values.get(&live.spec.id).copied().unwrap_or(unknown);
            live.attempt < LAST_ATTEMPT
                && rights.has_right(by, Claim { spec: live.spec, value })
                && rights.is_exposed(live.spec, live.start, pass.now)
        };
        running.chain(started).filter(may_go).collect()
    }
}

/// What the job may use of each node now, or `None` for nodes that preemption can't make usable.
pub(super) fn usable(pass: &Pass<'_>, job: &Pending, cap: Option<&[Resources]>) -> Vec<Option<Resources>> {
    let open =
        |node: usize| cap.is_none_or(|cap| cap.get(node).is_some_and(|cap| *cap != Resources::default()));
    let usable = |(node, state): (NodeId, &crate::NodeState)| {
        (open(node.index()) && pass.room.is_open_to(job, node)).then_some(state.free)
    };
    (0..).map(NodeId).zip(pass.room.nodes()).map(usable).collect()
}
