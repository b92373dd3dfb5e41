//! The page's end of a web worker, which runs a service of `crates/page/worker` and answers requests in order.

use std::marker::PhantomData;

use switchyard_runs::run_source::RunSource;
use switchyard_worker::{Service, json, parse};

use crate::platform::browser::{Browser, WorkerPort};
use crate::platform::frames::request_frames;

/// Dropping it stops the work and frees its memory.
pub(crate) struct Worker<S> {
    port: Box<dyn WorkerPort>,
    service: PhantomData<fn() -> S>,
}

impl<S: Service> Worker<S> {
    /// Starts the worker. A startup failure is delivered as a reply.
    pub(crate) fn start(browser: &Browser, source: &RunSource) -> Self {
        Worker { port: browser.start_worker(S::module(source), S::NAME, source), service: PhantomData }
    }

    pub(crate) fn send(&self, request: &S::Request) {
        request_frames();
        self.port.send(&json(request), &[]);
    }

    /// Sends a request with the bytes of its files.
    pub(crate) fn send_with_files(&self, mut request: S::Request) {
        request_frames();
        let files: Vec<_> = S::files_in(&mut request).into_iter().map(|file| file.clone()).collect();
        self.port.send(&json(&request), &files);
    }

    /// The next chunk of bytes streamed ahead of a reply.
    pub(crate) fn chunk(&self) -> Option<Vec<u8>> {
        self.port.chunk()
    }

    /// The fraction of the request completed, if there is a new progress update.
    pub(crate) fn progress(&self) -> Option<f32> {
        self.port.progress()
    }

    /// The oldest reply that has not been taken yet.
    pub(crate) fn receive(&self) -> Option<Result<S::Reply, String>> {
        self.port.receive().map(|reply| parse(&reply).unwrap_or_else(|error| Err(error.to_string())))
    }
}
