//! The logs of all replicas side by side, painted as cells, with the messages between them.

use egui::{
    Align, Align2, CornerRadius, Layout, Rect, ScrollArea, Sense, Shape, Stroke, StrokeKind, Ui, Vec2, pos2,
    vec2,
};
use switchyard_view::intent::Intent;
use switchyard_view::mark::Mark;
use switchyard_view::panel_layout::MIDDLE;
use switchyard_view::raft::{Cell, RaftRow, RaftView, Safety};
use switchyard_view::scene_state::Thing;
use switchyard_view::words::counted;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::paint_mark;
use crate::message::{aside_ui, message_ui, messages_ui};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

/// Width of a cell with its gap.
const CELL: f32 = 41.0;
/// Width of the names on the left.
const NAMES: f32 = 138.0;
/// Height of bands and indexes on top.
const HEAD: f32 = 32.0;
/// Height of the legend below.
const FOOT: f32 = 18.0;

/// Width of the list of messages beside the logs.
const MESSAGES: f32 = 176.0;
/// Width of a message that is read closely.
const MESSAGE: f32 = 290.0;

/// The logs, and the messages between them: beside them, or below where there is no room.
pub(crate) fn raft_ui(ui: &mut Ui, view: &RaftView, out: &mut Outbox) {
    let height = ui.available_height();
    if ui.available_width() < MIDDLE {
        ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| {
            if let Some(message) = &view.message {
                message_ui(ui, message, out);
            }
            logs(ui, view, height.min(6.0 * 30.0), out);
            messages_ui(ui, view, out);
        });
        return;
    }
    let aside = MESSAGES + if view.message.is_some() { MESSAGE } else { 0.0 };
    let logs_width = ui.available_width() - aside - 20.0;
    ui.horizontal_top(|ui| {
        ui.allocate_ui_with_layout(vec2(logs_width, height), Layout::top_down(Align::Min), |ui| {
            ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| logs(ui, view, height, out));
        });
        ui.add_space(6.0);
        aside_ui(ui, view, MESSAGES - 12.0, out);
    });
}

pub(crate) fn logs(ui: &mut Ui, view: &RaftView, height: f32, out: &mut Outbox) {
    let row = ((height - HEAD - FOOT) / view.rows.len().max(1) as f32).clamp(19.0, 30.0);
    let height = HEAD + FOOT + row * view.rows.len() as f32;
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover());
    response.picture(|| {
        format!("The logs of the control computers: {} agreed", counted(view.committed, "decision"))
    });
    let fit = ((rect.width() - NAMES) / CELL).floor().max(1.0) as usize;
    let sheet = Sheet { rect, row, skip: view.columns.saturating_sub(fit), colours: UiColours::of(ui) };
    sheet.bands(ui, view);
    for (number, replica) in view.rows.iter().enumerate() {
        sheet.replica(ui, view, number, replica, out);
    }
    sheet.on_its_way(ui, view);
    let taken = sheet.committed(ui, view);
    sheet.legend(ui, view, taken.unwrap_or(Rect::NOTHING));
}

struct Sheet {
    rect: Rect,
    row: f32,
    /// Columns on the left that there is no room for.
    skip: usize,
    colours: &'static UiColours,
}

impl Sheet {
    fn x(&self, column: usize) -> f32 {
        self.rect.left() + NAMES + column.saturating_sub(self.skip) as f32 * CELL
    }

    fn y(&self, number: usize) -> f32 {
        self.rect.top() + HEAD + number as f32 * self.row
    }

    fn bands(&self, ui: &Ui, view: &RaftView) {
        for band in view.bands.iter().filter(|band| band.to > self.skip) {
            let (left, right) = (self.x(band.from), self.x(band.to) - 2.0);
            // Where logs disagree, each column is shared by its terms.
            let is_shared = band.terms.len() > 1;
            let (columns, width) = match is_shared {
                true => (band.from.max(self.skip)..band.to, (CELL - 2.0) / band.terms.len() as f32),
                false => (band.from..band.from + 1, right - left),
            };
            for column in columns {
                for (place, term) in band.terms.iter().enumerate() {
                    let corner = pos2(self.x(column) + place as f32 * width, self.rect.top());
                    let rect = Rect::from_min_size(corner, vec2(width, 14.0));
                    ui.painter().rect_filled(rect, CornerRadius::same(2), self.colours.term(*term));
                    let (at, align, words) = match is_shared {
                        true => (rect.center(), Align2::CENTER_CENTER, term.to_string()),
                        false => {
                            (rect.left_center() + vec2(5.0, 0.0), Align2::LEFT_CENTER, format!("term {term}"))
                        }
                    };
                    let clip = ui.painter().with_clip_rect(rect);
                    clip.text(at, align, words, medium_font(11.0), self.colours.on_term);
                }
            }
        }
        for column in self.skip..view.columns {
            let at = pos2(self.x(column) + CELL / 2.0 - 1.0, self.rect.top() + 24.0);
            let index = view.first + column as u64;
            ui.painter().text(
                at,
                Align2::CENTER_CENTER,
                index.to_string(),
                medium_font(11.0),
                self.colours.muted,
            );
        }
    }

    fn replica(&self, ui: &mut Ui, view: &RaftView, number: usize, row: &RaftRow, out: &mut Outbox) {
        let y = self.y(number);
        let names = Rect::from_min_size(pos2(self.rect.left(), y), vec2(NAMES - 6.0, self.row - 3.0));
        let response = ui.interact(names, ui.id().with(("replica", number)), Sense::click());
        let name = format!("Replica {}, {}", row.letter, row.role);
        response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, true, &name));
        if response.hovered() || response.has_focus() {
            ui.painter().rect_filled(names, CornerRadius::same(4), self.colours.panel_alt);
        }
        self.name(ui, names, row);
        let about = format!(
            "{}: term {}, committed {}, applied {}, on disk {}",
            row.letter, row.term, row.commit, row.applied, row.durable
        );
        if response.explained(&about).clicked() {
            out.send(Intent::Select(Some(Thing::Replica(row.id))));
        }
        for column in self.skip..view.columns {
            let at = pos2(self.x(column), y);
            let rect = Rect::from_min_size(at, vec2(CELL - 3.0, self.row - 3.0));
            let cell = row.cells.get(column).copied().unwrap_or(Cell::Empty);
            self.cell(ui, rect, cell);
            let hovered = ui.interact(rect, ui.id().with(("cell", number, column)), Sense::hover());
            hovered.on_hover_ui(|ui| drop(ui.label(cell_in_words(view, column, cell))));
        }
        if let Some(matched) = row.matched.filter(|matched| *matched >= view.first + self.skip as u64) {
            let column = (matched - view.first) as usize;
            let tip = pos2(self.x(column) + CELL - 1.5, y + self.row - 7.0);
            let wedge = vec![tip, tip + vec2(-4.0, 6.0), tip + vec2(4.0, 6.0)];
            ui.painter().add(Shape::convex_polygon(wedge, self.colours.text, Stroke::NONE));
        }
    }

    fn name(&self, ui: &Ui, rect: Rect, row: &RaftRow) {
        let painter = ui.painter();
        let middle = rect.center().y;
        let letter = row.letter.to_string();
        painter.text(
            pos2(rect.left() + 4.0, middle),
            Align2::LEFT_CENTER,
            letter,
            strong_font(13.0),
            self.colours.text,
        );
        painter.text(
            pos2(rect.left() + 20.0, middle),
            Align2::LEFT_CENTER,
            row.role,
            medium_font(12.0),
            self.colours.muted,
        );
        let at = pos2(rect.left() + 92.0, middle);
        match (row.timer, row.mark) {
            (_, Some(mark @ (Mark::Crown | Mark::Cross))) => {
                paint_mark(painter, Rect::from_center_size(at, Vec2::splat(13.0)), mark, self.colours);
            }
            (Some(left), _) => ring(ui, at, left, self.colours),
            (None, _) => {}
        }
        let at = pos2(rect.left() + 104.0, middle);
        painter.text(at, Align2::LEFT_CENTER, &row.timer_words, medium_font(11.0), self.colours.muted);
    }

    fn cell(&self, ui: &Ui, rect: Rect, cell: Cell) {
        let painter = ui.painter();
        let round = CornerRadius::same(3);
        match cell {
            Cell::Empty => {
                let y = rect.center().y;
                let x = rect.center().x;
                painter.hline(x - 5.0..=x + 5.0, y, Stroke::new(1.5, self.colours.line));
            }
            Cell::InSnapshot => {
                painter.rect_filled(rect, round, self.colours.panel_alt);
                let font = medium_font(11.0);
                painter.text(rect.center(), Align2::CENTER_CENTER, "snap", font, self.colours.muted);
            }
            Cell::Entry { term, word, safety } => {
                let colour = self.colours.term(term);
                let (fill, edge, words) = match safety {
                    Safety::Committed => (colour, colour, self.colours.on_term),
                    Safety::Durable => (self.colours.panel, colour, self.colours.text),
                    Safety::Volatile => (self.colours.panel, self.colours.line_strong, self.colours.muted),
                };
                painter.rect(rect, round, fill, Stroke::new(1.8, edge), StrokeKind::Inside);
                let clip = painter.with_clip_rect(rect);
                clip.text(rect.center(), Align2::CENTER_CENTER, word, medium_font(11.0), words);
            }
        }
    }

    /// The cells that the message will fill that is read closely.
    fn on_its_way(&self, ui: &Ui, view: &RaftView) {
        let Some(fill) = view.message.as_ref().and_then(|message| message.fills) else { return };
        let Some(number) = view.rows.iter().position(|row| row.id == fill.replica) else { return };
        let column = |index: u64| index.saturating_sub(view.first) as usize;
        if column(fill.last) < self.skip || fill.last < view.first {
            return;
        }
        let from = pos2(self.x(column(fill.first).max(self.skip)) - 1.5, self.y(number) - 1.5);
        let to = pos2(self.x(column(fill.last) + 1) - 1.5, self.y(number) + self.row - 1.5);
        let rect = Rect::from_min_max(from, to);
        ui.painter().rect_filled(rect, CornerRadius::ZERO, self.colours.panel.gamma_multiply(0.8));
        let corners =
            [rect.left_top(), rect.right_top(), rect.right_bottom(), rect.left_bottom(), rect.left_top()];
        ui.painter().extend(Shape::dashed_line(&corners, Stroke::new(1.8, self.colours.accent), 4.0, 3.0));
        let words = if rect.width() > 60.0 { "on its way" } else { "comes" };
        ui.painter().text(
            rect.center(),
            Align2::CENTER_CENTER,
            words,
            medium_font(11.0),
            self.colours.accent,
        );
    }

    /// One line through all logs: what is left of it is safe.
    fn committed(&self, ui: &Ui, view: &RaftView) -> Option<Rect> {
        let column = (view.committed + 1).checked_sub(view.first)? as usize;
        if column < self.skip || view.rows.is_empty() {
            return None;
        }
        let x = self.x(column) - 1.5;
        let bottom = self.y(view.rows.len());
        ui.painter().vline(x, self.rect.top() + 16.0..=bottom, Stroke::new(2.0, self.colours.text));
        let words = format!("{} agreed", counted(view.committed, "decision"));
        // Near the edge the words end at the line instead of standing under it.
        let (at, anchor) = match self.rect.right() - x < 66.0 {
            true => (pos2(x + 2.0, bottom + 1.0), Align2::RIGHT_TOP),
            false => (pos2(x, bottom + 1.0), Align2::CENTER_TOP),
        };
        Some(ui.painter().text(at, anchor, words, strong_font(11.5), self.colours.text))
    }

    /// As many entries as have room beside the words that have `taken` theirs.
    fn legend(&self, ui: &Ui, view: &RaftView, taken: Rect) {
        let term = view.bands.last().and_then(|band| band.terms.last().copied()).unwrap_or(1);
        let y = self.rect.bottom() - FOOT / 2.0;
        let mut x = self.rect.left() + 4.0;
        let words = [
            (Some(Safety::Committed), "known there as agreed"),
            (Some(Safety::Durable), "only on disk"),
            (Some(Safety::Volatile), "not on disk yet"),
            (None, "the same up to here, as the leader knows"),
        ];
        for (safety, words) in words {
            let words = ui.painter().layout_no_wrap(words.to_owned(), medium_font(11.0), self.colours.muted);
            let width = 21.0 + words.size().x;
            if x < taken.right() + 14.0 && x + width + 8.0 > taken.left() {
                x = taken.right() + 14.0;
            }
            if x + width > self.rect.right() {
                return;
            }
            match safety {
                Some(safety) => {
                    let rect = Rect::from_center_size(pos2(x + 8.0, y), vec2(16.0, 10.0));
                    self.cell(ui, rect, Cell::Entry { term, word: "", safety });
                }
                None => {
                    let tip = pos2(x + 8.0, y - 3.0);
                    let wedge = vec![tip, tip + vec2(-4.0, 6.0), tip + vec2(4.0, 6.0)];
                    ui.painter().add(Shape::convex_polygon(wedge, self.colours.text, Stroke::NONE));
                }
            }
            ui.painter().galley(pos2(x + 21.0, y - words.size().y / 2.0), words, self.colours.muted);
            x += width + 14.0;
        }
    }
}

fn cell_in_words(view: &RaftView, column: usize, cell: Cell) -> String {
    let index = view.first + column as u64;
    let (term, safety) = match cell {
        Cell::Empty => return format!("Entry {index} is not there yet."),
        Cell::InSnapshot => return format!("Entry {index} is part of a snapshot on the disk."),
        Cell::Entry { term, safety, .. } => (term, safety),
    };
    let safety = match safety {
        Safety::Committed => "known as committed here",
        Safety::Durable => "on this disk",
        Safety::Volatile => "not on this disk yet",
    };
    let said = match view.entries.get(column).and_then(Option::as_ref) {
        Some((written, said)) if *written == term => said.as_str(),
        _ => "Another leader wrote something else in this place; one of the two will go.",
    };
    format!("Entry {index}, term {term}, {safety}\n{said}")
}

/// An election timer: a ring that empties.
fn ring(ui: &Ui, at: egui::Pos2, left: f32, colours: &UiColours) {
    ui.painter().circle_stroke(at, 7.0, Stroke::new(1.4, colours.line_strong));
    let steps = (24.0 * left).ceil().max(1.0) as usize;
    let point = |step: usize| {
        let angle = std::f32::consts::TAU * (left * step as f32 / steps as f32 - 0.25);
        at + vec2(angle.cos(), angle.sin()) * 7.0
    };
    ui.painter().add(Shape::line((0..=steps).map(point).collect(), Stroke::new(2.4, colours.text)));
}
