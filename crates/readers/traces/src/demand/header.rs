//! Finds the header of a demand file, and its column of times.

use switchyard_format::shown;
use switchyard_model::{Service, SharedSort, SimTime, duration};
use switchyard_text::sheet::heading::{self, Unit, is_among, key};
use switchyard_text::sheet::{Cells, Layout, Split, TITLE_LINES_MAX, date, number};

use super::{MINUTE, amount, names};

/// The names of columns of times, best first.
const TIME_NAMES: [&str; 4] = [
    "time timestamp datetime ts",
    "date ds seconds unixtime epoch arrival arrivaltime created createdat start starttime",
    "day days",
    "hour hours hourofday minute minutes t",
];
const TIME_WORDS: &str = "time timestamp date datetime";
const ARRIVAL_WORDS: &str = "at arrival arrived arrive sent received submitted offset";
const COUNT_WORDS: &str =
    "id index idx value count total requests replicas tokens length len size latency duration inter";
/// A header without a usual name for its times has to be within this many lines.
const GUESSED_LINES_MAX: usize = 8;
const EXAMPLE: &str = "the header time,requests or time,replicas, with rows such as 07:00,1200";

pub(super) struct Header {
    pub(super) layout: Layout,
    /// The column of times.
    pub(super) time: usize,
    /// Whether the first row has no names above it.
    pub(super) is_missing: bool,
    /// Whether the times are bare numbers in a column without a usual name.
    pub(super) is_guessed: bool,
}

impl Header {
    pub(super) fn find(head: &str) -> Result<Header, String> {
        if head.lines().any(|line| line.starts_with("# TYPE ")) {
            return Err("this is a single scrape of Prometheus metrics, which has no history; export a range query, such as \
                        sum(rate(vllm:request_success_total[5m])), as CSV from Grafana or as JSON from /api/v1/query_range"
                .to_owned());
        }
        let mut header = Header::by_name(head)
            .or_else(|| Header::by_content(head))
            .or_else(|| Header::by_order(head))
            .ok_or_else(|| why_not(head))?;
        let names = &header.layout.names;
        let has_size =
            names.iter().any(|name| is_among(&key(name), "gpus gpu cpus ncpus nodes nnodes jobid"));
        if crate::table::recognises(names) && has_size && !names.iter().any(|name| names::is_demand(name)) {
            return Err(format!("this is a table of jobs, so pass it as the trace; demand needs {EXAMPLE}"));
        }
        // Mooncake's traces count milliseconds without saying so.
        let is_mooncake = names.iter().any(|name| name == "hash_ids");
        if let Some(name) = header.layout.names.get_mut(header.time) {
            match key(name).as_str() {
                "day" | "days" => name.push_str(" (d)"),
                "hour" | "hours" | "hourofday" => name.push_str(" (h)"),
                "minute" | "minutes" => name.push_str(" (min)"),
                "timestamp" if is_mooncake => name.push_str(" (ms)"),
                _ => {}
            }
        }
        Ok(header)
    }

    fn by_name(head: &str) -> Option<Header> {
        let with = |separator| {
            let layout = Layout::find(head, separator, &is_header)?;
            let mut columns: Vec<_> =
                (0..layout.names.len()).filter_map(|at| Some((rank(layout.name(at))?, at))).collect();
            columns.shared_sort();
            let has_times = |column: &usize| {
                let values: Vec<&str> = layout.values(*column).collect();
                2 * values.iter().filter(|cell| is_time(cell)).count() >= values.len().max(1)
            };
            let time = columns.into_iter().map(|(_, column)| column).find(has_times)?;
            Some(Header { layout, time, is_missing: false, is_guessed: false })
        };
        [Some(b','), Some(b';'), Some(b'\t'), Some(b'|'), None].into_iter().find_map(with)
    }

    /// Takes the line above the first two rows that have times in the same column. CloudWatch calls that column `Label`.
    fn by_content(head: &str) -> Option<Header> {
        let lines = head.lines().enumerate().filter(|(_, line)| line.contains(char::is_alphanumeric));
        let lines: Vec<(usize, &str)> = lines.take(TITLE_LINES_MAX).collect();
        let with = |index: usize, split: Split| {
            let (&(at, first), &(_, second)) = (lines.get(index)?, lines.get(index + 1)?);
            if split.is_padding_in(first) {
                return None;
            }
            let (first, second) = (split.cells(first), split.cells(second));
            let is_in = |row: &Cells, column| is_plainly_time(row.get(column));
            let time = (0..first.len()).find(|&column| is_in(&first, column) && is_in(&second, column))?;
            let above = |up| lines.get(index.checked_sub(up)?).map(|(at, line)| (*at, split.cells(line)));
            let has_only = |row: &Cells, is: fn(&str) -> bool| {
                row.len() == first.len() && (0..row.len()).all(|column| column == time || is(row.get(column)))
            };
            // One of the first rows may have an invalid time, which doesn't make it the header.
            let above = (1..=3)
                .filter_map(above)
                .find(|(_, row)| !has_only(row, |cell| number::any(cell).is_some()))
                .filter(|(_, row)| has_only(row, |cell| cell.contains(char::is_alphabetic)))
                .or_else(|| above(1));
            let (at, height, mut names) = match above.filter(|(_, names)| names.len() == first.len()) {
                Some((at, names)) => (at, 1, names.iter().map(str::to_owned).collect()),
                None => (at, 0, vec!["value".to_owned(); first.len()]),
            };
            "time".clone_into(names.get_mut(time)?);
            Some(Header {
                layout: Layout::new(head, at, height, split, names),
                time,
                is_missing: height == 0,
                is_guessed: false,
            })
        };
        (0..lines.len())
            .find_map(|index| Split::candidates(lines[index].1).find_map(|split| with(index, split)))
    }

    /// Takes a column of numbers that is named after an arrival, or else the first one that keeps rising.
    fn by_order(head: &str) -> Option<Header> {
        let with = |title_lines: usize| {
            let line = head.lines().nth(title_lines)?;
            // Titles can have any names too, so each line is tried in turn.
            let is_this_line = |names: &[String]| {
                key(&names.concat()) == key(line) && !names.iter().any(|name| is_time(name))
            };
            let with_several = Layout::find(head, None, &|names| names.len() > 1 && is_this_line(names));
            let layout = with_several.or_else(|| Layout::find(head, None, &is_this_line))?;
            // A column that is called "time" but has something else deserves its own error.
            let is_named = layout.names.iter().any(|name| rank(name) == Some(0));
            let candidates =
                (0..layout.names.len()).filter(|&column| !is_named && may_be_offsets(&layout, column));
            let time =
                candidates.min_by_key(|&column| !names::has_word(layout.name(column), ARRIVAL_WORDS))?;
            Some(Header { layout, time, is_missing: false, is_guessed: true })
        };
        let has_no_numbers = |line: &&str| !line.starts_with(char::is_numeric);
        (0..head.lines().take(GUESSED_LINES_MAX).take_while(has_no_numbers).count()).rev().find_map(with)
    }

    /// Whether a name leaves no doubt that the file holds demand.
    pub(super) fn names_demand(&self) -> bool {
        let names = &self.layout.names;
        let is_plain_series = names.len() == 2
            && !self.is_missing
            && !self.is_guessed
            && self.layout.values(1).all(amount::is_quantity);
        !crate::table::recognises(names)
            && !crate::table::resembles(names)
            && (is_plain_series
                || names.iter().any(|name| names::is_demand(name) || key(name) == "contexttokens"))
    }

    /// Whether the times are bare numbers that neither count from 1970 nor have a unit.
    pub(super) fn lacks_unit(&self) -> bool {
        let name = self.layout.name(self.time);
        heading::parse(name).1 == Unit::None
            && key(name) != "seconds"
            && self.layout.values(self.time).all(|cell| number::any(cell).is_some())
    }

    /// By how many microseconds the clock of the first row is ahead of UTC.
    pub(super) fn utc_offset(&self) -> i64 {
        let offset = || {
            let (_, time) = self.layout.values(self.time).next()?.split_once(':')?;
            let zone = &time[time.find(['+', '-'])?..];
            let digits: String = zone.split(' ').next()?.chars().filter(char::is_ascii_digit).collect();
            let number = i64::from(digits.parse::<u16>().ok()?);
            let minutes = if digits.len() <= 2 { 60 * number } else { number / 100 * 60 + number % 100 };
            Some(if zone.starts_with('-') { -minutes } else { minutes } * MINUTE as i64)
        };
        offset().unwrap_or(0)
    }
}

/// Whether a column could hold the time since the start of a trace.
fn may_be_offsets(layout: &Layout, column: usize) -> bool {
    let name = layout.name(column);
    let value = |cell| number::any(cell).or_else(|| Some(offset(cell)?.as_secs_f64()));
    let values: Vec<f64> = layout.values(column).filter_map(value).collect();
    if values.len() < 3 || key(name).is_empty() || names::is_rate(name) || names::has_word(name, COUNT_WORDS)
    {
        return false;
    }
    let steps = || values.array_windows().map(|[from, to]| to - from);
    let numbers_the_rows =
        steps().all(|step| (step - 1.0).abs() < 1e-9) && heading::parse(name).1 == Unit::None;
    let keeps_rising = values.is_sorted() && steps().any(|step| step > 0.0);
    // A log that is written as requests finish is only roughly in order.
    let (early, late) = values.split_at(values.len() / 2);
    let mostly_rises =
        10 * early.iter().zip(late).filter(|(early, late)| early < late).count() >= 9 * early.len();
    keeps_rising && !numbers_the_rows || mostly_rises && names::has_word(name, ARRIVAL_WORDS)
}

/// How good a name is for the column of times. Lower is better.
fn rank(name: &str) -> Option<usize> {
    let stem = heading::parse(name).0;
    let is_loose =
        || names::has_word(name, TIME_WORDS) && !names::has_word(name, "response request first end");
    TIME_NAMES
        .iter()
        .position(|names| is_among(&stem, names))
        .or_else(|| is_loose().then_some(TIME_NAMES.len()))
}

/// Whether these cells are a header, rather than a title such as `Start time,2026-03-10`.
fn is_header(names: &[String]) -> bool {
    names.iter().any(|name| rank(name).is_some()) && !names.iter().any(|name| is_plainly_time(name))
}

/// Reads a time such as `24:00` or `90min`, which only a curve has.
pub(super) fn offset(cell: &str) -> Option<SimTime> {
    let clock = if cell.matches(':').count() == 1 { format!("{cell}:00") } else { cell.to_owned() };
    Some(SimTime::ZERO + duration::parse(&clock).ok()?)
}

fn is_time(cell: &str) -> bool {
    number::any(cell).is_some() || offset(cell).is_some() || is_plainly_time(cell)
}

/// Whether a cell is a time whatever its column is called.
pub(super) fn is_plainly_time(cell: &str) -> bool {
    let is_unix_time =
        |number: f64| [1.0, 1e3, 1e6, 1e9].iter().any(|parts| (1e9..2.5e9).contains(&(number / parts)));
    date::parse(cell).is_some()
        || date::time_of_day(cell).is_some()
        || number::any(cell).is_some_and(is_unix_time)
}

pub(super) fn is_date(micros: u64) -> bool {
    Service::is_date(SimTime::from_micros(micros))
}

/// What is wrong with a file in which no column of times was found.
fn why_not(head: &str) -> String {
    if let Some(layout) = Layout::find(head, None, &is_header) {
        let column = (0..layout.names.len()).filter_map(|at| Some((rank(layout.name(at))?, at))).min();
        let wrong = column.and_then(|(_, column)| layout.sample.iter().find(|row| !is_time(row.get(column))));
        return match wrong.or(layout.sample.first()).zip(column) {
            None => "the file has no rows below its header".to_owned(),
            Some((row, (_, column))) => format!(
                "line {}: expected times such as 2026-03-10 07:30, 07:30 or 90min in the column {}, but found \"{}\"",
                row.line,
                shown(layout.name(column)),
                shown(row.get(column))
            ),
        };
    }
    let first = head.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
    if Split::candidates(first)
        .any(|split| split.cells(first).iter().filter(|cell| is_plainly_time(cell)).count() > 2)
    {
        return "the times run across the first row; transpose the table, so that each time has a row"
            .to_owned();
    }
    format!("found no column of times in \"{}\"; expected {EXAMPLE}", shown(first))
}
