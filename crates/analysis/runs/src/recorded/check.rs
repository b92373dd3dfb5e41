//! Recorded waits next to replayed ones: overall, over time and by job size.
//!
//! # The `recorded` object in JSON
//!
//! - **`mean_wait_s`, `replayed_mean_wait_s`:** The recorded mean wait, and the mean under `policy`.
//! - **`fit`, `headline`:** `good`, `partial` or `poor`, and a sentence on it.
//! - **`missing_input`:** `cluster_size`, `partition`, `outages`, `limits` or `scheduler`; `null` for a good fit.
//! - **`inferred_limits`:** The limits that the replay exceeds. Each has a `resource`, its `max`, what it is `per`,
//!   a `name` unless it applies to all, the QOS or partition that it is `within`, and its number of `delayed_jobs`.
//! - **`margin_s`:** The error to allow for in a predicted mean wait; `null` unless the fit is good.
//! - **`jobs`, `not_started`:** The jobs with a recorded wait, and how many of them didn't start in the replay.
//! - **`weekly_error`, `cluster_is_guess`:** The weekly error, and whether the cluster's size was guessed.
//! - **`is_sample`:** Whether Switchyard generated the trace, so that the fit says nothing about its accuracy.
//! - **`by_week`, `by_size`:** Rows with `label`, `jobs` and both means. A week also has `start_s`, counted from
//!   the first submission.
//! - **`calibration`:** `null` if it is off. If `used` is true, it has `stops`, `held_jobs`, `held_share`
//!   and `uncalibrated_mean_wait_s`. Otherwise, `reason` is `not_needed`, `worse` or `unsupported_policy`.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use switchyard_format::csv::quoted_line;
use switchyard_format::{counted, grouped};
use switchyard_model::{SimTime, calendar};

use super::calibration::{Calibration, Stop};
use super::ceilings::{self, Ceiling};
use super::history::{History, PastJob, Waits};

/// A mean wait matches the record if its relative error is no larger than this.
pub const TOLERANCE: f64 = 0.2;
/// Means that differ by less than this match in practice, whatever their ratio.
const NEGLIGIBLE_SECS: f64 = 60.0;
/// The relative errors of a mean wait that is within a factor of two.
const PARTIAL: RangeInclusive<f64> = -0.5..=1.0;
/// A replay that is this close needs no calibration.
const CLOSE: f64 = 0.05;
/// Even an exact replay may lack a rule that only matters after a change.
const MIN_MARGIN: f64 = 0.1;
const DAY_SECS: u64 = 86_400;
/// A trace with fewer weeks than this is also broken down by day.
const FEW_WEEKS: u64 = 4;

/// How well a replay matches the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fit {
    /// The mean wait is within 20%, the weekly means follow the record, queueing explains most of the wait, and no limit is
    /// known to be missing.
    Good,
    /// The mean wait is within a factor of two, or within a minute.
    Partial,
    Poor,
}

/// An input that a replay may lack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Missing {
    ClusterSize,
    /// A partition that jobs ran in.
    Partition,
    Outages,
    /// Limits, dependencies and holds, which keep a job pending next to idle nodes.
    Limits,
    /// The real scheduler's settings.
    Scheduler,
}

/// Whether calibration was used, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Calibrated {
    Off,
    /// The replay was already close, or the trace suggests no stops or holds.
    NotNeeded,
    /// One of the policies would ignore the calibration.
    Unsupported,
    Used {
        held_jobs: u64,
        /// The share of the replayed wait that the holds account for.
        held_share: f64,
        uncalibrated_s: f64,
    },
    /// The calibrated replay fit worse, with this mean wait, and wasn't used.
    Worse {
        mean_wait_s: f64,
    },
}

/// The mean waits of a group of jobs, in seconds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// The group's name, such as `Mar 10, 2025`, `Week 3` or `2–8 GPUs`.
    pub label: String,
    /// When a week or day begins, counted from the first submission. The first day is cut off there.
    pub from: SimTime,
    pub jobs: u64,
    pub recorded_s: f64,
    /// The mean wait over the jobs that started in the replay, if any did.
    pub replayed_s: Option<f64>,
}

/// A replay next to the record. Jobs count toward the week in which they were submitted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Check {
    pub policy: String,
    pub overall: Row,
    /// One row for each week that has jobs.
    pub weeks: Vec<Row>,
    /// One row per day. Empty unless the trace is shorter than four weeks.
    pub days: Vec<Row>,
    pub sizes: Vec<Row>,
    /// Whether the sizes count GPUs instead of CPUs.
    pub counts_gpus: bool,
    /// Jobs that ran on the real cluster but not in the replay.
    pub not_started: u64,
    pub fit: Fit,
    /// The likeliest missing input, unless the fit is good.
    pub missing: Option<Missing>,
    /// The partition that the most jobs name although the cluster lacks it.
    pub unknown_partition: Option<String>,
    /// The limits that the record suggests and the replay exceeds.
    pub ceilings: Vec<Ceiling>,
    pub calibrated: Calibrated,
    /// The inferred stops. The replay includes them only if calibration was [used](Calibrated::Used).
    pub stops: Vec<Stop>,
    /// How many reservations and recorded outages the replay was given.
    pub reservations: usize,
    /// Whether the cluster was guessed from the jobs.
    pub is_guess: bool,
    /// Whether the trace is a [sample](super::is_sample). Its numbers are computed as usual, but no sentence may rate them.
    pub is_sample: bool,
    /// The Unix time of the first submission, if the trace has dates.
    pub unix_start: Option<u64>,
    /// Whether the results next to this check are from slices of the trace. The check always covers the whole trace.
    #[serde(skip)]
    pub is_beside_slices: bool,
}

impl Row {
    /// The relative error of the replayed mean, if there is one: -0.25 if it is a quarter too short.
    pub fn error(&self) -> Option<f64> {
        let replayed = self.replayed_s?;
        if self.recorded_s > 0.0 {
            Some(replayed / self.recorded_s - 1.0)
        } else {
            (replayed <= 0.0).then_some(0.0)
        }
    }

    /// Whether the replayed mean is within the [`TOLERANCE`], or within a minute.
    pub fn matches(&self) -> bool {
        let allowed = (TOLERANCE * self.recorded_s).max(NEGLIGIBLE_SECS);
        self.replayed_s.is_some_and(|replayed| (replayed - self.recorded_s).abs() <= allowed)
    }

    /// By how much the total wait of these jobs is off.
    pub fn missed_secs(&self) -> f64 {
        (self.replayed_s.unwrap_or(0.0) - self.recorded_s).abs() * self.jobs as f64
    }

    fn of(label: String, from: SimTime, jobs: &[(&PastJob, Option<f64>)]) -> Row {
        let recorded: f64 =
            jobs.iter().map(|(job, _)| job.run.start.since(job.spec.submit).as_secs_f64()).sum();
        let replayed = || jobs.iter().filter_map(|(_, wait)| *wait);
        let started = replayed().count();
        Row {
            label,
            from,
            jobs: jobs.len() as u64,
            recorded_s: recorded / jobs.len().max(1) as f64,
            replayed_s: (started > 0).then(|| replayed().sum::<f64>() / started as f64),
        }
    }
}

impl Check {
    /// `calibrated` has the calibration that the replay used, and the mean wait without it.
    pub(super) fn of(history: &History, waits: &Waits, calibrated: Option<(&Calibration, f64)>) -> Check {
        let mut positions: Vec<(u64, usize)> = waits.jobs.iter().map(|(job, _)| job.0).zip(0..).collect();
        positions.sort();
        let wait_of = |job: &PastJob| {
            let &(id, position) =
                positions[..positions.partition_point(|(id, _)| *id <= job.spec.id.0)].last()?;
            (id == job.spec.id.0).then(|| waits.jobs[position].1.as_secs_f64())
        };
        let jobs: Vec<(&PastJob, Option<f64>)> = history.jobs.iter().map(|job| (job, wait_of(job))).collect();
        let overall = Row::of("All jobs".to_owned(), SimTime::ZERO, &jobs);
        let mut ceilings = ceilings::exceeded(&history.ceilings, &jobs);
        // A replay that is far off goes above the recorded peaks for other reasons.
        if overall.error().is_some_and(|error| PARTIAL.contains(&error)) {
            ceilings.extend(ceilings::revealed(&ceilings, &jobs));
        }
        // The samples were generated without limits.
        ceilings.retain(|_| !history.is_sample);
        let weeks = periods(&jobs, 7, history.unix_start);
        let is_short =
            weeks.last().is_some_and(|last| last.from < SimTime::from_secs((FEW_WEEKS - 1) * 7 * DAY_SECS));
        let replayed_secs: f64 = jobs.iter().filter_map(|(_, wait)| *wait).sum();
        let (sizes, counts_gpus) = sizes(&jobs);
        let mut check = Check {
            policy: waits.policy.to_string(),
            is_beside_slices: false,
            overall,
            weeks,
            days: if is_short { periods(&jobs, 1, history.unix_start) } else { Vec::new() },
            sizes,
            counts_gpus,
            not_started: jobs.iter().filter(|(_, wait)| wait.is_none()).count() as u64,
            fit: Fit::Poor,
            missing: None,
            unknown_partition: history.unknown_partition.as_deref().map(str::to_owned),
            ceilings,
            calibrated: calibrated.map_or(Calibrated::Off, |(calibration, uncalibrated_s)| {
                Calibrated::Used {
                    held_jobs: calibration.holds.len() as u64,
                    held_share: (calibration.held_secs() / replayed_secs.max(1.0)).min(1.0),
                    uncalibrated_s,
                }
            }),
            stops: calibrated.map_or(&history.inferred, |(calibration, _)| calibration).stops.clone(),
            reservations: history.reservations,
            is_guess: history.is_guess,
            is_sample: history.is_sample,
            unix_start: history.unix_start,
        };
        check.fit = check.judged();
        check.missing = (check.fit != Fit::Good).then(|| history.likeliest_missing(&check));
        check
    }

    fn judged(&self) -> Fit {
        let error = self.overall.error().unwrap_or(f64::INFINITY);
        let not_started = self.not_started as f64 / self.overall.jobs.max(1) as f64;
        if error.abs() <= TOLERANCE
            && self.weekly_error() <= 0.5
            && self.held_share() < 0.5
            && not_started <= 0.01
            && self.ceilings.is_empty()
        {
            Fit::Good
        } else if (PARTIAL.contains(&error) || self.overall.matches()) && not_started <= 0.1 {
            Fit::Partial
        } else {
            Fit::Poor
        }
    }

    /// The fit to tell the user about. A sample has none.
    pub fn rating(&self) -> Option<Fit> {
        (!self.is_sample).then_some(self.fit)
    }

    /// Whether the replay is too far from the real cluster for any verdict.
    pub fn rules_out_verdicts(&self) -> bool {
        self.rating() == Some(Fit::Poor)
    }

    /// The error to allow for in a predicted mean wait. Only a good fit has one.
    pub fn margin_secs(&self) -> Option<f64> {
        let share = MIN_MARGIN + self.overall.error()?.abs();
        (self.fit == Fit::Good).then_some((share * self.overall.recorded_s).max(NEGLIGIBLE_SECS))
    }

    /// The absolute errors of all weeks, as a share of the total recorded wait.
    pub fn weekly_error(&self) -> f64 {
        let recorded = self.overall.recorded_s.max(1.0) * self.overall.jobs.max(1) as f64;
        self.weeks.iter().map(Row::missed_secs).sum::<f64>() / recorded
    }

    /// The share of the replayed wait that comes from drawn holds. No what-if can change that part.
    pub const fn held_share(&self) -> f64 {
        if let Calibrated::Used { held_share, .. } = self.calibrated { held_share } else { 0.0 }
    }

    /// Whether the replay is so close to the record that calibration could only add noise.
    pub fn is_close(&self) -> bool {
        self.overall.error().is_some_and(|error| error.abs() <= CLOSE)
    }

    /// How far the replay is from the record, in level and in timing. Only its order means anything.
    pub(super) fn distance(&self) -> f64 {
        let (recorded, replayed) =
            (self.overall.recorded_s + 1.0, self.overall.replayed_s.unwrap_or(0.0) + 1.0);
        (replayed / recorded).max(recorded / replayed) + self.weekly_error()
    }

    /// The rows to chart, and the period that each covers: `day` for a short trace, or else `week`.
    pub fn timeline(&self) -> (&'static str, &[Row]) {
        if self.days.is_empty() { ("week", &self.weeks) } else { ("day", &self.days) }
    }

    /// How long before the first submission the [timeline](Self::timeline) begins.
    pub fn timeline_lead_secs(&self) -> u64 {
        lead_secs(if self.days.is_empty() { 7 } else { 1 }, self.unix_start)
    }

    /// The value of `recorded` in JSON results.
    pub fn json(&self) -> Value {
        let row = |row: &Row| json!({ "label": row.label, "jobs": row.jobs, "mean_wait_s": row.recorded_s, "replayed_mean_wait_s": row.replayed_s });
        let week = |week: &Row| {
            let mut value = row(week);
            value["start_s"] = week.from.as_secs_f64().into();
            value
        };
        let stop = |stop: &Stop| {
            json!({
                "start_s": stop.from.as_secs_f64(), "end_s": stop.until.as_secs_f64(),
                "share_in_use": stop.share_in_use, "pending_jobs": stop.pending_jobs,
            })
        };
        let calibration = match self.calibrated {
            Calibrated::Off => Value::Null,
            Calibrated::NotNeeded => json!({ "used": false, "reason": "not_needed" }),
            Calibrated::Unsupported => json!({ "used": false, "reason": "unsupported_policy" }),
            Calibrated::Worse { mean_wait_s } => {
                json!({ "used": false, "reason": "worse", "calibrated_mean_wait_s": mean_wait_s })
            }
            Calibrated::Used { held_jobs, held_share, uncalibrated_s } => json!({
                "used": true, "stops": self.stops.iter().map(stop).collect::<Value>(), "held_jobs": held_jobs,
                "held_share": held_share, "uncalibrated_mean_wait_s": uncalibrated_s,
            }),
        };
        json!({
            "mean_wait_s": self.overall.recorded_s,
            "replayed_mean_wait_s": self.overall.replayed_s,
            "fit": self.fit,
            "headline": self.headline(),
            "missing_input": self.missing,
            "inferred_limits": self.ceilings,
            "margin_s": self.margin_secs(),
            "policy": self.policy,
            "jobs": self.overall.jobs,
            "not_started": self.not_started,
            "weekly_error": self.weekly_error(),
            "cluster_is_guess": self.is_guess,
            "is_sample": self.is_sample,
            "by_week": self.weeks.iter().map(week).collect::<Value>(),
            "by_size": self.sizes.iter().map(row).collect::<Value>(),
            "calibration": calibration,
        })
    }

    /// Every row, with times in seconds.
    pub fn csv(&self) -> String {
        let mut csv = "group,label,jobs,recorded_mean_wait_s,replayed_mean_wait_s\n".to_owned();
        let groups = [
            ("all", std::slice::from_ref(&self.overall)),
            ("size", &self.sizes),
            ("week", &self.weeks),
            ("day", &self.days),
        ];
        for (group, rows) in groups {
            for Row { label, jobs, recorded_s, replayed_s, .. } in rows {
                let replayed = replayed_s.map(|secs| format!("{secs:.1}")).unwrap_or_default();
                csv += &format!("{group},{},{jobs},{recorded_s:.1},{replayed}\n", quoted_line([label]));
            }
        }
        csv
    }

    /// The date of a moment, as in `Mar 10, 2025`, or its day if the trace has no dates, as in `Day 12`.
    pub fn date(&self, at: SimTime) -> String {
        date(self.unix_start, at).unwrap_or_else(|| format!("Day {}", secs(at) / DAY_SECS + 1))
    }
}

const fn secs(at: SimTime) -> u64 {
    at.as_micros() / 1_000_000
}

fn date(unix_start: Option<u64>, at: SimTime) -> Option<String> {
    let days = (unix_start?.saturating_add(secs(at)) / DAY_SECS) as i64;
    let (year, _, day) = calendar::date_of(days);
    Some(format!("{} {day}, {year}", calendar::month_name_of(days)))
}

/// How long before the first submission its period begins. Days follow the calendar, and weeks begin with the trace.
fn lead_secs(days: u64, unix_start: Option<u64>) -> u64 {
    unix_start.filter(|_| days == 1).unwrap_or(0) % DAY_SECS
}

/// A row for each period of this many days in which jobs were submitted.
fn periods(jobs: &[(&PastJob, Option<f64>)], days: u64, unix_start: Option<u64>) -> Vec<Row> {
    let lead = lead_secs(days, unix_start);
    let index = |job: &PastJob| (lead + secs(job.spec.submit)) / (days * DAY_SECS);
    let rows = jobs.chunk_by(|(one, _), (other, _)| index(one) == index(other)).map(|jobs| {
        let index = index(jobs[0].0);
        let from = SimTime::from_secs((index * days * DAY_SECS).saturating_sub(lead));
        let number = || format!("{} {}", if days == 1 { "Day" } else { "Week" }, index + 1);
        Row::of(date(unix_start, from).unwrap_or_else(number), from, jobs)
    });
    rows.collect()
}

/// Sizes of 1, 2 to 8, 9 to 64 and so on. They count GPUs if most of the CPUs went to jobs with GPUs, and otherwise CPUs.
fn sizes(jobs: &[(&PastJob, Option<f64>)]) -> (Vec<Row>, bool) {
    let cpu_secs = |job: &PastJob| {
        f64::from(job.run.request.cpus.max(1)) * job.run.end.since(job.run.start).as_secs_f64()
    };
    let lead_of_gpu_jobs: f64 = jobs
        .iter()
        .map(|(job, _)| if job.run.request.gpus > 0 { cpu_secs(job) } else { -cpu_secs(job) })
        .sum();
    let by_gpus = lead_of_gpu_jobs > 0.0;
    let unit = if by_gpus { "GPU" } else { "CPU" };
    let size = |job: &PastJob| u64::from(if by_gpus { job.run.request.gpus } else { job.run.request.cpus });
    let largest = jobs.iter().map(|(job, _)| size(job)).max().unwrap_or(0);

    let (mut rows, mut least, mut most) = (Vec::new(), 0, 0);
    while least <= largest {
        let class: Vec<_> =
            jobs.iter().copied().filter(|(job, _)| (least..=most).contains(&size(job))).collect();
        let label = match most.min(largest) {
            0 => format!("No {unit}s"),
            most if most == least => counted(grouped(most), unit),
            most => format!("{}–{} {unit}s", grouped(least), grouped(most)),
        };
        rows.extend((!class.is_empty()).then(|| Row::of(label, SimTime::ZERO, &class)));
        (least, most) = (most + 1, (most * 8).max(1));
    }
    (rows, by_gpus)
}
