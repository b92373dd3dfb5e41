//! Detects the kind of a file: jobs in one of several formats, pods, nodes, a cluster description or a configuration.

use switchyard_site::parse::json::is_json;
use switchyard_site::snapshot::{Part, part_of};
use switchyard_site::{is_slurm_conf, is_topology_yaml};

use crate::{Format, detect, openb, table};
use switchyard_text::ReadError;
use switchyard_text::Source;
use switchyard_text::error::Foreign;
use switchyard_text::sheet::Layout;

/// A kind of file that this crate recognizes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// Jobs.
    Jobs(Format),
    /// Pods that can share GPUs ([`openb::read_pods`](crate::openb::read_pods)).
    Pods,
    /// GPU nodes ([`openb::read_nodes`](crate::openb::read_nodes)).
    PodNodes,
    /// A cluster's `slurm.conf` ([`SlurmConf`](switchyard_site::slurm_conf::SlurmConf)).
    SlurmConf,
    /// The `topology.conf` or `topology.yaml` next to a `slurm.conf` ([`TopologyConf`](switchyard_site::slurm_conf::TopologyConf)).
    TopologyConf,
    /// The `gres.conf` next to a `slurm.conf` ([`GresConf`](switchyard_site::slurm_conf::GresConf)).
    GresConf,
    /// A fleet in YAML ([`read_fleet_yaml`](switchyard_site::read_fleet_yaml)).
    FleetYaml,
    /// A fleet in JSON ([`FleetSpec`](switchyard_model::FleetSpec)).
    FleetJson,
}

/// Detects the kind of a file from its first bytes. `name` is the file name used in messages.
///
/// # Errors
/// When the kind isn't recognized.
pub fn kind_of(name: &str, bytes: &[u8]) -> Result<FileKind, ReadError> {
    let source = Source::open(name, Box::new(bytes))?;
    let head = source.head();
    if misplaced_snapshot(head).is_some() {
        return detect::format_of(name, head).map(FileKind::Jobs);
    }
    if let Some(kind) =
        beside_slurm_conf(head).or_else(|| by_name(name, head)).or_else(|| other_than_jobs(head))
    {
        return Ok(kind);
    }
    if is_slurm_conf(head) {
        return Ok(FileKind::SlurmConf);
    }
    detect::format_of(name, head).map(FileKind::Jobs)
}

/// What to report when part of a snapshot is passed as a trace. Its configuration is read as a `slurm.conf`.
pub(crate) fn misplaced_snapshot(head: &str) -> Option<Foreign> {
    if let Some(kind) = switchyard_site::kubernetes::printed_by_kubectl(head) {
        return Some((
            kind,
            "use the output of kubectl get nodes,pods,jobs,deployments,statefulsets,pvc,pv,storageclasses,\
             resourcequotas,limitranges,runtimeclasses,priorityclasses,pdb,events -A -o json instead",
        ));
    }
    match part_of(head)? {
        Part::Configuration => None,
        Part::Partitions if !is_json(head) => None,
        // A table of jobs may have NODELIST and CPUS columns too.
        Part::Nodes if !is_json(head) && Layout::find(head, None, &table::recognises).is_some() => None,
        part @ Part::Kubernetes => {
            Some((part.describe(), "pass it to `switchyard now` for a forecast, or to `switchyard compare`"))
        }
        part if part.stands_alone() => Some((part.describe(), "pass it to `switchyard now`")),
        part => Some((part.describe(), "pass it to `switchyard now` along with the job and node lists")),
    }
}

/// What to report for a supported file that isn't a job trace.
pub(crate) fn misplaced(head: &str) -> Option<Foreign> {
    let slurm_conf = || is_slurm_conf(head).then_some(FileKind::SlurmConf);
    Some(match beside_slurm_conf(head).or_else(|| other_than_jobs(head)).or_else(slurm_conf)? {
        FileKind::Jobs(_) => return None,
        FileKind::SlurmConf => {
            ("a slurm.conf file", "pass it with --slurm-conf, and provide a job trace here")
        }
        FileKind::TopologyConf => ("a Slurm topology file", "pass it with --topology-conf"),
        FileKind::GresConf => ("a gres.conf file", "pass it with --gres-conf"),
        FileKind::FleetYaml | FileKind::FleetJson => {
            ("a cluster description file", "pass it with --fleet, and provide a job trace here")
        }
        FileKind::Pods | FileKind::PodNodes => (
            "a pod or node list for GPU sharing",
            "use switchyard pods to place the pods, or switchyard inspect for details",
        ),
    })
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

/// Detects the kind of a file from its name, if it has nothing but `Include` lines.
fn by_name(name: &str, head: &str) -> Option<FileKind> {
    config_lines(head).next().filter(|_| config_lines(head).all(is_include))?;
    let kinds = [("gres.conf", FileKind::GresConf), ("topology.conf", FileKind::TopologyConf)];
    kinds.into_iter().find(|(ending, _)| name.ends_with(ending)).map(|(_, kind)| kind)
}

fn other_than_jobs(head: &str) -> Option<FileKind> {
    if let Some(head) = detect::json_of(head) {
        let has = |member: &str| head.contains(&format!("\"{member}\""));
        let fleet =
            has("classes") && (has("nodes_per_rack") || has("node")) && !has("jobs") && !has("workload");
        return fleet.then_some(FileKind::FleetJson);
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
    (config_lines(head).take(20).all(setting) && !first.contains('|') && !is_log)
        .then_some(FileKind::SlurmConf)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn file_kinds_are_detected_from_their_first_lines() {
        let kind = |text: &str| kind_of("f", text.as_bytes()).unwrap();
        assert_eq!(kind("; x\n1 2 3 4 5 6\n"), FileKind::Jobs(Format::Swf));
        assert_eq!(kind("JobID|State\n"), FileKind::Jobs(Format::Sacct));
        assert_eq!(kind("{\"jobs\": []}"), FileKind::Jobs(Format::Batsim));
        assert_eq!(kind("{\"format\":\"switchyard-jobs\"}"), FileKind::Jobs(Format::Json));
        assert_eq!(kind("submit,runtime,cpus\n"), FileKind::Jobs(Format::Csv));
        assert_eq!(kind("sn,cpu_milli,memory_mib,gpu,model\n"), FileKind::PodNodes);
        assert_eq!(kind("name,cpu_milli,memory_mib,num_gpu,gpu_milli\n"), FileKind::Pods);
        assert_eq!(kind("# c\nClusterName=x\n\nNodeName=n[1-2] CPUs=4\n"), FileKind::SlurmConf);
        assert_eq!(kind("name: x\nnodeClasses: []\n"), FileKind::FleetYaml);
        assert_eq!(kind("{\"name\":\"x\",\"classes\":[{\"nodes_per_rack\":4}]}"), FileKind::FleetJson);
        assert_eq!(
            kind(
                "SchedulerParameters=bf_window=1,\\\n  bf_interval=2\nNodeName=n1 \\\n CPUs=4 \\\n Weight\n"
            ),
            FileKind::SlurmConf
        );
        assert!(kind_of("f", b"hello\n").is_err());
        let page = kind_of("f", b"<!DOCTYPE html>\n<html lang=\"en\">\n").unwrap_err().to_string();
        assert!(page.starts_with("f, line 1: this is a web page, possibly an error or login"), "{page}");
    }

    #[test]
    fn companion_files_are_distinguished_from_a_slurm_conf() {
        let kind = |text: &str| kind_of("f", text.as_bytes()).unwrap();
        assert_eq!(kind("# c\nSwitchName=s0 Nodes=n[0-3]\n"), FileKind::TopologyConf);
        assert_eq!(kind("BlockName=b0 Nodes=n[0-17]\n"), FileKind::TopologyConf);
        assert_eq!(kind("---\n- topology: t\n  flat: true\n"), FileKind::TopologyConf);
        assert_eq!(kind("---\ntopology:\n  racksPerSwitch: 2\nnodeClasses: []\n"), FileKind::FleetYaml);
        assert_eq!(kind("NodeName=n[0-3] Name=gpu Type=a100 File=/dev/nvidia[0-7]\n"), FileKind::GresConf);
        assert_eq!(kind("Name=gpu File=/dev/nvidia0\n"), FileKind::GresConf);
        assert_eq!(kind("AutoDetect=nvml\n"), FileKind::GresConf);
        assert_eq!(kind("NodeName=n[0-3] AutoDetect=nvml\n"), FileKind::GresConf);
        assert_eq!(kind("NodeName=n[0-3] Gres=gpu:8\n"), FileKind::SlurmConf);
    }
}
