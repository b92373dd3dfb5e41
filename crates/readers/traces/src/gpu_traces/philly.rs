//! `cluster_job_log` of the Philly traces: a JSON list of jobs, each with its attempts and the GPUs that they used.

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::{Resources, Shape, SimDuration, SimTime};
use switchyard_site::parse::entries;
use switchyard_site::parse::json::{has_member, is_json, list, text};
use switchyard_text::error::ReadError;
use switchyard_text::{Source, stamp};
use switchyard_workload::{ChangeKind, SkipReason, Status};

use super::{Entry, Jobs, Outcome};

pub(super) fn recognizes(head: &str) -> bool {
    is_json(head) && ["jobid", "attempts", "submitted_time"].iter().all(|name| has_member(head, name))
}

pub(super) fn read(source: &mut Source<'_>, jobs: &mut Jobs<'_>) -> Result<(), ReadError> {
    let (file, mut failure) = (jobs.file, None);
    let read = entries::each(file, source.reader(), &mut |job, line| {
        if job.is_object() {
            let outcome = entry(job, line, jobs);
            failure = jobs.add(line, outcome).err();
        }
        if failure.is_some() { Err(String::new()) } else { Ok(()) }
    });
    failure.map_or(Ok(()), Err)?;
    read?;
    let note = "Read as Philly's job log: each GPU is a task, and the virtual cluster is the account. The times have no \
        time zone and are read as UTC.";
    jobs.report.notes.push(note.to_owned());
    Ok(())
}

fn entry(job: &Value, line: u64, jobs: &mut Jobs<'_>) -> Outcome {
    let file = jobs.file;
    let time = |holder: &Value, name: &str| -> Result<Option<SimTime>, ReadError> {
        match text(holder, name).as_str() {
            "" | "None" => Ok(None),
            found => stamp(found).map(Some).ok_or_else(|| ReadError::Member {
                file: file.to_owned(),
                member: format!("line {line}, {name}"),
                expected: "a time like 2017-10-07 01:11:39",
                found: shown(found),
            }),
        }
    };
    let Some(submit) = time(job, "submitted_time")? else { return Ok(Err(SkipReason::NoSubmitTime)) };
    let (attempts, id) = (list(job, "attempts"), text(job, "jobid"));
    let Some(last) = attempts.last() else { return Ok(Err(SkipReason::CancelledBeforeStart)) };
    if time(last, "start_time")?.is_some() && time(last, "end_time")?.is_none() {
        return Ok(Err(SkipReason::NotEnded));
    }
    let (mut first_start, mut runtime, mut gpus) = (None, SimDuration::ZERO, 0);
    for attempt in attempts {
        let Some((start, end)) = time(attempt, "start_time")?.zip(time(attempt, "end_time")?) else {
            jobs.notes.add("an attempt has no start or end time and is left out", line, &id);
            continue;
        };
        if end < start {
            jobs.notes.add("an attempt ends before it starts and is left out", line, &id);
            continue;
        }
        first_start = first_start.or(Some(start));
        runtime += end.since(start);
        gpus = gpus.max(list(attempt, "detail").iter().map(|server| list(server, "gpus").len()).sum());
    }
    let Some(start) = first_start else { return Ok(Err(SkipReason::NoRuntime)) };
    if attempts.len() > 1 {
        jobs.notes.add(
            "several attempts; the runtime is their sum, and the wait ends when the first one starts",
            line,
            &id,
        );
    }
    if start < submit {
        jobs.notes.add("start time is before the submit time; the recorded wait is set to 0", line, &id);
    }
    if gpus > 0 {
        jobs.report.change(ChangeKind::ProcessorsUnknown, line);
    }
    let per_task = Resources { cpus: 1, gpus: 1, memory_mib: 0 };
    Ok(Ok(Entry {
        number: None,
        submit,
        start: Some(start),
        runtime,
        shape: Shape::Tasks { tasks: u32::try_from(gpus).unwrap_or(u32::MAX), per_task },
        user: text(job, "user"),
        account: text(job, "vc"),
        wants_fewest_nodes: true,
        qos: None,
        gpu_model: None,
        status: match job["status"].as_str() {
            Some("Pass") => Status::Completed,
            Some("Killed") => Status::Cancelled,
            Some("Failed") => Status::Failed,
            _ => Status::Unknown,
        },
    }))
}
