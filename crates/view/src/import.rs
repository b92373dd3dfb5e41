//! A dropped trace: what was read of it, what was skipped or changed and why, and on which machines it can run.

use serde::Serialize;
use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_workload::{
    ChangeKind, Entry, ReadError, Report, SkipReason, Workload, fit_terms, fleet_for, scale_to,
};

use crate::intent::FleetChoice;
use crate::slurm_conf::{SlurmConfImport, about};
use crate::words::{counted, grouped, span};

/// A file that was dropped, and what became of it.
#[derive(Clone, Debug)]
pub struct Import {
    /// The file's name.
    pub file: String,
    /// The jobs with the report, or the first thing that can't be read.
    pub outcome: Result<(Workload, Report), ReadError>,
    /// What the dialog shows of it.
    pub view: ImportView,
}

impl Import {
    /// What became of a file.
    pub fn new(
        file: String,
        outcome: Result<(Workload, Report), ReadError>,
        machine: Option<&SlurmConfImport>,
    ) -> Self {
        let view = ImportView::of(&file, &outcome, machine);
        Import { file, outcome, view }
    }

    /// What became of it, in a sentence or two.
    pub fn news(&self) -> String {
        let (workload, report) = match &self.outcome {
            Ok(read) => read,
            Err(error) => return told(error),
        };
        let read = format!("{}: {} read.", self.file, counted(workload.jobs.len() as u64, "job"));
        let damaged = report.skipped.iter().find(|(reason, _)| *reason == SkipReason::Damaged);
        let said =
            damaged.and_then(|(_, entry)| Some((counted(entry.count, "row"), entry.example.as_ref()?)));
        said.map_or(read.clone(), |(rows, first)| format!("{read} {rows} left out as damaged: {first}."))
    }

    /// The same file, now that there is a `slurm.conf` beside it.
    pub fn beside(self, machine: &SlurmConfImport) -> Self {
        Import::new(self.file, self.outcome, Some(machine))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReportLine {
    /// How many rows or jobs.
    pub count: String,
    /// Why, or what was changed.
    pub words: &'static str,
    /// Where that was seen first, and what stood there.
    pub first: String,
}

/// Machines that the trace can run on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FleetOffer {
    pub choice: FleetChoice,
    pub title: &'static str,
    /// What it is made of.
    pub about: String,
    /// What of the jobs is changed for it.
    pub changed: Vec<ReportLine>,
}

/// What the import dialog shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ImportView {
    /// The file can't be read.
    Failed {
        /// The file's name.
        file: String,
        /// What was expected where, and what stood there.
        sentence: String,
    },
    /// The file was read.
    Read {
        /// The file's name.
        file: String,
        /// How much was read.
        headline: String,
        /// Rows that became no job, by reason.
        skipped: Vec<ReportLine>,
        /// Jobs that are not as the trace says, by reason.
        changed: Vec<ReportLine>,
        /// Fields that are not used; empty if none.
        unused: String,
        /// On which machines it can run.
        fleets: Vec<FleetOffer>,
    },
}

impl ImportView {
    fn of(
        file: &str,
        outcome: &Result<(Workload, Report), ReadError>,
        machine: Option<&SlurmConfImport>,
    ) -> Self {
        let file = file.to_owned();
        match outcome {
            Err(error) => ImportView::Failed { file, sentence: told(error) },
            Ok((workload, report)) => ImportView::Read {
                file,
                headline: headline(workload, report),
                skipped: report
                    .skipped
                    .iter()
                    .map(|(reason, entry)| line(entry, reason.sentence()))
                    .collect(),
                changed: changes(report),
                unused: unused(workload, report),
                fleets: fleets(workload, machine),
            },
        }
    }
}

fn headline(workload: &Workload, report: &Report) -> String {
    let format = report.format.map(|format| format!(" ({format})")).unwrap_or_default();
    let last = workload.jobs.last().map_or(switchyard_model::SimTime::ZERO, |job| job.spec.submit);
    let promised = report
        .promised_rows
        .map_or(String::new(), |rows| format!(" The header promises {}.", counted(rows, "row")));
    format!(
        "Read {} from {}{format}, submitted over {}.{promised}",
        counted(report.jobs, "job"),
        counted(report.rows, "row"),
        span(last.since(switchyard_model::SimTime::ZERO)),
    )
}

fn line(entry: &Entry, words: &'static str) -> ReportLine {
    let first = match &entry.example {
        Some(example) => format!("first: {}, \"{example}\"", entry.first),
        None => format!("first: {}", entry.first),
    };
    ReportLine { count: grouped(entry.count), words, first }
}

fn changes(report: &Report) -> Vec<ReportLine> {
    report.changed.iter().map(|(kind, entry): (ChangeKind, &Entry)| line(entry, kind.sentence())).collect()
}

fn unused(workload: &Workload, report: &Report) -> String {
    // The simulated world has one partition with all machines.
    let partition = workload.jobs.iter().any(|job| job.spec.terms.partition.is_some());
    let partition = partition.then(|| "Partition".to_owned());
    let others = report.unmodelled.iter().map(|field| field.field.clone());
    let names: Vec<String> = partition.into_iter().chain(others).collect();
    if names.is_empty() {
        String::new()
    } else {
        format!("Fields that are not used: {}.", crate::words::listed(&names))
    }
}

/// The machines that make sense, those of a `slurm.conf` first.
fn fleets(workload: &Workload, machine: Option<&SlurmConfImport>) -> Vec<FleetOffer> {
    let fitted = |fleet: &Fleet, mut workload: Workload, mut report: Report| {
        fit_terms(&mut workload, fleet, &Site::default(), &mut report);
        changes(&report)
    };
    let derived = fleet_for(workload).build().ok().map(|fleet| FleetOffer {
        choice: FleetChoice::Derived,
        title: "The machine of the trace",
        about: about(&fleet),
        changed: fitted(&fleet, workload.clone(), Report::default()),
    });
    let yard = FleetSpec::yard().build().ok().map(|fleet| {
        let (scaled, report) = scale_to(workload, &fleet);
        FleetOffer {
            choice: FleetChoice::Yard,
            title: "The yard, with the requests scaled to it",
            about: about(&fleet),
            changed: fitted(&fleet, scaled, report),
        }
    });
    let described = machine.and_then(|machine| Some((machine, machine.fleet.build().ok()?)));
    let described = described.map(|(machine, fleet)| FleetOffer {
        choice: FleetChoice::Described,
        title: "The machines and the scheduler of the slurm.conf",
        about: machine.described(&fleet),
        changed: fitted(&fleet, workload.clone(), Report::default()),
    });
    described.into_iter().chain(derived).chain(yard).collect()
}

/// The error as a sentence. What the command line is told to do with a table is done by hand here.
fn told(error: &ReadError) -> String {
    match error {
        ReadError::NoMeaning { file, meaning, found, .. } => format!(
            "No column of {file} is known to be {meaning}; call it so in the first line. It says: {found}"
        ),
        ReadError::UnknownTable { file, found, .. } => format!(
            "{file} is a table, but its first line doesn't tell when jobs were submitted, how long they ran and what they held. \
             Call those columns submit, runtime, and procs or gpus there. It says: {found}"
        ),
        error => format!("{error}."),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::panic)]
    use super::*;
    use switchyard_workload::{ReadOptions, read};

    const SWF: &str = "; MaxProcs: 16\n\
        1 0 5 100 8 -1 -1 8 200 -1 1 3 1 -1 1 -1 -1 -1\n\
        2 10 5 -1 8 -1 -1 8 200 -1 5 3 1 -1 1 -1 -1 -1\n\
        3 60 5 100 4 -1 -1 4 50 -1 1 3 2 -1 1 -1 -1 -1\n";

    fn view(text: &str) -> ImportView {
        let outcome = read("t.swf", text.as_bytes(), &ReadOptions::default());
        Import::new("t.swf".to_owned(), outcome, None).view
    }

    #[test]
    fn a_trace_is_reported_by_reason_and_offered_two_fleets() {
        let ImportView::Read { headline, skipped, changed, fleets, .. } = view(SWF) else { panic!() };
        assert!(
            headline.starts_with("Read 2 jobs from 3 rows (Standard Workload Format), submitted over 1 min."),
            "{headline}"
        );
        assert_eq!(skipped.len(), 1);
        assert_eq!((skipped[0].count.as_str(), skipped[0].first.as_str()), ("1", "first: line 3"));
        assert!(
            changed.iter().any(|line| line.words.starts_with("ran longer than the limit")),
            "{changed:?}"
        );
        assert_eq!(fleets[0].about, "1 rack, 2 nodes, 16 CPUs");
        assert_eq!(fleets[1].about, "8 racks, 32 nodes, 256 GPUs");
        assert!(fleets[0].changed.is_empty() && !fleets[1].changed.is_empty());
    }

    #[test]
    fn an_error_is_told_with_place_and_remedy() {
        let said = |text: &str| match view(text) {
            ImportView::Failed { sentence, .. } => sentence,
            ImportView::Read { .. } => panic!(),
        };
        let broken = said(&SWF.replace("2 10 5 -1 8", "2 10 5 x 8"));
        assert!(broken.starts_with("t.swf, line 3, field 4"), "{broken}");
        let table = said("when,long,size\n1,2,3\n");
        assert!(table.contains("submit, runtime, and procs") && table.ends_with("when,long,size"), "{table}");
    }

    #[test]
    fn a_damaged_row_is_left_out_and_told() {
        let text = SWF.replace("2 10 5 -1 8", "2 10 5 x 8");
        let options = ReadOptions { skip_damaged: true, ..ReadOptions::default() };
        let import = Import::new("t.swf".to_owned(), read("t.swf", text.as_bytes(), &options), None);
        let news = import.news();
        assert!(
            news.starts_with("t.swf: 2 jobs read. 1 row left out as damaged: t.swf, line 3, field 4"),
            "{news}"
        );
    }
}
