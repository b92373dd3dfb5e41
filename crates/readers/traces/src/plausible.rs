//! Finds times and amounts that are implausible in the unit that they were read in.

use switchyard_format::is_whole;
use switchyard_model::{Job, Oracle};
use switchyard_workload::report::jobs;
use switchyard_workload::{Format, Report, Workload};

const DAY: f64 = 86_400.0;
/// One year in seconds, which is also the time limit that stands for `UNLIMITED`.
const YEAR: f64 = 365.0 * DAY;
/// A common maximum time limit, in hours.
const WEEK_HOURS: f64 = 168.0;
/// The longest public traces cover about ten years.
const SPAN_MAX: f64 = 25.0 * YEAR;
/// 8 TiB. Few nodes have more, but any request of over 8 GiB does if its KiB are taken for MiB.
const MEMORY_MAX_MIB: u64 = 8 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quantity {
    Submit,
    Runtime,
    Limit,
    Wait,
    Memory,
}

/// A sign that a quantity is in another unit.
pub(crate) struct Oddity {
    pub(crate) quantity: Quantity,
    /// A clause such as `3 jobs ran for over a year (first: job 7)`.
    pub(crate) finding: String,
    /// The unit that was assumed, and the likeliest other one.
    pub(crate) units: [&'static str; 2],
}

fn runtime(job: &Job) -> f64 {
    Oracle::new().runtime(&job.truth).as_secs_f64()
}

/// A clause about the jobs that are odd, if there are at least `least` of them.
fn finding(all: &[Job], least: usize, what: &str, is_odd: &dyn Fn(usize, &Job) -> bool) -> Option<String> {
    let mut odd = all.iter().enumerate().filter(|(index, job)| is_odd(*index, job));
    let (_, first) = odd.next()?;
    let count = 1 + odd.count();
    (count >= least).then(|| format!("{} {what} (first: job {})", jobs(count as u64), first.spec.id))
}

/// The values that no real cluster has.
pub(crate) fn impossible(workload: &Workload) -> Vec<Oddity> {
    let all = &workload.jobs;
    let most = all.len() / 2 + 1;
    let has_huge_limit = |index, job: &Job| {
        let limit = job.spec.limit.as_secs_f64();
        let is_given = !workload.recorded(index).limit_assumed && job.spec.limit != crate::sacct::UNLIMITED;
        is_given && (limit > 2.0 * YEAR || limit > 31.0 * DAY && limit >= 1000.0 * runtime(job))
    };
    let waited_long =
        |index, _: &Job| workload.recorded(index).wait.is_some_and(|wait| wait.as_secs_f64() > 2.0 * YEAR);
    let is_late = |_, job: &Job| job.spec.submit.as_secs_f64() > SPAN_MAX;
    let has_huge_memory = |_, job: &Job| job.spec.shape.parts().1.memory_mib > MEMORY_MAX_MIB;
    let findings = [
        (Quantity::Runtime, finding(all, 1, "ran for over a year", &|_, job| runtime(job) > YEAR)),
        (Quantity::Limit, finding(all, most, "had a time limit of months or years", &has_huge_limit)),
        (Quantity::Wait, finding(all, 1, "waited for over two years", &waited_long)),
        (Quantity::Submit, finding(all, 1, "arrived over 25 years after the first job", &is_late)),
        (
            Quantity::Memory,
            finding(all, most, "requested over 8 TiB of memory per node or task", &has_huge_memory),
        ),
    ];
    let oddity = |(quantity, finding): (Quantity, Option<String>)| {
        let units = if quantity == Quantity::Memory { ["MiB", "KiB"] } else { ["s", "ms"] };
        Some(Oddity { quantity, finding: finding?, units })
    };
    findings.into_iter().filter_map(oddity).collect()
}

/// Runtimes that are possible in seconds, but just as likely in another unit. `has_dates` means that the jobs are real.
pub(crate) fn unlikely_runtimes(workload: &Workload, has_dates: bool) -> Option<Oddity> {
    let all = &workload.jobs;
    let (most, longest) = (all.len() / 2 + 1, all.iter().map(runtime).fold(0.0, f64::max));
    let span = all.last()?.spec.submit.as_secs_f64();
    // Schedulers record whole seconds, so 36.5 is more likely hours.
    let has_fractions = has_dates && all.iter().any(|job| !is_whole(runtime(job)));
    let (finding, other) =
        if longest < if has_fractions || has_dates && span > DAY { WEEK_HOURS } else { 32.0 } {
            // In a short exercise, all columns share their unit, so the results hold in it.
            let is_short = |_, job: &Job| {
                runtime(job) > 0.0 && (has_dates || span > 7_200.0 || runtime(job) < 1.0 && span > 600.0)
            };
            (finding(all, most, "ran for only seconds", &is_short), "h")
        } else {
            // A few long training runs are plausible, unless their lengths are all thousands of seconds.
            let are_thousands = all.len() > 1 && all.iter().all(|job| is_whole(runtime(job) / 1000.0));
            let least = if are_thousands { 1 } else { most.max(3) };
            (finding(all, least, "ran for over two weeks", &|_, job| runtime(job) > 14.0 * DAY), "ms")
        };
    Some(Oddity { quantity: Quantity::Runtime, finding: finding?, units: ["s", other] })
}

/// Warns about impossible values whose unit the format or the column's name states.
pub(crate) fn warn(workload: &Workload, report: &mut Report) {
    let mut oddities = impossible(workload);
    // Slurm really accepts any limit.
    oddities.retain(|oddity| oddity.quantity != Quantity::Limit || report.format != Some(Format::Sacct));
    report
        .notes
        .extend(oddities.iter().map(|oddity| format!("Warning: {}. Check the file.", oddity.finding)));
}
