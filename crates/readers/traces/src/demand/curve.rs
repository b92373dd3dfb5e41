//! Turns samples into a curve that repeats after a whole number of days.

use switchyard_format::shown;
use switchyard_model::SimDuration;

use super::header::{Header, is_date};
use super::{DAY, HOUR, MINUTE, SECOND, Sample, length, regular_step};

const MAX_POINTS: usize = 100_000;
const MAX_DAYS: u64 = 1_000;
/// The latest accepted date, in the year 2107. A larger number is a time in some unknown unit.
const LAST_DATE: u64 = 50_000 * DAY;
const NAME_THE_UNIT: &str = "add (ms), (min) or (h) to the name of their column";

/// Times since midnight, each with the demand in thousandths.
type Points = Vec<(SimDuration, u64)>;

/// Refuses times that can't be meant as they were read, and notes the guesses about the others.
pub(super) fn check_times(times: &[u64], header: &Header, notes: &mut Vec<String>) -> Result<(), String> {
    let (first, last) = (times.iter().copied().min().unwrap_or(0), times.iter().copied().max().unwrap_or(0));
    let has_bare_seconds = header.lacks_unit() && !is_date(first);
    if header.is_missing {
        notes.push(
            "The file has no header, so any numbers next to the times are read as requests.".to_owned(),
        );
    }
    if header.is_guessed {
        let name = shown(header.layout.name(header.time));
        notes.push(format!(
            "The times are read from the column {name}. To use another, rename that one to time."
        ));
    }
    if has_bare_seconds && times.len() > 1 && last <= 24 * SECOND {
        return Err(
            "the times are read as seconds; write hours as 7h or 07:00, or name their column hour".to_owned()
        );
    } else if has_bare_seconds && last > MAX_DAYS * DAY {
        return Err(format!("the times span more than 1,000 days if they are seconds; {NAME_THE_UNIT}"));
    } else if is_date(first) != is_date(last) {
        return Err("some times have dates and others don't; write them all as 2026-03-10 07:30".to_owned());
    } else if last > LAST_DATE {
        return Err("the times are too far in the future; write them as 2026-03-10 07:30".to_owned());
    } else if last - first > MAX_DAYS * DAY || !is_date(first) && last > MAX_DAYS * DAY {
        return Err("a curve can be at most 1,000 days long; export a shorter period".to_owned());
    } else if has_bare_seconds {
        notes.push(format!("The times are read as seconds. For another unit, {NAME_THE_UNIT}."));
    } else if header.utc_offset() != 0 {
        notes.push(
            "The times have a time zone. Jobs whose times have none are taken to be in UTC.".to_owned(),
        );
    }
    Ok(())
}

/// Says where a value holds for much longer than the others do.
pub(super) fn note_gaps(samples: &[Sample], notes: &mut Vec<String>) {
    let (Some(&(first, _)), Some(&(last, _))) = (samples.first(), samples.last()) else { return };
    let steps = || samples.array_windows().map(|[from, to]| to.0 - from.0);
    let longest = steps().max().unwrap_or(0);
    if let Some(step) = regular_step(samples.iter().map(|(at, _)| *at))
        .filter(|step| samples.len() > 6 && longest >= 2 * step)
    {
        notes.push(format!(
            "The rows are {} apart, but there are gaps of up to {}. The previous value holds during a gap.",
            length(step),
            length(longest)
        ));
    }
    let rest = (last / DAY - if is_date(first) { first / DAY } else { 0 } + 1) * DAY - (last - first);
    if samples.len() > 2 && rest > 2 * longest && whole_days(samples).is_none() {
        notes.push(format!(
            "Warning: the rows cover {}, so the last value holds for the other {} until the curve repeats.",
            length(last - first),
            length(rest)
        ));
    }
}

/// Adds a zero for each period in which a series has no sample, and for the rest of the first and the last day.
pub(super) fn fill_with_zeros(parts: &mut [Vec<Sample>], notes: &mut Vec<String>) {
    let steps = parts.iter().flat_map(|samples| samples.array_windows()).map(|[from, to]| to.0 - from.0);
    let times = || parts.iter().flatten().map(|(at, _)| *at);
    let (Some(step @ MINUTE..), Some(mut first), Some(mut last)) =
        (steps.min(), times().min(), times().max())
    else {
        return;
    };
    if whole_days_between(first, last, step).is_none() {
        (first, last) = (first - first % DAY / step * step, last - last % DAY + DAY - 1);
    }
    let mut has_gaps = false;
    for samples in parts {
        let mut filled: Vec<Sample> = Vec::new();
        for sample in samples.iter().copied().map(Some).chain([None]) {
            let from = filled.last().map_or(first, |(at, _)| at + step);
            let until = sample.map_or(last + 1, |(at, _)| at.saturating_sub(step / 2));
            // One zero holds for the whole gap, but evenly spaced samples are easier to add up and to wrap around.
            let room = (MAX_POINTS / 2).saturating_sub(filled.len()).max(1);
            filled.extend(
                (0..room as u64)
                    .map(|index| from + index * step)
                    .take_while(|at| *at < until)
                    .map(|at| (at, 0.0)),
            );
            filled.extend(sample);
        }
        has_gaps |= filled.len() > samples.len();
        *samples = filled;
    }
    if has_gaps {
        notes.push("CloudWatch reports nothing while there are no requests, so the demand is zero wherever the file has no value.".to_owned());
    }
}

/// The length of samples at a fixed rate that cover a whole number of days, starting at any time.
fn whole_days(samples: &[Sample]) -> Option<u64> {
    let (first, last) = (samples.first()?.0, samples.last()?.0);
    let step = regular_step(samples.iter().map(|(at, _)| *at)).filter(|step| *step <= 12 * HOUR)?;
    whole_days_between(first, last, step)
}

fn whole_days_between(first: u64, last: u64, step: u64) -> Option<u64> {
    let period = (last - first + DAY / 2) / DAY * DAY;
    (is_date(first) && period > 0 && period.abs_diff(last - first) <= (2 * step).min(step + HOUR))
        .then_some(period)
}

/// An export of the last 24 hours touches two dates, but is one day. This moves its end to the start of its first date.
pub(super) fn wrapped(mut samples: Vec<Sample>, notes: &mut Vec<String>) -> Vec<Sample> {
    let (Some(period), Some(&(first, _))) = (whole_days(&samples), samples.first()) else { return samples };
    let midnight = first - first % DAY;
    samples.retain(|(at, _)| at - first < period);
    let within = samples.partition_point(|(at, _)| at - midnight < period);
    if within < samples.len() {
        notes.push(format!(
            "The rows cover {}, but don't start at midnight, so the last ones fill the start of the first day.",
            length(period)
        ));
        samples[within..].iter_mut().for_each(|(at, _)| *at -= period);
        samples.rotate_left(within);
    }
    samples
}

/// The points of the curve, and the midnight that they count from if the samples have dates.
pub(super) fn points(samples: &[Sample]) -> Result<(Points, Option<u64>), String> {
    let &(first, _) = samples.first().ok_or("the file has times, but no values")?;
    if samples.len() > MAX_POINTS {
        return Err(
            "a curve can have at most 100,000 points; export it with a longer step, such as 5 minutes"
                .to_owned(),
        );
    }
    let midnight = is_date(first).then_some(first - first % DAY);
    // A small demand still needs a replica, so it isn't rounded to zero.
    let thousandths = |value: f64| ((value.min(1e12) * 1_000.0).round() as u64).max(u64::from(value > 1e-6));
    let point = |&(at, value): &Sample| (length(at - midnight.unwrap_or(0)), thousandths(value));
    let points: Points = samples.iter().map(point).collect();
    if points.last().is_some_and(|(at, _)| at.as_micros() > MAX_DAYS * DAY) {
        return Err("a curve can be at most 1,000 days long; export a shorter period".to_owned());
    }
    Ok((points, midnight))
}
