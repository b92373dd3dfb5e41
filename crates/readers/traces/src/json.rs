//! Reads back the jobs that [`write`](crate::write) wrote as JSON.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_format::shown;
use switchyard_model::{JobConstraints, JobId, JobSpec, Shape, SimDuration, SimTime};
use switchyard_text::error::ReadError;
use switchyard_text::{Source, admit_document};
use switchyard_workload::{ChangeKind, LEAST_LIMIT, Names, Place, Report, Row, SkipReason, Status, Workload};

use crate::assemble::{assemble_with, takes_nothing};
use crate::batsim::{SECONDS, parse_json};
use crate::input_rows::Keeper;
use crate::write::{JSON_FORMAT, JsonFile, JsonJob};

/// The memory for a [`JsonJob`], in a list that grows by doubling.
const PARSED_JOB_BYTES: u64 = 2 * size_of::<JsonJob<'_>>() as u64;

pub(crate) fn read(source: &mut Source<'_>, report: &mut Report) -> Result<Workload, ReadError> {
    let (file, text) = (source.file().to_owned(), source.whole()?);
    admit_document(&file, &text, "\"submit_s\"", PARSED_JOB_BYTES)?;
    let document: JsonFile = parse_json(&file, &text)?;
    if document.format != JSON_FORMAT {
        return Err(wrong(&file, "format", JSON_FORMAT, &document.format));
    }
    let mut names = Names::default();
    report.rows = document.jobs.len() as u64;
    let mut profiles = BTreeMap::new();
    for (index, job) in (0u64..).zip(&document.jobs) {
        if let Some(text) = &job.profile {
            let member = format!("{}.profile", Place::Entry(index));
            let invalid = |error| {
                let (expected, found) = crate::table::profile_problem(&error, text);
                wrong(&file, &member, expected, &found)
            };
            profiles.insert(index, text.parse().map_err(invalid)?);
        }
    }
    let rows = (0u64..).zip(document.jobs).map(|(index, job)| row(&file, index, job, &mut names, report));
    let mut rows = rows.collect::<Result<Vec<Row>, ReadError>>()?;
    rows.retain(|row| {
        let shape = &row.spec.shape;
        let skipped = takes_nothing(shape) && (shape.parts().0 == 0 || row.spec.terms.resources.is_empty());
        if skipped {
            report.skipped.add(SkipReason::NoProcessors, row.place);
        }
        !skipped
    });
    let mut workload = assemble_with(&file, rows, &profiles, Keeper::default(), report);
    if document.environment.is_some() {
        report.notes.push(
            "The \"environment\" key only applies to the scenario that was exported with this file."
                .to_owned(),
        );
    }
    if document.from_zero {
        let lead = std::mem::take(&mut workload.origin).since(SimTime::ZERO);
        for spec in workload.jobs.iter_mut().map(|job| Arc::make_mut(&mut job.spec)) {
            spec.submit += lead;
            if spec.terms.begin > SimTime::ZERO {
                spec.terms.begin += lead;
            }
        }
    }
    if !document.name.is_empty() {
        workload.name = document.name.into();
    }
    Ok(Workload {
        declared_procs: document.processors,
        unix_start: document.unix_start_s,
        made_for: document.fleet,
        ..workload
    })
}

fn row(
    file: &str,
    index: u64,
    job: JsonJob<'static>,
    names: &mut Names,
    report: &mut Report,
) -> Result<Row, ReadError> {
    let at = Place::Entry(index);
    let time = |name: &str, secs: f64| {
        let time = SimDuration::from_secs_f64(secs);
        time.ok_or_else(|| wrong(file, &format!("{at}.{name}"), SECONDS, &secs.to_string()))
    };
    let submit = SimTime::ZERO + time("submit_s", job.submit_s)?;
    let runtime = time("runtime_s", job.runtime_s)?;
    let limit = job.limit_s.map(|secs| time("limit_s", secs)).transpose()?;
    if limit.is_none() || job.limit_assumed {
        report.changed.add(ChangeKind::NoLimit, at);
    }
    let wait = job.wait_s.map(|secs| time("wait_s", secs)).transpose()?;
    let shape = match (job.nodes, job.tasks) {
        (Some(nodes), None) => Shape::Nodes { nodes, per_node: job.each },
        (None, Some(tasks)) => Shape::Tasks { tasks, per_task: job.each },
        _ => return Err(wrong(file, &format!("{at}.nodes"), "either nodes or tasks", "both or neither")),
    };
    let status = if job.status.is_empty() { Some(Status::Unknown) } else { Status::named(&job.status) };
    let status = status
        .ok_or_else(|| wrong(file, &format!("{at}.status"), "a status such as completed", &job.status))?;
    let terms = job.terms.into_owned();
    let mut spec = JobSpec {
        user: names.get(&job.user),
        account: names.get(&job.account),
        qos: job.qos_factor_per_mille,
        terms: JobConstraints {
            partition: terms.partition.as_deref().map(|name| names.get(name)),
            qos: terms.qos.as_deref().map(|name| names.get(name)),
            ..terms
        },
        ..JobSpec::new(JobId(job.id), submit, limit.unwrap_or(runtime.max(LEAST_LIMIT)), shape)
    };
    spec.add_resources(&job.resources).map_err(|_| {
        let expected = "at most one gpu:MODEL, which must match the job's GPUs per node and its gpu_models";
        wrong(file, &format!("{at}.resources"), expected, &serde_json::json!(job.resources).to_string())
    })?;
    Ok(Row {
        place: at,
        start: wait.map(|wait| submit + wait),
        runtime,
        status,
        limit_given: limit.is_some() && !job.limit_assumed,
        spec: Arc::new(spec),
    })
}

fn wrong(file: &str, member: &str, expected: &'static str, found: &str) -> ReadError {
    ReadError::Member { file: file.to_owned(), member: member.to_owned(), expected, found: shown(found) }
}
