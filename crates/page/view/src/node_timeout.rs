//! The choice of how long the control plane waits for a silent node, which is the length of a node's lease.

use switchyard_actions::words::span;
use switchyard_controls::intent::Intent;
use switchyard_model::SimDuration;
use switchyard_sim::{Intervention, World};

use crate::scenes::Choice;

const SECS: [u64; 3] = [30, 60, 300];
const ABOUT: &str = "A short timeout frees a dead node's GPUs sooner, but kills jobs that would have survived a brief \
    partition. Changing it replays the run with the same actions.";

/// Returns `None` if the cluster's nodes report too rarely for another timeout.
pub fn choice(world: &World) -> Option<Choice> {
    let timing = world.timing();
    let lengths = SECS.map(SimDuration::from_secs).into_iter();
    let possible = lengths.filter(|length| length.as_micros() >= timing.suspect_micros).collect();
    let option =
        |length: SimDuration| (span(length), Intent::SetNodeTimeout { secs: length.as_micros() / 1_000_000 });
    Some(Choice::new("Node timeout", ABOUT, possible, timing.lease(), &option))
        .filter(|choice| choice.options.len() > 1)
}

/// Says what a change of the timeout gains, and what it costs.
pub fn trade_off(old: SimDuration, new: SimDuration) -> &'static str {
    if new < old {
        "A shorter timeout frees stuck GPUs sooner, but even a brief partition can kill jobs."
    } else {
        "A longer timeout lets jobs survive a brief partition, but GPUs stay stuck longer."
    }
}

/// Whether the action silences a node, so that the leader has to wait for the timeout.
pub(crate) fn applies_to(world: &World, action: &Intervention) -> bool {
    action.command.silenced(world).iter().any(|host| host.node().is_some())
}
