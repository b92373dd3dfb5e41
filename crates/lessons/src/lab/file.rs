//! A lab file: its shape, and what is checked as it is read. `docs/teach/labs.md` explains each key.

use serde::Deserialize;
use switchyard_actions::intent::Intent;
use switchyard_actions::pace::{FASTEST, SLOWEST};
use switchyard_actions::thing::Thing;
use switchyard_engine::run_source::{JobSource, RunSource};
use switchyard_engine::scenario_file::decode;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{RackId, SimDuration, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World, scenario_syntax};
use switchyard_workload::{ReadOptions, read};

use super::activity::Activity;
use super::board::{BoardSpec, Shown};
use super::challenge::Challenge;
use super::diagram::Diagram;
use super::exercise::ExerciseSpec;
use super::expression::{Condition, Text};
use super::question::Question;
use super::sweep::Sweep;
use super::tuning::Tuning;

const VERSION: u32 = 1;
const MOST_BYTES: usize = 256 * 1024;
/// Keeps the world small enough for the player to copy and rewind it between two frames.
const MOST_NODES: u64 = 256;
/// With `hardware`, the world skips the heartbeats of a large cluster, so it needs few events.
const MOST_NODES_WITH_HARDWARE: u64 = 2_304;
const MOST_JOBS: u32 = 2_000;
/// The name of the inline table of jobs, in messages and exports.
const JOBS_FILE: &str = "jobs.csv";

/// A lesson: a scenario, and steps through it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lab {
    #[serde(rename = "lab", deserialize_with = "known_version")]
    _version: (),
    /// For editors.
    #[serde(rename = "$schema")]
    _schema: Option<String>,
    pub title: String,
    pub scenario: Scenario,
    /// Whether the steps only work with the scenario's seed, so that a link's seed is ignored.
    #[serde(default)]
    pub fixed_seed: bool,
    /// The terminal gets more room.
    #[serde(default)]
    pub(super) large_terminal: bool,
    /// Hides the metrics, and on a narrow page the tabs of Details.
    #[serde(default)]
    pub(super) focused: bool,
    /// What the scene leaves out.
    #[serde(default)]
    pub(super) hide: Vec<ScenePart>,
    /// Only while the file is read. It then becomes the diagram of every step that has none.
    diagram: Option<Diagram>,
    pub(super) sweep: Option<Sweep>,
    #[serde(default)]
    pub phrases: super::Phrases,
    /// The lines of a job table, which replaces the scenario's workload.
    #[serde(default)]
    jobs: Vec<String>,
    pub(super) steps: Vec<Step>,
    pub measured: Option<Measured>,
    /// Only while the file is read. It then becomes the last two steps.
    question: Option<Question>,
    #[serde(skip)]
    has_question: bool,
    /// Further reading, as titles and addresses.
    #[serde(default)]
    pub reading: Vec<(String, String)>,
    /// The file as it was read, for links.
    #[serde(skip)]
    pub text: String,
}

impl PartialEq for Lab {
    fn eq(&self, other: &Lab) -> bool {
        std::ptr::eq(self, other) || self.text == other.text
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Step {
    pub id: String,
    pub text: Text,
    /// Restarts the scenario without any actions, and runs it to this time.
    #[serde(default, with = "scenario_syntax::perhaps_moment")]
    pub start_at: Option<SimTime>,
    /// Rewinds the run to when the named step last began.
    pub resume: Option<String>,
    #[serde(default, rename = "do")]
    pub intents: Vec<Intent>,
    /// How much time passes after those intents, before the step is shown.
    #[serde(default, with = "scenario_syntax::duration")]
    pub advance: SimDuration,
    board: Option<BoardSpec>,
    exercise: Option<ExerciseSpec>,
    /// Carries out the choices on the latest board, before the intents.
    #[serde(default)]
    apply_board: bool,
    show_board: Option<Shown>,
    /// Set if the text is a verdict on an attempt.
    pub goal_met: Option<bool>,
    /// A condition that must hold for the step's text to be true.
    pub assert: Option<Condition>,
    #[serde(default)]
    pub point: Vec<(Thing, Text)>,
    pub diagram: Option<Diagram>,
    /// Terminal lines that contain one of these stand out.
    #[serde(default)]
    pub highlight: Vec<String>,
    /// The first and the last rack that the camera shows.
    pub frame: Option<(RackId, RackId)>,
    #[serde(default)]
    pub answers: Vec<Button>,
    #[serde(default)]
    pub buttons: Vec<Button>,
    /// Prefixes of commands that also end the step.
    #[serde(default)]
    pub accepts: Vec<String>,
    pub run: Option<Run>,
    /// Shows the last answer with its reply.
    #[serde(default)]
    pub reply: bool,
    /// The headings of two columns: this run, and the baseline without any actions.
    pub columns: Option<(String, String)>,
    #[serde(default)]
    pub rows: Vec<(String, Text)>,
    #[serde(default)]
    pub goals: Vec<(Text, Condition)>,
    tuning: Option<Tuning>,
    challenge: Option<Challenge>,
    /// The first condition that holds selects the next step.
    #[serde(default)]
    pub branches: Vec<(Condition, String)>,
    pub then: Option<String>,
    /// The private fields move here when the file is read.
    #[serde(skip)]
    pub activities: Vec<Activity>,
}

/// How time passes during a step.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Run {
    pub speed: f64,
    /// The step's maximum duration.
    #[serde(rename = "for", with = "scenario_syntax::duration")]
    pub lasts: SimDuration,
    pub until: Option<Condition>,
    /// The clock stops when each of these first holds, in order, and the text replaces the step's.
    #[serde(default)]
    pub pauses: Vec<(Condition, Text)>,
    /// Whether any action by the student counts as part of the lab.
    #[serde(default)]
    pub free: bool,
    /// Whether to show the comparison with the baseline, which is the run without the last action.
    #[serde(default)]
    pub baseline: bool,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Button {
    pub text: Text,
    #[serde(default, rename = "do")]
    pub intents: Vec<Intent>,
    pub reply: Option<Text>,
    /// Without this, an answer is correct if its reply starts with "Yes".
    pub correct: Option<bool>,
    /// Whether the lab stays on this step after the button is pressed.
    #[serde(default)]
    pub stay: bool,
    pub then: Option<String>,
}

/// Metrics measured over many seeds.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Measured {
    pub text: String,
    /// Each row has a label, a value with its spread, and the text in the commands' output that it comes
    /// from.
    pub rows: Vec<(String, String, String)>,
    pub commands: Vec<String>,
}

fn known_version<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<(), D::Error> {
    match u32::deserialize(deserializer)? {
        VERSION => Ok(()),
        found => Err(serde::de::Error::custom(format!(
            "unsupported lab version {found}; this program reads version {VERSION}"
        ))),
    }
}

impl Lab {
    /// # Errors
    /// When the file is invalid. The message locates the first problem and says how to fix it.
    pub fn read(bytes: &[u8]) -> Result<Lab, String> {
        Self::parse(bytes, switchyard_workload::json_message)
    }

    /// Like [`Lab::read`], for a file that its author never sees, so errors have no line or column.
    pub fn read_generated(bytes: &[u8]) -> Result<Lab, String> {
        Self::parse(bytes, switchyard_workload::json_problem)
    }

    fn parse(bytes: &[u8], describe: fn(&str, &serde_json::Error) -> String) -> Result<Lab, String> {
        if bytes.len() > MOST_BYTES {
            return Err(format!(
                "a lab file can be at most {} KiB; use fewer jobs or steps",
                MOST_BYTES / 1024
            ));
        }
        let text = decode(bytes);
        let mut lab: Lab = serde_json::from_str(&text).map_err(|error| describe(&text, &error))?;
        lab.text = text;
        check_source(&lab.source())?;
        if lab.steps.is_empty() {
            return Err("steps: a lab needs at least one step".to_owned());
        }
        let default = lab.diagram.take();
        for step in &mut lab.steps {
            step.decode(default.as_ref());
        }
        if let Some(mut sweep) = lab.sweep.take() {
            sweep.prepare(&lab).map_err(|problem| format!("sweep: {problem}"))?;
            lab.sweep = Some(sweep);
        }
        if let Some(question) = lab.question.take() {
            let steps = question.into_steps()?;
            lab.steps.extend(steps);
            lab.has_question = true;
        }
        if let Some((title, _)) = lab.reading.iter().find(|(_, address)| !address.starts_with("https://")) {
            return Err(format!("reading: the URL of \"{title}\" must start with https://"));
        }
        for (index, step) in lab.steps.iter().enumerate() {
            lab.check_step(index, step).map_err(|problem| step.error(&problem))?;
        }
        Ok(lab)
    }

    /// The IDs of the steps.
    pub fn step_ids(&self) -> Vec<&str> {
        self.steps.iter().map(|step| step.id.as_str()).collect()
    }

    /// Every intent that the lab's steps, answers and buttons can send.
    pub fn intents(&self) -> impl Iterator<Item = &Intent> {
        self.steps.iter().flat_map(|step| {
            step.answers.iter().chain(&step.buttons).flat_map(|button| &button.intents).chain(&step.intents)
        })
    }

    pub fn first_moment(&self) -> Option<SimTime> {
        self.steps.first()?.start_at
    }

    pub fn job_lines(&self) -> usize {
        self.jobs.iter().map(|line| line.lines().count()).sum()
    }

    /// The index of the step that asks the closing question.
    pub(super) const fn question_index(&self) -> Option<usize> {
        if self.has_question { Some(self.steps.len() - 2) } else { None }
    }

    /// The index of the last step that the file lists.
    pub(super) fn summary_index(&self) -> usize {
        self.question_index().unwrap_or(self.steps.len()) - 1
    }

    pub(super) fn index_of(&self, id: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.id == id)
    }

    /// The lab's run, without any actions.
    pub fn source(&self) -> RunSource {
        self.source_with(self.scenario.clone(), true)
    }

    /// The run of another scenario, with or without the lab's table of jobs.
    pub(super) fn source_with(&self, mut scenario: Scenario, has_jobs: bool) -> RunSource {
        if self.jobs.is_empty() || !has_jobs {
            return RunSource::new(scenario, JobSource::Scenario);
        }
        *scenario.jobs_mut() = WorkloadSource::Trace { file: JOBS_FILE.into(), as_is: true };
        let bytes = (self.jobs.join("\n") + "\n").into_bytes();
        RunSource::new(scenario, JobSource::File(InputFile::inline(JOBS_FILE, &bytes)))
    }

    fn check_step(&self, index: usize, step: &Step) -> Result<(), String> {
        let buttons = || step.answers.iter().chain(&step.buttons);
        let targets =
            buttons().filter_map(|button| button.then.as_ref()).chain(&step.then).chain(&step.resume);
        let mut targets = targets.chain(step.branches.iter().map(|(_, id)| id));
        if let Some(id) = targets.find(|id| self.index_of(id).is_none()) {
            return Err(format!("there is no step \"{id}\"; choose one of {}", self.step_ids().join(", ")));
        }
        if step.run.as_ref().is_some_and(|run| !(SLOWEST..=FASTEST).contains(&run.speed)) {
            return Err(format!("\"speed\" must be between {SLOWEST} and {FASTEST}"));
        }
        let mut intents = buttons().flat_map(|button| &button.intents).chain(&step.intents);
        let is_last = index + 1 == self.steps.len();
        let problem = if self.index_of(&step.id) != Some(index) {
            "another step has the same id; step ids must be unique"
        } else if !intents.all(is_allowed) {
            "\"do\" contains an intent that a lab can't send; see docs/teach/labs.md for the allowed intents"
        } else if step.answers.iter().any(|answer| answer.reply.is_none() && answer.then.is_none()) {
            "an answer has no reply; add \"reply\", or use \"then\" to name a step that responds to it"
        } else if is_last && (step.run.is_some() || buttons().next().is_some()) {
            "the last step can't have \"run\", answers or buttons; add a closing step after it"
        } else if step.start_at.is_some() && step.resume.is_some() {
            "\"start_at\" and \"resume\" can't be used together; remove one"
        } else if self.sweep.is_none() && step.diagram.as_ref().is_some_and(Diagram::needs_sweep) {
            "the \"slider\", \"curve\" and \"bars\" diagrams show the lab's \"sweep\"; add one"
        } else if step.run.as_ref().is_some_and(|run| run.free && !run.pauses.is_empty()) {
            "\"pauses\" and \"free\" can't be used together; remove one"
        } else if step.columns.is_some() && step.run.is_some() {
            "\"columns\" and \"run\" can't be used together; move the comparison to its own step"
        } else {
            return step.activities.iter().try_for_each(|activity| activity.check(self, step, is_last));
        };
        Err(problem.to_owned())
    }
}

/// Whether the player can run a scenario between two frames.
pub(super) fn check_source(source: &RunSource) -> Result<(), String> {
    if source.scenario.version != switchyard_sim::SCENARIO_VERSION {
        return Err(switchyard_sim::ScenarioError::Version { found: source.scenario.version }.to_string());
    }
    let classes = source.scenario.fleet.iter().flat_map(|fleet| &fleet.classes);
    let most = if source.scenario.hardware().is_some() { MOST_NODES_WITH_HARDWARE } else { MOST_NODES };
    if !(1..=most).contains(&classes.map(|class| u64::from(class.count)).sum()) {
        return Err(format!(
            "scenario: \"fleet\" must have 1 to {MOST_NODES} nodes, or up to {MOST_NODES_WITH_HARDWARE} with \"hardware\""
        ));
    }
    match (source.scenario.jobs(), &source.jobs) {
        // Parse strictly here, because the page would skip damaged rows.
        (_, JobSource::File(file)) => {
            read(JOBS_FILE, &file.bytes, &ReadOptions::default()).map(drop).map_err(|error| error.to_string())
        }
        (WorkloadSource::Trace { .. }, _) => {
            Err("scenario: a lab can't refer to a trace file; put the lines of the trace in \"jobs\""
                .to_owned())
        }
        (WorkloadSource::Generate { jobs, .. }, _) if *jobs > MOST_JOBS => {
            Err(format!("scenario: a lab can generate at most {MOST_JOBS} jobs"))
        }
        _ => Ok(()),
    }
}

impl Step {
    /// A step that only shows text and answers.
    pub(super) fn text_only(id: &str, text: Text, answers: Vec<Button>) -> Step {
        Step { id: id.to_owned(), text, answers, intents: vec![Intent::CloseDetails], ..Step::default() }
    }

    /// Turns the keys of the file into activities, in the order in which they are set up and shown.
    fn decode(&mut self, default_diagram: Option<&Diagram>) {
        let (applies, shown) = (std::mem::take(&mut self.apply_board), self.show_board.take());
        let activities = [
            self.exercise.take().map(Activity::Exercise),
            self.board.take().map(Activity::Board),
            (applies || shown.is_some()).then_some(Activity::BoardReview { applies, shown }),
            self.challenge.take().map(|challenge| Activity::Challenge(challenge.into())),
            self.tuning.take().map(Activity::Tuning),
        ];
        self.activities = activities.into_iter().flatten().collect();
        let diagram = self.diagram.take().or_else(|| default_diagram.cloned());
        self.diagram =
            diagram.filter(|one| *one != Diagram::Scene && !self.has_board() && !self.reviews_board());
        if self.diagram == Some(Diagram::Slider) {
            self.activities.push(Activity::Slider);
        }
    }

    pub(super) fn error(&self, problem: &str) -> String {
        format!("step \"{}\": {problem}", self.id)
    }

    /// Checks that the cluster has everything the step points at, shows or selects. Jobs aren't checked,
    /// since they may arrive later.
    pub(super) fn check_things(&self, world: &World) -> Result<(), String> {
        let intents = self.answers.iter().chain(&self.buttons).flat_map(|button| &button.intents);
        let shown = intents.chain(&self.intents).filter_map(|intent| match intent {
            Intent::Show(thing) | Intent::Select(Some(thing)) => Some(*thing),
            Intent::OpenNode(node) => node.map(Thing::Node),
            _ => None,
        });
        if let Some(diagram) = &self.diagram {
            diagram.check(world).map_err(|problem| self.error(problem))?;
        }
        let framed = self.frame.into_iter().flat_map(|(first, last)| [first, last].map(Thing::Rack));
        for thing in self.point.iter().map(|(thing, _)| *thing).chain(shown).chain(framed) {
            if let Thing::Part(part) = thing {
                let fabric = world
                    .fabric()
                    .ok_or_else(|| self.error("a \"part\" needs \"hardware\" in the scenario"))?;
                fabric.check(part).map_err(|error| self.error(&error.to_string()))?;
            }
            let (kind, number, count) = match thing {
                Thing::Node(node) | Thing::Slot(node, _) | Thing::Mig(node, _) => {
                    ("node", node.0, world.fleet().nodes().len())
                }
                Thing::Rack(rack) | Thing::Leaf(rack) => ("rack", rack.0, world.fleet().racks().len()),
                Thing::Replica(replica) => ("replica", replica.0, world.replicas().len()),
                _ => continue,
            };
            if number as usize >= count {
                let last = count.saturating_sub(1);
                return Err(self.error(&format!("there is no {kind} {number}; choose one from 0 to {last}")));
            }
        }
        Ok(())
    }

    pub(super) fn is_free(&self) -> bool {
        self.run.as_ref().is_some_and(|run| run.free)
    }
}

/// A lab acts on its own run and chooses what is shown. It can't save files, open them, or start other runs.
const fn is_allowed(intent: &Intent) -> bool {
    use Intent::*;
    matches!(
        intent,
        Do(_)
            | KillLeader
            | Kill(_)
            | Restart(_)
            | Heal
            | ToggleBackfill
            | Enter(_)
            | RunTo(_)
            | Select(_)
            | Show(_)
            | OpenNode(_)
            | Home
            | OpenTab(_)
            | CloseDetails
            | GanttBy(_)
            | ColourBy(_)
            | TakePen(_)
            | OpenMenu
            | CloseBaseline
    )
}

/// A part of the scene that a lab can leave out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScenePart {
    Replicas,
    Queue,
}
