//! Gives states to the nodes of a table like `sinfo -s`, which only counts the nodes or CPUs that are allocated, idle and out of
//! service.

use std::collections::BTreeSet;

use switchyard_model::SharedSort;

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::nodes::{Load, Nodes, Service};
use super::record::Record;
use super::values;

const ALLOCATED: usize = 0;
const IDLE: usize = 1;
const OTHER: usize = 2;

/// Nodes that run a job of `in_use` count as allocated. The remaining counts go to the other nodes in order.
pub(super) fn apply(
    input: &Input,
    in_use: &[&Record],
    nodes: &mut Nodes,
    assumptions: &mut Assumptions,
) -> Result<()> {
    let mut rows = Vec::new();
    for record in input.all(Kind::Node).iter().filter(|record| !record.has("State")) {
        let list = record.get(record.first(&["NodeName", "NodeHostName"]));
        if record.has("NodeCounts") {
            rows.push((nodes.named(list, record)?, record));
        } else if let Some(allocated) = record.count("CPUAllocSum")? {
            let is_full = Some(allocated) == record.count("CPUTotSum")?;
            for index in nodes.named(list, record)?.into_iter().filter(|_| allocated > 0) {
                if nodes.all[index].load == Load::Unknown {
                    nodes.all[index].load = if is_full { Load::Full } else { Load::Mixed };
                }
            }
            if record.count("CPUOtherSum")? > Some(0) {
                name_ambiguity(record, assumptions);
            }
        }
    }
    let mut busy = BTreeSet::new();
    for record in in_use.iter().filter(|_| !rows.is_empty()) {
        busy.extend(nodes.named(record.get("NodeList"), record)?);
    }
    // A small partition says more about its nodes than a large one that contains it.
    rows.shared_sort_by_key(|(members, _)| members.len());
    for (members, record) in rows {
        let mut counts = record.get("NodeCounts").split('/').map(values::count);
        let (Some(Some(allocated)), Some(Some(idle))) = (counts.next(), counts.next()) else {
            return Err(record.wrong("NodeCounts", "node counts like 2/0/1/3"));
        };
        let mut left =
            [allocated, idle, (members.len() as u64).saturating_sub(allocated.saturating_add(idle))];
        let mut unknown = Vec::new();
        for index in members {
            let class = match &nodes.all[index] {
                node if node.service != Service::Up => OTHER,
                node if busy.contains(&index) || matches!(node.load, Load::Full | Load::Mixed) => ALLOCATED,
                node if node.load == Load::Idle => IDLE,
                _ => {
                    unknown.push(index);
                    continue;
                }
            };
            left[class] = left[class].saturating_sub(1);
        }
        if !unknown.is_empty() && left[OTHER] > 0 && left[OTHER] < unknown.len() as u64 {
            name_ambiguity(record, assumptions);
        }
        for index in unknown {
            let class = left.iter().position(|count| *count > 0).unwrap_or(OTHER);
            left[class] = left[class].saturating_sub(1);
            let node = &mut nodes.all[index];
            match class {
                ALLOCATED => node.load = Load::Full,
                IDLE => node.load = Load::Idle,
                _ => (node.service, node.reason) = (Service::Drained, "out of service".into()),
            }
        }
    }
    Ok(())
}

fn name_ambiguity(record: &Record, assumptions: &mut Assumptions) {
    let partition = Some(record.get("Partitions")).filter(|name| !name.is_empty());
    assumptions.missing(
        partition.map_or(Affects::All, Affects::Partition),
        "The sinfo table doesn't say which nodes are out of service",
        "scontrol show node",
    );
}
