//! A file of answers: one JSON object in each line.

use std::path::Path;

use serde_json::{Map, Value, json};
use switchyard_incident::{Answer, Catalog};

use super::Task;
use crate::failure::Failure;
use crate::open;

/// Parses and validates an answer from a program or file.
pub(crate) fn parse(value: Value) -> Result<Answer, String> {
    let answer: Answer = serde_json::from_value(value).map_err(|error| error.to_string())?;
    if (0.0..=1.0).contains(&answer.confidence) {
        Ok(answer)
    } else {
        Err(format!("confidence must be from 0 to 1, found {}", answer.confidence))
    }
}

pub(crate) struct Line {
    task: String,
    seed: u64,
    /// Only an unfinished run has lines for the tasks that got no answer.
    pub(crate) answer: Option<Answer>,
    pub(crate) unfinished_run: Option<String>,
}

impl Line {
    pub(crate) fn parse(line: &str) -> Result<Line, String> {
        let mut object: Map<String, Value> =
            serde_json::from_str(line).map_err(|_| "expected one JSON object per line")?;
        let mut text = |key| object.remove(key).and_then(|value| value.as_str().map(str::to_owned));
        let task = text("task").ok_or("missing \"task\", such as \"T-0123456789\"")?;
        let unfinished_run = text("unfinished_run");
        let seed = object
            .remove("seed")
            .map_or(Some(0), |seed| seed.as_u64())
            .ok_or("seed must be a non-negative integer")?;
        let has_answer = unfinished_run.is_none() || !object.is_empty();
        let answer = has_answer.then(|| parse(object.into())).transpose()?;
        Ok(Line { task, seed, answer, unfinished_run })
    }

    pub(crate) fn is_for(&self, (incident, seed): Task<'_>) -> bool {
        self.task == incident.task() && self.seed == seed
    }
}

pub(crate) fn line(
    (incident, seed): Task<'_>,
    answer: Option<&Answer>,
    unfinished_run: Option<&str>,
) -> String {
    let mut object = json!(answer);
    (object["task"], object["seed"]) = (json!(incident.task()), json!(seed));
    if let Some(run) = unfinished_run {
        object["unfinished_run"] = json!(run);
    }
    format!("{object}\n")
}

pub(crate) fn write(tasks: &[Task<'_>], answers: &[Option<Answer>]) -> String {
    let answered = tasks.iter().zip(answers).filter(|(_, answer)| answer.is_some());
    answered.map(|(task, answer)| line(*task, answer.as_ref(), None)).collect()
}

/// Whether a file that starts with `head` came from `incident run`, which always writes the seed.
pub(crate) fn is_written(head: &str) -> bool {
    let is_torn = head.starts_with("{\"component\":") && !head.contains('\n') && !head.ends_with('}');
    is_torn || head.lines().next().is_some_and(|line| line.contains("\"seed\"") && Line::parse(line).is_ok())
}

/// The answer to each task, where there is one.
pub(crate) fn read(
    path: &Path,
    catalog: &Catalog,
    tasks: &[Task<'_>],
) -> Result<Vec<Option<Answer>>, Failure> {
    let names: Vec<_> = tasks.iter().map(|(incident, seed)| (incident.task(), *seed)).collect();
    let mut answers = vec![None; tasks.len()];
    let mut take = |line: &str| {
        let Line { task, seed, answer, .. } = Line::parse(line)?;
        let incident = catalog
            .all()
            .iter()
            .find(|incident| incident.task() == task)
            .ok_or_else(|| format!("unknown task {task}"))?;
        if let Some(reason) = &incident.blocked {
            return Err(format!("{task} is blocked: {reason}"));
        }
        let place = names.iter().position(|name| (&name.0, name.1) == (&task, seed));
        let place = place.ok_or_else(|| format!("{task} with seed {seed} is not among the selected tasks; use the same --only and --seeds as for the run"))?;
        match std::mem::replace(&mut answers[place], answer) {
            Some(_) => Err(format!("{task} with seed {seed} has two answers; keep only one")),
            None => Ok(()),
        }
    };
    for (line, number) in open::text_of(path)?.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
        take(line).map_err(|problem| {
            Failure::Incident(format!("{}, line {number}: {problem}", open::name_of(path)))
        })?;
    }
    Ok(answers)
}
