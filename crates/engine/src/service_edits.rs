//! Changes the inference services of a run.

use std::sync::Arc;

use switchyard_inputs::input_file::InputFile;
use switchyard_model::Service;

use crate::run_source::RunSource;

impl RunSource {
    /// The same run after an edit such as `chat:early=45min`.
    ///
    /// # Errors
    /// When the edit is invalid, or names a service that the run doesn't have.
    pub fn with_service_edit(&self, edit: &str) -> Result<RunSource, String> {
        let mut services = self.scenario.services().to_vec();
        Service::edit(&mut services, edit).map_err(|error| error.to_string())?;
        if services.len() > self.scenario.services().len() {
            return Err("this run has no service with that name".to_owned());
        }
        Ok(self.with_services(services))
    }

    /// The same run with the demand of a CSV file, and a sentence that says so.
    ///
    /// # Errors
    /// When the file is invalid, or the run doesn't have exactly one service.
    pub fn with_demand(&self, file: &InputFile) -> Result<(RunSource, String), String> {
        let (name, csv) = (&file.name, file.text().map_err(|error| error.to_string())?);
        let [old] = self.scenario.services() else {
            return Err(format!(
                "{name} is a demand curve, so it needs a run with exactly one inference service. Open \"Inference beside training\" under Scenes, and drop the file again."
            ));
        };
        let mut service = old.clone();
        let mut news = format!("The demand of {} now comes from {name}.", old.name);
        (service.capacity, service.peak) = (None, None);
        // Only a file of requests needs to be scaled.
        if service.read_demand(&csv).is_err() {
            (service.capacity, service.peak) = (old.capacity, old.peak);
            if old.capacity.is_none() {
                let peak = *service.peak.get_or_insert(old.max);
                news = format!("{news} Its highest row was scaled to {peak} model replicas.");
            }
            service.read_demand(&csv).map_err(|problem| format!("{name}, {problem}."))?;
        }
        Ok((self.with_services(vec![service]), news))
    }

    /// The plan changes too, because links are made from it.
    fn with_services(&self, services: Vec<Service>) -> RunSource {
        let mut source = self.clone();
        if let Some(planned) = &mut source.planned {
            Arc::make_mut(planned).plan.spec.services =
                Some(services.iter().map(Service::to_string).collect());
        }
        source.scenario = source.scenario.with_services(services);
        source
    }
}
