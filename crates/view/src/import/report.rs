//! What was read of a trace, what was skipped or changed and why, and on which machines it can run.

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;
use switchyard_workload::{Entry, Format, Report, SkipReason, Workload};

use crate::intent::FleetChoice;
use crate::prepared::Prepared;
use crate::slurm_conf::about;
use crate::words::{counted, grouped, listed, span};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportLine {
    /// How many rows or jobs.
    pub count: String,
    /// Why, or what was changed.
    pub words: String,
    /// Where that was seen first, and what stood there.
    pub first: String,
}

/// Machines that can be run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetOffer {
    pub choice: FleetChoice,
    pub button: String,
    pub title: String,
    /// What it is made of.
    pub about: String,
    /// What of the jobs is changed for it.
    pub changed: Vec<ReportLine>,
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TraceReport {
    /// The file's name.
    pub file: String,
    /// How much was read.
    pub headline: String,
    /// The same for a notice, with the first damaged row.
    pub news: String,
    /// Rows that became no job, by reason.
    pub skipped: Vec<ReportLine>,
    /// Jobs that are not as the trace says, by reason.
    pub changed: Vec<ReportLine>,
    /// Fields that are not used; empty if none.
    pub unused: String,
    pub notes: Vec<String>,
    /// On which machines it can run.
    pub fleets: Vec<FleetOffer>,
    /// Whether it can be the history of a snapshot.
    pub is_history: bool,
}

/// What a script is told of the files that came last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ImportView {
    /// None of them could be read.
    Failed { file: String, sentence: String },
    /// The trace that is chosen.
    Read(TraceReport),
}

impl TraceReport {
    pub(super) fn of(file: &str, workload: &Workload, report: &Report, fleets: Vec<FleetOffer>) -> Self {
        let damaged = report.skipped.iter().find(|(reason, _)| *reason == SkipReason::Damaged);
        let damaged = damaged.and_then(|(_, entry)| {
            Some(format!(
                " {} left out as damaged: {}.",
                counted(entry.count, "row"),
                entry.example.as_ref()?
            ))
        });
        let unused: Vec<String> = report.unmodelled.iter().map(|field| field.field.clone()).collect();
        TraceReport {
            file: file.to_owned(),
            headline: headline(workload, report),
            news: format!("{file}: {} read.{}", counted(report.jobs, "job"), damaged.unwrap_or_default()),
            skipped: report.skipped.iter().map(|(reason, entry)| line(entry, reason.sentence())).collect(),
            changed: changes(report),
            unused: if unused.is_empty() {
                String::new()
            } else {
                format!("Fields that are not used: {}.", listed(&unused))
            },
            notes: report.notes.clone(),
            fleets,
            is_history: matches!(report.format, Some(Format::Sacct | Format::Csv)),
        }
    }
}

impl FleetOffer {
    pub(super) fn of(choice: FleetChoice, prepared: &Prepared) -> Self {
        let (button, title) = match choice {
            FleetChoice::Described if prepared.policy.is_none() => {
                ("Run as the files say", "The machines and the site of the files")
            }
            FleetChoice::Described => {
                ("Run as the slurm.conf says", "The machines and the scheduler of the slurm.conf")
            }
            FleetChoice::Derived => ("Run on the trace's machine", "The machine of the trace"),
            FleetChoice::Yard => ("Run on the yard", "The yard, with the requests scaled to it"),
            FleetChoice::Now => ("Show the cluster as it stands now", "The cluster as it stands now"),
        };
        let (about, mut notes) = match &prepared.live {
            Some(live) => (live.summary(), live.assumptions.clone()),
            None => (
                prepared.fleet.build().map(|fleet| about(&fleet)).unwrap_or_default(),
                prepared.report.notes.clone(),
            ),
        };
        if choice == FleetChoice::Derived
            && prepared.jobs.iter().any(|job| job.spec.terms.partition.is_some())
        {
            notes.push("Any job may run on any node: partitions count only under a slurm.conf.".to_owned());
        }
        FleetOffer {
            choice,
            button: button.to_owned(),
            title: title.to_owned(),
            about,
            changed: changes(&prepared.report),
            notes,
        }
    }
}

fn headline(workload: &Workload, report: &Report) -> String {
    let format = report.format.map(|format| format!(" ({format})")).unwrap_or_default();
    let last = workload.jobs.last().map_or(SimTime::ZERO, |job| job.spec.submit);
    let promised = report
        .promised_rows
        .map_or(String::new(), |rows| format!(" The header promises {}.", counted(rows, "row")));
    format!(
        "Read {} from {}{format}, submitted over {}.{promised}",
        counted(report.jobs, "job"),
        counted(report.rows, "row"),
        span(last.since(SimTime::ZERO)),
    )
}

fn line(entry: &Entry, words: &str) -> ReportLine {
    let first = match &entry.example {
        Some(example) => format!("first: {}, \"{example}\"", entry.first),
        None => format!("first: {}", entry.first),
    };
    ReportLine { count: grouped(entry.count), words: words.to_owned(), first }
}

fn changes(report: &Report) -> Vec<ReportLine> {
    report.changed.iter().map(|(kind, entry)| line(entry, kind.sentence())).collect()
}
