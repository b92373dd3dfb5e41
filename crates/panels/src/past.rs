//! How much memory the past takes, beside the tape that leads there; a click tells more and offers other bounds.

use egui::{Align2, CornerRadius, Popup, PopupCloseBehavior, Rect, Sense, Stroke, StrokeKind, Ui};
use switchyard_actions::intent::Intent;
use switchyard_actions::past::{BOUNDS, PastView};

use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{muted, paint_label, strong};

/// Room for the button.
pub(crate) const WIDTH: f32 = 100.0;

/// The button, and what it opens.
pub(crate) fn past_ui(ui: &Ui, rect: Rect, view: &PastView, out: &mut Outbox) -> egui::Response {
    let colours = UiColours::of(ui);
    let response = ui.interact(rect, ui.id().with("past"), Sense::click());
    let headline = view.headline();
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, true, &headline));
    if response.hovered() || response.has_focus() {
        let edge = Stroke::new(1.0, colours.line_strong);
        ui.painter().rect(rect, CornerRadius::same(4), colours.raised, edge, StrokeKind::Inside);
    }
    let words = format!("History: {} MB", view.taken);
    paint_label(ui, rect.center(), Align2::CENTER_CENTER, &words);
    let popup = Popup::menu(&response).close_behavior(PopupCloseBehavior::CloseOnClickOutside).width(260.0);
    popup.show(|ui| {
        ui.label(strong(&headline, 13.0));
        ui.label(muted(ui, &view.reach));
        ui.add_space(4.0);
        ui.horizontal_wrapped(|ui| {
            ui.label("Memory limit");
            for mb in BOUNDS {
                if ui.selectable_label(mb == view.bound, format!("{mb} MB")).clicked() {
                    out.push(Intent::BoundHistory { mb });
                }
            }
        });
        ui.label(muted(ui, "A lower limit makes rewinding slower, but nothing is lost."));
    });
    response.on_hover_text(format!("{headline}. Click to change the limit."))
}
