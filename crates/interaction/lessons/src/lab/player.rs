//! Runs a lab's steps on a separate world, so that they don't depend on frame timing or on the student's
//! other actions.

use std::sync::Arc;

use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_controls::intent::{Intent, LabIntent, Tab};
use switchyard_controls::resolve::resolve;
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Command, World};

use super::Adjustment;
use super::board::Board;
use super::exercise::Exercise;
use super::experiment::{Attempt, TRY_AGAIN};
use super::file::{Button, Lab, Step};
use super::goals::Try;
use super::lookahead::{Lookahead, run_to};
use super::retrace::Move;
use super::sweep::Sweep;
use super::tuning::Trial;
use super::variable::{Facts, Variable};

/// Why a step can't be prepared. Each variant holds a message for the lab's author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepError {
    /// It needs too many simulation events.
    TooLong(String),
    Invalid(String),
}

impl From<StepError> for String {
    fn from((StepError::TooLong(message) | StepError::Invalid(message)): StepError) -> String {
        message
    }
}

/// A lab at one of its steps. An error from any method means that the lab file is wrong.
#[derive(Clone, Debug)]
pub struct Player {
    pub(super) lab: Arc<Lab>,
    pub(super) source: RunSource,
    /// The world at time 0, which is quicker to copy than to make again.
    beginning: Arc<World>,
    pub(super) index: usize,
    /// The world at the start of the step. In a free step, it is the latest copy of the page's world.
    pub(super) world: World,
    /// Runs the world to the step's start time. The step isn't set up until this finishes.
    pub(super) approach: Option<Lookahead>,
    /// When the step's time is over.
    pub(super) deadline: SimTime,
    /// Computes the end of a running step, or the baseline column of a comparison step.
    pub(super) ahead: Option<Lookahead>,
    /// When the clock pauses during the step, and the caption for each pause.
    pub(super) pauses: Vec<(SimTime, String)>,
    /// The index of the sweep's value at which the slider is.
    pub(super) slider: usize,
    /// The latest board, with the student's choices.
    pub(super) board: Option<Board>,
    /// The current step's exercise.
    pub(super) exercise: Option<Exercise>,
    /// The try at the latest experiment.
    pub(super) attempt: Attempt,
    /// The step index and answer index of the student's last answer.
    pub(super) guess: Option<(usize, usize)>,
    /// The current and initial trials of a tuning exercise.
    pub(super) trials: Option<(Trial, Trial)>,
    /// For each step, the script that the visitor wrote for its challenge.
    pub(super) scripts: Vec<Option<Arc<str>>>,
    /// Intents for the page that are not sent yet.
    pub(super) outbox: Vec<Intent>,
    /// For each step, how often it was entered.
    pub(super) visits: Vec<u64>,
    /// The saved world of each step that another step resumes from.
    pub(super) kept: Vec<Option<Arc<World>>>,
    /// The moves that led here.
    pub(super) path: Vec<Move>,
    /// The student's tries at goals, other than one that the current step still shows.
    pub(super) tries: Vec<Try>,
    /// Whether the student has skipped a goal other than a script's.
    pub(super) has_skipped: bool,
}

impl Player {
    /// Starts at the first step. `seed` overrides the scenario's seed.
    ///
    /// # Errors
    /// When the scenario or the first step can't be run.
    pub fn new(lab: Arc<Lab>, seed: Option<u64>) -> Result<Self, String> {
        let mut source = lab.source();
        source.scenario.seed = seed.unwrap_or(source.scenario.seed);
        Self::on(lab, source)
    }

    pub(super) fn on(lab: Arc<Lab>, source: RunSource) -> Result<Self, String> {
        let world = source.loaded_world().map_err(|error| error.to_string())?;
        let mut player = Player {
            path: Vec::new(),
            tries: Vec::new(),
            has_skipped: false,
            beginning: Arc::new(world.clone()),
            world,
            visits: vec![0; lab.steps.len()],
            scripts: vec![None; lab.steps.len()],
            kept: vec![None; lab.steps.len()],
            pauses: Vec::new(),
            slider: lab.sweep.as_ref().map_or(0, Sweep::start),
            lab,
            source,
            index: 0,
            deadline: SimTime::ZERO,
            approach: None,
            ahead: None,
            guess: None,
            board: None,
            exercise: None,
            attempt: Attempt::default(),
            trials: None,
            outbox: Vec::new(),
        };
        player.lab.steps.iter().try_for_each(|step| step.check_things(&player.world))?;
        player.enter(0)?;
        Ok(player)
    }

    pub(super) fn step(&self) -> &Step {
        &self.lab.steps[self.index]
    }

    pub(super) fn is_last(&self) -> bool {
        self.index + 1 == self.lab.steps.len()
    }

    pub(super) fn facts<'a>(&self, world: &'a World) -> Facts<'a> {
        Facts { world, visits: self.visits[self.index] }
    }

    /// A variable's value at the start of the step.
    pub fn variable(&self, variable: &Variable) -> Option<u64> {
        variable.value(self.facts(&self.world))
    }

    /// Runs one slice of the lookahead. Returns whether it is finished.
    ///
    /// # Errors
    /// When the step takes too long.
    pub fn prepare(&mut self) -> Result<bool, StepError> {
        if let Some(mut approach) = self.approach.take() {
            approach
                .advance(&mut |_| false)
                .map_err(|problem| StepError::TooLong(self.step().error(&problem)))?;
            if !approach.is_done {
                self.approach = Some(approach);
                return Ok(false);
            }
            self.world = approach.world;
            self.arrive().map_err(StepError::Invalid)?;
        }
        let Some(ahead) = &mut self.ahead else { return Ok(true) };
        let (step, visits) = (&self.lab.steps[self.index], self.visits[self.index]);
        let mut ends = |world: &World| {
            let Some(run) = &step.run else { return has_come_as_far(&self.world, world) };
            let facts = Facts { world, visits };
            let is_over = run.until.as_ref().is_some_and(|until| until.holds(facts));
            let pause = run.pauses.get(self.pauses.len()).filter(|(when, _)| !is_over && when.holds(facts));
            if pause.is_some() && step.stage().is_some() {
                self.attempt.paused = Some(Arc::new(world.clone()));
            }
            self.pauses.extend(pause.map(|(_, text)| (world.now(), text.fill(facts))));
            is_over
        };
        ahead.advance(&mut ends).map_err(|problem| StepError::TooLong(step.error(&problem)))?;
        Ok(ahead.is_done)
    }

    /// Handles a control on the lab card. Controls that this step doesn't have are ignored.
    ///
    /// # Errors
    /// When the step's actions or the next step fail.
    pub fn press(&mut self, intent: &LabIntent) -> Result<(), String> {
        while self.approach.is_some() {
            self.prepare()?;
        }
        let lab = Arc::clone(&self.lab);
        let step = &lab.steps[self.index];
        match *intent {
            _ if *intent == TRY_AGAIN && step.stage().is_some() => {
                self.try_again();
                Ok(())
            }
            LabIntent::Answer(number) if number < step.answers.len() => {
                self.guess = Some((self.index, number));
                self.press_button(&step.answers[number])
            }
            LabIntent::Press(number) if number < step.buttons.len() => {
                self.press_button(&step.buttons[number])
            }
            LabIntent::Set(number, value) => match Adjustment::decode(number, value) {
                Adjustment::Slide(value) => {
                    self.slider = lab.sweep.as_ref().map_or(0, |sweep| value.min(sweep.len() - 1));
                    Ok(())
                }
                Adjustment::Place(..) if step.stage().is_some() => self.apply(intent).map(drop),
                Adjustment::Tune(..) => self.apply(intent).map(drop).map_err(|problem| step.error(&problem)),
                _ => Ok(()),
            },
            LabIntent::Script(_) => self.apply(intent).map(drop),
            LabIntent::Next if step.run.is_some() => {
                self.ahead.get_or_insert_with(|| Lookahead::new(self.world.clone(), self.deadline));
                while !self.prepare()? {}
                if let Some(ahead) = self.ahead.take() {
                    self.world = ahead.world;
                }
                self.leave(None)
            }
            LabIntent::Next if step.buttons.iter().all(|button| button.stay) => self.leave(None),
            _ => Ok(()),
        }
    }

    fn press_button(&mut self, button: &Button) -> Result<(), String> {
        self.carry_out(&button.intents).map_err(|problem| self.step().error(&problem))?;
        if button.stay { Ok(()) } else { self.leave(button.then.as_ref()) }
    }

    /// The commands for an intent, or `None` if the page handles it.
    pub(super) fn commands_of(&self, intent: &Intent) -> Result<Option<Vec<Command>>, String> {
        let situation = IntentContext { world: &self.world, selection: &[] };
        Ok(match resolve(intent, &situation).map_err(|error| error.to_string())? {
            Some(Action::Apply(commands) | Action::ApplyAt(_, commands)) => Some(commands),
            _ => None,
        })
    }

    pub(super) fn carry_out(&mut self, intents: &[Intent]) -> Result<(), String> {
        for intent in intents {
            let Some(commands) = self.commands_of(intent)? else {
                self.outbox.push(intent.clone());
                continue;
            };
            for command in commands {
                self.world.apply(command).map_err(|error| error.to_string())?;
            }
        }
        Ok(())
    }

    /// Moves to the step `to`. The default is the first matching branch, then the step's `then`, then the
    /// next step.
    pub(super) fn leave(&mut self, to: Option<&String>) -> Result<(), String> {
        if self.is_last() {
            return Ok(());
        }
        if self.awaits_alert() {
            return self.enter(self.index);
        }
        let step = self.step();
        let branch = step.branches.iter().find(|(condition, _)| condition.holds(self.facts(&self.world)));
        let id = to.or(branch.map(|(_, id)| id)).or(step.then.as_ref());
        self.enter(id.and_then(|id| self.lab.index_of(id)).unwrap_or(self.index + 1))
    }

    fn enter(&mut self, index: usize) -> Result<(), String> {
        self.index = index;
        self.pauses.clear();
        let previous = self.exercise.take();
        self.exercise = self
            .step()
            .exercise()
            .map(|spec| Exercise::new(spec, self.source.scenario.seed as u32).after(previous));
        self.visits[index] += 1;
        let Some(at) = self.step().start_at else { return self.arrive() };
        self.approach = Some(Lookahead::new(World::clone(&self.beginning), at));
        Ok(())
    }

    pub(super) fn arrive(&mut self) -> Result<(), String> {
        let lab = Arc::clone(&self.lab);
        let step = &lab.steps[self.index];
        self.set_up(step).map_err(|problem| step.error(&problem))
    }

    fn set_up(&mut self, step: &Step) -> Result<(), String> {
        if let Some(index) = step.resume.as_ref().and_then(|id| self.lab.index_of(id)) {
            let kept = self.kept[index]
                .as_deref()
                .ok_or("\"resume\" names a step that hasn't been reached yet; name an earlier step")?;
            self.world = kept.clone();
        }
        let now = self.world.now();
        run_to(&mut self.world, now)?;
        if step.run.as_ref().is_some_and(|run| run.baseline) {
            // The Charts view compares the run with its baseline. A tab that the step opens itself comes later and wins.
            self.outbox.push(Intent::OpenTab(Tab::Charts));
        }
        self.trials = None;
        step.activities.iter().try_for_each(|activity| activity.set_up(self))?;
        self.carry_out(&step.intents)?;
        let now = now + step.advance;
        if !step.advance.is_zero() {
            run_to(&mut self.world, now)?;
        }
        if step.assert.as_ref().is_some_and(|claim| !claim.holds(self.facts(&self.world))) {
            if self.source.scenario != self.lab.source().scenario {
                return Err(
                    "this step doesn't work with the chosen seed or policy; open the lab without them"
                        .to_owned(),
                );
            }
            return Err(
                "the \"assert\" condition is false; fix the condition or the steps before it".to_owned()
            );
        }
        if self.lab.steps.iter().any(|other| other.resume.as_ref() == Some(&step.id)) {
            self.kept[self.index] = Some(Arc::new(self.world.clone()));
        }
        if !step.answers.is_empty() {
            self.guess = None;
        }
        self.deadline =
            self.experiment_deadline().unwrap_or(step.run.as_ref().map_or(now, |run| now + run.lasts));
        self.ahead = match &step.run {
            Some(run) if !run.free => Some(Lookahead::new(self.world.clone(), self.deadline)),
            None if step.columns.is_some() => {
                let limit = if all_started(&self.world) { SimTime::MAX } else { now };
                Some(Lookahead::new(World::clone(&self.beginning), limit))
            }
            _ => None,
        };
        Ok(())
    }
}

fn all_started(world: &World) -> bool {
    world.submitted() as usize == world.jobs().len()
        && world.login().unanswered() == 0
        && world.counts().pending == 0
}

/// Whether the jobs of `other` have also all started, or all ended, so that both runs' wait times are final.
fn has_come_as_far(shown: &World, other: &World) -> bool {
    if shown.is_done() { other.is_done() } else { all_started(shown) && all_started(other) }
}
