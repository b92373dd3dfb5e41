//! Nodes that are shared more or less than usual: oversubscribed partitions, and blocks that one job keeps to itself.

use std::collections::BTreeSet;

use switchyard_model::{CollectTree, Site};

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::nodes::{Load, Node, Nodes, Service};
use super::queue::{Queue, State};
use super::record::Record;
use super::request::{CPUS, Exclusion};
use super::running::{self, Allocation};

/// Slurm's count for `FORCE` or `YES` without one.
const DEFAULT_JOBS_PER_CPU: u64 = 4;
const JOBS_PER_CPU_MAX: u64 = 64;

/// How many jobs a partition with `OverSubscribe=WORD:COUNT` lets share a CPU; 1 for another word.
pub(super) fn jobs_per_cpu(partition: &Record, word: &str) -> u64 {
    match partition.get("OverSubscribe").strip_prefix(word) {
        Some(count) => {
            count.trim_start_matches(':').parse().unwrap_or(DEFAULT_JOBS_PER_CPU).clamp(1, JOBS_PER_CPU_MAX)
        }
        None => 1,
    }
}

/// Multiplies the CPUs of the nodes whose partitions all have `OverSubscribe=FORCE`.
pub(super) fn oversubscribe(
    (input, queue): (&Input, &Queue<'_>),
    configured: Option<&Site>,
    nodes: &mut Nodes,
    assumptions: &mut Assumptions,
) -> Result<()> {
    let partitions = || {
        input
            .all(Kind::Partition)
            .iter()
            .filter(|record| record.has("OverSubscribe") || record.has("IsConfigured"))
    };
    if queue.rows.iter().any(|row| ["YES", "oversubscribe"].contains(&row.record.get("OverSubscribe"))) {
        for record in partitions().filter(|record| jobs_per_cpu(record, "YES") > 1) {
            assumptions.unmodeled(
                Affects::Partition(record.get("PartitionName")),
                "jobs that share CPUs with --oversubscribe",
            );
        }
    }
    if partitions().all(|record| jobs_per_cpu(record, "FORCE") == 1) {
        return Ok(());
    }
    // The lowest and the highest count among each node's partitions.
    let mut counts = vec![(u64::MAX, 1); nodes.all.len()];
    let mut seen = BTreeSet::new();
    for record in partitions().filter(|record| seen.insert(record.get("PartitionName"))) {
        let (name, count) = (record.get("PartitionName"), jobs_per_cpu(record, "FORCE"));
        let mut members = nodes.named(record.get("Nodes"), record)?;
        members.extend(
            (0..counts.len()).filter(|&place| nodes.all[place].partitions.iter().any(|own| **own == *name)),
        );
        let own = configured.iter().flat_map(|site| &site.partitions).find(|one| *one.name == *name);
        match own.filter(|_| record.has("IsConfigured")).map(|one| &one.nodes) {
            Some(Some(all)) => {
                members.extend(all.iter().map(|node| node.index()).filter(|&place| place < counts.len()));
            }
            Some(None) => members.extend(0..counts.len()),
            None => {}
        }
        for place in members {
            counts[place] = (counts[place].0.min(count), counts[place].1.max(count));
        }
    }
    for (node, (least, most)) in nodes.all.iter_mut().zip(counts).filter(|(_, (_, most))| *most > 1) {
        if least < most {
            assumptions.unmodeled(
                Affects::Node(&node.name),
                "OverSubscribe settings that differ among a node's partitions",
            );
        }
        if let Some(cpus) = node.size[CPUS].filter(|cpus| least > 1 && *cpus <= 1 << 16) {
            assumptions
                .about("A node with OverSubscribe=FORCE:N is simulated with N times its CPUs", &node.name);
            node.used[CPUS] = node.used[CPUS].or((node.load == Load::Full).then_some(cpus));
            (node.size[CPUS], node.jobs_per_cpu) = (Some(cpus * least), Some(least));
        }
    }
    Ok(())
}

/// Gives each `BLOCKED` node to the running job with `--exclusive=topo` that keeps it idle.
pub(super) fn block(
    input: &Input,
    allocations: &mut [Allocation<'_>],
    nodes: &mut Nodes,
    assumptions: &mut Assumptions,
) -> Result<()> {
    if !nodes.all.iter().any(|node| node.is_blocked) {
        return Ok(());
    }
    let mut block_of = vec![None; nodes.all.len()];
    let leaves =
        input.all(Kind::Switch).iter().filter(|one| !one.has("Switches") && !one.has("AggregatedBlock"));
    for (block, record) in leaves.enumerate() {
        nodes.named(record.get("Nodes"), record)?.into_iter().for_each(|node| block_of[node] = Some(block));
    }
    let by_partition = |name: &str| {
        let mut partitions = input.all(Kind::Partition).iter();
        partitions.any(|one| one.get("PartitionName") == name && Exclusion::of(one) == Exclusion::Topology)
    };
    // The jobs with `--exclusive=topo`, each with its blocks and its remaining seconds.
    let mut owners = Vec::new();
    for (place, allocation) in allocations.iter().enumerate() {
        let Some(row) = allocation.row else { continue };
        if Exclusion::of(row.record) == Exclusion::Topology || by_partition(row.record.get("Partition")) {
            let blocks: BTreeSet<_> =
                allocation.shares.iter().map(|share| block_of[share.node]).collect_tree();
            owners.push((place, blocks, row.limit.unwrap_or(0).saturating_sub(row.elapsed.unwrap_or(0))));
        }
    }
    let in_use = running::use_of_nodes(allocations, nodes.all.len());
    for (place, node) in nodes.all.iter_mut().enumerate() {
        if !node.is_blocked || node.service != Service::Up || in_use[place][CPUS] > 0 {
            continue;
        }
        let candidates = || owners.iter().filter(|(_, blocks, _)| blocks.contains(&block_of[place]));
        match candidates().max_by_key(|(.., left)| *left) {
            Some(&(owner, ..)) => {
                assumptions.about(
                    "BLOCKED nodes count as part of the --exclusive=topo job that keeps them idle",
                    &node.name,
                );
                allocations[owner].add_node(place, node);
            }
            None => (node.service, node.reason) = (Service::Drained, "blocked".into()),
        }
        if candidates().count() != 1 {
            let command =
                if owners.is_empty() { "scontrol -a -d show job" } else { "scontrol show topology" };
            let sentence = "Some nodes are BLOCKED, but the files don't say which job is blocking them";
            assumptions.missing(Affects::Node(&node.name), sentence, command);
        }
    }
    Ok(())
}

/// Notes the pending jobs of which the files don't say whether they are exclusive.
pub(super) fn check_exclusive(
    (input, queue): (&Input, &Queue<'_>),
    allocations: &[Allocation<'_>],
    nodes: &[Node],
    assumptions: &mut Assumptions,
) {
    let release = input
        .all(Kind::Moment)
        .iter()
        .filter_map(|one| one.get("Release").split('.').next()?.parse::<u32>().ok());
    let json_omits_it = release.max() >= Some(26);
    // A job that says NO and holds only part of a node proves that NO doesn't mean exclusive here.
    let no_is_ordinary = allocations.iter().any(|one| {
        one.row.is_some_and(|row| row.record.has("MayBeExclusive"))
            && one.shares.iter().any(|share| share.amounts[CPUS] < nodes[share.node].capacity()[CPUS])
    });
    for entries in queue.entries.chunk_by(|one, next| one.row == next.row) {
        let row = &queue.rows[entries[0].row];
        let is_open = row.record.has("MayBeExclusive") && !no_is_ordinary
            || json_omits_it && row.record.has("IsJson") && Exclusion::of(row.record) == Exclusion::Nobody;
        if is_open && row.state == State::Waiting {
            let sentence = "This squeue output doesn't say whether the job is exclusive, so it is assumed to share nodes";
            assumptions.missing(Affects::Job(&row.label), sentence, "scontrol -d show job");
        }
    }
}
