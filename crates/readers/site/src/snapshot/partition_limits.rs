//! The rules of a partition that keep a pending job from ever starting there. Slurm accepts such a job unless `EnforcePartLimits`
//! is set, and checks again in every pass (`job_limits_check` in `job_mgr.c`).

use std::sync::Arc;

use switchyard_format::{counted, shown};
use switchyard_model::{JobSpec, Partition};

use super::access::PartitionAccess;
use super::gaps::Affects;
use super::input::Kind;
use super::jobs::Planner;
use super::queue::{Row, State};
use super::record::Record;
use super::request::{CPUS, MEMORY};
use super::values;
use super::waiting::Choice;

/// What a job's pending reason says about Slurm's checks of the partition's limits.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// One of the checks failed, or an edit has moved the job, so that every rule counts.
    Refused,
    /// Slurm hasn't run the checks yet, so only what the files show beyond doubt counts.
    Unchecked,
    /// The checks passed, perhaps because of an exemption that the files don't show.
    Passed,
}

impl Verdict {
    fn of(reason: &str) -> Verdict {
        let starts = |words: &str| words.split(' ').any(|word| reason.starts_with(word));
        let is_refused =
            starts("PartitionNodeLimit PartitionConfig MaxMemPerLimit AccountNotAllowed QOSNotAllowed")
                || reason.replace('_', " ").contains("not permitted");
        match () {
            () if is_refused => Verdict::Refused,
            () if reason.is_empty() || starts("Dependency BeginTime SchedDefer") => Verdict::Unchecked,
            () => Verdict::Passed,
        }
    }
}

/// A number that a partition's record has, where 0 means no limit.
fn limit(record: &Record, key: &str) -> Option<u64> {
    record.count(key).ok().flatten().filter(|limit| *limit > 0)
}

impl Planner<'_> {
    /// Drops the partitions that refuse a job. If all do, it keeps them and returns why.
    pub(super) fn apply_partition_limits(
        &mut self,
        row: &Row<'_>,
        choices: &mut Vec<Choice>,
    ) -> Option<Arc<str>> {
        if row.state != State::Waiting || self.input.kubernetes {
            return None;
        }
        if self.nodes.is_placeholder && !row.record.has("Partition") {
            return Some("The cluster has no nodes at the moment.".into());
        }
        let mut problems = Vec::new();
        for Choice { pool, spec, .. } in choices.iter() {
            let partition = self.site.partitions.get(*pool)?;
            if partition.max_nodes.is_some_and(|most| row.request.nodes > most.into())
                && self.has_qos_flag(row, "PartitionMaxNodes")
            {
                self.assumptions
                    .unmodeled(Affects::Job(&row.label), "a QOS that overrides the partition's MaxNodes");
            }
            problems.push(self.problem(row, spec, partition));
        }
        if problems.iter().all(Option::is_some) {
            if choices.len() > 1 && Verdict::of(row.record.get("Reason")) == Verdict::Passed {
                return None;
            }
            return Some(problems.into_iter().flatten().collect::<Vec<_>>().join(" ").into());
        }
        let mut problems = problems.iter();
        choices.retain(|_| problems.next().is_some_and(Option::is_none));
        None
    }

    /// Whether the job's QOS exempts it from a limit. `flag` is spelled as `sacctmgr` prints it.
    pub(super) fn has_qos_flag(&self, row: &Row<'_>, flag: &str) -> bool {
        let own = self.input.all(Kind::Qos).iter().find(|qos| qos.get("Name") == row.record.get("QOS"));
        // JSON has `PARTITION_MAXIMUM_NODE` for `PartitionMaxNodes`.
        let plain = |name: &str| {
            let name = name.to_ascii_lowercase().replace('_', "").replace("imum", "");
            name.trim_end_matches('s').to_owned()
        };
        own.is_some_and(|qos| qos.get("Flags").split(',').any(|one| plain(one) == plain(flag)))
    }

    fn problem(&self, row: &Row<'_>, spec: &JobSpec, partition: &Partition) -> Option<String> {
        let (name, none) = (shown(&partition.name), Record::default());
        let record = self.options.partition_of(spec).map_or(&none, |seen| &seen.record);
        // A partition that lists nodes may only seem empty, because the files have just a part of the cluster.
        let is_empty = partition.nodes.as_ref().is_some_and(Vec::is_empty) && !record.has("Nodes");
        if is_empty || self.nodes.is_placeholder {
            return Some(format!("Partition \"{name}\" has no nodes at the moment."));
        }
        let is_moved = row.record.has("IsMoved");
        let closed = [("RootOnly", "YES"), ("State", "DRAIN"), ("State", "INACTIVE")].into_iter().find(
            |&(key, value)| {
                is_moved && record.says(key, value) && (key != "RootOnly" || &*spec.user != "root")
            },
        );
        if let Some((key, value)) = closed {
            return Some(format!("Partition \"{name}\" has {key}={value}, so it doesn't accept the job."));
        }
        let verdict = if is_moved { Verdict::Refused } else { Verdict::of(row.record.get("Reason")) };
        // A job with several partitions has only one reason, which may come from any of them.
        if verdict == Verdict::Passed && !row.record.get("Partition").contains(',') {
            return None;
        }
        let (asked, has) = (self.too_few_nodes(row, record))
            .or_else(|| (verdict == Verdict::Refused).then(|| self.too_large(row, record, partition))?)
            .or_else(|| self.denial(row, spec, record, verdict))?;
        Some(format!("{asked}, but partition \"{name}\" {has}."))
    }

    /// If the job is below `MinNodes`, returns phrases for its request and for the partition's limit.
    fn too_few_nodes(&self, row: &Row<'_>, record: &Record) -> Option<(String, String)> {
        let least = limit(record, "MinNodes").filter(|_| !self.has_qos_flag(row, "PartitionMinNodes"))?;
        // Without `--nodes`, Slurm raises the node count to the minimum. Only its reason tells the two apart.
        let is_reported = row.record.get("Reason") == "PartitionNodeLimit" || row.record.has("IsMoved");
        let most = if is_reported { Some(row.request.nodes) } else { most_nodes(row) };
        most.filter(|most| *most < least)
            .map(|most| (format!("Requests {}", counted(most, "node")), format!("has MinNodes={least}")))
    }

    fn too_large(&self, row: &Row<'_>, record: &Record, partition: &Partition) -> Option<(String, String)> {
        let request = &row.request;
        let over =
            |asked: Option<u64>, most: Option<u64>| asked.zip(most).filter(|(asked, most)| asked > most);
        let members: Vec<usize> = match &partition.nodes {
            Some(nodes) => nodes.iter().map(|node| node.index()).collect(),
            None => (0..self.nodes.all.len()).collect(),
        };
        let all_nodes = limit(record, "TotalNodes").unwrap_or(members.len() as u64);
        let all_cpus = limit(record, "TotalCPUs")
            .unwrap_or_else(|| members.iter().map(|&node| self.nodes.all[node].capacity()[CPUS]).sum());
        let nodes = |asked| format!("Requests {}", counted(asked, "node"));
        let cpus = |asked| format!("Requests {}", counted(asked, "CPU"));
        let max_nodes =
            partition.max_nodes.map(u64::from).filter(|_| !self.has_qos_flag(row, "PartitionMaxNodes"));
        if let Some((asked, most)) = over(Some(request.nodes), max_nodes) {
            return Some((nodes(asked), format!("has MaxNodes={most}")));
        }
        if let Some((asked, most)) = over(Some(request.nodes), Some(all_nodes)) {
            return Some((nodes(asked), format!("has only {most}")));
        }
        if let Some((asked, most)) = over(request.total[CPUS], Some(all_cpus)) {
            return Some((cpus(asked), format!("has only {most}")));
        }
        let per_node = limit(record, "MaxCPUsPerNode");
        let usable_nodes = most_nodes(row).unwrap_or(all_nodes);
        if let Some((asked, _)) =
            over(request.total[CPUS], per_node.map(|most| most.saturating_mul(usable_nodes)))
        {
            let asked = format!("{} on at most {}", cpus(asked), counted(usable_nodes, "node"));
            return Some((asked, format!("has MaxCPUsPerNode={}", per_node?)));
        }
        if let Some((asked, most)) = over(request.per_node[CPUS], per_node) {
            return Some((format!("{} per node", cpus(asked)), format!("has MaxCPUsPerNode={most}")));
        }
        let memory = request.per_node[MEMORY].or(request.total[MEMORY].map(|total| total / request.nodes));
        if let Some((asked, most)) = over(memory, limit(record, "MaxMemPerNode")) {
            return Some((
                format!("Requests {asked} MiB of memory per node"),
                format!("has MaxMemPerNode={most}"),
            ));
        }
        let per_cpu =
            request.total[MEMORY].zip(request.total[CPUS]).map(|(memory, cpus)| memory / cpus.max(1));
        if let Some((asked, most)) = over(request.memory_per_cpu.or(per_cpu), limit(record, "MaxMemPerCPU"))
            && row.record.get("Reason") == "MaxMemPerLimit"
        {
            return Some((
                format!("Requests {asked} MiB of memory per CPU"),
                format!("has MaxMemPerCPU={most}"),
            ));
        }
        let (asked, most) = over(most_nodes(row), max_nodes)?;
        Some((format!("Requests up to {}", counted(asked, "node")), format!("has MaxNodes={most}")))
    }

    fn denial(
        &self,
        row: &Row<'_>,
        spec: &JobSpec,
        record: &Record,
        verdict: Verdict,
    ) -> Option<(String, String)> {
        let access = PartitionAccess::of(record);
        let list = |allow: &'static str, deny| {
            let key = if record.has(allow) && !record.says(allow, "ALL") { allow } else { deny };
            format!("has {key}={}", shown(record.get(key)))
        };
        // A list of accounts also covers the accounts below them, which only the associations show.
        let is_sure = verdict == Verdict::Refused || !self.site.associations.is_empty();
        if is_sure && row.record.has("Account") && access.denies_account(spec, self.site) {
            return Some((
                format!("Uses account \"{}\"", shown(&spec.account)),
                list("AllowAccounts", "DenyAccounts"),
            ));
        }
        let qos = row.record.get("QOS");
        if !qos.is_empty() && !qos.contains(',') && access.denies_qos(spec) {
            return Some((format!("Uses QOS \"{}\"", shown(qos)), list("AllowQos", "DenyQos")));
        }
        (verdict == Verdict::Refused && record.says("ReqResv", "YES") && !row.record.has("Reservation"))
            .then(|| ("Requests no reservation".to_owned(), "has ReqResv=YES".to_owned()))
    }
}

/// The most nodes that a job accepts, if the files say.
fn most_nodes(row: &Row<'_>) -> Option<u64> {
    values::count_range(row.record.get("NumNodes"))
        .and_then(|(_, most)| most)
        .or(limit(row.record, "MaxNodes"))
}
