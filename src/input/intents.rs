//! The page's one queue of intents. Each becomes a command, which its owner carries out before the next one is read.

use std::collections::VecDeque;

use bevy::prelude::*;
use switchyard_controls::page_command::PageCommand;

use super::reactions;
use crate::app::AppSystems;
use crate::driver;
use crate::navigation::{self, dispatch};
use crate::state::messages::IntentMessage;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, apply_intents.in_set(AppSystems::ApplyIntents));
}

/// Labs, slides and scripts see what the visitor has done before the world advances, and may send intents of their own.
fn apply_intents(world: &mut World) {
    driver::start_requested_run(world);
    navigation::follow_run(world);
    empty_queue(world);
    dispatch::take_lessons_turn(world);
    empty_queue(world);
}

fn empty_queue(world: &mut World) {
    let mut queue = VecDeque::from(take_sent(world));
    while let Some(command) = queue.pop_front() {
        reactions::notify(world, &command);
        dispatch::run(world, command);
        // What a command leads to, such as a terminal line's actions, comes before the commands that are still waiting.
        take_sent(world).into_iter().rev().for_each(|next| queue.push_front(next));
    }
}

fn take_sent(world: &mut World) -> Vec<PageCommand> {
    let mut messages = world.resource_mut::<Messages<IntentMessage>>();
    messages.drain().map(|IntentMessage(intent)| intent.into()).collect()
}
