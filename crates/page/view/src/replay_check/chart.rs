//! The chart of the replay check. Positions are shares of its width from the left, and of its height from the bottom.

use std::ops::Range;

use switchyard_actions::words::counted;
use switchyard_drawing::{Area, Axis, Color, Dots, Line, LineChart};
use switchyard_format::rounded;
use switchyard_model::{SimTime, calendar};
use switchyard_runs::recorded::{Check, Row, Stop, TOLERANCE, signed_percent};

const DAY_SECS: f64 = 86_400.0;

#[derive(Debug)]
pub struct Chart {
    pub title: String,
    /// `week` or `day`.
    pub period: &'static str,
    pub periods: Vec<Period>,
    /// The width of a period.
    pub step: f32,
    pub y_axis: Axis,
    /// The time axis, which has a tick in the middle of each month or period.
    pub x_axis: Axis,
    pub outages: Vec<Outage>,
    /// A summary of the fit, such as `31 of 48 weeks are within 20%`.
    pub matched: String,
    pub miss: Option<Miss>,
}

#[derive(Debug)]
pub struct Period {
    /// The middle of the period, as a fraction of the chart's width.
    pub x: f32,
    pub recorded: f32,
    pub replayed: Option<f32>,
    /// The height of its error bar, from -1 to 1. The tolerance is at [`Period::BAND`].
    pub bar: f32,
    pub error: String,
    pub matches: bool,
    /// Such as `Week of Mar 10, 2025`.
    pub name: String,
    /// Its values, as a sentence.
    pub reading: String,
}

#[derive(Debug)]
pub struct Outage {
    pub x: Range<f32>,
    /// Such as `Mar 10–13`.
    pub dates: String,
    pub length: String,
    pub evidence: String,
    /// Whether the visitor has excluded this outage from calibration, or `None` if excluding it would change nothing.
    pub is_excluded: Option<bool>,
}

/// The worst run of periods in which the replay is off in the same direction.
#[derive(Debug)]
pub struct Miss {
    pub periods: Range<usize>,
    pub worst: usize,
    pub words: &'static str,
}

impl Period {
    pub const BAND: f32 = 0.36;
}

impl Chart {
    pub(super) fn of(check: &Check, stops: &[Stop], excluded: Option<&[u32]>) -> Chart {
        let (period, rows) = check.timeline();
        let is_weekly = check.days.is_empty();
        let length = if is_weekly { 7.0 * DAY_SECS } else { DAY_SECS };
        let lead = check.timeline_lead_secs() as f64;
        let since_start = |at: SimTime| lead + at.as_secs_f64();
        let start_of = |row: &Row| (since_start(row.from) / length).floor() * length;
        let end = rows.last().map_or(0.0, start_of) + length;
        let x = |secs: f64| (secs / end).clamp(0.0, 1.0) as f32;
        let highest =
            rows.iter().map(|row| row.recorded_s.max(row.replayed_s.unwrap_or(0.0))).fold(60.0, f64::max);
        let top = highest * 1.04;
        let point = |row: &Row| {
            let error = row.error().map_or_else(String::new, signed_percent);
            let replayed = row.replayed_s.map_or_else(|| "none started".to_owned(), rounded);
            let off = if error.is_empty() { String::new() } else { format!(" ({error})") };
            Period {
                x: x(start_of(row) + length / 2.0),
                recorded: (row.recorded_s / top) as f32,
                replayed: row.replayed_s.map(|secs| (secs / top) as f32),
                bar: bar(row),
                matches: row.matches(),
                name: match is_weekly && check.unix_start.is_some() {
                    true => format!("Week of {}", row.label),
                    false => row.label.clone(),
                },
                reading: format!(
                    "{}. Recorded {}, replayed {replayed}{off}.",
                    counted(row.jobs, "job"),
                    rounded(row.recorded_s)
                ),
                error,
            }
        };
        let outage = |(stop, index): (&Stop, u32)| Outage {
            x: x(since_start(stop.from))..x(since_start(stop.until)),
            dates: dates(check, stop),
            length: rounded(stop.until.since(stop.from).as_secs_f64()),
            evidence: stop.evidence(),
            is_excluded: excluded.map(|excluded| excluded.contains(&index)),
        };
        let x_tick = |(from, until, label)| (x(from).midpoint(x(until)).into(), label);
        let years = [0.0, end - length].map(|secs| day_of(check, secs).map(|day| calendar::date_of(day).0));
        Chart {
            title: match years {
                [Some(first), Some(last)] if first < last => format!("Mean wait by {period}, {first}–{last}"),
                [Some(year), _] => format!("Mean wait by {period}, {year}"),
                _ => format!("Mean wait by {period}"),
            },
            period,
            periods: rows.iter().map(point).collect(),
            step: x(length),
            y_axis: Axis::duration(0.0, top).normalized(),
            x_axis: Axis::linear(0.0, 1.0, x_ticks(check, end, length).into_iter().map(x_tick).collect()),
            // The queue drains after the last period, and an outage there has no place in the chart.
            outages: stops
                .iter()
                .take_while(|stop| since_start(stop.from) < end)
                .zip(0..)
                .map(outage)
                .collect(),
            matched: check.periods_matched(),
            miss: miss(rows),
        }
    }

    /// The replayed and the recorded waits, with the miss shaded between them.
    pub fn drawing(&self) -> LineChart {
        let points = |periods: &[Period], value: fn(&Period) -> Option<f32>| -> Vec<(f64, f64)> {
            periods.iter().filter_map(|period| Some((period.x.into(), value(period)?.into()))).collect()
        };
        let replayed = points(&self.periods, |period| period.replayed);
        let recorded = points(&self.periods, |period| Some(period.recorded));
        let mut areas = vec![Area::under(&replayed, Color::Ink, 0.04)];
        if let Some(Miss { periods, worst, .. }) = &self.miss {
            let around =
                &self.periods[periods.start.saturating_sub(1)..self.periods.len().min(periods.end + 1)];
            let mut edges = [
                points(around, |period| period.replayed.and(Some(period.recorded))),
                points(around, |period| period.replayed),
            ];
            if self.periods[*worst].bar > 0.0 {
                edges.reverse();
            }
            areas.push(Area::between(&edges[0], &edges[1], Color::Failed, 0.36));
        }
        // A line through a few points doesn't show where they are, and one through a single point isn't there at all.
        let dots = if self.periods.len() < 8 { Dots::All } else { Dots::None };
        let lines = [Line::new("Replayed", Color::Ink, replayed), Line::baseline("Recorded", recorded)];
        LineChart { lines: lines.map(|line| Line { dots, ..line }).into(), areas }
    }

    /// The period that is nearest to a position.
    pub fn period_at(&self, x: f32) -> usize {
        let next =
            self.periods.partition_point(|period| period.x < x).min(self.periods.len().saturating_sub(1));
        let distance = |index: usize| self.periods.get(index).map_or(0.0, |period| (period.x - x).abs());
        if next > 0 && distance(next - 1) < distance(next) { next - 1 } else { next }
    }

    /// The longest outages, at most `most` of them, whose labels of this width fit next to each other.
    pub fn labeled_outages(&self, width: f32, most: usize) -> Vec<usize> {
        let mut labeled: Vec<usize> = Vec::new();
        let room = |index: usize| self.outages[index].x.start..self.outages[index].x.end + width;
        while labeled.len() < most {
            let is_free = |index: &usize| {
                let own = room(*index);
                own.end <= 1.0
                    && labeled
                        .iter()
                        .all(|other| room(*other).end < own.start || own.end < room(*other).start)
            };
            let Some(next) = self.longest_of(&mut (0..self.outages.len()).filter(is_free)) else { break };
            labeled.push(next);
        }
        labeled
    }

    pub fn longest_outage(&self) -> Option<usize> {
        self.longest_of(&mut (0..self.outages.len()))
    }

    fn longest_of(&self, outages: &mut dyn Iterator<Item = usize>) -> Option<usize> {
        let length = |index: usize| self.outages[index].x.end - self.outages[index].x.start;
        outages.reduce(|longest, index| if length(index) > length(longest) { index } else { longest })
    }

    /// The lower left corner for the note on the miss: beside the peak, and above both curves.
    pub fn note_place(&self, width: f32, height: f32) -> Option<(f32, f32)> {
        let peak = self.periods.get(self.miss.as_ref()?.worst)?;
        let top = |period: &Period| period.recorded.max(period.replayed.unwrap_or(0.0));
        let bottom = (top(peak) - height).max(height);
        let is_free = |left: &f32| {
            let near = |period: &&Period| {
                (left - self.step / 2.0..left + width + self.step / 2.0).contains(&period.x)
            };
            (0.0..1.0 - width).contains(left)
                && self.periods.iter().filter(near).all(|period| top(period) < bottom)
        };
        let gaps = (1..5u8).map(|steps| f32::from(steps) * self.step.min(0.03));
        gaps.flat_map(|gap| [peak.x + gap, peak.x - gap - width]).find(is_free).map(|left| (left, bottom))
    }
}

/// The height of a period's error bar. Errors within the tolerance get more room than larger ones, and those over 100% are cut off.
fn bar(row: &Row) -> f32 {
    let error = row.error().unwrap_or(if row.replayed_s.is_some() { 1.0 } else { 0.0 });
    let (size, band) = (error.abs().min(1.0), f64::from(Period::BAND));
    let height = if size <= TOLERANCE {
        band * size / TOLERANCE
    } else if row.matches() {
        // The means differ by seconds, so their ratio says nothing.
        0.0
    } else {
        band + (1.0 - band) * (size - TOLERANCE) / (1.0 - TOLERANCE)
    };
    height.copysign(error) as f32
}

fn miss(rows: &[Row]) -> Option<Miss> {
    let gap = |index: usize| {
        let row = rows.get(index).filter(|row| !row.matches());
        row.and_then(|row| Some(row.replayed_s? - row.recorded_s)).unwrap_or(0.0)
    };
    let worst = (0..rows.len())
        .reduce(|worst, index| if gap(index).abs() > gap(worst).abs() { index } else { worst })?;
    let is_alike = |index: &usize| gap(*index) * gap(worst) > 0.0;
    let first = (0..=worst).rev().take_while(is_alike).last()?;
    let last = (worst..rows.len()).take_while(is_alike).last()?;
    let words = if gap(worst) < 0.0 { "The replay misses this peak." } else { "The replay overshoots here." };
    Some(Miss { periods: first..last + 1, worst, words })
}

/// Days since 1970, if the trace has dates.
fn day_of(check: &Check, secs: f64) -> Option<i64> {
    Some(((check.unix_start? as f64 + secs) / DAY_SECS) as i64)
}

/// The two words of `Mar 10` or `Day 12`.
fn short_date(check: &Check, at: SimTime) -> [String; 2] {
    match day_of(check, at.as_secs_f64()) {
        Some(day) => [calendar::month_name_of(day).to_owned(), calendar::date_of(day).2.to_string()],
        None => ["Day".to_owned(), ((at.as_secs_f64() / DAY_SECS) as u64 + 1).to_string()],
    }
}

fn dates(check: &Check, stop: &Stop) -> String {
    match [stop.from, stop.until].map(|at| short_date(check, at)) {
        [from, until] if from == until => from.join(" "),
        [[month, first], [same, last]] if month == same => format!("{month} {first}–{last}"),
        both => both.map(|date| date.join(" ")).join("–"),
    }
}

/// Months for a long trace with dates, and otherwise the periods. Times are in seconds.
fn x_ticks(check: &Check, end: f64, length: f64) -> Vec<(f64, f64, String)> {
    let Some((start, first_day)) =
        check.unix_start.zip(day_of(check, 0.0)).filter(|_| end > 100.0 * DAY_SECS)
    else {
        let tick = |index: u32| {
            let from = f64::from(index) * length;
            let label = match check.unix_start.is_none() && length > DAY_SECS {
                true => format!("Week {}", index + 1),
                false => short_date(check, SimTime::from_secs(from as u64)).join(" "),
            };
            (from, from + length, label)
        };
        return (0..((end / length) as u32).min(2_000)).map(tick).collect();
    };
    let (year, month, _) = calendar::date_of(first_day);
    let day = |months: i64| {
        calendar::days_to(year + (month - 1 + months) / 12, (month - 1 + months) % 12 + 1, 1)
            .unwrap_or(i64::from(i32::MAX))
    };
    let secs = |months: i64| day(months) as f64 * DAY_SECS - start as f64;
    let tick = |months: i64| {
        let (name, year) = (calendar::month_name_of(day(months)), calendar::date_of(day(months)).0);
        (
            secs(months),
            secs(months + 1),
            if end > 400.0 * DAY_SECS { format!("{name} {year}") } else { name.to_owned() },
        )
    };
    // A month that is mostly outside the chart has no room for its name.
    let is_inside = |(from, until, _): &(f64, f64, String)| until.min(end) - from.max(0.0) > 15.0 * DAY_SECS;
    (0..2_000).take_while(|months| secs(*months) < end).map(tick).filter(is_inside).collect()
}
