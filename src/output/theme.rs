//! The light and dark themes, and the scene's colors in each.

use bevy::prelude::*;
use switchyard_cluster3d::shapes::{CurrentScene, Drawing, Style};
use switchyard_panels::{Theme, UiColors};

use crate::app::AppSystems;
use crate::features::export::Capture;
use crate::features::hero::Hero;
use crate::platform::browser::{Browser, Command};
use crate::platform::web::host_colors::HostSurface;

/// The current theme.
#[derive(Resource, Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look(pub(crate) Theme);

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Look(Theme::Dark));
    app.add_systems(Update, style_scene.in_set(AppSystems::UpdateViews).before(Drawing));
}

pub(crate) fn toggle(world: &mut World) {
    let is_light = world.resource::<Look>().0 == Theme::Dark;
    world.resource_mut::<Look>().0 = if is_light { Theme::Light } else { Theme::Dark };
    world.resource::<Browser>().run(Command::SetTheme { is_light });
}

fn style_scene(
    (look, scene, surface): (Res<Look>, Res<CurrentScene>, Res<HostSurface>),
    (hero, capture): (Option<Res<Hero>>, Option<Res<Capture>>),
    mut style: ResMut<Style>,
) {
    style.is_dark = look.0 == Theme::Dark;
    style.jobs = UiColors::of_theme(look.0).jobs(scene.0.palette);
    style.tint = surface.tint;
    style.background = UiColors::of_theme(look.0).backdrop.to_normalized_gamma_f32();
    style.is_transparent =
        hero.is_some() || capture.map_or(surface.is_transparent, |capture| capture.is_transparent());
}
