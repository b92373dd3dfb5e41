//! Stands in for `gui.rs` in native builds: runs a real egui pass in every frame, without input or painting.

use bevy::ecs::schedule::ScheduleLabel;
use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use bevy_window::Window;

#[derive(Component, Default)]
pub(crate) struct EguiContext(egui::Context);

impl EguiContext {
    pub(crate) fn get_mut(&mut self) -> &mut egui::Context {
        &mut self.0
    }
}

#[derive(Component, Default, Deref, DerefMut)]
pub(crate) struct EguiInput(egui::RawInput);

#[derive(Component, Default)]
pub(crate) struct EguiOutput {
    pub(crate) platform_output: egui::PlatformOutput,
    pub(crate) shapes: Vec<egui::epaint::ClippedShape>,
}

#[derive(SystemParam)]
pub(crate) struct EguiContexts<'w, 's>(Query<'w, 's, &'static mut EguiContext>);

impl EguiContexts<'_, '_> {
    pub(crate) fn ctx_mut(&mut self) -> Result<&mut egui::Context> {
        Ok(self.0.single_mut()?.into_inner().get_mut())
    }
}

#[derive(ScheduleLabel, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct EguiPrimaryContextPass;

#[derive(SystemSet, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum EguiPostUpdateSet {
    EndPass,
    ProcessOutput,
    PostProcessOutput,
}

pub(crate) fn plugin(app: &mut App) {
    use EguiPostUpdateSet::{EndPass, PostProcessOutput, ProcessOutput};
    app.world_mut().spawn((EguiContext::default(), EguiInput::default(), EguiOutput::default()));
    app.configure_sets(PostUpdate, (EndPass, ProcessOutput, PostProcessOutput).chain());
    app.add_systems(PostUpdate, run_pass.in_set(EndPass));
}

fn run_pass(world: &mut World) -> Result {
    let size = world.query::<&Window>().single(world)?.size();
    let (context, mut input) = world.query::<(&EguiContext, &mut EguiInput)>().single_mut(world)?;
    input.screen_rect = Some(egui::Rect::from_min_size(egui::Pos2::ZERO, egui::vec2(size.x, size.y)));
    let mut output = context.0.clone().run_ui(input.take(), |_| world.run_schedule(EguiPrimaryContextPass));
    output.textures_delta.clear();
    *world.query::<&mut EguiOutput>().single_mut(world)? =
        EguiOutput { platform_output: output.platform_output, shapes: output.shapes };
    Ok(())
}
