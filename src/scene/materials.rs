//! The colors of the scene follow the theme, what colors stand for, and a hero's host page.

use bevy::prelude::*;
use switchyard_actions::intent::Palette;
use switchyard_panels::{Theme, UiColours};

use super::CurrentScene;
use crate::app::AppSystems;
use crate::export::Studio;
use crate::hero::Hero;
use crate::render::{Materials, Picture};
use crate::theme::Look;
use crate::theme::palette::{HostColors, table};

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, repaint.in_set(AppSystems::Mirror));
}

#[derive(Clone, Copy, PartialEq)]
struct Style {
    theme: Theme,
    palette: Palette,
    host: Option<HostColors>,
    is_transparent: bool,
}

fn repaint(
    (look, scene): (Res<Look>, Res<CurrentScene>),
    (hero, studio): (Option<Res<Hero>>, Option<Res<Studio>>),
    mut picture: ResMut<Picture>,
    mut shown: Local<Option<Style>>,
) {
    let is_transparent = hero.is_some() || studio.is_some_and(|studio| studio.is_transparent());
    let style = Style {
        theme: look.0,
        palette: scene.0.palette,
        host: hero.and_then(|hero| hero.colors()),
        is_transparent,
    };
    if shown.replace(style) != Some(style) {
        picture.materials = materials(style);
    }
}

fn materials(Style { theme, palette, host, is_transparent }: Style) -> Materials {
    let mut materials = Materials { theme: [f32::from(theme == Theme::Dark), 0.0, 0.0, 0.0], ..default() };
    if !is_transparent {
        materials.background = UiColours::of_theme(theme).backdrop.to_normalized_gamma_f32();
    }
    for (index, (finish, color)) in table(theme, palette, host).enumerate() {
        materials.color[index] = color.extend(1.0).to_array();
        materials.finish[index][0] = f32::from(finish as u8);
    }
    materials
}
