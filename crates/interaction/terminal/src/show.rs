//! `scontrol show`: records in the layout of Slurm's `src/api/*_info.c`, without the keys that are not simulated.

use switchyard_model::{NodeId, Resources, Shape, TopologyRow};
use switchyard_sim::JobState;
use switchyard_site::slurm_conf::expand_hosts;

use super::context::Context;
use super::hostlist::hostlist;
use super::job::{JobRow, tres};
use super::node::{NodeRow, gres};
use super::options::Options;
use super::remote::{Host, booted};
use super::scontrol::keyword;
use super::selection::{JobName, fold_arrays, is_recent, named};
use super::show_config::config;
use super::sinfo::partition_value;
use super::table::{Cell, check_size};
use super::times::{elapsed_in_full, second, seconds};
use super::{Complaint, Printed, refuse};

pub(super) const ENTITIES: &str =
    "config hostlist hostnames job licenses node partition reservation topology";

// Layouts are lines of keys. `Key=Field` takes its value from a field of another name.
const JOB: &str = "JobId=JobID ArrayJobId=ArrayJobID ArrayTaskId=ArrayTaskID JobName\nUserId=User\nPriority=PriorityLong Nice Account QOS\n\
    JobState=State Reason Dependency\nRequeue Restarts=RestartCnt ExitCode\nRunTime=Elapsed TimeLimit=Timelimit\nSubmitTime EligibleTime\n\
    StartTime EndTime\nPreemptTime\nScheduler\nPartition\nReqNodeList ExcNodeList\n\
    NodeList SchedNodeList=SchedNodes\nBatchHost\nNumNodes NumCPUs NumTasks CPUs/Task=MinCpus\nTRES=tres\n\
    Nodes\nMinCPUsNode=MinCpus MinMemoryNode MinMemoryCPU\nFeatures=Feature\nReservation\nOverSubscribe Licenses\nSwitches\nSegmentSize\nTresPerNode=gres TresPerTask=tres-per-task";
const NODE: &str = "NodeName=NodeHost\nCPUAlloc CPUTot=CPUs\nAvailableFeatures=Features\nActiveFeatures=Features\nGres\nGresDrain\nGresUsed\n\
    NodeAddr NodeHostName=NodeHost\nRealMemory=Memory AllocMem\nState\nPartitions\nBootTime SlurmdStartTime=BootTime\nCfgTRES\nAllocTRES\nReason=SignedReason";
const PARTITION: &str = "PartitionName\nDefault\nDefaultTime GraceTime\nMaxNodes MaxTime\nNodes\nPriorityJobFactor PriorityTier OverSubscribe\n\
    PreemptMode\nState TotalCPUs TotalNodes\nTRES";
const RESERVATION: &str =
    "ReservationName StartTime EndTime Duration\nNodes NodeCnt CoreCnt\nUsers Accounts State";

/// Formats a record in `layout`, omitting keys without values and lines that end up empty.
fn record(options: &Options<'_>, layout: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let mut out = String::new();
    for line in layout.lines() {
        let mut gap = line_break(options);
        for key in line.split(' ') {
            let (key, field) = key.split_once('=').unwrap_or((key, key));
            let Some(value) = value(field) else { continue };
            for part in [if out.is_empty() { "" } else { gap }, key, "=", &value] {
                out.push_str(part);
            }
            gap = " ";
        }
    }
    out + if options.has("-o") { "\n" } else { "\n\n" }
}

fn line_break(options: &Options<'_>) -> &'static str {
    if options.has("-o") { " " } else { "\n   " }
}

pub(super) fn show(context: &Context<'_>, options: &Options<'_>, words: &[&str]) -> Printed {
    let (entity, name) = match *words {
        [] => return refuse!("too few arguments for keyword:show\nSupported entities: {ENTITIES}"),
        [word] => word.split_once('=').map_or((word, None), |(entity, name)| (entity, Some(name))),
        [entity, name] => (entity, Some(name)),
        _ => return refuse!("too many arguments for keyword:show"),
    };
    let known = "config hostnames hostlist jobs jobid licenses nodes nodename partitions partitionname reservations reservationname topology";
    let Some(entity) = keyword(known, entity) else {
        return refuse!("invalid entity:{entity} for keyword:show\nSupported entities: {ENTITIES}");
    };
    match entity {
        "config" => config(context, name),
        "jobs" | "jobid" => jobs(context, options, name),
        "licenses" => licences(context, options, name),
        "nodes" | "nodename" => nodes(context, options, name),
        "partitions" | "partitionname" => partitions(context, options, name),
        "reservations" | "reservationname" => reservations(context, options, name),
        "topology" => topology(context, name),
        _ => {
            let names = name
                .and_then(expand_hosts)
                .ok_or_else(|| options.invalid("hostlist", name.unwrap_or("none given")))?;
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            Ok(if entity == "hostlist" { hostlist(&names) } else { names.join("\n") } + "\n")
        }
    }
}

fn job_value(context: &Context<'_>, options: &Options<'_>, row: &JobRow<'_>, field: &str) -> Option<String> {
    let by_node = matches!(row.spec.shape, Shape::Nodes { .. });
    let text = || row.text(context, field);
    match field {
        "ArrayJobID" | "ArrayTaskID" => row.spec.terms.array.map(|_| text()),
        "Reason" => Some(text().replace(' ', "_")),
        "StartTime" | "EndTime" => Some(text().replace("N/A", "Unknown")),
        "PreemptTime" => {
            let preempted = context.world.cluster_state().preemption(row.spec.id, row.record.attempt)?;
            Some(context.calendar.moment(second(preempted.at)))
        }
        "SegmentSize" => row.spec.terms.options.segment.map(|size| size.to_string()),
        "Switches" => {
            let wait =
                row.spec.terms.options.switch_wait.map(|wait| format!("@{}", elapsed_in_full(seconds(wait))));
            Some(format!("{}{}", row.spec.terms.options.switches?, wait.unwrap_or_default()))
        }
        "Scheduler" => row.start.map(|_| if row.record.backfilled { "Backfill" } else { "Main" }.to_owned()),
        "NodeList" | "ReqNodeList" | "ExcNodeList" => Some(Cell::or_null(&text()).text),
        "Nodes" => {
            let shares = row.placement.filter(|_| options.has("-d"))?.0.iter().map(|share| {
                let node = context.hostlist(&[share.node]);
                let gres = context
                    .world
                    .fleet()
                    .node(share.node)
                    .map(|node| gres(node, share.gpus.len(), Some(share.gpus)));
                format!(
                    "{node} CPUs={} Mem={} GRES={}",
                    share.cpus,
                    share.memory_mib,
                    gres.unwrap_or_default().text
                )
            });
            Some(shares.collect::<Vec<_>>().join(&format!("{}Nodes=", line_break(options))))
        }
        "MinMemoryNode" | "MinMemoryCPU" => {
            (by_node == (field == "MinMemoryNode")).then(|| row.text(context, "MinMemory"))
        }
        "PriorityLong" | "SchedNodes" | "BatchHost" | "Reservation" | "gres" | "tres-per-task" => {
            Some(text()).filter(|text| !matches!(&**text, "(null)" | "n/a" | "N/A"))
        }
        _ => Some(text()),
    }
}

fn jobs(context: &Context<'_>, options: &Options<'_>, name: Option<&str>) -> Printed {
    context.controller("slurm_load_jobs error")?;
    let (mut rows, unknown) = named(context, &JobName::list(options, name.as_slice())?);
    if !unknown.is_empty() {
        return refuse!("slurm_load_jobs error: Invalid job id specified");
    }
    rows.retain(|row| name.is_some() || is_recent(context, row));
    fold_arrays(&mut rows);
    let mut out = String::new();
    for row in &rows {
        out += &record(options, JOB, &|field| job_value(context, options, row, field));
        check_size(&out)?;
    }
    found(out, "Job", name)
}

fn found(out: String, kind: &str, name: Option<&str>) -> Printed {
    match name {
        _ if !out.is_empty() => Ok(out),
        Some(name) => refuse!("{kind} {name} not found"),
        None => Ok(format!("No {}s in the system\n", kind.to_ascii_lowercase())),
    }
}

fn nodes(context: &Context<'_>, options: &Options<'_>, list: Option<&str>) -> Printed {
    context.controller("slurm_load_node error")?;
    let listed = list
        .map(|list| context.nodes(list))
        .transpose()
        .map_err(|name| Complaint::new(format!("Node {name} not found")))?;
    let rows = NodeRow::all(context.world);
    let mut partitions = vec![Vec::new(); rows.len()];
    for partition in context.partitions() {
        for node in context.nodes_of(partition) {
            partitions.get_mut(node.index()).into_iter().for_each(|names| names.push(&*partition.name));
        }
    }
    let mut out = String::new();
    for (row, partitions) in rows.iter().zip(&partitions) {
        if listed.as_ref().is_none_or(|listed| listed.binary_search(&row.node.id).is_ok()) {
            out += &record(options, NODE, &|field| match field {
                "State" => Some(row.value(context, "StateComplete")?.text.to_ascii_uppercase()),
                "Partitions" => (!partitions.is_empty()).then(|| partitions.join(",")),
                "BootTime" => booted(context, Host::Node(row.node)).map(|at| context.calendar.moment(at)),
                "GresUsed" if !options.has("-d") => None,
                _ => Some(row.value(context, field)?.text),
            });
        }
    }
    Ok(out)
}

fn capacity(context: &Context<'_>, nodes: &[NodeId]) -> Resources {
    let nodes = nodes.iter().filter_map(|node| context.world.fleet().node(*node));
    nodes.fold(Resources::default(), |sum, node| sum.plus(&node.capacity))
}

fn partitions(context: &Context<'_>, options: &Options<'_>, name: Option<&str>) -> Printed {
    context.controller("slurm_load_partitions error")?;
    let time = |limit: Option<_>, none: &str| {
        limit.map_or_else(|| none.to_owned(), |limit| elapsed_in_full(seconds(limit)))
    };
    let mut out = String::new();
    for partition in context.partitions().iter().filter(|one| name.is_none_or(|name| *one.name == *name)) {
        let nodes = context.nodes_of(partition);
        out += &record(options, PARTITION, &|field| {
            Some(match field {
                "Default" => {
                    if *partition.name == *context.default_partition() { "YES" } else { "NO" }.to_owned()
                }
                "DefaultTime" => time(partition.default_time, "NONE"),
                "MaxTime" => time(partition.max_time, "UNLIMITED"),
                "GraceTime" => seconds(partition.grace).to_string(),
                "MaxNodes" => {
                    partition.max_nodes.map_or_else(|| "UNLIMITED".to_owned(), |most| most.to_string())
                }
                "Nodes" => Cell::or_null(&context.hostlist(&nodes)).text,
                "State" => if partition.down { "DOWN" } else { "UP" }.to_owned(),
                "TotalCPUs" => capacity(context, &nodes).cpus.to_string(),
                "TotalNodes" => nodes.len().to_string(),
                "TRES" => tres(&capacity(context, &nodes), nodes.len()),
                _ => partition_value(context, partition, field)?.text,
            })
        });
    }
    found(out, "Partition", name)
}

fn reservations(context: &Context<'_>, options: &Options<'_>, name: Option<&str>) -> Printed {
    context.controller("slurm_load_reservations error")?;
    let (now, mut out) = (context.world.now(), String::new());
    for kept in context
        .world
        .site()
        .reservations
        .iter()
        .filter(|one| one.end > now && name.is_none_or(|name| *one.name == *name))
    {
        out += &record(options, RESERVATION, &|field| {
            Some(match field {
                "ReservationName" => kept.name.to_string(),
                "StartTime" => context.calendar.moment(second(kept.start)),
                "EndTime" => context.calendar.moment(second(kept.end)),
                "Duration" => elapsed_in_full(seconds(kept.end.since(kept.start))),
                "Nodes" => context.hostlist(&kept.nodes),
                "NodeCnt" => kept.nodes.len().to_string(),
                "CoreCnt" => capacity(context, &kept.nodes).cpus.to_string(),
                "Users" => Cell::or_null(&kept.users.join(",")).text,
                "Accounts" => Cell::or_null(&kept.accounts.join(",")).text,
                "State" => if kept.start <= now { "ACTIVE" } else { "INACTIVE" }.to_owned(),
                _ => return None,
            })
        });
    }
    found(out, "Reservation", name)
}

/// Prints the topology. With a name, only that block or switch, or those that contain that node.
fn topology(context: &Context<'_>, wanted: Option<&str>) -> Printed {
    context.controller("slurm_load_topo error")?;
    let Some(topology) = context.world.policy().placement.topology(context.world.fleet()) else {
        return refuse!(
            "No topology information available\n(The scheduling policy ignores the topology. The policies slurm-block and slurm-tree use it.)"
        );
    };
    let node = wanted.and_then(|name| context.nodes(name).ok()?.first().copied());
    let list =
        |names: &[std::sync::Arc<str>]| hostlist(&names.iter().map(|name| &**name).collect::<Vec<_>>());
    let mut out = String::new();
    for row in topology.rows() {
        let (key, name, place, nodes, rest) = match row {
            TopologyRow::Block { name, index, nodes, size } => (
                "BlockName",
                name.to_string(),
                format!("BlockIndex={index}"),
                nodes,
                format!(" BlockSize={size}"),
            ),
            TopologyRow::Aggregate { blocks, index, nodes, size } => (
                "AggregatedBlock",
                list(&blocks),
                format!("BlockIndex={index}"),
                nodes,
                format!(" BlockSize={size}"),
            ),
            TopologyRow::Switch { name, level, nodes, switches } => {
                let below = if switches.is_empty() {
                    String::new()
                } else {
                    format!(" Switches={}", list(&switches))
                };
                ("SwitchName", name.to_string(), format!("Level={level} LinkSpeed=1"), nodes, below)
            }
        };
        if wanted.is_none_or(|wanted| wanted == name) || node.is_some_and(|node| nodes.contains(&node)) {
            out += &format!("{key}={name} {place} Nodes={}{rest}\n", context.hostlist(&nodes));
        }
    }
    found(out, "Block, switch or node", wanted)
}

fn licences(context: &Context<'_>, options: &Options<'_>, name: Option<&str>) -> Printed {
    context.controller("slurm_load_license error")?;
    let running =
        context.world.cluster_state().jobs().values().filter(|record| record.state == JobState::Running);
    let asks: Vec<_> = running.flat_map(|record| &record.spec.terms.licences).collect();
    let mut out = String::new();
    for (licence, total) in
        context.world.site().licences.iter().filter(|(one, _)| name.is_none_or(|name| ***one == *name))
    {
        let used: u32 = asks.iter().filter(|ask| ask.name == *licence).map(|ask| ask.count).sum();
        let gap = if options.has("-o") { " " } else { "\n    " };
        out += &format!(
            "LicenseName={licence}{gap}Total={total} Used={used} Free={}\n",
            total.saturating_sub(used)
        );
    }
    found(out, "License", name)
}
