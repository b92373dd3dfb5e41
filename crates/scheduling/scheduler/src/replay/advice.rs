//! Advice for a pending job. Each change is tried in a replay of the same trace before it is advised.
//!
//! A pending reason names one obstacle. It knows nothing of the next one, of Slurm's timers and rounding, or of the
//! checkpoint writes that are added to a time limit, so it only says which change is worth trying.

use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Site};

use super::{Snapshot, StepwiseReplay};
use crate::{Limited, PassingBy, Policy, Reason, ReservationProblem, Wording};

const SECOND: SimDuration = SimDuration::from_secs(1);
const MINUTE: SimDuration = SimDuration::from_secs(60);
/// Each partition that admits the job costs a replay, so only this many are tried.
const MOST_PARTITIONS: usize = 4;

/// The inputs of a replay that advice can change.
#[derive(Clone, Debug)]
pub struct Proposal {
    /// The pending job's request, as it is in the trace.
    pub job: JobSpec,
    /// The policy.
    pub policy: Policy,
    /// The site.
    pub site: Arc<Site>,
}

impl Proposal {
    /// The inputs as they were given.
    pub const fn new(job: JobSpec, policy: Policy, site: Arc<Site>) -> Proposal {
        Proposal { job, policy, site }
    }

    fn with(&self, change: impl FnOnce(&mut Proposal)) -> Proposal {
        let mut changed = self.clone();
        change(&mut changed);
        changed
    }
}

/// What would start a pending job.
#[derive(Clone, Debug)]
pub struct Advice {
    /// The advice in words.
    pub text: String,
    /// Each change that the text promises will help, with the job's start after that change.
    pub changes: Vec<(Proposal, SimTime)>,
}

type Begin<'a> = &'a dyn Fn(&Proposal) -> Option<StepwiseReplay<'static>>;

impl Snapshot {
    /// The [remedy](Reason::remedy) for the job of `given`, with the changes that help. `None` if it isn't pending.
    ///
    /// `begin` sets up the replay of this snapshot again, with the inputs of a proposal.
    pub fn advice(&self, given: &Proposal, begin: Begin<'_>) -> Option<Advice> {
        let reason = &self.plan.waiting.iter().find(|waiting| waiting.job == given.job.id)?.reason;
        let attempt = self.cluster.pending_job(given.job.id)?.attempt;
        let advice = Advice { text: reason.remedy(), changes: Vec::new() };
        let mut search = Search { snapshot: self, given, begin, attempt, advice };
        search.try_remedy(reason);
        if matches!(
            reason,
            Reason::PartitionDown { .. }
                | Reason::PartitionTimeLimit { .. }
                | Reason::PartitionNodeLimit { .. }
                | Reason::UnknownPartition { .. }
        ) {
            search.try_partitions(matches!(reason, Reason::UnknownPartition { .. }));
        }
        Some(search.advice)
    }
}

struct Search<'a> {
    snapshot: &'a Snapshot,
    given: &'a Proposal,
    begin: Begin<'a>,
    /// The attempt that is pending.
    attempt: u32,
    advice: Advice,
}

impl Search<'_> {
    fn try_remedy(&mut self, reason: &Reason) -> Option<()> {
        let given = self.given;
        let shrunk = |limited, most| {
            let shape = shrink(given.job.shape, limited, most)?;
            Some(given.with(|new| new.job.shape = shape))
        };
        match reason {
            Reason::WouldDelayReservation { until, .. } | Reason::ReservedNodes { start: until, .. } => {
                self.try_shorter_limits(until.since(self.snapshot.at))
            }
            Reason::BehindHead { head, passing: PassingBy::Backfill } => self.try_backfill(*head),
            Reason::PartitionTimeLimit { most, .. } => self.try_allowed_limit(*most),
            Reason::PartitionNodeLimit { most, .. } => {
                self.confirm(shrunk(Limited::Nodes, u64::from(*most))?)
            }
            Reason::Limit { excess, .. } if excess.asked > excess.most => match excess.limited {
                Limited::Wall => self.try_allowed_limit(SimDuration::from_secs(excess.most)),
                limited => self.confirm(shrunk(limited, excess.most).or_else(|| {
                    // A shorter time limit satisfies a limit on resource-minutes.
                    let limit = self
                        .snapshot
                        .cluster
                        .clone()
                        .longest_limit(&given.job)
                        .filter(|limit| *limit < given.job.limit)?;
                    Some(given.with(|new| new.job.limit = limit))
                })?),
            },
            Reason::PartitionDown { partition } => self.confirm(given.with(|new| {
                let all = Arc::make_mut(&mut new.site).partitions.iter_mut();
                all.filter(|one| one.name == *partition).for_each(|one| one.down = false);
            })),
            Reason::Reservation { problem: ReservationProblem::Ahead { .. }, .. } => None,
            Reason::Reservation { .. } => self.confirm(given.with(|new| new.job.terms.reservation = None)),
            _ => None,
        }
    }

    /// Replays a proposal until the job starts, or up to `until`. Returns `None` if the replay fails.
    fn replay(
        &self,
        proposal: &Proposal,
        until: SimTime,
    ) -> Option<(StepwiseReplay<'static>, Option<SimTime>)> {
        let (mut replay, mut seen, mut start) = ((self.begin)(proposal)?, 0, None);
        while start.is_none() && replay.advance(until).ok()? {
            let mut new = replay.spans()[seen..].iter();
            start = new
                .find(|span| (span.job, span.attempt) == (proposal.job.id, self.attempt))
                .map(|span| span.start);
            seen = replay.spans().len();
        }
        Some((replay, start))
    }

    fn promise(&mut self, sentence: &str, proposal: Proposal, start: SimTime) {
        self.advice.text = format!("{} {sentence}", self.advice.text);
        self.advice.changes.push((proposal, start));
    }

    /// Tries the change that the text already asks for, and names the next obstacle if there is one.
    fn confirm(&mut self, proposal: Proposal) -> Option<()> {
        match self.replay(&proposal, SimTime::MAX)? {
            (_, Some(start)) => self.advice.changes.push((proposal, start)),
            (replay, None) => {
                let (_, next) =
                    replay.finish().never_started.into_iter().find(|(job, _)| *job == proposal.job.id)?;
                let next = Wording::default().sentence_with_subject(&next);
                self.advice.text += &format!(" That alone is not enough. {next}");
            }
        }
        Some(())
    }

    /// Advises the lowest of the site's maximum time limits, of which `most` is one.
    fn try_allowed_limit(&mut self, most: SimDuration) -> Option<()> {
        let limit = as_displayed(
            self.snapshot.cluster.clone().longest_limit(&self.given.job).unwrap_or(most).min(most),
        );
        self.advice.text = format!("Request at most {limit}.");
        self.confirm(self.given.with(|new| new.job.limit = limit))
    }

    /// Looks for the longest time limit that starts the job within a `gap`: by now, or else in the next backfill cycle.
    fn try_shorter_limits(&mut self, gap: SimDuration) -> Option<()> {
        let (now, most) =
            (self.snapshot.at, gap.min(self.snapshot.cluster.pending_job(self.given.job.id)?.spec.limit));
        let (proposal, start) = self.longest_limit(most, now).or_else(|| {
            // Slurm's loops can run up to a second late.
            let cycle = self.given.policy.discipline.slurm_params()?.cycle_period()? + SECOND;
            self.longest_limit(most, now + cycle)
        })?;
        let when = if start <= now {
            "would have started by now".to_owned()
        } else {
            format!("would start in {}", start.since(now))
        };
        self.promise(
            &format!("With a time limit of {} or less, this job {when}.", proposal.job.limit),
            proposal,
            start,
        );
        Some(())
    }

    /// Tries `most`, and then bisects in whole minutes, or in seconds if even one minute is too long.
    fn longest_limit(&self, most: SimDuration, until: SimTime) -> Option<(Proposal, SimTime)> {
        let attempt = |limit: SimDuration| {
            let limit = Some(as_displayed(limit)).filter(|limit| !limit.is_zero() && *limit <= most)?;
            let proposal = self.given.with(|new| new.job.limit = limit);
            self.replay(&proposal, until)?.1.map(|start| (proposal, start))
        };
        let bisect = |step: SimDuration, too_long: SimDuration| {
            let mut best = attempt(step)?;
            let (mut works, mut fails) = (1, too_long.as_micros().div_ceil(step.as_micros()));
            while works + 1 < fails {
                let middle = u64::midpoint(works, fails);
                match attempt(step.saturating_mul(middle)) {
                    Some(found) => (best, works) = (found, middle),
                    None => fails = middle,
                }
            }
            Some(best)
        };
        attempt(most).or_else(|| bisect(MINUTE, most)).or_else(|| bisect(SECOND, most.min(MINUTE)))
    }

    fn try_backfill(&mut self, head: JobId) -> Option<()> {
        let proposal = self.given.with(|new| new.policy = new.policy.backfill_on());
        let (replay, start) = self.replay(&proposal, SimTime::MAX)?;
        replay.cluster().pending_job(head)?;
        self.promise("With backfill, this job could go ahead of it.", proposal, start?);
        Some(())
    }

    fn try_partitions(&mut self, is_only_remedy: bool) {
        let (given, mut cluster) = (self.given, self.snapshot.cluster.clone());
        let found = (given.site.partitions.iter().filter(|partition| !partition.down))
            .map(|partition| {
                (
                    &partition.name,
                    given.with(|new| new.job.terms.partition = Some(Arc::clone(&partition.name))),
                )
            })
            .filter(|(_, new)| cluster.longest_limit(&new.job) == Some(new.job.limit))
            .take(MOST_PARTITIONS)
            .find_map(|(name, new)| Some((name, self.replay(&new, SimTime::MAX)?.1?, new)));
        if let Some((name, start, proposal)) = found {
            self.promise(
                &format!("It would start in partition \"{name}\" without any other change."),
                proposal,
                start,
            );
        } else if is_only_remedy {
            self.advice.text += " That alone may not be enough.";
        }
    }
}

/// Rounds a duration down to what is displayed of it, so that the limit that is tried is the one that is advised.
fn as_displayed(time: SimDuration) -> SimDuration {
    let step: u64 = match time.as_micros() / 1_000_000 {
        0 => 1_000,
        1..3_600 => 1_000_000,
        3_600..86_400 => 60_000_000,
        _ => 3_600_000_000,
    };
    SimDuration::from_micros(time.as_micros() / step * step)
}

/// A request with at most this much of a resource: with fewer nodes or tasks, or else with a single smaller one.
fn shrink(shape: Shape, limited: Limited, most: u64) -> Option<Shape> {
    let ((parts, &each), count) = (shape.parts(), u32::try_from(most).unwrap_or(u32::MAX));
    let (amount, each) = match limited {
        Limited::Nodes => (1, each),
        Limited::Cpus => (u64::from(each.cpus), Resources { cpus: each.cpus.min(count), ..each }),
        Limited::Gpus => (u64::from(each.gpus), Resources { gpus: each.gpus.min(count), ..each }),
        Limited::Memory => (each.memory_mib, Resources { memory_mib: each.memory_mib.min(most), ..each }),
        _ => return None,
    };
    let parts = (most / amount.max(1)).min(parts.into()).max(1) as u32;
    Some(match shape {
        Shape::Nodes { .. } => Shape::Nodes { nodes: parts, per_node: each },
        Shape::Tasks { .. } => Shape::Tasks { tasks: parts, per_task: each },
    })
}
