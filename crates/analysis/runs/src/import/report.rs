//! The import report for a trace: what was read, what was skipped or changed and why, and which clusters it
//! can run on.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_format::{count, cut_off_share, grouped, listed_up_to, span};
use switchyard_inputs::slurm_conf::about;
use switchyard_model::{CollectTree, Fleet, FleetSpec, SimTime, Site};
use switchyard_scheduler::metrics::{CutOff, Resource};
use switchyard_workload::{Entry, Format, Report, SkipReason, Workload, fleet_for, guess_fleet};

use super::Guess;
use crate::import::FleetChoice;
use crate::prepared::Prepared;
use crate::recorded;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportLine {
    /// The number of affected rows or jobs.
    pub count: String,
    /// The reason for skipping them, or the change that was made.
    pub words: String,
    /// The location and text of the first occurrence.
    pub first: String,
}

/// A cluster that Your files offers to run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetOffer {
    pub choice: FleetChoice,
    pub button: String,
    pub title: String,
    /// A summary of the cluster's hardware.
    pub about: String,
    /// How much work time limits will cut off, if any job hits its limit.
    pub warning: Option<String>,
    /// The changes needed to fit the jobs to this cluster.
    pub changed: Vec<ReportLine>,
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TraceReport {
    /// The file's name.
    pub file: String,
    /// How much was read.
    pub headline: String,
    /// A version of the headline for a notification, which includes the first damaged row.
    pub news: String,
    /// The skipped rows, by reason.
    pub skipped: Vec<ReportLine>,
    /// The jobs that were modified, by reason.
    pub changed: Vec<ReportLine>,
    /// Fields that are not used; empty if none.
    pub unused: String,
    pub notes: Vec<String>,
    /// The clusters that the trace can run on.
    pub fleets: Vec<FleetOffer>,
    /// Whether the trace can serve as a snapshot's job history.
    pub is_history: bool,
    /// Whether the trace records when its jobs started.
    pub has_waits: bool,
    /// Whether it is a [sample history](recorded::is_sample).
    pub is_sample: bool,
    /// The days from the first submission to the last, rounded up.
    pub days: u64,
    /// A cluster sized to fit the trace.
    pub cluster: FleetSpec,
    /// Whether a scenario that names no cluster gets the same nodes as `cluster`.
    pub is_implied: bool,
    /// How the cluster was guessed, or `None` if the trace describes its own cluster.
    pub guess: Option<Guess>,
    /// The trace's accounts, in alphabetical order.
    pub accounts: Vec<Arc<str>>,
}

impl TraceReport {
    pub(super) fn of(file: &str, workload: &Workload, report: &Report, fleets: Vec<FleetOffer>) -> Self {
        let damaged = report.skipped.iter().find(|(reason, _)| *reason == SkipReason::Damaged);
        let damaged = damaged.and_then(|(_, entry)| {
            Some(format!(" Skipped {} with errors: {}.", count(entry.count, "row"), entry.example.as_ref()?))
        });
        let unused: Vec<String> = report.unmodelled.iter().map(|field| field.field.clone()).collect();
        let accounts: BTreeSet<&Arc<str>> = workload.jobs.iter().map(|job| &job.spec.account).collect_tree();
        let cluster = guess_fleet(workload);
        TraceReport {
            file: file.to_owned(),
            headline: headline(workload, report),
            news: format!("{file}: read {}.{}", count(report.jobs, "job"), damaged.unwrap_or_default()),
            skipped: report.skipped.iter().map(|(reason, entry)| line(entry, reason.sentence())).collect(),
            changed: changes(report),
            unused: if unused.is_empty() {
                String::new()
            } else {
                format!("Unused fields: {}.", listed_up_to(5, unused, "and"))
            },
            notes: report.notes.clone(),
            fleets,
            guess: Guess::of(workload, report, &cluster),
            is_implied: cluster == fleet_for(workload),
            cluster,
            accounts: accounts.into_iter().cloned().collect(),
            has_waits: recorded::has_waits(workload),
            is_sample: recorded::is_sample(workload),
            days: workload.jobs.last().map_or(0, |job| job.spec.submit.as_micros().div_ceil(86_400_000_000)),
            is_history: matches!(report.format, Some(Format::Sacct | Format::Csv)),
        }
    }
}

impl FleetOffer {
    pub(super) fn of(choice: FleetChoice, prepared: &Prepared) -> Self {
        let (button, title) = match choice {
            FleetChoice::Described if prepared.policy.is_none() => {
                ("Run on this cluster", "The cluster and site defined in your files")
            }
            FleetChoice::Described => {
                ("Run with slurm.conf", "The cluster and scheduler defined in slurm.conf")
            }
            FleetChoice::Derived => ("Run on the trace's cluster", "The cluster that the trace declares"),
            FleetChoice::Yard => {
                ("Run on the default cluster", "The default cluster, with job sizes scaled to fit")
            }
            FleetChoice::Now => ("Open the snapshot", "The cluster at the time of the snapshot"),
        };
        let (about, warning, mut notes) = match &prepared.live {
            Some(live) => (live.summary(), None, live.assumptions.clone()),
            None => {
                let fleet = prepared.fleet.build().ok();
                let warning = fleet.as_ref().and_then(|fleet| time_limit_warning(prepared, fleet));
                (fleet.as_ref().map(about).unwrap_or_default(), warning, prepared.report.notes.clone())
            }
        };
        if choice == FleetChoice::Derived
            && prepared.jobs.iter().any(|job| job.spec.terms.partition.is_some())
        {
            notes.push(
                "Any job can run on any node, because partitions only apply with a slurm.conf.".to_owned(),
            );
        }
        FleetOffer {
            choice,
            button: button.to_owned(),
            title: title.to_owned(),
            about,
            warning,
            changed: changes(&prepared.report),
            notes,
        }
    }
}

fn time_limit_warning(prepared: &Prepared, fleet: &Fleet) -> Option<String> {
    let no_site = Site::default();
    let site = prepared.environment.as_ref().map_or(&no_site, |environment| &environment.site);
    let cut_off = CutOff::of(&prepared.jobs, site, Resource::main(&fleet.capacity()));
    let (jobs, their) = (count(cut_off.jobs, "job"), if cut_off.jobs == 1 { "its" } else { "their" });
    (cut_off.jobs > 0).then(|| {
        format!(
            "{jobs} will hit {their} time limit; {} will never run.",
            cut_off_share(cut_off.share(), fleet)
        )
    })
}

fn headline(workload: &Workload, report: &Report) -> String {
    let format = report.format.map(|format| format!(" ({format})")).unwrap_or_default();
    let last = workload.jobs.last().map_or(SimTime::ZERO, |job| job.spec.submit);
    let promised = report
        .promised_rows
        .map_or(String::new(), |rows| format!(" The header declares {}.", count(rows, "row")));
    format!(
        "Read {} from {}{format}, submitted over {}.{promised}",
        count(report.jobs, "job"),
        count(report.rows, "row"),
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
