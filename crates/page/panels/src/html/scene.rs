//! The labels and buttons over the 3D scene. They come from several systems, and form one block when the frame ends.

use egui::{Context, Id, LayerId, Rect};

use super::painting::{as_label, within};
use super::{Block, Element};
use crate::access::Item;

#[derive(Clone, Default)]
struct OverScene {
    pass: u64,
    placed: Vec<(Rect, Element)>,
    /// The opaque panels. HTML is above the canvas, so a label behind one would show through it.
    covered: Vec<Rect>,
}

fn edit(ctx: &Context, change: impl FnOnce(&mut OverScene)) {
    let pass = ctx.cumulative_pass_nr();
    ctx.data_mut(|data| {
        let scene: &mut OverScene = data.get_temp_mut_or_default(Id::NULL);
        // egui may draw a frame twice.
        if scene.pass != pass {
            *scene = OverScene { pass, ..OverScene::default() };
        }
        change(scene);
    });
}

/// Keeps labels from showing in `rect`.
pub(crate) fn cover_scene(ctx: &Context, rect: Rect) {
    edit(ctx, |scene| scene.covered.push(rect));
}

/// Adds a label, unless a panel covers it. Screen readers get a description of the scene instead.
pub(crate) fn label_scene(ctx: &Context, rect: Rect, label: Element) {
    edit(ctx, |scene| {
        if !scene.covered.iter().any(|panel| panel.contains(rect.center())) {
            scene.placed.push((rect, as_label(label, &scene.placed)));
        }
    });
}

pub(crate) fn place_over_scene(ctx: &Context, rect: Rect, element: Element) {
    edit(ctx, |scene| scene.placed.push((rect, element)));
}

pub(super) fn take_block(ctx: &Context) -> Option<Block> {
    let OverScene { placed, .. } = ctx.data_mut(|data| data.remove_temp(Id::NULL))?;
    let rect = ctx.content_rect();
    (!placed.is_empty()).then(|| Block {
        name: "scene",
        key: 0,
        content: within(rect, placed),
        region: Item::scene(rect),
        layer: LayerId::background(),
    })
}
