//! The light and dark themes, and the scene's colors in each.

use bevy::prelude::*;
use switchyard_panels::{Theme, UiColours};
use switchyard_scene::shapes::{CurrentScene, Drawing, Style};

use crate::app::AppSystems;
use crate::features::export::Studio;
use crate::features::hero::Hero;
use crate::platform::web::host_colors::HostSurface;

/// The current theme.
#[derive(Resource, Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look(pub(crate) Theme);

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Look(Theme::Dark));
    app.add_systems(Update, style_scene.in_set(AppSystems::Mirror).before(Drawing));
}

fn style_scene(
    (look, scene, surface): (Res<Look>, Res<CurrentScene>, Res<HostSurface>),
    (hero, studio): (Option<Res<Hero>>, Option<Res<Studio>>),
    mut style: ResMut<Style>,
) {
    style.is_dark = look.0 == Theme::Dark;
    style.jobs = UiColours::of_theme(look.0).jobs(scene.0.palette);
    style.tint = surface.tint;
    style.background = UiColours::of_theme(look.0).backdrop.to_normalized_gamma_f32();
    style.is_transparent =
        hero.is_some() || studio.map_or(surface.is_transparent, |studio| studio.is_transparent());
}
