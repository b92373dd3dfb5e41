//! Detects a file's kind without looking at other files.

use std::io::Read;

use flate2::bufread::MultiGzDecoder;
use serde::{Deserialize, Serialize};
use switchyard_fabric::Hardware;
use switchyard_incident::Incident;
use switchyard_inputs::Error;
use switchyard_inputs::input_file::{InputFile, MOST_IN_PAGE};
use switchyard_inputs::site_files::is_site_file;
use switchyard_inputs::slurm_conf::fleet_of;
use switchyard_site::kubernetes::has_queues;
use switchyard_site::snapshot::{Part, part_of};
use switchyard_text::text_of;
use switchyard_workload::demand::Demand;
use switchyard_workload::downtime::Table;
use switchyard_workload::{FileKind, TableError, kind_of};

use super::TraceReport;
use super::queues::has_only_queues;
use crate::scenario_file;

/// The number of leading bytes used to detect a file's kind.
const HEAD: usize = 256 << 10;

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
    /// A lab or an incident. Both play on the lab card.
    Lab,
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

/// Whether a file is meant to be a lab, valid or not: JSON with the key `lab`, or with `steps` and `scenario`.
pub fn is_lab(bytes: &[u8]) -> bool {
    let text = scenario_file::decode(&bytes[..bytes.len().min(HEAD)]);
    let has = |key| text.split(key).skip(1).any(|after| after.trim_start().starts_with(':'));
    let Some(keys) = text.trim_start().strip_prefix('{') else {
        return false;
    };
    keys.trim_start().starts_with("\"lab\"") || has("\"steps\"") && has("\"scenario\"")
}

/// Whether a text is meant as a hardware file, valid or not. A scenario may have the same keys, but not at its top level.
fn is_hardware(text: &str) -> bool {
    let keys = serde_json::from_str::<serde_json::Map<_, _>>(&switchyard_text::plain_json(text));
    keys.is_ok_and(|keys| keys.contains_key("base") || keys.contains_key("interconnect"))
}

pub(super) fn hardware_of(file: &InputFile) -> Result<Hardware, Error> {
    let text = file.text()?;
    Hardware::from_json(&switchyard_text::plain_json(&text)).map_err(|error| file.invalid(&error))
}

/// Detects the file's kind. Returns `None` if it should be read as a trace.
pub(super) fn other_than_trace(file: &InputFile) -> Result<Option<Kind>, Error> {
    let (name, bytes) = (&*file.name, &*file.bytes);
    let mut head = Vec::new();
    if file.is_packed() {
        // Ignore errors here. The file's reader reports corruption later.
        drop(MultiGzDecoder::new(bytes).take(HEAD as u64).read_to_end(&mut head));
    } else {
        head.extend(bytes.iter().take(HEAD));
    }
    let Ok(head) = text_of(name, &head) else { return Ok(None) };
    if bytes.len() <= MOST_IN_PAGE && (is_lab(bytes) || Incident::is_incident(bytes)) {
        return Ok(Some(Kind::Lab));
    }
    if Demand::recognizes(&head) {
        let demand = Demand::read(name, bytes).map_err(|error| match error {
            TableError::Invalid(problem) => format!("{name}: {problem}."),
            error => format!("{error}."),
        });
        return Ok(Some(Kind::Demand(demand)));
    }
    if is_hardware(&head) {
        return hardware_of(file).map(|hardware| Some(Kind::Hardware(hardware.title.to_string())));
    }
    if has_queues(&head) && bytes.len() <= MOST_IN_PAGE && has_only_queues(&file.text()?) {
        return Ok(Some(Kind::Queues));
    }
    if Table::of(head.as_bytes()).is_some() {
        return Ok(Some(Kind::Site));
    }
    if let Some(part) = part_of(&head) {
        let scope = match part {
            Part::Bundle => Scope::Whole,
            Part::Kubernetes => Scope::Kubernetes,
            _ if part.stands_alone() => Scope::Slurm,
            _ => Scope::Detail,
        };
        return Ok(Some(Kind::Snapshot(scope, part.describe().to_owned())));
    }
    let kind = match (kind_of(name, bytes), is_site_file(name, &head)) {
        (_, true) => Kind::Site,
        _ if scenario_file::read(name, bytes).transpose().map_err(Error::Scenario)?.is_some() => {
            return Ok(Some(Kind::Scenario));
        }
        (Ok(FileKind::FleetJson), _) => fleet_of(file).map(|_| Kind::Fleet)?,
        (Ok(FileKind::FleetYaml), _) => {
            return Ok(Some(Kind::Refused(format!(
                "{name} is a YAML cluster description, which only the command line can read; convert it to JSON to use it here"
            ))));
        }
        (Ok(FileKind::Pods | FileKind::PodNodes), _) => {
            return Ok(Some(Kind::Refused(format!(
                "{name} is a pod or node list for GPU sharing; use switchyard pods on the command line"
            ))));
        }
        _ => return Ok(None),
    };
    if bytes.len() > MOST_IN_PAGE || file.text()?.len() > MOST_IN_PAGE {
        return Ok(Some(Kind::Refused(format!(
            "{name} is larger than the page's 8 MB limit for cluster descriptions; use the command line"
        ))));
    }
    Ok(Some(kind))
}
