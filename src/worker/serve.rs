//! The worker's end: what `web/shell/worker.mjs` calls.

use js_sys::Uint8Array;
use switchyard_classroom::Gradebook;
use switchyard_run::baseline::Replayer;
use switchyard_run::compare::Runner;
use switchyard_run::import::Reader;
use switchyard_run::run_source::RunSource;
use switchyard_view::now::Forecaster;
use wasm_bindgen::prelude::*;

use super::{Service, json, parse};
use crate::classroom::service as classroom;
use crate::planner::WhatIf;

type Handler = dyn FnMut(&str, Vec<Uint8Array>) -> String;

/// A running service, from JSON to JSON.
#[wasm_bindgen]
pub struct WorkerService(Box<Handler>);

#[wasm_bindgen]
impl WorkerService {
    /// Starts the service of this name for a run.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, source: &str, files: Vec<Uint8Array>) -> Result<WorkerService, String> {
        if name == classroom::NAME {
            let mut book = Gradebook::default();
            return Ok(WorkerService(Box::new(move |request, files| {
                classroom::reply(&mut book, request, &files)
            })));
        }
        let mut source: RunSource = parse(source)?;
        fill(&mut source, files);
        if source.is_snapshot() {
            source = source.prepared()?;
        }
        match name {
            Reader::NAME => start::<Reader>(source),
            Replayer::NAME => start::<Replayer>(source),
            Runner::NAME => start::<Runner>(source),
            Forecaster::NAME => start::<Forecaster>(source),
            WhatIf::NAME => start::<WhatIf>(source),
            _ => Err(format!("unknown worker service {name}")),
        }
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str, files: Vec<Uint8Array>) -> String {
        self.0(request, files)
    }
}

fn start<S: Service>(source: RunSource) -> Result<WorkerService, String> {
    let mut service = S::for_run(source)?;
    Ok(WorkerService(Box::new(move |request, files| {
        json(&parse(request).and_then(|mut request| {
            if let Some(source) = S::source_in(&mut request) {
                fill(source, files);
            }
            service.reply(request)
        }))
    })))
}

fn fill(source: &mut RunSource, contents: Vec<Uint8Array>) {
    for (file, content) in source.files_mut().zip(contents) {
        file.bytes = content.to_vec().into();
    }
}
