//! A lab file: its shape, and what is checked as it is read. `docs/lab.schema.json` describes each key.

use serde::Deserialize;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_inputs::input_file::InputFile;
use switchyard_json as json;
use switchyard_model::{RackId, SimDuration, SimTime};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Scenario, WorkloadSource, World, node_names, scenario_syntax};
use switchyard_traces::{Keep, ReadOptions, read_text};

use super::activity::Activity;
use super::board::{BoardSpec, ShownDecisions};
use super::challenge::Challenge;
use super::diagram::Diagram;
use super::exercise::ExerciseSpec;
use super::experiment::{Experiment, LabScene};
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
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Lab {
    /// The format version, 1.
    #[serde(rename = "lab", deserialize_with = "known_version")]
    #[cfg_attr(feature = "schemars", schemars(with = "u32", extend("const" = VERSION)))]
    _version: (),
    /// Where an editor finds this schema. Switchyard ignores it.
    #[serde(rename = "$schema")]
    _schema: Option<String>,
    /// The lab's name.
    pub title: String,
    /// A scenario with a `fleet` of up to 256 nodes, or `hardware` and up to 2,304, and up to 2,000 generated jobs.
    pub scenario: Scenario,
    /// `true` ignores a link's `seed`.
    #[serde(default)]
    pub fixed_seed: bool,
    /// `true` enlarges the terminal and offers an [incident](teach/incidents.md) at the end.
    #[serde(default)]
    pub(super) large_terminal: bool,
    /// `true` hides the metrics, and on a narrow page the tabs of Details.
    #[serde(default)]
    pub(super) focused: bool,
    /// Shows the run in the scene `operations` or `quotas`, with that scene's chart.
    pub(super) scene: Option<LabScene>,
    /// A list of what to leave out of the scene: `replicas`, `queue` or both.
    #[serde(default)]
    pub(super) hide: Vec<ScenePart>,
    /// The [diagram](reference/labs.md#diagrams) of every step that has none.
    ///
    /// It is moved into those steps once the file is read.
    diagram: Option<Diagram>,
    /// The runs behind a [slider](reference/labs.md#sliders) or a bar chart.
    pub(super) sweep: Option<Sweep>,
    /// The language of its text, as a tag such as `de` or `zh-Hans`. Screen readers and translators use it.
    pub language: Option<super::Language>,
    /// Buttons and labels in [another language](teach/labs.md#other-languages).
    #[serde(default)]
    pub phrases: super::Phrases,
    /// Lines of a [job table](reference/formats.md), header first, to replace the workload with one that has users and
    /// accounts. It starts at time 0.
    #[serde(default)]
    jobs: Vec<String>,
    /// The [steps](reference/labs.md#steps), from first to last.
    #[cfg_attr(feature = "schemars", schemars(length(min = 1)))]
    pub(super) steps: Vec<Step>,
    /// [Results](reference/labs.md#measured-results) shown with the last of `steps`.
    pub measured: Option<Measured>,
    /// A closing question that applies the idea to a new case, with `text` and two or more `answers`. Exactly one of
    /// them is correct. It adds two steps, with the ids `question` and `answer`, in which the answers cover the scene.
    question: Option<Question>,
    #[serde(skip)]
    has_question: bool,
    /// Further reading, shown at the end, as pairs of title and `https://` address.
    #[serde(default)]
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<(String, super::schema::Address)>"))]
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
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "step"))]
#[serde(deny_unknown_fields)]
pub(super) struct Step {
    /// The name by which other steps and links refer to it.
    pub id: String,
    /// The caption, which can include [metrics](reference/labs.md#metrics) in braces.
    pub text: Text,
    /// Restarts the scenario without the visitor's actions, and advances to this time.
    #[serde(default, with = "scenario_syntax::perhaps_moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub start_at: Option<SimTime>,
    /// Returns to where the step with this id last began, in place of `start_at`.
    pub resume: Option<String>,
    /// Runs [intents](reference/labs.md#intents).
    #[serde(default, rename = "do")]
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<super::intents::LabIntent>"))]
    pub intents: Vec<Intent>,
    /// Skips this much time.
    #[serde(default, with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub advance: SimDuration,
    /// A [board](reference/labs.md#boards) to play on.
    board: Option<BoardSpec>,
    /// An [exercise](reference/labs.md#exercises) on a timeline.
    exercise: Option<ExerciseSpec>,
    /// A [goal to meet in the scene](reference/labs.md#experiments) during this step's `run`.
    pub experiment: Option<Experiment>,
    /// Two names, to show the run without any actions and this run side by side.
    pub sides: Option<(String, String)>,
    /// `true` carries out the choices on the latest [board](reference/labs.md#boards).
    #[serde(default)]
    apply_board: bool,
    /// Shows the latest board again.
    show_board: Option<ShownDecisions>,
    /// `true` or `false` colors the headline as a success or a failure.
    pub goal_met: Option<bool>,
    /// Stops with an error unless this [condition](reference/labs.md#conditions) holds.
    pub assert: Option<Condition>,
    /// Pairs of object and label. An object is `{"job": 3}`, `"accounting"`, `"storage"`, `"signal"` (the scheduler),
    /// or, numbered from 0, `{"node": 0}`, `{"slot": [0, 7]}` (a GPU), `{"rack": 0}`, `{"leaf": 0}`, `{"spine": 0}`,
    /// `{"replica": 0}` or a `"wire"`, such as `{"wire": {"drop": "login"}}` or `{"wire": {"link": [0, 1]}}`. With
    /// `hardware`, it can also be `{"part": {"nvswitch": [0, 2]}}` (a node and a number; also `nic` and `nvlink`),
    /// `{"part": {"leaf": 0}}` (also `spine`) or `{"mig": [0, 3]}`. Nodes, racks, replicas and parts must exist.
    #[serde(default)]
    pub point: Vec<(Thing, Text)>,
    /// A [drawing](reference/labs.md#diagrams) that takes the scene's place.
    pub diagram: Option<Diagram>,
    /// Strings. Lines of terminal output that contain one of them are highlighted.
    #[serde(default)]
    pub highlight: Vec<String>,
    /// The first and last rack that the camera shows, such as `[0, 1]`.
    pub frame: Option<(RackId, RackId)>,
    /// The answers to a question, which the visitor can skip.
    #[serde(default)]
    pub answers: Vec<Button>,
    /// The actions on offer. If the visitor runs all of a button's commands another way, up to four steps earlier, that
    /// counts as a press.
    #[serde(default)]
    pub buttons: Vec<Button>,
    /// The first words of other commands that end the step, such as `"order set_limit job 7"`.
    #[serde(default)]
    pub accepts: Vec<String>,
    /// Lets the clock run.
    pub run: Option<Run>,
    /// `true` shows the last answer and its reply, marked as right or wrong.
    #[serde(default)]
    pub reply: bool,
    /// Two headings, to show the rows for this run and for one without actions, at the same time. If all jobs here have
    /// started (or ended), the other run continues until its jobs have too.
    pub columns: Option<(String, String)>,
    /// A table, as pairs of label and text.
    #[serde(default)]
    pub rows: Vec<(String, Text)>,
    /// Pairs of text and condition, checked off while true.
    #[serde(default)]
    pub goals: Vec<(Text, Condition)>,
    /// A [tuning challenge](reference/labs.md#tuning).
    tuning: Option<Tuning>,
    /// The script editor, with a [goal for the visitor's scheduler](reference/labs.md#scheduler-challenges).
    challenge: Option<Challenge>,
    /// Pairs of condition and step id. The first condition that holds selects the next step.
    #[serde(default)]
    pub branches: Vec<(Condition, String)>,
    /// The id of the next step.
    pub then: Option<String>,
    /// The private fields move here when the file is read.
    #[serde(skip)]
    pub activities: Vec<Activity>,
    /// Its number in the editor's list, if the editor wrote it.
    #[serde(skip)]
    pub number: Option<usize>,
}

/// How time passes during a step.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "run"))]
#[serde(deny_unknown_fields)]
pub(super) struct Run {
    /// Simulated seconds per second. Above 1, an election that is due at the start plays in slow motion.
    #[cfg_attr(feature = "schemars", schemars(range(min = 0.001, max = 36_000)))]
    pub speed: f64,
    /// The maximum duration of the step.
    #[serde(rename = "for", with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub lasts: SimDuration,
    /// A [condition](reference/labs.md#conditions) that ends the step sooner.
    pub until: Option<Condition>,
    /// Pairs of condition and text. The clock stops when each first holds, in order, and the caption shows its text
    /// until the next one.
    #[serde(default)]
    pub pauses: Vec<(Condition, Text)>,
    /// Everything the visitor does becomes part of the lab.
    #[serde(default)]
    pub free: bool,
    /// `true` opens the charts, which compare the run with its baseline.
    #[serde(default)]
    pub baseline: bool,
}

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "button"))]
#[serde(deny_unknown_fields)]
pub(super) struct Button {
    /// The label.
    pub text: Text,
    /// The [intents](reference/labs.md#intents) to run.
    #[serde(default, rename = "do")]
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<super::intents::LabIntent>"))]
    pub intents: Vec<Intent>,
    /// The response to an answer. An answer with `then` can omit it, and is marked "(tried)" once played.
    pub reply: Option<Text>,
    /// Whether this answer is right. By default, it is if its reply starts with Yes.
    pub correct: Option<bool>,
    /// `true` stays in the step after the button is pressed.
    #[serde(default)]
    pub stay: bool,
    /// The id of the next step.
    pub then: Option<String>,
}

/// Metrics measured over many seeds.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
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
    pub fn read(text: &str) -> Result<Lab, String> {
        Self::parse(text, false)
    }

    /// Like [`Lab::read`], for a file that its author never sees, so errors have a step's number instead of its ID or line.
    pub fn read_generated(text: &str) -> Result<Lab, String> {
        Self::parse(text, true)
    }

    fn parse(text: &str, is_generated: bool) -> Result<Lab, String> {
        if text.len() > MOST_BYTES {
            return Err(format!(
                "a lab file can be at most {} KiB; use fewer jobs or steps",
                MOST_BYTES / 1024
            ));
        }
        let text = json::plain_json(text);
        let mut lab = node_names::parse_file(&text, |lab: &Lab| &lab.scenario)
            .map_err(|error| if is_generated { error.problem } else { error.to_string() })?;
        lab.text = text;
        check_source(&lab.source())?;
        if lab.steps.is_empty() {
            return Err("steps: a lab needs at least one step".to_owned());
        }
        let default = lab.diagram.take();
        for (step, number) in lab.steps.iter_mut().zip(1..) {
            step.number = is_generated.then_some(number);
            step.decode(default.as_ref());
        }
        lab.expand_experiments()?;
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
        self.steps.iter().flat_map(Step::all_intents)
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
        scenario.workload = WorkloadSource::Trace { file: JOBS_FILE.into(), as_is: true };
        let bytes = (self.jobs.join("\n") + "\n").into_bytes();
        RunSource::new(scenario, JobSource::File(InputFile::inline(JOBS_FILE, &bytes)))
    }
}

/// Whether the player can run a scenario between two frames.
pub(super) fn check_source(source: &RunSource) -> Result<(), String> {
    let classes = source.scenario.fleet.iter().flat_map(|fleet| &fleet.classes);
    let most = if source.scenario.hardware.is_some() { MOST_NODES_WITH_HARDWARE } else { MOST_NODES };
    if !(1..=most).contains(&classes.map(|class| u64::from(class.count)).sum()) {
        return Err(format!(
            "scenario: \"fleet\" must have 1 to {MOST_NODES} nodes, or up to {MOST_NODES_WITH_HARDWARE} with \"hardware\""
        ));
    }
    match (&source.scenario.workload, &source.jobs) {
        // Parse strictly here, because the page would skip damaged rows.
        (_, JobSource::File(file)) => read_text(
            JOBS_FILE,
            &String::from_utf8_lossy(&file.bytes),
            &ReadOptions::default(),
            Keep::Nothing,
        )
        .map(drop)
        .map_err(|error| error.to_string()),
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
        match self.number {
            Some(number) => format!("step {number}: {problem}"),
            None => format!("step \"{}\": {problem}", self.id),
        }
    }

    /// Checks that the cluster has everything the step points at, shows or selects. Jobs aren't checked,
    /// since they may arrive later.
    pub(super) fn check_things(&self, world: &World) -> Result<(), String> {
        let shown = self.all_intents().filter_map(|intent| match intent {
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

/// A part of the scene that a lab can leave out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum ScenePart {
    Replicas,
    Queue,
}
