//! Where the GPU-hours went, as one bar and a table.

use egui::{Align2, Color32, Sense, Ui, Vec2, vec2};
use switchyard_view::ledger::{Fate, LedgerView};

use crate::access::Accessible;
use crate::control::take_left;
use crate::outbox::Outbox;
use crate::price::price_ui;
use crate::table::text_row;
use crate::ui_colors::UiColors;
use crate::widgets::strong;

const fn color(fate: Fate, colors: &UiColors) -> Color32 {
    match fate {
        Fate::Completed => colors.ok,
        Fate::Running => colors.info,
        Fate::Inference => colors.text,
        Fate::Lost => colors.bad,
        Fate::Held => colors.warn,
        Fate::Unused => colors.line_strong,
    }
}

pub(crate) fn ledger_ui(ui: &mut Ui, view: &LedgerView, out: &mut Outbox) {
    let colors = UiColors::of(ui);
    ui.add_space(8.0);
    ui.label(strong(&view.title, 15.0)).heading();
    let width = ui.available_width();
    let mut bar = ui.allocate_exact_size(vec2(width, 12.0), Sense::hover()).0;
    for part in &view.parts {
        ui.painter().rect_filled(take_left(&mut bar, width * part.share), 0.0, color(part.fate, colors));
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    for part in &view.parts {
        let hours = format!("{}{}", part.hours, part.cost);
        let response = text_row(
            ui,
            18.0,
            part.name,
            &[(&hours, 0.28 * width, colors.text), (&part.percent, 60.0, colors.muted)],
        );
        let swatch = Align2::LEFT_CENTER.align_size_within_rect(Vec2::splat(10.0), response.rect);
        ui.painter().rect_filled(swatch, 2.0, color(part.fate, colors));
        response.reads(|| format!("{}: {} hours{}, {}", part.name, part.hours, part.cost, part.percent));
    }
    if view.has_gpus {
        ui.add_space(6.0);
        price_ui(ui, view.price, out);
    }
}
