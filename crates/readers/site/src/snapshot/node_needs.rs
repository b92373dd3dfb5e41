//! Requests for a kind of node that the simulation ignores. They only matter if some node may not meet them.

use super::input::{Input, Kind};
use super::record::Record;

/// The minimum of each property over all nodes. It is 0 if a node doesn't report it.
#[derive(Debug)]
pub(super) struct SmallestNode {
    disk_mib: u64,
    sockets: u64,
    cores_per_socket: u64,
}

impl SmallestNode {
    pub(super) fn of(input: &Input) -> Self {
        let least = |key| {
            let amounts =
                input.all(Kind::Node).iter().map(|node| node.count(key).ok().flatten().unwrap_or(0));
            amounts.min().unwrap_or(0)
        };
        SmallestNode {
            disk_mib: least("TmpDisk"),
            sockets: least("Sockets").max(1),
            cores_per_socket: least("CoresPerSocket").max(1),
        }
    }

    /// The options of a job that rule out this node.
    pub(super) fn unmet(&self, job: &Record) -> impl Iterator<Item = &'static str> {
        let layout = |place| job.get("ReqB:S:C:T").split(':').nth(place).and_then(|part| part.parse().ok());
        // Slurm prints numbers from 32766 up for "not set".
        let count = |key, place| {
            layout(place).or(job.count(key).ok().flatten()).filter(|count| *count < 32_766).unwrap_or(0)
        };
        [
            ("--tmp", job.mebibytes("MinTmpDiskNode").ok().flatten().unwrap_or(0) > self.disk_mib),
            ("--sockets-per-node", count("Socks/Node", 1) > self.sockets),
            ("--cores-per-socket", count("ReqCores", 2) > self.cores_per_socket),
        ]
        .into_iter()
        .filter_map(|(option, is_unmet)| is_unmet.then_some(option))
    }
}
