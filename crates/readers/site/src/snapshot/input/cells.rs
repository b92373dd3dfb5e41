//! Restores the numbers, durations and dates that a spreadsheet has rewritten to the form that Slurm prints.

use std::borrow::Cow;

use switchyard_format::shown;
use switchyard_model::calendar;
use switchyard_text::sheet::{date, duration, number};
use switchyard_text::stamp;

use crate::snapshot::values::{self, DAY};

const WHOLE: &str = "a whole number like 1200";
const DURATION: &str = "a duration like 1-02:03:04";
const TIME: &str = "a time like 2026-01-05T14:02:11";
const SLURM_TIME: &str = "a time like 2026-01-05T14:02:11 (unset SLURM_TIME_FORMAT)";

/// Why a cell has no value.
#[derive(Clone, Copy, Debug)]
pub(super) enum Unreadable {
    /// The form that it should have.
    Expected(&'static str),
    AmbiguousDate,
    /// Its values with a decimal point and with a decimal comma.
    AmbiguousNumber(f64, f64),
}

impl Unreadable {
    pub(super) fn message(self, heading: &str, text: &str) -> String {
        let text = shown(text);
        let advice = match self {
            Self::Expected(form) => return format!("expected {form} for {heading}, found \"{text}\""),
            Self::AmbiguousDate => format!("with the day or the month first; write {TIME}"),
            Self::AmbiguousNumber(one, other) => format!("as {one} or {other}; write it without a separator"),
        };
        format!("\"{text}\" for {heading} can be read two ways, {advice}")
    }
}

/// The value of a cell in the column with this key.
pub(super) fn plain<'a>(key: &str, text: &'a str, separator: u8) -> Result<Cow<'a, str>, Unreadable> {
    let whole = || match (number::whole(text, separator), number::readings(text)) {
        // Priorities are often in the thousands, so `7.000` is ambiguous even between commas.
        (_, [Some(point), Some(comma)]) if key == "Priority" && text.contains('.') && comma > point => {
            Err(Unreadable::AmbiguousNumber(point, comma))
        }
        (Some(number), _) => Ok(number.to_string().into()),
        (None, [Some(point), Some(comma)]) if point > 0.0 && point.to_bits() != comma.to_bits() => {
            Err(Unreadable::AmbiguousNumber(point, comma))
        }
        (None, _) => Err(Unreadable::Expected(WHOLE)),
    };
    match key {
        _ if matches!(
            text,
            "" | "0" | "-1" | "N/A" | "n/a" | "NONE" | "INVALID" | "NOT_SET" | "Unknown" | "UNLIMITED"
        ) =>
        {
            Ok(text.into())
        }
        "SubmitTime" | "StartTime" | "EndTime" | "EligibleTime" => match stamp(text) {
            Some(_) => Ok(text.into()),
            None if number::is_missing(text) || text == "(null)" => Ok("".into()),
            // A narrow column may have cut `08:35:00` down to `08:3`.
            None if b" |".contains(&separator) => Err(Unreadable::Expected(SLURM_TIME)),
            None => timestamp(text).map(Cow::from),
        },
        _ if number::is_digits(text) => Ok(text.into()),
        "RunTime" | "TimeLimit" | "TimeLeft" | "TimeMin" | "MaxTime" | "DefaultTime" | "MaxWall"
            if values::seconds(text).is_none() && !number::is_missing(text) =>
        {
            duration::parse(text)
                .map(|secs| format!("0:{secs:.0}").into())
                .ok_or(Unreadable::Expected(DURATION))
        }
        "Priority" => fraction(text).map_or_else(whole, |part| Ok(format!("{part:.14}").into())),
        "Nice" => match text.strip_prefix('-') {
            Some(rest) => plain("NumCPUs", rest, separator).map(|rest| format!("-{rest}").into()),
            None => whole(),
        },
        // `12_100` is a task of an array.
        "JobId" if text.contains('_') => Ok(text.into()),
        "JobId" | "ArrayJobId" | "NumNodes" | "NumCPUs" | "NumTasks" | "CPUs/Task" | "MinCPUsNode"
        | "MinMemory" | "SegmentSize" | "CPUTot" | "RealMemory" | "AllocMem" | "PriorityTier"
        | "PriorityJobFactor" | "Share" | "GrpJobs" | "MaxJobs" | "MaxJobsPU" | "MaxJobsPA"
        | "MaxJobsPerUser" | "MaxJobsPerAccount" => {
            // A spreadsheet turns the range `2-4` into `4-Feb`. Slurm's own `2-4`, `16+` and `1.50K` are read later.
            let is_date = text.split('-').any(date::is_month) || date::parse(text).is_some();
            if is_date || number::any(text).is_some() { whole() } else { Ok(text.into()) }
        }
        // A comma here separates tasks.
        "ArrayTaskId" if text.ends_with(".0") => whole(),
        _ => Ok(text.into()),
    }
}

/// A priority as `squeue -o %p` and `sprio -n` print it. They use many decimals, so `1.0` is simply 1.
fn fraction(text: &str) -> Option<f64> {
    number::any(text).filter(|part| (0.0..1.0).contains(part) || *part <= 1.0 && text.starts_with("1.000000"))
}

/// Rewrites a date with a time, unless its day and month could be swapped.
fn timestamp(text: &str) -> Result<String, Unreadable> {
    let date = date::parse(text).filter(|_| text.contains(':')).ok_or(Unreadable::Expected(TIME))?;
    let secs = match date.readings.map(|secs| secs.map(|secs| secs as u64)) {
        [Some(one), Some(other)] if one != other && !date.has_dots => Err(Unreadable::AmbiguousDate),
        [day_first, month_first] => day_first.or(month_first).ok_or(Unreadable::Expected(TIME)),
    }?;
    let (year, month, day) = calendar::date_of((secs / DAY) as i64);
    let (hour, minute, second) = (secs % DAY / 3600, secs / 60 % 60, secs % 60);
    let zone = if date::utc_offset(text).is_some() { "Z" } else { "" };
    Ok(format!("{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}{zone}"))
}
