//! `all_reduce_perf` and the other programs of nccl-tests: a collective, timed on the fabric as it is now.

use std::fmt::Write as _;

use switchyard_fabric::{Collective, Fabric, MeasureError, Part};
use switchyard_model::{GpuSet, Node, NodeId, NodeShare, Placement, SharedSort};
use switchyard_sim::operations::FaultKind;

use super::context::Context;
use super::options::Options;
use super::table::check_size;
use super::{Complaint, Printed, refuse};

pub(super) const OPTIONS: &str = "-b --minbytes=SIZE, -c --check=0|1, -d --datatype=TYPE, -e --maxbytes=SIZE, -f --stepfactor=FACTOR, -g --ngpus=COUNT, \
    -i --stepbytes=SIZE, -n --iters=COUNT, -o --op=OPERATION, -t --nthreads=COUNT, -w --warmup_iters=COUNT";
pub(super) const PROGRAMS: &str = "all_gather_perf all_reduce_perf alltoall_perf reduce_scatter_perf";

const DEFAULT_BYTES: u64 = 32 << 20;
const DEFAULT_STEP: u64 = 1 << 20;
/// Each data type and its size in bytes.
const TYPES: [(&str, u64); 12] = [
    ("int8", 1),
    ("uint8", 1),
    ("int32", 4),
    ("uint32", 4),
    ("int64", 8),
    ("uint64", 8),
    ("half", 2),
    ("float", 4),
    ("double", 8),
    ("bfloat16", 2),
    ("f8e4m3", 1),
    ("f8e5m2", 1),
];
const OPERATIONS: [&str; 6] = ["sum", "prod", "max", "min", "avg", "mulsum"];
/// Each rank's part of a buffer is rounded down to a multiple of this.
const PART_BYTES: u64 = 16;
const MOST_SIZES: usize = 500;
/// More ranks than this would push the results off the screen.
const RANKS_LISTED: usize = 64;
const HEADER: &str = "\
#
#                                                              out-of-place                       in-place
#       size         count      type   redop    root     time   algbw   busbw #wrong     time   algbw   busbw #wrong
#        (B)    (elements)                               (us)  (GB/s)  (GB/s)            (us)  (GB/s)  (GB/s)
";

/// The collective that a program measures. The name may have a path, as in `./build/all_reduce_perf`.
pub(super) fn collective_of(program: &str) -> Option<Collective> {
    match program.rsplit('/').next()? {
        "all_reduce_perf" => Some(Collective::AllReduce),
        "all_gather_perf" => Some(Collective::AllGather),
        "reduce_scatter_perf" => Some(Collective::ReduceScatter),
        "alltoall_perf" => Some(Collective::AllToAll),
        _ => None,
    }
}

pub(super) fn on_login_host(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let (tool, fabric) = (options.tool, context.fabric(options.tool)?);
    let (node, gpus) = (
        context.world.fleet().nodes().first().map_or("NODE", |node| &node.name),
        fabric.hardware().node.gpus,
    );
    refuse!(
        "The login host has no GPUs. Try: ssh {node} {tool} -g {gpus}\nTo test the network, try: srun -N 2 {tool} -g {gpus}"
    )
}

/// Runs a program with this many processes on each node. Each process uses the next GPUs of its node, `-g` for each of its threads.
pub(super) fn run(context: &Context<'_>, hosts: &[(&Node, u32)], options: &Options<'_>) -> Printed {
    let tool = options.tool;
    let Some(collective) = collective_of(tool) else {
        return crate::misuse!("bash: {tool}: command not found");
    };
    if let Some(word) = options.operands.first() {
        return refuse!("{tool}: unexpected argument {word}\nSupported options: {OPTIONS}");
    }
    let fabric = context.fabric(tool)?;
    let per_thread = options.count("-g", "number of GPUs")?.unwrap_or(1);
    let threads = options.count("-t", "number of threads")?.unwrap_or(1);
    let gpus_each = per_thread.saturating_mul(threads);
    let types = chosen(options, "-d", "float", &TYPES, |(name, _)| name)?;
    let mut operations = chosen(options, "-o", "sum", &OPERATIONS, |name| name)?;
    if !matches!(collective, Collective::AllReduce | Collective::ReduceScatter) {
        operations = vec!["none"];
    }
    let (sizes, sweep) = sizes(options)?;
    let placement = placement(fabric, hosts, gpus_each)?;
    if hosts.iter().any(|(node, _)| context.lasted(FaultKind::DriverHang, Some(node.id)).is_some()) {
        return context.hang();
    }
    let ranks = u64::from(placement.total().gpus);
    if ranks == 1 {
        return refuse!(
            "{tool}: a single GPU has nothing to communicate with. Add -g {}.",
            fabric.hardware().node.gpus.max(2)
        );
    }
    let number = |key, default| options.value(key).map_or(Ok(default), |text| options.number(text));
    let is_checked = number("-c", 1)? > 0;
    let mut out = format!(
        "# nThread {threads} nGpus {per_thread} {sweep} warmup iters: {} iters: {} agg iters: 1 validation: {} graph: 0\n#\n{}{HEADER}",
        number("-w", 1)?,
        number("-n", 20)?,
        u8::from(is_checked),
        devices(fabric, hosts, gpus_each)
    );
    let mut total = 0.0;
    let tests = types.iter().flat_map(|kind| operations.iter().map(move |operation| (kind, operation)));
    for (((kind, element), operation), size) in
        tests.flat_map(|test| sizes.iter().map(move |size| (test, size)))
    {
        // Except in an all-reduce, the buffer is cut into one equal part for each rank.
        let (parts, multiple) =
            if collective == Collective::AllReduce { (1, *element) } else { (ranks, PART_BYTES) };
        let count = size / parts / multiple * multiple / element;
        let bytes = count * element * parts;
        let measured = match fabric.measure(collective, bytes, &placement) {
            Ok(measured) => measured,
            Err(MeasureError::NoPath) => return context.hang(),
            Err(error) => return Err(failure(context, hosts, error)),
        };
        let figures =
            format!("{:>7}  {:6.2}  {:6.2}", microseconds(measured.time_us), measured.algbw, measured.busbw);
        let wrong = if is_checked { "0" } else { "N/A" };
        let wrong_in_place = if collective == Collective::AllToAll { "N/A" } else { wrong };
        let _ = writeln!(
            out,
            "{bytes:12}  {count:12}  {kind:>8}  {operation:>6}      -1  {figures}  {wrong:>5}  {figures}  {wrong_in_place:>5}"
        );
        total += measured.busbw;
        check_size(&out)?;
    }
    let _ = writeln!(
        out,
        "# Out of bounds values : 0 OK\n# Avg bus bandwidth    : {:.3}\n#",
        total / (types.len() * operations.len() * sizes.len()) as f64
    );
    Ok(out)
}

/// The one choice that an option names, or all of them for `all`.
fn chosen<T: Copy>(
    options: &Options<'_>,
    key: &str,
    default: &str,
    choices: &[T],
    name: fn(T) -> &'static str,
) -> Result<Vec<T>, Complaint> {
    let wanted = options.value(key).unwrap_or(default);
    let found: Vec<T> =
        choices.iter().copied().filter(|choice| ["all", name(*choice)].contains(&wanted)).collect();
    if found.is_empty() {
        let names: Vec<_> = choices.iter().copied().map(name).collect();
        return refuse!(
            "{}: invalid value '{wanted}' for {key}. Use {} or all.",
            options.tool,
            names.join(", ")
        );
    }
    Ok(found)
}

/// The sizes to measure, and how the first line describes them.
fn sizes(options: &Options<'_>) -> Result<(Vec<u64>, String), Complaint> {
    let size = |key, default| options.parsed(key, "size", bytes).map(|size| size.unwrap_or(default));
    let (least, most, step) =
        (size("-b", DEFAULT_BYTES)?, size("-e", DEFAULT_BYTES)?, size("-i", DEFAULT_STEP)?);
    if least > most {
        return refuse!("invalid sizes for 'minbytes' and 'maxbytes': {least} > {most}");
    }
    let factor = options.count("-f", "step factor")?.map(u64::from).filter(|factor| *factor > 1);
    let next = |size: &u64| factor.map_or(size.checked_add(step), |factor| size.checked_mul(factor));
    let all = std::iter::successors(Some(least), next).take_while(|size| *size <= most);
    let sizes: Vec<u64> = all.take(MOST_SIZES + 1).collect();
    if sizes.len() > MOST_SIZES {
        return refuse!(
            "{}: this terminal measures at most {MOST_SIZES} sizes. Add -f 2 to double the size each time.",
            options.tool
        );
    }
    let step = factor.map_or_else(|| format!("{step}(bytes)"), |factor| format!("{factor}(factor)"));
    Ok((sizes, format!("minBytes {least} maxBytes {most} step: {step}")))
}

/// Parses a size in bytes. As in nccl-tests, K, M and G are powers of 1,024.
fn bytes(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let shift = match unit.to_ascii_uppercase().trim_end_matches('B').trim_end_matches('I') {
        "" => 0,
        "K" => 10,
        "M" => 20,
        "G" => 30,
        _ => return None,
    };
    let bytes = number.parse::<f64>().ok()? * f64::from(1u32 << shift);
    (1.0..=1e13).contains(&bytes).then_some(bytes as u64)
}

/// The first GPUs of each node.
fn placement(fabric: &Fabric, hosts: &[(&Node, u32)], gpus_each: u32) -> Result<Placement, Complaint> {
    let installed = fabric.hardware().node.gpus;
    let mut shares = Vec::new();
    for (node, processes) in hosts {
        let (name, wanted) = (&node.name, processes.saturating_mul(gpus_each));
        if wanted > installed || node.capacity.gpus == 0 {
            return refuse!(
                "{name}: Test CUDA failure 'invalid device ordinal'\n(The test needs {wanted} GPUs on {name}, which has {}.)",
                installed.min(node.capacity.gpus)
            );
        }
        let gpus = (0..wanted).fold(GpuSet::default(), |all, gpu| all.union(fabric.units_of(node.id, gpu)));
        shares.push(NodeShare { node: node.id, cpus: *processes, memory_mib: 0, gpus });
    }
    shares.shared_sort_by_key(|share| share.node);
    Ok(Placement(shares))
}

fn devices(fabric: &Fabric, hosts: &[(&Node, u32)], gpus_each: u32) -> String {
    let product = &fabric.hardware().gpu.product;
    let mut all =
        hosts.iter().flat_map(|(node, processes)| (0..processes * gpus_each).map(move |gpu| (node, gpu)));
    let mut out = "# Using devices\n".to_owned();
    for (rank, (node, gpu)) in all.by_ref().take(RANKS_LISTED).enumerate() {
        let (pid, name) = (31_000 + gpu / gpus_each, &node.name);
        let _ = writeln!(
            out,
            "#  Rank {rank:2} Group  0 Pid {pid:6} on {name:>10} device {gpu:2} [0x{:02x}] {product}",
            gpu + 1
        );
    }
    match all.count() {
        0 => out,
        more => out + &format!("#  ({more} more ranks are not shown.)\n"),
    }
}

/// Five significant digits at least, as nccl-tests prints a time.
fn microseconds(time: f64) -> String {
    match time {
        10_000.0.. => format!("{time:.0}"),
        100.0.. => format!("{time:.1}"),
        _ => format!("{time:.2}"),
    }
}

/// The error output of a failed collective. CUDA's and NCCL's messages name the node, but not the part.
fn failure(context: &Context<'_>, hosts: &[(&Node, u32)], error: MeasureError) -> Complaint {
    let first = hosts.first().map_or("", |(node, _)| &node.name);
    let MeasureError::Failed(part) = error else {
        return Complaint::new(format!("{first}: Test NCCL failure 'invalid usage'\n({error}.)"));
    };
    let is_used = |node: &NodeId| hosts.iter().any(|(host, _)| host.id == *node);
    let name = part
        .node()
        .filter(is_used)
        .and_then(|node| context.world.fleet().node(node))
        .map_or(first, |node| &node.name);
    let message = match part {
        Part::NvSwitch(..) => "system not yet initialized",
        Part::NvLink(..) => "uncorrectable NVLink error detected during the execution",
        _ => "unspecified launch failure",
    };
    Complaint::new(format!("{name}: Test CUDA failure '{message}'\n(To see why, run: ssh {name} dmesg)"))
}
