//! How many model replicas a service needs, and how many have been ready so far.

use switchyard_lessons::lab::Period;
use switchyard_scheduler::metrics::Window;
use switchyard_sim::World;

use crate::inference::Supply;

/// A service's demand and supply over time. Each line is a list of seconds and model replicas.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DemandView {
    /// The demand over the whole period, including what is still to come.
    pub demand: Vec<(f64, f64)>,
    /// The supply of model replicas, up to the present.
    pub supply: Supply,
}

impl DemandView {
    pub(super) fn of(period: Period, world: &World) -> Option<Self> {
        let (planned, serving) = (world.services()?.services().first()?, world.serving()?);
        let ready = &serving.services.first()?.ready;
        let until = |to| Supply::of(planned, ready, &[], Window { from: period.from, to });
        Some(DemandView { demand: until(period.to).needed, supply: until(period.to.min(world.now())) })
    }

    pub fn peak(&self) -> f64 {
        self.demand.iter().map(|point| point.1).fold(0.0, f64::max)
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let [needed, ready] =
            [&self.supply.needed, &self.supply.ready].map(|line| line.last().map_or(0.0, |point| point.1));
        format!(
            "Model replicas: {needed:.0} needed and {ready:.0} ready. Demand peaks at {:.0}.",
            self.peak()
        )
    }
}
