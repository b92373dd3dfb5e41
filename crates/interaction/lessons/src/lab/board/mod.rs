//! Boards, on which the student makes the decisions: when jobs run, where pods go, what fails, or which message arrives.
//!
//! A board stores only the student's choices. A later step turns them into commands, and the simulation shows what they lead to.

mod faults;
mod packing;
mod play;
mod raft;
mod rounds;
mod schedule;
mod schedule_view;
mod sheet;
mod slots;
mod summary;
mod table;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use faults::{FaultsView, Host, Toggle};
pub use packing::{PackingView, Pod};
pub use raft::RaftBoard;
pub use schedule_view::{Block, BlockKind, Chart, QueuedJob, ScheduleView};
use serde::Deserialize;
pub use sheet::{Sheet, SheetQuestion};
pub use slots::SlotsView;
use switchyard_controls::intent::LabIntent;
use switchyard_model::{Fleet, SimDuration};
use switchyard_sim::{Command, ListedJob, World};
pub use table::TableSpec;

use self::faults::Faults;
use self::packing::Packing;
use self::schedule::Puzzle;
use self::slots::Slots;

/// A piece, and its place starting at 1. Place 0 takes the piece off the board.
type Choice = (usize, usize);

/// The move that puts a piece (a job, a pod, a link or a replica) in a place.
pub const fn place_piece(piece: usize, place: usize) -> LabIntent {
    super::Adjustment::Place(piece, place).intent()
}

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "board"))]
#[serde(rename_all = "snake_case")]
pub(super) enum BoardSpec {
    /// The nodes and minutes of each job, in the order of the queue.
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<(std::num::NonZeroU32, std::num::NonZeroU32)>"))]
    Schedule(Vec<(u32, u32)>),
    /// A schedule whose jobs arrive at different times.
    Table(TableSpec),
    Raft(raft::RaftSpec),
    /// Asks for each job's wait. The value has the keys of a link to Jobs by hand.
    Waits(String),
    /// Asks which replicas could win the next election. The value has the `logs`, `names` and `moves` of a link to Raft by hand.
    Candidates(String),
    /// A schedule with random jobs of this difficulty.
    Round(#[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 3)))] usize),
    /// The GPUs of each pod, in the order in which they arrive.
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<std::num::NonZeroU32>"))]
    Packing(Vec<u32>),
    Faults(Faults),
    /// The profiles of the MIG instances to create on one H100, in order.
    Mig(Vec<String>),
}

impl BoardSpec {
    /// Whether it has its own goal and cluster, so that it needs nothing else from its lab.
    pub(super) const fn stands_alone(&self) -> bool {
        matches!(
            self,
            BoardSpec::Table(_)
                | BoardSpec::Raft(_)
                | BoardSpec::Waits(_)
                | BoardSpec::Candidates(_)
                | BoardSpec::Mig(_)
        )
    }
}

/// Whose decisions a later step shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub(super) enum ShownDecisions {
    Yours,
    Backfill,
    All,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BoardView {
    /// Whether the student can make moves.
    pub is_open: bool,
    pub content: BoardContent,
}

#[derive(Clone, Debug, PartialEq)]
pub enum BoardContent {
    Schedule(ScheduleView),
    Packing(PackingView),
    Faults(FaultsView),
    Sheet(Sheet),
    Slots(SlotsView),
    Raft(RaftBoard),
    Exercise(Box<super::ExerciseView>),
}

impl BoardView {
    /// Whether the lab's run has nothing to do with what the board shows.
    pub const fn replaces_run(&self) -> bool {
        self.is_open
            || matches!(self.content, BoardContent::Raft(_) | BoardContent::Sheet(_) | BoardContent::Slots(_))
    }

    /// Whether the 3D cluster is in view next to the board.
    pub fn keeps_scene(&self) -> bool {
        !self.replaces_run()
            && !matches!(&self.content, BoardContent::Schedule(view) if view.charts.len() > 1)
    }
}

#[derive(Clone, Debug)]
enum Kind {
    Schedule(Arc<Puzzle>),
    Packing(Packing),
    Sheet(Arc<SheetQuestion>),
    Slots(Slots),
    Raft(RaftBoard),
    Faults(Faults),
}

/// A job that the student has picked up.
#[derive(Clone, Copy, Debug)]
struct Held {
    piece: usize,
    place: usize,
    /// Whether letting go of the pointer places it, instead of a button.
    is_dragged: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Board {
    /// The index of its step.
    pub(super) step: usize,
    seed: u64,
    kind: Kind,
    choices: Vec<Choice>,
    held: Option<Held>,
    /// Why the last move wasn't possible.
    refusal: Option<String>,
}

impl Board {
    pub(super) fn new(spec: &BoardSpec, step: usize, seed: u64, world: &World) -> Result<Self, String> {
        let kind = match spec {
            BoardSpec::Schedule(jobs) => Kind::Schedule(Arc::new(Puzzle::new(jobs, &board_fleet(world)?)?)),
            BoardSpec::Table(table) => Kind::Schedule(Arc::new(table.puzzle()?)),
            BoardSpec::Raft(raft) => Kind::Raft(RaftBoard::new(raft)?),
            BoardSpec::Waits(keys) => Kind::Sheet(Arc::new(SheetQuestion::waits(keys)?)),
            BoardSpec::Candidates(keys) => Kind::Sheet(Arc::new(SheetQuestion::candidates(keys)?)),
            BoardSpec::Round(level) => {
                Kind::Schedule(Arc::new(rounds::generate(*level, seed, &board_fleet(world)?)?))
            }
            BoardSpec::Packing(pods) => Kind::Packing(Packing::new(pods, board_fleet(world)?)?),
            BoardSpec::Mig(profiles) => Kind::Slots(Slots::new(profiles)?),
            BoardSpec::Faults(faults) => Kind::Faults(faults.check(world).map(|()| faults.clone())?),
        };
        Ok(Board { step, seed, kind, choices: Vec::new(), held: None, refusal: None })
    }

    /// Makes a move or notes why it isn't possible, and returns whether it was made.
    fn choose(&mut self, choice: Choice) -> bool {
        self.refusal = match &mut self.kind {
            Kind::Raft(raft) => raft.make(choice).err(),
            Kind::Sheet(question) => Sheet::new(question, &self.choices).refusal(choice),
            Kind::Schedule(puzzle) => puzzle.refusal(&self.choices, choice),
            Kind::Packing(packing) => packing.refusal(&self.choices, choice),
            Kind::Slots(slots) => slots.refusal(&self.choices, choice),
            Kind::Faults(faults) => faults.refusal(&self.choices, choice),
        };
        let stays = matches!(self.kind, Kind::Schedule(_)) && place_of(&self.choices, choice.0) == choice.1
            || self.sheet().is_some_and(|sheet| sheet.repeats(choice));
        let is_made = self.refusal.is_none() && !stays;
        self.choices.extend(is_made.then_some(choice));
        is_made
    }

    /// This is too slow to repeat whenever a student opens the board, so only its author's tools call it.
    pub(super) fn check_solvable(&self) -> Result<(), String> {
        if let Kind::Raft(raft) = &self.kind { raft.check_limit() } else { Ok(()) }
    }

    fn sheet(&self) -> Option<Sheet> {
        let Kind::Sheet(question) = &self.kind else { return None };
        Some(Sheet::new(question, &self.choices))
    }

    /// Whether its answers were correct, if the student has just had them checked or has no move left.
    pub(super) fn verdict(&self) -> Option<bool> {
        if let Kind::Slots(slots) = &self.kind { slots.verdict(&self.choices) } else { self.sheet()?.verdict }
    }

    /// Keeps only the first choices, and returns whether there were more.
    fn rewind(&mut self, kept: usize) -> bool {
        if let Kind::Raft(raft) = &mut self.kind {
            raft.rewind(kept);
        }
        !self.choices.split_off(kept).is_empty()
    }

    fn commands(&self) -> Vec<Command> {
        match &self.kind {
            Kind::Raft(_) | Kind::Sheet(_) | Kind::Slots(_) => Vec::new(),
            Kind::Schedule(puzzle) => puzzle.commands(&self.choices),
            Kind::Packing(packing) => packing.commands(&self.choices),
            Kind::Faults(faults) => faults.commands(&self.choices),
        }
    }
}

const NO_SUCH_MOVE: &str = "That move isn't possible.";

fn place_of(choices: &[Choice], piece: usize) -> usize {
    choices.iter().rfind(|choice| choice.0 == piece).map_or(0, |choice| choice.1)
}

/// Jobs can't ask for nodes by name, so a board needs each node to have its name as a feature.
fn board_fleet(world: &World) -> Result<Arc<Fleet>, String> {
    let nodes = world.fleet().nodes();
    let is_usable = nodes.iter().all(|node| {
        node.features.contains(&node.name)
            && node.capacity == nodes[0].capacity
            && (1..=8).contains(&node.capacity.gpus)
    });
    if !is_usable || !(2..=8).contains(&nodes.len()) {
        return Err("this board needs 2 to 8 identical nodes with 1 to 8 GPUs that each have their own name as a feature".to_owned());
    }
    Ok(Arc::new(Fleet::clone(world.fleet())))
}

/// A job that runs for its whole time limit.
fn job_for(nodes: u32, runs: SimDuration) -> Box<ListedJob> {
    let mut job = Box::<ListedJob>::default();
    (job.nodes, job.runs, job.limit) = (nodes, runs, runs);
    job
}
