//! The New cluster form as plain data.

use switchyard_engine::what_if::Answer;
use switchyard_format::capital;
use switchyard_inputs::slurm_conf::about;

use super::preview::Preview;
use super::{ClusterBuilder, Preliminary, TeamTable, TriedView, questions, rows};

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterBuilderView {
    /// The main fields, in groups.
    pub groups: Vec<Vec<Row>>,
    /// The fields under More.
    pub more: Vec<Row>,
    /// A sketch of the cluster, or `None` while its settings are invalid.
    pub preview: Option<Preview>,
    /// `8 racks, 32 nodes, 256 GPUs`.
    pub totals: String,
    pub questions: QuestionsView,
    pub tried: Option<TriedView>,
    pub stage: Stage,
    /// The preliminary answer, set only while the stage is [`Stage::Working`].
    pub preliminary: Option<Box<Preliminary>>,
    /// The button that copies the answer's change into the form.
    pub adopt: Option<String>,
    pub can_start: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The key that identifies this row in `ClusterBuilderIntent::Set`.
    pub key: String,
    pub label: &'static str,
    /// Its tooltip.
    pub about: &'static str,
    pub input: Input,
    /// The text of a field, or the value of the current choice.
    pub text: String,
    pub problem: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    Menu(Vec<Choice>),
    Segments(Vec<Choice>),
    /// A slider over these values, next to a text field.
    Slider {
        stops: Vec<u32>,
        value: u32,
    },
    /// A text field, and the words after it.
    Text(&'static str),
    /// A text field that fills the row.
    WideText,
    Teams(TeamTable),
    /// Nothing to enter; the row's text says why.
    Fixed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub value: String,
    pub title: String,
    pub note: String,
}

impl Choice {
    pub(super) fn new(value: impl Into<String>, title: impl Into<String>, note: impl Into<String>) -> Choice {
        Choice { value: value.into(), title: title.into(), note: note.into() }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct QuestionsView {
    /// The question that is asked, as a choice's value.
    pub current: String,
    /// The questions that have their own buttons.
    pub usual: Vec<Choice>,
    /// The groups of Add a change, each with its heading.
    pub groups: Vec<(&'static str, Vec<Choice>)>,
    /// The label of the current question's text field, if it has one. The field edits what follows the equals sign.
    pub argument: Option<&'static str>,
    /// Whether the question's text field holds more than a number.
    pub is_argument_long: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Stage {
    /// The answer is being computed, and this fraction is done.
    Working(f32),
    Canceled,
    /// Why there is no answer.
    Refused(String),
    Done(Box<Answer>),
}

/// An error message as a sentence.
pub(super) fn sentence(message: &str) -> String {
    format!("{}.", capital(message.trim_end_matches('.')))
}

impl ClusterBuilder {
    pub fn view(&self) -> ClusterBuilderView {
        let (given, cluster) = (self.given(), self.cluster());
        let (groups, more) = rows::all(self, &given, &cluster);
        let wrong = groups.iter().flatten().chain(&more).find(|row| row.problem.is_some());
        let fleet = cluster.as_ref().ok().and_then(|cluster| cluster.build().ok());
        let stage = match (wrong, self.question()) {
            (Some(row), _) => Stage::Refused(format!("Fix \"{}\" to see an answer.", row.label)),
            (None, Err(problem)) => Stage::Refused(sentence(&problem)),
            (None, Ok(_)) => self.stage.clone(),
        };
        let questions = questions::view(self, cluster.as_ref().ok());
        let mix = given.trace.is_none().then(|| self.plan.mix());
        ClusterBuilderView {
            preview: cluster
                .as_ref()
                .ok()
                .zip(fleet.as_ref())
                .map(|(cluster, fleet)| Preview::of(cluster, fleet, mix.as_ref(), self.plan.seed())),
            totals: fleet.as_ref().map(about).unwrap_or_default(),
            tried: self.tried.view(&questions).filter(|_| wrong.is_none()),
            questions,
            adopt: self
                .answered_change()
                .filter(|_| wrong.is_none())
                .and_then(|change| questions::adopt_label(&change, &stage)),
            can_start: wrong.is_none(),
            preliminary: self.preliminary.clone().filter(|_| matches!(stage, Stage::Working(_))),
            stage,
            groups,
            more,
        }
    }
}
