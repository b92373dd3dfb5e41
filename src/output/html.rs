//! Hands the page's text to the browser: blocks of HTML, and painted text that needs a system font.
//!
//! `web/shell/regions.mjs` puts those blocks in reading order, along with an invisible mirror of the painted controls.
//! The browser moves the focus through both, and `web/shell/focus.mjs` tells egui when a painted control has it. The
//! browser also draws painted text that our fonts don't cover (`crates/page/panels/src/system_text.rs`).

use bevy::prelude::*;
use bevy_window::Window;
use serde::Serialize;
use serde_json::Value;
use switchyard_panels::html::{Element, PageHtml, take_html};
use switchyard_panels::system_text::SystemText;

use crate::output::accessibility::{Mirrored, Mirroring, to_json};
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContext, EguiPostUpdateSet};

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(Update, use_system_fonts);
    app.add_systems(PostUpdate, publish.in_set(EguiPostUpdateSet::PostProcessOutput).before(Mirroring));
}

fn use_system_fonts(mut context: Single<&mut EguiContext, Added<EguiContext>>, browser: Res<Browser>) {
    let browser = browser.clone();
    context.get_mut().add_plugin(SystemText::new(Box::new(move |image| browser.rasterize(image))));
}

/// What `web/shell/regions.mjs` receives. It borrows the elements, because copying them to a `Value` took much of a frame.
#[derive(Serialize)]
struct PageUpdate<'a> {
    scale: f32,
    arrangement: &'a [(&'static str, String)],
    names: Vec<&'static str>,
    changed: Vec<BlockUpdate<'a>>,
}

#[derive(Serialize)]
struct BlockUpdate<'a> {
    name: &'static str,
    key: String,
    content: &'a Element,
    region: Value,
}

/// Sends only the blocks that have changed.
fn publish(
    mut context: Single<&mut EguiContext>,
    window: Single<&Window>,
    browser: Res<Browser>,
    mut mirrored: ResMut<Mirrored>,
    (mut shown, mut shown_scale): (Local<PageHtml>, Local<u32>),
) {
    let page = take_html(context.get_mut());
    let scale = window.scale_factor() / window.resolution.base_scale_factor();
    let is_rescaled = std::mem::replace(&mut *shown_scale, scale.to_bits()) != scale.to_bits();
    if page == *shown && !is_rescaled {
        return;
    }
    let names: Vec<_> = page.blocks.iter().map(|block| block.name).collect();
    if !names.iter().eq(shown.blocks.iter().map(|block| &block.name)) {
        mirrored.refresh();
    }
    let changed = page.blocks.iter().filter(|block| !shown.blocks.contains(block)).map(|block| BlockUpdate {
        name: block.name,
        key: block.key.to_string(),
        content: &block.content,
        region: to_json(std::slice::from_ref(&block.region))[0].take(),
    });
    let update = PageUpdate { scale, arrangement: &page.arrangement, names, changed: changed.collect() };
    browser.run(Command::ShowText(&serde_json::to_string(&update).unwrap_or_default()));
    *shown = page;
}
