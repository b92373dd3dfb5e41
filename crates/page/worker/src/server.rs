//! The worker's end: starts a service by its name, and passes requests to it.

use switchyard_actions::baseline::Replayer;
use switchyard_engine::compare::scoreboard::Scorer;
use switchyard_engine::what_if::parallel::Answerer;
use switchyard_forecast::Forecaster;
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::Reader;
use switchyard_runs::run_source::RunSource;

use crate::{Checker, Failure, Post, Runner, Service, Surveyor, classroom, json, parse};

/// The contents of the files that are attached to a message. They are copied one at a time, because they can be large.
type Files<'a> = &'a mut dyn Iterator<Item = Vec<u8>>;

type Handler = dyn FnMut(&str, Files<'_>, Post<'_>) -> String;

/// A running service that takes JSON requests and returns JSON replies.
pub struct Server(Box<Handler>);

impl Server {
    /// Starts the service of this name for a run.
    pub fn start(name: &str, source: &str, files: Files<'_>) -> Result<Server, Failure> {
        if name == classroom::NAME {
            let mut state = classroom::State::default();
            return Ok(Server(Box::new(move |request, files, _| {
                classroom::reply(&mut state, request, files.next().as_deref())
            })));
        }
        let mut source = receive_run(source, files)?;
        if source.is_snapshot() {
            source = source.prepared()?;
        }
        match name {
            Reader::NAME => start::<Reader>(source),
            Replayer::NAME => start::<Replayer>(source.prepared()?),
            Surveyor::NAME => start::<Surveyor>(source),
            Runner::NAME => start::<Runner>(source),
            Checker::NAME => start::<Checker>(source),
            Scorer::NAME => start::<Scorer>(source),
            Forecaster::NAME => start::<Forecaster>(source),
            Answerer::NAME => start::<Answerer>(source),
            _ => Err(format!("unknown worker service {name}").into()),
        }
    }

    /// Starts the baseline of a run that needs no readers.
    pub fn baseline(source: &str, files: Files<'_>) -> Result<Server, Failure> {
        start::<Replayer>(receive_run(source, files)?)
    }

    /// Answers one request.
    pub fn handle(&mut self, request: &str, files: Files<'_>, post: Post<'_>) -> String {
        self.0(request, files, post)
    }
}

fn start<S: Service>(source: RunSource) -> Result<Server, Failure> {
    let mut service = S::for_run(source)?;
    Ok(Server(Box::new(move |request, files, post| {
        let reply = parse(request).and_then(|mut request| {
            fill(S::files_in(&mut request), files);
            service.reply(request, post)
        });
        json(&reply.map_err(|error| error.to_string()))
    })))
}

fn receive_run(source: &str, files: Files<'_>) -> Result<RunSource, Failure> {
    let mut source: RunSource = parse(source)?;
    fill(source.files_mut(), files);
    Ok(source)
}

fn fill<'a>(files: impl IntoIterator<Item = &'a mut InputFile>, contents: Files<'_>) {
    for (file, content) in files.into_iter().zip(contents) {
        file.bytes = content.into();
    }
}
