//! The worker's end: what `web/shell/worker.mjs` calls.

use switchyard_view::run_source::{JobSource, RunSource};
use wasm_bindgen::prelude::*;

use super::{Service, json, parse};
use crate::baseline::BaselineService;
use crate::compare::CompareService;

/// A running service, from JSON to JSON.
#[wasm_bindgen]
pub struct WorkerService(Box<dyn FnMut(&str) -> String>);

#[wasm_bindgen]
impl WorkerService {
    /// Starts the service of this name for a run.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, source: &str, trace: &[u8]) -> Result<WorkerService, String> {
        let mut source: RunSource = parse(source)?;
        if let JobSource::File(file) = &mut source.jobs {
            file.bytes = trace.into();
        }
        match name {
            BaselineService::NAME => start::<BaselineService>(source),
            CompareService::NAME => start::<CompareService>(source),
            _ => Err(format!("no service is called {name}")),
        }
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str) -> String {
        self.0(request)
    }
}

fn start<S: Service>(source: RunSource) -> Result<WorkerService, String> {
    let mut service = S::new(source)?;
    Ok(WorkerService(Box::new(move |request| {
        json(&parse(request).and_then(|request| service.handle(request)))
    })))
}
