//! The `controls` attribute: what the reader can change, one control on each line.

use switchyard_format::{capital, long_span};
use switchyard_model::{SimDuration, SimTime};
use switchyard_settings::values::switch;
use switchyard_settings::{Setting, duration as durations};

use super::fields::{self, Field, duration, place, quoted};
use super::{Description, FigureError};

const MOST_CONTROLS: usize = 2;
const MOST_CHOICES: usize = 3;
const MOST_STEPS: u64 = 200;

/// How a control is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControlStyle {
    /// A toggle with two options: off, then on.
    Switch,
    /// A few buttons side by side.
    Choice,
    /// A slider with one step for each option.
    Slider,
}

/// What a control changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Variable {
    Setting(String),
    /// A key of the job with this index.
    Job(usize, String),
}

/// One thing that the reader can change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Control {
    /// The text beside the control.
    pub label: String,
    /// How it is drawn.
    pub style: ControlStyle,
    /// The name of each option.
    pub options: Vec<String>,
    pub(crate) variable: Variable,
    pub(crate) values: Vec<String>,
    pub(crate) initial: usize,
}

impl Control {
    /// A control that its figure applies by itself.
    pub(crate) fn built_in(key: &str, style: ControlStyle, options: Vec<String>) -> Control {
        let variable = Variable::Setting(key.to_owned());
        Control { label: default_label(key), style, options, variable, values: Vec::new(), initial: 0 }
    }

    pub(crate) fn apply(&self, option: usize, description: &mut Description) -> Result<(), String> {
        let value = self.values.get(option).ok_or("there is no such option")?;
        match &self.variable {
            Variable::Setting(key) => description.set(key, value),
            Variable::Job(index, key) => {
                description.jobs.get_mut(*index).ok_or("there is no such job")?.set(key, value)
            }
        }
    }

    pub(crate) fn sets(&self, key: &str) -> bool {
        matches!(&self.variable, Variable::Setting(own) if own == key)
    }
}

pub(super) fn read(text: &str, description: &Description) -> Result<Vec<Control>, FigureError> {
    let mut controls: Vec<Control> = Vec::new();
    for (line, fields) in fields::lines("controls", text)?.iter().enumerate() {
        fields::check_unique("controls", line, fields)?;
        let Some((first, extras)) = fields.split_first() else { continue };
        let refuse = |problem: String| FigureError::new(&place("controls", line, &first.key), &problem);
        if line == MOST_CONTROLS {
            return Err(refuse(format!("a figure can have at most {MOST_CONTROLS} controls")));
        }
        let control = control(first, extras, description).map_err(refuse)?;
        if controls.iter().any(|other| other.variable == control.variable) {
            return Err(refuse("it already has a control".to_owned()));
        }
        let mut changed = description.clone();
        for option in 0..control.values.len() {
            control.apply(option, &mut changed).map_err(refuse)?;
            changed
                .jobs
                .iter()
                .try_for_each(|job| job.check(changed.nodes, changed.gpus))
                .map_err(|error| refuse(error.problem))?;
        }
        controls.push(control);
    }
    Ok(controls)
}

fn control(first: &Field, extras: &[Field], description: &Description) -> Result<Control, String> {
    if let Some(field) =
        extras.iter().find(|field| !["label", "labels", "step"].contains(&field.key.as_str()))
    {
        return Err(format!(
            "unknown key {}; use label, labels or step, and separate controls with semicolons",
            quoted(&field.key)
        ));
    }
    let extra = |key: &str| extras.iter().find(|field| field.key == key).map(|field| field.value.as_str());
    let list = |text: &str| text.split(',').map(|item| item.trim().to_owned()).collect::<Vec<_>>();
    let variable = variable(&first.key, description)?;
    let key = match &variable {
        Variable::Setting(key) | Variable::Job(_, key) => key.as_str(),
    };
    let (style, values) = match (key, first.value.as_str()) {
        ("backfill" | "reclaim", "") => (ControlStyle::Switch, list("off,on")),
        ("placement", "") => (ControlStyle::Choice, list("worst-fit,best-fit")),
        ("limits", "") => (ControlStyle::Choice, list("as-given,exact")),
        (_, "") => return Err(format!("add its values, as in {0}=A,B or {0}=MIN..MAX", first.key)),
        (_, values) => match values.split_once("..") {
            Some((least, most)) => (ControlStyle::Slider, steps(least, most, extra("step"))?),
            None if list(values).len() > MOST_CHOICES => (ControlStyle::Slider, list(values)),
            None => (ControlStyle::Choice, list(values)),
        },
    };
    if !(2..=MOST_STEPS as usize + 1).contains(&values.len()) {
        return Err(format!("it needs at least 2 values, and can have at most {}", MOST_STEPS + 1));
    }
    let options = extra("labels").map_or_else(|| option_names(&values), list);
    if options.len() != values.len() {
        return Err(format!("it has {} values, but {} labels", values.len(), options.len()));
    }
    let initial = match current_value(&variable, description) {
        Some(current) => values.iter().position(|value| is_same(value, &current)).ok_or_else(|| {
            format!("it starts at {current}, which is not one of its values; change the range or the step")
        })?,
        None => usize::from(key == "backfill"),
    };
    let label = extra("label").map_or_else(|| default_label(key), str::to_owned);
    if std::iter::once(&label).chain(&options).any(|text| !(1..=24).contains(&text.chars().count())) {
        return Err("a label must have 1 to 24 characters".to_owned());
    }
    Ok(Control { label, style, options, variable, values, initial })
}

/// `limit` is a key of the reader's job, `job3.runs` one of any job, and anything else is a setting.
fn variable(name: &str, description: &Description) -> Result<Variable, String> {
    if let Some((number, key)) = name.strip_prefix("job").and_then(|rest| rest.split_once('.')) {
        let count = description.jobs.len();
        let index = number.parse::<usize>().ok().filter(|number| (1..=count).contains(number));
        let index =
            index.ok_or_else(|| format!("there is no such job; they are numbered from 1 to {count}"))? - 1;
        return match key {
            "at" | "nodes" | "gpus" | "runs" | "limit" => Ok(Variable::Job(index, key.to_owned())),
            _ => Err("a control can change a job's at, nodes, gpus, runs or limit".to_owned()),
        };
    }
    if name == "limit" {
        let index =
            description.yours().ok_or("it changes your job, so add the word yours to one line of jobs")?;
        return Ok(Variable::Job(index, name.to_owned()));
    }
    Ok(Variable::Setting(Setting::named(name).map_or(name, |setting| setting.key).to_owned()))
}

fn current_value(variable: &Variable, description: &Description) -> Option<String> {
    match variable {
        Variable::Setting(key) if key == "nodes" => Some(description.nodes.to_string()),
        Variable::Setting(key) if key == "gpus" => Some(description.gpus.to_string()),
        Variable::Setting(key) => {
            description.settings.iter().find(|(own, _)| own == key).map(|(_, value)| value.clone())
        }
        Variable::Job(index, key) => description.jobs.get(*index).map(|job| match key.as_str() {
            "at" => durations::print(job.at.since(SimTime::ZERO)),
            "nodes" => job.nodes.to_string(),
            "gpus" => job.gpus.unwrap_or(description.gpus).to_string(),
            "runs" => durations::print(job.runs),
            _ => durations::print(job.limit()),
        }),
    }
}

fn is_same(one: &str, other: &str) -> bool {
    one == other
        || durations::parse(one).is_ok_and(|span| durations::parse(other) == Ok(span))
        || switch(one).is_ok_and(|is_on| switch(other) == Ok(is_on))
}

/// The values of a slider, which are whole numbers or durations.
fn steps(least: &str, most: &str, step: Option<&str>) -> Result<Vec<String>, String> {
    let is_number = most.parse::<u64>().is_ok();
    let parse = |text: &str| {
        let value = match is_number {
            true => text.parse::<u32>().map(u64::from).map_err(|_| "expected a whole number".to_owned()),
            false => duration(text).map(|span| span.as_micros() / 1_000_000),
        };
        value.map_err(|expected| format!("{} is not valid; {expected}", quoted(text)))
    };
    let (least, most) = (parse(least)?, parse(most)?);
    let range = most.checked_sub(least).ok_or("the smaller value comes first")?;
    let round: &[u64] = if is_number { &[1, 10, 100, 1_000] } else { &[1, 5, 60, 300, 1_800, 3_600, 86_400] };
    let default = round.iter().copied().find(|step| range <= step * 120).unwrap_or(range);
    let step = step.map_or(Ok(default), parse)?;
    if step == 0 || range / step > MOST_STEPS {
        return Err(format!("a slider can have at most {MOST_STEPS} steps; use a larger step"));
    }
    let print =
        |value| if is_number { format!("{value}") } else { durations::print(SimDuration::from_secs(value)) };
    Ok((0..=range / step).map(|index| print(least + index * step)).collect())
}

/// Steps of half an hour or more are all written in hours.
fn option_names(values: &[String]) -> Vec<String> {
    let hours = |value: &String| {
        let micros = duration(value).ok()?.as_micros();
        let unit = if micros == 3_600_000_000 { "hour" } else { "hours" };
        micros.is_multiple_of(1_800_000_000).then(|| format!("{} {unit}", micros as f64 / 3.6e9))
    };
    let in_hours: Option<Vec<String>> = values.iter().map(hours).collect();
    in_hours.unwrap_or_else(|| values.iter().map(|value| option_name(value)).collect())
}

fn option_name(value: &str) -> String {
    match value {
        "worst-fit" => "Spread".to_owned(),
        "best-fit" => "Pack".to_owned(),
        "fcfs" | "fifo" | "sjf" | "easy" | "kai" => value.to_ascii_uppercase(),
        "0" => value.to_owned(),
        _ => duration(value).map_or_else(|_| capital(&value.replace('-', " ")), long_span),
    }
}

fn default_label(key: &str) -> String {
    match key {
        "limit" => "Time limit".to_owned(),
        "limits" => "Time limits".to_owned(),
        "checkpoint" => "Checkpoint every".to_owned(),
        "runs" => "Runtime".to_owned(),
        "at" => "Submitted after".to_owned(),
        "gpus" => "GPUs per node".to_owned(),
        _ => capital(&key.replace('-', " ")),
    }
}
