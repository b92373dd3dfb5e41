//! The worker's end: starts a service by its name, and passes requests to it.

use switchyard_actions::baseline::Replayer;
use switchyard_actions::compare::scoreboard::Scorer;
use switchyard_actions::compare::{Checker, Runner};
use switchyard_classroom::Gradebook;
use switchyard_engine::import::Reader;
use switchyard_engine::run_source::RunSource;
use switchyard_engine::what_if::parallel::Answerer;
use switchyard_view::now::Forecaster;

use super::{Post, Service, json, parse};
use crate::classroom::service as classroom;

/// The contents of the files that are attached to a message. They are copied one at a time, because they can be large.
type Files<'a> = &'a mut dyn Iterator<Item = Vec<u8>>;

type Handler = dyn FnMut(&str, Files<'_>, Post<'_>) -> String;

/// A running service, from JSON to JSON.
pub(crate) struct Server(Box<Handler>);

impl Server {
    /// Starts the service of this name for a run.
    pub(crate) fn start(name: &str, source: &str, files: Files<'_>) -> Result<Server, String> {
        if name == classroom::NAME {
            let mut book = Gradebook::default();
            return Ok(Server(Box::new(move |request, files, _| {
                classroom::reply(&mut book, request, files.next().as_deref())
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
            Checker::NAME => start::<Checker>(source),
            Scorer::NAME => start::<Scorer>(source),
            Forecaster::NAME => start::<Forecaster>(source),
            Answerer::NAME => start::<Answerer>(source),
            _ => Err(format!("unknown worker service {name}")),
        }
    }

    /// Answers one request.
    pub(crate) fn handle(&mut self, request: &str, files: Files<'_>, post: Post<'_>) -> String {
        self.0(request, files, post)
    }
}

fn start<S: Service>(source: RunSource) -> Result<Server, String> {
    let mut service = S::for_run(source)?;
    Ok(Server(Box::new(move |request, files, post| {
        json(&parse(request).and_then(|mut request| {
            if let Some(source) = S::source_in(&mut request) {
                fill(source, files);
            }
            service.reply(request, post)
        }))
    })))
}

fn fill(source: &mut RunSource, contents: Files<'_>) {
    for (file, content) in source.files_mut().zip(contents) {
        file.bytes = content.into();
    }
}
