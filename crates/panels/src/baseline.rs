//! The course that is shown beside the one without the visitor's last act.

use egui::{Align2, ProgressBar, Sense, Stroke, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_view::baseline::BaselineView;
use switchyard_view::intent::Intent;

use crate::access::Accessible;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{icon_button, intent_button, medium_font, small, strong_font};

/// Height of a row.
const ROW: f32 = 21.0;
/// Width of the last column.
const COLUMN: f32 = 72.0;

/// The figures of both courses, in the colours that they have in the charts.
pub(crate) fn table_ui(ui: &mut Ui, view: &BaselineView) {
    let colours = UiColours::of(ui);
    let width = ui.available_width().min(340.0);
    ui.vertical(|ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        let mut title =
            egui::text::LayoutJob::simple(view.label.clone(), medium_font(11.5), colours.info, COLUMN - 4.0);
        title.halign = egui::Align::RIGHT;
        let title = ui.painter().layout_job(title);
        let (head, _) = ui.allocate_exact_size(vec2(width, title.size().y + 2.0), Sense::hover());
        ui.painter().galley(head.right_top(), title, colours.info);
        let corner = head.right_bottom() - vec2(COLUMN, 2.0);
        ui.painter().text(corner, Align2::RIGHT_BOTTOM, "now", medium_font(11.5), colours.warn);
        for row in &view.rows {
            let (rect, response) = ui.allocate_exact_size(vec2(width, ROW), Sense::hover());
            let painter = ui.painter();
            painter.hline(rect.x_range(), rect.top(), Stroke::new(1.0, colours.line));
            painter.text(rect.left_center(), Align2::LEFT_CENTER, &row.name, medium_font(12.5), colours.text);
            for (value, inset, colour) in
                [(&row.shown, COLUMN, colours.warn), (&row.other, 0.0, colours.info)]
            {
                painter.text(
                    rect.right_center() - vec2(inset, 0.0),
                    Align2::RIGHT_CENTER,
                    value,
                    strong_font(13.5),
                    colour,
                );
            }
            let spoken = || format!("{}: {} now, {} {}", row.name, row.shown, row.other, view.label);
            response.reads(spoken).explained(row.about);
        }
    });
}

/// Swaps the courses, or ends the comparison. `progress` is how far a worker has come that is behind.
pub(crate) fn buttons_ui(ui: &mut Ui, view: Option<&BaselineView>, progress: Option<u8>, out: &mut Outbox) {
    match (view, progress) {
        (Some(view), _) => {
            intent_button(ui, "Show the other", Intent::SwapBaseline, out)
                .on_hover_text(format!("The scene shows this moment {}.", view.label));
        }
        (None, Some(_)) => drop(ui.label(small(ui, "Running it without that"))),
        (None, None) => return,
    }
    if icon_button(ui, Icon::Close, false, "Stop comparing").clicked() {
        out.send(Intent::CloseBaseline);
    }
    if let Some(percent) = progress {
        let bar = ProgressBar::new(f32::from(percent) / 100.0).fill(UiColours::of(ui).info);
        let words = format!("The other run is computed: {percent} %");
        let bar = ui.add(bar.desired_width(56.0).desired_height(6.0));
        bar.widget_info(|| WidgetInfo::labeled(WidgetType::ProgressIndicator, true, &words));
        bar.on_hover_text(words);
    }
}
