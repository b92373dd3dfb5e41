//! The playback speed, as a logarithmic slider.

use egui::{Align2, FontId, Key, Rect, Response, Sense, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::pace;
use switchyard_view::action_bar::ActionBarView;

use crate::access;
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::medium_font;

/// For a menu: the slider, below the requested and the actual speed. Returns the slider.
pub(crate) fn speed_ui(ui: &mut Ui, view: &ActionBarView, out: &mut Outbox) -> Response {
    let rect =
        ui.allocate_exact_size(vec2(ui.available_width(), 54.0), Sense::hover()).0.shrink2(vec2(10.0, 4.0));
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    painter.text(
        rect.min,
        Align2::LEFT_TOP,
        format!("Speed: {}", pace::words(view.pace.speed)),
        medium_font(15.0),
        colors.text,
    );
    if let Some(actual) = &view.actual_speed {
        painter.text(
            rect.right_top(),
            Align2::RIGHT_TOP,
            format!("Actual: {actual}"),
            FontId::proportional(14.0),
            colors.muted,
        );
    }
    slider(ui, rect.with_min_y(rect.top() + 18.0), view.pace.speed, out)
}

fn slider(ui: &Ui, rect: Rect, speed: f64, out: &mut Outbox) -> Response {
    let response = ui.interact(rect, ui.id().with("speed"), Sense::click_and_drag());
    let response = response.on_hover_text("Speed: simulated seconds per second ([ and ])");
    response.widget_info(|| egui::WidgetInfo::slider(true, speed, "Speed"));
    step_without_pointer(ui, &response, speed, out);
    let (from, to) = (rect.left() + 8.0, rect.right() - 8.0);
    let x_of = |speed: f64| egui::lerp(from..=to, pace::position(speed) as f32);
    if let Some(at) = response.interact_pointer_pos() {
        let wished = pace::at(f64::from((at.x - from) / (to - from)));
        if (wished / speed - 1.0).abs() > 1e-6 {
            out.push(Intent::SetSpeed(wished));
        }
    }
    let colors = UiColors::of(ui);
    let painter = ui.painter();
    let middle = rect.center().y;
    let handle = pos2(x_of(speed), middle);
    for (end, color) in [(pos2(to, middle), colors.line_strong), (handle, colors.muted)] {
        painter.rect_filled(Rect::from_min_max(pos2(from, middle), end).expand(2.5), 2.5, color);
    }
    painter.circle_filled(handle, 7.5, colors.muted);
    response
}

/// The index of the first step that is at least this fast.
fn tick(speed: f64) -> usize {
    pace::STEPS.partition_point(|step| *step < speed * 0.999)
}

/// Arrow keys and screen readers go from tick to tick.
fn step_without_pointer(ui: &Ui, slider: &Response, speed: f64, out: &mut Outbox) {
    let set = access::slider(slider, tick(speed) as f64, 0.0..=(pace::STEPS.len() - 1) as f64, || {
        pace::words(speed)
    });
    if let Some(speed) = set.and_then(|tick| pace::STEPS.get(tick as usize)) {
        out.push(Intent::SetSpeed(*speed));
    }
    out.push(Intent::SetSpeed(match slider_key(ui, slider) {
        Some(Key::ArrowLeft) => pace::slower(speed),
        Some(Key::ArrowRight) => pace::faster(speed),
        Some(Key::Home) => pace::SLOWEST,
        Some(Key::End) => pace::FASTEST,
        _ => return,
    }));
}
