//! Hands the page's text to the browser: blocks of HTML, and painted text that needs a system font.

use bevy::prelude::*;
use bevy_window::Window;
use serde_json::json;
use switchyard_panels::html::{Block, take_blocks};
use switchyard_panels::system_text::SystemText;

use crate::access::{Mirrored, Mirroring};
use crate::browser::{Browser, Command};
use crate::gui::{EguiContext, EguiPostUpdateSet};

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(Update, use_system_fonts);
    // The mirror moves the focus, so the element that gets it has to exist by then.
    app.add_systems(PostUpdate, publish.in_set(EguiPostUpdateSet::PostProcessOutput).before(Mirroring));
}

fn use_system_fonts(mut context: Single<&mut EguiContext, Added<EguiContext>>, browser: Res<Browser>) {
    let browser = browser.clone();
    context.get_mut().add_plugin(SystemText::new(Box::new(move |image| browser.rasterize(image))));
}

/// Sends only the blocks that have changed.
fn publish(
    mut context: Single<&mut EguiContext>,
    window: Single<&Window>,
    browser: Res<Browser>,
    mut mirrored: ResMut<Mirrored>,
    (mut shown, mut shown_scale): (Local<Vec<Block>>, Local<u32>),
) {
    let blocks = take_blocks(context.get_mut());
    let scale = window.scale_factor() / window.resolution.base_scale_factor();
    let is_rescaled = std::mem::replace(&mut *shown_scale, scale.to_bits()) != scale.to_bits();
    if blocks == *shown && !is_rescaled {
        return;
    }
    let names: Vec<_> = blocks.iter().map(|block| block.name).collect();
    if !names.iter().eq(shown.iter().map(|block| &block.name)) {
        mirrored.refresh();
    }
    let edges = |rect: &egui::Rect| [rect.left(), rect.top(), rect.width(), rect.height()];
    let changed = blocks.iter().filter(|block| is_rescaled || !shown.contains(block)).map(|block| {
        json!({
            "name": block.name,
            "key": block.key.to_string(),
            "box": edges(&block.rect),
            "holes": Vec::from_iter(block.holes.iter().map(edges)),
            "content": block.content,
        })
    });
    browser.run(Command::ShowText(
        &json!({ "scale": scale, "names": names, "changed": Vec::from_iter(changed) }).to_string(),
    ));
    *shown = blocks;
}
