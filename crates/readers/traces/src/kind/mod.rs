//! Recognizes a file's kind. The page, the commands and the libraries all use [`classify`], and only match on its result.

mod json;

use switchyard_site::kubernetes::{printed_by_kubectl, yaml};
use switchyard_site::parse::json::is_json;
use switchyard_site::snapshot::{Part, part_of};
use switchyard_site::{is_slurm_conf, is_topology_yaml};
use switchyard_text::error::Description;
use switchyard_text::sheet::Layout;
use switchyard_text::{ReadError, Source, head_of};
use switchyard_workload::Format;

pub(crate) use self::json::json_of;
use crate::demand::Demand;
use crate::downtime::Table;
use crate::{detect, openb, slurm_json, table};

/// The attribute that marks a student's submission in HTML.
pub const SUBMISSION_PAGE_MARK: &str = "data-switchyard-hand-in";
/// The line that starts a submission as text.
pub const SUBMISSION_TEXT_MARK: &str = "BEGIN-SWITCHYARD-SUBMISSION";

/// What a file is meant to be. It may still have mistakes, which its own reader reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// Jobs.
    Jobs(Format),
    /// Pods that can share GPUs ([`openb::read_pods`]).
    Pods,
    /// GPU nodes ([`openb::read_nodes`]).
    PodNodes,
    /// The demand curve of an inference service.
    Demand,
    /// Recorded node events or reservations.
    Downtime(Table),
    /// All or part of a Slurm snapshot, or Kubernetes objects.
    Snapshot(Part),
    /// The output of `squeue --json`, which is part of a snapshot and can also be replayed.
    QueueJson,
    /// Settings or partitions from `scontrol show`, which are part of a snapshot and can also replace a `slurm.conf`.
    PrintedConf(Part),
    /// The output of `scontrol show topology`, which is part of a snapshot and can also replace a `topology.conf`.
    PrintedTopology,
    /// A `KubeSchedulerConfiguration`.
    SchedulerConfiguration,
    /// What `kubectl` prints for people, with a description of it.
    KubectlText(&'static str),
    /// A `slurm.conf`, or a file in its syntax.
    SlurmConf,
    /// A `topology.conf` or `topology.yaml`.
    TopologyConf,
    /// A `gres.conf`.
    GresConf,
    /// A site file.
    Site,
    /// A cluster description in YAML.
    FleetYaml,
    /// A cluster description in JSON.
    FleetJson,
    /// A hardware file.
    Hardware,
    /// A scenario.
    Scenario,
    /// A lab.
    Lab,
    /// An incident.
    Incident,
    /// A student's submission.
    Submission,
}

impl FileKind {
    /// What it contributes to a snapshot.
    pub const fn snapshot_part(self) -> Option<Part> {
        match self {
            FileKind::Snapshot(part) | FileKind::PrintedConf(part) => Some(part),
            FileKind::QueueJson => Some(Part::Queue),
            FileKind::PrintedTopology => Some(Part::Configuration),
            FileKind::SchedulerConfiguration => Some(Part::Kubernetes),
            _ => None,
        }
    }

    /// The format in which it is read as a trace.
    pub const fn trace_format(self) -> Option<Format> {
        match self {
            FileKind::Jobs(format) => Some(format),
            FileKind::QueueJson => Some(Format::Sacct),
            _ => None,
        }
    }

    /// What it is, and where it belongs. Advice with an option names its command, since any command may show it.
    pub const fn description(self) -> Description {
        match self {
            FileKind::Jobs(_) => ("a job trace", "pass it to `switchyard replay`"),
            FileKind::Pods | FileKind::PodNodes => {
                ("a pod or node list for GPU sharing", "place the pods with `switchyard pods`")
            }
            FileKind::Demand => (
                "the demand curve of an inference service",
                "use it as a service's demand, as in `switchyard run SCENARIO --service chat:gpus=8,demand=FILE`",
            ),
            FileKind::Downtime(_) => (
                "a table of node events or reservations",
                "pass it to replay, compare or sweep along with a job trace",
            ),
            FileKind::Snapshot(Part::Kubernetes) => (
                Part::Kubernetes.describe(),
                "pass it to `switchyard now` for a forecast, or to `switchyard compare`",
            ),
            FileKind::Snapshot(part) if part.stands_alone() => {
                (part.describe(), "pass it to `switchyard now`")
            }
            FileKind::Snapshot(part) => {
                (part.describe(), "pass it to `switchyard now` along with the job and node lists")
            }
            FileKind::QueueJson => FileKind::Snapshot(Part::Queue).description(),
            FileKind::SchedulerConfiguration => (
                "a kube-scheduler configuration",
                "use it as in `switchyard compare DUMP --scheduler-config FILE`",
            ),
            FileKind::KubectlText(what) => (
                what,
                "use the output of kubectl get nodes,pods,jobs,deployments,statefulsets,pvc,pv,storageclasses,\
                 resourcequotas,limitranges,runtimeclasses,priorityclasses,pdb,events -A -o json instead",
            ),
            FileKind::SlurmConf | FileKind::PrintedConf(_) => {
                ("a slurm.conf file", "use it as in `switchyard replay TRACE --slurm-conf FILE`")
            }
            FileKind::TopologyConf | FileKind::PrintedTopology => (
                "a Slurm topology file",
                "use it as in `switchyard replay TRACE --slurm-conf CONF --topology-conf FILE`",
            ),
            FileKind::GresConf => (
                "a gres.conf file",
                "use it as in `switchyard replay TRACE --slurm-conf CONF --gres-conf FILE`",
            ),
            FileKind::Site => ("a site file", "use it as in `switchyard replay TRACE --site FILE`"),
            FileKind::FleetYaml | FileKind::FleetJson => {
                ("a cluster description file", "use it as in `switchyard replay TRACE --fleet FILE`")
            }
            FileKind::Hardware => {
                ("a hardware file", "use it as in `switchyard replay TRACE --hardware FILE`")
            }
            FileKind::Scenario => ("a scenario", "run it with `switchyard run`"),
            FileKind::Lab => ("a lab", "run it with `switchyard lab`"),
            FileKind::Incident => {
                ("an incident", "drop it on the page, or use it with `switchyard incident`")
            }
            FileKind::Submission => ("a student's submission", "grade it with `switchyard lab`"),
        }
    }

    /// The error for a file of this kind where another kind is needed.
    pub fn misplaced(self, file: &str) -> ReadError {
        ReadError::other_kind(file, self.description())
    }
}

/// Recognizes a file by its name and the start of its text.
///
/// # Errors
/// When it is of no kind that Switchyard reads. The message says what it is, if that is known.
pub fn classify(name: &str, text: &str) -> Result<FileKind, ReadError> {
    let head = head_of(text);
    let json = json_of(head);
    let known = json.as_deref().and_then(json::own_format);
    let known = known.or_else(|| is_submission(head).then_some(FileKind::Submission));
    let known = known.or_else(|| Table::of(head).map(FileKind::Downtime));
    let known = known.or_else(|| printed_by_kubectl(head).map(FileKind::KubectlText));
    let known = known.or_else(|| snapshot(head));
    let known = known.or_else(|| match &json {
        Some(json) => json::cluster_file(json),
        None => by_name(name, head).or_else(|| cluster_file(head)),
    });
    if let Some(kind) = known {
        return Ok(kind);
    }
    match detect::format_of(name, head).map(FileKind::Jobs) {
        // sacct's ReqTRES next to a time would look like a count of requests.
        dump @ Ok(FileKind::Jobs(Format::Sacct)) => dump,
        _ if Demand::recognizes(head) => Ok(FileKind::Demand),
        // An included file may have nothing but comments.
        Err(_) if name.ends_with(".conf") => Ok(FileKind::SlurmConf),
        kind => kind,
    }
}

/// Like [`classify`], for a file that isn't decoded yet.
///
/// # Errors
/// As [`classify`], and when the file isn't text.
pub fn kind_of(name: &str, bytes: &[u8]) -> Result<FileKind, ReadError> {
    classify(name, Source::open(name, bytes)?.head())
}

fn is_submission(head: &str) -> bool {
    head.contains(SUBMISSION_PAGE_MARK) || head.contains(SUBMISSION_TEXT_MARK)
}

fn snapshot(head: &str) -> Option<FileKind> {
    let has = |words| head.contains(words);
    Some(match part_of(head)? {
        Part::Kubernetes
            if yaml::is_yaml(head)
                && has("KubeSchedulerConfiguration")
                && !has("kind: Node")
                && !has("kind: Pod") =>
        {
            FileKind::SchedulerConfiguration
        }
        Part::Queue if slurm_json::recognises(head) => FileKind::QueueJson,
        part if is_json(head) => FileKind::Snapshot(part),
        // A table of jobs may have NODELIST and CPUS columns too.
        Part::Nodes if Layout::find(head, None, &table::recognises).is_some() => return None,
        part @ (Part::Configuration | Part::Partitions) => match cluster_file(head) {
            Some(FileKind::SlurmConf) => FileKind::PrintedConf(part),
            Some(FileKind::TopologyConf) => FileKind::PrintedTopology,
            _ => FileKind::Snapshot(part),
        },
        part => FileKind::Snapshot(part),
    })
}

/// Slurm's files are recognized by their usual names, even if they have only comments or `Include` lines.
fn by_name(name: &str, head: &str) -> Option<FileKind> {
    let stem = name.rsplit(['/', '\\']).next()?.strip_suffix(".conf")?;
    let is_named = |word| stem == word || stem.ends_with(word) && config_lines(head).all(is_include);
    match beside_slurm_conf(head) {
        _ if stem == "slurm" => Some(FileKind::SlurmConf),
        None if is_named("gres") => Some(FileKind::GresConf),
        None if is_named("topology") => Some(FileKind::TopologyConf),
        kind => kind,
    }
}

/// Recognizes the files other than JSON that describe nodes, pods or Slurm's settings.
fn cluster_file(head: &str) -> Option<FileKind> {
    if let Some(kind) = beside_slurm_conf(head) {
        return Some(kind);
    }
    let lines =
        || head.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', '`']));
    let first = lines().next()?;
    if openb::layout(head, &["sn"]).is_some() {
        return Some(FileKind::PodNodes);
    }
    if openb::layout(head, &["name"]).is_some() {
        return Some(FileKind::Pods);
    }
    if lines().any(|line| line.trim_start_matches(['"', '\'']).starts_with("nodeClasses")) {
        return Some(FileKind::FleetYaml);
    }
    let setting = |line: &str| {
        let key = line.split_once('=').map(|(key, _)| key.trim().to_ascii_lowercase());
        is_include(line)
            || key.is_some_and(|key| !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric()))
    };
    let is_log = first.starts_with("JobId=") || head.contains("QDate = ");
    (config_lines(head).take(20).all(setting) && !first.contains('|') && !is_log || is_slurm_conf(head))
        .then_some(FileKind::SlurmConf)
}

/// The lines of a configuration, without blank lines, comments and continuation lines.
fn config_lines(head: &str) -> impl Iterator<Item = &str> {
    let mut goes_on = false;
    let begins = move |line: &&str| {
        let continues = std::mem::replace(&mut goes_on, line.ends_with('\\'));
        !continues && !line.is_empty() && !line.starts_with(['#', '`'])
    };
    head.lines().map(str::trim).filter(begins)
}

/// Recognizes the files that accompany a `slurm.conf`.
fn beside_slurm_conf(head: &str) -> Option<FileKind> {
    if is_topology_yaml(head) {
        return Some(FileKind::TopologyConf);
    }
    let first = config_lines(head).find(|line| !is_include(line))?.to_ascii_lowercase();
    let begins = |words: &[&str]| words.iter().any(|word| first.starts_with(word));
    if begins(&["switchname=", "blockname=", "blocksizes="]) {
        return Some(FileKind::TopologyConf);
    }
    let says = |word: &str| first.split_whitespace().any(|item| item.starts_with(word));
    let gres =
        begins(&["autodetect=", "name="]) || begins(&["nodename="]) && (says("name=") || says("autodetect="));
    gres.then_some(FileKind::GresConf)
}

fn is_include(line: &str) -> bool {
    line.get(..8).is_some_and(|word| word.eq_ignore_ascii_case("include "))
}

#[cfg(test)]
mod tests;
