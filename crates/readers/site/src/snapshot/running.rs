//! What each running job holds of each node, made to agree with what the nodes report and never more than they have.
//!
//! Jobs whose shares are listed come first, then those with only a total, then those of unknown size. What is in use beyond
//! all of them belongs to jobs that the queue doesn't show.

use std::cmp::Reverse;

use switchyard_model::{GpuSet, NamedResources, NodeId, NodeShare, Placement, SharedSort};

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::{Affects, GapKind};
use super::gres;
use super::nodes::{Load, Node, Nodes, Service};
use super::queue::Row;
use super::request::{Amounts, CPUS, GPUS, MEMORY};
use super::values::{self, AMPLE_MIB, narrow};

pub(super) const OVERCOMMITTED: &str =
    "If running jobs hold more resources than their node has, they get only what is left";

pub(super) const UNACCOUNTED: &str =
    "Some nodes have more resources allocated than the listed jobs account for";
/// Memory is printed rounded, so only more than this fraction of a node's memory counts as a mismatch.
const MEMORY_TOLERANCE: u64 = 20;

/// How much is known of one resource of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    PerNode,
    Total,
    Nothing,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Share {
    pub(super) node: usize,
    pub(super) amounts: Amounts,
    slots: GpuSet,
    /// How many of its GPUs are of each model, as far as that is listed.
    by_model: NamedResources,
}

/// What a running job holds.
#[derive(Debug)]
pub(super) struct Allocation<'a> {
    /// The job's row, or `None` for jobs that the queue doesn't show.
    pub(super) row: Option<&'a Row<'a>>,
    pub(super) shares: Vec<Share>,
    detail: [Detail; 3],
}

/// Divides a total as evenly as the caps allow.
fn divided(mut total: u64, caps: &[u64]) -> Vec<u64> {
    let mut parts = vec![0; caps.len()];
    let mut order: Vec<usize> = (0..caps.len()).collect();
    order.shared_sort_by_key(|&place| (caps[place], Reverse(place)));
    for (done, place) in order.into_iter().enumerate() {
        parts[place] = caps[place].min(total / (caps.len() - done) as u64);
        total -= parts[place];
    }
    parts
}

impl<'a> Allocation<'a> {
    pub(super) fn read(row: &'a Row<'a>, nodes: &mut Nodes) -> Result<Allocation<'a>> {
        let record = row.record;
        let mut listed = Vec::new();
        for [list, cpus, memory, gres] in record.shares() {
            let gres =
                values::tres(gres).ok_or_else(|| record.error("expected GPUs like gpu:a100:2(IDX:0-1)"))?;
            let amounts = [values::count(cpus), gres.gpus, values::mebibytes(memory)];
            let amounts = amounts.map(|amount| amount.unwrap_or(0).min(AMPLE_MIB));
            let count = nodes.hosts.expand(list, record)?.len();
            listed.extend(std::iter::repeat_n(
                Share { node: 0, amounts, slots: gres.slots, by_model: gres.by_model },
                count,
            ));
        }
        let hosts = nodes.named(record.get("NodeList"), record)?;
        if listed.len() != hosts.len() {
            listed = vec![Share::default(); hosts.len()];
        }
        let mut shares: Vec<Share> =
            hosts.into_iter().zip(listed).map(|(node, share)| Share { node, ..share }).collect();
        shares.shared_sort_by_key(|share| share.node);
        shares.dedup_by_key(|share| share.node);
        let mut allocation = Allocation { row: Some(row), shares, detail: [Detail::PerNode; 3] };
        for kind in [CPUS, GPUS, MEMORY] {
            allocation.complete(kind, row);
        }
        Ok(allocation)
    }

    fn complete(&mut self, kind: usize, row: &Row<'_>) {
        let (listed, count) = (self.total(kind), self.shares.len());
        let parts = match (row.request.total[kind], row.request.per_node[kind]) {
            // Some releases list cores in place of CPUs.
            (Some(total), _) if kind == CPUS && listed > 0 && total % listed == 0 => {
                self.shares.iter().map(|share| share.amounts[CPUS] * (total / listed)).collect()
            }
            _ if kind != CPUS && listed > 0 => return,
            (_, Some(each)) => vec![each; count],
            (Some(total), _) => {
                self.detail[kind] = if count > 1 && total > 0 { Detail::Total } else { Detail::PerNode };
                divided(total, &vec![u64::MAX; count])
            }
            (None, _) => {
                self.detail[kind] = Detail::Nothing;
                vec![u64::from(kind == CPUS); count]
            }
        };
        self.shares.iter_mut().zip(parts).for_each(|(share, part)| share.amounts[kind] = part);
    }

    fn total(&self, kind: usize) -> u64 {
        self.shares.iter().map(|share| share.amounts[kind]).sum()
    }

    /// Adds all of an idle node.
    pub(super) fn add_node(&mut self, place: usize, node: &Node) {
        let slots = GpuSet::first(narrow(node.capacity()[GPUS]));
        self.shares.push(Share { node: place, amounts: node.capacity(), slots, ..Share::default() });
        self.shares.shared_sort_by_key(|share| share.node);
    }

    fn label(&self) -> &str {
        self.row.map_or("", |row| &row.label)
    }

    pub(super) fn placement(&self) -> Placement {
        let share = |share: &Share| NodeShare {
            node: NodeId(share.node as u32),
            cpus: narrow(share.amounts[CPUS]),
            memory_mib: share.amounts[MEMORY],
            gpus: share.slots,
        };
        Placement(self.shares.iter().map(share).collect())
    }
}

/// The total allocation on each node.
pub(super) fn use_of_nodes(allocations: &[Allocation<'_>], nodes: usize) -> Vec<Amounts> {
    let mut sums = vec![Amounts::default(); nodes];
    for share in allocations.iter().flat_map(|allocation| &allocation.shares) {
        sums[share.node] = std::array::from_fn(|kind| sums[share.node][kind] + share.amounts[kind]);
    }
    sums
}

/// The balance of one resource on one node while it is allocated to jobs.
#[derive(Clone, Copy, Default)]
struct Balance {
    free: u64,
    /// Usage that the node reports but that is not attributed to a job yet.
    unexplained: Option<u64>,
    jobs_left: u64,
}

impl Balance {
    fn take(&mut self, wanted: u64) -> u64 {
        let taken = wanted.min(self.free);
        self.free -= taken;
        self.unexplained = self.unexplained.map(|left| left.saturating_sub(taken));
        taken
    }

    /// The part of `amount` that can be allocated while leaving `least` for each remaining job.
    fn spare(&self, amount: u64, least: u64) -> u64 {
        amount.min(self.free).saturating_sub(least * self.jobs_left.saturating_sub(1))
    }
}

/// Settles all shares, and adds those of jobs that aren't shown. `released` is what jobs held that have just ended.
pub(super) fn settle(
    allocations: &mut Vec<Allocation<'_>>,
    nodes: &mut [Node],
    released: &[Amounts],
    assumptions: &mut Assumptions,
) {
    let asked = use_of_nodes(allocations, nodes.len());
    let mut balances = [CPUS, GPUS, MEMORY].map(|kind| give_out(kind, allocations, nodes, assumptions));
    for (place, node) in nodes.iter_mut().enumerate() {
        let has_jobs = asked[place][CPUS] > 0;
        if has_jobs && node.service == Service::Down {
            node.service = Service::Drained;
            assumptions.about(
                "Nodes that are down or not responding but have running jobs are treated as drained",
                &node.name,
            );
        }
        let by_state = (!has_jobs && node.load == Load::Mixed).then(|| usual_use(node));
        let cpus = balances[CPUS][place].unexplained.or(by_state).unwrap_or(0);
        let cpus = balances[CPUS][place].take(cpus.saturating_sub(released[place][CPUS]));
        if cpus == 0 || node.service == Service::Down {
            let unexplained = |kind: usize| {
                balances[kind][place].unexplained.unwrap_or(0).saturating_sub(released[place][kind])
            };
            // Nothing else can start on a node without free CPUs. An exclusive job holds more than it lists.
            if node.service == Service::Up
                && balances[CPUS][place].free > 0
                && (unexplained(GPUS) > 0 || unexplained(MEMORY) > node.capacity()[MEMORY] / MEMORY_TOLERANCE)
            {
                assumptions.gap(
                    GapKind::Allocation,
                    Affects::Node(&node.name),
                    UNACCOUNTED,
                    "scontrol -a -d show job",
                );
            }
            continue;
        }
        let mut rest = |kind: usize, otherwise| {
            let balance = &mut balances[kind][place];
            balance.take(
                balance.unexplained.map_or(otherwise, |left| left.saturating_sub(released[place][kind])),
            )
        };
        let amounts = [cpus, rest(GPUS, gpus_with(cpus, node)), rest(MEMORY, 0)];
        if by_state.is_some() && node.used[CPUS].or(node.mean_use).is_none() {
            assumptions.about(
                "Nodes that are partly used by jobs of unknown size are treated as half full",
                &node.name,
            );
        }
        let shares = vec![Share { node: place, amounts, ..Share::default() }];
        allocations.push(Allocation { row: None, shares, detail: [Detail::PerNode; 3] });
    }
    assign_slots(allocations, nodes);
}

/// Notes the nodes that report less in use than these jobs hold. They all started well before the files were written.
pub(super) fn check_reported<'a>(
    allocations: impl Iterator<Item = &'a Allocation<'a>>,
    nodes: &[Node],
    assumptions: &mut Assumptions,
) {
    let mut sums = vec![[0; 2]; nodes.len()];
    for allocation in allocations {
        // An estimated share proves nothing.
        for kind in [CPUS, GPUS].into_iter().filter(|&kind| allocation.detail[kind] == Detail::PerNode) {
            allocation.shares.iter().for_each(|share| sums[share.node][kind] += share.amounts[kind]);
        }
    }
    for (node, [cpus, gpus]) in nodes.iter().zip(sums) {
        let cpus = cpus.div_ceil(node.jobs_per_cpu.unwrap_or(1));
        if node.used[CPUS].is_some_and(|used| used < cpus) || node.used[GPUS].is_some_and(|used| used < gpus)
        {
            let sentence = "Some nodes report fewer allocated resources than their running jobs hold, so the lists may be from different times";
            assumptions.gap(GapKind::Allocation, Affects::Node(&node.name), sentence, "");
        }
    }
}

/// The CPUs in use on a node that doesn't report them.
fn usual_use(node: &Node) -> u64 {
    node.mean_use.unwrap_or(node.capacity()[CPUS] / if node.load == Load::Mixed { 2 } else { 1 })
}

fn gpus_with(cpus: u64, node: &Node) -> u64 {
    (node.capacity()[GPUS] * cpus).div_ceil(node.capacity()[CPUS].max(1))
}

fn give_out(
    kind: usize,
    allocations: &mut [Allocation<'_>],
    nodes: &[Node],
    assumptions: &mut Assumptions,
) -> Vec<Balance> {
    let least = u64::from(kind == CPUS);
    let balance = |node: &Node| {
        let full = node.size[CPUS].filter(|_| kind == CPUS && node.load == Load::Full);
        let counted = node.capacity()[kind] < AMPLE_MIB;
        Balance {
            free: node.capacity()[kind],
            unexplained: node.used[kind].or(full).filter(|_| counted),
            jobs_left: 0,
        }
    };
    let mut balances: Vec<Balance> = nodes.iter().map(balance).collect();
    allocations.iter().flat_map(|one| &one.shares).for_each(|share| balances[share.node].jobs_left += 1);
    // The amount that jobs could not get because another job's total was split incorrectly.
    let mut displaced = 0;
    let mut order: Vec<_> = allocations.iter_mut().collect();
    order.shared_sort_by_key(|allocation| allocation.detail[kind]);
    for allocation in order {
        let shares = allocation.shares.iter();
        let per_cpu = allocation.row.and_then(|row| row.request.memory_per_cpu).filter(|_| kind == MEMORY);
        let wanted: Vec<u64> = match allocation.detail[kind] {
            Detail::Total if per_cpu.is_some() => {
                shares.map(|share| share.amounts[CPUS].saturating_mul(per_cpu.unwrap_or(0))).collect()
            }
            Detail::PerNode => shares.map(|share| share.amounts[kind]).collect(),
            Detail::Total => {
                assumptions.about_job(
                    "Each job's per-node allocation is estimated. Use scontrol -d show job for exact values",
                    if kind == CPUS { allocation.label() } else { "" },
                );
                let parts = spread(
                    allocation.total(kind),
                    least,
                    &shares.map(|share| balances[share.node]).collect::<Vec<_>>(),
                );
                displaced += allocation.total(kind).saturating_sub(parts.iter().sum());
                parts
            }
            Detail::Nothing => {
                let likely_none = allocation.row.is_some_and(|row| row.record.has("TellsSomeGpus"));
                let takes_all_memory = allocation.row.is_some_and(|row| row.request.has_zero_memory);
                let part = |share: &Share| {
                    let (balance, node) = (balances[share.node], &nodes[share.node]);
                    let left = usual_use(node).saturating_sub(node.capacity()[kind] - balance.free);
                    let part = match balance.unexplained.or((kind == CPUS).then_some(left)) {
                        Some(left) => left.div_ceil(balance.jobs_left.max(1)),
                        None if kind == GPUS && !likely_none => gpus_with(share.amounts[CPUS], node),
                        None if kind == MEMORY && takes_all_memory && node.allocates_memory => balance.free,
                        None => 0,
                    };
                    part.min(balance.spare(u64::MAX, least))
                };
                let parts: Vec<u64> = shares.map(part).collect();
                if parts.iter().any(|&part| part > least) {
                    assumptions.say(
                        "Running jobs whose CPUs, GPUs or memory aren't listed share the \
                         resources that appear to be in use on their nodes",
                    );
                }
                parts
            }
        };
        let mut cut = false;
        for (share, wanted) in allocation.shares.iter_mut().zip(wanted) {
            let balance = &mut balances[share.node];
            share.amounts[kind] = balance.take(balance.spare(u64::MAX, least).min(wanted).max(least));
            balance.jobs_left -= 1;
            if share.amounts[kind] < wanted {
                cut = true;
                assumptions.gap(
                    GapKind::Allocation,
                    Affects::Node(&nodes[share.node].name),
                    "On some nodes, the running jobs use more resources than the node has",
                    "",
                );
            }
        }
        allocation.shares.retain(|share| share.amounts[CPUS] > 0);
        if cut {
            assumptions.about_job(OVERCOMMITTED, allocation.label());
        }
    }
    for allocation in allocations.iter_mut().filter(|one| one.detail[kind] == Detail::Total) {
        for share in &mut allocation.shares {
            let balance = &mut balances[share.node];
            let more = balance.take(balance.unexplained.unwrap_or(0).min(displaced));
            share.amounts[kind] += more;
            displaced -= more;
        }
    }
    balances
}

/// Splits a job's total among its nodes. The last job on a node gets that node's unattributed usage.
fn spread(total: u64, least: u64, balances: &[Balance]) -> Vec<u64> {
    // Otherwise the job started after the nodes were listed.
    let reported = balances.iter().all(|one| one.unexplained >= Some(least))
        && balances.iter().any(|one| one.unexplained > Some(0));
    let cap = |one: &Balance| {
        one.spare(one.unexplained.filter(|_| reported).unwrap_or(u64::MAX), least).saturating_sub(least)
    };
    let own: Vec<u64> = balances
        .iter()
        .map(|one| {
            if one.jobs_left == 1 && one.unexplained > Some(0) {
                cap(one).min(one.unexplained.unwrap_or(0) - least)
            } else {
                0
            }
        })
        .collect();
    let total = total.saturating_sub(least * balances.len() as u64);
    let first = divided(total, &own);
    let caps: Vec<u64> = balances.iter().zip(&first).map(|(one, first)| cap(one) - first).collect();
    let second = divided(total - first.iter().sum::<u64>(), &caps);
    first.iter().zip(second).map(|(first, second)| least + first + second).collect()
}

/// Jobs keep the GPUs that are listed for them; all others get the lowest that are free.
fn assign_slots(allocations: &mut [Allocation<'_>], nodes: &[Node]) {
    let mut free: Vec<GpuSet> =
        nodes.iter().map(|node| GpuSet::first(narrow(node.capacity()[GPUS]))).collect();
    assign_by_model(allocations, nodes, &mut free);
    for listed in [true, false] {
        for share in allocations.iter_mut().flat_map(|allocation| &mut allocation.shares) {
            let free = &mut free[share.node];
            if !nodes[share.node].by_model.is_empty() {
                continue;
            }
            if listed || share.slots.is_empty() {
                let among = if listed { free.intersection(share.slots) } else { *free };
                share.slots = among.lowest(narrow(share.amounts[GPUS])).unwrap_or_default();
                *free = free.minus(share.slots);
            }
        }
    }
}

/// On nodes with several models, Slurm numbers the GPUs in another order, so jobs get GPUs by model: those that are listed for
/// the job, then those that the node reports as used, then any.
fn assign_by_model(allocations: &mut [Allocation<'_>], nodes: &[Node], free: &mut [GpuSet]) {
    for round in 0..3 {
        for allocation in allocations.iter_mut() {
            let in_total = allocation.row.map(|row| &row.request.by_model);
            let node_count = allocation.shares.len() as u64;
            for share in allocation.shares.iter_mut().filter(|share| !nodes[share.node].by_model.is_empty()) {
                let (node, free) = (&nodes[share.node], &mut free[share.node]);
                if round == 0 {
                    share.slots = GpuSet::default();
                }
                for (model, slots) in gres::slots_by_model(node) {
                    let wanted = match round {
                        0 if share.by_model.is_empty() => {
                            in_total.map_or(0, |all| all.get(model).div_ceil(node_count))
                        }
                        0 => share.by_model.get(model),
                        1 => node.used_by_model.get(model).saturating_sub(slots.minus(*free).len().into()),
                        _ => u64::MAX,
                    };
                    let missing = narrow(share.amounts[GPUS]).saturating_sub(share.slots.len());
                    let among = slots.intersection(*free);
                    let taken = among.lowest(narrow(wanted).min(missing)).unwrap_or(among);
                    (share.slots, *free) = (share.slots.union(taken), free.minus(taken));
                }
            }
        }
    }
}
