//! Labs: short lessons that are data files.
//!
//! A [`Player`] runs the steps of a [`Lab`] on its own world. A [`Session`] keeps the page's run in sync with
//! it.

mod activity;
mod adjustment;
mod board;
mod challenge;
mod diagram;
mod edition;
mod exercise;
mod experiment;
mod expression;
mod file;
mod fragmentation;
mod goals;
mod intents;
mod list;
mod lookahead;
mod phrases;
mod player;
mod question;
mod rehearsal;
mod reservation;
mod retrace;
mod rules;
mod run_cache;
#[cfg(feature = "schemars")]
mod schema;
mod session;
mod small_runs;
mod sweep;
#[cfg(test)]
mod tests;
mod transcript;
mod tries;
mod tuning;
mod validation;
mod variable;
mod view;

pub use adjustment::Adjustment;
pub use board::{
    Block, BlockKind, BoardContent, BoardView, Chart, FaultsView, Host, PackingView, Pod, QueuedJob,
    RaftBoard, ScheduleView, Sheet, SheetQuestion, SlotsView, TableSpec, Toggle, place_piece,
};
pub use challenge::{Challenge, Grade, Task, challenge_entry};
pub use diagram::{BoxItem, BoxState, Boxes, Diagram, Gap, JobChart, LeaseSide, Mig, Period};
pub use edition::{base_name, latest_edition};
pub use exercise::{
    Bar, BarKind, ExerciseView, Fact, Goal, Handle, Lane, LastRound, NodeGroup, Picture, Plot, RoundView,
    Score, Strip,
};
pub use experiment::{ExperimentView, Gauge, Stage};
pub use expression::{Condition, Text};
pub use file::{Lab, Measured, ScenePart};
pub use fragmentation::Fragmentation;
pub use goals::{GoalResult, RoundRule};
pub use list::{CHAPTERS, Glossary, LabList, LearnStage, ListEntry};
pub use phrases::{Language, PHRASES, Phrase, Phrases};
pub use player::{Player, StepError};
pub use retrace::{Move, Retrace};
pub use run_cache::RunCache;
pub use session::{Effect, Session};
pub use sweep::{SweepPoint, SweepResult, SweepRuns, SweepView};
pub use transcript::{Answer, Question, Transcript};
pub use variable::{Unit, Variable, votes};
pub use view::{Choice, Control, LabView, Quiz};
