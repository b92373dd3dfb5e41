//! The list of in-flight Raft messages, and the details of the selected one.

use egui::{Align, CornerRadius, Grid, Label, Layout, Rect, ScrollArea, Sense, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::message::{MessageRow, MessageView, Shape};
use switchyard_actions::timeline::StopCondition;
use switchyard_actions::words::counted;
use switchyard_view::raft::RaftView;

use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, paint_label, strong, strong_font};

/// Row height when using a mouse. Rows are taller for touch.
const ROW: f32 = 22.0;

/// Lists in-flight messages. Clicking one pauses at the displayed time and shows its details.
pub(crate) fn messages_ui(ui: &mut Ui, view: &RaftView, out: &mut Outbox) {
    if view.messages.is_empty() {
        ui.add(Label::new(muted(ui, "No Raft messages are in flight.")).wrap());
        return;
    }
    ui.label(muted(ui, format!("{} in flight", counted(view.messages.len() as u64, "Raft message"))));
    ui.spacing_mut().item_spacing.y = 0.0;
    let height = ROW.max(ui.spacing().interact_size.y - 4.0);
    let reading = view.message.as_ref().map(|message| message.number);
    for row in &view.messages {
        if row_ui(ui, height, row, reading == Some(row.number)) {
            out.push(Intent::Pause);
            out.push(Intent::Seek { secs: view.secs });
            out.push(Intent::ReadMessage(Some(row.number)));
        }
    }
}

/// Draws the button that runs to the next Raft message.
pub(crate) fn next_ui(ui: &mut Ui, out: &mut Outbox) {
    let hint = "Run until the next Raft message other than a heartbeat, then pause";
    if ui.button("Next message").on_hover_text(hint).clicked() {
        out.push(Intent::RunTo(StopCondition::Word));
    }
}

fn row_ui(ui: &mut Ui, height: f32, row: &MessageRow, read: bool) -> bool {
    let colours = UiColours::of(ui);
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::click());
    let (from, to) = row.ends;
    let name = format!("{} to {}, {}", from, to, row.brief);
    response.widget_info(|| egui::WidgetInfo::selected(egui::WidgetType::Button, true, read, &name));
    if read || response.hovered() || response.has_focus() {
        ui.painter().rect_filled(rect, CornerRadius::ZERO, colours.panel_alt);
    }
    if read {
        let edge = Rect::from_min_size(rect.min, vec2(2.0, rect.height()));
        ui.painter().rect_filled(edge, CornerRadius::ZERO, colours.accent);
    }
    let middle = rect.center().y;
    let glyph = Rect::from_center_size(pos2(rect.left() + 16.0, middle), vec2(12.0, 10.0));
    paint_shape(ui, glyph, row.shape, colours.term(row.term));
    for (x, replica) in [(32.0, from), (62.0, to)] {
        let at = pos2(rect.left() + x, middle);
        ui.painter().text(at, egui::Align2::LEFT_CENTER, replica, strong_font(12.5), colours.text);
    }
    let way = [pos2(rect.left() + 44.0, middle), pos2(rect.left() + 57.0, middle)];
    ui.painter().line_segment(way, Stroke::new(1.4, colours.muted));
    wedge(ui, way[1], -5.0, colours.muted);
    paint_label(ui, pos2(rect.right() - 8.0, middle), egui::Align2::RIGHT_CENTER, &row.brief);
    response.clicked()
}

/// Shows a message's expected effect and its fields.
pub(crate) fn message_ui(ui: &mut Ui, message: &MessageView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 2.0;
    ui.horizontal(|ui| {
        ui.label(strong(message.title, 14.0));
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            if ui.button("Done").on_hover_text("Close this message").clicked() {
                out.push(Intent::ReadMessage(None));
            }
        });
    });
    ui.add(Label::new(&message.outlook).wrap());
    ui.add_space(2.0);
    Grid::new("fields").num_columns(2).spacing(vec2(12.0, 1.0)).min_row_height(15.0).show(ui, |ui| {
        for (name, value) in &message.fields {
            ui.label(muted(ui, *name));
            ui.add(Label::new(egui::RichText::new(value).font(medium_font(12.0))).wrap());
            ui.end_row();
        }
    });
}

/// List and message beside the logs, each with its own scroll bar.
pub(crate) fn aside_ui(ui: &mut Ui, view: &RaftView, list: f32, out: &mut Outbox) {
    column(ui, "messages", list, |ui| messages_ui(ui, view, out));
    if let Some(message) = &view.message {
        let rest = ui.available_width();
        column(ui, "message", rest, |ui| message_ui(ui, message, out));
    }
}

fn column(ui: &mut Ui, name: &str, width: f32, add: impl FnOnce(&mut Ui)) {
    let size = vec2(width, ui.available_height());
    ui.allocate_ui_with_layout(size, Layout::top_down(Align::Min), |ui| {
        let edge = ui.max_rect();
        ui.painter().vline(edge.left() - 5.0, edge.y_range(), Stroke::new(1.0, UiColours::of(ui).line));
        ScrollArea::vertical().id_salt(name).auto_shrink(false).show_with_keys(ui, add);
    });
}

fn wedge(ui: &Ui, tip: egui::Pos2, back: f32, colour: egui::Color32) {
    let points = vec![tip, tip + vec2(back, -back.abs() * 0.7), tip + vec2(back, back.abs() * 0.7)];
    ui.painter().add(egui::Shape::convex_polygon(points, colour, Stroke::NONE));
}

/// Paints a 2D version of a message's shape in the scene.
fn paint_shape(ui: &Ui, rect: Rect, shape: Shape, colour: egui::Color32) {
    let painter = ui.painter();
    match shape {
        Shape::Slabs => {
            for y in [rect.top(), rect.center().y + 1.0] {
                let slab = Rect::from_min_size(pos2(rect.left(), y), vec2(rect.width(), 4.0));
                painter.rect_filled(slab, CornerRadius::same(1), colour);
            }
        }
        Shape::Drum => {
            painter.rect_filled(rect.shrink2(vec2(1.0, 0.0)), CornerRadius::same(4), colour);
        }
        Shape::Bead => {
            painter.circle_filled(rect.center(), 3.5, colour);
        }
        Shape::Wedge => wedge(ui, rect.left_center(), 10.0, colour),
        Shape::Ballot => {
            let square = Rect::from_center_size(rect.center(), vec2(9.0, 9.0));
            painter.rect_stroke(
                square,
                CornerRadius::ZERO,
                Stroke::new(2.0, colour),
                egui::StrokeKind::Inside,
            );
        }
    }
}
