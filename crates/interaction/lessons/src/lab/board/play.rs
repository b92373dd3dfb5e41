//! How the player sets up a step's board, takes the student's moves, and shows the result.

use switchyard_controls::intent::{BoardIntent, LabIntent, RaftIntent};
use switchyard_sim::World;

use super::{
    Board, BoardContent, BoardSpec, BoardView, Held, Kind, Sheet, ShownDecisions, place_of, place_piece,
};
use crate::lab::{Adjustment, Control, LabView, Phrase, Player};

impl Player {
    /// A student who returns to a board finds it as they left it.
    pub(in crate::lab) fn open_board(&mut self, spec: &BoardSpec) -> Result<(), String> {
        if self.board.as_ref().is_none_or(|board| board.step != self.index) {
            self.board = Some(Board::new(spec, self.index, self.source.scenario.seed, &self.world)?);
        }
        Ok(())
    }

    /// Closes the latest board. If it `applies`, its choices become commands to the world.
    pub(in crate::lab) fn review_board(&mut self, applies: bool) -> Result<(), String> {
        let board = self
            .board
            .as_mut()
            .ok_or("\"apply_board\" and \"show_board\" need an earlier step with a \"board\"")?;
        if self.lab.steps[board.step].has_own_goal() && (applies || !matches!(board.kind, Kind::Raft(_))) {
            return Err(
                "a board with its own goal can't be applied, and only a \"raft\" one can be shown again"
                    .to_owned(),
            );
        }
        (board.held, board.refusal) = (None, None);
        for command in board.commands().into_iter().filter(|_| applies) {
            self.world.apply(command).map_err(|error| error.to_string())?;
        }
        Ok(())
    }

    /// Returns whether the move changed the board.
    pub(in crate::lab) fn move_on_board(
        &mut self,
        spec: &BoardSpec,
        adjustment: Adjustment,
    ) -> Result<bool, String> {
        let Some(board) = &mut self.board else { return Ok(false) };
        (board.held, board.refusal) = (None, None);
        Ok(match adjustment {
            Adjustment::Undo => board.rewind(board.choices.len().saturating_sub(1)),
            Adjustment::StartOver => board.rewind(0),
            Adjustment::NewJobs => {
                *board = Board::new(spec, board.step, board.seed.wrapping_add(1), &self.world)?;
                true
            }
            Adjustment::Place(piece, place) => board.choose((piece, place)),
            _ => false,
        })
    }

    /// Picks up a job or previews it in another place. Returns the move to make when the student puts it down.
    pub(in crate::lab) fn hold(&mut self, intent: BoardIntent) -> Option<LabIntent> {
        if let Some(exercise) = &mut self.exercise {
            return exercise.hold(intent);
        }
        self.step().board()?;
        if let (Kind::Sheet(question), BoardIntent::Drag(row, value)) = (&self.board.as_ref()?.kind, intent) {
            // Like an exercise's handle, a field reports its number as a column.
            let hundredths = value.and_then(|(hundredths, _)| usize::try_from(hundredths).ok());
            return Some(place_piece(u8::try_from(row).ok()?.into(), question.place_for(hundredths)));
        }
        let Board { kind: Kind::Schedule(puzzle), choices, held, refusal, .. } = self.board.as_mut()? else {
            return None;
        };
        let drop = held.map(|held| place_piece(held.piece, held.place));
        *refusal = None;
        match intent {
            BoardIntent::Pick(piece) | BoardIntent::Drag(piece, _) if !puzzle.is_movable(piece) => {}
            BoardIntent::Drop => return drop,
            BoardIntent::Pick(piece) if held.is_some_and(|held| held.piece == piece) => return drop,
            BoardIntent::Pick(piece) => {
                let mut places = 1..=(puzzle.columns() * puzzle.rows()) as usize;
                let place = match place_of(choices, piece) {
                    0 => places.find(|place| puzzle.refusal(choices, (piece, *place)).is_none()).unwrap_or(1),
                    place => place,
                };
                *held = Some(Held { piece, place, is_dragged: false });
            }
            BoardIntent::Drag(piece, cell) => {
                let place = cell.map_or(0, |(column, row)| puzzle.place_near(piece, column, row));
                *held = Some(Held { piece, place, is_dragged: true });
            }
            BoardIntent::MoveTo(column, row) => {
                // A tap in the middle of a gap means that gap, so the job slides to its start if it then still covers the tap.
                let held = held.as_mut()?;
                let tapped = puzzle.place_near(held.piece, column, row);
                let slid = puzzle.slide_left(choices, (held.piece, tapped));
                held.place = if puzzle.slot_at((held.piece, slid))?.end.cast_signed() > column {
                    slid
                } else {
                    tapped
                };
            }
            BoardIntent::MoveBy(columns, rows) => {
                let held = held.as_mut()?;
                let slot = puzzle.slot_at((held.piece, held.place))?;
                let (column, row) = (
                    columns.saturating_add_unsigned(slot.start),
                    rows.saturating_add_unsigned(slot.nodes.trailing_zeros()),
                );
                held.place = puzzle.place_near(held.piece, column, row);
            }
            BoardIntent::Cancel | BoardIntent::Undo => *held = None,
        }
        None
    }

    /// Selects something on a Raft board, or returns the move to make.
    pub(in crate::lab) fn steer_raft(&mut self, intent: &RaftIntent) -> Option<LabIntent> {
        self.step().board()?;
        let Board { kind: Kind::Raft(raft), refusal, .. } = self.board.as_mut()? else { return None };
        *refusal = None;
        raft.steer(intent).map(|(piece, place)| place_piece(piece, place))
    }

    /// The seed of the jobs, if the step is a round.
    pub(in crate::lab) fn round_seed(&self) -> Option<u64> {
        self.board
            .as_ref()
            .filter(|_| matches!(self.step().board(), Some(BoardSpec::Round(_))))
            .map(|board| board.seed)
    }

    /// A board with its own goal has nothing to do with the lab's cluster, so a closing step that only has text shows its outcome.
    pub(in crate::lab) fn add_closing_board(&self, world: &World, view: &mut LabView) {
        let step = self.step();
        let is_plain = step.activities.is_empty()
            && step.intents.is_empty()
            && step.point.is_empty()
            && step.rows.is_empty()
            && step.diagram.is_none();
        if let Some(board) = &self.board
            && self.is_last()
            && is_plain
            && board.step + 1 == self.index
            && self.lab.steps[board.step].has_own_goal()
        {
            self.add_board(ShownDecisions::All, world, view);
            view.has_unearned_solution = !board.meets_own_goal();
        }
    }

    pub(in crate::lab) fn add_board(&self, shown: ShownDecisions, world: &World, view: &mut LabView) {
        let (step, Some(board)) = (self.step(), &self.board) else { return };
        let is_open = step.board().is_some();
        let (content, headline, is_finished) = match &board.kind {
            Kind::Schedule(puzzle) if is_open => {
                let (schedule, headline) = puzzle.open_view(&board.choices, board.held);
                (BoardContent::Schedule(schedule), headline, board.meets_own_goal())
            }
            Kind::Schedule(puzzle) => {
                let mut schedule = puzzle.view(&board.choices, shown);
                schedule.now =
                    step.run.as_ref().map(|_| world.now().as_secs_f64() / puzzle.duration(1).as_secs_f64());
                (BoardContent::Schedule(schedule), None, false)
            }
            Kind::Packing(packing) => {
                let packing = if is_open { packing.view(&board.choices) } else { packing.live_view(world) };
                let (headline, is_finished) =
                    (packing.headline(), packing.is_stuck || packing.next.is_none());
                (BoardContent::Packing(packing), headline, is_finished)
            }
            Kind::Raft(raft) => {
                let headline = raft.is_met().then(|| view.phrases.get(Phrase::GoalMet).to_owned());
                (BoardContent::Raft(raft.clone()), headline, raft.is_met())
            }
            Kind::Sheet(question) if !is_open => (BoardContent::Sheet(Sheet::solved(question)), None, true),
            Kind::Sheet(question) => {
                let sheet = Sheet::new(question, &board.choices);
                if sheet.verdict == Some(false) {
                    (view.text, view.goal_met) = (sheet.feedback(), Some(false));
                }
                let is_met = sheet.verdict == Some(true);
                (
                    BoardContent::Sheet(sheet),
                    is_met.then(|| view.phrases.get(Phrase::GoalMet).to_owned()),
                    is_met,
                )
            }
            Kind::Slots(slots) => {
                let is_met = board.meets_own_goal();
                let headline = is_met.then(|| view.phrases.get(Phrase::GoalMet).to_owned());
                (BoardContent::Slots(slots.view(&board.choices)), headline, is_met)
            }
            Kind::Faults(faults) => {
                (BoardContent::Faults(faults.view(&board.choices, is_open, world)), None, true)
            }
        };
        if is_open && is_finished && headline.is_some() && board.held.is_none() && board.refusal.is_none() {
            view.goal_met = Some(!matches!(&content, BoardContent::Packing(packing) if packing.is_stuck));
        }
        view.board = Some(BoardView { is_open, content });
        if is_open {
            view.lead_with(board.refusal.as_ref().or(headline.as_ref()));
            self.add_board_buttons(board, is_finished, view);
        }
    }

    fn add_board_buttons(&self, board: &Board, is_finished: bool, view: &mut LabView) {
        if !board.choices.is_empty() {
            let tool = |phrase, does: Adjustment| Control {
                leads_on: false,
                ..Control::saying(phrase, does.intent())
            };
            view.tools =
                vec![tool(Phrase::Undo, Adjustment::Undo), tool(Phrase::StartOver, Adjustment::StartOver)];
        }
        if let Some(Held { piece, is_dragged: false, .. }) = board.held
            && let Kind::Schedule(puzzle) = &board.kind
        {
            let place = Control::staying(
                &format!("Place job {}", puzzle.names.or_number(piece)),
                LabIntent::Board(BoardIntent::Drop),
            );
            view.buttons = vec![Control {
                leads_on: false,
                ..Control::saying(Phrase::Cancel, LabIntent::Board(BoardIntent::Cancel))
            }];
            view.buttons.extend(
                (place_of(&board.choices, piece) > 0)
                    .then(|| Control::staying("Return to queue", place_piece(piece, 0))),
            );
            view.buttons.push(Control { is_main: true, ..place });
            return;
        }
        if self.step().buttons.is_empty() && !is_finished && !view.is_last {
            view.buttons = vec![match self.round_seed() {
                Some(_) => Control::new("Skip this round", LabIntent::Next),
                None => Control::saying(Phrase::SkipChallenge, LabIntent::Next),
            }];
        }
        if let Some(sheet) = board.sheet().filter(|_| !is_finished) {
            for button in &mut view.buttons {
                button.is_main = false;
            }
            view.buttons.push(Control {
                is_main: true,
                leads_on: false,
                is_retry: sheet.verdict.is_some() || board.refusal.is_some(),
                ..Control::saying(Phrase::CheckAnswer, sheet.check())
            });
        }
        let miss = match &board.kind {
            Kind::Raft(raft) => raft.miss().cloned(),
            Kind::Slots(slots) => slots.miss(&board.choices),
            _ => None,
        };
        if let Some(reason) = &miss {
            (view.text, view.goal_met) = (reason.clone(), Some(false));
        }
        if miss.is_some() || board.is_stuck() {
            for button in &mut view.buttons {
                button.is_main = false;
            }
            view.buttons.insert(
                0,
                Control {
                    is_main: true,
                    leads_on: false,
                    is_retry: true,
                    ..Control::saying(Phrase::TryAgain, Adjustment::StartOver.intent())
                },
            );
        }
        if self.round_seed().is_some() {
            let own = [
                Control::staying("New jobs", Adjustment::NewJobs.intent()),
                Control::staying("Share this round", LabIntent::ShareRound),
            ];
            view.buttons.splice(..0, own);
        }
    }
}
