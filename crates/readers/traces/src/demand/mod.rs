//! Reads the demand of an inference service from a table, a monitoring export or a request log.
//!
//! ```
//! use switchyard_model::Service;
//! use switchyard_traces::demand::Demand;
//!
//! let csv = "Time,chat-0,chat-1\n2026-03-10 00:00,50 req/s,50 req/s\n2026-03-10 12:00,1.2K req/s,800 req/s\n";
//! let mut chat: Service = "chat:gpus=8,peak=20".parse()?;
//! Demand::read("grafana.csv", csv)?.apply_to(&mut chat)?;
//! assert_eq!(chat.demand.to_string(), "0s:100/12h:2000");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # How a file is read
//!
//! - **A column named `replicas`:** Model replicas. All other values need `capacity`, in the file's unit, or
//!   `peak`.
//! - **Times such as `07:30`, `90min`, dates or Unix times, in any order:** Those times. Other numbers are seconds,
//!   unless the column's name has a unit, as in `hour` or `time (ms)`.
//! - **Cells such as `1.2K req/s`:** 1,200 requests per second.
//! - **A column or a block of rows for each pod, model or region:** Their sum. A series counts as zero while it has
//!   no samples.
//! - **Several metrics, such as requests and latency:** The one that names requests or a total. If that is unclear,
//!   rename one to `requests`.
//! - **A table for a forecasting model, such as `ds,y,is_holiday`:** The target. Flags, lags and other features are left out.
//! - **A counter, such as `requests_total`:** Its increase per second.
//! - **The rate of a histogram's `_count`:** Requests, whatever the histogram measures.
//! - **A series for each finish reason, such as `stop`, `length` and `abort`:** Their sum.
//! - **Times in a column with an unusual name:** The column of numbers that is named after an arrival, or else the
//!   first that keeps rising. A note names it.
//! - **Empty cells or missing rows:** The previous value. CloudWatch leaves out periods without requests, so its
//!   counts are zero there, and outside the export.
//! - **The last 24 hours, or other whole days that don't start at midnight:** That many days.
//! - **One row per request, or an access log in the Common Log Format:** Requests per second, counted every 1 to 60
//!   minutes, and zero outside the log.
//! - **JSON from a [Prometheus](https://prometheus.io) range query,
//!   [CloudWatch](https://aws.amazon.com/cloudwatch/) or [Datadog](https://www.datadoghq.com):** The series in it.

mod amount;
mod curve;
mod exports;
mod header;
mod names;
mod related;
mod request_log;
mod rows;
mod series;

use std::sync::Arc;

use header::Header;
use rows::Table;
use serde::{Deserialize, Serialize};
use switchyard_model::{DemandCurve, LocalClock, Service, SharedSort, SimDuration, SimTime};
use switchyard_text::Source;

use crate::TableError;

/// A time in microseconds, with the demand from then on.
type Sample = (u64, f64);

const SECOND: u64 = 1_000_000;
const MINUTE: u64 = 60 * SECOND;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;
const REPLICAS: &str = "replicas";
const PER_SECOND: &str = "requests per second";

/// The demand in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demand {
    /// The points of the demand curve, with values in thousandths of `unit`.
    points: Vec<(SimDuration, u64)>,
    date: Option<SimTime>,
    /// What the values count, in the plural.
    unit: String,
    notes: Vec<String>,
}

impl Demand {
    /// Reads a file's text. `name` is the file name used in messages.
    ///
    /// # Errors
    /// When the file has no times or no demand, or a cell is invalid. The message says how to fix the file.
    pub fn read(name: &str, text: &str) -> Result<Demand, TableError> {
        let mut source = Source::of_text(name, text)?.non_empty()?;
        let Some(format) = exports::Format::of(source.head()) else {
            return Demand::of_table(&mut source, false);
        };
        let csv = format.to_csv(text)?;
        let is_from_cloudwatch =
            matches!(format, exports::Format::CloudWatchStatistics | exports::Format::CloudWatchData);
        Demand::of_table(&mut Source::of_text(name, csv)?, is_from_cloudwatch)
    }

    /// Whether a file that begins like this is meant as demand, and not as jobs.
    pub(crate) fn recognizes(head: &str) -> bool {
        exports::Format::of(head).is_some() || Header::find(head).is_ok_and(|header| header.names_demand())
    }

    fn of_table(source: &mut Source<'_>, is_from_cloudwatch: bool) -> Result<Demand, TableError> {
        let header = Header::find(source.head())?;
        let (mut table, mut notes) = Table::read(source, &header)?;
        // The curve follows the file's own clock, and its date says when that clock showed midnight.
        let utc_offset = header.utc_offset();
        table.times.iter_mut().for_each(|at| *at = at.saturating_add_signed(utc_offset));
        curve::check_times(&table.times, &header, &mut notes)?;
        let (samples, unit) = if table.is_request_log() {
            let (samples, is_whole_days) = request_log::rates(table.times, &mut notes);
            (if is_whole_days { curve::wrapped(samples, &mut notes) } else { samples }, PER_SECOND.to_owned())
        } else {
            let (samples, unit) = series::total(&table, is_from_cloudwatch, &mut notes)?;
            curve::note_gaps(&samples, &mut notes);
            (curve::wrapped(samples, &mut notes), unit)
        };
        let (points, midnight) = curve::points(&samples)?;
        let date = midnight.map(|midnight| SimTime::from_micros(midnight.saturating_add_signed(-utc_offset)));
        Ok(Demand { points, date, unit, notes })
    }

    /// Whether the values are model replicas. Otherwise, a service needs `capacity` or `peak` to use them.
    pub fn counts_replicas(&self) -> bool {
        self.unit == REPLICAS
    }

    /// Every guess that was made, and what was skipped.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Gives a service this demand, and returns a sentence with its period and its peak.
    ///
    /// # Errors
    /// When the values aren't replicas, and the service has neither `capacity` nor `peak`.
    pub fn apply_to(&self, service: &mut Service) -> Result<String, TableError> {
        let (at, highest) =
            self.points.iter().rev().max_by_key(|(_, amount)| *amount).copied().unwrap_or_default();
        let peak = format!("{} {}", highest as f64 / 1_000.0, self.unit);
        if !self.counts_replicas() && service.capacity.is_none() && service.peak.is_none() {
            return Err(TableError::Invalid(format!(
                "the file peaks at {peak}, so the service needs capacity=N (the {} that one replica serves) or peak=N (the \
                 replicas that the peak needs)",
                self.unit
            )));
        }
        (service.demand, service.date) = (DemandCurve::Points(Arc::from(&self.points[..])), self.date);
        let (day, at) = (at.as_micros() / DAY + 1, SimTime::ZERO + at);
        let time = LocalClock::new(0, 0).short(at, at);
        let (period, when) = match service.period().as_micros() / DAY {
            1 => ("day".to_owned(), time),
            days => (format!("{days} days"), format!("{time} on day {day}")),
        };
        let needed = match ((100.0 * service.peak_replicas()).round() / 100.0).to_string() {
            _ if service.capacity.is_none() && service.peak.is_none() => String::new(),
            count if count == "1" => ", which needs 1 replica".to_owned(),
            count => format!(", which needs {count} replicas"),
        };
        Ok(format!("The demand repeats every {period}. It peaks at {when} with {peak}{needed}."))
    }
}

/// Converts microseconds to a duration.
fn length(micros: u64) -> SimDuration {
    SimDuration::from_micros(micros)
}

/// The time between most of these times, which are in ascending order, if they were sampled at a fixed rate.
fn regular_step(times: impl Iterator<Item = u64>) -> Option<u64> {
    let times: Vec<u64> = times.collect();
    usual_step(times.array_windows().map(|[from, to]| to - from).collect())
}

fn usual_step(mut steps: Vec<u64>) -> Option<u64> {
    steps.retain(|step| *step > 0);
    steps.shared_sort();
    let median = *steps.get(steps.len().checked_sub(2)?.div_ceil(2))?;
    let regular = steps.iter().filter(|step| step.abs_diff(median) <= median / 20).count();
    (3 * regular >= 2 * steps.len()).then_some(median)
}
