//! Changes the inference services of a run.

use std::sync::Arc;

use switchyard_model::Service;
use switchyard_traces::demand::Demand;

use crate::run_source::RunSource;

impl RunSource {
    /// The same run after an edit such as `chat:early=45min`.
    ///
    /// # Errors
    /// When the edit is invalid, or names a service that the run doesn't have.
    pub fn with_service_edit(&self, edit: &str) -> Result<RunSource, String> {
        let mut services = self.scenario.services.clone();
        Service::edit(&mut services, edit).map_err(|error| error.to_string())?;
        if services.len() > self.scenario.services.len() {
            return Err("this run has no service with that name".to_owned());
        }
        Ok(self.with_services(services))
    }

    /// The same run with the demand from the file `name`, and sentences that describe it.
    ///
    /// # Errors
    /// When the run doesn't have exactly one service.
    pub fn with_demand(&self, name: &str, demand: &Demand) -> Result<(RunSource, String), String> {
        let [old] = &self.scenario.services[..] else {
            return Err(format!(
                "{name} is a demand curve, so it needs a run with exactly one inference service. Open \"Inference beside training\" under Scenes, and drop the file again."
            ));
        };
        let mut service = old.clone();
        if demand.counts_replicas() {
            (service.capacity, service.peak) = (None, None);
        } else if old.capacity.is_none() {
            service.peak.get_or_insert(old.max);
        }
        let summary = demand.apply_to(&mut service).map_err(|problem| format!("{name}: {problem}."))?;
        let news = [&[format!("The demand of {} now comes from {name}.", old.name), summary], demand.notes()]
            .concat()
            .join(" ");
        Ok((self.with_services(vec![service]), news))
    }

    /// Replaces the run's services, and updates its plan too, because links are made from the plan.
    fn with_services(&self, services: Vec<Service>) -> RunSource {
        let mut source = self.clone();
        if let Some(planned) = &mut source.planned {
            source.request.spec.services = Some(services.iter().map(Service::to_string).collect());
            Arc::make_mut(planned).plan.spec.services.clone_from(&source.request.spec.services);
        }
        source.scenario.services = services;
        source
    }
}
