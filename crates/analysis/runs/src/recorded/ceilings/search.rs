//! Finds ceilings in the recorded start times.
//!
//! Every group of jobs has a peak, so a peak alone proves nothing. The evidence is a job that waited although the cluster had
//! room, would have taken its group above the peak, and started as soon as another job of the group ended.

use std::collections::BTreeMap;

use switchyard_model::SimDuration;

use super::usage::{Grouping, Timeline};
use super::{Capped, Ceiling, Scope};
use crate::recorded::history::PastJob;

/// Each scope, with the one to which it may be confined.
const SCOPES: [(Scope, Option<Scope>); 6] = [
    (Scope::User, None),
    (Scope::Account, None),
    (Scope::Qos, None),
    (Scope::Partition, None),
    (Scope::User, Some(Scope::Qos)),
    (Scope::User, Some(Scope::Partition)),
];
const SHORTEST_WAIT: SimDuration = SimDuration::from_secs(60);
/// A cluster has room up to this share of its peak. The rest allows for fragmentation.
const ROOM: f64 = 0.9;
/// A ceiling must have delayed this many jobs, whose waits are at least this share of all waits.
const MIN_DELAYED: usize = 4;
const MIN_WAIT_SHARE: f64 = 0.01;

/// A possible ceiling, and the jobs that it would explain.
type Candidate = (Ceiling, Vec<usize>);

impl Grouping<'_> {
    /// Whether the group of the job that `ended` could have run the `next` one too.
    fn had_room(&self, timeline: &Timeline, (ended, next): (usize, usize)) -> bool {
        let (held, peak) = (self.usage.before_end[ended], self.usage.peaks[self.group_of[ended]]);
        [Capped::Gpus, Capped::Cpus].map(|resource| resource as usize).into_iter().all(|resource| {
            let asked = timeline.requests[next][resource];
            asked == 0 || (held[resource] + asked) as f64 <= ROOM * peak[resource] as f64
        })
    }
}

/// The ceilings of a trace, starting with the one that delayed the most jobs.
pub(in crate::recorded) fn find(jobs: &[PastJob]) -> Vec<Ceiling> {
    let runs: Vec<_> = jobs.iter().map(|job| (&*job.spec, job.run.start, job.run.end)).collect();
    let (specs, timeline): (Vec<_>, _) = (runs.iter().map(|run| run.0).collect(), Timeline::of(&runs));
    let varies = |scope: Scope| scope.varies_among(&specs);
    let cluster = Grouping::of(&specs, &timeline, None, None);
    let partitions =
        varies(Scope::Partition).then(|| Grouping::of(&specs, &timeline, Some(Scope::Partition), None));
    let mut all = Vec::new();
    for (per, within) in SCOPES.into_iter().filter(|(per, within)| varies(*per) && within.is_none_or(varies))
    {
        let mut groups = Grouping::of(&specs, &timeline, Some(per), within);
        // A user who fills a partition has reached its size, not a limit.
        let pools = [Some(&cluster), partitions.as_ref().filter(|_| per != Scope::Partition)];
        groups.usage.handovers.retain(|&(ended, next)| {
            jobs[ended].run.end.since(jobs[next].run.eligible) >= SHORTEST_WAIT
                && pools.iter().flatten().all(|pool| pool.had_room(&timeline, (ended, next)))
        });
        for resource in Capped::ALL {
            all.extend(candidates(&groups, &timeline, resource, per, within));
        }
    }
    choose(all, jobs)
}

/// The highest peak as a limit for all groups if several reach it, and each other group's peak as its own limit.
fn candidates(
    Grouping { names, group_of, usage }: &Grouping<'_>,
    timeline: &Timeline,
    resource: Capped,
    per: Scope,
    within: Option<Scope>,
) -> Vec<Candidate> {
    let index = resource as usize;
    // The highest peak in each QOS or partition, the first group that has it, and whether another one does too.
    let mut highest: BTreeMap<&str, (u64, usize, bool)> = BTreeMap::new();
    for (group, ((outer, _), peak)) in names.iter().zip(&usage.peaks).enumerate() {
        let top = highest.entry(outer).or_default();
        if peak[index] > top.0 {
            *top = (peak[index], group, false);
        } else if peak[index] == top.0 {
            top.2 = true;
        }
    }
    // The first group with a shared limit collects the evidence for all of them.
    let shared = |group: usize| {
        let (peak, first, is_shared) = highest[names[group].0];
        (is_shared && usage.peaks[group][index] == peak).then_some(first)
    };
    let mut evidence = vec![(0, Vec::new()); names.len()];
    for &(ended, next) in &usage.handovers {
        let (group, asked) = (group_of[next], timeline.requests[next][index]);
        let (handovers, delayed) = &mut evidence[shared(group).unwrap_or(group)];
        *handovers += 1;
        if asked > 0 && usage.before_end[ended][index] + asked > usage.peaks[group][index] {
            delayed.push(next);
        }
    }
    let candidate = |(group, (handovers, delayed)): (usize, (usize, Vec<usize>))| {
        let ((outer, own), is_shared) = (names[group], shared(group).is_some());
        // Without a limit, handovers happen at any level, and only a few of them at the peak.
        let is_likely = delayed.len() >= MIN_DELAYED && 3 * delayed.len() >= handovers;
        // A site can't limit one user within a QOS, or jobs that have no name.
        let is_expressible = !own.is_empty() && (within.is_none() || is_shared && !outer.is_empty());
        (is_likely && is_expressible).then(|| {
            let (name, within) =
                ((!is_shared).then(|| own.into()), within.map(|scope| (scope, outer.into())));
            let max = usage.peaks[group][index];
            (Ceiling { resource, max, per, name, within, delayed_jobs: delayed.len() }, delayed)
        })
    };
    evidence.into_iter().enumerate().filter_map(candidate).collect()
}

/// One limit causes other peaks too, such as that of the CPUs that go with the GPUs. So each job supports only one ceiling.
fn choose(mut candidates: Vec<Candidate>, jobs: &[PastJob]) -> Vec<Ceiling> {
    let wait = |job: &PastJob| job.run.start.since(job.run.eligible).as_secs_f64();
    let min_wait = MIN_WAIT_SHARE * jobs.iter().map(wait).sum::<f64>();
    let (mut chosen, mut is_explained) = (Vec::new(), vec![false; jobs.len()]);
    loop {
        candidates.retain_mut(|(_, delayed)| {
            delayed.retain(|job| !is_explained[*job]);
            delayed.len() >= MIN_DELAYED
                && delayed.iter().map(|job| wait(&jobs[*job])).sum::<f64>() >= min_wait
        });
        let best = candidates.iter().rev().max_by_key(|(_, delayed)| delayed.len());
        let Some((ceiling, delayed)) = best else { return chosen };
        delayed.iter().for_each(|job| is_explained[*job] = true);
        let ceiling = ceiling.clone();
        if ceiling.name.is_none() && ceiling.within.is_none() {
            // A group that peaks just below a limit for everyone has no limit of its own.
            let close = ceiling.max - ceiling.max / 10..=ceiling.max;
            candidates.retain(|(other, _)| other.resource != ceiling.resource || !close.contains(&other.max));
        }
        chosen.push(ceiling);
    }
}
