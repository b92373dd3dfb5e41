//! Batsim's workloads: one JSON object with jobs, and with profiles that say what the jobs do.
//!
//! Each job names a profile. A `delay` profile (`DelayProfile` in later versions) gives a runtime, and so
//! does a sequence of them (`composed`, `SequentialCompositionProfile`). Other profiles need Batsim's
//! platform simulation, so their jobs are skipped and counted.

mod profiles;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Map, Value};
use switchyard_format::shown;
use switchyard_json as json;
use switchyard_model::{JobId, JobSpec, Resources, Shape, SimDuration, SimTime};
use switchyard_text::error::ReadError;
use switchyard_text::{Source, admit_document};
use switchyard_workload::{
    ChangeKind, LEAST_LIMIT, Place, Report, Row, SkipReason, Status, Unmodelled, Workload,
};

use self::profiles::Profiles;
use crate::assemble::{assemble, number_above_all};
use crate::unsupported;

/// The members of a job that the reader uses.
const MEMBERS: [&str; 5] = ["id", "subtime", "walltime", "res", "profile"];

/// The memory for a job and a profile of its own, as JSON values.
const PARSED_JOB_BYTES: u64 = 2_000;

pub(crate) fn read(source: &mut Source<'_>, report: &mut Report) -> Result<Workload, ReadError> {
    let (file, text) = (source.file().to_owned(), source.whole()?);
    let file = &*file;
    admit_document(file, &text, "\"subtime\"", PARSED_JOB_BYTES)?;
    let document: Value = parse_json(file, &text)?;
    if ["profiles", "nb_res"].iter().all(|member| document.get(member).is_none()) {
        return Err(ReadError::other_kind(file, unsupported::OTHER_JSON));
    }
    let jobs = document.get("jobs").and_then(Value::as_array);
    let jobs = jobs.ok_or_else(|| wrong(file, "jobs", "a Batsim job list", document.get("jobs")))?;
    let profiles = document.get("profiles").and_then(Value::as_object);
    let profiles = profiles
        .ok_or_else(|| wrong(file, "profiles", "a Batsim profile table", document.get("profiles")))?;
    let mut reader = Reader {
        file,
        profiles: Profiles::new(file, profiles),
        nobody: "unknown".into(),
        unused: BTreeMap::new(),
        report,
    };
    let (mut rows, mut names) = (Vec::new(), Vec::new());
    for (index, job) in (0u64..).zip(jobs) {
        let members = job.as_object();
        let members = members.ok_or_else(|| wrong(file, &format!("jobs[{index}]"), "a job", Some(job)))?;
        if let Some((row, name)) = reader.row(index, members)? {
            names.extend(name.map(|name| (rows.len(), name)));
            rows.push(row);
        }
    }
    let unused = reader.unused;
    number_above_all(&mut rows, names.iter().map(|(place, _)| *place));
    for (place, name) in &names {
        report.changed.add_many(ChangeKind::IdNotANumber, 1, rows[*place].place, Some(name));
    }
    report.rows = jobs.len() as u64;
    report.unmodelled = unused.into_iter().map(|(field, rows)| Unmodelled { field, rows }).collect();
    let declared_procs = match document.get("nb_res") {
        None => None,
        Some(value) => {
            Some(count(value).ok_or_else(|| wrong(file, "nb_res", "a number of resources", Some(value)))?)
        }
    };
    Ok(Workload { declared_procs: declared_procs.filter(|&procs| procs > 0), ..assemble(file, rows, report) })
}

struct Reader<'a> {
    file: &'a str,
    profiles: Profiles<'a>,
    nobody: Arc<str>,
    /// Members of jobs that are not used, and how often they occur.
    unused: BTreeMap<String, u64>,
    report: &'a mut Report,
}

impl Reader<'_> {
    /// Reads an entry as a job, along with its name if its ID isn't numeric. Returns `None` after counting a
    /// skip.
    fn row(
        &mut self,
        index: u64,
        job: &Map<String, Value>,
    ) -> Result<Option<(Row, Option<String>)>, ReadError> {
        let at = Place::Entry(index);
        for member in job.keys().filter(|member| !MEMBERS.contains(&member.as_str())) {
            *self.unused.entry(member.clone()).or_default() += 1;
        }
        let file = self.file;
        let refuse = |name: &str, expected| wrong(file, &format!("{at}.{name}"), expected, job.get(name));
        let submit = job.get("subtime").and_then(seconds).ok_or_else(|| refuse("subtime", SECONDS))?;
        let procs = job.get("res").and_then(count).ok_or_else(|| refuse("res", "a number of resources"))?;
        let profile = job.get("profile").and_then(Value::as_str).filter(|name| self.profiles.has(name));
        let profile = profile.ok_or_else(|| refuse("profile", "a profile name"))?;
        let id = job.get("id").ok_or_else(|| refuse("id", "a number or a name"))?;
        let limit = match job.get("walltime") {
            // Batsim writes no limit as -1.
            None | Some(Value::Null) => None,
            Some(value) if value.as_f64().is_some_and(|secs| secs <= 0.0) => None,
            Some(value) => Some(seconds(value).ok_or_else(|| refuse("walltime", SECONDS))?),
        };
        if procs == 0 {
            self.report.skipped.add(SkipReason::NoProcessors, at);
            return Ok(None);
        }
        let Some(runtime) = self.profiles.runtime(profile)? else {
            let kind = self.profiles.kind(profile);
            self.report.skipped.add_many(SkipReason::NeedsPlatform, 1, at, kind);
            return Ok(None);
        };
        if limit.is_none() {
            self.report.changed.add(ChangeKind::NoLimit, at);
        }
        let number = id.as_u64().or_else(|| id.as_str()?.trim().parse().ok());
        let row = Row {
            place: at,
            start: None,
            runtime,
            status: Status::Unknown,
            limit_given: limit.is_some(),
            spec: Arc::new(JobSpec {
                user: Arc::clone(&self.nobody),
                account: Arc::clone(&self.nobody),
                ..JobSpec::new(
                    JobId(number.unwrap_or(0)),
                    SimTime::ZERO + submit,
                    limit.unwrap_or(runtime.max(LEAST_LIMIT)),
                    Shape::Tasks { tasks: procs, per_task: Resources::cpus(1) },
                )
            }),
        };
        Ok(Some((row, number.is_none().then(|| text_of(Some(id))))))
    }
}

pub(crate) const SECONDS: &str = "a number of seconds from 0 to 9.2e12";

/// Seconds from 0 to 292,000 years; some of Batsim's own tests go beyond.
fn seconds(value: &Value) -> Option<SimDuration> {
    SimDuration::from_secs_f64(value.as_f64()?)
}

/// A whole number from 0; some programs write 4 as 4.0.
fn count(value: &Value) -> Option<u32> {
    let number = value.as_f64()?;
    let whole = number as u32;
    // The round trip fails for fractions and out-of-range values.
    (number.to_bits() == f64::from(whole).to_bits()).then_some(whole)
}

fn wrong(file: &str, member: &str, expected: &'static str, found: Option<&Value>) -> ReadError {
    ReadError::Member {
        file: file.to_owned(),
        member: shown(member),
        expected,
        found: shown(&text_of(found)),
    }
}

fn text_of(value: Option<&Value>) -> String {
    match value {
        None => "nothing".to_owned(),
        Some(Value::Array(_)) => "a list".to_owned(),
        Some(Value::Object(_)) => "an object".to_owned(),
        Some(Value::String(text)) => text.clone(),
        Some(plain) => plain.to_string(),
    }
}

/// Tries strict JSON first, to avoid copying a large file, and falls back to lenient parsing.
pub(crate) fn parse_json<T: serde::de::DeserializeOwned>(file: &str, text: &str) -> Result<T, ReadError> {
    serde_json::from_str(text).or_else(|_| json::read(text)).map_err(|error| {
        let problem =
            if error.is_syntax { format!("invalid JSON: {}", error.problem) } else { error.problem };
        ReadError::Json {
            file: file.to_owned(),
            line: error.line as u64,
            column: error.column as u64,
            problem,
        }
    })
}
