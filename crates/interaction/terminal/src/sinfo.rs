//! `sinfo`: partitions and nodes. Nodes share a row where they agree in the fields that are shown (Slurm's `src/sinfo/sinfo.c`).

use switchyard_model::{NodeId, Partition, SharedSort};

use super::context::Context;
use super::hostlist::name_order;
use super::node::NodeRow;
use super::options::Options;
use super::show_config::preempt_mode;
use super::table::{self, Cell, Fields};
use super::times::{elapsed, seconds};
use super::{Complaint, Printed};

pub(super) const OPTIONS: &str = "-a --all, -d --dead, -e --exact, -h --noheader, -l --long, -N --Node, -n --nodes=NODES, \
    -O --Format=NAME[:[.]WIDTH], -o --format=%[.][WIDTH]LETTER, -p --partition=PARTITIONS, -R --list-reasons, -r --responding, \
    -S --sort=[-]LETTER, -s --summarize, -t --states=STATES";

pub(super) const FIELDS: Fields = Fields(
    "%a Available AVAIL, %b features_act ACTIVE_FEATURES, %c CPUs CPUS, %d Disk TMP_DISK, %e FreeMem FREE_MEM, %f Features AVAIL_FEATURES, \
    %g Groups GROUPS, %h OverSubscribe OVERSUBSCRIBE, %l Time TIMELIMIT, %m Memory MEMORY, %n NodeHost HOSTNAMES, %o NodeAddr NODE_ADDR, \
    %p PriorityTier PRIO_TIER, %r Root ROOT, %s Size JOB_SIZE, %t StateCompact STATE, %u User USER, %w Weight WEIGHT, %z SocketCoreThread S:C:T, \
    %A NodeAI NODES(A/I), %C CPUsState CPUS(A/I/O/T), %D Nodes NODES, %E Reason REASON, %F NodeAIOT NODES(A/I/O/T), %G Gres GRES, \
    %H TimeStamp TIMESTAMP, %I PriorityJobFactor PRIO_JOB_FACTOR, %L DefaultTime DEFAULTTIME, %M PreemptMode PREEMPT_MODE, %N NodeList NODELIST, \
    %O CPUsLoad CPU_LOAD, %P Partition PARTITION, %R PartitionName PARTITION, %T StateLong STATE, %U UserLong USER, %V Cluster CLUSTER, \
    %X Sockets SOCKETS, %Y Cores CORES, %Z Threads THREADS, - AllocMem ALLOCMEM, - GresUsed GRES_USED, - StateComplete STATECOMPLETE",
);

/// A field by its name in `sinfo -O`.
pub(super) fn partition_value(context: &Context<'_>, partition: &Partition, field: &str) -> Option<Cell> {
    let time = |limit: Option<_>, none: &str| match limit.map(seconds) {
        Some(rank) => Cell { rank, text: elapsed(rank) },
        None => Cell { rank: i64::MAX, text: none.to_owned() },
    };
    Some(match field {
        "Partition" if *partition.name == *context.default_partition() => {
            Cell::text(&format!("{}*", partition.name))
        }
        "Partition" | "PartitionName" => Cell::text(&partition.name),
        "Available" => Cell::text(if partition.down { "down" } else { "up" }),
        "Time" => time(partition.max_time, "infinite"),
        "DefaultTime" => time(partition.default_time, "n/a"),
        "Size" => match partition.max_nodes {
            None => Cell::text("1-infinite"),
            Some(1) => Cell::text("1"),
            Some(most) => Cell::text(&format!("1-{most}")),
        },
        // The simulation doesn't restrict access to partitions.
        "Root" => Cell::text("no"),
        "Groups" => Cell::text("all"),
        "OverSubscribe" => Cell::text(if partition.exclusive { "EXCLUSIVE" } else { "NO" }),
        "PriorityTier" => Cell::number(partition.tier.into()),
        "PriorityJobFactor" => Cell::number(partition.job_factor.into()),
        "PreemptMode" => {
            Cell::text(preempt_mode(partition.preempt.or_else(|| Some(context.world.policy().preempt?.mode))))
        }
        "Cluster" => Cell::text(context.world.fleet().name()),
        _ => return None,
    })
}

fn default_format(options: &Options<'_>) -> &'static str {
    match ["-s", "-N", "-R", "-l"].map(|key| options.has(key)) {
        [true, ..] => "%9P %.5a %.10l %.16F %N",
        [_, true, _, true] => "%9N %.6D %.9P %.11T %4c %.8z %.6m %.8d %.6w %.8f %20E",
        [_, true, ..] => "%9N %.6D %.9P %6t",
        [.., true, true] => "%20E %12U %19H %6t %N",
        [.., true, _] => "%20E %9u %19H %N",
        [.., true] => "%9P %.5a %.10l %.10s %.4r %.8h %.10g %.6D %.11T %N",
        _ => "%9P %.5a %.10l %.6D %.6t %N",
    }
}

/// Whether each node passes the filter options.
fn shown(
    context: &Context<'_>,
    options: &Options<'_>,
    nodes: &[NodeRow<'_>],
) -> Result<Vec<bool>, Complaint> {
    let listed = options
        .value("-n")
        .map(|list| context.nodes(list))
        .transpose()
        .map_err(|name| options.invalid("node name", &name))?;
    let states = options.value("-t").unwrap_or(if options.has("-R") { "down,drain" } else { "all" });
    let mut shown = Vec::new();
    for row in nodes {
        let (mut any, mut all) = (false, true);
        for word in states.split([',', '&']) {
            let is = row.is(word).ok_or_else(|| {
                options.invalid("node state (try idle, mix, alloc, drain, down, resv)", word)
            })?;
            (any, all) = (any || is, all && is);
        }
        let named = listed.as_ref().is_none_or(|listed| listed.binary_search(&row.node.id).is_ok());
        shown.push(
            named
                && !options.has(if row.silent { "-r" } else { "-d" })
                && if states.contains('&') { all } else { any },
        );
    }
    Ok(shown)
}

/// The allocated/idle/other/total counts of nodes or CPUs.
fn counts(rows: &mut dyn Iterator<Item = &NodeRow<'_>>, field: &str) -> Cell {
    let (mut busy, mut idle, mut other) = (0, 0, 0);
    for row in rows {
        let (used, all) = if field == "CPUsState" {
            (row.used.cpus, row.node.capacity.cpus)
        } else {
            (row.is_busy().into(), 1)
        };
        busy += i64::from(used);
        *(if row.is_out() { &mut other } else { &mut idle }) += i64::from(all.saturating_sub(used));
    }
    let rest = if field == "NodeAI" { String::new() } else { format!("/{other}/{}", busy + idle + other) };
    Cell { rank: busy, text: format!("{busy}/{idle}{rest}") }
}

pub(super) fn sinfo(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let mut columns = FIELDS.columns(options, default_format(options))?;
    context.controller("slurm_load_partitions")?;
    let (nodes, partitions) = (NodeRow::all(context.world), context.partitions());
    let shown = shown(context, options, &nodes)?;
    context.aside.borrow_mut().lists_silent_nodes =
        nodes.iter().zip(&shown).any(|(row, is_shown)| *is_shown && row.silent);
    let by_node = options.has("-N");
    let value = |partition: usize, node: Option<&NodeId>, field: &str| {
        partition_value(context, &partitions[partition], field)
            .or_else(|| nodes.get(node?.index())?.value(context, field))
    };
    let lists_partitions = !by_node && columns.iter().any(|column| column.head == "PARTITION");
    // Each entry has a grouping key, a partition and a node. A partition without nodes still gets a row.
    let mut entries: Vec<(String, usize, Option<NodeId>)> = Vec::new();
    for (place, partition) in
        partitions.iter().enumerate().filter(|(_, partition)| options.admits("-p", &partition.name))
    {
        let before = entries.len();
        for node in context.nodes_of(partition).iter().filter(|node| shown.get(node.index()) == Some(&true)) {
            let compared = columns.iter().filter(|column| {
                !by_node && (options.has("-e") || !matches!(column.field, "CPUs" | "Memory"))
            });
            let key = compared
                .filter_map(|column| value(place, Some(node), column.field))
                .map(|cell| cell.text + "\n")
                .collect();
            entries.push((key, place, Some(*node)));
        }
        if lists_partitions && entries.len() == before {
            entries.push((partition.name.to_string(), place, None));
        }
    }
    entries.shared_sort_by(|one, other| one.0.cmp(&other.0));
    let mut rows: Vec<(usize, Vec<NodeId>)> = Vec::new();
    for group in entries.chunk_by(|one, other| !by_node && one.0 == other.0) {
        let mut members: Vec<NodeId> = group.iter().filter_map(|entry| entry.2).collect();
        members.shared_sort();
        members.dedup();
        rows.push((group[0].1, members));
    }
    let name = |members: &[NodeId]| members.first().map_or("", |node| &nodes[node.index()].node.name);
    rows.shared_sort_by(|one, other| name_order(name(&one.1), name(&other.1)));
    let values = |row: usize, field: &str| {
        let (partition, members) = &rows[row];
        Some(match field {
            "PartitionOrder" => Cell::number(*partition as i64),
            "Nodes" => Cell::number(members.len() as i64),
            "NodeList" | "NodeHost" => Cell { rank: row as i64, text: context.hostlist(members) },
            "NodeAI" | "NodeAIOT" | "CPUsState" => {
                counts(&mut members.iter().map(|node| &nodes[node.index()]), field)
            }
            _ if members.is_empty() => value(*partition, None, field).unwrap_or_else(|| Cell::text("n/a")),
            "CPUs" | "Memory" => {
                let amounts =
                    || members.iter().filter_map(|node| Some(value(*partition, Some(node), field)?.rank));
                match (amounts().min()?, amounts().max()?) {
                    (least, most) if least == most => Cell::number(least),
                    (rank, most) if options.has("-l") => Cell { rank, text: format!("{rank}-{most}") },
                    (rank, _) => Cell { rank, text: format!("{rank}+") },
                }
            }
            _ => value(*partition, members.first(), field)?,
        })
    };
    // The default formats widen to fit the longest name.
    for column in columns.iter_mut().filter(|_| !options.has("-o") && !options.has("-O")) {
        if column.width > 0 && matches!(column.field, "Partition" | "NodeList") {
            let widths = (0..rows.len()).filter_map(|row| Some(values(row, column.field)?.text.len()));
            column.width = widths.fold(column.width, usize::max);
        }
    }
    let order = FIELDS.order(options, if by_node { "N" } else { "#P,-t" }, rows.len(), &values)?;
    table::print(context, options, &columns, &order, &values)
}
