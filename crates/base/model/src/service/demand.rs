//! The demand of a service over time.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use super::Service;
use crate::{SharedSort, SimDuration, SimTime, duration};

/// Demand is counted in thousandths of what one model replica serves.
pub const WHOLE_REPLICA: u64 = 1_000;

pub(super) const MAX_POINTS: usize = 100_000;
const MAX_AMOUNT: f64 = 1e12;
const DAY_MICROS: u64 = 86_400_000_000;

/// The built-in day at each full hour, in thousandths of its peak. It is an illustration, and not a measurement.
const HOURS: [u64; 24] = [
    175, 175, 175, 175, 175, 175, 190, 330, 750, 950, 990, 1000, 1000, 985, 965, 940, 900, 865, 840, 780,
    580, 340, 220, 180,
];
/// The built-in day changes every five minutes.
const STEPS_PER_HOUR: u64 = 12;

/// How a service's demand changes. Time zero is midnight, and the curve repeats after a whole number of days.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DemandCurve {
    /// A built-in day with a quiet night and a steep morning. Its peak is the service's maximum, unless `peak` is set.
    Day,
    /// Times in ascending order, each with the replicas or requests from then on, in thousandths.
    Points(Arc<[(SimDuration, u64)]>),
    /// The path of a file that hasn't been read yet.
    File(Arc<str>),
}

impl Service {
    /// One period of the demand, in thousandths of a replica.
    fn demand_points(&self) -> Vec<(SimDuration, u64)> {
        let (mut points, peak) = match &self.demand {
            DemandCurve::Points(points) => (points.to_vec(), self.peak),
            _ => (built_in_day(), self.peak.or(Some(self.max))),
        };
        let highest = points.iter().map(|(_, amount)| *amount).max().unwrap_or(0).max(1);
        let (times, per) = match peak {
            Some(peak) => (u64::from(peak) * WHOLE_REPLICA, highest),
            None => (WHOLE_REPLICA, self.capacity.unwrap_or(WHOLE_REPLICA).max(1)),
        };
        for (_, amount) in &mut points {
            let scaled = u128::from(*amount) * u128::from(times) / u128::from(per);
            // Far more than any service can have, and small enough to be multiplied by a GPU count.
            *amount = scaled.min(u128::from(u32::MAX) * u128::from(WHOLE_REPLICA)) as u64;
        }
        points
    }

    /// The whole number of days after which the demand repeats.
    pub fn period(&self) -> SimDuration {
        let days = match &self.demand {
            DemandCurve::Points(points) => match points[..] {
                // A last point that repeats the first, as in 0h:4/12h:9/24h:4, only closes the curve.
                [(_, first), .., (at, last)] if first == last => at.as_micros().div_ceil(DAY_MICROS),
                [.., (at, _)] => at.as_micros() / DAY_MICROS + 1,
                [] => 1,
            },
            _ => 1,
        };
        SimDuration::from_micros(days.max(1).saturating_mul(DAY_MICROS))
    }

    /// The GPUs that it asks for on average, leaving out the effects of `early` and `delay`.
    pub fn mean_gpus(&self) -> f64 {
        let end = SimTime::ZERO + self.period();
        let mut steps = self.demand_until(end, u64::MAX).unwrap_or_default();
        steps.push((end, 0));
        let replica_secs = steps.array_windows().map(|[(from, amount), (to, _)]| {
            f64::from(self.replicas_for(*amount)) * to.since(*from).as_secs_f64()
        });
        f64::from(self.gpus) * replica_secs.sum::<f64>() / end.as_secs_f64()
    }

    /// The model replicas that its highest demand keeps busy.
    pub fn peak_replicas(&self) -> f64 {
        let highest = self.demand_points().into_iter().map(|(_, amount)| amount).max();
        highest.unwrap_or(0) as f64 / WHOLE_REPLICA as f64
    }

    /// The replicas that the autoscaler wants for this demand.
    pub(super) fn replicas_for(&self, demand: u64) -> u32 {
        let wanted = demand.saturating_mul(100).div_ceil(WHOLE_REPLICA * u64::from(self.target.max(1)));
        wanted.min(self.max.into()).max(self.min.into()) as u32
    }

    /// Every change of the demand before `end`, starting at time zero. `None` if that takes more than `limit` points.
    pub(super) fn demand_until(&self, end: SimTime, limit: u64) -> Option<Vec<(SimTime, u64)>> {
        let (mut points, period) = (self.demand_points(), self.period());
        points.retain(|(at, _)| *at < period);
        let start = self.start.unwrap_or_default().as_micros() % period.as_micros();
        for (at, _) in &mut points {
            *at =
                SimDuration::from_micros((at.as_micros() + period.as_micros() - start) % period.as_micros());
        }
        points.shared_sort();
        let periods = end.as_micros().div_ceil(period.as_micros());
        if periods.saturating_mul(points.len() as u64) > limit {
            return None;
        }
        // The curve repeats, so its last value also holds before its first point.
        let mut steps = vec![(SimTime::ZERO, points.last().map_or(0, |(_, amount)| *amount))];
        for start in (0..periods).map(|index| SimTime::ZERO + period.saturating_mul(index)) {
            for (at, amount) in points.iter().map(|&(offset, amount)| (start + offset, amount)) {
                steps.pop_if(|(before, _)| *before == at && at < end);
                if at < end && steps.last().is_none_or(|(_, before)| *before != amount) {
                    steps.push((at, amount));
                }
            }
        }
        Some(steps)
    }
}

fn built_in_day() -> Vec<(SimDuration, u64)> {
    let point = |step: u64| {
        let (hour, part) = ((step / STEPS_PER_HOUR) as usize, step % STEPS_PER_HOUR);
        let amount = HOURS[hour] * (STEPS_PER_HOUR - part) + HOURS[(hour + 1) % HOURS.len()] * part;
        (SimDuration::from_secs(step * 3_600 / STEPS_PER_HOUR), amount)
    };
    (0..24 * STEPS_PER_HOUR).map(point).collect()
}

/// Parses a number of replicas or requests into thousandths.
pub(super) fn parse_amount(text: &str) -> Result<u64, String> {
    let amount = text.trim().parse::<f64>().ok().filter(|amount| (0.0..=MAX_AMOUNT).contains(amount));
    let amount = amount.ok_or_else(|| format!("expected a number from 0 to 1e12, but found \"{text}\""))?;
    Ok((amount * 1_000.0).round() as u64)
}

pub(super) fn print_amount(thousandths: u64) -> String {
    (thousandths as f64 / 1_000.0).to_string()
}

/// Parses the time of a point: a time of day such as `07:30`, or a duration since time zero.
pub(super) fn parse_offset(text: &str) -> Result<SimDuration, String> {
    let text = text.trim();
    let clock = if text.matches(':').count() == 1 { format!("{text}:00") } else { text.to_owned() };
    duration::parse(&clock)
        .map_err(|_| format!("expected a time such as 07:30 or 90min, but found \"{text}\""))
}

/// Appends a point, which must be later than the others.
pub(super) fn push_point(
    points: &mut Vec<(SimDuration, u64)>,
    at: SimDuration,
    amount: &str,
) -> Result<(), String> {
    if points.last().is_some_and(|(before, _)| *before >= at) {
        return Err("each time must be later than the one before it".to_owned());
    }
    if at.as_micros() > 1_000 * DAY_MICROS {
        return Err("a curve can be at most 1,000 days long".to_owned());
    }
    if points.len() >= MAX_POINTS {
        return Err("a curve can have at most 100,000 points".to_owned());
    }
    points.push((at, parse_amount(amount)?));
    Ok(())
}

impl FromStr for DemandCurve {
    type Err = String;

    /// Reads `day`, points such as `0h:4/7h:20/21h:4`, or a path.
    fn from_str(text: &str) -> Result<DemandCurve, String> {
        if text.eq_ignore_ascii_case("day") {
            return Ok(DemandCurve::Day);
        }
        if text.is_empty() {
            return Err("expected day, a CSV file, or points such as 0h:4/7h:20/21h:4".to_owned());
        }
        if !text.starts_with(|first: char| first.is_ascii_digit()) || !text.contains(':') {
            return Ok(DemandCurve::File(text.into()));
        }
        let mut points = Vec::new();
        for (number, point) in (1..).zip(text.split('/')) {
            let mut push = || {
                let (at, amount) = point.rsplit_once(':').ok_or("expected TIME:REPLICAS, such as 7h:20")?;
                push_point(&mut points, parse_offset(at)?, amount)
            };
            push().map_err(|problem| format!("point {number}: {problem}"))?;
        }
        Ok(DemandCurve::Points(points.into()))
    }
}

impl fmt::Display for DemandCurve {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DemandCurve::Day => f.write_str("day"),
            DemandCurve::File(path) => f.write_str(path),
            DemandCurve::Points(points) => points.iter().enumerate().try_for_each(|(index, (at, amount))| {
                let separator = if index == 0 { "" } else { "/" };
                write!(f, "{separator}{}:{}", duration::print(*at), print_amount(*amount))
            }),
        }
    }
}
