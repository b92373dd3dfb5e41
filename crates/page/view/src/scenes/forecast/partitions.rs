//! Says which racks belong to each Slurm partition, and how many of its nodes are idle in the snapshot.

use switchyard_actions::thing::RACKS_IN_FIRST_ROW;
use switchyard_format::count;
use switchyard_model::{NodeId, RackId};
use switchyard_sim::World;

#[derive(Debug, PartialEq, Eq)]
pub struct PartitionSpan {
    /// Its first and last rack.
    pub racks: [RackId; 2],
    /// A label, and a shorter one.
    pub labels: [String; 2],
}

impl PartitionSpan {
    /// The partitions that consist of adjacent, whole racks in a small cluster. Of two that overlap, the first is kept.
    /// Once the scene plays, the labels leave out the idle nodes, whose number changes too fast to read.
    pub(super) fn all(world: &World, is_at_snapshot: bool) -> Vec<PartitionSpan> {
        let (racks, mut spans) = (world.fleet().racks(), Vec::<PartitionSpan>::new());
        if racks.len() > RACKS_IN_FIRST_ROW {
            return spans;
        }
        let is_idle = |node: &&NodeId| {
            world.agents().get(node.index()).is_some_and(switchyard_sim::Agent::is_up)
                && world
                    .cluster_state()
                    .node(**node)
                    .is_some_and(|record| record.is_idle() && !record.drained)
        };
        for partition in &world.site().partitions {
            let Some(nodes) = &partition.nodes else { continue };
            let is_inside =
                |rack: &&switchyard_model::Rack| rack.nodes.iter().all(|node| nodes.contains(node));
            let own: Vec<_> =
                racks.iter().skip_while(|rack| !is_inside(rack)).take_while(is_inside).collect();
            let Some((first, last)) = own.first().zip(own.last()) else { continue };
            let overlaps = spans.iter().any(|span| span.racks[0] <= last.id && first.id <= span.racks[1]);
            if !overlaps && own.iter().map(|rack| rack.nodes.len()).sum::<usize>() == nodes.len() {
                let idle = match nodes.iter().filter(is_idle).count() {
                    0 => "no idle nodes".to_owned(),
                    idle => count(idle as u64, "idle node"),
                };
                let name = &partition.name;
                let labels = if is_at_snapshot {
                    [format!("Partition {name} has {idle}"), format!("{name}: {idle}")]
                } else {
                    [format!("Partition {name}"), name.to_string()]
                };
                spans.push(PartitionSpan { racks: [first.id, last.id], labels });
            }
        }
        spans
    }
}
