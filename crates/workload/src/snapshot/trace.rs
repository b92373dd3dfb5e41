//! The jobs of `squeue --json` as a trace, to be replayed from their submission on an empty cluster.

use std::sync::Arc;

use serde_json::Value;
use switchyard_model::{JobSpec, SimDuration, SimTime};

use super::assumptions::Assumptions;
use super::clock::Clock;
use super::dependencies::{self, Planned};
use super::input::{Input, Kind};
use super::queue::{Queue, Row, State};
use super::record::Record;
use super::request::{CPUS, GPUS, amounts};
use super::values::{UNLIMITED, YEAR};
use super::{SnapshotError, SnapshotOptions};
use crate::report::{ChangeKind, Place, Report, SkipReason};
use crate::workload::{self, Status, Workload, assemble};
use crate::{ReadError, ReadOptions};

/// The entries of a file so far.
#[derive(Default)]
pub(crate) struct QueueTrace(Input);

impl QueueTrace {
    pub(crate) fn add(&mut self, file: &str, entry: &Value, line: u64) {
        self.0.add_json(entry, Record::new(&file.into(), line));
    }

    pub(crate) fn len(&self) -> usize {
        self.0.all(Kind::Job).len()
    }

    pub(crate) fn finish(
        self,
        file: &str,
        options: &ReadOptions,
        report: &mut Report,
    ) -> Result<Workload, ReadError> {
        let rows = self.rows(options, report).map_err(|SnapshotError(error)| {
            let problem = error.strip_prefix(file).unwrap_or(&error).trim_start_matches(", ").to_owned();
            ReadError::Unreadable { file: file.to_owned(), problem }
        })?;
        Ok(Workload { unix_start: Some(0), ..assemble(file, rows, report) })
    }

    fn rows(&self, options: &ReadOptions, report: &mut Report) -> super::Result<Vec<workload::Row>> {
        let assumptions = &mut Assumptions::default();
        assumptions.say(
            "This file is a queue listing, replayed from each job's submit time. Use switchyard \
             now to forecast from its current state",
        );
        let mut rows = Vec::new();
        for record in self.0.all(Kind::Job) {
            report.rows += 1;
            match Row::read(record, assumptions) {
                Err(_) if options.skip_damaged => report.skip(SkipReason::Damaged, record.line),
                Ok(_) if matches!(record.get("SubmitTime"), "" | "0") => {
                    report.skip(SkipReason::NoSubmitTime, record.line);
                }
                Ok(row) if row.state == State::Ended && !record.has("NodeList") => {
                    report.skip(SkipReason::CancelledBeforeStart, record.line);
                }
                Ok(row) if row.state != State::Ended && row.limit.is_none() => {
                    report.skip(SkipReason::NoRuntime, record.line);
                }
                row => rows.push(row?),
            }
        }
        let queue = Queue::of(rows, true, assumptions)?;
        let mut clock = Clock::of(&self.0, &queue, &SnapshotOptions::default(), &mut Assumptions::default())?;
        clock.zero = 0;
        let (mut jobs, mut runs) = (Vec::new(), Vec::new());
        for entry in &queue.entries {
            let row = &queue.rows[entry.row];
            let (submit, start) = clock.submit_and_start(row)?;
            let limit = row.limit.map(|limit| if limit == UNLIMITED { YEAR } else { limit });
            let so_far = row.state == State::Running && options.keep_running;
            let runtime = match row.state {
                State::Ended => {
                    clock.moment(row.record, "EndTime")?.unwrap_or(clock.now).saturating_sub(start)
                }
                _ if so_far => clock.now - start,
                _ => {
                    assumptions.about_job(
                        "Unfinished jobs run until their time limits, and holds are ignored",
                        &entry.label,
                    );
                    limit.unwrap_or(0)
                }
            };
            let mut spec =
                JobSpec { id: entry.id, submit: SimTime::from_secs(submit), ..row.spec(assumptions) };
            spec.limit = SimDuration::from_secs(limit.unwrap_or(runtime).max(1));
            spec.terms.array = entry.array;
            let begin = clock.moment(row.record, "EligibleTime")?.filter(|&begin| begin > submit);
            spec.terms.begin = SimTime::from_secs(begin.unwrap_or(0));
            if !std::mem::take(&mut spec.terms.licences).is_empty() {
                assumptions.about_job("Licenses are ignored", &entry.label);
            }
            if row.record.get("Partition").contains(',') {
                assumptions
                    .about_job("If a job lists several partitions, the first one is used", &entry.label);
            }
            let grown = |kind: usize| {
                row.request.total[kind].is_some_and(|asked| asked < amounts(&spec.shape.total())[kind])
            };
            for (applies, kind) in [
                (so_far, ChangeKind::StillRunning),
                (limit.is_none(), ChangeKind::NoLimit),
                (row.limit == Some(UNLIMITED), ChangeKind::Unlimited),
                (row.request.total[CPUS].is_none(), ChangeKind::ProcessorsUnknown),
                (grown(CPUS) || grown(GPUS), ChangeKind::UnevenNodes),
                (begin.is_some(), ChangeKind::HeldBack),
                (row.label.contains('['), ChangeKind::ArrayRange),
                (row.label.contains('+'), ChangeKind::HetComponent),
            ] {
                if applies {
                    report.change(kind, row.record.line);
                }
            }
            runs.push((row, matches!(row.state, State::Running | State::Ended).then_some(start), runtime));
            jobs.push(Planned {
                spec,
                start: None,
                held: false,
                limit_given: limit.is_some(),
                left_out: false,
            });
        }
        dependencies::resolve(&queue, &mut jobs, assumptions)?;
        report.notes.extend(assumptions.sentences());
        let rows = jobs.into_iter().zip(runs).map(|(job, (row, start, runtime))| workload::Row {
            place: Place::Line(row.record.line),
            start: start.map(SimTime::from_secs),
            runtime: SimDuration::from_secs(runtime),
            status: match row.state {
                State::Ended if !row.state_name.ends_with("ING") => crate::sacct::status_of(row.state_name),
                _ => Status::Unknown,
            },
            limit_given: job.limit_given,
            spec: Arc::new(job.spec),
        });
        Ok(rows.collect())
    }
}
