//! The questions that can be asked, and their spelling in links and on the command line.

use std::fmt;
use std::str::FromStr;

use switchyard_fabric::Hardware;
use switchyard_model::SimDuration;
use switchyard_settings::{
    FrontEnd, MOST_NODES, PolicySpec, RunSpec, Setting, Source, duration, table, values,
};

const SLURM_CONF: &str = "slurm-conf";
/// Separates several changes in one question.
const AND: &str = " and ";
const EMPTY: &str = "expected KEY=VALUE, such as nodes=+8 or checkpoint=1h";
const MAX_EARLY: SimDuration = SimDuration::from_secs(7 * 86_400);

/// What differs from the baseline.
///
/// The settings that have a variant of their own get an answer that is worded for them. Any other is a [`Change::Setting`].
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Nodes(u32),
    /// Adds this many nodes, or removes them if it is negative.
    MoreNodes(i32),
    /// The same number of GPUs of this hardware.
    Hardware(Hardware),
    Policy(PolicySpec),
    Backfill(bool),
    /// The checkpoint interval. `None` turns checkpoints off.
    Checkpoint(Option<SimDuration>),
    /// Failures per 1,000 node-days.
    FailureRate(f64),
    Spares(u32),
    Reclaim(bool),
    /// A team and the GPUs that it owns.
    Quota(String, u32),
    /// A team and how many GPUs it may borrow. `None` is unlimited.
    Borrow(String, Option<u32>),
    /// Every service keeps its maximum all day.
    FixedSplit,
    /// Every service scales up this long before it has to.
    Early(SimDuration),
    /// A spec that has exactly one setting.
    Setting(Box<RunSpec>),
    /// Another input file: its flag without the dashes, and its path.
    File(&'static str, String),
    /// Two or more changes, in the order in which they apply.
    Several(Vec<Change>),
}

impl Change {
    /// The change that a spec with one setting makes.
    fn of(spec: RunSpec) -> Change {
        match spec {
            RunSpec { nodes: Some(nodes), .. } => Change::Nodes(nodes),
            RunSpec { hardware: Some(Some(hardware)), .. } => Change::Hardware(hardware),
            RunSpec { policy: Some(policy), .. } => Change::Policy(policy),
            RunSpec { backfill: Some(on), .. } => Change::Backfill(on),
            RunSpec { checkpoint: Some(interval), .. } => {
                Change::Checkpoint(interval.map(duration::whole_seconds))
            }
            RunSpec { failure_rate: Some(rate), .. } => Change::FailureRate(rate),
            RunSpec { spares: Some(spares), .. } => Change::Spares(spares),
            RunSpec { reclaim: Some(on), .. } => Change::Reclaim(on),
            spec => match (spec.quotas.as_deref(), spec.borrowing.as_deref()) {
                (Some([(team, gpus)]), _) => Change::Quota(team.clone(), *gpus),
                (_, Some([(team, limit)])) => Change::Borrow(team.clone(), *limit),
                _ => Change::Setting(Box::new(spec)),
            },
        }
    }

    /// The single changes that it consists of.
    pub fn parts(&self) -> &[Change] {
        if let Change::Several(all) = self { all } else { std::slice::from_ref(self) }
    }

    /// Files come first, and then the settings in the order of their table, so the order of typing doesn't matter.
    fn rank(&self) -> Option<usize> {
        let spec = if let Change::MoreNodes(_) = self { Change::Nodes(1).spec() } else { self.spec() };
        let place = Setting::all().position(|setting| spec.has(setting));
        (!matches!(self, Change::File(..))).then_some(place.unwrap_or(usize::MAX))
    }

    /// The setting that it changes, with its new value. Empty for the changes that depend on the cluster.
    pub fn spec(&self) -> RunSpec {
        let mut spec = RunSpec::default();
        match self.clone() {
            Change::Nodes(nodes) => spec.nodes = Some(nodes),
            Change::MoreNodes(_) | Change::FixedSplit | Change::Early(_) | Change::File(..) => {}
            Change::Several(all) => all.iter().for_each(|change| spec.extend(&change.spec())),
            Change::Hardware(hardware) => spec.hardware = Some(Some(hardware)),
            Change::Policy(policy) => spec.policy = Some(policy),
            Change::Backfill(on) => spec.backfill = Some(on),
            Change::Checkpoint(interval) => spec.checkpoint = Some(interval),
            Change::FailureRate(rate) => spec.failure_rate = Some(rate),
            Change::Spares(spares) => spec.spares = Some(spares),
            Change::Reclaim(on) => spec.reclaim = Some(on),
            Change::Quota(team, gpus) => spec.quotas = Some(vec![(team, gpus)]),
            Change::Borrow(team, limit) => spec.borrowing = Some(vec![(team, limit)]),
            Change::Setting(own) => spec = *own,
        }
        spec
    }
}

impl Change {
    /// Its spelling, with `equals` between its key and its value. Of several changes, only the first gets that sign.
    fn text(&self, equals: char) -> String {
        match self {
            Change::MoreNodes(more) => format!("nodes{equals}{more:+}"),
            Change::File(key, path) => format!("{key}{equals}{path}"),
            Change::Several(all) => {
                let signs = [equals].into_iter().chain(std::iter::repeat('='));
                all.iter().zip(signs).map(|(change, sign)| change.text(sign)).collect::<Vec<_>>().join(AND)
            }
            Change::FixedSplit => format!("split{equals}fixed"),
            Change::Early(early) => format!("early{equals}{}", duration::print(*early)),
            Change::Quota(team, gpus) => format!("{}:{team}{equals}{gpus}", table::QUOTA),
            Change::Borrow(team, Some(gpus)) => format!("{}:{team}{equals}{gpus}", table::BORROW),
            Change::Borrow(team, None) => format!("{}:{team}{equals}any", table::BORROW),
            _ => {
                let spec = self.spec();
                spec.given()
                    .map(|setting| format!("{setting}{equals}{}", spec.get(setting).unwrap_or_default()))
                    .collect()
            }
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text('='))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Question {
    Change(Change),
    /// The fewest nodes that keep the 95th percentile wait under this time.
    FewestNodes(SimDuration),
    BestCheckpoint,
    /// How late the services can scale up, and still serve 99.9% of their demand.
    LatestScaleUp,
}

impl Question {
    /// Splits `nodes=+8 and checkpoint=1h` into its changes. An "and" inside a value doesn't count.
    pub fn split_changes(text: &str) -> Vec<&str> {
        let starts_change = |rest: &str| {
            let (key, value) = Question::split(rest);
            !value.is_empty()
                && key.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter))
        };
        let (mut parts, mut start) = (Vec::new(), 0);
        for (end, _) in text.match_indices(AND).filter(|(end, _)| starts_change(&text[end + AND.len()..])) {
            parts.push(&text[start..end]);
            start = end + AND.len();
        }
        parts.push(&text[start..]);
        parts
    }

    /// One question that makes all of these changes at once.
    ///
    /// # Errors
    /// When there are none, one of several is a search, or two change the same thing.
    pub fn combine(questions: Vec<Question>) -> Result<Question, String> {
        if questions.len() < 2 {
            return questions.into_iter().next().ok_or_else(|| EMPTY.to_owned());
        }
        let key = |change: &Change| change.to_string().rsplit_once('=').map(|(key, _)| key.to_owned());
        let is_list = |change: &Change| change.spec().given().all(|setting| setting.separator.is_some());
        let mut all: Vec<Change> = Vec::new();
        for question in questions {
            let Question::Change(change) = question else {
                return Err(format!("{question} is a search, so it can't be combined with other changes"));
            };
            if let Some(other) = all.iter().find(|other| {
                key(other) == key(&change) || other.rank() == change.rank() && !is_list(&change)
            }) {
                return Err(format!("{other} and {change} change the same thing; remove one of them"));
            }
            all.insert(all.partition_point(|other| other.rank() <= change.rank()), change);
        }
        Ok(Question::Change(Change::Several(all)))
    }

    /// Splits a question into its key and its value. Links use a colon instead of the equals sign.
    pub fn split(text: &str) -> (&str, &str) {
        let (key, value) = text.split_once(['=', ':']).unwrap_or((text, ""));
        (key.trim(), value.trim())
    }

    /// Its spelling in a link, where equals and plus signs would need escaping.
    pub fn for_link(&self) -> String {
        match self {
            Question::Change(Change::MoreNodes(more @ 1..)) => format!("more-nodes:{more}"),
            _ => self.text(':'),
        }
    }

    fn text(&self, equals: char) -> String {
        match self {
            Question::Change(change) => change.text(equals),
            Question::FewestNodes(wait) => format!("p95-wait{equals}{}", duration::print(*wait)),
            Question::LatestScaleUp => format!("early{equals}best"),
            Question::BestCheckpoint => format!("checkpoint{equals}best"),
        }
    }
}

impl FromStr for Question {
    type Err = String;

    /// Parses a search, a relative number of nodes, or `KEY=VALUE` for any setting.
    fn from_str(text: &str) -> Result<Self, String> {
        if let several @ [_, _, ..] = &Question::split_changes(text)[..] {
            return Question::combine(several.iter().map(|part| part.parse()).collect::<Result<_, _>>()?);
        }
        let (key, value) = Question::split(text);
        let more_nodes = |count: &str, sign: i32| {
            let count = values::whole(count, 1, MOST_NODES)?;
            Ok(Question::Change(Change::MoreNodes(sign * count as i32)))
        };
        match (key.to_ascii_lowercase().replace('_', "-").as_str(), value.split_at_checked(1)) {
            ("", _) => Err(EMPTY.to_owned()),
            ("nodes", Some(("+", count))) => more_nodes(count, 1),
            ("nodes", Some(("-", count))) => more_nodes(count, -1),
            (SLURM_CONF, _) => Ok(Question::Change(Change::File(SLURM_CONF, values::path(value)?))),
            ("more-nodes", _) => more_nodes(value, 1),
            ("checkpoint", _) if value.eq_ignore_ascii_case("best") => Ok(Question::BestCheckpoint),
            ("split", _) if value.eq_ignore_ascii_case("fixed") => Ok(Question::Change(Change::FixedSplit)),
            ("split", _) => Err("expected split=fixed".to_owned()),
            ("early", _) if value.eq_ignore_ascii_case("best") => Ok(Question::LatestScaleUp),
            ("early", _) => match duration::parse(value)? {
                early if early <= MAX_EARLY => Ok(Question::Change(Change::Early(early))),
                _ => Err("a service can scale up at most 7 days early".to_owned()),
            },
            ("p95-wait", _) => Ok(Question::FewestNodes(duration::whole_seconds(duration::parse(value)?))),
            (_, Some(("+", _))) => Err(format!(
                "only nodes can be added with +; give {key} its new value, or use load=1.2 for 20% more jobs"
            )),
            _ if value.is_empty() && Setting::named(key) == Some(&table::TEAM) => {
                Err("expected team=NAME=QUOTA, such as team=research=32".to_owned())
            }
            _ => {
                let mut spec = RunSpec::default();
                let setting = spec.assign(FrontEnd::WhatIf, key, value)?;
                Ok(Question::Change(match setting.source {
                    Source::Path => Change::File(setting.key, value.to_owned()),
                    _ => Change::of(spec),
                }))
            }
        }
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text('='))
    }
}
