//! Reads and checks the attributes that describe a figure.

mod controls;
mod events;
pub(crate) mod fields;
mod jobs;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use switchyard_model::{SimDuration, SimTime};
use switchyard_settings::values::whole;
use switchyard_sim::Intervention;

pub(crate) use self::controls::Variable;
pub use self::controls::{Control, ControlStyle};
pub(crate) use self::jobs::JobLine;

/// The longest run that a figure simulates.
pub(crate) const LONGEST: SimDuration = SimDuration::from_secs(30 * 86_400);
/// More nodes can't be told apart in a figure.
pub(crate) const MOST_NODES: u32 = 64;
pub(crate) const MOST_GPUS: u32 = 16;

/// The attributes of an element, by name.
pub type Attributes = BTreeMap<String, String>;

/// A mistake in a figure's description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureError {
    /// The attribute, followed by the place within it, as in `jobs, line 2, runs`.
    pub field: String,
    /// What is wrong, and what was expected.
    pub problem: String,
}

impl FigureError {
    pub(crate) fn new(field: &str, problem: &dyn fmt::Display) -> FigureError {
        FigureError { field: field.to_owned(), problem: problem.to_string() }
    }
}

impl fmt::Display for FigureError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.problem)
    }
}

impl std::error::Error for FigureError {}

/// The kind of drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Nodes,
    Gantt,
    Chart(Series),
    Raft,
}

/// What a chart shows over time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Series {
    Pending,
    Utilization,
    /// The mean wait so far, in minutes.
    Wait,
    /// How many jobs are ahead of yours.
    Position,
    /// How much of your job's work is done.
    Progress,
}

impl Kind {
    pub(crate) fn read(attributes: &Attributes) -> Result<Kind, FigureError> {
        let series = optional(attributes, "plot", &|text| match text {
            "pending" => Ok(Series::Pending),
            "utilization" => Ok(Series::Utilization),
            "wait" => Ok(Series::Wait),
            "position" => Ok(Series::Position),
            "progress" => Ok(Series::Progress),
            _ => Err("expected pending, utilization, wait, position or progress".to_owned()),
        })?;
        match (text(attributes, "figure"), series) {
            ("chart", _) => Ok(Kind::Chart(series.unwrap_or(Series::Pending))),
            ("nodes" | "gantt" | "raft", Some(_)) => {
                Err(FigureError::new("plot", &"only figure=\"chart\" has a plot"))
            }
            ("nodes", _) => Ok(Kind::Nodes),
            ("gantt", _) => Ok(Kind::Gantt),
            ("raft", _) => Ok(Kind::Raft),
            (other, _) => Err(invalid(
                "figure",
                other,
                "expected nodes, gantt, chart, raft, levers, operations or guesses",
            )),
        }
    }
}

/// A small cluster with its jobs, as an author writes it.
#[derive(Clone, Debug)]
pub(crate) struct Description {
    pub(crate) kind: Kind,
    pub(crate) nodes: u32,
    pub(crate) gpus: u32,
    pub(crate) replicas: u32,
    pub(crate) jobs: Vec<JobLine>,
    pub(crate) events: Vec<Intervention>,
    /// Keys and values of the settings table. A later entry replaces an earlier one.
    pub(crate) settings: Vec<(String, String)>,
    pub(crate) controls: Vec<Control>,
    pub(crate) from: SimTime,
    pub(crate) until: Option<SimTime>,
    pub(crate) pictured: Option<SimTime>,
}

impl Description {
    pub(crate) fn read(attributes: &Attributes) -> Result<Description, FigureError> {
        let kind = Kind::read(attributes)?;
        let is_raft = kind == Kind::Raft;
        let nodes = optional(attributes, "nodes", &|text| whole(text, 1, MOST_NODES))?;
        let gpus = optional(attributes, "gpus", &|text| whole(text, 1, MOST_GPUS))?;
        let replicas = optional(attributes, "replicas", &|text| {
            text.parse()
                .ok()
                .filter(|count| (1..=7).contains(count))
                .ok_or_else(|| "expected a number from 1 to 7".to_owned())
        })?;
        let time = |name| optional(attributes, name, &|text| Ok(SimTime::ZERO + fields::duration(text)?));
        let mut description = Description {
            kind,
            nodes: nodes.unwrap_or(if is_raft { 1 } else { 8 }),
            gpus: gpus.unwrap_or(8),
            replicas: replicas.unwrap_or(if is_raft { 5 } else { 3 }),
            jobs: jobs::read(text(attributes, "jobs"))?,
            events: Vec::new(),
            settings: Vec::new(),
            controls: Vec::new(),
            from: time("from")?.unwrap_or_default(),
            until: time("until")?,
            pictured: optional(attributes, "t", &fields::moment)?,
        };
        description.events = events::read(text(attributes, "events"), &description)?;
        for name in ["policy", "seed"].into_iter().filter(|name| attributes.contains_key(*name)) {
            description
                .set(name, text(attributes, name))
                .map_err(|problem| FigureError::new(name, &problem))?;
        }
        let mut keys = BTreeSet::new();
        for field in fields::lines("settings", text(attributes, "settings"))?.concat() {
            let refuse = |problem| FigureError::new(&format!("settings, {}", field.key), &problem);
            if !keys.insert(crate::scenario::check_setting(&field.key, &field.value).map_err(refuse)?) {
                return Err(refuse("this key is repeated; give each setting once".to_owned()));
            }
            description.set(&field.key, &field.value).map_err(refuse)?;
        }
        description.controls = controls::read(text(attributes, "controls"), &description)?;
        description.check()?;
        Ok(description)
    }

    /// The index of the reader's job.
    pub(crate) fn yours(&self) -> Option<usize> {
        self.jobs.iter().position(|job| job.is_yours)
    }

    /// Changes the cluster's size or one setting.
    pub(crate) fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let key = crate::scenario::check_setting(key, value)?;
        match key.as_str() {
            "nodes" => self.nodes = whole(value, 1, MOST_NODES)?,
            "gpus" => self.gpus = whole(value, 1, MOST_GPUS)?,
            _ => {
                self.settings.retain(|(other, _)| *other != key);
                self.settings.push((key, value.to_owned()));
            }
        }
        Ok(())
    }

    /// Checks what depends on several attributes. Controls can change the result.
    pub(crate) fn check(&self) -> Result<(), FigureError> {
        if self.jobs.is_empty() && self.kind != Kind::Raft {
            return Err(FigureError::new(
                "jobs",
                &"add at least one job, such as jobs=\"nodes=2 runs=30min\"",
            ));
        }
        if matches!(self.kind, Kind::Chart(Series::Position | Series::Progress)) && self.yours().is_none() {
            return Err(FigureError::new(
                "jobs",
                &"this plot follows one job; add the word yours to its line",
            ));
        }
        if self.until.is_some_and(|until| until.since(self.from) < SimDuration::from_secs(1)) {
            return Err(FigureError::new("until", &"it must be at least a second later than from"));
        }
        if self.kind == Kind::Raft && self.until.unwrap_or(self.from) > SimTime::from_secs(300) {
            let field = if self.until.is_some() { "until" } else { "from" };
            return Err(FigureError::new(
                field,
                &"a raft figure plays in real time, so it can be at most 5min",
            ));
        }
        if self.pictured.is_some_and(|at| at < self.from || self.until.is_some_and(|until| at > until)) {
            return Err(FigureError::new("t", &"it must be between from and until"));
        }
        self.jobs.iter().try_for_each(|job| job.check(self.nodes, self.gpus))
    }
}

pub(crate) fn text<'a>(attributes: &'a Attributes, name: &str) -> &'a str {
    attributes.get(name).map_or("", |value| value.trim())
}

pub(crate) fn pictured(attributes: &Attributes) -> Result<Option<SimTime>, FigureError> {
    optional(attributes, "t", &fields::moment)
}

fn optional<T>(
    attributes: &Attributes,
    name: &str,
    parse: &dyn Fn(&str) -> Result<T, String>,
) -> Result<Option<T>, FigureError> {
    let value = Some(text(attributes, name)).filter(|value| !value.is_empty());
    value.map(|value| parse(value).map_err(|expected| invalid(name, value, &expected))).transpose()
}

fn invalid(field: &str, value: &str, expected: &str) -> FigureError {
    FigureError::new(field, &format!("{} is not valid; {expected}", fields::quoted(value)))
}
