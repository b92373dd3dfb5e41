//! Parses the settings of a [`Simulation`] into what the command makes of its flags.

use std::fmt::Display;
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::str::FromStr;

use serde_json::Value;
use switchyard_inputs::options::{InputArgs, OverrunArg, SlowdownArg, SlowdownArgs, SlurmArgs};
use switchyard_inputs::values::{assign, check_script};
use switchyard_inputs::{Session, pod_input};
use switchyard_settings::{FrontEnd, RunSpec, Setting, Source, duration, table, values};

use crate::table::text;
use crate::{Error, Simulation, Table};

pub(crate) const SCENARIO_FILE: &str = "the scenario setting";
/// What messages call a table of jobs.
const TABLE_FILE: &str = "table";

/// The settings that haven't been used yet. Each call takes those that it knows, and the rest must be in the settings table.
pub(crate) struct Options {
    /// The name of the call, for messages.
    call: &'static str,
    left: Vec<(String, Value)>,
    /// The keys that the call has asked for.
    known: Vec<&'static str>,
    pub(crate) session: Session,
}

impl Options {
    pub(crate) fn new(simulation: &Simulation, call: &'static str) -> Options {
        let (left, session) = (simulation.settings.clone(), simulation.session.clone());
        Options { call, left, known: Vec::new(), session }
    }

    pub(crate) fn take(&mut self, key: &'static str) -> Option<Value> {
        if !self.known.contains(&key) {
            self.known.push(key);
        }
        let index = self.left.iter().position(|(given, _)| given.replace('-', "_") == key)?;
        Some(self.left.remove(index).1)
    }

    /// Parses a value. A list is joined with commas first.
    pub(crate) fn parse<T>(
        &mut self,
        key: &'static str,
        parse: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<Option<T>, Error> {
        let Some(text) = self.take(key).map(|value| items(&value).join(",")) else { return Ok(None) };
        parse(&text).map(Some).map_err(|problem| invalid(key, &text, &problem))
    }

    pub(crate) fn list<T: FromStr<Err: Display>>(
        &mut self,
        key: &'static str,
    ) -> Result<Option<Vec<T>>, Error> {
        self.parse(key, |text| text.split(',').map(from_str).collect())
    }

    pub(crate) fn flag(&mut self, key: &'static str) -> Result<bool, Error> {
        Ok(self.parse(key, values::switch)?.unwrap_or(false))
    }

    pub(crate) fn count(
        &mut self,
        key: &'static str,
        range: RangeInclusive<u32>,
    ) -> Result<Option<u32>, Error> {
        let expected = || format!("expected a whole number from {} to {}", range.start(), range.end());
        self.parse(key, |text| text.parse().ok().filter(|count| range.contains(count)).ok_or_else(expected))
    }

    /// The items of a flag that can be repeated.
    pub(crate) fn repeated(&mut self, key: &'static str) -> Vec<String> {
        self.take(key).map(|value| items(&value)).unwrap_or_default()
    }

    fn path(&mut self, key: &'static str) -> Option<PathBuf> {
        self.take(key).map(|value| text(&value).into())
    }

    pub(crate) fn slurm(&mut self) -> Result<SlurmArgs, Error> {
        let slurm = SlurmArgs {
            slurm_conf: self.path("slurm_conf"),
            topology_conf: self.path("topology_conf"),
            gres_conf: self.path("gres_conf"),
        };
        if slurm.slurm_conf.is_none() && slurm.files().next().is_some() {
            return Err(Error::setting("topology_conf and gres_conf require slurm_conf"));
        }
        Ok(slurm)
    }

    /// Where the jobs come from, and how they are read.
    pub(crate) fn input(&mut self) -> Result<InputArgs, Error> {
        let mut input = InputArgs {
            trace: self.trace()?,
            generate: self.parse("generate", from_str)?,
            overrun: self.parse("overrun", overrun)?.unwrap_or_default(),
            scale: self.flag("scale")?,
            calibrate: self.parse("calibrate", values::switch)?,
            slurm: self.slurm()?,
            scenario: self.scenario(),
            resize: self.count("resize", 1..=switchyard_settings::MOST_NODES)?,
            events: self.path("events"),
            reservations: self.path("reservations"),
            scheduler_config: self.path("scheduler_config"),
            ..InputArgs::default()
        };
        input.selection.partitions = self.list("partitions")?.unwrap_or_default();
        input.selection.slice = self.parse("slice", values::slice)?;
        input.pods.demand = self.parse("demand", pod_input::demand)?;
        input.pods.last_days = self.parse("last_days", |text| duration::parse_days(text, u32::MAX))?;
        // `from` is a keyword in Python.
        input.format.from = self.parse("format", from_str)?.or(self.parse("from", from_str)?);
        input.format.columns = self.list("columns")?;
        input.format.delimiter = self.take("delimiter").map(|value| text(&value));
        input.format.keep_running = self.parse("keep_running", values::switch)?;
        input.format.skip_damaged = self.flag("skip_damaged")?;
        let has_mix = self.left.iter().any(|(key, _)| Setting::named(key) == Some(&table::MIX));
        let sources = [!input.trace.is_empty(), input.generate.is_some(), has_mix, input.scenario.is_some()];
        if sources.iter().filter(|is_given| **is_given).count() != 1 {
            return Err(Error::setting(format!(
                "{} needs exactly one of trace, generate and mix",
                self.call
            )));
        }
        Ok(input)
    }

    /// The path of the scenario. One that is given as JSON becomes a file in memory.
    pub(crate) fn scenario(&mut self) -> Option<PathBuf> {
        let given = text(&self.take("scenario")?);
        if !given.trim_start().starts_with('{') {
            return Some(given.into());
        }
        self.session.add_file(SCENARIO_FILE.into(), given.into_bytes().into());
        Some(SCENARIO_FILE.into())
    }

    fn trace(&mut self) -> Result<Vec<PathBuf>, Error> {
        let Some(value) = self.take("trace") else { return Ok(Vec::new()) };
        let Some(table) = Table::from_value(&value).transpose()? else {
            return Ok(items(&value).into_iter().map(PathBuf::from).collect());
        };
        if table.is_empty() {
            return Err(Error::new(crate::ErrorKind::Input, "the table of jobs has no rows"));
        }
        self.session.add_file(TABLE_FILE.into(), table.to_input().into_bytes().into());
        Ok(vec![TABLE_FILE.into()])
    }

    pub(crate) fn slowdown(&mut self) -> Result<SlowdownArgs, Error> {
        let rule = |name: &str| match name {
            "classical" => Ok(SlowdownArg::Classical),
            "seed-lab" => Ok(SlowdownArg::SeedLab),
            _ => Err("use classical or seed-lab".to_owned()),
        };
        Ok(SlowdownArgs {
            slowdown: self.parse("slowdown", rule)?,
            bsld_threshold: self.parse("bsld_threshold", duration::parse)?,
        })
    }

    /// Parses all remaining settings with the settings table.
    pub(crate) fn spec(&mut self, front_end: FrontEnd) -> Result<RunSpec, Error> {
        let mut spec = RunSpec::default();
        // A whole list would replace the items before it, such as `bf_window` before `param`.
        let is_item = |(key, _): &(String, Value)| matches!(Setting::resolve(key), Ok((_, Some(_))));
        let (list_items, whole): (Vec<_>, Vec<_>) = self.left.drain(..).partition(is_item);
        for (key, value) in whole.into_iter().chain(list_items) {
            let Ok((setting, _)) = Setting::resolve(&key) else {
                let in_table = Setting::all().filter(|setting| setting.supports(front_end));
                return Err(self.unknown(&key, &in_table.map(|setting| setting.key).collect::<Vec<_>>()));
            };
            let text = match (&value, setting.source, setting.separator) {
                (Value::Object(_), Source::Path, _) => {
                    let path = format!("the {} setting", setting.key.replace('-', "_"));
                    self.session.add_file(path.clone().into(), value.to_string().into_bytes().into());
                    path
                }
                (Value::Object(_), _, None) => value.to_string(),
                // Every script has a function body, and hardly any path has a brace.
                (Value::String(script), Source::Contents, _) if script.contains('{') => {
                    check_script(script)
                        .and_then(|()| spec.set(setting, script))
                        .map_err(|problem| Error::setting(format!("{key}: {problem}")))?;
                    continue;
                }
                (_, _, separator) => items(&value).join(&separator.unwrap_or(',').to_string()),
            };
            assign(&mut spec, front_end, &key, &text, &self.session)?;
        }
        Ok(spec)
    }

    /// Fails if any setting is left.
    pub(crate) fn finish(&self) -> Result<(), Error> {
        self.left.first().map_or(Ok(()), |(key, _)| Err(self.unknown(key, &[])))
    }

    fn unknown(&self, key: &str, more: &[&str]) -> Error {
        let keys: Vec<_> = self.known.iter().chain(more).map(|key| key.replace('-', "_")).collect();
        Error::setting(format!("{} has no setting \"{key}\"; use one of {}", self.call, keys.join(", ")))
    }
}

/// A value as it would follow a flag, with one string for each item of a list or map.
pub(crate) fn items(value: &Value) -> Vec<String> {
    match value {
        Value::Bool(is_on) => vec![if *is_on { "on" } else { "off" }.to_owned()],
        Value::Array(list) => list.iter().flat_map(items).collect(),
        Value::Object(map) => map.iter().map(|(key, value)| format!("{key}={}", text(value))).collect(),
        other => vec![text(other)],
    }
}

pub(crate) fn invalid(key: &str, text: &str, problem: &str) -> Error {
    Error::setting(format!("invalid value \"{text}\" for {key}: {problem}"))
}

pub(crate) fn from_str<T: FromStr<Err: Display>>(text: &str) -> Result<T, String> {
    text.trim().parse().map_err(|error: T::Err| error.to_string())
}

fn overrun(name: &str) -> Result<OverrunArg, String> {
    let all = [OverrunArg::Kill, OverrunArg::Extend, OverrunArg::Both];
    all.into_iter().find(|rule| rule.name() == name).ok_or_else(|| "use kill, extend or both".to_owned())
}
