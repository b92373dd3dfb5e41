//! A scheduling pass in which a custom scheduler decides which jobs start and which are preempted.
//!
//! The scheduler sees its decisions take effect at once, but a preempted job takes time to release its resources. The starts that
//! need them are therefore deferred, and later passes carry them out.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{
    CollectTree, JobId, NodeId, Placement, PreemptMode, Resources, SharedSort, SimDuration, SimTime,
};

use super::allowance::Allowance;
use super::decisions::{Holder, Status, cap_of};
use super::ready_queue::{ReadyQueue, fingerprint};
use super::{ClusterView, CustomError, CustomOrder, Runner, Textbook};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::Key;
use crate::preempt::Rights;
use crate::state::Note;
use crate::{Pending, Policy, Preemption, Reason, Running, SchedulerState};

/// The state of [`Discipline::Custom`](crate::Discipline::Custom).
#[derive(Clone, Debug, Default)]
pub(crate) struct CustomPass {
    runner: Option<Runner>,
    /// The preempted jobs that still hold their resources.
    leaving: BTreeMap<JobId, Leaving>,
    /// The starts that wait for preempted jobs to release their resources.
    deferred: Vec<(JobId, Placement)>,
    /// The cluster state after the last `schedule` call, kept while preempted jobs still hold resources. It prevents
    /// another call when only the scheduler's own decisions have taken effect.
    last_seen: Option<Outline>,
    /// For each job that kept running because one call stopped and restarted it, the time of that call.
    resumed: BTreeMap<JobId, SimTime>,
    /// The queue of a textbook policy. Any other scheduler sees all pending jobs in every call.
    ready: Option<ReadyQueue>,
    wake_at: Option<SimTime>,
    /// The time of the last pass, if another is due at once.
    again_at: Option<SimTime>,
    allowance: Allowance,
}

#[derive(Clone, Debug)]
struct Leaving {
    attempt: u32,
    /// The end of the job's grace period.
    until: SimTime,
    is_suspended: bool,
    /// The job as it will be when it is requeued. `None` if it will be canceled.
    returns: Option<Pending>,
}

/// The [`fingerprint`] of the pending jobs, the running jobs and the idle resources of a view.
type Outline = (u64, BTreeSet<JobId>, Resources);

/// `behind` is the fingerprint of the pending jobs that the view leaves out.
fn outline(view: &ClusterView, behind: u64) -> Outline {
    let running = view.holders.iter().filter(|holder| holder.is_running()).map(|holder| holder.id);
    (fingerprint(view.pending.keys().copied()).wrapping_add(behind), running.collect(), view.room.free())
}

impl CustomPass {
    pub(crate) fn error(&self) -> Option<&CustomError> {
        self.runner.as_ref()?.error()
    }

    /// When a pass is due even if nothing happens.
    pub(crate) fn wake_at(&self) -> Option<SimTime> {
        self.again_at.or(self.wake_at)
    }

    /// Whether the job was suspended and hasn't released its resources yet.
    pub(crate) fn is_suspended(&self, job: JobId) -> bool {
        self.leaving.get(&job).is_some_and(|leaving| leaving.is_suspended)
    }

    pub(crate) fn notes(&self) -> Vec<(JobId, Note)> {
        let note = |job, place| (job, Note::Turn { place, renewed: self.resumed.get(&job).copied() });
        match &self.ready {
            Some(ready) => ready.turns().map(|(job, place)| note(job, Some(place))).collect(),
            None => self.resumed.keys().map(|&job| note(job, None)).collect(),
        }
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState, policy: &Policy) {
        for (job, note) in state.notes() {
            let Note::Turn { place, renewed } = *note else { continue };
            if let Some(at) = renewed {
                self.resumed.insert(job, at);
            }
            if let (Some(place), Some(Textbook::RoundRobin { .. })) = (place, policy.textbook()) {
                self.ready.get_or_insert_default().restore_turn(job, place);
            }
        }
    }

    /// Renews the turns that ended while no job was pending. A new scheduler has to catch up on those, because they
    /// start and stop no job, and so may be missing from the state that it was given.
    fn renew_missed_turns(&mut self, pass: &Pass<'_>, eligible: &[&Pending]) {
        let (Some(Textbook::RoundRobin { quantum }), Some(ready), None) =
            (pass.policy.textbook(), &mut self.ready, self.wake_at)
        else {
            return;
        };
        let Some(first_eligible) = eligible.iter().map(|job| job.eligible()).min() else { return };
        // After the first pass, the scheduler sees each job as soon as it becomes eligible.
        let contended = if pass.changes.anew { first_eligible.min(pass.now) } else { pass.now };
        let mut renewed = Vec::new();
        for job in pass.cluster.running().filter(|job| ready.has_turn(job.spec.id)) {
            let since = turn_start(&self.resumed, job);
            let missed = contended.since(since).as_micros().saturating_sub(1) / quantum.as_micros().max(1);
            if missed > 0 {
                renewed.push((since + quantum.saturating_mul(missed), job.spec.id));
            }
        }
        renewed.shared_sort_by_key(|&(at, job)| (at, ready.turn(job)));
        for (at, job) in renewed {
            self.resumed.insert(job, at);
            ready.send_to_back(job);
        }
    }

    pub(crate) fn run<'a>(&mut self, pass: &mut Pass<'a>) {
        if self.runner.is_none() {
            self.runner = pass.policy.order.custom().map(CustomOrder::runner);
            if pass.policy.textbook().is_some() {
                self.ready.get_or_insert_default();
                self.allowance = Allowance::of_textbook();
            }
        }
        let mut queue = Vec::new();
        if pass.explains || self.ready.is_none() {
            let skip = pass.skip();
            let all =
                pass.ranking.entries_except(&skip).filter_map(|entry| Some((entry.key, pass.job_of(entry)?)));
            queue = self.in_order(pass, all.collect());
        }
        let eligible = match &mut self.ready {
            Some(ready) => {
                ready.apply_changes(pass);
                let front = ready.front(pass, self.deferred.iter().map(|(job, _)| *job)).into_iter();
                self.in_order(
                    pass,
                    front.filter_map(|key| Some((key, pass.cluster.pending_job(key.job)?))).collect(),
                )
            }
            None => queue.iter().copied().filter(|job| pass.ineligibility(job).is_none()).collect(),
        };
        self.renew_missed_turns(pass, &eligible);
        let head = if self.decide(pass, &eligible).is_some() {
            None
        } else {
            *self = CustomPass { runner: self.runner.take(), ..CustomPass::default() };
            start_in_order(pass, &eligible)
        };
        if pass.explains {
            explain(pass, &queue, head);
        }
    }

    /// Puts jobs that are sorted by key in queue order. As in textbooks, a job that arrives just as another is preempted
    /// goes first.
    fn in_order<'a>(&self, pass: &Pass<'_>, mut queue: Vec<(Key, &'a Pending)>) -> Vec<&'a Pending> {
        // The priority of a textbook policy leaves no ties.
        if pass.policy.textbook().is_none() || !pass.policy.hooks().priority {
            for tied in
                queue.chunk_by_mut(|(key, _), (next, _)| key.ties_with(*next)).filter(|tied| tied.len() > 1)
            {
                tied.shared_sort_by_key(|(_, job)| job.attempt > 1 && job.submitted > job.spec.submit);
            }
            if let Some(ready) = &self.ready {
                queue.shared_sort_by_cached_key(|(key, _)| ready.turn(key.job));
            }
        }
        queue.into_iter().map(|(_, job)| job).collect()
    }

    /// Calls the scheduler if there is a reason to, and adds its decisions to the pass. Returns `None` if it has failed.
    fn decide<'a>(&mut self, pass: &mut Pass<'a>, eligible: &[&'a Pending]) -> Option<()> {
        let is_repeat = self.again_at.take() == Some(pass.now);
        let is_woken = self.wake_at.take_if(|at| *at <= pass.now).is_some();
        let (last_seen, is_event) = (self.last_seen.take(), self.allowance.refill(pass.cluster));
        if eligible.is_empty() && !is_woken && last_seen.is_none() {
            return Some(());
        }
        let behind = self.ready.as_ref().map_or(0, |ready| ready.behind(eligible));
        let had_deferred = !self.deferred.is_empty();
        let runner = self.runner.clone().filter(|runner| runner.error().is_none())?;
        let result = self.view(pass, eligible, &runner).and_then(|mut view| {
            if is_woken
                || !view.queue.is_empty()
                    && last_seen.as_ref().is_none_or(|last| *last != outline(&view, behind))
            {
                if let Some(ready) = &mut self.ready {
                    view.turns = ready.begin_turns(&view);
                }
                runner.try_schedule(&mut view)?;
                self.set_timer(&view, !is_event && (is_woken || last_seen.is_some()))?;
            }
            Ok(view)
        });
        let view = self.runner.as_ref()?.call(|| result)?;
        self.preempt(pass, &view);
        let is_refused = !self.start(pass, eligible, &view);
        // If a site limit blocked a deferred start, run another pass so that the scheduler can reuse the freed resources.
        // Until the victims have left, any further pass would find the same cluster and ask again.
        let is_waiting = is_repeat && !self.leaving.is_empty();
        self.again_at = (is_refused && had_deferred && !is_waiting).then_some(pass.now);
        self.last_seen =
            (!self.leaving.is_empty() || self.again_at.is_some()).then(|| outline(&view, behind));
        let resumed = view.holders.iter().filter(|holder| holder.since > holder.job.start);
        self.resumed = resumed.map(|holder| (holder.id, holder.since)).collect_tree();
        if let Some(ready) = &mut self.ready {
            view.sent_to_back.iter().for_each(|&job| ready.send_to_back(job));
            // If site limits block the chosen jobs even on an idle cluster, they must not hold up the others.
            if is_refused && pass.starts.is_empty() && pass.cluster.running().len() == 0 {
                ready.blocked.extend(view.holders.iter().map(|holder| holder.id));
                (self.wake_at, self.again_at) = (None, Some(pass.now));
            }
        }
        Some(())
    }

    /// The cluster as it will be when the earlier decisions have taken effect.
    fn view(
        &mut self,
        pass: &Pass<'_>,
        eligible: &[&Pending],
        runner: &Runner,
    ) -> Result<ClusterView, CustomError> {
        // Keep only the preemptions that are still in progress. A preemption that the caller didn't apply leaves the
        // job's expected end unchanged.
        self.leaving.retain(|&id, leaving| {
            let job = pass.cluster.running_job(id);
            job.is_some_and(|job| job.attempt == leaving.attempt && job.expected_end <= leaving.until)
        });
        let staying = pass.cluster.running().filter(|job| !self.leaving.contains_key(&job.spec.id));
        let holders = staying
            .map(|job| Holder::new(job.clone(), turn_start(&self.resumed, job), Status::Running))
            .collect();
        let mut view = ClusterView::new(pass, eligible, holders, runner);
        for (&id, leaving) in &self.leaving {
            pass.cluster.running_job(id).into_iter().for_each(|job| view.release(job));
            leaving.returns.clone().map_or(Ok(()), |job| view.enqueue(job))?;
        }
        for (id, placement) in std::mem::take(&mut self.deferred) {
            let cap = cap_of(&placement, view.size());
            if let Some(placement) =
                view.pending.get(&id).and_then(|job| view.rule.place(job, &view.room, Some(&cap)))
            {
                view.begin(id, placement, true);
            }
        }
        Ok(view)
    }

    /// Sets the timer after a call, and charges for the call if the scheduler's own wake-up or preemption caused it.
    fn set_timer(&mut self, view: &ClusterView, is_self_caused: bool) -> Result<(), CustomError> {
        let is_idle = view.holders.is_empty();
        let mut may_wake = !is_idle || !view.queue.is_empty();
        let operations = view.operations.max(view.jobs() as i64);
        if is_self_caused && is_idle {
            may_wake &= self.allowance.pay_while_idle(operations);
        } else if is_self_caused {
            self.allowance.pay(operations, view.victims())?;
        }
        self.wake_at = view.wake_at.or(self.wake_at).filter(|at| may_wake && *at < SimTime::MAX);
        Ok(())
    }

    fn preempt(&mut self, pass: &mut Pass<'_>, view: &ClusterView) {
        for Holder { id, job, status, .. } in view.victims() {
            let is_suspended = matches!(status, Status::Suspended);
            let of_site =
                pass.policy.preempt.as_ref().map(|rules| Rights::new(rules, pass.cluster).grace(&job.spec));
            let grace = match is_suspended {
                true => SimDuration::ZERO,
                false => of_site.unwrap_or_default().max(pass.cluster.queues().grace()),
            };
            let returns =
                (is_suspended || !job.spec.terms.no_requeue).then(|| job.to_pending(pass.now, is_suspended));
            let mode = if returns.is_some() { PreemptMode::Requeue } else { PreemptMode::Cancel };
            pass.preemptions.push(Preemption { victim: *id, by: *id, mode, grace });
            self.leaving.insert(
                *id,
                Leaving { attempt: job.attempt, until: pass.now + grace, is_suspended, returns },
            );
        }
    }

    /// Starts the jobs that the custom scheduler chose, or defers them until preempted jobs release their nodes.
    /// Returns `false` if a site rule, such as a limit, blocked any start.
    fn start<'a>(&mut self, pass: &mut Pass<'a>, eligible: &[&'a Pending], view: &ClusterView) -> bool {
        let leaving = self.leaving.keys().filter_map(|&id| pass.cluster.running_job(id));
        let clearing: BTreeSet<NodeId> = leaving.flat_map(|job| job.placement.nodes()).collect();
        let mut has_started = vec![false; eligible.len()];
        let (mut first_pending, mut is_accepted) = (0, true);
        for Holder { id, job: Running { placement, .. }, status, .. } in &view.holders {
            let Status::Starting { has_chosen, .. } = status else { continue };
            let position = eligible.iter().position(|job| job.spec.id == *id);
            // Unless the job is confined to `placement`, the placement rule may pick other nodes to satisfy the site's limits.
            let cap = (*has_chosen || view.unclaimed.is_some()).then(|| cap_of(placement, view.size()));
            // The scheduler doesn't see a site's limits and licenses, so they can still hold the job back.
            if let Some(position) = position
                && let Ok(placement) = pass.attempt(eligible[position], cap.as_deref())
                && pass.ineligibility(eligible[position]).is_none()
            {
                pass.start(eligible[position], placement, position > first_pending);
            } else if self.leaving.contains_key(id) || placement.nodes().any(|node| clearing.contains(&node))
            {
                self.deferred.push((*id, placement.clone()));
            } else {
                is_accepted = false;
                continue;
            }
            position.into_iter().for_each(|position| has_started[position] = true);
            while has_started.get(first_pending) == Some(&true) {
                first_pending += 1;
            }
        }
        is_accepted
    }
}

/// When the job started, or last began a new turn without being preempted.
fn turn_start(resumed: &BTreeMap<JobId, SimTime>, job: &Running) -> SimTime {
    resumed.get(&job.spec.id).map_or(job.start, |&at| at.max(job.start))
}

/// Without a working scheduler, jobs start in queue order until one doesn't fit. Returns that job.
fn start_in_order<'a>(pass: &mut Pass<'a>, eligible: &[&'a Pending]) -> Option<&'a Pending> {
    for &job in eligible {
        match pass.attempt(job, None).ok().filter(|_| pass.ineligibility(job).is_none()) {
            Some(placement) => pass.start(job, placement, false),
            None => return Some(job),
        }
    }
    None
}

/// Gives each job that stays pending its reason. `head` is the job that blocks the queue after the scheduler has failed.
fn explain<'a>(pass: &mut Pass<'a>, queue: &[&'a Pending], head: Option<&Pending>) {
    for &job in queue {
        if pass.starts.iter().any(|(_, start)| start.job == job.spec.id) {
            continue;
        }
        match (pass.ineligibility(job).or_else(|| pass.attempt(job, None).err()), head) {
            (Some(outcome), _) => pass.note(job, outcome),
            (None, Some(head)) => pass.note(job, PassOutcome::FitsBehindHead { head: head.spec.id }),
            (None, None) => pass.note_reason(job, Reason::NotChosen),
        }
    }
}
