//! The kinds of files that the command writes, and how to recognize each one.

use std::path::Path;

use switchyard_sim::Scenario;

use crate::incident::answers;
use crate::picture;
use crate::show::placements;
use crate::sweep::table;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Answers,
    /// A scenario of `check`, which is named after its file.
    FailingScenario,
    Gradebook,
    Jobs,
    ManPage,
    Picture,
    Placements,
    Report,
    Schedule,
    /// A complete table, as opposed to a shard.
    Sweep,
    /// A table that a sweep adds rows to.
    ResumedSweep,
}

impl Kind {
    pub(super) const fn noun(self) -> &'static str {
        match self {
            Kind::Answers => "an answer file",
            Kind::FailingScenario => "a failing seed's scenario",
            Kind::Gradebook => "a table of grades",
            Kind::Jobs => "a converted or generated trace",
            Kind::ManPage => "a man page",
            Kind::Picture => "a chart",
            Kind::Placements => "a table of placements",
            Kind::Report => "an HTML report",
            Kind::Schedule => "a table of start times",
            Kind::Sweep | Kind::ResumedSweep => "a sweep's complete table",
        }
    }

    /// The extensions of its formats.
    pub(super) const fn extensions(self) -> &'static [&'static str] {
        match self {
            Kind::Answers => &["jsonl", "ndjson"],
            Kind::FailingScenario => &["json"],
            Kind::Gradebook | Kind::Placements | Kind::Schedule | Kind::Sweep | Kind::ResumedSweep => {
                &["csv"]
            }
            Kind::Jobs => &["json", "csv", "swf"],
            Kind::ManPage => &["1"],
            Kind::Picture => &["svg", "png"],
            Kind::Report => &["html", "htm"],
        }
    }

    /// How much of a file [`Kind::matches`] needs. A report is recognized by its last section.
    pub(super) const fn head_bytes(self) -> u64 {
        if matches!(self, Kind::Report) { 64 << 20 } else { 1 << 20 }
    }

    /// Whether Switchyard wrote the file at `path`, which starts with `head`, as this kind of output.
    pub(super) fn matches(self, path: &Path, head: &[u8]) -> bool {
        let text = &*String::from_utf8_lossy(head);
        match self {
            Kind::Answers => answers::is_written(text),
            Kind::FailingScenario => Scenario::from_json(text)
                .is_ok_and(|scenario| path.file_stem().is_some_and(|stem| *stem == *scenario.name)),
            Kind::Gradebook => switchyard_classroom::is_gradebook(text),
            Kind::Jobs => switchyard_traces::is_written(text),
            Kind::ManPage => text.lines().any(|line| line.starts_with(".TH switchyard")),
            Kind::Picture => picture::is_written(text),
            Kind::Placements => text.lines().next() == Some(placements::HEADER),
            Kind::Report => switchyard_report::report::is_report(text),
            Kind::Schedule => switchyard_report::csv::is_starts(text),
            Kind::Sweep => table::is_whole_sweep(text),
            // The sweep's `Store` keeps the rows, and says exactly why it can't resume any other file.
            Kind::ResumedSweep => true,
        }
    }
}
