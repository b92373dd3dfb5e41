//! The colours of the scene follow the theme, and what colours stand for.

use bevy::prelude::*;
use switchyard_actions::intent::Palette;
use switchyard_panels::Theme;

use super::CurrentScene;
use crate::app::AppSystems;
use crate::render::{Materials, Picture};
use crate::theme::Look;
use crate::theme::palette::{ambience, linear, table};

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
    let table = table(theme, palette);
    let ambience = ambience(theme);
    let mut pools = [[0.0; 4]; 8];
    for (i, pool) in ambience.pools.iter().enumerate().take(4) {
        pools[2 * i] = [pool.at.0, pool.at.1, pool.radius.0, pool.radius.1];
        pools[2 * i + 1] = linear(pool.rgb).extend(pool.alpha).to_array();
    }
    Materials {
        colour: table.map(|paint| paint.linear().to_array()),
        part: table.map(|paint| [paint.lit, paint.glow, 0.0, 0.0]),
        ambient: (linear(ambience.ambient.0) * ambience.ambient.1)
            .extend(f32::from(u8::from(ambience.adds_light)))
            .to_array(),
        key: (linear(ambience.key.0) * ambience.key.1).extend(ambience.shadow).to_array(),
        grid: linear(ambience.grid.0).extend(ambience.grid.1).to_array(),
        pools,
    }
}
