//! Both ends of a web worker: the page's port, and the service that `web/shell/worker.mjs` calls.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

use js_sys::Uint8Array;
use switchyard_engine::run_source::RunSource;
use switchyard_inputs::input_file::InputFile;
use wasm_bindgen::prelude::*;

use super::shell;
use crate::browser::WorkerPort;
use crate::worker::{Interim, Server, json};

/// The shell's ID of a worker.
pub(super) struct Port(u32);

impl Port {
    pub(super) fn start(service: &str, source: &RunSource) -> Self {
        Port(shell::start(wasm_bindgen::module(), service, &json(source), attachments(source)))
    }
}

impl WorkerPort for Port {
    fn send(&self, request: &str, source: Option<&RunSource>) {
        shell::send(self.0, request, source.map(attachments).unwrap_or_default());
    }

    fn chunk(&self) -> Option<Vec<u8>> {
        shell::chunk(self.0)
    }

    fn progress(&self) -> Option<f32> {
        shell::progress(self.0)
    }

    fn receive(&self) -> Option<String> {
        shell::receive(self.0)
    }
}

impl Drop for Port {
    fn drop(&mut self) {
        shell::stop(self.0);
    }
}

fn attachments(source: &RunSource) -> Vec<JsValue> {
    let content = |file: &InputFile| match &file.stored {
        Some(id) => JsValue::from(**id),
        None => Uint8Array::from(&file.bytes[..]).into(),
    };
    source.files().map(content).collect()
}

/// Starts the worker that the classroom's dialogs send their requests to, and returns its ID.
#[wasm_bindgen]
pub fn switchyard_start_classroom() -> u32 {
    shell::start(wasm_bindgen::module(), crate::classroom::service::NAME, "", Vec::new())
}

/// A running service, from JSON to JSON.
#[wasm_bindgen]
pub struct WorkerService(Server);

#[wasm_bindgen]
impl WorkerService {
    /// Starts the service of this name for a run.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, source: &str, files: Vec<Uint8Array>) -> Result<WorkerService, String> {
        Server::start(name, source, &mut files.into_iter().map(|file| file.to_vec())).map(WorkerService)
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str, files: Vec<Uint8Array>) -> String {
        self.0.handle(request, &mut files.into_iter().map(|file| file.to_vec()), &mut |interim| match interim
        {
            Interim::Progress(share) => shell::post(share.into()),
            Interim::Chunk(bytes) => shell::post(Uint8Array::from(bytes).into()),
        })
    }
}
