//! The services that the page runs in web workers, to keep slow work out of its frames.
//!
//! Requests and replies are JSON, with files attached as bytes. No memory is shared, so the site needs no special headers.
//! The page's own module links only [`Server::baseline`]. The engine module links [`Server::start`], and so every service.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

mod classroom;
mod compare;
mod replay_check;
mod server;
mod services;
mod survey;

pub use compare::Runner;
pub use replay_check::Checker;
use serde::Serialize;
use serde::de::DeserializeOwned;
pub use server::Server;
pub use survey::Surveyor;
use switchyard_inputs::input_file::InputFile;
pub use switchyard_runs::import::Output;
use switchyard_runs::run_source::RunSource;

/// Sends progress or a chunk of bytes to the page, ahead of the reply.
pub type Post<'a> = &'a mut dyn FnMut(Output<'_>);

/// Why a request failed. The page receives only its message.
pub type Failure = Box<dyn std::error::Error>;

/// The WebAssembly module that a worker runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Module {
    /// The page's own module, which is already loaded.
    Page,
    /// The engine module, which is downloaded when it is first needed.
    Engine,
}

/// Something that a worker computes about one run.
pub trait Service: Sized + 'static {
    /// The name by which [`Server::start`] finds it.
    const NAME: &str;
    /// What the page sends.
    type Request: Serialize + DeserializeOwned;
    /// What the page receives for each request.
    type Reply: Serialize + DeserializeOwned;

    /// The module that can run this service for this run.
    fn module(_: &RunSource) -> Module {
        Module::Engine
    }

    /// Starts the service in the worker.
    fn for_run(source: RunSource) -> Result<Self, Failure>;

    /// Answers one request.
    fn reply(&mut self, request: Self::Request, post: Post<'_>) -> Result<Self::Reply, Failure>;

    /// The files whose bytes are attached to a request.
    fn files_in(_: &mut Self::Request) -> Vec<&mut InputFile> {
        Vec::new()
    }
}

/// Encodes a message. One that can't be encoded arrives empty, and the receiver reports that.
pub fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// Decodes a message.
pub fn parse<T: DeserializeOwned>(text: &str) -> Result<T, Failure> {
    serde_json::from_str(text)
        .map_err(|error| format!("invalid message between the page and a worker: {error}").into())
}
