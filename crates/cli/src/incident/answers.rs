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

pub(crate) fn write(tasks: &[Task<'_>], answers: &[Option<Answer>]) -> String {
    let line = |(&(incident, seed), answer): (&Task<'_>, &Option<Answer>)| {
        let mut object = json!(answer.as_ref()?);
        (object["task"], object["seed"]) = (json!(incident.task()), json!(seed));
        Some(format!("{object}\n"))
    };
    tasks.iter().zip(answers).filter_map(line).collect()
}

/// Whether a file that starts with `head` came from [`write()`].
pub(crate) fn is_written(head: &str) -> bool {
    let first = head.lines().next().and_then(|line| serde_json::from_str::<Map<String, Value>>(line).ok());
    first.is_some_and(|mut object| {
        object.remove("task").is_some() && object.remove("seed").is_some() && parse(object.into()).is_ok()
    })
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
        let mut object: Map<String, Value> =
            serde_json::from_str(line).map_err(|_| "expected one JSON object per line")?;
        let task = object
            .remove("task")
            .and_then(|task| task.as_str().map(str::to_owned))
            .ok_or("missing \"task\", such as \"T-0123456789\"")?;
        let seed = object
            .remove("seed")
            .map_or(Some(0), |seed| seed.as_u64())
            .ok_or("seed must be a non-negative integer")?;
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
        match answers[place].replace(parse(object.into())?) {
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
