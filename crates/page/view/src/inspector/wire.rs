//! The inspector's view of a wire: what cutting it would do, or what is cut off behind it.

use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Network, Wire, cut_choices, taps_name};
use switchyard_controls::intent::Intent;
use switchyard_sim::World;

use super::{Act, InspectorView, Tone, act};

pub(super) fn view(world: &World, wire: Wire) -> Option<InspectorView> {
    let mut view = wire.exists(world).then(|| InspectorView::new(world, Thing::Wire(wire)))?;
    let network = Network::of(world);
    let apart = taps_name(world, network.cut_off_by(wire));
    view.headline = match wire {
        _ if world.has_hidden_faults() => "This wire carries the cluster's messages.".to_owned(),
        _ if network.is_cut(wire) => {
            view.chip("cut", Tone::Bad, Some(Mark::Cut));
            "This wire is cut.".to_owned()
        }
        Wire::Link(one, other) => {
            format!("A cut here separates only {} and {}.", one.letter(), other.letter())
        }
        _ => format!("A cut here isolates {apart}."),
    };
    view.detail = "Click any wire to cut or repair it, or press ; to select the next one.".to_owned();
    view.acts = acts(world, wire);
    Some(view)
}

/// The ways to cut a wire, or its repair.
pub(crate) fn acts(world: &World, wire: Wire) -> Vec<Act> {
    if Network::of(world).is_cut(wire) {
        return vec![act(Intent::Restart(Thing::Wire(wire)), "Repair")];
    }
    let (cut, one_way) = cut_choices(world, wire);
    let one_way = one_way.into_iter().map(|(label, command)| act(Intent::Do(command), &label));
    [act(Intent::Kill(Thing::Wire(wire)), &cut)].into_iter().chain(one_way).collect()
}
