//! Slurm's two schedulers: a main pass without backfill after each event, and periodic backfill cycles.
//!
//! - A *main pass* follows each submission and job end. It starts jobs in order, and stops in each partition at the
//!   first job that doesn't fit. It examines a limited number of jobs, except for one full pass every `sched_interval`.
//! - A *backfill cycle* runs every `bf_interval` while jobs are pending. It plans each job at the earliest time that
//!   doesn't delay those before it, and starts the ones that can start now.
//!
//! Both preempt: a main pass for the job at which it stops, and a cycle for every job that it plans.
//!
//! If the timers fire about every second, events don't trigger a pass.
//!
//! Timers are aligned to the first submission. Within one instant, the order is job ends, submissions, the main pass
//! and the cycle. If a preemption frees nodes immediately, the cycle waits for the main pass that this triggers.
//!
//! When pending reasons aren't needed, a pass or cycle that would repeat one that did nothing is skipped, and no timer
//! is set for it.
//!
//! The sources are Slurm's Scheduling Configuration Guide and `slurm.conf(5)`, and the public repository
//! slurm-scheduler-lab for what they leave open.
//!
//! # Special cases in backfill
//!
//! - At most `bf_max_job_array_resv` tasks of an array (default 20) get a reservation per cycle. After those, or after
//!   a task that neither starts nor gets one, the rest are skipped and don't count toward `bf_max_job_test` or
//!   `default_queue_depth`. With 0, tasks can still start immediately.
//! - A job that is blocked by licenses, or by a partition, QOS or association limit, is skipped. With `bf_licenses`,
//!   backfill reserves licenses like nodes. Main passes honor that too, although Slurm's manual doesn't say so.
//! - Main passes skip a job whose nodes are in someone else's advance reservation, and backfill plans around that
//!   reservation.
//! - Plans respect exclusive jobs, maximum node counts, NVSwitch domains and the topology.
//! - A job with several partitions or a magnetic reservation is tried in each of them at its place in the queue: the
//!   reservation first, then higher tiers. It starts in the first that has room.
//! - Backfill plans a job with `--time-min` for that time. When it starts the job, it raises the limit again in whole
//!   minutes, as far as reservations allow.
//! - Only backfill starts a heterogeneous job, and only all components at once. A component that could start keeps its
//!   nodes reserved until the others can start too.
//!
//! # Preemption in backfill
//!
//! 1. The cycle plans the job as if every job that it may preempt were gone.
//! 2. If the job could then start now, it picks victims on nodes that no earlier job has reserved.
//! 3. It reserves the first busy nodes that would hold the job, and moves on.

mod arrays;
mod availability;
mod bits;
mod caps;
mod completing;
mod cons_tres;
mod cycle;
#[cfg(test)]
mod differential_tests;
mod ends;
mod fit_cache;
mod held;
mod heterogeneous;
mod holdings;
mod indexed_timeline;
mod licenses;
mod main_pass;
mod memo;
mod outcomes;
mod params;
mod partitions;
#[cfg(test)]
mod plain_cons_tres;
mod preemptive_plan;
mod preemptor;
mod queue_order;
#[cfg(test)]
mod reference;
mod segments;
mod settings;
mod sliding_union;
#[cfg(test)]
mod tests;
mod timeline;
mod timer;
mod will_run;
#[cfg(test)]
mod will_run_cases;

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobConstraints, JobId, Limits, SimDuration, SimTime};

use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::ranking::Entry;
use crate::{Cluster, shortcuts};

use crate::pass::standstill::Standstill;
use caps::Caps;
use completing::Completing;
use cycle::{Outcome, Queue};
use held::Held;
use holdings::NeededByAll;
use indexed_timeline::IndexedTimeline;
use main_pass::Turn;
use memo::Memo;
use preemptive_plan::PreemptivePlan;
use preemptor::Preemptor;
use timeline::Slot;
use timer::{Loops, Timer};
use will_run::WillRun;

pub use params::{PlanOn, SlurmParams};
pub(crate) use partitions::Partitions;
pub(crate) use settings::Number;
pub use settings::ParamProblem;

/// The running state of Slurm's two schedulers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slurm {
    params: SlurmParams,
    /// The timers; `None` until the first job is seen.
    timers: Option<Timers>,
    /// The pending jobs whose begin time is still in the future.
    held: Held,
    /// Pending jobs that backfill may skip without testing, such as array tasks and jobs with dependencies or licenses.
    odd: BTreeSet<JobId>,
    /// Pending jobs that need no CPUs, and whether they need GPUs.
    light: BTreeMap<JobId, bool>,
    /// Main passes before this time are skipped, since they would start no job. A change to the jobs or nodes resets it.
    main_settled: SimTime,
    /// Backfill cycles before this time are skipped, since they would start no job. A change to the jobs or nodes resets it.
    cycle_settled: SimTime,
    /// The main and backfill timers are suspended until this time, or until an event triggers a pass.
    sleeps_until: SimTime,
    memo: Memo,
    pub(super) preemptor: Preemptor,
    completing: Completing,
    indexed_timeline: IndexedTimeline,
    will_run: WillRun,
    /// The last cycle's planned slots, for display.
    planned: BTreeMap<JobId, Slot>,
}

#[derive(Clone, Copy, Debug)]
struct Timers {
    full_pass: Option<Timer>,
    cycle: Option<Timer>,
}

impl Slurm {
    pub(crate) fn new(params: SlurmParams) -> Self {
        Slurm { params, will_run: WillRun::new(params.resolution()), ..Slurm::default() }
    }

    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        let slept_until = std::mem::take(&mut self.sleeps_until);
        let ticks = self.params.ticks();
        let freed = self
            .completing
            .note_changes(pass, if ticks { Loops::of(&self.params).leaving } else { SimDuration::ZERO });
        let eventful = self.note_changes(pass, planned, freed);
        self.completing.hold(pass);
        let Some(mut timers) = self.timers.filter(|_| pass.ranking.len() > 0) else { return };
        let now = pass.now;
        // Timers are suspended while the queue is empty.
        let back_at =
            if pass.ranking.len() == pass.changes.arrived.len() { now } else { slept_until.min(now) };
        [&mut timers.full_pass, &mut timers.cycle]
            .into_iter()
            .flatten()
            .for_each(|timer| timer.rejoin(back_at));
        let is_due = |timer: &Option<Timer>| timer.is_some_and(|timer| timer.is_due(now));
        let full = is_due(&timers.full_pass) || self.params.sched_interval == 0;
        let runs_main_pass = self.params.has_main_passes()
            && (full || eventful && !ticks)
            && self.main_settled.max(pass.throttle.passes_resume) <= now;
        let may_cycle = is_due(&timers.cycle) && now >= pass.throttle.timers_resume;
        let line =
            if runs_main_pass || may_cycle || pass.explains { queue_order::line_up(pass) } else { None };
        if runs_main_pass {
            self.main_pass(pass, line.as_deref(), full);
            if full && self.may_settle(pass) && !self.preemptor.waits_for_time(pass) {
                self.main_settled = pass.next_turn();
            }
        }
        // A preemption without grace time frees nodes for the very next pass, so the backfill cycle waits for that pass.
        let frees_nodes = pass.preemptions.iter().any(|preemption| preemption.grace.is_zero());
        if is_due(&timers.cycle) && !frees_nodes {
            if may_cycle {
                self.cycle(pass, line.as_deref());
            }
            timers.cycle.iter_mut().for_each(|timer| timer.rewind(now));
        }
        timers.full_pass.iter_mut().for_each(|timer| timer.rewind(now));
        self.timers = Some(timers);
        if !pass.is_without_effect() {
            self.unsettle();
        } else if pass.standstill == Standstill::NobodyFits {
            self.sleeps_until = SimTime::MAX;
        } else if !pass.ranks_move_between_ticks() && !pass.may_be_among_the_last() {
            let main = self.main_settled.max(pass.throttle.passes_resume);
            let main = if self.params.has_main_passes() { main } else { SimTime::MAX };
            let cycle = self.cycle_settled.max(pass.throttle.timers_resume);
            self.sleeps_until = if self.params.has_backfill() { main.min(cycle) } else { main };
        }
        if pass.explains {
            outcomes::explain(pass, line.as_deref(), &self.planned);
        }
    }

    /// When the next pass is due even if nothing else happens.
    pub(crate) fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        if cluster.waiting() == 0 {
            return None;
        }
        let timers = self.timers?;
        let next = [timers.full_pass, timers.cycle].into_iter().flatten().map(|mut timer| {
            timer.rejoin(self.sleeps_until);
            timer.next()
        });
        next.filter(|next| *next < SimTime::MAX).chain(self.held.next_after(now)).min()
    }

    /// Whether this pass's result stays valid until the next event.
    fn may_settle(&self, pass: &Pass<'_>) -> bool {
        !pass.explains && pass.is_without_effect() && self.completing.held().is_empty() && shortcuts::are_on()
    }

    const fn unsettle(&mut self) {
        (self.main_settled, self.cycle_settled) = (SimTime::ZERO, SimTime::ZERO);
        self.memo.forget();
    }

    /// Applies the job and node changes since the last pass. Returns whether they trigger a main pass.
    fn note_changes(&mut self, pass: &Pass<'_>, planned: &[JobId], freed: bool) -> bool {
        let changes = pass.changes;
        if changes.anew {
            let completing = std::mem::take(&mut self.completing);
            let preemptor = std::mem::take(&mut self.preemptor).without_timers();
            *self = Slurm { timers: self.timers, completing, preemptor, ..Slurm::new(self.params) };
        }
        for &job in changes.started.iter().chain(&changes.withdrawn) {
            self.forget(job);
        }
        self.preemptor.note_changes(changes);
        self.will_run.note_changes(changes);
        let woke = self.held.release(pass.now) || changes.switch_timeout;
        for job in changes.arrived.iter().filter_map(|&key| pass.job(key)) {
            self.note_arrival(job, pass.now);
        }
        self.timers = self.timers.or_else(|| {
            let waiting = pass.cluster.pending().map(|job| job.spec.submit);
            let origin = waiting.chain(pass.cluster.running().map(|job| job.spec.submit)).min()?;
            let (full_pass, cycle) = (self.params.full_pass_period(), self.params.cycle_period());
            Some(if self.params.ticks() {
                let loops = Loops::of(&self.params);
                Timers {
                    full_pass: loops.main.timer(origin, full_pass),
                    cycle: loops.backfill.timer(origin, cycle),
                }
            } else {
                Timers { full_pass: Timer::new(origin, full_pass), cycle: Timer::new(origin, cycle) }
            })
        });
        let left = changes.started != planned || !changes.ended.is_empty() || !changes.withdrawn.is_empty();
        let eventful = changes.anew || changes.nodes || !changes.arrived.is_empty() || left || woke || freed;
        let by_value = self.params.bf_min_prio_reserve > 0 || pass.policy.preempt.is_some();
        // This placement rule depends on the requests of the whole queue, so arrivals can change it.
        let by_queue = pass.room.mix().is_some() && !changes.arrived.is_empty();
        // Priorities can decide which jobs may be preempted, and so what a cycle reserves.
        let by_rights = changes.reordered
            && pass.policy.preempt.as_ref().is_some_and(|rules| rules.within || rules.priority);
        if changes.concern_capacity() || left || woke || freed || by_queue || by_rights || pass.explains {
            self.unsettle();
        } else if eventful || changes.overtaken || changes.reordered && by_value {
            (self.main_settled, self.cycle_settled) = (SimTime::ZERO, SimTime::ZERO);
        }
        eventful
    }

    fn note_arrival(&mut self, job: &Pending, now: SimTime) {
        let id = job.spec.id;
        if job.not_before > now {
            self.held.insert(id, job.not_before);
        }
        let JobConstraints { after, array, licences, reservation, .. } = &job.spec.terms;
        let conditional =
            !after.is_empty() || array.is_some() || !licences.is_empty() || reservation.is_some();
        let barred = job.rules.as_ref().is_some_and(|rules| rules.never.is_some() || rules.down);
        if conditional || barred || !job.request.fits_fleet() {
            self.odd.insert(id);
        }
        let each = job.request.shape.parts().1;
        if each.cpus == 0 {
            self.light.insert(id, each.gpus > 0);
        }
    }

    fn forget(&mut self, job: JobId) {
        self.held.remove(job);
        self.odd.remove(&job);
        self.light.remove(&job);
        self.planned.remove(&job);
    }

    fn main_pass(&mut self, pass: &mut Pass<'_>, line: Option<&[Entry]>, full: bool) {
        let skip = &Skip::dependents();
        let queue = queue_order::entries(pass.ranking, line, skip);
        let preemptor = &mut self.preemptor;
        let preempts = pass.policy.preempt.is_some();
        main_pass::main_pass(pass, queue, skip, &self.params, full, |pass, turn| match turn {
            _ if !preempts => {}
            Turn::Starts(key) => preemptor.note_start(key),
            Turn::Blocked { job, key, cap } => {
                pass.with_topology(|pass| preemptor.make_room(pass, job, key, cap));
            }
        });
    }

    fn cycle(&mut self, pass: &mut Pass<'_>, line: Option<&[Entry]>) {
        let may_settle = self.may_settle(pass) && !self.preemptor.waits_for_time(pass);
        if !may_settle {
            self.memo.forget();
        } else if pass.now < self.cycle_settled {
            return;
        }
        let common = self.common();
        self.indexed_timeline.expect(common, self.completing.held());
        let hasty = !pass.explains && common != NeededByAll::Nothing && shortcuts::are_on();
        if hasty && !common.is_in(&pass.room.free()) && pass.policy.preempt.is_none() {
            self.cycle_settled = SimTime::MAX;
            return;
        }
        let first_end = pass.cluster.running().next().map_or(SimTime::MAX, |job| job.expected_end);
        self.memo.begin(pass.now, if may_settle { first_end.min(pass.next_turn()) } else { SimTime::ZERO });
        let entries = self.within_reach(pass, line);
        let Outcome { started, planned, .. } = self.plan(pass, &entries, hasty);
        self.cycle_settled = self.memo.end();
        self.planned = planned;
        if pass.policy.preempt.is_some() {
            started.iter().for_each(|entry| self.preemptor.note_start(entry.key));
        }
    }

    fn common(&self) -> NeededByAll {
        match (self.light.is_empty(), self.light.values().all(|needs_gpus| *needs_gpus)) {
            (true, _) => NeededByAll::Cpus,
            (false, true) => NeededByAll::CpusOrGpus,
            (false, false) => NeededByAll::Nothing,
        }
    }

    fn plan(&mut self, pass: &mut Pass<'_>, entries: &[Entry], hasty: bool) -> Outcome {
        let queue = Queue { entries, hasty };
        let preemption = &mut PreemptivePlan::new(&mut self.preemptor, pass, entries);
        if self.params.plan_on == PlanOn::WillRun {
            // The reference selector knows no topology.
            #[cfg(test)]
            if !shortcuts::are_on() && pass.room.topology.layout().is_none() {
                self.will_run.plain.get_or_insert_default();
            }
            self.will_run.expect(self.completing.held());
            return cycle::cycle(pass, &queue, &self.params, &mut self.will_run, &mut self.memo, preemption);
        }
        #[cfg(test)]
        if !shortcuts::are_on() {
            let mut plain = reference::Plain::expecting(self.completing.held());
            return cycle::cycle(pass, &queue, &self.params, &mut plain, &mut self.memo, preemption);
        }
        cycle::cycle(pass, &queue, &self.params, &mut self.indexed_timeline, &mut self.memo, preemption)
    }

    /// The queue entries that a backfill cycle could reach within `bf_max_job_test`, in queue order.
    fn within_reach(&self, pass: &mut Pass<'_>, line: Option<&[Entry]>) -> Vec<Entry> {
        let ranking = pass.ranking;
        let skip = &Skip::dependents();
        let queue =
            queue_order::entries(ranking, line, skip).inspect(arrays::limit_tasks(pass, &self.params, skip));
        let most = self.params.bf_max_job_test as usize + pass.starts.len();
        let has_caps = Caps::exist(&self.params);
        let mut entries = Vec::with_capacity(most.min(ranking.len()));
        if ranking.len() <= most || !shortcuts::are_on() {
            entries.extend(queue);
        } else if !has_caps
            && self.odd.is_empty()
            && pass.cluster.is_whole()
            && is_plain(pass.cluster)
            && pass.room.topology.layout().is_none()
        {
            entries.extend(queue.take(most + self.held.len()));
        } else {
            // Only count jobs that will be tested regardless of which others start first.
            let is_unlimited = |job: &Pending| job.rules.as_ref().is_none_or(|rules| rules.caps.is_empty());
            let mut tried = 0;
            let mut tried_by_gate: Vec<usize> = Vec::new();
            for entry in queue {
                let Some(job) = pass.job_of(&entry) else { continue };
                let may_count =
                    !has_caps && entry.array.is_none() && (entry.gate.is_some() || is_unlimited(job));
                let counts = may_count && pass.ineligibility(job).is_none();
                if let Some(gate) = entry.gate {
                    // The cycle either tests all of these jobs, or reaches their limit, which blocks the later ones too.
                    tried_by_gate.resize(tried_by_gate.len().max(gate.index() + 1), 0);
                    tried_by_gate[gate.index()] += usize::from(counts);
                    if tried_by_gate[gate.index()] > most || !counts && pass.is_at_limit(job) {
                        skip.close(gate);
                        continue;
                    }
                } else {
                    tried += usize::from(counts);
                }
                if tried > most {
                    break;
                }
                entries.push(entry);
            }
        }
        entries
    }
}

/// Whether the site has no advance reservations, quotas, or association or QOS limits.
fn is_plain(cluster: &Cluster) -> bool {
    let site = cluster.site();
    let unlimited = |limits: &Limits| *limits == Limits::default();
    site.reservations.is_empty()
        && site.associations.iter().all(|association| unlimited(&association.limits))
        && cluster.site().quotas.is_none()
        && cluster.site().qos.iter().all(|qos| unlimited(&qos.limits))
}
