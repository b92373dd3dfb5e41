//! Records a student's path through a lab as a list of moves, and replays it from a link.

use std::sync::Arc;

use switchyard_actions::baseline::visitor_acts;
use switchyard_actions::timeline::is_flooded;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Intervention, Progress, World};

use super::lookahead::{SLICE, run_to};
use super::{Lab, Player, Session};

/// An input that advances a [`Player`].
#[derive(Clone, Debug, PartialEq)]
pub enum Move {
    /// An answer, a button, a setting or "Next".
    Press(LabIntent),
    /// The step ends without a button press, because its time is up or the student did what it asks.
    EndStep,
    /// Time passes up to this moment.
    Wait(SimTime),
    Act(Intervention),
    /// The world restarts, because the student rewound to before the step began.
    Restart,
}

impl Player {
    /// Applies a move and records it.
    pub(super) fn make(&mut self, next: Move) -> Result<(), String> {
        let is_experiment = self.step().stage().is_some();
        if is_experiment && !self.step().is_free() && !matches!(next, Move::Press(_)) {
            return Err(self.step().error("only its settings can change this run"));
        }
        self.tries.extend(self.judged_try(Some(&next)));
        match &next {
            Move::Press(intent @ LabIntent::Set(..)) if self.step().has_board() || is_experiment => {
                if !self.apply(intent)? {
                    return Ok(());
                }
            }
            Move::Press(intent) if next.is_slide() => {
                self.press(intent)?;
                // Each value that was tried in a step stays in the path, once.
                let mut tries = self.path.iter().rev().take_while(|old| old.adjustment().is_some());
                if let Some(back) = tries.position(|old| *old == next) {
                    self.path.remove(self.path.len() - 1 - back);
                }
            }
            Move::Press(intent @ LabIntent::Set(setting, _)) => {
                self.press(intent)?;
                // Tuning doesn't affect later steps, so keep only the last choice for each setting.
                self.path
                    .retain(|old| !matches!(old, Move::Press(LabIntent::Set(other, _)) if other == setting));
            }
            Move::Press(intent @ LabIntent::Script(_)) => {
                self.press(intent)?;
                // Only the last script of a step counts.
                self.path.pop_if(|old| matches!(old, Move::Press(LabIntent::Script(_))));
            }
            Move::Press(intent) => self.press(intent)?,
            Move::EndStep => self.leave(None)?,
            Move::Wait(at) => {
                let passes = *at > self.world.now();
                run_to(&mut self.world, *at)?;
                if !passes {
                    return Ok(());
                }
            }
            Move::Act(act) => {
                run_to(&mut self.world, act.at)?;
                self.world.apply(act.command.clone()).map_err(|error| error.to_string())?;
            }
            Move::Restart => self.world = self.source.loaded_world().map_err(|error| error.to_string())?,
        }
        self.path.push(next);
        Ok(())
    }

    /// Adopts the page's world, and records the moves that lead to it.
    pub(super) fn take_world(&mut self, page: &World) {
        let [own, all] = [&self.world, page].map(|world| visitor_acts(world, &self.source.scenario));
        let is_later =
            |new: &&[Intervention]| new.first().map_or(page.now(), |act| act.at) >= self.world.now();
        let new = all.strip_prefix(own.as_slice()).filter(is_later);
        self.path.extend(new.is_none().then_some(Move::Restart));
        self.path.extend(new.unwrap_or(&all).iter().cloned().map(Move::Act));
        self.path.push(Move::Wait(page.now()));
        self.world = page.clone();
    }
}

/// Replays a link's moves, one slice at a time.
#[derive(Debug)]
pub struct Retrace {
    pub session: Session,
    /// The intents that earlier steps sent to the page.
    pub earlier_intents: Vec<Intent>,
    /// The remaining moves, in reverse order.
    moves: Vec<Move>,
    goal: Option<String>,
    /// Bounds the search for a step that a link names without a path. The search presses "Next" and the
    /// buttons in turn.
    presses: usize,
}

impl Retrace {
    pub fn new(
        lab: Arc<Lab>,
        source: RunSource,
        path: &[Move],
        goal: Option<String>,
    ) -> Result<Self, String> {
        if goal.as_ref().is_some_and(|id| lab.index_of(id).is_none()) {
            return Err(format!("the lab has no such step; choose one of {}", lab.step_ids().join(", ")));
        }
        Ok(Retrace {
            presses: if path.is_empty() { 4 * lab.steps.len() } else { 0 },
            session: Session::of(Player::on(lab, source)?),
            earlier_intents: Vec::new(),
            moves: path.iter().rev().cloned().collect(),
            goal,
        })
    }

    /// Runs one slice. Returns whether the target step has been reached and prepared.
    pub fn advance(&mut self) -> Result<bool, String> {
        let player = &mut self.session.player;
        if is_flooded(&player.world) {
            return Err("replaying its steps would flood the simulated network".to_owned());
        }
        if !player.prepare()? {
            return Ok(false);
        }
        let until = match self.moves.last() {
            None => return self.go_towards_goal(),
            Some(Move::Wait(at) | Move::Act(Intervention { at, .. })) => Some(*at),
            Some(Move::Press(LabIntent::Next)) if player.step().is_free() => Some(player.deadline),
            Some(_) => None,
        };
        if until.is_some_and(|at| player.world.run_until(at, SLICE) == Progress::OutOfBudget) {
            return Ok(false);
        }
        match self.moves.pop() {
            Some(wait @ Move::Wait(_)) => player.path.push(wait),
            Some(
                within @ (Move::Act(_)
                | Move::Restart
                | Move::Press(LabIntent::Set(..) | LabIntent::Script(_))),
            ) => {
                player.make(within)?;
            }
            Some(onward) => {
                self.earlier_intents.append(&mut player.outbox);
                let mut next = player.clone();
                next.make(onward)?;
                self.session.go_on(next);
            }
            None => {}
        }
        Ok(false)
    }

    fn go_towards_goal(&mut self) -> Result<bool, String> {
        let (player, step) = (&self.session.player, self.session.player.step());
        if self.goal.as_ref().is_none_or(|id| *id == step.id) {
            return Ok(true);
        }
        let lost = "its step can't be reached (the link is incomplete, or the lab has changed); go through the lab to that step and click Share";
        self.presses = self.presses.checked_sub(1).ok_or(lost)?;
        let turn = player.visits[player.index] as usize - 1;
        let button = (0..step.buttons.len()).filter(|number| !step.buttons[*number].stay).cycle().nth(turn);
        let answer = step
            .answers
            .iter()
            .any(|answer| answer.then.is_some())
            .then(|| LabIntent::Answer(turn % step.answers.len()));
        let press = button.filter(|_| step.run.is_none() || step.is_free()).map(LabIntent::Press);
        self.moves.push(Move::Press(press.or(answer).unwrap_or(LabIntent::Next)));
        Ok(false)
    }
}
