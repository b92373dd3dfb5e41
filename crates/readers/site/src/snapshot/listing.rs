//! The jobs of `squeue --json` as a trace, to be replayed from their submission on an empty cluster.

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
use super::{Result, SnapshotOptions};

/// The entries of a file so far.
#[derive(Default)]
pub struct QueueListing(Input);

/// Why an entry is not a job that can be replayed.
#[derive(Clone, Copy, Debug)]
#[allow(missing_docs)]
pub enum Skipped {
    Damaged,
    NoSubmitTime,
    CanceledBeforeStart,
    NoRuntime,
}

/// The jobs of a queue listing.
#[derive(Debug, Default)]
pub struct Listing {
    /// The jobs, with times in Unix time.
    pub jobs: Vec<ListedJob>,
    /// The entries that can't be replayed, with their line numbers.
    pub skipped: Vec<(u64, Skipped)>,
    /// What was assumed.
    pub notes: Vec<String>,
}

/// A job of a queue listing, with what had to be changed to replay it.
#[derive(Debug)]
pub struct ListedJob {
    /// Where its entry begins.
    pub line: u64,
    /// The ID of its entry, such as `7_[1-4]` or `12+1`.
    pub label: String,
    /// What it requested.
    pub spec: JobSpec,
    /// When it started, if it has.
    pub start: Option<SimTime>,
    /// How long it ran, or its time limit if that isn't known yet.
    pub runtime: SimDuration,
    /// Slurm's name for the state in which it ended.
    pub final_state: Option<String>,
    /// Whether it has a time limit of its own.
    pub limit_given: bool,
    /// Whether the job's time limit is `UNLIMITED`.
    pub unlimited: bool,
    /// Whether the entry says how many CPUs it requested.
    pub cpus_given: bool,
    /// Whether its request was rounded up to be the same on every node.
    pub rounded_up: bool,
}

impl QueueListing {
    /// Adds an entry that begins on this line. Entries other than jobs are ignored.
    pub fn add(&mut self, file: &str, entry: &Value, line: u64) {
        self.0.add_json(entry, Record::new(&file.into(), line));
    }

    /// How many entries are jobs.
    pub fn rows(&self) -> usize {
        self.0.all(Kind::Job).len()
    }

    /// The jobs. Those that haven't ended run to their time limits.
    ///
    /// # Errors
    /// When there are too many, or an entry is damaged and `skip_damaged` is off.
    pub fn finish(&self, skip_damaged: bool) -> Result<Listing> {
        let assumptions = &mut Assumptions::default();
        assumptions.say(
            "This file is a queue listing, replayed from each job's submit time. Run \"switchyard \
             now\" to forecast from its current state",
        );
        let (mut rows, mut skipped) = (Vec::new(), Vec::new());
        for record in self.0.all(Kind::Job) {
            match Row::read(record, assumptions) {
                Err(_) if skip_damaged => skipped.push((record.line, Skipped::Damaged)),
                Ok(_) if matches!(record.get("SubmitTime"), "" | "0") => {
                    skipped.push((record.line, Skipped::NoSubmitTime));
                }
                Ok(row) if row.state == State::Ended && !record.has("NodeList") => {
                    skipped.push((record.line, Skipped::CanceledBeforeStart));
                }
                Ok(row) if row.state != State::Ended && row.limit.is_none() => {
                    skipped.push((record.line, Skipped::NoRuntime));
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
            let runtime = match row.state {
                State::Ended => {
                    clock.moment(row.record, "EndTime")?.unwrap_or(clock.now).saturating_sub(start)
                }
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
            runs.push((row, start, runtime));
            jobs.push(Planned {
                partition_limit: None,
                spec,
                start: None,
                held: false,
                limit_given: limit.is_some(),
                left_out: false,
            });
        }
        dependencies::resolve(&queue, &mut jobs, assumptions)?;
        let listed = |(job, (row, start, runtime)): (Planned, (&Row<'_>, u64, u64))| {
            let total = amounts(&job.spec.shape.total());
            let grown = |kind: usize| row.request.total[kind].is_some_and(|asked| asked < total[kind]);
            let has_ended = row.state == State::Ended && !row.state_name.ends_with("ING");
            ListedJob {
                line: row.record.line,
                label: row.label.to_string(),
                start: matches!(row.state, State::Running | State::Ended).then(|| SimTime::from_secs(start)),
                runtime: SimDuration::from_secs(runtime),
                final_state: has_ended.then(|| row.state_name.to_owned()),
                limit_given: job.limit_given,
                unlimited: row.limit == Some(UNLIMITED),
                cpus_given: row.request.total[CPUS].is_some(),
                rounded_up: grown(CPUS) || grown(GPUS),
                spec: job.spec,
            }
        };
        Ok(Listing {
            jobs: jobs.into_iter().zip(runs).map(listed).collect(),
            skipped,
            notes: assumptions.sentences(),
        })
    }
}
