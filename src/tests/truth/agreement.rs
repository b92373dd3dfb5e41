//! Checks that the parts of the page agree with each other: on the run that they compare with, and on each node's state.

use switchyard_actions::quorum::are_connected;
use switchyard_controls::intent::Intent;
use switchyard_fabric::Part;
use switchyard_model::{NodeId, SimDuration};
use switchyard_sim::faults::{Fault, FaultKind};
use switchyard_sim::{Command, Endpoint};
use switchyard_view::captions::Topic;
use switchyard_view::scene_state::{Health, SceneState};

use super::Visit;
use super::oracle::Oracle;
use super::reading::count;

/// The picture shows a fault at once, but the terminal only knows what the leader has learned from heartbeats.
const DETECTION: SimDuration = SimDuration::from_secs(90);

pub(super) fn comparisons(oracle: &Oracle<'_>) -> Result<(), String> {
    let Some(in_charts) = oracle.page.metrics.pending.baseline.as_deref().map(count) else { return Ok(()) };
    let (in_charts_name, view) = (&oracle.page.metrics.other, oracle.page.baseline.as_ref().unwrap());
    let is_named = oracle.caption.title.to_lowercase().contains(&view.label.to_lowercase());
    if *in_charts_name != view.label || oracle.caption.topic == Topic::Compared && !is_named {
        return Err(format!("only the charts compare with the run {in_charts_name}"));
    }
    let in_details =
        oracle.page.baseline.as_ref().unwrap().courses()[1].curve.last().unwrap().pending as usize;
    if in_details != in_charts {
        return Err(format!("the other run has {in_charts} jobs in the charts, and {in_details} in Details"));
    }
    Ok(())
}

pub(super) fn nodes(oracle: &Oracle<'_>, picture: &SceneState) -> Result<(), String> {
    let world = oracle.world;
    let timeouts =
        SimDuration::from_micros(world.timing().suspect_micros) + world.timing().election_timeout_max();
    let detection = DETECTION.max(timeouts);
    // In the hall, nodes fail and return by themselves at any moment.
    let reaches_terminal = |leader| are_connected(world, Endpoint::Login, Endpoint::Replica(leader));
    let is_settled = oracle.leader().is_some_and(reaches_terminal)
        && world.reliability().is_none_or(|settings| settings.failure_rate <= 0.0)
        && world.now().since(world.interventions().last().map_or(world.began(), |last| last.at)) >= detection;
    if !is_settled {
        return Ok(());
    }
    let listing = switchyard_terminal::answer(world, "sinfo -N -h -o %N=%t").text;
    for node in picture.racks.iter().flat_map(|rack| &rack.nodes) {
        let name = &*world.fleet().nodes()[node.id.index()].name;
        let state = listing.lines().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
        let state = state.ok_or_else(|| format!("sinfo doesn't list {name}: {listing}"))?;
        let looks_usable = node.health == Health::Up && node.slots.iter().any(|slot| slot.fault.is_none());
        if looks_usable != matches!(state, "idle" | "mix" | "alloc")
            || state == "idle" && node.runs().count() > 0
        {
            return Err(format!("sinfo says that {name} is {state}, but the picture has {node:?}"));
        }
    }
    Ok(())
}

#[test]
fn after_two_actions_the_whole_page_compares_with_one_run() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for secs in [1_200.0, 1_900.0] {
        visit.press(Intent::ToggleBackfill);
        visit.go_to(secs);
        visit.wait(8);
    }
    assert_eq!(visit.metrics().other, "without the changes");
}

#[test]
fn a_node_without_usable_gpus_is_out_of_service_until_it_is_repaired() {
    let mut visit = Visit::open("v=1&scene=cluster");
    let fault = Fault::on_part(FaultKind::NvSwitchFailed, Part::NvSwitch(NodeId(14), 1));
    for intent in [Intent::Do(Command::Inject(fault)), Intent::RepairAll] {
        visit.press(intent);
        visit.go_to(visit.secs() + 120.0);
        visit.wait(2);
    }
}
