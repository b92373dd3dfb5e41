//! Write a scheduler: which script is being scored, what came of it, and when it takes over the cluster.
//!
//! The text being edited belongs to the browser (`web/shell/script/`), which draws the JSON of [`ScriptState::view`]. A script
//! is scored on the whole workload first, and only one that passes reaches the live cluster.

mod attempt;
mod board;
mod caption;
mod chart;
mod fields;
mod follow;
mod goal_plot;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use board::examples;
pub use caption::sample;
pub use chart::draw_chart;
pub use follow::Follow;
use switchyard_actions::policy::policy_asked;
use switchyard_actions::switch::backfill_wanted;
use switchyard_controls::intent::{Intent, LabIntent, ScriptIntent, Tab};
use switchyard_engine::compare::scoreboard::{Entry, Scores};
use switchyard_lessons::lab::{Challenge, Task, challenge_entry};
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::{CustomError, Policy, Script};
use switchyard_sim::{Command, World};
use switchyard_workload::LimitModel;

/// What the view is about.
#[derive(Clone, Copy, Debug)]
pub struct Setting<'a> {
    /// The run's sequence number in this session.
    pub run: u64,
    pub source: &'a RunSource,
    pub world: &'a World,
    /// The challenge of the lab's current step.
    pub task: Option<&'a Task>,
    /// The current challenge's number, starting at 1, and how many the lab has.
    pub position: (usize, usize),
    pub is_open: bool,
}

/// What the page has to do.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Have the worker score this, in place of anything that it is still scoring.
    Score(Entry),
    /// Stop the worker.
    Cancel,
    Follow(Box<Follow>),
    Send(Intent),
}

/// Why a script is being scored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    /// The visitor pressed Run.
    Run,
    /// It is the starting script of a challenge.
    Start,
    /// The cluster has the script already, or the conditions have changed.
    Refresh,
}

/// Where an error showed up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// Before the script could replace the cluster's policy.
    Rejected,
    /// In the replay of a script that was accepted earlier, or came with the run.
    Replay,
    Live,
}

#[derive(Clone, Debug, PartialEq)]
struct Failure {
    error: CustomError,
    script: Arc<str>,
    stage: Stage,
}

/// What a score depends on, besides the run's jobs.
#[derive(Clone, Debug, PartialEq)]
struct Candidate {
    script: Option<Script>,
    backfill: bool,
    limits: LimitModel,
}

impl Candidate {
    fn of(script: Option<&Script>, setting: Setting<'_>) -> Self {
        let (backfill, limits) = match setting.task {
            // A challenge has its own conditions.
            Some(_) => (false, LimitModel::AsGiven),
            None => (script.is_some() && backfill_wanted(setting.world), setting.world.limits()),
        };
        Candidate { script: script.cloned(), backfill, limits }
    }

    fn entry(&self, purpose: Purpose, setting: Setting<'_>) -> Result<Entry, CustomError> {
        let (world, limits) = (setting.world, self.limits.to_string());
        let Some(script) = &self.script else { return Ok(Entry { policy: None, limits }) };
        if setting.task.is_some() {
            return challenge_entry(setting.source, script);
        }
        // A scenario can combine a script with any policy.
        let live = Some(policy_asked(world))
            .filter(|live| purpose == Purpose::Refresh && live.script() == Some(script));
        let policy = live.map_or_else(|| world.policies().for_script(script.text(), self.backfill), Ok);
        Ok(Entry { policy: Some(policy.map_err(|error| CustomError::new(error.to_string()))?), limits })
    }
}

#[derive(Debug, Default)]
pub struct ScriptState {
    /// The script that last came from a link, a scenario or a lab, and how many have come.
    given: (Arc<str>, u32),
    /// Likewise for a link's text that hasn't been run.
    linked_draft: (String, u32),
    /// The last script that was scored without an error.
    working: Option<Script>,
    /// How the `working` script fails the challenge's test of reservations.
    mistake: Option<String>,
    /// The scripts that this run has had, so that going back in time doesn't replace the text in the editor.
    seen: Vec<Script>,
    /// The run and the lab's challenge.
    context: Option<(u64, Option<String>)>,
    challenge: Option<Arc<Challenge>>,
    position: (usize, usize),
    /// Whether the visitor has run the working script in this challenge, rather than been given it.
    is_attempt: bool,
    /// The script that the cluster has been asked to use.
    live: Option<Script>,
    live_failure: Option<Failure>,
    scoring: Option<(Candidate, Purpose)>,
    /// The last candidate whose result is known or on its way, apart from scripts that were rejected.
    followed: Option<Candidate>,
    scores: Option<Scores>,
    /// The policy that was last sent to the worker.
    sent: Option<Policy>,
    /// The replay behind `scores`.
    replay: Option<Follow>,
    failure: Option<Failure>,
    /// How often the visitor has pressed Run, asked for the working script, and asked to edit.
    runs: u32,
    reverts: u32,
    focuses: u32,
    /// How often the action bar has asked the editor to run its text, and to show a hint.
    submits: u32,
    hints: u32,
    /// The index of the example that was last chosen in the action bar, and how many have been chosen.
    example: (usize, u32),
    /// Whether backfill was on for `scores`.
    has_backfill: bool,
    /// Changes whenever the view may have.
    revision: u32,
}

impl ScriptState {
    pub const fn revision(&self) -> u32 {
        self.revision
    }

    pub const fn is_busy(&self) -> bool {
        self.scoring.is_some()
    }

    /// Whether the last script that ran meets the challenge.
    pub fn is_met(&self) -> bool {
        let (Some(script), Some(scores)) = (&self.working, &self.scores) else { return false };
        self.goal().grade_with(script, scores, self.mistake.as_deref()).is_met
    }

    /// Whether the goal is met, and no later attempt has failed or is being scored.
    fn is_solved(&self) -> bool {
        self.failure.is_none() && !self.is_busy() && self.is_met()
    }

    /// Keeps up with the run, once a frame.
    pub fn follow(&mut self, setting: Setting<'_>) -> Vec<Effect> {
        let mut effects = Vec::new();
        let context = Some((setting.run, setting.task.map(|task| task.step.clone())));
        if self.context != context {
            (self.context, self.challenge) = (context, setting.task.map(|task| Arc::clone(&task.challenge)));
            (self.scoring, self.followed, self.scores, self.failure) = (None, None, None, None);
            (self.seen, self.live, self.live_failure) = (Vec::new(), None, None);
            (self.position, self.replay) = (setting.position, None);
            self.is_attempt = setting.task.is_some_and(|task| task.is_own);
            self.revision += 1;
            effects.push(Effect::Cancel);
            if let Some(task) = setting.task {
                self.give(&task.script);
                self.working = None;
                effects.extend(self.try_script(&task.script, Purpose::Start, setting));
            }
        }
        self.follow_cluster(setting);
        if self.scoring.is_none() && setting.is_open {
            effects.extend(self.refresh(setting));
        }
        effects
    }

    /// Puts a link's text in the editor, without running it.
    pub fn take_draft(&mut self, text: String) {
        self.linked_draft = (text, self.linked_draft.1 + 1);
        self.revision += 1;
    }

    fn give(&mut self, script: &str) {
        self.given = (script.into(), self.given.1 + 1);
    }

    /// Notices a script that didn't come from the editor, and an error in the live cluster.
    fn follow_cluster(&mut self, setting: Setting<'_>) {
        let live = policy_asked(setting.world).script().cloned();
        if self.live != live {
            if let Some(script) = live.as_ref().filter(|script| !self.seen.contains(script)) {
                self.seen.push(script.clone());
                if setting.task.is_none() {
                    self.give(script.text());
                }
            }
            self.live = live;
            self.revision += 1;
        }
        let (world, live) = (setting.world, self.live.as_ref());
        let failure = world.script_error().zip(live).filter(|_| world.policy().script() == live).map(
            |(error, script)| Failure {
                error: error.clone(),
                script: script.text().into(),
                stage: Stage::Live,
            },
        );
        if self.live_failure != failure {
            self.failure.take_if(|failure| failure.stage == Stage::Live);
            self.failure = failure.clone().or(self.failure.take());
            self.live_failure = failure;
            self.revision += 1;
        }
    }

    /// Scores the current script again if the policy around it has changed, and otherwise at least the rivals.
    fn refresh(&mut self, setting: Setting<'_>) -> Option<Effect> {
        let script = if setting.task.is_some() { None } else { self.live.as_ref() }.or(self.working.as_ref());
        let wanted = Candidate::of(script, setting);
        if self.followed.as_ref() == Some(&wanted) {
            return None;
        }
        let entry = wanted.entry(Purpose::Refresh, setting);
        self.followed = Some(wanted.clone());
        Some(self.score(wanted, entry.ok()?, Purpose::Refresh))
    }

    fn score(&mut self, candidate: Candidate, entry: Entry, purpose: Purpose) -> Effect {
        self.cancel();
        self.scoring = Some((candidate, purpose));
        self.sent.clone_from(&entry.policy);
        self.revision += 1;
        Effect::Score(entry)
    }

    fn cancel(&mut self) -> Option<Effect> {
        // The answer that was on its way has to be requested again.
        if self.scoring.take()?.1 == Purpose::Refresh {
            self.followed = None;
        }
        Some(Effect::Cancel)
    }

    fn try_script(&mut self, text: &Arc<str>, purpose: Purpose, setting: Setting<'_>) -> Option<Effect> {
        let compile = if purpose == Purpose::Run { Script::compile_strictly } else { Script::compile };
        let candidate = compile(text).map(|script| Candidate::of(Some(&script), setting));
        match candidate.and_then(|candidate| Ok((candidate.entry(purpose, setting)?, candidate))) {
            Ok((entry, candidate)) => {
                self.failure = None;
                Some(self.score(candidate, entry, purpose))
            }
            Err(error) => {
                self.failure = Some(Failure { error, script: Arc::clone(text), stage: Stage::Rejected });
                self.cancel()
            }
        }
    }

    pub fn apply(&mut self, intent: &ScriptIntent, setting: Setting<'_>) -> Vec<Effect> {
        self.revision += 1;
        match intent {
            ScriptIntent::Edit => {
                self.focuses += 1;
                vec![Effect::Send(Intent::OpenTab(Tab::Script))]
            }
            ScriptIntent::Run(text) => {
                self.runs += 1;
                self.try_script(text, Purpose::Run, setting).into_iter().collect()
            }
            ScriptIntent::Restore { script, backfill } => {
                let switch = (backfill_wanted(setting.world) != *backfill)
                    .then_some(Intent::Do(Command::SetBackfill(*backfill)));
                // The script is scored in the next frame, when the cluster has that setting.
                switch
                    .into_iter()
                    .chain([Intent::Script(ScriptIntent::Run(Arc::clone(script)))])
                    .map(Effect::Send)
                    .collect()
            }
            ScriptIntent::Submit => {
                self.submits += 1;
                Vec::new()
            }
            ScriptIntent::Hint => {
                self.hints += 1;
                Vec::new()
            }
            ScriptIntent::Example(index) => {
                self.example = (*index, self.example.1 + 1);
                Vec::new()
            }
            ScriptIntent::Revert => {
                (self.reverts, self.failure) = (self.reverts + 1, None);
                self.cancel().into_iter().collect()
            }
            ScriptIntent::Follow => {
                self.replay.iter().map(|follow| Effect::Follow(Box::new(follow.clone()))).collect()
            }
            ScriptIntent::Cancel => self.scoring.take().map(|_| Effect::Cancel).into_iter().collect(),
        }
    }

    /// Takes the worker's answer to the last [`Effect::Score`].
    pub fn receive(&mut self, reply: Result<Scores, CustomError>) -> Vec<Effect> {
        let Some((candidate, purpose)) = self.scoring.take() else { return Vec::new() };
        self.revision += 1;
        let script = candidate.script.clone();
        let scores = match reply {
            Ok(scores) => scores,
            Err(error) => {
                let stage = if purpose == Purpose::Refresh { Stage::Replay } else { Stage::Rejected };
                let text = script.as_ref().map_or("", Script::text).into();
                // The live cluster's error is about a job that the visitor can see.
                self.failure.take_if(|failure| failure.stage != Stage::Live || purpose != Purpose::Refresh);
                self.failure.get_or_insert(Failure { error, script: text, stage });
                let needs_rivals = self.scores.is_none() && script.is_some() && purpose == Purpose::Refresh;
                let entry = Entry { policy: None, limits: candidate.limits.to_string() };
                let rivals =
                    needs_rivals.then(|| self.score(Candidate { script: None, ..candidate }, entry, purpose));
                return rivals.into_iter().collect();
            }
        };
        self.replay = scores.longest.zip(self.sent.take()).map(|(longest, policy)| Follow {
            longest,
            policy,
            limits: candidate.limits,
        });
        (self.scores, self.has_backfill) = (Some(scores), candidate.backfill);
        let Some(script) = script else { return Vec::new() };
        self.mistake = self.challenge.as_ref().and_then(|challenge| challenge.reservation_mistake(&script));
        (self.working, self.followed) = (Some(script.clone()), Some(candidate));
        self.failure.take_if(|failure| failure.stage == Stage::Replay);
        if purpose == Purpose::Refresh {
            return Vec::new();
        }
        let text: Arc<str> = script.text().into();
        let mut intents = Vec::new();
        if self.live.as_ref() != Some(&script) {
            intents.push(Intent::Do(Command::SetScript(Arc::clone(&text))));
        }
        if self.challenge.is_some() && purpose == Purpose::Run {
            self.is_attempt = true;
            intents.push(Intent::Lab(LabIntent::Script(text)));
        }
        // Running the script that failed in the live cluster again doesn't repair it.
        self.failure = self.live_failure.clone().filter(|failure| *failure.script == *script.text());
        self.seen.push(script);
        intents.into_iter().map(Effect::Send).collect()
    }
}
