//! Compares a replay's usage with the recorded peaks.
//!
//! A limit that only binds while the cluster is busy leaves no evidence in the record alone. But a replay without it keeps
//! taking the same groups above their recorded peaks, whereas a replay that only orders jobs differently rarely does.

use switchyard_model::{JobSpec, SimDuration, SimTime};

use super::usage::{Grouping, Timeline};
use super::{Capped, Ceiling, Scope};
use crate::recorded::history::PastJob;

/// The groups of a scope must go above their peaks this many times in all, and this many times each on average.
const MIN_TOTAL: u64 = 12;
const MIN_MEAN: u64 = 2;
/// A group that exceeds its recorded peak this many times gets a ceiling.
const MIN_OWN: u64 = 4;

/// A job with its wait in the replay, if it started there.
type Replayed<'a> = (&'a PastJob, Option<f64>);

fn replayed_run<'a>(&(job, wait): &Replayed<'a>) -> Option<(&'a JobSpec, SimTime, SimTime)> {
    let start = job.spec.submit + SimDuration::from_secs_f64(wait?)?;
    let (runtime, limit) = (job.run.end.since(job.run.start), job.spec.limit);
    Some((&*job.spec, start, start + if limit.is_zero() { runtime } else { runtime.min(limit) }))
}

/// The ceilings that a replay with these waits goes above. Its inputs already explain the others.
pub(in crate::recorded) fn exceeded(ceilings: &[Ceiling], waits: &[Replayed<'_>]) -> Vec<Ceiling> {
    let is_exceeded = |ceiling: &&Ceiling| {
        let covered = waits.iter().filter(|(job, _)| ceiling.covers(&job.spec));
        let runs: Vec<_> = covered.filter_map(replayed_run).collect();
        let specs: Vec<_> = runs.iter().map(|run| run.0).collect();
        let peaks = Grouping::of(&specs, &Timeline::of(&runs), Some(ceiling.per), None).usage.peaks;
        peaks.iter().any(|peak| peak[ceiling.resource as usize] > ceiling.max)
    };
    ceilings.iter().filter(is_exceeded).cloned().collect()
}

/// One resource of all the groups in a scope.
struct Family<'a> {
    per: Scope,
    resource: Capped,
    /// Each group's name, its recorded peak, and how many times the replay goes above that.
    groups: Vec<(&'a str, u64, u64)>,
}

impl Family<'_> {
    fn total(&self) -> u64 {
        self.groups.iter().map(|(.., times)| times).sum()
    }

    fn mean(&self) -> f64 {
        self.total() as f64 / self.groups.len() as f64
    }

    fn includes(&self, ceiling: &Ceiling) -> bool {
        (ceiling.per, ceiling.resource) == (self.per, self.resource)
    }

    /// A limit for every group if several reach the highest peak, and otherwise one for each group that overshoots.
    fn ceilings(&self) -> Vec<Ceiling> {
        let ceiling = |name: Option<&str>, max, times: u64| Ceiling {
            resource: self.resource,
            max,
            per: self.per,
            name: name.map(Into::into),
            within: None,
            delayed_jobs: times as usize,
        };
        let highest = self.groups.iter().map(|(_, peak, _)| *peak).max().unwrap_or(0);
        let at_highest = || self.groups.iter().filter(|(_, peak, _)| *peak == highest);
        let shared: u64 = at_highest().map(|(.., times)| times).sum();
        if at_highest().count() > 1 && 2 * shared > self.total() {
            return vec![ceiling(None, highest, shared)];
        }
        let own = self.groups.iter().filter(|(name, _, times)| *times >= MIN_OWN && !name.is_empty());
        own.map(|&(name, peak, times)| ceiling(Some(name), peak, times)).collect()
    }
}

/// The ceilings that only the replay reveals, besides the `known` ones.
pub(in crate::recorded) fn revealed(known: &[Ceiling], waits: &[Replayed<'_>]) -> Vec<Ceiling> {
    let both = waits.iter().filter_map(|pair| {
        let job = pair.0;
        Some(((&*job.spec, job.run.start, job.run.end), replayed_run(pair)?))
    });
    let (recorded, replayed): (Vec<_>, Vec<_>) = both.unzip();
    let specs: Vec<_> = recorded.iter().map(|run| run.0).collect();
    let (recorded, replayed) = (Timeline::of(&recorded), Timeline::of(&replayed));
    let mut families = Vec::new();
    for per in [Scope::User, Scope::Account, Scope::Qos, Scope::Partition] {
        if !per.varies_among(&specs) {
            continue;
        }
        let Grouping { names, group_of, usage } = Grouping::of(&specs, &recorded, Some(per), None);
        let times = replayed.times_above(&group_of, &usage.peaks);
        families.extend(Capped::ALL.map(|resource| {
            let of = |group: usize| {
                (names[group].1, usage.peaks[group][resource as usize], times[group][resource as usize])
            };
            Family { per, resource, groups: (0..names.len()).map(of).collect() }
        }));
    }
    families.retain(|family| family.total() >= MIN_TOTAL.max(MIN_MEAN * family.groups.len() as u64));

    // One limit lowers other peaks too, so only the clearest family counts. A known one wins a tie.
    let is_known = |family: &Family<'_>| known.iter().any(|ceiling| family.includes(ceiling));
    let clearest = families
        .iter()
        .rev()
        .max_by(|one, other| one.mean().total_cmp(&other.mean()).then(is_known(one).cmp(&is_known(other))));
    let Some(family) = clearest else { return Vec::new() };
    let is_new = |ceiling: &Ceiling| {
        !known.iter().any(|old| family.includes(old) && (old.name.is_none() || old.name == ceiling.name))
    };
    family.ceilings().into_iter().filter(is_new).collect()
}
