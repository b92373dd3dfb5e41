//! The ring around whatever has the keyboard's focus: one mark for all controls, however they paint themselves.

use egui::{Context, Stroke, StrokeKind};

use crate::style::CONTROL_RADIUS;
use crate::ui_colours::UiColours;

/// Call after all panels are drawn. A text field has its cursor instead.
pub(crate) fn paint_focus_ring(ctx: &Context) {
    let focused = ctx.memory(egui::Memory::focused).filter(|_| !ctx.text_edit_focused());
    let Some(control) = focused.and_then(|id| ctx.read_response(id)) else { return };
    if control.interact_rect.is_positive() {
        let stroke = Stroke::new(2.0, UiColours::of_context(ctx).info);
        let ring = control.interact_rect.expand(1.0);
        ctx.layer_painter(control.layer_id).rect_stroke(ring, CONTROL_RADIUS, stroke, StrokeKind::Middle);
    }
}
