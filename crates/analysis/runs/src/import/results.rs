//! What is known about the opened files so far, and the runs that they make.

use switchyard_fabric::Hardware;
use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_sim::Scenario;

use super::{Entry, FleetChoice, FleetOffer, Import, Kind, QueueFiles, Sites, Stage, TraceReport};
use crate::cluster_builder::PlanFiles;
use crate::run_source::RunSource;

impl Import {
    /// The files, in the order in which they were opened.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Whether the role of each file is known.
    pub fn is_combined(&self) -> bool {
        self.stage == Stage::Combined
    }

    /// The clusters that the files describe.
    pub fn sites(&self) -> Option<&Sites> {
        self.sites.result.as_ref()?.as_deref().ok()
    }

    /// The cluster that the files describe together, if any of them is used.
    pub fn site(&self) -> Option<&SiteImport> {
        self.sites()?.together.as_ref().ok().filter(|site| !site.files.is_empty())
    }

    pub fn site_error(&self) -> Option<&String> {
        self.sites.result.as_ref()?.as_ref().and_then(|sites| sites.together.as_ref()).err()
    }

    pub fn queues_error(&self) -> Option<&String> {
        self.queues.result.as_ref()?.as_ref().err()
    }

    /// The offers to open the snapshot and to run the trace on the described cluster, or their error messages.
    pub fn combined_offers(&self) -> impl Iterator<Item = &Result<FleetOffer, String>> {
        self.snapshot.iter().chain(&self.described).filter_map(|combined| combined.offer.as_ref())
    }

    pub fn is_in_snapshot(&self, file: &InputFile) -> bool {
        self.snapshot.iter().any(|snapshot| snapshot.source.files().any(|part| part == file))
    }

    /// The report for the selected trace.
    pub fn trace(&self) -> Option<&TraceReport> {
        self.report_of(self.traces.last()?)
    }

    pub fn read_snapshot(&self) -> Option<&RunSource> {
        self.snapshot.as_ref().map(|snapshot| &snapshot.source).filter(|source| source.live().is_some())
    }

    /// The run for the selected files. If none describes a cluster, one is derived from the trace.
    pub fn source(&self, fleet: FleetChoice, seed: u64) -> Option<RunSource> {
        match (fleet, self.site_error()) {
            (FleetChoice::Now, _) => self.read_snapshot().cloned().map(|mut source| {
                source.scenario.seed = seed;
                source
            }),
            (FleetChoice::Described, Some(_)) => None,
            _ => {
                let file = self.traces.last()?.clone();
                let is_derived =
                    fleet == FleetChoice::Derived || fleet == FleetChoice::Described && self.site().is_none();
                let source = match self.size_question().and_then(|size| size.answer).filter(|_| is_derived) {
                    Some(nodes) => self.sized_source(file, nodes, seed)?,
                    None if is_derived => self.guessed_source(file, seed)?,
                    None => RunSource::imported(file, fleet, self.site(), seed),
                };
                Some(self.queues().into_iter().fold(source, |source, queues| queues.applied_to(source)))
            }
        }
    }

    /// The chosen files that a planned cluster can use.
    pub fn given(&self) -> PlanFiles {
        let trace =
            self.traces.last().zip(self.trace()).map(|(file, report)| (file.clone(), report.cluster.clone()));
        PlanFiles {
            site: self.site().cloned(),
            snapshot: self.read_snapshot().cloned(),
            trace,
            size: self.size_question(),
            accounts: self.trace().map(|report| report.accounts.clone()).unwrap_or_default(),
            queues: self.read_snapshot().and_then(QueueFiles::of_dump).or_else(|| self.queues().cloned()),
        }
    }

    /// The dropped queue manifests, if they can be read.
    pub fn queues(&self) -> Option<&QueueFiles> {
        self.queues.result.as_ref()?.as_ref().ok()
    }

    /// The hardware from the newest hardware file.
    pub fn hardware(&self) -> Option<Hardware> {
        let newest = self.by_age(|kind| matches!(kind, Kind::Hardware(_))).pop()?;
        switchyard_inputs::open::hardware_in(&newest.file.name, &newest.text).ok()
    }

    /// The traces that were dropped, oldest first.
    pub fn traces(&self) -> &[InputFile] {
        &self.traces
    }

    /// The dropped files that may describe a cluster.
    pub fn cluster_files(&self) -> &[InputFile] {
        &self.sites.files
    }

    /// The dropped scenario, with its file.
    pub const fn scenario(&self) -> Option<&(InputFile, Scenario)> {
        self.scenario.as_ref()
    }

    /// Whether the file list has changed since the last [`finish`](Self::finish).
    pub const fn is_busy(&self) -> bool {
        self.is_busy
    }

    /// The number of finished changes to the file list.
    pub const fn revision(&self) -> u32 {
        self.revision
    }
}
