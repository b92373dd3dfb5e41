//! Where the GPU-hours went, as one bar and a table.

use egui::{Align2, Color32, FontId, Rect, Sense, Ui, Vec2, vec2};
use switchyard_view::ledger::{Fate, LedgerView};

use crate::access::Accessible;
use crate::control::take_left;
use crate::outbox::Outbox;
use crate::price::price_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong};

const fn color(fate: Fate, colors: &UiColours) -> Color32 {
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
    let colors = UiColours::of(ui);
    ui.add_space(8.0);
    ui.label(strong(&view.title, 14.0)).heading();
    let width = ui.available_width() - 8.0;
    let mut bar = ui.allocate_exact_size(vec2(width, 12.0), Sense::hover()).0;
    for part in &view.parts {
        ui.painter().rect_filled(take_left(&mut bar, width * part.share), 0.0, color(part.fate, colors));
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    for part in &view.parts {
        let (row, response) = ui.allocate_exact_size(vec2(width, 22.0), Sense::hover());
        let painter = ui.painter();
        painter.rect_filled(
            Rect::from_center_size(row.left_center() + vec2(5.0, 0.0), Vec2::splat(10.0)),
            2.0,
            color(part.fate, colors),
        );
        painter.text(
            row.left_center() + vec2(18.0, 0.0),
            Align2::LEFT_CENTER,
            part.name,
            FontId::proportional(13.0),
            colors.text,
        );
        painter.text(
            row.right_center() - vec2(60.0, 0.0),
            Align2::RIGHT_CENTER,
            format!("{}{}", part.hours, part.cost),
            medium_font(13.0),
            colors.text,
        );
        painter.text(
            row.right_center(),
            Align2::RIGHT_CENTER,
            &part.percent,
            FontId::proportional(13.0),
            colors.muted,
        );
        response.reads(|| format!("{}: {} hours{}, {}", part.name, part.hours, part.cost, part.percent));
    }
    if view.has_gpus {
        ui.add_space(6.0);
        price_ui(ui, view.price, out);
    }
}
