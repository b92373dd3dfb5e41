//! The light and dark themes, and the scene's colors in each.

use bevy::prelude::*;
use switchyard_cluster3d::shapes::{CurrentScene, Drawing, Style};
use switchyard_panels::{Theme, UiColors};

use crate::app::AppSystems;
use crate::driver::capture::Capture;
use crate::features::hero::Hero;
use crate::state::display::{HostSurface, Look};

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Look(Theme::Dark));
    app.add_systems(Update, style_scene.in_set(AppSystems::UpdateViews).before(Drawing));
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
