//! Work that must stay out of the frame: a web worker runs this same module and answers requests in their order.
//!
//! Requests and replies travel as JSON, with files beside them; no memory is shared, so the site needs no special headers.

mod serve;

use std::marker::PhantomData;

use js_sys::Uint8Array;
use serde::Serialize;
use serde::de::DeserializeOwned;
use switchyard_run::input_file::InputFile;
use switchyard_run::run_source::RunSource;
use wasm_bindgen::prelude::*;

/// What a worker computes about one run. `serve` lists all services.
pub(crate) trait Service: Sized + 'static {
    const NAME: &str;
    type Request: Serialize + DeserializeOwned;
    type Reply: Serialize + DeserializeOwned;

    fn for_run(source: RunSource) -> Result<Self, String>;
    fn reply(&mut self, request: Self::Request) -> Result<Self::Reply, String>;

    /// The run whose files travel with a request, if it is about another than the first.
    fn source_in(_: &mut Self::Request) -> Option<&mut RunSource> {
        None
    }
}

#[wasm_bindgen(js_namespace = ["switchyardShell", "workers"])]
extern "C" {
    fn start(module: JsValue, service: &str, source: &str, files: Vec<JsValue>) -> u32;
    fn send(id: u32, request: &str, files: Vec<JsValue>);
    fn chunk(id: u32) -> Option<Vec<u8>>;
    fn progress(id: u32) -> Option<f32>;
    fn receive(id: u32) -> Option<String>;
    fn stop(id: u32);
}

#[wasm_bindgen]
extern "C" {
    /// In a worker, sends a share that is done or a chunk of bytes ahead of the reply.
    #[wasm_bindgen(js_name = postMessage)]
    pub(crate) fn post(message: JsValue);
}

/// Starts a service that the shell talks to, and returns the worker's id.
pub(crate) fn start_without_run(service: &str) -> u32 {
    start(wasm_bindgen::module(), service, "", Vec::new())
}

/// The page's end of a worker. Dropping it stops the work and frees its memory.
pub(crate) struct Worker<S> {
    id: u32,
    service: PhantomData<fn() -> S>,
}

impl<S: Service> Worker<S> {
    /// A failure to start comes as a reply.
    pub(crate) fn start(source: &RunSource) -> Self {
        Worker {
            id: start(wasm_bindgen::module(), S::NAME, &json(source), attached(source)),
            service: PhantomData,
        }
    }

    pub(crate) fn send(&self, request: &S::Request) {
        send(self.id, &json(request), Vec::new());
    }

    /// For a request that has this run in it.
    pub(crate) fn send_with(&self, request: &S::Request, source: &RunSource) {
        send(self.id, &json(request), attached(source));
    }

    /// The oldest piece of bytes that was sent ahead of a reply.
    pub(crate) fn chunk(&self) -> Option<Vec<u8>> {
        chunk(self.id)
    }

    /// How much of a request is done, if there is news of that.
    pub(crate) fn progress(&self) -> Option<f32> {
        progress(self.id)
    }

    /// The oldest reply that has not been taken yet.
    pub(crate) fn receive(&self) -> Option<Result<S::Reply, String>> {
        receive(self.id).map(|reply| parse(&reply).flatten())
    }
}

impl<S> Drop for Worker<S> {
    fn drop(&mut self) {
        stop(self.id);
    }
}

fn attached(source: &RunSource) -> Vec<JsValue> {
    let content = |file: &InputFile| match &file.stored {
        Some(id) => JsValue::from(**id),
        None => Uint8Array::from(&file.bytes[..]).into(),
    };
    source.files().map(content).collect()
}

/// What can't be written arrives empty, and the other end reports that.
fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_str(text)
        .map_err(|error| format!("invalid message between the page and a worker: {error}"))
}
