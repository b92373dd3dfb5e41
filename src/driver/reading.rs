//! Carries out one request to read files: at once if they are small, else in a worker, whose jobs are taken over a few in each frame.

use bevy::platform::time::Instant;
use switchyard_engine::import::{Answer, Output, Reader, Receiver, Reply, Request};
use switchyard_engine::run_source::RunSource;

use crate::browser::Browser;
use crate::worker::{Interim, Post, Service, Worker};

impl Service for Reader {
    const NAME: &str = "reader";
    type Request = Request;
    type Reply = Reply;

    fn for_run(_: RunSource) -> Result<Self, String> {
        Ok(Reader::default())
    }

    fn reply(&mut self, request: Request, post: Post<'_>) -> Result<Reply, String> {
        self.handle(&request, &mut |output| match output {
            Output::Progress(share) => post(Interim::Progress(share)),
            Output::Chunk(bytes) => post(Interim::Chunk(bytes)),
        })
    }

    fn source_in(request: &mut Request) -> Option<&mut RunSource> {
        Some(&mut request.source)
    }
}

/// Dropping it cancels the request.
#[derive(Default)]
pub(super) struct Reading {
    /// It outlasts a request, since it keeps the trace that it read last.
    worker: Option<Worker<Reader>>,
    receiver: Option<Receiver>,
    /// Of the request that is under way.
    pub(super) words: String,
    pub(super) share: f32,
}

impl Reading {
    pub(super) const fn is_under_way(&self) -> bool {
        self.receiver.is_some()
    }

    /// The answer, if it is there at once.
    pub(super) fn begin(&mut self, browser: &Browser, request: Request) -> Option<Result<Answer, String>> {
        (self.words, self.share) = (request.words(), 0.0);
        if !request.source.is_large() {
            return Some(Reader::default().answer(&request));
        }
        let worker = self.worker.get_or_insert_with(|| Worker::start(browser, &RunSource::yard(None, 0)));
        worker.send_with(&request, &request.source);
        self.receiver = Some(Receiver::new(request));
        None
    }

    /// Takes what the worker has sent, until `deadline`.
    pub(super) fn poll(&mut self, deadline: Instant) -> Option<Result<Answer, String>> {
        let (worker, receiver) = (self.worker.as_ref()?, self.receiver.as_mut()?);
        self.share = worker.progress().unwrap_or(self.share);
        while let Some(chunk) = worker.chunk() {
            self.share = receiver.take(&chunk).unwrap_or(self.share);
            if Instant::now() > deadline {
                return None;
            }
        }
        let (reply, receiver) = (worker.receive()?, self.receiver.take()?);
        // It may have run out of memory.
        self.worker.take_if(|_| reply.is_err());
        Some(reply.and_then(|reply| receiver.finish(reply)))
    }
}
