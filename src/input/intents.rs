//! The page's one queue of intents. Each becomes a command, which its owner carries out before the next one is read.

use std::collections::VecDeque;

use bevy::prelude::*;
use switchyard_controls::intent::Intent;
use switchyard_controls::page_command::{FeatureCommand, PageCommand, PlaybackCommand, admit};
use switchyard_controls::scenes::Response;

use super::reactions;
use crate::app::AppSystems;
use crate::driver::{self, Notice, Simulation};
use crate::features;
use crate::navigation::{self, Page};

/// A user's intent, from a key, a panel, the scene or the host page.
#[derive(Message, Clone, Debug, PartialEq)]
pub(crate) struct IntentMessage(pub(crate) Intent);

#[derive(Resource, Default)]
struct Queue(VecDeque<PageCommand>);

pub(super) fn plugin(app: &mut App) {
    app.add_message::<IntentMessage>().insert_resource(Queue::default());
    app.add_systems(
        Update,
        (
            (|world: &mut World| run_queue(world, true)).in_set(AppSystems::ApplyInput),
            (|world: &mut World| run_queue(world, false)).in_set(AppSystems::ApplyIntents),
        ),
    );
}

/// Lessons, slides and scripts act in their own stage. Before it, whatever follows a command for one of them has to wait.
fn run_queue(world: &mut World, is_before_lessons: bool) {
    driver::start_requested_run(world);
    navigation::follow_run(world);
    let mut awaits_lesson = false;
    let sent = take_sent(world);
    world.resource_mut::<Queue>().0.extend(sent);
    loop {
        let queue = &mut world.resource_mut::<Queue>().into_inner().0;
        let is_due = |next: &mut PageCommand| !awaits_lesson || matches!(next, PageCommand::Feature(_));
        let Some(command) = queue.pop_front_if(is_due) else { return };
        reactions::notify(world, &command);
        awaits_lesson |= run(world, command) && is_before_lessons;
        // What a command leads to, such as a terminal line's actions, comes before the commands that are still waiting.
        for next in take_sent(world).into_iter().rev() {
            world.resource_mut::<Queue>().0.push_front(next);
        }
    }
}

fn take_sent(world: &mut World) -> Vec<PageCommand> {
    let mut messages = world.resource_mut::<Messages<IntentMessage>>();
    messages.drain().map(|IntentMessage(intent)| intent.into()).collect()
}

/// Carries out a command. Returns whether it is waiting for [`AppSystems::RunLessons`].
pub(crate) fn run(world: &mut World, command: PageCommand) -> bool {
    if matches!(
        command,
        PageCommand::Run(_)
            | PageCommand::Feature(_)
            | PageCommand::Playback(PlaybackCommand::RunTo(_) | PlaybackCommand::SwitchBranch(_))
    ) {
        world.resource_mut::<Simulation>().finish_seek();
    }
    let admitted = admit(command, world.resource::<Page>(), &navigation::facts(world));
    let mut is_for_lesson = false;
    for command in
        admitted.inspect_err(|error| _ = world.write_message(Notice(error.to_string()))).unwrap_or_default()
    {
        use FeatureCommand::{Lab, Present, RestartLesson, Script};
        is_for_lesson |=
            matches!(command, PageCommand::Feature(Lab(_) | RestartLesson | Present(_) | Script(_)));
        let response = world.resource_mut::<Simulation>().offer_to_scene(&command);
        match (response, command) {
            (Response::Handled(notice), _) => _ = world.write_message_batch(notice.map(Notice)),
            (Response::Ignored, PageCommand::Navigate(event)) => navigation::navigate(world, event),
            (Response::Ignored, PageCommand::Playback(command)) => driver::control_playback(world, command),
            (Response::Ignored, PageCommand::Run(command)) => driver::change_run(world, command),
            (Response::Ignored, PageCommand::Feature(command)) => features::run(world, command),
        }
        navigation::follow_run(world);
    }
    is_for_lesson
}
