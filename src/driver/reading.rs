//! Has a worker read files, and receives its jobs a few at a time so that frames stay short.

use switchyard_inputs::Error;
use switchyard_runs::import::{Answer, Reader, Receiver, Request};
use switchyard_runs::run_source::RunSource;
use switchyard_view::import::progress_label;

use crate::platform::browser::Browser;
use crate::platform::clock::Instant;
use crate::platform::worker::Worker;

/// A file read in a web worker. Dropping this cancels the request.
#[derive(Default)]
pub(crate) struct Reading {
    /// The worker. It is kept between requests, because it caches the last trace.
    worker: Option<Worker<Reader>>,
    receiver: Option<Receiver>,
    /// The progress label of the current request.
    pub(super) words: String,
    pub(super) share: f32,
}

impl Reading {
    pub(crate) const fn is_under_way(&self) -> bool {
        self.receiver.is_some()
    }

    pub(crate) fn begin(&mut self, browser: &Browser, request: Request) {
        (self.words, self.share) = (progress_label(&request), 0.0);
        let worker = self.worker.get_or_insert_with(|| Worker::start(browser, &RunSource::yard(None, 0)));
        worker.send_with_files(request.clone());
        self.receiver = Some(Receiver::new(request));
    }

    /// Takes what the worker has sent, until `deadline`.
    pub(crate) fn poll(&mut self, deadline: Instant) -> Option<Result<Answer, Error>> {
        let (worker, receiver) = (self.worker.as_ref()?, self.receiver.as_mut()?);
        self.share = worker.progress().unwrap_or(self.share);
        while let Some(chunk) = worker.chunk() {
            self.share = receiver.take(&chunk).unwrap_or(self.share);
            if Instant::now() > deadline {
                return None;
            }
        }
        let (reply, receiver) = (worker.receive()?, self.receiver.take()?);
        // Discard a worker that failed, since it may have run out of memory.
        self.worker.take_if(|_| reply.is_err());
        Some(reply.map_err(Error::Worker).and_then(|reply| receiver.finish(reply)))
    }
}
