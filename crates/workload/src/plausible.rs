//! Warns about times and amounts that are impossible in the unit that they were read in.

use switchyard_model::{Job, Oracle};

use crate::Format;
use crate::report::{Report, jobs};
use crate::sheet::number::is_whole;
use crate::workload::Workload;

const DAY: f64 = 86_400.0;
/// One year in seconds, which is also the time limit that stands for `UNLIMITED`.
const YEAR: f64 = 365.0 * DAY;
/// A common maximum time limit, in hours.
const WEEK_HOURS: f64 = 168.0;
/// The longest public traces cover about ten years.
const SPAN_MAX: f64 = 25.0 * YEAR;
/// 8 TiB. Few nodes have more, but any request of over 8 GiB does if its KiB are taken for MiB.
const MEMORY_MAX_MIB: u64 = 8 << 20;

pub(crate) fn check(workload: &Workload, report: &mut Report) {
    let remedy = |examples: &str| match report.format {
        Some(Format::Csv) => format!("If the column has another unit, add it to the name, as in {examples}."),
        _ => "Check the units in the file.".to_owned(),
    };
    let all = &workload.jobs;
    let mut warnings = Vec::new();
    let mut warn = |least: usize, is_odd: &dyn Fn(usize, &Job) -> bool, what: &str, examples: &str| {
        let mut odd = all.iter().enumerate().filter(|(index, job)| is_odd(*index, job));
        let Some((_, first)) = odd.next() else { return };
        let count = 1 + odd.count();
        if count >= least {
            let (count, id) = (jobs(count as u64), first.spec.id);
            warnings.push(format!("Warning: {count} {what} (first: job {id}). {}", remedy(examples)));
        }
    };
    let most = all.len() / 2 + 1;
    let runtime = |job: &Job| Oracle::new().runtime(&job.truth).as_secs_f64();
    let longest = all.iter().map(runtime).fold(0.0, f64::max);
    if longest > YEAR {
        let what = format!("ran for over a year, and up to {:.1} years", longest / YEAR);
        warn(1, &|_, job| runtime(job) > YEAR, &what, "runtime_ms, runtime_us or runtime_ns");
    } else if report.format == Some(Format::Csv) {
        // A few long training runs are plausible, unless their lengths are all thousands of seconds.
        let are_thousands = all.iter().all(|job| is_whole(runtime(job) / 1000.0));
        let least = if are_thousands && all.len() > 1 { 1 } else { most.max(3) };
        warn(least, &|_, job| runtime(job) > 14.0 * DAY, "ran for over two weeks", "runtime_ms");
    }
    let has_huge_limit = |index, job: &Job| {
        let limit = job.spec.limit.as_secs_f64();
        let is_given = !workload.recorded(index).limit_assumed && job.spec.limit != crate::sacct::UNLIMITED;
        is_given && (limit > 2.0 * YEAR || limit > 31.0 * DAY && limit >= 1000.0 * runtime(job))
    };
    if report.format != Some(Format::Sacct) {
        warn(most, &has_huge_limit, "had a time limit of months or years", "limit_ms, limit_us or limit_ns");
    }
    let waited_long =
        |index, _: &Job| workload.recorded(index).wait.is_some_and(|wait| wait.as_secs_f64() > 2.0 * YEAR);
    warn(1, &waited_long, "waited for over two years", "wait_ms or start_ms");
    let is_late = |_, job: &Job| job.spec.submit.as_secs_f64() > SPAN_MAX;
    warn(1, &is_late, "arrived over 25 years after the first job", "submit_ms, submit_us or submit_ns");
    let has_huge_memory = |_, job: &Job| job.spec.shape.parts().1.memory_mib > MEMORY_MAX_MIB;
    warn(most, &has_huge_memory, "requested over 8 TiB of memory per node or task", "mem_kb or mem_bytes");
    report.notes.append(&mut warnings);
}

/// Warns about a table whose runtimes look like hours or days. `has_dates` means that it records real jobs.
pub(crate) fn check_short_runtimes(workload: &Workload, has_dates: bool, report: &mut Report) {
    let all = &workload.jobs;
    let runtime = |job: &Job| Oracle::new().runtime(&job.truth).as_secs_f64();
    let longest = all.iter().map(runtime).fold(0.0, f64::max);
    let is_long_trace = has_dates || all.last().is_some_and(|job| job.spec.submit.as_secs_f64() > 7200.0);
    // Schedulers record whole seconds, so 36.5 is more likely hours.
    let has_fractions = has_dates && all.iter().any(|job| !is_whole(runtime(job)));
    if longest >= if has_fractions { WEEK_HOURS } else { 32.0 } {
        return;
    }
    let mut short = all.iter().filter(|job| runtime(job) > 0.0 && (runtime(job) < 1.0 || is_long_trace));
    let Some(first) = short.next() else { return };
    let count = 1 + short.count();
    if count > all.len() / 2 {
        report.notes.push(format!(
            "Warning: {} ran for only seconds or less (first: job {}). If the column has another unit, add it to the \
             name, as in runtime_h or runtime_days.",
            jobs(count as u64),
            first.spec.id
        ));
    }
}
