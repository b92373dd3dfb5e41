//! `srun` and `mpirun`: start `hostname` or a benchmark on some nodes. They take no time and create no job.

use switchyard_model::{Node, SharedSort};
use switchyard_sim::operations::FaultKind;

use super::context::Context;
use super::node::NodeRow;
use super::options::Options;
use super::remote::Host;
use super::{Complaint, Printed, nccl, refuse};

pub(super) const SRUN_OPTIONS: &str = "--exclusive, --gpus-per-node=COUNT, --gres=gpu:COUNT, --mpi=TYPE, -N --nodes=COUNT, \
    -n --ntasks=COUNT, --ntasks-per-node=COUNT, -w --nodelist=NODES";
pub(super) const MPIRUN_OPTIONS: &str =
    "--allow-run-as-root, --bind-to=WHAT, -H --host=NODES, -N --npernode=COUNT, -n --np=COUNT, -x=VARIABLE";

const NO_ALLOCATION: &str = "srun: error: Unable to allocate resources";

/// Each node with its number of processes.
type Hosts<'a> = Vec<(&'a Node, u32)>;

/// Splits a command line into the launcher's options and the benchmark with its arguments, if it has one.
fn split<'a>(
    tool: &'a str,
    known: &'static str,
    words: &[&'a str],
) -> Result<(Options<'a>, Option<Options<'a>>), Complaint> {
    let (own, program) = words
        .split_at(words.iter().position(|word| nccl::collective_of(word).is_some()).unwrap_or(words.len()));
    let benchmark =
        program.split_first().map(|(name, rest)| Options::parse(name, nccl::OPTIONS, rest)).transpose()?;
    let options = Options::parse(tool, known, own)?;
    match (&*options.operands, &benchmark) {
        (["hostname"], None) | ([], Some(_)) => Ok((options, benchmark)),
        _ => refuse!("{tool}: this terminal can only launch hostname, {}", nccl::PROGRAMS.replace(' ', ", ")),
    }
}

fn start(context: &Context<'_>, hosts: &Hosts<'_>, benchmark: Option<&Options<'_>>) -> Printed {
    if let Some(benchmark) = benchmark {
        return nccl::run(context, hosts, benchmark);
    }
    Ok(hosts.iter().map(|(node, processes)| format!("{}\n", node.name).repeat(*processes as usize)).collect())
}

pub(super) fn srun(context: &Context<'_>, words: &[&str]) -> Printed {
    let (options, benchmark) = split("srun", SRUN_OPTIONS, words)?;
    context.controller(NO_ALLOCATION)?;
    let tasks = options.count("-n", "number of tasks")?;
    let tasks_per_node = options.count("--ntasks-per-node", "number of tasks")?;
    let by_tasks = tasks.zip(tasks_per_node).map(|(all, each)| all.div_ceil(each));
    let nodes =
        allocate(context, &options, options.count("-N", "node count")?.or(by_tasks), benchmark.is_some())?;
    let count = nodes.len() as u32;
    let tasks = tasks.unwrap_or(tasks_per_node.unwrap_or(1).saturating_mul(count)).max(count);
    // The first nodes get the tasks that are left over.
    let hosts: Hosts<'_> = (0..)
        .zip(nodes)
        .map(|(place, node)| (node, tasks / count + u32::from(place < tasks % count)))
        .collect();
    for (node, processes) in &hosts {
        let (name, failed) = (&node.name, "srun: error: Application launch failed");
        if *processes > node.capacity.cpus {
            return refuse!("{NO_ALLOCATION}: More processors requested than permitted");
        }
        if !Host::Node(node).is_reachable(context) {
            return refuse!(
                "srun: error: Task launch failed on node {name}: Communication connection failure\n{failed}"
            );
        }
        if context.lasted(FaultKind::StaleKeys, None).is_some() {
            return refuse!(
                "srun: error: Task launch failed on node {name}: Protocol authentication error\n{failed}"
            );
        }
    }
    start(context, &hosts, benchmark.as_ref())
}

/// The nodes of `-w`, filled up to `count` with others. A benchmark gets idle nodes first.
fn allocate<'a>(
    context: &Context<'a>,
    options: &Options<'_>,
    count: Option<u32>,
    prefers_idle: bool,
) -> Result<Vec<&'a Node>, Complaint> {
    let listed = options.value("-w").map(|list| context.nodes(list)).transpose();
    let listed = listed
        .map_err(|_| Complaint::new(format!("{NO_ALLOCATION}: Invalid node name specified")))?
        .unwrap_or_default();
    let count = count.map_or(listed.len().max(1), |count| count as usize);
    if count > context.world.agents().len() {
        return refuse!("{NO_ALLOCATION}: Node count specification invalid");
    }
    let mut rows = NodeRow::all(context.world);
    rows.retain(|row| !row.is_out() && !row.silent);
    let is_listed = |row: &NodeRow<'_>| listed.binary_search(&row.node.id).is_ok();
    if rows.len() < count || rows.iter().filter(|row| is_listed(row)).count() < listed.len().min(count) {
        return refuse!("srun: Required node not available (down, drained or reserved)");
    }
    rows.shared_sort_by_key(|row| (!is_listed(row), prefers_idle && row.used.cpus > 0));
    let mut nodes: Vec<&Node> = rows.iter().take(count).map(|row| row.node).collect();
    nodes.shared_sort_by_key(|node| node.id);
    Ok(nodes)
}

/// `mpirun` logs in to the nodes directly, so it also works on drained nodes and without a controller.
pub(super) fn mpirun(context: &Context<'_>, words: &[&str]) -> Printed {
    // Open MPI's long options also work with one dash.
    let long = [("-np", "--np"), ("-host", "--host"), ("-npernode", "--npernode"), ("-bind-to", "--bind-to")];
    let words: Vec<&str> = words
        .iter()
        .map(|word| long.iter().find(|(short, _)| short == word).map_or(*word, |pair| pair.1))
        .collect();
    let (options, benchmark) = split("mpirun", MPIRUN_OPTIONS, &words)?;
    let Some(list) = options.list("-H").filter(|list| !list.is_empty()) else {
        return crate::misuse!("usage: mpirun -H NODE[:SLOTS],NODE[:SLOTS] [-np COUNT] PROGRAM");
    };
    let per_node = options.count("-N", "number of processes")?;
    let mut hosts: Hosts<'_> = Vec::new();
    for item in list {
        let (names, slots) = item.split_once(':').unwrap_or((item, "1"));
        let slots = slots
            .parse()
            .ok()
            .filter(|slots| *slots > 0)
            .ok_or_else(|| options.invalid("number of slots", slots))?;
        let nodes = context.nodes(names).map_err(|name| {
            Complaint::new(format!("ssh: Could not resolve hostname {name}: Name or service not known"))
        })?;
        for node in nodes.into_iter().filter_map(|node| context.world.fleet().node(node)) {
            if !Host::Node(node).is_reachable(context) {
                return refuse!("ssh: connect to host {} port 22: No route to host", node.name);
            }
            match hosts.iter_mut().find(|(other, _)| other.id == node.id) {
                Some((_, all)) => {
                    *all = per_node.unwrap_or(all.saturating_add(slots)).min(node.capacity.cpus);
                }
                None => hosts.push((node, per_node.unwrap_or(slots).min(node.capacity.cpus))),
            }
        }
    }
    if let Some(wanted) = options.count("-n", "number of processes")? {
        let mut left = wanted;
        for (_, processes) in &mut hosts {
            *processes = left.min(*processes);
            left -= *processes;
        }
        if left > 0 {
            return refuse!(
                "There are not enough slots available in the system to satisfy the {wanted} slots that were requested by the application.\n(Specify the number of slots for each host, as in -H n01:8,n02:8.)"
            );
        }
        hosts.retain(|(_, processes)| *processes > 0);
    }
    start(context, &hosts, benchmark.as_ref())
}
