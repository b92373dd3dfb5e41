//! The row in which a pending job's priority is changed.

use egui::Ui;
use switchyard_view::inspector::priority::PriorityView;

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::outbox::Outbox;
use crate::widgets::muted;

pub(super) fn priority_ui(ui: &mut Ui, view: &PriorityView, out: &mut Outbox) {
    ui.horizontal_wrapped(|ui| {
        ui.label(muted(ui, "Priority"));
        ui.label(&view.text);
        for (label, about, intent) in &view.buttons {
            if Control::new(label, Look::Outlined).size(14.0).add(ui).explained(about).clicked() {
                out.push(intent.clone());
            }
        }
    });
}
