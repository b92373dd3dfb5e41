//! The colors of the scene follow the theme, what colors stand for, and the host page.

use bevy::prelude::*;
use switchyard_panels::colours::ACCOUNTS;
use switchyard_panels::{Theme, UiColours};

use super::CurrentScene;
use crate::app::AppSystems;
use crate::export::Studio;
use crate::hero::Hero;
use crate::render::{Materials, Picture};
use crate::theme::Look;
use crate::theme::palette::{HostColors, table};
use crate::web::host_colors::HostSurface;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, repaint.in_set(AppSystems::Mirror));
}

#[derive(Clone, Copy, PartialEq)]
struct Style {
    theme: Theme,
    jobs: [u32; ACCOUNTS],
    tint: Vec3,
    background: [f32; 4],
    host: Option<HostColors>,
    is_transparent: bool,
}

fn repaint(
    (look, scene, surface): (Res<Look>, Res<CurrentScene>, Res<HostSurface>),
    (hero, studio): (Option<Res<Hero>>, Option<Res<Studio>>),
    mut picture: ResMut<Picture>,
    mut shown: Local<Option<Style>>,
) {
    let is_transparent =
        hero.is_some() || studio.map_or(surface.is_transparent, |studio| studio.is_transparent());
    let colors = UiColours::of_theme(look.0);
    let style = Style {
        theme: look.0,
        jobs: colors.jobs(scene.0.palette),
        tint: surface.tint,
        background: colors.backdrop.to_normalized_gamma_f32(),
        host: hero.and_then(|hero| hero.colors()),
        is_transparent,
    };
    if shown.replace(style) != Some(style) {
        picture.materials = materials(style);
    }
}

fn materials(Style { theme, jobs, tint, background, host, is_transparent }: Style) -> Materials {
    let mut materials = Materials { theme: [f32::from(theme == Theme::Dark), 0.0, 0.0, 0.0], ..default() };
    materials.theme[1..].copy_from_slice(&background[..3]);
    if !is_transparent {
        materials.background = background;
    }
    for (index, (finish, color)) in table(theme, (jobs, tint), host).enumerate() {
        materials.color[index] = color.extend(1.0).to_array();
        materials.finish[index][0] = f32::from(finish as u8);
    }
    materials
}
