//! The waits of two sides on the same jobs, and which jobs pay for the difference.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_actions::words::grouped;
use switchyard_engine::trial::Trial;
use switchyard_engine::verdict::{Pair, Verdict};
use switchyard_model::{CollectTree, Job, JobId, SharedSort, SimDuration, SimTime};
use switchyard_runs::recorded;
use switchyard_runs::replay::Replayed;

/// A job only counts as waiting longer if the difference is more than this.
const NOTICEABLE_SECS: f64 = 60.0;
/// The most GPUs or CPUs that a small job has, unless that would put all jobs in one class.
const SMALL: u32 = 8;
/// Both sides have to simulate their whole past, so the search for the peak stops this long after the first submission.
const LATEST_PEAK: SimDuration = SimDuration::from_secs(6 * 3_600);

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Waits {
    /// Each side's mean wait.
    pub secs: [f64; 2],
    /// Whether both sides ran on equal terms.
    pub is_comparable: bool,
    /// The small jobs and the large ones, if there are any.
    pub sizes: Vec<SizeWaits>,
    /// Which of those gain and which pay.
    pub fact: String,
    /// When the two queues differ most in the first hours of the first workload, unless they never differ.
    pub peak: Option<SimTime>,
    /// Each side's utilization in percent.
    pub utilization: [f64; 2],
    /// What the utilization counts: "GPU" or "CPU".
    pub unit: String,
}

/// The jobs of one size that started on both sides.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct SizeWaits {
    pub name: String,
    pub jobs: u64,
    /// How many of them start at another time on the right, and how many wait over a minute longer there.
    pub moved: u64,
    pub longer: u64,
    pub secs: [f64; 2],
}

/// What makes a job large.
#[derive(Clone, Copy, Debug)]
pub(super) struct SizeRule {
    counts_gpus: bool,
    most_small: u32,
}

/// A job that started.
#[derive(Clone, Copy, Debug)]
pub(super) struct JobWait {
    is_large: bool,
    submit: SimTime,
    wait: SimDuration,
}

pub(super) type JobWaits = BTreeMap<JobId, JobWait>;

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
            let (is_large, wait) = (self.size(job) > self.most_small, *waits.get(&job.spec.id)?);
            Some((job.spec.id, JobWait { is_large, submit: job.spec.submit, wait }))
        };
        jobs.iter().filter_map(entry).collect_tree()
    }

    /// The small and the large jobs in these replays of the left and the right side.
    fn sizes(self, [left, right]: [&[JobWaits]; 2]) -> Vec<SizeWaits> {
        let mut sizes = ["Small jobs", "Large jobs"]
            .map(|name| SizeWaits { name: name.to_owned(), ..SizeWaits::default() });
        for (left, right) in left.iter().zip(right) {
            for (job, own) in left {
                let Some(other) = right.get(job) else { continue };
                let [before, after] = [own, other].map(|job| job.wait.as_secs_f64());
                let size = &mut sizes[usize::from(own.is_large)];
                size.jobs += 1;
                size.moved += u64::from(own.wait != other.wait);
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
            fact: match wait.verdict {
                Verdict::NotComparable(mismatch) => format!("No verdict, because {}.", mismatch.reason()),
                _ => who_pays(&sizes),
            },
            peak: jobs[0].first().zip(jobs[1].first()).and_then(|(left, right)| peak(left, right)),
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

/// Which size of job gains most, and how many jobs pay for that.
pub(super) fn who_pays(sizes: &[SizeWaits]) -> String {
    if sizes.iter().all(|size| size.moved == 0) {
        return "No job starts at a different time.".to_owned();
    }
    let gain = |size: &SizeWaits| size.secs[0] - size.secs[1];
    // If the mean wait gets longer, a gain would be the wrong thing to lead with.
    let is_gain = sizes.iter().map(|size| size.jobs as f64 * gain(size)).sum::<f64>() > 0.0;
    let winners = sizes.iter().max_by(|one, other| gain(one).total_cmp(&gain(other)));
    let winners =
        winners.filter(|_| sizes.len() > 1 && is_gain).map(|size| format!("{} gain most. ", size.name));
    let share = |size: &SizeWaits| size.longer as f64 / size.jobs as f64;
    let losers = sizes.iter().filter(|size| size.longer > 0 && (is_gain || gain(size) <= 0.0));
    let losers = losers.max_by(|one, other| share(one).total_cmp(&share(other)));
    let losers = losers.or_else(|| sizes.iter().find(|size| size.longer > 0));
    let losers = losers.map_or("No job waits over a minute longer.".to_owned(), |size| {
        let name = if sizes.len() > 1 { size.name.to_lowercase() } else { "jobs".to_owned() };
        format!(
            "{} of {} {name} {} longer.",
            grouped(size.longer),
            grouped(size.jobs),
            if size.longer == 1 { "waits" } else { "wait" }
        )
    });
    winners.unwrap_or_default() + &losers
}

/// The middle of the first period in which the two queues differ by the most jobs.
fn peak(left: &JobWaits, right: &JobWaits) -> Option<SimTime> {
    let until = left.values().map(|job| job.submit).min()? + LATEST_PEAK;
    let mut steps = Vec::new();
    for (jobs, sign) in [(left, 1), (right, -1)] {
        for job in jobs.values().filter(|job| job.submit < until) {
            steps.extend([(job.submit, sign), ((job.submit + job.wait).min(until), -sign)]);
        }
    }
    steps.shared_sort();
    let (mut difference, mut best) = (0_i64, (0, None));
    for [(from, step), (to, _)] in steps.array_windows() {
        difference += step;
        if from < to && difference.abs() > best.0 {
            best =
                (difference.abs(), Some(*from + SimDuration::from_micros(to.since(*from).as_micros() / 2)));
        }
    }
    best.1
}
