//! The colours of the scene follow the theme, and what colours stand for.

use bevy::prelude::*;
use switchyard_actions::intent::Palette;
use switchyard_panels::{Theme, UiColours};

use super::CurrentScene;
use crate::app::AppSystems;
use crate::render::{Materials, Picture};
use crate::theme::Look;
use crate::theme::palette::table;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, repaint.in_set(AppSystems::Mirror));
}

fn repaint(
    look: Res<Look>,
    scene: Res<CurrentScene>,
    mut picture: ResMut<Picture>,
    mut shown: Local<Option<(Theme, Palette)>>,
) {
    let now = (look.0, scene.0.palette);
    if *shown != Some(now) {
        *shown = Some(now);
        picture.materials = materials(now.0, now.1);
    }
}

fn materials(theme: Theme, palette: Palette) -> Materials {
    let mut materials =
        Materials { background: UiColours::of_theme(theme).backdrop.to_normalized_gamma_f32(), ..default() };
    materials.background[3] = f32::from(theme == Theme::Dark);
    for (index, (finish, color)) in table(theme, palette).enumerate() {
        materials.color[index] = color.extend(1.0).to_array();
        materials.finish[index][0] = f32::from(finish as u8);
    }
    materials
}
