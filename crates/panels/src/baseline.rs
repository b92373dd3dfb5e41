//! The run on screen next to its baseline, as a table.

use egui::{Align2, FontId, Sense, Stroke, Ui, vec2};
use switchyard_actions::baseline::BaselineView;

use crate::access::Accessible;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, strong};

const ROW: f32 = 24.0;
/// The width of the last column.
const COLUMN: f32 = 76.0;

pub(crate) fn table_ui(ui: &mut Ui, view: &BaselineView) {
    let (colors, width) = (UiColours::of(ui), ui.available_width() - 8.0);
    ui.add_space(8.0);
    ui.label(strong(format!("Compared with the same jobs {}", view.label), 14.0)).heading();
    ui.scope(|ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        let mut row = |name: &str, shown: &str, other: &str| {
            let (rect, response) = ui.allocate_exact_size(vec2(width, ROW), Sense::hover());
            let painter = ui.painter();
            painter.hline(rect.x_range(), rect.bottom(), Stroke::new(1.0, colors.line));
            painter.text(
                rect.left_center(),
                Align2::LEFT_CENTER,
                name,
                FontId::proportional(13.0),
                colors.text,
            );
            for (value, inset, color) in [(shown, COLUMN, colors.text), (other, 0.0, colors.info)] {
                painter.text(
                    rect.right_center() - vec2(inset, 0.0),
                    Align2::RIGHT_CENTER,
                    value,
                    medium_font(13.0),
                    color,
                );
            }
            response
        };
        row("", "This run", if view.swapped { "Your run" } else { "Baseline" });
        for one in view.page_rows() {
            let spoken = || format!("{}: {} in this run, {} {}", one.name, one.shown, one.other, view.label);
            row(&one.name, &one.shown, &one.other).reads(spoken).explained(one.about);
        }
    });
    ui.label(muted(ui, &view.winners));
}
