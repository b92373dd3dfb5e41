//! The services of the page's web workers. `web/shell/worker.mjs` calls them.

use js_sys::Uint8Array;
use switchyard_worker::{Output, Server};
use wasm_bindgen::prelude::*;

/// The same allocator as the page's, because replays allocate a lot.
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = postMessage)]
    fn post(message: JsValue);
}

/// A running service, from JSON to JSON.
#[wasm_bindgen]
pub struct WorkerService(Server);

#[wasm_bindgen]
impl WorkerService {
    /// Starts the service of this name for a run.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, source: &str, files: Vec<Uint8Array>) -> Result<WorkerService, String> {
        let server = Server::start(name, source, &mut files.into_iter().map(|file| file.to_vec()));
        server.map(WorkerService).map_err(|error| error.to_string())
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str, files: Vec<Uint8Array>) -> String {
        self.0.handle(request, &mut files.into_iter().map(|file| file.to_vec()), &mut |output| match output {
            Output::Progress(share) => post(share.into()),
            Output::Chunk(bytes) => post(Uint8Array::from(bytes).into()),
        })
    }
}
