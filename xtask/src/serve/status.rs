//! How far the build is, shared between the thread that builds and those that answer requests.

use std::sync::{Mutex, MutexGuard, PoisonError};

use serde_json::{Value, json};

use crate::problem::{Outcome, Problem};
use crate::progress::{Event, Progress};

/// The stages of a build, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    #[default]
    Compile,
    Bind,
    /// Replaces the whole site with the new app. Each later stage adds files to it.
    Assemble,
    Worker,
    Library,
    Encoders,
    Manual,
    Idle,
}

impl Stage {
    const fn description(self) -> &'static str {
        match self {
            Self::Compile => "Starting cargo",
            Self::Bind | Self::Assemble | Self::Idle => "Almost done: assembling the site",
            Self::Worker => "The app is ready. Compiling the analysis tools and the hero",
            Self::Library => "The app is ready. Compiling the figures and the JavaScript library",
            Self::Encoders => "The app is ready. Bundling the video encoders and the zip reader",
            Self::Manual => "The app is ready. Building the manual",
        }
    }
}

#[derive(Default)]
struct State {
    stage: Stage,
    /// Whether this process has built the app. Until then, the site's folder may hold an outdated build.
    is_ready: bool,
    progress: Option<Progress>,
    messages: Vec<String>,
    problem: Option<Problem>,
}

impl State {
    /// Whether the files of `stage` are still to be written.
    fn is_pending(&self, stage: Stage) -> bool {
        !self.is_ready || (Stage::Assemble..=stage).contains(&self.stage)
    }
}

#[derive(Default)]
pub(super) struct Status {
    state: Mutex<State>,
}

impl Status {
    pub(super) fn enter(&self, stage: Stage) {
        let mut state = self.lock();
        *state = State { stage, is_ready: state.is_ready || stage > Stage::Assemble, ..State::default() };
    }

    pub(super) fn record(&self, event: Event) {
        match event {
            Event::Progress(progress) => self.lock().progress = Some(progress),
            Event::Message(line) => self.lock().messages.push(line),
        }
    }

    pub(super) fn finish(&self, outcome: Outcome) {
        let mut state = self.lock();
        state.stage = Stage::Idle;
        state.problem = outcome.err();
    }

    pub(super) fn is_ready(&self) -> bool {
        self.lock().is_ready
    }

    /// Calls `open` if the files of `stage` are built, and keeps the next build from removing them meanwhile.
    pub(super) fn if_built<T>(&self, stage: Stage, open: impl FnOnce() -> T) -> Option<T> {
        let state = self.lock();
        (!state.is_pending(stage)).then(open)
    }

    /// The `Status` of `web/building/main.mjs`, for a page that waits for `stage`.
    pub(super) fn to_json(&self, stage: Stage) -> Value {
        let state = self.lock();
        if !state.is_pending(stage) {
            return json!({ "state": "ready" });
        }
        if let Some(problem) = &state.problem {
            let output = format!("{}\n\n{problem}", state.messages.join("\n"));
            return json!({ "state": "failed", "output": output.trim_start() });
        }
        let detail = match &state.progress {
            Some(progress) => progress.to_string(),
            None => state.stage.description().to_owned(),
        };
        let fraction = match state.progress {
            Some(Progress::Compiling { done, total, .. }) => Some(f64::from(done) / f64::from(total)),
            _ => None,
        };
        json!({ "state": "building", "detail": detail, "fraction": fraction })
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_stays_until_the_next_attempt() {
        let status = Status::default();
        for error in ["first", "second"] {
            status.enter(Stage::Compile);
            status.record(Event::Progress(Progress::Compiling { done: 1, total: 4, crates: "egui".into() }));
            assert_eq!(status.to_json(Stage::Assemble)["fraction"], 0.25);
            status.record(Event::Message(error.into()));
            status.finish(Err(Problem::new("Failed.")));
            assert_eq!(
                status.to_json(Stage::Assemble),
                json!({ "state": "failed", "output": format!("{error}\n\nFailed.") })
            );
        }
    }

    #[test]
    fn a_failed_rebuild_keeps_the_app() {
        let status = Status::default();
        status.enter(Stage::Worker);
        status.enter(Stage::Compile);
        status.finish(Err(Problem::new("Failed.")));
        assert!(status.is_ready());
    }

    #[test]
    fn a_file_is_pending_from_its_removal_until_its_stage_ends() {
        use Stage::*;
        let mut stages = vec![Compile, Bind, Assemble, Worker, Library, Encoders, Manual, Idle];
        stages.retain(|&stage| State { stage, is_ready: true, ..State::default() }.is_pending(Worker));
        assert_eq!(stages, [Assemble, Worker]);
    }
}
