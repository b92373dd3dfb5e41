//! The parts of Bevy's `TimePlugin` and `InputPlugin` that the app uses.
//!
//! The rest, such as the fixed timestep and gamepads, would enlarge the download and run in every frame.

use bevy::app::MainScheduleOrder;
use bevy::ecs::message::{MessageRegistry, ShouldUpdateMessages, signal_message_update_system};
use bevy::ecs::schedule::ScheduleLabel;
use bevy::input::InputSystems;
use bevy::input::keyboard::{Key, KeyboardFocusLost, KeyboardInput, keyboard_input_system};
use bevy::input::mouse::{MouseButtonInput, MouseMotion, MouseWheel, mouse_button_input_system};
use bevy::input::touch::touch_screen_input_system;
use bevy::prelude::*;
use bevy::time::{TimeSystems, TimeUpdateStrategy};

use crate::app::AppSystems;

pub(crate) fn plugin(app: &mut App) {
    app.world_mut().resource_mut::<MainScheduleOrder>().labels =
        vec![First.intern(), PreUpdate.intern(), Update.intern(), PostUpdate.intern(), Last.intern()];

    app.insert_resource(Time::<Real>::default()).insert_resource(TimeUpdateStrategy::default());
    app.add_systems(First, advance_clock.in_set(TimeSystems));

    app.add_message::<KeyboardInput>()
        .add_message::<KeyboardFocusLost>()
        .add_message::<MouseButtonInput>()
        .add_message::<MouseMotion>()
        .add_message::<MouseWheel>()
        .add_message::<TouchInput>()
        .insert_resource(ButtonInput::<KeyCode>::default())
        .insert_resource(ButtonInput::<Key>::default())
        .insert_resource(ButtonInput::<MouseButton>::default())
        .insert_resource(Touches::default());
    let input = (keyboard_input_system, mouse_button_input_system, touch_screen_input_system);
    app.add_systems(PreUpdate, input.in_set(InputSystems));

    // Messages must not expire in the frames that an export skips.
    app.world_mut().resource_mut::<MessageRegistry>().should_update = ShouldUpdateMessages::Waiting;
    app.add_systems(Update, signal_message_update_system.in_set(AppSystems::Publish));
}

pub(crate) fn advance_clock(world: &mut World) {
    match *world.resource::<TimeUpdateStrategy>() {
        TimeUpdateStrategy::ManualDuration(step) => {
            world.resource_mut::<Time<Real>>().update_with_duration(step);
        }
        _ => world.resource_mut::<Time<Real>>().update(),
    }
}
