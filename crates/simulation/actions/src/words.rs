//! Formats names, numbers and times, so that every part of the page writes them the same way.

use switchyard_fabric::Part;
pub use switchyard_format::{capital as capitalised, grouped, ordinal, percent, span, unit, units_of};
use switchyard_model::{Fleet, GpuFault, Names, NodeId, RackId, Resources, Shape, SimDuration, SimTime};
use switchyard_sim::{Endpoint, World};

use crate::thing::Thing;

/// `1 node` or `1,024 nodes`. The page always groups digits.
pub fn counted(n: u64, noun: &str) -> String {
    switchyard_format::count(n, noun)
}

/// `a, b and c`, or `none`. The page has room for five names.
pub fn listed(names: &[String]) -> String {
    if names.is_empty() {
        "none".to_owned()
    } else {
        switchyard_format::listed_up_to(5, names.to_vec(), "and")
    }
}

/// A count with its verb: `1 job is`, `3 jobs are`.
pub fn counted_are(n: u64, noun: &str) -> String {
    format!("{} {}", counted(n, noun), if n == 1 { "is" } else { "are" })
}

/// Formats a Raft term, with an explanation for the first three: `term 2 (second election)`.
pub fn term_name(term: u64) -> String {
    match (1..).zip(["first", "second", "third"]).find(|(number, _)| *number == term) {
        Some((_, which)) => format!("term {term} ({which} election)"),
        None => format!("term {term}"),
    }
}

/// Whether a node's tray shows GPUs. One without any shows its CPUs.
pub fn shows_gpus(fleet: &Fleet, node: NodeId) -> bool {
    fleet.node(node).map_or_else(|| fleet.has_gpus(), |node| node.capacity.gpus > 0)
}

/// The unit shown for a node: "GPU" or "CPU".
pub fn unit_on(fleet: &Fleet, node: NodeId) -> &'static str {
    if shows_gpus(fleet, node) { "GPU" } else { "CPU" }
}

/// The number of GPUs or CPUs in `resources`, whichever the node shows.
pub fn units_on(fleet: &Fleet, node: NodeId, resources: &Resources) -> u32 {
    if shows_gpus(fleet, node) { resources.gpus } else { resources.cpus }
}

/// The time of day, `HH:MM:SS`.
pub fn clock(at: SimTime) -> String {
    let secs = at.as_micros() / 1_000_000;
    format!("{:02}:{:02}:{:02}", secs / 3_600 % 24, secs / 60 % 60, secs % 60)
}

/// Formats the time of day, adding the day if it differs from that of `now`.
pub fn moment(at: SimTime, now: SimTime) -> String {
    if day(at) == day(now) { clock(at) } else { format!("day {}, {}", day(at), clock(at)) }
}

/// Like `moment`, without the seconds.
pub fn minute(at: SimTime, now: SimTime) -> String {
    let mut words = moment(at, now);
    words.truncate(words.len() - ":SS".len());
    words
}

/// Formats a deadline as a time of day, rounded up to the minute.
pub fn deadline(at: SimTime, now: SimTime) -> String {
    minute(at + SimDuration::from_micros(59_999_999), now)
}

/// When a pending job starts. A real cluster's time is written as in its forecast, and a simulated one is rounded up.
pub fn start_time(names: &Names, at: SimTime, now: SimTime) -> String {
    names.clock.map_or_else(|| deadline(at, now), |clock| clock.short(at, now))
}

/// The time of day with milliseconds, `HH:MM:SS.mmm`.
pub fn clock_millis(at: SimTime) -> String {
    format!("{}.{:03}", clock(at), at.as_micros() / 1_000 % 1_000)
}

/// The day, counted from 1.
pub fn day(at: SimTime) -> u64 {
    at.as_micros() / 86_400_000_000 + 1
}

/// How long ago something was, or how long it is until then: `in 55 min`, `3 s ago`.
pub fn relative(now: SimTime, at: SimTime) -> String {
    if at > now { format!("in {}", span(at.since(now))) } else { format!("{} ago", span(now.since(at))) }
}

/// A node's host name.
pub fn node_name(fleet: &Fleet, node: NodeId) -> String {
    fleet.node(node).map_or_else(|| format!("node {node}"), |node| node.name.to_string())
}

/// A GPU by its index, which starts at 0 as in `nvidia-smi`: `GPU 5 on n04`.
pub fn gpu_name(fleet: &Fleet, node: NodeId, gpu: u32) -> String {
    format!("GPU {gpu} on {}", node_name(fleet, node))
}

/// A short name for a GPU fault.
pub const fn fault_name(fault: GpuFault) -> &'static str {
    match fault {
        GpuFault::MemoryError => "memory error",
        GpuFault::OffBus => "fell off the bus",
        GpuFault::Unavailable => "unavailable",
    }
}

/// A rack's name: `R1` is the first.
pub fn rack_name(rack: RackId) -> String {
    format!("R{}", u64::from(rack.0) + 1)
}

/// Several nodes, in short: `n05`, `n05 and n07`, `n05 to n08`, `n05, n07 and 6 more`.
pub fn node_names(fleet: &Fleet, nodes: &[NodeId]) -> String {
    let consecutive = nodes.windows(2).all(|pair| matches!(pair, [a, b] if a.0.checked_add(1) == Some(b.0)));
    let name = |node: &NodeId| node_name(fleet, *node);
    match nodes {
        [] => "no nodes".to_owned(),
        [one] => name(one),
        [first, .., last] if consecutive && nodes.len() > 2 => format!("{} to {}", name(first), name(last)),
        [first, second] => format!("{} and {}", name(first), name(second)),
        [first, second, third] => format!("{}, {} and {}", name(first), name(second), name(third)),
        [first, second, ..] => format!("{}, {} and {} more", name(first), name(second), nodes.len() - 2),
    }
}

/// The display name of a network endpoint.
pub fn endpoint_name(fleet: &Fleet, endpoint: Endpoint) -> String {
    match endpoint {
        Endpoint::Replica(replica) => replica.letter().to_string(),
        Endpoint::Node(node) => node_name(fleet, node),
        Endpoint::Login => "the login host".to_owned(),
    }
}

/// A side of a partition, in short: `A, B and rack R1`.
pub fn side_name<'a>(fleet: &Fleet, side: impl IntoIterator<Item = &'a Endpoint>) -> String {
    let (mut names, mut nodes) = (Vec::new(), Vec::new());
    let mut login = false;
    for endpoint in side {
        match endpoint {
            Endpoint::Replica(replica) => names.push(replica.letter().to_string()),
            Endpoint::Node(node) => nodes.push(*node),
            Endpoint::Login => login = true,
        }
    }
    for rack in fleet.racks() {
        if rack.nodes.iter().all(|node| nodes.contains(node)) {
            nodes.retain(|node| !rack.nodes.contains(node));
            names.push(format!("rack {}", rack_name(rack.id)));
        }
    }
    if !nodes.is_empty() {
        names.push(node_names(fleet, &nodes));
    }
    if login {
        names.push("the login host".to_owned());
    }
    listed(&names)
}

/// What a job asks for: `4 nodes × 8 GPUs`, `25 CPUs`, `3 tasks × 2 CPUs`.
pub fn shape(shape: &Shape) -> String {
    let (parts, each) = shape.parts();
    let amount = amount(each);
    match shape {
        Shape::Nodes { .. } => format!("{} × {amount}", counted(parts.into(), "node")),
        Shape::Tasks { per_task, .. } if *per_task == Resources::cpus(1) => counted(parts.into(), "CPU"),
        Shape::Tasks { .. } if parts == 1 => amount,
        Shape::Tasks { .. } => format!("{} × {amount}", counted(parts.into(), "task")),
    }
}

/// What a job asks for, in a narrow column: `4 × 8`, `25`.
pub fn shape_short(shape: &Shape) -> String {
    let (parts, each) = shape.parts();
    let amount = if each.gpus > 0 { each.gpus } else { each.cpus };
    match shape {
        Shape::Tasks { .. } if amount == 1 => grouped(parts.into()),
        _ => format!("{} × {}", grouped(parts.into()), grouped(amount.into())),
    }
}

fn amount(each: &Resources) -> String {
    if each.gpus > 0 { counted(each.gpus.into(), "GPU") } else { counted(each.cpus.into(), "CPU") }
}

/// An object's name, for use in a sentence.
pub fn thing_name(world: &World, thing: Thing) -> String {
    let fleet = world.fleet();
    match thing {
        Thing::Node(node) => format!("Node {}", node_name(fleet, node)),
        Thing::Slot(node, slot) => {
            format!("{} {slot} on {}", unit_on(fleet, node), node_name(fleet, node))
        }
        Thing::Replica(replica) => format!("Replica {}", replica.letter()),
        Thing::Job(job) if world.is_model_replica(job) => format!("Model replica {}", world.job_name(job)),
        Thing::Job(job) => world.names().job_title(job),
        Thing::Rack(rack) => format!("Rack {}", rack_name(rack)),
        // With a hardware preset, "leaf" and "spine" are the switches of the compute network.
        Thing::Leaf(rack) if world.fabric().is_some() => format!("Top-of-rack switch in {}", rack_name(rack)),
        Thing::Spine(number) if world.fabric().is_some() => {
            format!("Management switch {}", u32::from(number) + 1)
        }
        Thing::Part(part) => capitalised(&crate::fault_display::part_name(fleet, part)),
        Thing::Mig(node, unit) => {
            let device = world.fabric().and_then(|fabric| fabric.device(node, unit.into()));
            let name =
                device.and_then(|device| Some(format!("{} in GPU {}", device.mig?.profile, device.gpu)));
            format!("MIG {} on {}", name.unwrap_or_else(|| "instance".to_owned()), node_name(fleet, node))
        }
        Thing::Leaf(rack) => format!("Leaf switch in rack {}", rack_name(rack)),
        Thing::Spine(number) => format!("Spine switch {}", u32::from(number) + 1),
        Thing::Wire(wire) => crate::wires::wire_name(world, wire),
        Thing::Signal => "Scheduler".to_owned(),
        Thing::Storage => "Storage".to_owned(),
        Thing::Accounting => "Accounting".to_owned(),
    }
}

/// A name without English words, such as `B` for replica B.
pub fn thing_id(world: &World, thing: Thing) -> Option<String> {
    let fleet = world.fleet();
    Some(match thing {
        Thing::Node(node) => node_name(fleet, node),
        Thing::Slot(node, slot) => format!("{} {slot} {}", unit_on(fleet, node), node_name(fleet, node)),
        Thing::Mig(node, _) => format!("MIG {}", node_name(fleet, node)),
        Thing::Replica(replica) => replica.letter().to_string(),
        Thing::Job(job) => world.job_name(job),
        Thing::Rack(rack) | Thing::Leaf(rack) => rack_name(rack),
        Thing::Spine(number) => (u32::from(number) + 1).to_string(),
        Thing::Part(Part::Gpu(node, gpu) | Part::NvLink(node, gpu)) => {
            format!("GPU {gpu} {}", node_name(fleet, node))
        }
        Thing::Part(Part::Nic(node, nic)) => format!("NIC {nic} {}", node_name(fleet, node)),
        Thing::Part(Part::NvSwitch(_, chip)) => format!("NVSwitch {chip}"),
        Thing::Part(Part::Leaf(leaf)) => leaf.to_string(),
        Thing::Part(Part::Spine(spine)) => spine.to_string(),
        Thing::Signal | Thing::Storage | Thing::Accounting | Thing::Wire(_) => return None,
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{FleetSpec, ReplicaId};

    use super::*;

    #[test]
    fn numbers_have_separators_and_units() {
        assert_eq!([0, 999, 1_000, 1_234_567].map(grouped), ["0", "999", "1,000", "1,234,567"]);
        assert_eq!(percent(236, 256), "92.2%");
        assert_eq!(percent(0, 0), "0%");
    }

    #[test]
    fn nouns_and_verbs_agree_with_their_count() {
        assert_eq!([1, 0].map(|n| counted(n, "entry")), ["1 entry", "0 entries"]);
        let plurals = ["GPU", "key", "switch", "pass"].map(|noun| counted(2, noun));
        assert_eq!(plurals, ["2 GPUs", "2 keys", "2 switches", "2 passes"]);
        assert_eq!([1, 2].map(|n| counted_are(n, "job")), ["1 job is", "2 jobs are"]);
    }

    #[test]
    fn times_of_day_count_days_from_one() {
        let at = SimTime::from_micros((86_400 + 49_200) * 1_000_000 + 120_999);
        assert_eq!((clock(at), day(at)), ("13:40:00".to_owned(), 2));
        assert_eq!(moment(at, at), "13:40:00");
        assert_eq!(moment(at, SimTime::ZERO), "day 2, 13:40:00");
        assert_eq!(clock_millis(at), "13:40:00.120");
        assert_eq!(span(SimDuration::from_millis(12_999)), "12 s");
        assert_eq!(span(SimDuration::from_millis(12)), "12 ms");
    }

    #[test]
    fn job_shapes_and_partition_sides_are_readable() {
        let per_node = Resources { cpus: 64, gpus: 8, memory_mib: 0 };
        let whole = Shape::Nodes { nodes: 4, per_node };
        assert_eq!((shape(&whole), shape_short(&whole)), ("4 nodes × 8 GPUs".into(), "4 × 8".into()));
        let tasks = Shape::Tasks { tasks: 25, per_task: Resources::cpus(1) };
        assert_eq!((shape(&tasks), shape_short(&tasks)), ("25 CPUs".into(), "25".into()));

        let fleet = FleetSpec::yard().build().unwrap();
        let node = |id| Endpoint::Node(NodeId(id));
        let side = [Endpoint::Replica(ReplicaId(0)), node(0), node(1), node(2), node(3), node(7)];
        assert_eq!(side_name(&fleet, &side), "A, rack R1 and n08");
        assert_eq!(gpu_name(&fleet, NodeId(3), 0), "GPU 0 on n04");
        assert_eq!(node_names(&fleet, &[4, 5, 6].map(NodeId)), "n05 to n07");
        assert_eq!(node_names(&fleet, &[4, 6, 9, 11].map(NodeId)), "n05, n07 and 2 more");
    }

    #[test]
    fn positions_are_formatted_as_ordinals() {
        let said = [1, 2, 3, 4, 11, 12, 13, 21, 112].map(ordinal);
        assert_eq!(said, ["1st", "2nd", "3rd", "4th", "11th", "12th", "13th", "21st", "112th"]);
    }
}
