//! How many model replicas a service needs, and how many have been ready so far.

use switchyard_lessons::lab::Period;
use switchyard_model::{SimTime, WHOLE_REPLICA};
use switchyard_sim::World;

use crate::inference::value_at;

/// Each line is a list of seconds and model replicas.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DemandView {
    /// The demand over the whole period, including what is still to come.
    pub demand: Vec<(f64, f64)>,
    /// These two end at the present, and have their points at the same times.
    pub needed: Vec<(f64, f64)>,
    pub ready: Vec<(f64, f64)>,
}

impl DemandView {
    pub(super) fn of(period: Period, world: &World) -> Option<Self> {
        let (planned, serving) = (world.services()?.services().first()?, world.serving()?);
        let (mut view, mut from) = (DemandView::default(), period.from);
        while from < period.to {
            let (needed, ready) =
                (value_at(&planned.demand, from), value_at(&serving.services.first()?.ready, from));
            let is_past = from < world.now();
            let to =
                needed.1.min(ready.1).min(period.to).min(if is_past { world.now() } else { SimTime::MAX });
            let level = |value: f64| [from, to].map(|at| (at.as_secs_f64(), value));
            let needed = level(needed.0 as f64 / WHOLE_REPLICA as f64);
            view.demand.extend(needed);
            if is_past {
                view.needed.extend(needed);
                view.ready.extend(level(ready.0 as f64));
            }
            from = to;
        }
        Some(view)
    }

    pub fn peak(&self) -> f64 {
        self.demand.iter().map(|point| point.1).fold(0.0, f64::max)
    }

    /// For screen readers.
    pub fn description(&self) -> String {
        let [needed, ready] =
            [&self.needed, &self.ready].map(|line| line.last().map_or(0.0, |point| point.1));
        format!(
            "Model replicas: {needed:.0} needed and {ready:.0} ready. Demand peaks at {:.0}.",
            self.peak()
        )
    }
}
