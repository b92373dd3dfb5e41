//! The waits of two sides on the same jobs, and which jobs pay for the difference.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_engine::recorded;
use switchyard_engine::replay::Replayed;
use switchyard_engine::trial::Trial;
use switchyard_engine::verdict::Pair;
use switchyard_model::{CollectTree, Job, JobId, SharedSort};

use switchyard_actions::words::counted;

/// A job only counts as waiting longer if the difference is more than this.
const NOTICEABLE_SECS: f64 = 60.0;
/// The most GPUs or CPUs that a small job has, unless that would put all jobs in one class.
const SMALL: u32 = 8;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Waits {
    /// Each side's mean wait.
    pub secs: [f64; 2],
    /// Whether both sides ran on equal terms.
    pub is_comparable: bool,
    /// The small jobs and the large ones, if there are any.
    pub sizes: Vec<SizeWaits>,
    /// Which of those gain and which pay, as a title.
    pub who_pays: String,
    /// Each side's utilization in percent.
    pub utilization: [f64; 2],
    /// What the utilization counts: "GPU" or "CPU".
    pub unit: String,
}

/// The jobs of one size that started on both sides.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct SizeWaits {
    pub name: String,
    /// Such as "Over 8 GPUs".
    pub range: String,
    pub jobs: u64,
    /// How many of them wait over a minute longer on the right.
    pub longer: u64,
    pub secs: [f64; 2],
}

impl SizeWaits {
    /// Whether enough of these jobs wait longer to point that out.
    pub const fn pays(&self) -> bool {
        10 * self.longer >= self.jobs
    }
}

/// What makes a job large.
#[derive(Clone, Copy, Debug)]
pub(super) struct SizeRule {
    counts_gpus: bool,
    most_small: u32,
}

/// Each job that started, with whether it is large and its wait in seconds.
pub(super) type JobWaits = BTreeMap<JobId, (bool, f64)>;

/// Where to divide jobs of these sizes, so that neither class is empty unless all sizes are equal.
pub(super) fn largest_small_size(mut sizes: Vec<u32>) -> u32 {
    sizes.shared_sort();
    let (Some(&least), Some(&most)) = (sizes.first(), sizes.last()) else { return SMALL };
    if (least..most).contains(&SMALL) {
        return SMALL;
    }
    // The median is the largest size if most jobs have that size.
    sizes[..sizes.len().div_ceil(2)].iter().copied().rfind(|&size| size < most).unwrap_or(most)
}

impl SizeRule {
    pub(super) fn of(jobs: &[Job]) -> SizeRule {
        let with_gpus = jobs.iter().filter(|job| job.spec.shape.total().gpus > 0).count();
        let mut rule = SizeRule { counts_gpus: 2 * with_gpus >= jobs.len(), most_small: SMALL };
        rule.most_small = largest_small_size(jobs.iter().map(|job| rule.size(job)).collect());
        rule
    }

    fn size(self, job: &Job) -> u32 {
        let total = job.spec.shape.total();
        if self.counts_gpus { total.gpus } else { total.cpus }
    }

    const fn unit(self) -> &'static str {
        if self.counts_gpus { "GPU" } else { "CPU" }
    }

    pub(super) fn waits(self, jobs: &[Job], replayed: &Replayed) -> JobWaits {
        let waits: BTreeMap<_, _> = recorded::Waits::of(replayed).jobs.into_iter().collect_tree();
        let entry = |job: &Job| {
            Some((job.spec.id, (self.size(job) > self.most_small, waits.get(&job.spec.id)?.as_secs_f64())))
        };
        jobs.iter().filter_map(entry).collect_tree()
    }

    /// The small and the large jobs in these replays of the left and the right side.
    fn sizes(self, [left, right]: [&[JobWaits]; 2]) -> Vec<SizeWaits> {
        let limit = counted(self.most_small.into(), self.unit());
        let mut sizes = [("Small jobs", "Up to"), ("Large jobs", "Over")].map(|(name, bound)| SizeWaits {
            name: name.to_owned(),
            range: format!("{bound} {limit}"),
            ..SizeWaits::default()
        });
        for (left, right) in left.iter().zip(right) {
            for (job, &(is_large, before)) in left {
                let Some(&(_, after)) = right.get(job) else { continue };
                let size = &mut sizes[usize::from(is_large)];
                size.jobs += 1;
                size.longer += u64::from(after > before + NOTICEABLE_SECS);
                size.secs = [size.secs[0] + before, size.secs[1] + after];
            }
        }
        let averaged =
            |size: SizeWaits| SizeWaits { secs: size.secs.map(|sum| sum / size.jobs as f64), ..size };
        sizes.into_iter().filter(|size| size.jobs > 0).map(averaged).collect()
    }
}

impl Waits {
    /// `wait` is the engine's comparison of the `trials`.
    pub(super) fn of(
        wait: &Pair<'_>,
        trials: [&[Trial]; 2],
        jobs: [&[JobWaits]; 2],
        rule: SizeRule,
    ) -> Waits {
        let share =
            |trial: &Trial| if rule.counts_gpus { trial.allocated.gpus } else { Some(trial.allocated.cpus) };
        let utilization =
            trials.map(|trials| 100.0 * switchyard_engine::headline::mean(trials, &share).unwrap_or(0.0));
        let sizes = rule.sizes(jobs);
        let is_comparable = wait.verdict.is_comparable();
        Waits {
            secs: wait.means,
            is_comparable,
            who_pays: if is_comparable {
                who_pays(&sizes)
            } else {
                "These results can't be compared".to_owned()
            },
            sizes,
            utilization,
            unit: rule.unit().to_owned(),
        }
    }

    pub fn utilization_sentence(&self) -> String {
        match self.utilization.map(|percent| format!("{percent:.1}%")) {
            [before, after] if before == after => format!("{} utilization stays at {after}.", self.unit),
            [before, after] => format!("{} utilization goes from {before} to {after}.", self.unit),
        }
    }

    /// The change from the left side to the right as a fraction, unless the two can't be compared that way.
    pub fn change(&self) -> Option<f64> {
        match self.secs {
            _ if !self.is_comparable => None,
            [left, right] if left > 0.0 => Some(right / left - 1.0),
            [_, right] => (right <= 0.0).then_some(0.0),
        }
    }
}

pub(super) fn who_pays(sizes: &[SizeWaits]) -> String {
    let gain = |size: &SizeWaits| size.secs[0] - size.secs[1];
    let [best, worst] = match sizes {
        [] => return "No job started on both sides".to_owned(),
        _ if sizes.iter().all(|size| size.longer == 0) => {
            return "No job waits over a minute longer".to_owned();
        }
        [small, large] if gain(small) >= gain(large) => [small, large],
        [small, large] => [large, small],
        _ => return "Some jobs wait longer".to_owned(),
    };
    let (winners, losers) = (&best.name, worst.name.to_lowercase());
    match [best, worst].map(gain) {
        [most, least] if most > 0.0 && least < 0.0 => format!("{winners} gain, and {losers} pay"),
        [_, least] if least < 0.0 => format!("Neither size gains, and {losers} pay most"),
        [most, _] if most <= 0.0 => "Some jobs wait longer".to_owned(),
        _ if worst.longer > 0 => format!("{winners} gain most, and some {losers} pay"),
        _ => format!("{winners} gain most, but some of them pay"),
    }
}
