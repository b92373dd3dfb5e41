//! The colors of the scene follow the theme, what colors stand for, and the host page.

use bevy::prelude::*;
use switchyard_actions::coloring::Palette;
use switchyard_drawing::palette::BACKGROUND;

use super::Drawing;
use crate::colors::{self, ACCOUNTS};
use crate::palette::{HostColors, rgb, table};
use crate::render::{Materials, Picture};

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(Style::of_theme(true)).add_systems(Update, repaint.in_set(Drawing));
}

#[derive(Resource, Clone, Copy, PartialEq)]
pub struct Style {
    pub is_dark: bool,
    pub jobs: [u32; ACCOUNTS],
    /// Multiplies the color of every dark material.
    pub tint: Vec3,
    pub background: [f32; 4],
    /// A hero's colors, which override `jobs` and `tint`.
    pub host: Option<HostColors>,
    pub is_transparent: bool,
}

impl Style {
    pub fn of_theme(is_dark: bool) -> Self {
        Style {
            is_dark,
            jobs: colors::jobs(Palette::Kinds),
            tint: Vec3::ONE,
            background: rgb(BACKGROUND.rgb(is_dark)).extend(1.0).to_array(),
            host: None,
            is_transparent: false,
        }
    }
}

fn repaint(style: Res<Style>, mut picture: ResMut<Picture>, mut shown: Local<Option<Style>>) {
    if shown.replace(*style) != Some(*style) {
        picture.materials = materials(*style);
    }
}

fn materials(Style { is_dark, jobs, tint, background, host, is_transparent }: Style) -> Materials {
    let mut materials = Materials { theme: [f32::from(is_dark), 0.0, 0.0, 0.0], ..default() };
    materials.theme[1..].copy_from_slice(&background[..3]);
    if !is_transparent {
        materials.background = background;
    }
    for (index, (finish, color)) in table(is_dark, (jobs, tint), host).enumerate() {
        materials.color[index] = color.extend(1.0).to_array();
        materials.finish[index][0] = f32::from(finish as u8);
    }
    materials
}
