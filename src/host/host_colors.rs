//! Gives an embedded page the colors of its host, which `web/shell/host-colors.mjs` works out.

use std::cell::Cell;

use bevy::prelude::*;
use switchyard_panels::{Theme, UiColors};

use crate::platform::frames::request_frames;
use crate::state::display::HostSurface;
use crate::state::redraw::RedrawState;

thread_local! {
    static INBOX: Cell<Option<HostSurface>> = const { Cell::new(None) };
}

/// Internal: for `web/shell/host-colors.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_colors(
    is_dark: bool,
    panels: &[u32],
    accounts: &[u32],
    tint: &[f32],
    is_transparent: bool,
) {
    UiColors::set_host_colors(Theme::from_dark_mode(is_dark), panels, accounts);
    INBOX
        .set(Some(HostSurface { tint: tint.try_into().map_or(Vec3::ONE, Vec3::from_array), is_transparent }));
    request_frames();
}

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(HostSurface { tint: Vec3::ONE, is_transparent: false }).add_systems(First, receive);
}

fn receive(mut surface: ResMut<HostSurface>, mut redraw: ResMut<RedrawState>) {
    if let Some(latest) = INBOX.take() {
        *surface = latest;
        redraw.wake();
    }
}
