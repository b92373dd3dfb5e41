//! The request and reply of each service, and the code that answers it.

use std::sync::Arc;
use std::time::Duration;

use switchyard_actions::baseline::{self, Replayer};
use switchyard_controls::findings;
use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::{CustomError, Entry, Scorer, Scores};
use switchyard_engine::what_if::parallel::{self, Answerer};
use switchyard_forecast::{Forecaster, Question, Step};
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::{self, Reader};
use switchyard_runs::recorded::CheckReport;
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_view::compare;
use web_time::Instant;

use crate::{Checker, Failure, Module, Output, Post, Runner, Service, Surveyor};

/// A forecast replies after this long, so that the page can show progress or ask something else.
const TURN: Duration = Duration::from_millis(200);

impl Service for Replayer {
    const NAME: &str = "baseline";
    type Request = baseline::Request;
    type Reply = baseline::Reply;

    /// A run with files has already downloaded the engine module to read them.
    fn module(source: &RunSource) -> Module {
        if source.needs_readers() { Module::Engine } else { Module::Page }
    }

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Replayer::new(source.loaded_world()?))
    }

    fn reply(&mut self, request: Self::Request, _: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.step(&request))
    }
}

impl Service for Reader {
    const NAME: &str = "reader";
    type Request = import::Request;
    type Reply = import::Reply;

    fn for_run(_: RunSource) -> Result<Self, Failure> {
        Ok(Reader::default())
    }

    fn reply(&mut self, request: Self::Request, post: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.handle(&request, post)?)
    }

    fn files_in(request: &mut Self::Request) -> Vec<&mut InputFile> {
        request.files_mut()
    }
}

impl Service for Runner {
    const NAME: &str = "compare";
    type Request = compare::Request;
    type Reply = compare::Reply;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Runner::new(Subject::of(&source)))
    }

    fn reply(&mut self, request: Self::Request, post: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.handle(&request, &mut |replays| post(Output::Progress(replays as f32)))?)
    }
}

impl Service for Surveyor {
    const NAME: &str = "survey";
    type Request = findings::Question;
    type Reply = findings::Findings;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Surveyor::new(source))
    }

    fn reply(&mut self, question: Self::Request, _: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.step(&question)?)
    }
}

impl Service for Checker {
    const NAME: &str = "replay-check";
    type Request = Option<CalibrationChoice>;
    type Reply = CheckReport;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Checker::new(Subject::of(&source)))
    }

    fn reply(&mut self, choice: Self::Request, post: Post<'_>) -> Result<CheckReport, Failure> {
        Ok(self.check(choice.as_ref(), &mut |share| post(Output::Progress(share)))?)
    }
}

impl Service for Scorer {
    const NAME: &str = "scoreboard";
    type Request = Entry;
    type Reply = Result<Scores, CustomError>;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Scorer::new(Subject::of(&source)))
    }

    fn reply(&mut self, entry: Entry, _: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.score(&entry))
    }
}

impl Service for Answerer {
    const NAME: &str = "what-if";
    type Request = parallel::Request;
    type Reply = parallel::Reply;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        Ok(Answerer::new(&source))
    }

    fn reply(&mut self, request: Self::Request, _: Post<'_>) -> Result<Self::Reply, Failure> {
        Ok(self.handle(request)?)
    }
}

impl Service for Forecaster {
    const NAME: &str = "now";
    type Request = Question;
    type Reply = Step;

    fn for_run(source: RunSource) -> Result<Self, Failure> {
        let live = source.live().ok_or("this run has no snapshot")?;
        Forecaster::new(Arc::clone(live)).map_err(|error| error.0.into())
    }

    fn reply(&mut self, question: Question, _: Post<'_>) -> Result<Step, Failure> {
        let until = Instant::now() + TURN;
        loop {
            let step = self.step(&question).map_err(|error| error.0)?;
            if matches!(step, Step::Done(_)) || Instant::now() >= until {
                return Ok(step);
            }
        }
    }
}
