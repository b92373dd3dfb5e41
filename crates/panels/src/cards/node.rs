//! The jobs on an open node. Choosing one shows its traffic.

use egui::{Align2, Color32, Rect, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo, WidgetType, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_view::cards::NodeCard;

use crate::access::Accessible;
use crate::control::{Look, paint_frame, paint_note, paint_text, take_left, take_top};
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{paint_swatch, strong_font};

const TITLE: f32 = 28.0;
const ROW: f32 = 28.0;

pub(super) fn height(card: &NodeCard) -> f32 {
    16.0 + TITLE + ROW * card.tenants.len() as f32
}

pub(super) fn ui(ui: &Ui, mut rest: Rect, card: &NodeCard, color: &dyn Fn(u8) -> Color32, out: &mut Outbox) {
    let colors = UiColors::of(ui);
    paint_text(
        ui,
        take_top(&mut rest, TITLE),
        Align2::LEFT_CENTER,
        &card.title,
        strong_font(16.0),
        colors.text,
    );
    let rows = (rest.height() / ROW + 0.01) as usize;
    for (index, tenant) in card.tenants.iter().enumerate().take(rows) {
        let mut row = take_top(&mut rest, ROW);
        if index + 1 == rows && rows < card.tenants.len() {
            let more = format!("and {} more", card.tenants.len() - index);
            paint_note(ui, row, Align2::LEFT_CENTER, &more);
            break;
        }
        let (whole, name) = (row.expand2(vec2(6.0, 0.0)), format!("{}: {}", tenant.label, tenant.share));
        if let Some((job, _)) = tenant.job {
            let response = ui.interact(whole, ui.id().with(job), Sense::click());
            response.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, &name));
            paint_frame(ui, &response, Look::Plain);
            if response.clicked() {
                out.push(Intent::Select((!tenant.is_selected).then_some(Thing::Job(job))));
            }
        } else {
            ui.interact(whole, ui.id().with(&tenant.label), Sense::hover()).reads(|| name);
        }
        if tenant.is_selected {
            ui.painter().rect_stroke(whole, 6.0, Stroke::new(1.5, colors.text), StrokeKind::Inside);
        }
        let swatch = Rect::from_center_size(
            take_left(&mut row, 20.0).left_center() + vec2(6.0, 0.0),
            Vec2::splat(11.0),
        );
        paint_swatch(ui, swatch, 2, tenant.job.map_or(colors.line_strong, |(_, number)| color(number)));
        let label = paint_text(ui, row, Align2::LEFT_CENTER, &tenant.label, strong_font(14.0), colors.text);
        paint_note(ui, row.with_min_x(label.right() + 8.0), Align2::RIGHT_CENTER, &tenant.share);
    }
}
