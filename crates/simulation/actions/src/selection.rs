//! The selection and camera targets. Each object is validated, because host pages can send intents too.

use switchyard_sim::{JobState, World};

use crate::intent_error::IntentError;
use crate::resolve::{has_power, known};
use crate::thing::Thing;
use crate::words::thing_name;

/// The most recently selected object, which is the target of single-object intents.
pub fn last(selection: &[Thing]) -> Result<Thing, IntentError> {
    selection.last().copied().ok_or(IntentError::NothingSelected)
}

/// A selection of just `thing`.
pub fn only(world: &World, thing: Option<Thing>) -> Result<Vec<Thing>, IntentError> {
    thing.into_iter().map(|thing| known(world, thing)).collect()
}

/// The selection with `thing`, or without it if it was selected.
pub fn toggled(world: &World, selection: &[Thing], thing: Thing) -> Result<Vec<Thing>, IntentError> {
    let mut others: Vec<Thing> = selection.iter().copied().filter(|other| *other != thing).collect();
    if others.len() == selection.len() {
        others.push(known(world, thing)?);
    }
    Ok(others)
}

/// The nodes that have no power.
pub fn nodes_down(world: &World) -> impl Iterator<Item = Thing> {
    world.fleet().nodes().iter().map(|node| Thing::Node(node.id)).filter(|node| !has_power(world, *node))
}

/// The first node after the `selected` one that is down, starting over at the end.
pub fn next_down(world: &World, selected: Option<Thing>) -> Option<Thing> {
    let after = selected.and_then(Thing::node);
    nodes_down(world).find(|node| node.node() > after).or_else(|| nodes_down(world).next())
}

/// Checks that `thing` is in the scene. Jobs that have ended are not.
pub fn visible(world: &World, thing: Thing) -> Result<Thing, IntentError> {
    let state = |job| world.cluster_state().job(job).map(|record| record.state);
    match known(world, thing)? {
        Thing::Job(job) if !matches!(state(job), Some(JobState::Pending | JobState::Running)) => {
            Err(IntentError::StandsNowhere { thing: thing_name(world, thing) })
        }
        thing => Ok(thing),
    }
}
