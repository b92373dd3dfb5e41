//! A lab's sweep: its scenario, run once for each value of one setting. A slider or a bar chart shows the results.

use std::sync::Arc;

use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};
use serde_json::{Map, Value};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Scenario, World, node_names, scenario_syntax};

use super::diagram::Diagram;
use super::expression::{Condition, Text};
use super::file::{Lab, check_source};
use super::lookahead::Lookahead;
use super::variable::{Facts, Unit, Variable};

const MOST_VALUES: usize = 24;
/// The number of events to simulate per frame. The visitor is already using the page, so this is less than a step's own slice.
const SLICE: u64 = 1_000;
const PLACEHOLDER: &str = "\"$value\"";

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "sweep"))]
#[serde(deny_unknown_fields)]
pub(super) struct Sweep {
    /// The name of the setting.
    label: String,
    /// 2 to 24 durations, or pairs of label and value, such as `["8 nodes", 8]` or `["Kueue", "kueue"]`. Numbers and
    /// durations must ascend.
    #[cfg_attr(feature = "schemars", schemars(length(max = 24)))]
    values: Vec<Setting>,
    /// The label of the value at which the slider starts.
    start: Option<String>,
    /// `true` makes the axis logarithmic.
    #[serde(default)]
    logarithmic: bool,
    /// Keys that replace those of the lab's scenario. Each `"$value"` becomes the value, with durations in
    /// microseconds. A `workload` here also replaces the lab's `jobs`.
    scenario: Map<String, Value>,
    /// The maximum duration of each run.
    #[serde(rename = "for", with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    lasts: SimDuration,
    /// A condition that ends a run sooner.
    until: Option<Condition>,
    /// The title of the results.
    axis: String,
    /// What follows each result, such as `%`.
    #[serde(default)]
    unit: String,
    /// 1 to 3 pairs of label and [metric](reference/labs.md#metrics), read at the end of each run. The metrics must
    /// have the same unit. A metric of an account has that account's color.
    #[cfg_attr(feature = "schemars", schemars(length(max = 3)))]
    series: Vec<(String, Variable)>,
    /// The words for a metric without a value, which is drawn as a cross.
    missing: Option<String>,
    /// `highest` or `lowest` marks the best value of the first series.
    best: Option<Best>,
    /// A sentence about the chosen value's run.
    text: Text,
    /// Pairs of condition and text. After a try, the first that holds becomes the headline. The first pair is the goal,
    /// which replaces **Show the answer**, so follow the step with a `"curve"`.
    #[serde(default)]
    verdicts: Vec<(Condition, Text)>,
    /// The caption after **Show the answer**.
    answer: Option<Text>,
    /// A `timelines`, `progress`, `placements`, `demand` or `gap` drawing of that run, shown with the curves if there
    /// is room.
    diagram: Option<Diagram>,
    /// The run for each value, once the file has been read.
    #[serde(skip)]
    sources: Vec<RunSource>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
enum Best {
    Highest,
    Lowest,
}

/// A value and its label. A duration is stored in microseconds, which every key of a scenario accepts.
#[derive(Debug, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(inline, schema_with = "super::schema::setting")
)]
#[serde(try_from = "Value")]
struct Setting {
    label: String,
    value: Value,
}

impl TryFrom<Value> for Setting {
    type Error = String;

    fn try_from(written: Value) -> Result<Self, String> {
        let setting = match &written {
            Value::String(label) => {
                scenario_syntax::duration::deserialize(StrDeserializer::<Error>::new(label))
                    .ok()
                    .map(|duration| Setting { label: label.clone(), value: duration.as_micros().into() })
            }
            Value::Array(pair) => match &pair[..] {
                [Value::String(label), value @ (Value::String(_) | Value::Number(_))] => {
                    Some(Setting { label: label.clone(), value: value.clone() })
                }
                _ => None,
            },
            _ => None,
        };
        setting.ok_or_else(|| {
            format!("invalid value {written}; expected a duration such as \"5 min\", or a label and a value such as [\"8 nodes\", 8]")
        })
    }
}

impl Sweep {
    /// Checks the sweep, and builds the scenario for each value from the lab's file.
    pub(super) fn prepare(&mut self, lab: &Lab) -> Result<(), String> {
        let unit = self.series.first().map(|(_, variable)| variable.unit);
        let numbers: Vec<f64> = self.values.iter().filter_map(|setting| setting.value.as_f64()).collect();
        let problem = if !(2..=MOST_VALUES).contains(&self.values.len()) {
            "\"values\" needs 2 to 24 entries"
        } else if !numbers.is_sorted_by(|a, b| a < b)
            || self.logarithmic && numbers.first().is_none_or(|first| *first <= 0.0)
        {
            "\"values\" must be in ascending order, and above zero for a logarithmic scale"
        } else if !(1..=3).contains(&self.series.len())
            || self.series.iter().any(|(_, variable)| Some(variable.unit) != unit)
        {
            "\"series\" needs 1 to 3 metrics with the same unit"
        } else if self.start.is_some()
            && !self.values.iter().any(|setting| Some(&setting.label) == self.start.as_ref())
        {
            "\"start\" must be the label of one of the values"
        } else if self.diagram.as_ref().is_some_and(|diagram| {
            !matches!(
                diagram,
                Diagram::Timelines(_)
                    | Diagram::Progress(_)
                    | Diagram::Placements(_)
                    | Diagram::Demand(_)
                    | Diagram::Gap(super::Gap { resize: None, .. })
            )
        }) {
            "\"diagram\" must be timelines, progress, placements, demand, or gap without resize"
        } else {
            return self.build_sources(lab);
        };
        Err(problem.to_owned())
    }

    fn build_sources(&mut self, lab: &Lab) -> Result<(), String> {
        let mut file: Value = serde_json::from_str(&lab.text).map_err(|error| error.to_string())?;
        let scenario =
            file.get_mut("scenario").and_then(Value::as_object_mut).ok_or("the lab has no scenario")?;
        scenario.extend(self.scenario.clone());
        let template = file["scenario"].to_string();
        if !template.contains(PLACEHOLDER) {
            return Err(format!("\"scenario\" must contain {PLACEHOLDER} where the value goes"));
        }
        for Setting { label, value } in &self.values {
            let text = template.replace(PLACEHOLDER, &value.to_string());
            let source = node_names::parse_file(&text, |scenario: &Scenario| scenario)
                .map_err(|error| error.problem)
                .map(|scenario| lab.source_with(scenario, !self.scenario.contains_key("workload")))
                .and_then(|source| check_source(&source).map(|()| source));
            self.sources.push(source.map_err(|problem| format!("with {label}: {problem}"))?);
        }
        Ok(())
    }

    pub(super) fn start(&self) -> usize {
        self.values.iter().position(|setting| Some(&setting.label) == self.start.as_ref()).unwrap_or(0)
    }

    pub(super) const fn has_goal(&self) -> bool {
        !self.verdicts.is_empty()
    }

    pub(super) const fn len(&self) -> usize {
        self.values.len()
    }

    /// The values that a diagram shows, with the most urgent one first.
    fn wanted(&self, diagram: &Diagram, chosen: usize) -> Vec<usize> {
        match diagram {
            Diagram::Slider | Diagram::Curve => [chosen].into_iter().chain(0..self.len()).collect(),
            Diagram::Bars(count) => (0..self.len().min(*count)).collect(),
            _ => Vec::new(),
        }
    }
}

/// The finished run for one value.
#[derive(Debug)]
pub struct SweepResult {
    /// The result for each series.
    pub values: Vec<Option<u64>>,
    pub text: String,
    pub verdict: Option<String>,
    pub meets_goal: bool,
    /// The world at the end of the run, if the sweep has a diagram of it.
    pub world: Option<World>,
}

impl PartialEq for SweepResult {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct SweepPoint {
    pub label: String,
    /// Where it is on the axis: its value, or its index if the values aren't numbers.
    pub x: f64,
    /// `None` until its run has finished.
    pub result: Option<Arc<SweepResult>>,
    /// Whether its result is withheld, because the student hasn't tried it.
    pub is_hidden: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SweepView {
    pub label: String,
    pub axis: String,
    pub is_logarithmic: bool,
    /// The label of each series, and the argument of its metric, which may be an account.
    pub series: Vec<(String, String)>,
    pub points: Vec<SweepPoint>,
    /// The index of the slider's value.
    pub chosen: usize,
    /// The index of the value with the best result in the first series, once all of them are known.
    pub best: Option<usize>,
    /// What to draw of the chosen value's run.
    pub diagram: Option<Diagram>,
    pub unit: Unit,
    /// What the whole curve shows.
    pub answer: Option<String>,
    /// How many slices have been simulated. It changes while there is work left, which keeps the page awake.
    slices: u64,
    suffix: String,
    missing: String,
}

impl SweepView {
    /// A result in words.
    pub fn words(&self, value: Option<u64>) -> String {
        value.map_or_else(|| self.missing.clone(), |value| self.unit.words(value) + &self.suffix)
    }

    /// The results for one value, in words: `Useful work 59%, Lost 12%`.
    pub fn summary(&self, result: &SweepResult) -> String {
        let values = self.series.iter().zip(&result.values);
        values
            .map(|((name, _), value)| format!("{name} {}", self.words(*value)))
            .collect::<Vec<_>>()
            .join(", ")
    }
}

/// Runs a sweep one slice at a time, so that no frame waits for it, and keeps the results from step to step.
#[derive(Clone, Debug, Default)]
pub struct SweepRuns {
    results: Vec<Option<Arc<SweepResult>>>,
    current: Option<(usize, Lookahead)>,
    slices: u64,
}

impl SweepRuns {
    /// Does one slice of the work for a diagram. Returns whether it was already done.
    pub(super) fn advance(
        &mut self,
        sweep: &Sweep,
        diagram: &Diagram,
        chosen: usize,
    ) -> Result<bool, String> {
        self.results.resize(sweep.len(), None);
        let Some((index, mut run)) = self.current.take() else {
            let Some(index) =
                sweep.wanted(diagram, chosen).into_iter().find(|index| self.results[*index].is_none())
            else {
                return Ok(true);
            };
            let world = sweep.sources[index].loaded_world().map_err(|error| error.to_string())?;
            sweep.diagram.as_ref().map_or(Ok(()), |diagram| diagram.check(&world))?;
            let mut run = Lookahead::new(world, SimTime::ZERO + sweep.lasts);
            run.slice = SLICE;
            self.current = Some((index, run));
            self.slices += 1;
            return Ok(false);
        };
        run.advance(&mut |world| sweep.until.as_ref().is_some_and(|until| until.holds_in(world)))?;
        self.slices += 1;
        if run.is_done {
            let facts = Facts { world: &run.world, visits: 1 };
            let verdict = sweep.verdicts.iter().position(|(condition, _)| condition.holds(facts));
            self.results[index] = Some(Arc::new(SweepResult {
                values: sweep.series.iter().map(|(_, variable)| variable.value(facts)).collect(),
                text: sweep.text.fill(facts),
                verdict: verdict.map(|index| sweep.verdicts[index].1.fill(facts)),
                meets_goal: verdict == Some(0),
                world: sweep.diagram.is_some().then_some(run.world),
            }));
        } else {
            self.current = Some((index, run));
        }
        Ok(false)
    }

    pub(super) fn view(&self, sweep: &Sweep, diagram: &Diagram, chosen: usize) -> SweepView {
        let (wanted, is_numeric) =
            (sweep.wanted(diagram, chosen), sweep.values.iter().all(|one| one.value.is_number()));
        let point = |(index, setting): (usize, &Setting)| SweepPoint {
            label: setting.label.clone(),
            is_hidden: false,
            x: setting.value.as_f64().filter(|_| is_numeric).unwrap_or(index as f64),
            result: self.results.get(index).filter(|_| wanted.contains(&index)).cloned().flatten(),
        };
        let points: Vec<SweepPoint> = sweep.values.iter().enumerate().map(point).collect();
        let score = |(index, point): (usize, &SweepPoint)| {
            let value = point.result.as_ref()?.values[0]?;
            Some((if let Best::Highest = sweep.best? { u64::MAX - value } else { value }, index))
        };
        let is_complete = points.iter().all(|point| point.result.is_some());
        SweepView {
            label: sweep.label.clone(),
            axis: sweep.axis.clone(),
            is_logarithmic: sweep.logarithmic && is_numeric,
            series: sweep
                .series
                .iter()
                .map(|(name, variable)| (name.clone(), variable.argument.clone()))
                .collect(),
            best: points
                .iter()
                .enumerate()
                .filter_map(score)
                .min()
                .filter(|_| is_complete)
                .map(|(_, index)| index),
            points,
            chosen,
            diagram: sweep.diagram.clone(),
            unit: sweep.series[0].1.unit,
            slices: self.slices,
            answer: None,
            suffix: sweep.unit.clone(),
            missing: sweep.missing.clone().unwrap_or_else(|| "none".to_owned()),
        }
    }
}

impl super::Player {
    fn shown_sweep(&self) -> Option<(&Sweep, &Diagram)> {
        self.lab.sweep.as_ref().zip(self.step().diagram.as_ref().filter(|diagram| diagram.needs_sweep()))
    }

    /// Runs one slice of the sweep that the step shows. Returns whether there was nothing left to do.
    ///
    /// # Errors
    /// When one of its scenarios can't be run, or takes too long.
    pub fn advance_sweep(&self, runs: &mut SweepRuns) -> Result<bool, String> {
        let Some((sweep, diagram)) = self.shown_sweep() else { return Ok(true) };
        runs.advance(sweep, diagram, self.slider).map_err(|problem| format!("sweep: {problem}"))
    }

    /// The results so far, if the step shows the sweep.
    pub fn sweep_view(&self, runs: &SweepRuns) -> Option<SweepView> {
        self.shown_sweep().map(|(sweep, diagram)| SweepView {
            answer: sweep.answer.as_ref().map(|answer| answer.fill_in(&self.world)),
            ..runs.view(sweep, diagram, self.slider)
        })
    }
}
