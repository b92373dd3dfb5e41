//! The Inference view: one day of the run's services, and where that day's GPU-hours go.

mod chart;
mod outlook;
mod status;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use switchyard_actions::words::{counted, grouped, span};
use switchyard_controls::intent::Intent;
use switchyard_model::{Price, Service, ServicePlan, SimDuration, SimTime, dollars, duration, with_cost};
use switchyard_scheduler::metrics::{Serving, Window};
use switchyard_sim::World;

pub use self::chart::{DayChart, Supply};
pub use self::outlook::Outlook;
pub(crate) use self::status::{Status, headline_number, running_jobs};
use crate::day::{self, DAY};
use crate::scenes::Choice;

#[derive(Clone, Debug)]
pub struct InferenceView {
    /// The day that is shown, from midnight to midnight.
    pub day: Window,
    pub now: SimTime,
    /// From here on, the day comes from the [`Outlook`].
    pub simulated_until: SimTime,
    /// Says why, if a part of the day is missing.
    pub missing: Option<&'static str>,
    /// What the part after `simulated_until` is called.
    pub forecast: &'static str,
    pub price: Option<Price>,
    /// The five uses of GPU time, and then their total.
    pub rows: Vec<Row>,
    plan: Arc<ServicePlan>,
    pub(crate) serving: Serving,
    present: Vec<Status>,
    gpus: u32,
}

/// A row of the table of GPU-hours. The numbers are rounded so that each column adds up to its total.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: String,
    pub gpu_hours: String,
    /// The formatted cost, or empty if no price is set.
    pub cost: String,
    pub share: String,
}

impl InferenceView {
    /// The day that `shown` is in. `newest` is the same run as far as it has been simulated. `None` in a run without services.
    pub fn of(shown: &World, newest: &World, outlook: Option<&Outlook>) -> Option<Self> {
        Self::on(day_of(shown), shown, newest, outlook)
    }

    pub(crate) fn on(day: Window, shown: &World, newest: &World, outlook: Option<&Outlook>) -> Option<Self> {
        let plan = Arc::clone(shown.services()?);
        let simulated_until = newest.now().clamp(day.from, day.to);
        let mut serving = newest.serving_in(Window { to: simulated_until, ..day })?;
        if let Some(rest) =
            outlook.and_then(|outlook| outlook.serving_in(Window { from: simulated_until, ..day }))
        {
            serving = serving.followed_by(rest);
        }
        let missing = (serving.period.to < day.to).then(|| match outlook {
            Some(outlook) if !outlook.is_available() => "This run can't be forecast.",
            _ => "Computing the rest of the day…",
        });
        let (gpus, price) = (shown.fleet().capacity().gpus, shown.price());
        let rows = rows(&serving, gpus, price);
        Some(InferenceView {
            day,
            now: shown.now(),
            simulated_until,
            missing,
            forecast: if outlook.is_none_or(Outlook::has_every_action) {
                "Forecast"
            } else {
                "Forecast, without your faults"
            },
            price,
            rows,
            plan,
            serving,
            present: Status::of_all(shown),
            gpus,
        })
    }

    pub fn services(&self) -> impl ExactSizeIterator<Item = &Service> {
        self.plan.services().iter().map(|planned| &planned.service)
    }

    /// The chart of the service with this index.
    pub fn chart(&self, index: usize) -> Option<DayChart> {
        let (planned, result) = (self.plan.services().get(index)?, self.serving.services.get(index)?);
        let supply = Supply::of(planned, &result.ready, &self.serving.training_gpus, self.serving.period);
        let highest = supply.needed.iter().map(|point| point.1).fold(planned.service.max.into(), f64::max);
        let capacity = f64::from(self.gpus) / f64::from(planned.service.gpus.max(1));
        // Booting takes a few seconds, in which nothing is ready.
        let shortfalls = result.shortfalls.iter().filter(|short| short.during.length().as_secs_f64() >= 60.0);
        Some(DayChart {
            day: self.day,
            now: self.now,
            present: self.present.get(index).map(|status| [status.needed, status.ready])?,
            forecast: (self.simulated_until, self.missing.unwrap_or(self.forecast)),
            capacity,
            top: capacity.min(2.0 * highest).max(highest),
            supply,
            worst: shortfalls.max_by_key(|short| (short.replicas, short.during.length())).copied(),
        })
    }

    /// The label, value and definition of each result of the service with this index.
    pub fn results(&self, index: usize) -> Option<[(&'static str, String, String); 4]> {
        let (serving, result) = (&self.serving, self.serving.services.get(index)?);
        let gpu_hours = |hours: f64| {
            with_cost(&format!("{} GPU-h", grouped(hours.round() as u64)), hours.round(), self.price)
        };
        let minutes_short = (result.time_short().as_secs_f64() / 60.0).round() as u64;
        Some([
            ("Demand served", served(result.served_share()), "The share of the day's demand for which a model replica is ready.".to_owned()),
            ("Time short", format!("{} min", grouped(minutes_short)), "How long fewer model replicas are ready than needed.".to_owned()),
            (
                "Training gained",
                gpu_hours(serving.training_gained.as_hours_f64()),
                "The GPU-hours that training uses beyond a fixed split, in which every service keeps its maximum all day.".to_owned(),
            ),
            (
                "Training lost",
                gpu_hours(serving.training_lost.as_hours_f64()),
                format!(
                    "The unsaved work that training loses in {} for model replicas.",
                    counted(serving.evictions, "eviction")
                ),
            ),
        ])
    }
}

/// The steps of the slider: up to 90 minutes, or further for a model that loads very slowly.
pub(crate) fn early_steps(service: &Service) -> [SimDuration; 9] {
    let scale = service.load.as_micros().div_ceil(3_600_000_000).max(1);
    [0, 5, 10, 15, 20, 30, 45, 60, 90]
        .map(|minutes| SimDuration::from_secs(60 * minutes).saturating_mul(scale))
}

pub fn early_slider(service: &Service) -> Choice {
    let about =
        "The service asks for model replicas this long before it needs them. A change runs the day again.";
    Choice::new("Scale up early by", about, early_steps(service).into(), service.early, &|early| {
        (if early.is_zero() { "0 min".to_owned() } else { span(early) }, scale_up_early(service, early))
    })
}

/// Restarts the run with a service that scales up this long before it needs to.
pub(crate) fn scale_up_early(service: &Service, early: SimDuration) -> Intent {
    Intent::EditService(format!("{}:early={}", service.name, duration::print(early)).into())
}

/// A share of demand. It is rounded down, so that a miss never reads as 99.9%, unless only a few seconds' worth is missing.
pub(crate) fn served(share: f64) -> String {
    if share >= 0.9999 {
        "100%".to_owned()
    } else {
        format!("{:.1}%", (1_000.0 * share + 1e-6).floor() / 10.0)
    }
}

/// The day that the world is in, or the last one on which a service ran.
pub(crate) fn day_of(world: &World) -> Window {
    day_at(world, world.now())
}

pub(crate) fn day_at(world: &World, at: SimTime) -> Window {
    let last = world.services().map_or(SimTime::MAX, |plan| plan.end() - SimDuration::from_micros(1));
    day::around(at.min(last))
}

/// The value of a step function, and when it next changes.
pub(crate) fn value_at(steps: &[(SimTime, u64)], at: SimTime) -> (u64, SimTime) {
    let (past, future) = steps.split_at(steps.partition_point(|(from, _)| *from <= at));
    (past.last().map_or(0, |(_, value)| *value), future.first().map_or(SimTime::MAX, |(from, _)| *from))
}

/// Each row is the difference between two rounded running totals, so the rows add up.
fn rows(serving: &Serving, gpus: u32, price: Option<Price>) -> Vec<Row> {
    let total = serving.gpu_time.total().as_hours_f64();
    let cost = |hours: f64| price.map_or(0.0, |price| price.cost(hours.round()));
    let has_cents = cost(total) < 100.0;
    let rounded = |hours: f64| {
        let per_mille = if total > 0.0 { 1_000.0 * hours / total } else { 0.0 };
        [hours, cost(hours) * if has_cents { 100.0 } else { 1.0 }, per_mille]
            .map(|value| value.round() as u64)
    };
    let row = |label: String, from: f64, to: f64| {
        let (from, to) = (rounded(from), rounded(to));
        let [hours, cost, per_mille] = [0, 1, 2].map(|column| to[column] - from[column]);
        let cost = match price {
            None => String::new(),
            Some(_) if has_cents => dollars(cost as f64 / 100.0),
            Some(_) => format!("${}", grouped(cost)),
        };
        Row {
            label,
            gpu_hours: grouped(hours),
            cost,
            share: format!("{}.{}%", per_mille / 10, per_mille % 10),
        }
    };
    let (mut rows, mut sum) = (Vec::new(), 0.0);
    for (_, label, time) in serving.gpu_time.parts() {
        let before = sum;
        sum += time.as_hours_f64();
        rows.push(row(label.to_owned(), before, sum));
    }
    let length = serving.period.length();
    let length = if length == DAY { "24 hours".to_owned() } else { span(length) };
    rows.push(row(format!("Total: {} for {length}", counted(gpus.into(), "GPU")), 0.0, sum));
    rows
}
