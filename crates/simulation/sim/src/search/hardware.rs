//! Puts a run of the search on modeled hardware, with failing parts, node failures, spares and checkpoints.

use rand::RngExt as _;
use switchyard_fabric::{Hardware, Part, Profiles};
use switchyard_model::{FailureCause, NodeId, RecordedFault, Reliability, SimDuration, SimTime, Stream};

use crate::command::Command;
use crate::faults::{Fault, FaultKind};
use crate::scenario::Scenario;
use crate::world::{MOST_NODES_WITH_ALL_HEARTBEATS, World};

/// Moves the scenario to a hardware preset. One in eight is large enough for heartbeats to be skipped.
pub(super) fn scenario(plain: &Scenario, chance: &mut Stream) -> Option<Scenario> {
    let hardware = Hardware::preset(Hardware::PRESETS[chance.random_range(0..Hardware::PRESETS.len())])?;
    let busy = plain.fleet.as_ref()?.classes.iter().map(|class| class.count).sum::<u32>();
    let mut reliability = Reliability {
        spares: chance.random_range(0..3),
        checkpoint: chance.random_bool(0.7).then(|| SimDuration::from_secs(chance.random_range(2..20))),
        checkpoint_write: SimDuration::from_millis(chance.random_range(0..1_000)),
        restart: SimDuration::from_millis(chance.random_range(0..3_000)),
        ..Reliability::default()
    };
    // Recorded failures, unlike random ones, come to an end, so the jobs must finish.
    for _ in 0..chance.random_range(0..6) {
        let start = SimTime::from_secs(chance.random_range(0..90));
        let end = start + SimDuration::from_secs(chance.random_range(0..3) * 20);
        let node = NodeId(chance.random_range(0..busy + reliability.spares));
        reliability.fault_trace.push(RecordedFault::new(node, start, end, FailureCause::Gpu));
    }
    let idle = if chance.random_ratio(1, 8) { MOST_NODES_WITH_ALL_HEARTBEATS as u32 } else { 0 };
    let scenario = plain.clone().with_hardware(hardware, busy + idle + reliability.spares).ok()?;
    let scenario = Scenario { nic_failover: plain.seed.is_multiple_of(2), ..scenario };
    Some(Scenario { profiles: Profiles::mixed(), ..scenario }.with_reliability(reliability))
}

/// The fault of a part, or the repair of one. It may be one that the world refuses.
pub(super) fn draw(world: &World, chance: &mut Stream) -> Option<Command> {
    let mut below = |count: usize| chance.random_range(0..count.max(1) as u32);
    let active = world.all_faults().active();
    if below(3) == 0 {
        return Some(Command::Repair(active.get(below(active.len()) as usize)?.fault.clone()));
    }
    // The jobs run on the first few nodes.
    let (node, number) = (NodeId(below(world.agents().len().min(6))), below(4));
    let parts = [
        Part::Gpu(node, number),
        Part::NvSwitch(node, number),
        Part::NvLink(node, number),
        Part::Nic(node, number),
        Part::Leaf(number),
        Part::Spine(number),
    ];
    let part = parts[below(parts.len()) as usize];
    let kinds = FaultKind::for_part(part);
    Some(Command::Inject(Fault::on_part(kinds[below(kinds.len()) as usize], part)))
}
