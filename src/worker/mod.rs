//! Work that must stay out of the frame: a web worker runs this same module and answers requests in their order.
//!
//! Requests and replies travel as JSON, with files beside them; no memory is shared, so the site needs no special headers.

mod serve;

use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;
use switchyard_engine::run_source::RunSource;

pub(crate) use self::serve::Server;
use crate::browser::{Browser, WorkerPort};

/// What a service sends ahead of its reply.
pub(crate) enum Interim<'a> {
    /// The fraction of the request that is done.
    Progress(f32),
    Chunk(&'a [u8]),
}

/// Sends an [`Interim`] message to the page.
pub(crate) type Post<'a> = &'a mut dyn FnMut(Interim<'_>);

/// What a worker computes about one run. `serve` lists all services.
pub(crate) trait Service: Sized + 'static {
    const NAME: &str;
    type Request: Serialize + DeserializeOwned;
    type Reply: Serialize + DeserializeOwned;

    fn for_run(source: RunSource) -> Result<Self, String>;
    fn reply(&mut self, request: Self::Request, post: Post<'_>) -> Result<Self::Reply, String>;

    /// The run whose files travel with a request, if it is about another than the first.
    fn source_in(_: &mut Self::Request) -> Option<&mut RunSource> {
        None
    }
}

/// The page's end of a worker. Dropping it stops the work and frees its memory.
pub(crate) struct Worker<S> {
    port: Box<dyn WorkerPort>,
    service: PhantomData<fn() -> S>,
}

impl<S: Service> Worker<S> {
    /// A failure to start comes as a reply.
    pub(crate) fn start(browser: &Browser, source: &RunSource) -> Self {
        Worker { port: browser.start_worker(S::NAME, source), service: PhantomData }
    }

    pub(crate) fn send(&self, request: &S::Request) {
        self.port.send(&json(request), None);
    }

    /// For a request that has this run in it.
    pub(crate) fn send_with(&self, request: &S::Request, source: &RunSource) {
        self.port.send(&json(request), Some(source));
    }

    /// The oldest piece of bytes that was sent ahead of a reply.
    pub(crate) fn chunk(&self) -> Option<Vec<u8>> {
        self.port.chunk()
    }

    /// How much of a request is done, if there is news of that.
    pub(crate) fn progress(&self) -> Option<f32> {
        self.port.progress()
    }

    /// The oldest reply that has not been taken yet.
    pub(crate) fn receive(&self) -> Option<Result<S::Reply, String>> {
        self.port.receive().map(|reply| parse(&reply).flatten())
    }
}

/// What can't be written arrives empty, and the other end reports that.
pub(crate) fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_str(text)
        .map_err(|error| format!("invalid message between the page and a worker: {error}"))
}
