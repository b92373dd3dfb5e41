//! Times a collective on chosen GPUs in the current state, as nccl-tests would.

use switchyard_model::Placement;
use thiserror::Error;

use crate::links::Link;
use crate::plan::{Phase, load_on, ranks};
use crate::step::Exchange;
use crate::{Collective, Fabric, Measurement, Part};

/// Why a collective doesn't finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum MeasureError {
    #[error("no GPUs were selected")]
    NoGpus,
    #[error("NCCL can't communicate between MIG instances")]
    Mig,
    #[error("a GPU, NVLink, or NVSwitch that the collective needs has failed")]
    Failed(Part),
    #[error("there is no network path between the nodes")]
    NoPath,
}

impl Fabric {
    /// Times a collective among the GPUs of a placement, with the current faults and the traffic of other jobs.
    ///
    /// Jobs on these same GPUs are taken to pause. The measurement doesn't slow any job down.
    ///
    /// # Errors
    /// When the collective can't run, or would hang.
    pub fn measure(
        &self,
        collective: Collective,
        bytes: u64,
        gpus: &Placement,
    ) -> Result<Measurement, MeasureError> {
        let (network, ranks) = (self.network(), ranks(&self.layout, gpus));
        if ranks.is_empty() {
            return Err(MeasureError::NoGpus);
        }
        if gpus.total().gpus > 1 && self.smallest_instance(gpus).is_some() {
            return Err(MeasureError::Mig);
        }
        let no_cuda = || ranks.iter().find_map(|rank| network.failed_nvswitch(rank.node));
        if let Some(part) = network.fatal_part(&ranks, true).or_else(no_cuda) {
            return Err(MeasureError::Failed(part));
        }
        let exchange =
            Exchange { collective, bytes: bytes as f64, count: 1.0, size: ranks.len() as u32, stride: 1 };
        let phase = Phase::new(network, exchange, &ranks, network.bottlenecks());
        let paused =
            self.jobs.values().filter(|job| job.ranks.iter().any(|rank| ranks.binary_search(rank).is_ok()));
        let paused: Vec<_> = paused.filter_map(|job| Some(&job.model.as_ref()?.plan.links)).collect();
        let load = |link: Link| {
            let freed: u64 = paused.iter().map(|links| load_on(links, link)).sum();
            self.loads.load(link) - freed + load_on(&phase.links, link)
        };
        let slowest = phase.slowest(self.hardware(), phase.speeds(network, load));
        let (group, cost) =
            slowest.filter(|(_, cost)| cost.seconds().is_finite()).ok_or(MeasureError::NoPath)?;
        Ok(cost.measurement(self.hardware(), collective, exchange.bytes, group))
    }
}
