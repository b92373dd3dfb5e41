//! Runs a lab in the page. It keeps the page's run in sync with the player, and turns the student's actions
//! into lab moves.

mod back;

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Command, Intervention, World};

use super::challenge::Task;
use super::experiment::{Stage, TRY_AGAIN};
use super::file::{Button, Lab};
use super::player::Player;
use super::retrace::Move;
use super::sweep::SweepRuns;
use super::variable::begins_with;
use super::view::{Control, LabView};
use super::{Adjustment, Phrase};

/// Steps that "Back" remembers.
const MOST_BACK: usize = 40;
/// An action that the student takes early can skip up to this many text-only steps.
const EARLY_STEPS: usize = 4;

/// An instruction that the page must carry out before the next [`Session::update`].
#[derive(Clone, Debug)]
pub enum Effect {
    /// Loads a new run, stopped at its start.
    Start(Box<RunSource>),
    /// Runs to this time as fast as possible, and then stops.
    Hurry(SimTime),
    Play {
        speed: f64,
        until: SimTime,
    },
    Pause,
    Send(Intent),
    /// Shows why a button had no effect.
    Notice(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The page is still showing a different run.
    Starting,
    /// The page's run is catching up with the player's.
    Syncing,
    Showing,
}

/// A lab in progress. An error from any method means that the lab file is wrong.
#[derive(Clone, Debug)]
pub struct Session {
    pub(super) player: Player,
    phase: Phase,
    earlier: Vec<Player>,
    /// The student's actions that aren't part of the lab.
    stray: Vec<Intervention>,
    /// The pending effect of the last button press.
    asked: Option<Effect>,
    /// The card to keep showing until the next step's values are computed.
    interim: LabView,
    sweep: SweepRuns,
    /// The seed of the last rounds whose results the student saw.
    seen_seed: Option<u32>,
    /// The moves in the rounds that the student left with Back, by the index of their step.
    left_rounds: BTreeMap<usize, Vec<Move>>,
}

impl Session {
    /// # Errors
    /// When the scenario or the first step can't be run.
    pub fn new(lab: Arc<Lab>) -> Result<Self, String> {
        Player::new(lab, None).map(Session::of)
    }

    pub(super) fn of(player: Player) -> Self {
        Session {
            asked: None,
            interim: LabView {
                title: player.lab.title.clone(),
                text: "Loading\u{2026}".to_owned(),
                ..LabView::default()
            },
            player,
            phase: Phase::Starting,
            earlier: Vec::new(),
            stray: Vec::new(),
            sweep: SweepRuns::default(),
            seen_seed: None,
            left_rounds: BTreeMap::new(),
        }
    }

    /// Restarts the lab with the same seed.
    ///
    /// # Errors
    /// The same as for [`Session::new`].
    pub fn again(&self) -> Result<Self, String> {
        Player::on(self.lab(), self.player.source.clone())
            .map(|player| Session { seen_seed: self.seen_seed, ..Session::of(player) })
    }

    /// When the rounds begin, asks `seed` whether to replace their numbers. The next update records that as a move.
    pub fn deal_rounds(&mut self, seed: impl FnOnce(&Lab) -> Option<u32>) {
        if self.seen_seed.is_none() && self.player.has_default_rounds() {
            self.seen_seed = seed(&self.player.lab);
        }
    }

    pub fn path(&self) -> &[Move] {
        &self.player.path
    }

    /// Whether the lab is unfinished, and the student has done more than click through it.
    pub fn has_work(&self) -> bool {
        let is_work = |one: &Move| {
            matches!(one, Move::Press(LabIntent::Answer(_) | LabIntent::Set(..) | LabIntent::Script(_)))
        };
        !self.player.is_last() && self.path().iter().any(is_work)
    }

    /// Whether nothing was skipped on the way here. The caller says which steps' challenges were met, because grading
    /// a script takes a worker.
    pub fn is_complete(&self, has_met_challenge: &dyn Fn(&str) -> bool) -> bool {
        self.player.is_complete(has_met_challenge)
    }

    pub fn step_id(&self) -> &str {
        &self.player.step().id
    }

    /// The ID of the step whose goal the student is working on. An experiment's run and result belong to its setup.
    pub fn goal_step_id(&self) -> &str {
        match self.player.step().stage() {
            Some(Stage::Run | Stage::Verdict) => &self.player.lab.steps[self.player.attempt.step].id,
            Some(Stage::Setup) | None => self.step_id(),
        }
    }

    /// The challenge of the current step.
    pub fn task(&self) -> Option<Task> {
        self.player.task()
    }

    /// The seed of the jobs, if the step is a round on the schedule board.
    pub fn round_seed(&self) -> Option<u64> {
        self.player.round_seed()
    }

    /// The player's world at the start of the step.
    pub const fn world(&self) -> &World {
        &self.player.world
    }

    pub const fn outbox(&mut self) -> &mut Vec<Intent> {
        &mut self.player.outbox
    }

    /// The speed of a step in which time passes, and where the clock stops next, which may be `now`.
    pub fn run(&self, now: SimTime) -> Option<(f64, SimTime)> {
        let pause = self.player.pauses.iter().map(|(at, _)| *at).find(|at| *at >= now);
        self.player.step().run.as_ref().map(|run| (run.speed, pause.unwrap_or(self.end())))
    }

    /// Continues from the page state that a link restored. Actions outside the lab stay outside it, as they
    /// were for the sender.
    pub fn adopt(&mut self, page: &World) {
        self.phase = Phase::Showing;
        if !self.player.step().is_free() {
            self.stray = self.other_acts(page);
        }
    }

    pub fn lab(&self) -> Arc<Lab> {
        Arc::clone(&self.player.lab)
    }

    /// Whether the page has caught up with the current step.
    pub fn is_ready(&self) -> bool {
        self.phase == Phase::Showing
    }

    /// Handles a control on the lab card.
    ///
    /// # Errors
    /// When the step's actions or the next step fail.
    pub fn press(&mut self, intent: &LabIntent, page: &World) -> Result<(), String> {
        if self.player.approach.is_some() {
            return Ok(());
        }
        // Changing a setting during or after a run starts the next try.
        if matches!(Adjustment::of(intent), Some(Adjustment::Place(..)))
            && matches!(self.player.step().stage(), Some(Stage::Run | Stage::Verdict))
        {
            self.press(&TRY_AGAIN, page)?;
        }
        let mut next = self.player.clone();
        let step = self.player.step();
        let button = if let LabIntent::Press(number) = intent { step.buttons.get(*number) } else { None };
        if let Some(button) = button.filter(|button| button.stay) {
            // Send it as the student's own action, so that the page explains any failure.
            let intents = button.intents.clone();
            self.player.outbox.extend(intents);
            return Ok(());
        }
        match intent {
            LabIntent::Set(..) | LabIntent::Script(_) => {
                return self.player.make(Move::Press(intent.clone()));
            }
            LabIntent::Board(intent) => {
                return self
                    .player
                    .hold(*intent)
                    .map_or(Ok(()), |placed| self.player.make(Move::Press(placed)));
            }
            LabIntent::Raft(intent) => {
                return self
                    .player
                    .steer_raft(intent)
                    .map_or(Ok(()), |made| self.player.make(Move::Press(made)));
            }
            LabIntent::Back => self.go_back(),
            LabIntent::Return => {}
            LabIntent::Continue => {
                if self.is_at_pause(page) {
                    self.asked = Some(self.play(page));
                }
                return Ok(());
            }
            LabIntent::ShowList
            | LabIntent::CloseList
            | LabIntent::Open(_)
            | LabIntent::Incident
            | LabIntent::Investigate(_)
            | LabIntent::Read(_)
            | LabIntent::ResetProgress
            | LabIntent::ShareRound
            | LabIntent::Leave => {
                return Ok(());
            }
            // The step's end isn't known yet, and finding it would take more than a frame.
            LabIntent::Next if step.is_free() || step.run.is_some() && !self.is_ready() => {
                self.asked = Some(Effect::Hurry(self.player.deadline));
                return Ok(());
            }
            _ => {
                if self.is_ready() && step.is_free() {
                    next.take_world(page);
                    // The student's own actions can make this fail, which isn't an error in the lab file.
                    if let Some(Err(why)) = button.map(|button| next.clone().carry_out(&button.intents)) {
                        self.asked = Some(Effect::Notice(why));
                        return Ok(());
                    }
                } else if self.is_ready() && button.is_some() {
                    next.make(Move::Wait(page.now().min(self.end())))?;
                }
                next.make(Move::Press(intent.clone()))?;
                self.go_on(next);
                self.resume_rounds()?;
            }
        }
        self.sync_again();
        Ok(())
    }

    /// Checks the page's run, and returns the effects to apply. Call it once per frame.
    ///
    /// # Errors
    /// When a step can't be carried out.
    pub fn update(&mut self, page: &World) -> Result<Vec<Effect>, String> {
        if self.is_ready() && !self.player.step().ignores_scene() {
            self.watch(page)?;
        }
        self.player.update_exercise(&mut self.seen_seed)?;
        let mut effects = Vec::new();
        if !self.is_ready() {
            let is_prepared = self.player.prepare()?;
            if self.player.approach.is_some() {
                return Ok(vec![Effect::Pause]);
            }
            effects = self.catch_up(page);
            if !effects.is_empty() || !is_prepared {
                effects.insert(0, Effect::Pause);
                return Ok(effects);
            }
            self.phase = Phase::Showing;
            effects.push(self.play(page));
        }
        self.player.advance_sweep(&mut self.sweep)?;
        effects.extend(self.asked.take().map(|asked| match asked {
            Effect::Hurry(at) => Effect::Hurry(at.min(self.end())),
            other => other,
        }));
        effects.extend(self.player.outbox.drain(..).map(Effect::Send));
        Ok(effects)
    }

    /// The lab card for the page's current world.
    pub fn view(&self, page: &World, playing: bool) -> LabView {
        if self.player.approach.is_some() {
            return self.interim.clone();
        }
        let is_live = self.is_ready() && self.player.step().run.is_some();
        let world = if is_live { page } else { &self.player.world };
        let mut view = self.player.view_of(world, self.player.sweep_view(&self.sweep));
        view.can_go_back = !self.earlier.is_empty();
        if is_live {
            if let Some((_, text)) = self.player.pauses.iter().rfind(|(at, _)| *at <= page.now()) {
                view.text.clone_from(text);
            }
            let since = |at: SimTime| at.since(self.player.world.now()).as_secs_f64();
            view.progress = Some((since(page.now()) / since(self.end()).max(1e-6)).min(1.0) as f32);
        }
        if !self.is_ready() {
            view.pointers.clear();
        } else if self.has_left(page) {
            view.pointers.clear();
            let back = Control::saying(Phrase::ReturnToLab, LabIntent::Return);
            view.note = Some((view.phrases.get(Phrase::LeftLab).to_owned(), back));
        } else if !playing && self.is_at_pause(page) {
            view.progress = None;
            view.buttons.insert(
                0,
                Control { is_main: true, ..Control::saying(Phrase::Continue, LabIntent::Continue) },
            );
        } else if is_live && !view.is_hands_on() && (!playing || self.player.step().is_free()) {
            let (phrase, intent) =
                if playing { (Phrase::Pause, Intent::Pause) } else { (Phrase::Play, Intent::Play) };
            view.buttons.push(Control {
                leads_on: false,
                phrase: Some(phrase),
                ..Control::sending(phrase.english(), intent)
            });
        }
        view
    }

    /// Whether the page has diverged from the lab, with extra actions, missing actions or a different time.
    fn has_left(&self, page: &World) -> bool {
        let (step, world) = (self.player.step(), &self.player.world);
        if step.ignores_scene() {
            return false;
        }
        // The student may rewind a finished experiment to see what happened.
        if step.stage() == Some(Stage::Verdict) && page.now() < world.now() {
            return !self.stray.is_empty();
        }
        !self.stray.is_empty()
            || !step.is_free() && !page.interventions().starts_with(world.interventions())
            || step.run.is_none() && page.now() != world.now()
    }

    /// Plays up to the step's next pause or to its end, if time passes in it.
    fn play(&self, page: &World) -> Effect {
        let run = self.run(page.now() + SimDuration::from_micros(1));
        run.map_or(Effect::Pause, |(speed, until)| Effect::Play { speed, until })
    }

    fn is_at_pause(&self, page: &World) -> bool {
        self.is_ready() && self.player.pauses.iter().any(|(at, _)| *at == page.now())
    }

    /// The time at which the clock stops in this step.
    fn end(&self) -> SimTime {
        let ahead = self.player.ahead.as_ref().filter(|_| self.player.step().run.is_some());
        ahead.map_or(self.player.deadline, |ahead| ahead.world.now())
    }

    fn sync_again(&mut self) {
        self.stray.clear();
        self.asked = None;
        if self.is_ready() {
            self.phase = Phase::Syncing;
        }
    }

    pub(super) fn go_on(&mut self, next: Player) {
        let left = std::mem::replace(&mut self.player, next);
        let sweep = left.sweep_view(&self.sweep);
        self.interim = LabView { can_go_back: !self.earlier.is_empty(), ..left.view_of(&left.world, sweep) };
        self.player.has_skipped |=
            self.path().last() == Some(&Move::Press(LabIntent::Next)) && left.would_skip_goal(&self.interim);
        if left.step().run.is_none() && left.visits != self.player.visits {
            if self.earlier.len() == MOST_BACK {
                self.earlier.remove(0);
            }
            self.earlier.push(left);
        }
        self.sync_again();
    }

    /// The effects that bring the page's run closer to the player's. Empty once they match.
    fn catch_up(&mut self, page: &World) -> Vec<Effect> {
        let (world, planned) = (&self.player.world, &self.player.source.scenario.interventions);
        let missing = world
            .interventions()
            .strip_prefix(page.interventions())
            .filter(|_| self.phase != Phase::Starting);
        let next_act = missing.into_iter().flatten().find(|act| !planned.contains(act));
        let stop = next_act.map_or(world.now(), |act| act.at);
        let Some(missing) = missing.filter(|_| page.now() <= stop) else {
            self.phase = Phase::Syncing;
            return vec![Effect::Start(Box::new(self.player.source.clone()))];
        };
        if page.now() < stop || page.next_at().is_some_and(|next| next <= stop) {
            return vec![Effect::Hurry(stop)];
        }
        let due = missing.iter().take_while(|act| act.at == stop);
        due.map(|act| Effect::Send(Intent::Do(act.command.clone()))).collect()
    }

    /// Ends the step when its time is up, or when the student has done what it asks.
    fn watch(&mut self, page: &World) -> Result<(), String> {
        let player = &self.player;
        if let Some(run) = player.step().run.as_ref().filter(|run| run.free) {
            if page.now() >= player.deadline
                || run.until.as_ref().is_some_and(|until| until.holds(player.facts(page)))
            {
                let mut next = player.clone();
                next.take_world(page);
                next.make(Move::EndStep)?;
                self.go_on(next);
            }
            return Ok(());
        }
        let acts = self.other_acts(page);
        if acts != self.stray {
            match self.after_acts(&acts) {
                Some(next) => self.go_on(next),
                None => self.stray = acts,
            }
        } else if acts.is_empty() && player.step().run.is_some() && page.now() >= self.end() {
            self.press(&LabIntent::Next, page)?;
        }
        Ok(())
    }

    /// The page's actions that come from neither the lab nor its scenario.
    fn other_acts(&self, page: &World) -> Vec<Intervention> {
        let (done, planned) = (page.interventions(), &self.player.source.scenario.interventions);
        let shared = done.iter().zip(self.player.world.interventions()).take_while(|(a, b)| a == b).count();
        done[shared..].iter().filter(|act| !planned.contains(act)).cloned().collect()
    }

    /// The player after the student's actions, if this step or one shortly after it asks for them.
    fn after_acts(&self, acts: &[Intervention]) -> Option<Player> {
        let step = self.player.step();
        let is_watched = step.run.is_some() && step.buttons.is_empty() && step.accepts.is_empty();
        let last = acts.last().filter(|_| !is_watched)?;
        let mut next = self.player.clone();
        next.make(Move::Wait(last.at.min(self.end()))).ok()?;
        for _ in 0..=EARLY_STEPS {
            let is_done = |button: &Button| {
                let commands = button.intents.iter().filter_map(|intent| next.commands_of(intent).ok()?);
                let commands: Vec<Command> = commands.flatten().collect();
                !button.stay
                    && !commands.is_empty()
                    && commands.iter().all(|one| acts.iter().any(|act| act.command == *one))
            };
            let step = next.step();
            if let Some(number) = step.buttons.iter().position(is_done) {
                return next.make(Move::Press(LabIntent::Press(number))).ok().map(|()| next);
            }
            if step.accepts.iter().any(|words| begins_with(&last.command, words)) {
                next.make(Move::Act(Intervention { at: next.world.now(), command: last.command.clone() }))
                    .ok()?;
                return next.make(Move::EndStep).ok().map(|()| next);
            }
            if step.run.is_some() || !step.buttons.is_empty() {
                break;
            }
            next.make(Move::EndStep)
                .ok()
                .filter(|()| next.step().start_at.is_none() && next.step().resume.is_none())?;
        }
        None
    }
}
