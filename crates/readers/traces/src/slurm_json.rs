//! `sacct --json` and `squeue --json` as traces.
//!
//! A job of `sacct` becomes the row that `sacct --parsable2` prints for it, so both forms follow the same rules.

use std::sync::Arc;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::SimTime;
use switchyard_site::parse::entries;
use switchyard_site::parse::json::{self, at, has_member, is_json, list, text};
use switchyard_site::{QueueListing, Skipped};
use switchyard_text::error::ReadError;
use switchyard_text::{Source, admit_one};
use switchyard_workload::{ChangeKind, Place, Report, Row, SkipReason, Status, Tally, Workload};

use crate::assemble::assemble;
use crate::{ReadOptions, sacct};

const COLUMNS: &str = "JobID JobIDRaw Cluster User Account Partition QOS Submit Eligible Start ElapsedRaw TimelimitRaw \
    AllocNodes ReqCPUS ReqTRES AllocTRES NodeList Constraints Reservation SubmitLine State";
/// The field separator. No field contains it, because control characters are removed.
const SEPARATOR: &str = "\u{1f}";

/// Whether a text that begins like this is Slurm's JSON with jobs in it.
pub(crate) fn recognises(head: &str) -> bool {
    let has = |name| has_member(head, name);
    is_json(head)
        && !has("profiles")
        && !has("subtime")
        && (has("job_id") && (has("job_state") || has("submission") || has("allocation_nodes"))
            || has("jobs") && has("plugin") && has("errors") && !has("partitions") && !has("sinfo"))
}

pub(crate) fn read(
    source: &mut Source<'_>,
    options: &ReadOptions,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let file = source.file().to_owned();
    let (mut rows, mut lines) = (String::new(), Vec::new());
    let mut queue = QueueListing::default();
    let mut failure = None;
    let mut admitted = Ok(());
    entries::each(&file, source.reader(), &mut |entry, line| {
        if admitted.is_ok() {
            admitted = admit_one(&file, line, lines.len() + queue.rows());
        }
        if admitted.is_err() {
            return Ok(());
        }
        if entry["time"].is_object() || entry["state"].is_object() {
            rows += &row(entry);
            lines.push(line);
        } else {
            failure = failure.take().or_else(|| json::failure(entry));
            queue.add(&file, entry, line);
        }
        Ok(())
    })?;
    admitted?;
    let failure = failure.map(|said| format!("Slurm reported \"{}\"", shown(&said)));
    report.notes.extend(failure.iter().map(|said| format!("{said}; jobs may be missing.")));
    if rows.is_empty() {
        return match failure.filter(|_| queue.rows() == 0) {
            Some(said) => Err(ReadError::NoJobs { file, why: format!(": {said}") }),
            None => read_queue(&file, &queue, options, report),
        };
    }
    report.notes.push("Job steps and resource usage in the sacct JSON are ignored.".to_owned());
    if queue.rows() > 0 {
        report.notes.push(format!("Entries that are not sacct jobs are skipped: {}.", queue.rows()));
    }
    let options = ReadOptions {
        columns: Some(COLUMNS.split(' ').map(str::to_owned).collect()),
        delimiter: Some(SEPARATOR.to_owned()),
        ..options.clone()
    };
    let workload = sacct::read(&mut Source::of_text(&file, rows)?, &options, crate::Keep::Nothing, report);
    let line_of = |row: u64| lines.get(row.saturating_sub(1) as usize).copied().unwrap_or(row);
    report.skipped = moved(&report.skipped, &line_of);
    report.changed = moved(&report.changed, &line_of);
    report.quirks = moved(&report.quirks, &line_of);
    workload.map_err(|error| match error {
        ReadError::Field { file, line, name, expected, found, .. } => {
            let member = format!("line {}, {name} of jobs[{}]", line_of(line), line.saturating_sub(1));
            ReadError::Member { file, member, expected, found }
        }
        ReadError::TooManyJobs { file, line, limit } => {
            ReadError::TooManyJobs { file, line: line_of(line), limit }
        }
        other => other,
    })
}

/// The jobs of `squeue --json`, to be replayed from their submission on an empty cluster.
fn read_queue(
    file: &str,
    queue: &QueueListing,
    options: &ReadOptions,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let listing = queue.finish(options.skip_damaged).map_err(|error| {
        let error = error.to_string();
        let problem = error.strip_prefix(file).unwrap_or(&error).trim_start_matches(", ").to_owned();
        ReadError::Unreadable { file: file.to_owned(), problem }
    })?;
    report.rows += queue.rows() as u64;
    report.notes.extend(listing.notes);
    for (line, skipped) in listing.skipped {
        let reason = match skipped {
            Skipped::Damaged => SkipReason::Damaged,
            Skipped::NoSubmitTime => SkipReason::NoSubmitTime,
            Skipped::CanceledBeforeStart => SkipReason::CancelledBeforeStart,
            Skipped::NoRuntime => SkipReason::NoRuntime,
        };
        report.skip(reason, line);
    }
    let mut rows = Vec::new();
    for job in listing.jobs {
        for (applies, kind) in [
            (!job.limit_given, ChangeKind::NoLimit),
            (job.unlimited, ChangeKind::Unlimited),
            (!job.cpus_given, ChangeKind::ProcessorsUnknown),
            (job.rounded_up, ChangeKind::UnevenNodes),
            (job.spec.terms.begin > SimTime::ZERO, ChangeKind::HeldBack),
            (job.label.contains('['), ChangeKind::ArrayRange),
            (job.label.contains('+'), ChangeKind::HetComponent),
        ] {
            if applies {
                report.change(kind, job.line);
            }
        }
        rows.push(Row {
            place: Place::Line(job.line),
            start: job.start,
            runtime: job.runtime,
            status: job.final_state.as_deref().map_or(Status::Unknown, sacct::status_of),
            limit_given: job.limit_given,
            spec: Arc::new(job.spec),
        });
    }
    Ok(Workload { unix_start: Some(0), ..assemble(file, rows, report) })
}

/// Maps a tally's row numbers to lines of the JSON file.
fn moved<K: Ord + Copy>(tally: &Tally<K>, line_of: &dyn Fn(u64) -> u64) -> Tally<K> {
    let mut moved = Tally::default();
    for (kind, entry) in tally.iter() {
        let first = if let Place::Line(row) = entry.first { Place::Line(line_of(row)) } else { entry.first };
        moved.add_many(kind, entry.count, first, entry.example.as_deref());
    }
    moved
}

/// Formats a job as a row with the fields of [`COLUMNS`].
fn row(job: &Value) -> String {
    let of = |path| text(job, path);
    let set = |path| Some(of(path)).filter(|text| !matches!(text.as_str(), "" | "0" | "UNLIMITED"));
    let moment = |path| set(path).map_or_else(|| "Unknown".to_owned(), |secs| format!("{secs:0>10}"));
    let id = match (set("array.job_id"), of("array.task_id"), set("het.job_id")) {
        (Some(array), task, _) if !task.is_empty() => format!("{array}_{task}"),
        (_, _, Some(leader)) => format!("{leader}+{}", of("het.job_offset")),
        _ => of("job_id"),
    };
    // Up to 22.05, null stands for no limit.
    let unlimited = job["time"].get("limit").is_some_and(Value::is_null);
    let throttle = set("array.limits.max.running.tasks").map(|most| format!(" --array=0%{most}"));
    let states = of("state.current");
    let flag = states.split(',').find(|state| matches!(*state, "REQUEUED" | "RESIZING" | "REVOKED"));
    let fields = [
        id,
        of("job_id"),
        of("cluster"),
        set("user").unwrap_or_else(|| of("association.user")),
        of("account"),
        of("partition"),
        of("qos"),
        moment("time.submission"),
        moment("time.eligible"),
        moment("time.start"),
        of("time.elapsed"),
        if unlimited { "UNLIMITED".to_owned() } else { of("time.limit") },
        of("allocation_nodes"),
        of("required.CPUs"),
        tres(list(job, "tres.requested")),
        tres(list(job, "tres.allocated")),
        of("nodes"),
        of("constraints"),
        at(job, "reservation.name").as_str().unwrap_or_default().to_owned(),
        of("submit_line") + &throttle.unwrap_or_default(),
        flag.or(states.split(',').next()).unwrap_or_default().to_owned(),
    ];
    let clean: Vec<String> = fields.iter().map(|field| field.replace(char::is_control, " ")).collect();
    clean.join(SEPARATOR) + "\n"
}

/// Formats a TRES list as `cpu=4,mem=8000,gres/gpu=1`.
fn tres(all: &[Value]) -> String {
    let item = |one: &Value| {
        let (name, count) = (text(one, "name"), text(one, "count"));
        let slash = if name.is_empty() { "" } else { "/" };
        (!count.is_empty()).then(|| format!("{}{slash}{name}={count}", text(one, "type")))
    };
    all.iter().filter_map(item).collect::<Vec<_>>().join(",")
}
