//! What the page makes of a file, without looking at other files.

use serde::{Deserialize, Serialize};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::{InputFile, MOST_IN_PAGE};
use switchyard_inputs::open::hardware_in;
use switchyard_inputs::slurm_conf::fleet_of;
use switchyard_site::snapshot::Part;
use switchyard_text::Source;
use switchyard_traces::demand::Demand;
use switchyard_traces::{FileKind, TableError};

use super::TraceReport;
use super::queues::has_only_queues;
use crate::scenario_file;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "there is only one for each file")]
pub enum Kind {
    Trace(TraceReport),
    /// All or part of a cluster's configuration. Its exact role depends on the other files.
    Site,
    Fleet,
    /// A hardware file, with its title.
    Hardware(String),
    /// Manifests or the configuration of Kueue, Volcano or KAI, without nodes or pods.
    Queues,
    /// All or part of a snapshot, with a description of its contents.
    Snapshot(Scope, String),
    Scenario,
    Lab,
    Incident,
    /// The demand curve of an inference service, or why it can't be read.
    Demand(Result<Demand, String>),
    /// A file that was rejected, with the reason.
    Refused(String),
}

/// Determines which snapshot files can be combined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Scope {
    /// A complete snapshot.
    Whole,
    /// The queue or the nodes of a Slurm cluster.
    Slurm,
    Kubernetes,
    /// Extra information that is only useful with one of the other scopes.
    Detail,
}

/// A file's kind, with what the page needs of its text. The page has no decoder of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Examined {
    pub kind: Kind,
    /// The text of a lab, an incident, a scenario, a hardware file or a cluster's configuration. Otherwise it is empty.
    pub text: String,
    /// Where the file had invalid bytes, unless that is in a trace's report.
    pub note: Option<String>,
    /// Whether it has Kubernetes objects.
    pub is_dump: bool,
}

impl From<Kind> for Examined {
    fn from(kind: Kind) -> Examined {
        Examined { kind, text: String::new(), note: None, is_dump: false }
    }
}

/// Reads a file of any kind other than a trace.
pub(super) fn examine(file: &InputFile, kind: FileKind, mut source: Source<'_>) -> Result<Examined, Error> {
    let (name, text) = (&*file.name, source.whole()?);
    let note = source.invalid_lines().map(|lines| lines.note(file.base_name()));
    let is_dump = kind == FileKind::Snapshot(Part::Kubernetes);
    let refused = |why: &str| Ok(Kind::Refused(format!("{name} is {why}")).into());
    let without_text = |kind| Ok(Examined { kind, text: String::new(), note: note.clone(), is_dump });
    let kind = match kind {
        FileKind::Demand => {
            return without_text(Kind::Demand(Demand::read(name, &text).map_err(|error| match error {
                TableError::Invalid(problem) => format!("{name}: {problem}."),
                error => format!("{error}."),
            })));
        }
        FileKind::Downtime(_) => return without_text(Kind::Site),
        _ if let Some(part) = kind.snapshot_part() => {
            let scope = match part {
                Part::Kubernetes if text.len() <= MOST_IN_PAGE && has_only_queues(&text) => {
                    return without_text(Kind::Queues);
                }
                Part::Kubernetes => Scope::Kubernetes,
                Part::Bundle => Scope::Whole,
                _ if part.stands_alone() => Scope::Slurm,
                _ => Scope::Detail,
            };
            return without_text(Kind::Snapshot(scope, part.describe().to_owned()));
        }
        FileKind::FleetYaml => {
            return refused(
                "a YAML cluster description, which only the command line can read; convert it to JSON to use it here",
            );
        }
        FileKind::Pods | FileKind::PodNodes => {
            return refused("a pod or node list for GPU sharing; use switchyard pods on the command line");
        }
        _ if text.len() > MOST_IN_PAGE => {
            return refused("larger than the page's 8 MB limit for this kind of file; use the command line");
        }
        FileKind::Lab => Kind::Lab,
        FileKind::Incident => Kind::Incident,
        FileKind::Scenario => {
            scenario_file::read(name, &text).map(|_| Kind::Scenario).map_err(Error::Scenario)?
        }
        FileKind::Hardware => Kind::Hardware(hardware_in(name, &text)?.title.to_string()),
        FileKind::FleetJson => fleet_of(file).map(|_| Kind::Fleet)?,
        FileKind::SlurmConf | FileKind::GresConf | FileKind::TopologyConf | FileKind::Site => Kind::Site,
        other => return Err(other.misplaced(name).into()),
    };
    Ok(Examined { kind, text, note, is_dump })
}
