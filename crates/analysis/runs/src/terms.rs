//! What two replays must have in common before one can win: their arrivals, their limits and the jobs that they finish.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_format::{count, counted, listed};
use switchyard_model::{
    AdvanceReservation, CollectTree, Job, JobId, Limits, Oracle, Outcome, Partition, RunDigest, SharedSort,
    SimTime, Site,
};
use switchyard_queues::{Limit, Queues};
use switchyard_scheduler::{Policy, Run};
use switchyard_settings::quotas::is_queue;

use crate::attempts::is_interruption;
use crate::replay::ignores_reservations;

/// How long Slurm may take to stop a job at its limit: it checks every 30 seconds, and `KillWait` allows 30 more.
const KILL_WAIT_SECS: f64 = 60.0;

/// The terms on which one replay got its results.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Terms {
    pub policy: Arc<str>,
    /// A digest of the jobs' IDs and submit times.
    pub arrivals: u64,
    /// The limits of the input that the policy doesn't enforce.
    pub ignored: Vec<IgnoredLimit>,
    /// The jobs that never started, in ascending order.
    pub unstarted: Vec<JobId>,
    /// The jobs that started, but were canceled, lost or still running at the end, in ascending order.
    pub unfinished: Vec<JobId>,
    /// The jobs that their time limits cut off, in ascending order.
    pub timed_out: Vec<JobId>,
    /// The part of those jobs' runtime that they never got, in percent.
    pub cut_off_percent: u64,
    /// Whether the replay fits the recorded waits poorly, or hasn't been compared with them.
    pub fits_poorly: bool,
}

/// Something in the input that would hold jobs back, but that a policy doesn't enforce.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum IgnoredLimit {
    Quotas,
    /// A limit that was lost in translating another scheduler's queues.
    OfQueue(Limit),
    Reservations,
    Outages,
    Partitions,
    SiteLimits,
    JobConstraints,
}

/// How the terms of two sides differ. An earlier difference can cause the later ones, so only the first is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Mismatch {
    Arrivals,
    Limits,
    StartedJobs,
    FinishedJobs,
    TimedOutJobs,
    /// Not a difference: both sides are too far from what the trace recorded.
    PoorFit,
}

/// What a search says about the value that it ended on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Claim {
    /// It beats the baseline, which takes equal terms.
    Best,
    /// It meets a target. It may do more of the work than the baseline, but none less.
    Enough,
    /// It misses a target, or finishes where the baseline was given up on. This holds even if the sides did different work.
    Outcome,
}

impl Terms {
    /// The terms that follow from a schedule alone.
    pub(crate) fn of(run: &Run) -> Terms {
        // A job's attempts are in order, so its last one decides.
        let mut unfinished = BTreeSet::new();
        for span in &run.spans {
            if is_interruption(span.outcome) || span.end == SimTime::MAX {
                unfinished.insert(span.job);
            } else {
                unfinished.remove(&span.job);
            }
        }
        // A run also lists an interrupted job as never started if it didn't start again.
        let mut unstarted: Vec<JobId> =
            run.never_started.iter().map(|(job, _)| *job).filter(|job| !unfinished.contains(job)).collect();
        unstarted.shared_sort();
        let timed_out = run.spans.iter().filter(|span| span.outcome == Outcome::TimeLimit);
        let mut timed_out: Vec<JobId> = timed_out.map(|span| span.job).collect();
        timed_out.shared_sort();
        Terms {
            policy: Arc::clone(&run.policy),
            timed_out,
            unstarted,
            unfinished: unfinished.into_iter().collect(),
            ..Terms::default()
        }
    }

    /// Adds the terms that follow from the replay's input.
    pub(crate) fn add_input(&mut self, jobs: &[Job], policy: &Policy, site: &Site, queues: &Queues) {
        let arrival = |job: &Job| {
            let mut digest = RunDigest(job.spec.id.0);
            digest.absorb(&job.spec.submit.as_micros().to_le_bytes());
            digest.0
        };
        self.arrivals = jobs.iter().map(arrival).fold(0, u64::wrapping_add);
        self.weigh_timeouts(jobs, site);

        let has_quotas = !queues.teams.is_empty() || queues.objects.iter().any(is_queue);
        let has_reservations = site.reservations.iter().any(|one| !one.is_outage());
        let is_per_pod = policy.discipline.is_per_pod();
        for (limit, is_ignored) in [
            (IgnoredLimit::Quotas, has_quotas && policy.discipline.queue_kind().is_none()),
            (IgnoredLimit::Reservations, has_reservations && ignores_reservations(policy)),
            (
                IgnoredLimit::Outages,
                is_per_pod && site.reservations.iter().any(AdvanceReservation::is_outage),
            ),
            (IgnoredLimit::Partitions, is_per_pod && site.partitions.iter().any(restricts_jobs)),
            (IgnoredLimit::SiteLimits, is_per_pod && has_limits(site)),
            (IgnoredLimit::JobConstraints, is_per_pod && jobs.iter().any(has_constraints)),
        ] {
            self.ignored.extend(is_ignored.then_some(limit));
        }
    }

    /// Keeps the timeouts that cost real work. A trace's jobs often run a few seconds past their limits while they are killed.
    fn weigh_timeouts(&mut self, jobs: &[Job], site: &Site) {
        let (oracle, mut cut_off) = (Oracle::new(), Vec::new());
        let (mut all_secs, mut lost_secs) = (0.0, 0.0);
        for job in jobs.iter().filter(|job| self.timed_out.binary_search(&job.spec.id).is_ok()) {
            let runtime = oracle.runtime(&job.truth);
            let lost = (runtime - site.with_limit(Arc::clone(&job.spec)).limit).as_secs_f64();
            // A job that fits its limit timed out either on the real cluster, or because something slowed it down here.
            let was_slowed = lost == 0.0 && oracle.outcome(&job.truth) != Outcome::TimeLimit;
            if was_slowed || lost > KILL_WAIT_SECS.min(0.05 * runtime.as_secs_f64()) {
                cut_off.push(job.spec.id);
                (all_secs, lost_secs) = (all_secs + runtime.as_secs_f64(), lost_secs + lost);
            }
        }
        cut_off.shared_sort();
        self.timed_out = cut_off;
        self.cut_off_percent = (100.0 * lost_secs / f64::max(all_secs, 1.0)) as u64;
    }

    /// Also counts the jobs that had yet to arrive when the replay stopped, which its `run` doesn't list.
    pub(crate) fn add_late_jobs(&mut self, jobs: &[Job], run: &Run) {
        let started: BTreeSet<JobId> = run.spans.iter().map(|span| span.job).collect_tree();
        self.unstarted = jobs.iter().map(|job| job.spec.id).filter(|job| !started.contains(job)).collect();
        self.unstarted.shared_sort();
    }

    fn mismatch(&self, other: &Terms) -> Option<Mismatch> {
        // With one policy on both sides, the question is about the load itself.
        if self.arrivals != other.arrivals && self.policy != other.policy {
            Some(Mismatch::Arrivals)
        } else if self.ignored != other.ignored {
            Some(Mismatch::Limits)
        } else if self.unstarted != other.unstarted {
            Some(Mismatch::StartedJobs)
        } else if self.unfinished != other.unfinished {
            Some(Mismatch::FinishedJobs)
        } else if self.timed_out != other.timed_out
            || self.cut_off_percent.abs_diff(other.cut_off_percent) > 1
        {
            Some(Mismatch::TimedOutJobs)
        } else {
            (self.fits_poorly || other.fits_poorly).then_some(Mismatch::PoorFit)
        }
    }

    /// Like [`mismatch`](Self::mismatch), but `other` may get more of the jobs done.
    fn shortfall(&self, other: &Terms) -> Option<Mismatch> {
        let is_left_out = |job: &JobId| {
            [&self.unstarted, &self.unfinished, &self.timed_out]
                .iter()
                .any(|jobs| jobs.binary_search(job).is_ok())
        };
        let kinds = [
            (Mismatch::StartedJobs, &other.unstarted),
            (Mismatch::FinishedJobs, &other.unfinished),
            (Mismatch::TimedOutJobs, &other.timed_out),
        ];
        kinds.into_iter().find(|(_, jobs)| !jobs.iter().all(is_left_out)).map(|(mismatch, _)| mismatch)
    }
}

const fn restricts_jobs(partition: &Partition) -> bool {
    partition.nodes.is_some() || partition.max_nodes.is_some() || partition.exclusive || partition.down
}

fn has_limits(site: &Site) -> bool {
    let of_accounts = site.associations.iter().map(|association| &association.limits);
    site.quotas.is_some()
        || site
            .qos
            .iter()
            .map(|qos| &qos.limits)
            .chain(of_accounts)
            .any(|limits| *limits != Limits::default())
}

fn has_constraints(job: &Job) -> bool {
    let terms = &job.spec.terms;
    !terms.after.is_empty()
        || !terms.licences.is_empty()
        || !terms.features.is_empty()
        || terms.array.is_some_and(|task| task.throttle > 0)
}

impl Mismatch {
    /// How the terms of two sides differ in any of their runs, which are paired by position.
    pub fn between(one: &[&Terms], other: &[&Terms]) -> Option<Mismatch> {
        one.iter().zip(other).filter_map(|(one, other)| one.mismatch(other)).min()
    }

    /// Why the result of a search can't be given as advice, if it can't. `found` has the runs of the value that it ended on.
    pub fn of_search(claim: Claim, baseline: &[&Terms], found: &[&Terms]) -> Option<Mismatch> {
        if baseline.iter().chain(found).any(|terms| terms.fits_poorly) {
            return Some(Mismatch::PoorFit);
        }
        match claim {
            Claim::Best => Mismatch::between(baseline, found),
            Claim::Enough => baseline.iter().zip(found).filter_map(|(one, other)| one.shortfall(other)).min(),
            Claim::Outcome => None,
        }
    }

    /// A short clause that can follow "because".
    pub const fn reason(self) -> &'static str {
        match self {
            Mismatch::Arrivals => "jobs arrive at different times",
            Mismatch::Limits => "different quotas or limits apply",
            Mismatch::StartedJobs => "different jobs started",
            Mismatch::FinishedJobs => "different jobs finished",
            Mismatch::TimedOutJobs => "time limits cut off different work",
            Mismatch::PoorFit => "the replay fits the trace poorly",
        }
    }

    /// Like [`reason`](Self::reason), with the limits or the number of jobs. `places` has a phrase for each side, such as
    /// "under easy".
    pub fn explain(self, sides: [&[&Terms]; 2], places: [&str; 2]) -> String {
        let clause = |side: usize| {
            let (runs, place) = (sides[side].iter().zip(sides[1 - side]), places[side]);
            let left_out = |jobs: fn(&Terms) -> &[JobId], verb: &str| {
                let only_here = |(own, other): (&&Terms, &&Terms)| {
                    jobs(own).iter().filter(|job| jobs(other).binary_search(job).is_err()).count() as u64
                };
                let total: u64 = runs.clone().map(only_here).sum();
                let scope = if runs.len() > 1 {
                    format!(" in {}", counted(runs.len(), "run"))
                } else {
                    String::new()
                };
                (total > 0).then(|| {
                    format!("{}{scope} {verb} {} but not {place}", count(total, "job"), places[1 - side])
                })
            };
            match self {
                Mismatch::Arrivals | Mismatch::PoorFit => None,
                Mismatch::Limits => runs.clone().find_map(|(own, other)| {
                    let limits: Vec<String> = own
                        .ignored
                        .iter()
                        .filter(|limit| !other.ignored.contains(limit))
                        .map(ToString::to_string)
                        .collect();
                    (!limits.is_empty()).then(|| format!("nothing enforces {} {place}", listed(limits, "or")))
                }),
                Mismatch::StartedJobs => left_out(|terms| &terms.unstarted, "started"),
                Mismatch::FinishedJobs => left_out(|terms| &terms.unfinished, "finished"),
                Mismatch::TimedOutJobs => left_out(|terms| &terms.timed_out, "finished in time"),
            }
        };
        let clauses: Vec<String> = (0..2).filter_map(clause).collect();
        if clauses.is_empty() { self.reason().to_owned() } else { clauses.join(", and ") }
    }
}

impl fmt::Display for IgnoredLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            IgnoredLimit::OfQueue(limit) => return limit.fmt(f),
            IgnoredLimit::Quotas => "the teams' quotas",
            IgnoredLimit::Reservations => "the reservations",
            IgnoredLimit::Outages => "the node outages",
            IgnoredLimit::Partitions => "the partitions",
            IgnoredLimit::SiteLimits => "the QOS and account limits",
            IgnoredLimit::JobConstraints => "the jobs' constraints",
        })
    }
}
