//! Describes the user's files for their cards, notices and scripts.

use std::sync::Arc;

use serde::Serialize;
use switchyard_format::count;
use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::site_files::Role;
use switchyard_runs::import::{
    Entry, FleetChoice, FleetOffer, Kind, QueueFiles, ReportLine, Scope, SizeQuestion, TraceReport, is_whole,
};
use switchyard_settings::quotas::team_names;

use super::FileList;
use super::size::describe_offer;

/// Maximum number of files mentioned in a notice.
const MOST_TOLD: usize = 4;

/// The trace that would be replayed.
#[derive(Debug, PartialEq, Eq)]
pub struct ChosenTrace {
    pub name: Arc<str>,
    pub has_skipped_rows: bool,
    pub is_sample: bool,
    pub days: u64,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct FilesView {
    /// Problems that aren't specific to one file.
    pub problems: Vec<String>,
    pub rows: Vec<FileRow>,
    pub sections: Vec<Section>,
    /// The clusters to offer, most likely first.
    pub offers: Vec<FleetOffer>,
    /// The question about the cluster's real size, if the likeliest offer is a guessed cluster.
    pub size: Option<SizeQuestion>,
    /// Advice to show when no cluster can be suggested for the imported files.
    pub hint: &'static str,
    /// Whether the New cluster form can use any of the files.
    pub can_plan: bool,
    /// The name of the newest lab, or of the scenario if that has its trace.
    pub playable: Option<Arc<str>>,
    pub trace: Option<ChosenTrace>,
    /// Whether the trace records when its jobs started.
    pub has_waits: bool,
    /// The name of the main file among those that describe the cluster.
    pub configuration: Option<Arc<str>>,
}

#[derive(Debug, PartialEq, Eq, Serialize)]
pub struct FileRow {
    pub name: Arc<str>,
    pub standing: Standing,
    /// The file's type, or why it was skipped.
    pub role: String,
    /// The file's type in a few words.
    #[serde(skip)]
    pub kind: &'static str,
    /// The button label for [`Use`](switchyard_runs::import::ImportIntent::Use), where that would change something.
    #[serde(skip)]
    pub action: Option<&'static str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    Used,
    Unused,
    Refused,
    Unread,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Section {
    /// The file on whose card it is.
    pub file: Arc<str>,
    pub title: String,
    pub lines: Vec<String>,
}

/// The result of the latest import, as reported to scripts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[allow(clippy::large_enum_variant, reason = "there is only one for each file")]
pub enum ImportView {
    /// None of the files could be read.
    Failed { file: String, sentence: String },
    /// The trace that is chosen.
    Read(TraceReport),
}

type Said = (Standing, String, Option<&'static str>);

impl FileList {
    pub(super) fn files_view(&self) -> FilesView {
        let rows: Vec<FileRow> = self.entries().iter().map(|entry| self.row(entry)).collect();
        let mut problems = self.problems.clone();
        if self.is_busy() {
            return FilesView { problems, rows, ..FilesView::default() };
        }
        let of_site = self.site_error().into_iter();
        for why in of_site
            .chain(self.combined_offers().filter_map(|offer| offer.as_ref().err()))
            .map(|why| with_period(why))
        {
            if !problems.contains(&why) && rows.iter().all(|row| row.role != why) {
                problems.push(why);
            }
        }
        let plain = self.trace().into_iter().flat_map(|trace| &trace.fleets);
        let mut offers: Vec<FleetOffer> = self.combined_offers().flatten().chain(plain).cloned().collect();
        let is_derived = |offer: &FleetOffer| offer.choice == FleetChoice::Derived;
        let size = self.size_question();
        if let Some((size, offer)) = size.zip(offers.iter_mut().find(|offer| is_derived(offer))) {
            describe_offer(&size, offer);
        }
        let size = size.filter(|_| offers.first().is_some_and(is_derived));
        let hint = match self.site_error() {
            Some(_) => "Add the missing or corrected file, or remove the one that can't be read.",
            _ if self.site().is_some() => {
                "Add a job trace or a queue snapshot, or generate jobs for this cluster."
            }
            _ if self.queues().is_some() => {
                "Add a job trace or a kubectl dump, or generate jobs for these queues."
            }
            _ => "Add a job trace, a folder with slurm.conf, or a queue snapshot.",
        };
        let can_plan = !offers.is_empty()
            || self.site().is_some()
            || self.hardware().is_some()
            || self.queues().is_some();
        let trace = self.trace().map(|trace| ChosenTrace {
            name: trace.file.as_str().into(),
            has_skipped_rows: !trace.skipped.is_empty(),
            is_sample: trace.is_sample,
            days: trace.days,
        });
        let scenario =
            self.scenario().filter(|_| matches!(self.scenario_source(), Some(Ok(_)))).map(|(file, _)| file);
        let lab = self
            .entries()
            .iter()
            .rfind(|entry| matches!(entry.kind, Some(Kind::Lab | Kind::Incident)))
            .map(|entry| &entry.file);
        let playable = lab.or(scenario).map(|file| Arc::clone(&file.name));
        let has_waits = self.trace().is_some_and(|trace| trace.has_waits);
        let configuration = self.configuration().map(|file| Arc::clone(&file.name));
        FilesView {
            problems,
            rows,
            sections: self.sections(&offers),
            offers,
            size,
            hint,
            can_plan,
            playable,
            trace,
            has_waits,
            configuration,
        }
    }

    fn configuration(&self) -> Option<&InputFile> {
        let site = self.site()?;
        site.fleet_file
            .as_ref()
            .or_else(|| site.files.iter().find(|file| matches!(site.role(file), Role::Main)))
    }

    fn row(&self, Entry { file, kind, text, note, .. }: &Entry) -> FileRow {
        let in_snapshot = self.is_in_snapshot(file);
        let unused = |words: &str, action| (Standing::Unused, words.to_owned(), action);
        let (standing, role, action) = match kind {
            None => (Standing::Unread, "Not loaded yet.".to_owned(), None),
            Some(Kind::Refused(why)) if !self.cluster_files().contains(file) => {
                (Standing::Refused, with_period(why), None)
            }
            Some(Kind::Trace(trace)) if !self.is_combined() => unused(&trace.headline, None),
            _ if !self.is_combined() => unused("Loaded.", None),
            Some(Kind::Trace(trace)) if self.traces().last() == Some(file) => {
                let role = if in_snapshot { "Job history for the snapshot" } else { "Job trace" };
                (Standing::Used, format!("{role}. {}", trace.headline), None)
            }
            Some(Kind::Trace(trace)) => unused(&format!("Another trace. {}", trace.headline), Some("Use")),
            Some(Kind::Snapshot(scope, holds)) => {
                let what = if *scope == Scope::Whole {
                    "A cluster snapshot".to_owned()
                } else {
                    format!("Part of a snapshot, with {holds}")
                };
                match scope {
                    _ if in_snapshot => (Standing::Used, format!("{what}."), None),
                    _ if self.site_error().is_some() => {
                        unused(&format!("{what}. It can't be used until the configuration is fixed."), None)
                    }
                    Scope::Detail => unused(
                        &format!("{what}. Only a forecast uses it, together with the queue and node files."),
                        None,
                    ),
                    _ => unused(&format!("{what}. Another file is used instead."), Some("Use")),
                }
            }
            Some(Kind::Scenario) => {
                match self.scenario().filter(|(own, _)| own == file).and_then(|_| self.scenario_source()) {
                    Some(Err(missing)) => unused(&missing, None),
                    _ => unused("A scenario.", Some("Play")),
                }
            }
            Some(Kind::Incident) => unused("An incident.", Some("Play")),
            Some(Kind::Lab) => unused("A lab.", Some("Play")),
            Some(Kind::Demand(_)) => unused("The demand curve of an inference service.", Some("Play")),
            Some(Kind::Queues) => match (self.queues(), self.queues_error()) {
                (Some(queues), _) => (Standing::Used, format!("{}.", queue_summary(queues)), None),
                (_, Some(why)) => (Standing::Refused, with_period(why), None),
                _ => unused("Loaded.", None),
            },
            Some(Kind::Hardware(title)) => {
                (Standing::Used, format!("Hardware for a new cluster: {title}."), None)
            }
            Some(Kind::Site | Kind::Fleet | Kind::Refused(_)) => self.site_row(file, text),
        };
        let kind = match kind {
            _ if standing == Standing::Refused => "Can't be used",
            Some(Kind::Trace(trace)) if trace.has_waits => "Job history",
            Some(Kind::Trace(_)) => "Job trace",
            Some(Kind::Site) if self.configuration() == Some(file) => "Cluster and scheduler",
            _ => "",
        };
        let role = note.iter().fold(role, |role, note| format!("{role} {note}"));
        FileRow { name: Arc::clone(&file.name), standing, role, kind, action }
    }

    fn site_row(&self, file: &InputFile, text: &str) -> Said {
        let site = match (self.sites().map(|sites| &sites.together), self.site_error()) {
            (Some(Ok(site)), _) => site,
            (_, Some(why)) if self.cluster_files().contains(file) => {
                let place = why.split([',', ':']).next().map(switchyard_inputs::input_file::base_name);
                return match place == Some(file.base_name()) {
                    true => (Standing::Refused, with_period(why), None),
                    false => {
                        (Standing::Unused, "Part of a configuration that can't be read yet.".to_owned(), None)
                    }
                };
            }
            _ => return set_aside(file, text, None),
        };
        let words = match site.role(file) {
            _ if site.fleet_file.as_ref() == Some(file) => format!("Cluster: {}.", site.machines),
            Role::Main if site.fleet_file.is_some() => {
                "Slurm configuration: partitions and scheduler settings.".to_owned()
            }
            Role::Main => format!("Slurm configuration: {}, and scheduler settings.", site.machines),
            Role::Included => "Included by slurm.conf.".to_owned(),
            Role::Gres => "GPU configuration.".to_owned(),
            Role::Topology => "Network topology.".to_owned(),
            Role::Site => "Site file: QOS, limits and reservations.".to_owned(),
            Role::Downtime(table) => format!("Recorded {}s, for replaying a trace.", table.noun()),
            Role::Unused => {
                let unused = site.unused.iter().find(|(name, _)| **name == *file.name);
                let why = unused.map(|(_, why)| {
                    why.as_deref().unwrap_or("slurm.conf doesn't take its topology from this file")
                });
                return set_aside(file, text, why);
            }
        };
        (Standing::Used, words, None)
    }

    fn sections(&self, offers: &[FleetOffer]) -> Vec<Section> {
        let mut sections: Vec<Section> = Vec::new();
        let mut add = |file: Option<&InputFile>, title: String, lines: Vec<String>| {
            let lines: Vec<_> =
                lines.iter().filter(|line| !line.is_empty()).map(|line| with_period(line)).collect();
            sections.extend(file.filter(|_| !lines.is_empty()).map(|file| Section {
                file: Arc::clone(&file.name),
                title,
                lines,
            }));
        };
        let told = |lines: &[ReportLine], lead: &str, thing: &str| -> Vec<String> {
            let one = |ReportLine { count, words, first }: &_| {
                format!("{lead}{count} {thing}{}: {words} ({first})", if count == "1" { "" } else { "s" })
            };
            lines.iter().map(one).collect()
        };
        if let Some(TraceReport { file, skipped, changed, unused, notes, .. }) = self.trace() {
            add(
                self.traces().last(),
                format!("Notes on {file}"),
                [
                    told(skipped, "Skipped ", "row"),
                    told(changed, "", "job"),
                    notes.clone(),
                    vec![unused.clone()],
                ]
                .concat(),
            );
        }
        // A snapshot already lists these notes among its assumptions.
        if let Some(site) = self.site().filter(|_| self.read_snapshot().is_none()) {
            // The first notes are about ignored files, whose rows already give the reason.
            let in_rows = site.unused.iter().filter(|(_, why)| why.is_some()).count();
            add(
                self.configuration().or(site.files.first()),
                "Notes on slurm.conf".to_owned(),
                site.notes.iter().skip(in_rows).cloned().collect(),
            );
        }
        // Whoever tries the sample has no use for notes about the clusters that it won't run on.
        let is_sample = self.trace().is_some_and(|trace| trace.is_sample);
        for offer in offers.iter().take(if is_sample { 1 } else { offers.len() }) {
            let title = match offer.choice {
                FleetChoice::Now => "Assumptions about the snapshot",
                FleetChoice::Described => "On this cluster",
                FleetChoice::Derived if self.size_question().is_some() => "On the guessed cluster",
                FleetChoice::Derived => "On the trace's cluster",
                FleetChoice::Yard => "On the default cluster",
            };
            let file = match offer.choice {
                FleetChoice::Now => self.read_snapshot().and_then(|source| source.files().next()),
                FleetChoice::Described => self.configuration().or(self.traces().last()),
                FleetChoice::Derived | FleetChoice::Yard => self.traces().last(),
            };
            add(file, title.to_owned(), [told(&offer.changed, "", "job"), offer.notes.clone()].concat());
        }
        sections
    }

    /// A notice about the most recently added files.
    pub(super) fn news(&self) -> String {
        let fresh = self.fresh().map(|entry| (entry, self.row(entry)));
        let said = fresh.filter(|(_, row)| row.action != Some("Play")).map(|(entry, row)| {
            match (&entry.kind, row.standing) {
                (Some(Kind::Trace(trace)), Standing::Used) => trace.news.clone(),
                (Some(Kind::Scenario), _) | (_, Standing::Refused) => row.role,
                _ => format!("{}: {}", row.name, row.role),
            }
        });
        let mut said: Vec<String> = self.view.problems.iter().cloned().chain(said).collect();
        if said.len() > MOST_TOLD {
            said.truncate(MOST_TOLD - 1);
            said.push("See \"Your files\" for the rest.".to_owned());
        }
        said.join(" ")
    }

    pub(super) fn import_view(&self) -> Option<ImportView> {
        let is_refused =
            |entry: &Entry| entry.refusal().is_some() && !self.cluster_files().contains(&entry.file);
        if let Some(last) = self.fresh().next_back().filter(|_| self.fresh().all(is_refused)) {
            return Some(ImportView::Failed {
                file: last.file.name.to_string(),
                sentence: with_period(last.refusal()?),
            });
        }
        Some(ImportView::Read(TraceReport { fleets: self.view.offers.clone(), ..self.trace()?.clone() }))
    }
}

fn set_aside(file: &InputFile, text: &str, why: Option<&str>) -> Said {
    let text = text.to_ascii_lowercase();
    let can_be_chosen = is_whole(file, &text) || text.trim_start().starts_with('{');
    let why = why.filter(|_| !can_be_chosen).unwrap_or("another file is used instead");
    (Standing::Unused, format!("Not used: {why}."), can_be_chosen.then_some("Use"))
}

/// "3 queues for Kueue".
fn queue_summary(files: &QueueFiles) -> String {
    let project = files.queues.scheduler().map_or("a scheduler", switchyard_queues::Kind::project);
    match team_names(&files.queues).len() {
        0 => format!("Settings for {project}"),
        queues => format!("{} for {project}", count(queues as u64, "queue")),
    }
}

fn with_period(message: &str) -> String {
    if message.ends_with(['.', '?']) { message.to_owned() } else { format!("{message}.") }
}
