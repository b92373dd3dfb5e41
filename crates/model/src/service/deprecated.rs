//! The reader behind the deprecated [`Service::read_demand`]. This crate can't depend on the table reader in
//! `switchyard-workload`.

use super::demand::{parse_offset, push_point};
use super::{DemandCurve, Service};
use crate::calendar::checked_days_to;
use crate::{SimDuration, slurm_time};

const TIME_COLUMNS: [&str; 5] = ["time", "time_s", "timestamp", "seconds", "date"];
const DAY_SECS: u64 = 86_400;
/// A number of seconds above this is a Unix time: it is more than 1,000 days, and before 1974.
const FIRST_UNIX_TIME: SimDuration = SimDuration::from_secs(100_000_000);

impl Service {
    /// Sets the demand from a CSV file with a `time` column and a `replicas` or `requests` column.
    ///
    /// # Errors
    /// Names the line that is invalid, or says that requests need `capacity` or `peak`.
    #[deprecated(note = "use `switchyard_workload::demand::Demand`, which reads many more tables")]
    pub fn read_demand(&mut self, csv: &str) -> Result<(), String> {
        let csv = csv.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let is_row = |(_, line): &(u32, &str)| {
            !line.trim_start().starts_with('#') && line.contains(|letter: char| letter.is_alphanumeric())
        };
        let (numbers, lines): (Vec<u32>, Vec<&str>) =
            (1..).zip(csv.split(['\n', '\r'])).filter(is_row).unzip();
        let (header_line, header) = numbers
            .first()
            .zip(lines.first())
            .ok_or("the file is empty; expected the header time,replicas")?;
        let separator = [',', ';', '\t'].into_iter().find(|separator| header.contains(*separator));
        let separator = separator.unwrap_or(',');
        let mut rows = numbers.iter().zip(records(&lines, separator));
        let header: Vec<_> = rows.next().iter().flat_map(|(_, names)| names).map(str::to_lowercase).collect();
        let column = |names: &[&str]| header.iter().position(|name| names.contains(&name.as_str()));
        let (replicas, requests) = (column(&["replicas"]), column(&["requests"]));
        let Some((time, amount)) = column(&TIME_COLUMNS).zip(replicas.or(requests)) else {
            return Err(format!("line {header_line}: expected the header time,replicas or time,requests"));
        };
        if replicas.is_none() && self.capacity.is_none() && self.peak.is_none() {
            return Err("the file counts requests, so the service needs capacity=N (the requests that one replica serves) or peak=N (the replicas that the highest row needs)".to_owned());
        }
        let (mut points, mut first_day) = (Vec::new(), None);
        for (number, cells) in rows {
            let mut push = || {
                let (Some(time), Some(amount)) = (cells.get(time), cells.get(amount)) else {
                    return Err(format!("expected {} columns", header.len()));
                };
                if cells.iter().skip(header.len()).any(|cell| !cell.is_empty()) {
                    return Err(format!("expected {} columns, but found {}", header.len(), cells.len()));
                }
                let amount = without_commas(amount, separator);
                push_point(&mut points, since_first_midnight(time, &mut first_day)?, &amount)
            };
            push().map_err(|problem| format!("line {number}: {problem}"))?;
        }
        if points.is_empty() {
            return Err("the file has no rows below its header".to_owned());
        }
        if points.len() > 1 && points.last().is_some_and(|(at, _)| *at <= SimDuration::from_secs(24)) {
            return Err("the times are read as seconds; write hours as 7h or 07:00".to_owned());
        }
        self.demand = DemandCurve::Points(points.into());
        Ok(())
    }
}

fn records(lines: &[&str], separator: char) -> impl Iterator<Item = csv::StringRecord> + use<> {
    // The reader only recognizes a quote at the very start of a cell, but people type `0, "1,000"`.
    let text =
        lines.join("\n").split('"').map(|part| part.trim_end_matches(' ')).collect::<Vec<_>>().join("\"");
    let mut reader = csv::ReaderBuilder::new();
    reader.delimiter(separator as u8).has_headers(false).flexible(true).trim(csv::Trim::All);
    // Reading valid UTF-8 from memory can't fail.
    reader.from_reader(std::io::Cursor::new(text)).into_records().flatten()
}

/// Spreadsheets that separate columns with semicolons write a decimal comma. Elsewhere, commas can only separate thousands.
fn without_commas(number: &str, separator: char) -> String {
    let whole = number.split('.').next().unwrap_or_default();
    let has_thousands = whole.split(',').skip(1).all(|group| group.len() == 3);
    number.replace(
        ',',
        if separator == ';' {
            "."
        } else if has_thousands {
            ""
        } else {
            ","
        },
    )
}

/// The time of a row. Dates and Unix times count from the midnight before the first of them.
fn since_first_midnight(text: &str, first_day: &mut Option<SimDuration>) -> Result<SimDuration, String> {
    let at = date_and_time(text).map_or_else(|| parse_offset(text), Ok)?;
    if at < FIRST_UNIX_TIME {
        return Ok(at);
    }
    let midnight = SimDuration::from_secs(at.as_micros() / 1_000_000 / DAY_SECS * DAY_SECS);
    Ok(at - *first_day.get_or_insert(midnight))
}

/// The time since 1970 of `2025-03-01 07:30` or `2025-03-01T07:30:00Z`, as the clock shows it. A time zone is ignored.
fn date_and_time(text: &str) -> Option<SimDuration> {
    let (date, time) = text.split_once(['T', ' ']).unwrap_or((text, "00:00"));
    let mut parts = date.split(['-', '/']).map(|part| part.parse().ok());
    let (year, month, day) = (parts.next()??, parts.next()??, parts.next()??);
    let days = checked_days_to(Some(year).filter(|year| (1974..10_000).contains(year))?, month, day)?;
    let clock = time.split(['Z', '+', '-', '.']).next()?.trim();
    let seconds = if clock.matches(':').count() == 1 { ":00" } else { "" };
    Some(
        SimDuration::from_secs(u64::try_from(days).ok()? * DAY_SECS)
            + slurm_time(&format!("{clock}{seconds}"))?,
    )
}
