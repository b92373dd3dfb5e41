//! Changes to a cluster that concern all of its inference services.

use switchyard_format::count;
use switchyard_inputs::{Error, refuse};
use switchyard_model::{Service, SimDuration};

use super::Cluster;
use crate::question::Change;

pub const NO_SERVICE: &str =
    "this question needs an inference service, such as service=chat:gpus=8,min=4,max=20";

/// The GPUs that the services hold at their maximum.
pub fn reserved_gpus(services: &[Service]) -> u32 {
    services.iter().fold(0, |sum, service| sum.saturating_add(service.gpus.saturating_mul(service.max)))
}

impl Cluster {
    /// Applies the changes that concern all services.
    pub(super) fn change_services(&mut self, change: &Change) -> Result<(), Error> {
        let services = &self.conditions.services;
        match *change {
            Change::FixedSplit | Change::Early(_) if services.is_empty() => return refuse!("{NO_SERVICE}"),
            Change::FixedSplit => {
                if let Some(problem) = self.too_few_gpus()? {
                    return refuse!("a fixed split is impossible, because {problem}");
                }
                self.conditions.services.iter_mut().for_each(|service| service.min = service.max);
            }
            Change::Early(early) => {
                self.conditions.services.iter_mut().for_each(|service| service.early = early);
            }
            _ => {}
        }
        Ok(())
    }

    /// A clause, if the services don't fit at their maximum.
    pub fn too_few_gpus(&self) -> Result<Option<String>, Error> {
        let (needed, all) = (reserved_gpus(&self.conditions.services), self.build()?.capacity().gpus);
        let [needed_text, all_text] = [needed, all].map(|gpus| count(gpus, "GPU"));
        Ok((needed > all).then(|| {
            format!("the services need {needed_text} at their maximum, but the cluster has {all_text}")
        }))
    }

    /// How early all services scale up, if they agree.
    pub fn early(&self) -> Option<SimDuration> {
        let (first, others) = self.conditions.services.split_first()?;
        others.iter().all(|other| other.early == first.early).then_some(first.early)
    }
}
