//! Turns a log with one row per request into a rate.

use switchyard_model::SharedSort;

use super::{DAY, HOUR, MINUTE, SECOND, Sample, length};

const INTERVALS: [u64; 4] = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR];
/// With fewer requests in an interval, the curve is mostly noise.
const MIN_REQUESTS: u64 = 20;
const MIN_INTERVALS: u64 = 6;
const MAX_INTERVALS: u64 = 50_000;

/// The requests per second in each interval, and whether they cover whole days. If not, there are zeros before and after.
pub(super) fn rates(mut times: Vec<u64>, notes: &mut Vec<String>) -> (Vec<Sample>, bool) {
    times.shared_sort();
    let (Some(&first), Some(&last)) = (times.first(), times.last()) else { return (Vec::new(), false) };
    let (count, span) = (times.len() as u64, last - first);
    let is_good = |[interval, longer]: &&[u64; 2]| {
        let intervals = span / interval;
        intervals < MAX_INTERVALS && (count >= MIN_REQUESTS * intervals || span / longer < MIN_INTERVALS)
    };
    let interval = INTERVALS.array_windows().find(is_good).map_or(HOUR, |[interval, _]| *interval);
    let (start, end) = (first - first % interval, (last - last % interval).saturating_add(interval));
    let mut samples: Vec<Sample> = Vec::new();
    for requests in times.chunk_by(|one, other| one / interval == other / interval) {
        let at = requests[0] - requests[0] % interval;
        let idle_from = samples.last().map_or(at, |(before, _)| before + interval);
        samples.extend((idle_from..at).step_by(interval as usize).map(|idle| (idle, 0.0)));
        samples.push((at, requests.len() as f64 * SECOND as f64 / interval as f64));
    }
    notes.push(format!(
        "Each of the {count} rows is read as one request, and they are counted every {}.",
        length(interval)
    ));
    let covered = end - start;
    let is_whole_days = covered >= DAY - interval && (covered % DAY + interval) % DAY <= 2 * interval;
    if !is_whole_days {
        notes.push(format!(
            "The log covers {}, and the demand is zero outside of that time.",
            length(covered)
        ));
        if !start.is_multiple_of(DAY) {
            samples.insert(0, (start - start % DAY, 0.0));
        }
        if !end.is_multiple_of(DAY) {
            samples.push((end, 0.0));
        }
    }
    (samples, is_whole_days)
}
