//! Both ends of a web worker: the page's port, and the service that `web/shell/worker.mjs` calls.

use js_sys::Uint8Array;
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::run_source::RunSource;
use switchyard_worker::{Module, Server, json};
use wasm_bindgen::prelude::*;

use super::shell;
use crate::platform::browser::WorkerPort;

/// The shell's ID of a worker.
pub(super) struct Port(u32);

impl Port {
    pub(super) fn start(module: Module, service: &str, source: &RunSource) -> Self {
        let module = match module {
            Module::Page => wasm_bindgen::module(),
            Module::Engine => JsValue::UNDEFINED,
        };
        Port(shell::start(module, service, &json(source), source.files().map(attachment).collect()))
    }
}

impl WorkerPort for Port {
    fn send(&self, request: &str, files: &[InputFile]) {
        shell::send(self.0, request, files.iter().map(attachment).collect());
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

fn attachment(file: &InputFile) -> JsValue {
    match &file.stored {
        Some(id) => JsValue::from(**id),
        None => Uint8Array::from(&file.bytes[..]).into(),
    }
}

/// The baseline, which is this module's only service. `crates/js` exports a class of the same name with all the others.
#[wasm_bindgen]
pub struct WorkerService(Server);

#[wasm_bindgen]
impl WorkerService {
    /// Starts the baseline of a run.
    #[wasm_bindgen(constructor)]
    pub fn new(_name: &str, source: &str, files: Vec<Uint8Array>) -> Result<WorkerService, String> {
        let server = Server::baseline(source, &mut files.iter().map(Uint8Array::to_vec));
        server.map(WorkerService).map_err(|error| error.to_string())
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str) -> String {
        self.0.handle(request, &mut std::iter::empty(), &mut |_| {})
    }
}
