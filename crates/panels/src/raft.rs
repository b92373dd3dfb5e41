//! The logs of all replicas side by side, painted as cells, with the messages between them.

use std::sync::Arc;

use egui::{
    Align, Align2, CornerRadius, Galley, Layout, Pos2, Rect, ScrollArea, Sense, Shape, Stroke, StrokeKind,
    Ui, Vec2, pos2, vec2,
};
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, grouped};
use switchyard_view::raft::{Cell, RaftRow, RaftView, Safety};

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::paint_mark;
use crate::message::{aside_ui, message_ui, messages_ui};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_dashed_rect, paint_label, rule, strong_font};

/// Width of a cell with its gap.
const CELL: f32 = 50.0;
/// Width of the replica names on the left, with and without the time left on their election timers.
const NAMES: f32 = 146.0;
const SHORT_NAMES: f32 = 110.0;
/// Below this width, the names give up room to the log.
const NARROW: f32 = 440.0;
/// Height of the term bands and indexes on top.
const HEAD: f32 = 36.0;
/// Height of a line of text below the logs.
const LINE: f32 = 18.0;

/// Width of the list of messages beside the logs.
const MESSAGES: f32 = 230.0;
/// Width of the selected message.
const MESSAGE: f32 = 290.0;
/// From this width on, the messages fit beside the logs.
const WIDE: f32 = 900.0;

/// The logs, with the messages below them or, in a wide panel, beside them.
pub(crate) fn raft_ui(ui: &mut Ui, view: &RaftView, out: &mut Outbox) {
    let height = ui.available_height();
    if ui.available_width() < WIDE {
        ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| {
            if let Some(message) = &view.message {
                ui.scope(|ui| message_ui(ui, message, out));
                rule(ui);
            }
            logs(ui, view, height, out);
            rule(ui);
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
    let (width, colours) = (ui.available_width(), UiColours::of(ui));
    let legend = legend_items(ui, width);
    let legend_height = legend.last().map_or(0.0, |item| item.offset.y + LINE);
    let around = HEAD + LINE + legend_height;
    let row = ((height - around) / view.rows.len().max(1) as f32).clamp(20.0, 30.0);
    let (rect, response) =
        ui.allocate_exact_size(vec2(width, around + row * view.rows.len() as f32), Sense::hover());
    response.picture(|| {
        format!("The logs of the Raft replicas, with {} committed", counted(view.committed, "entry"))
    });
    let names = if width < NARROW { SHORT_NAMES } else { NAMES };
    let fit = ((width - names) / CELL).floor().max(1.0) as usize;
    let sheet = Sheet { rect, row, names, skip: view.columns.saturating_sub(fit), colours };
    sheet.bands(ui, view);
    for (number, replica) in view.rows.iter().enumerate() {
        sheet.replica(ui, view, number, replica, out);
    }
    sheet.on_its_way(ui, view);
    sheet.committed(ui, view);
    sheet.legend(ui, view, legend);
}

struct LegendItem {
    /// The kind of cell that it explains, or none for the match index marker.
    safety: Option<Safety>,
    words: Arc<Galley>,
    offset: Vec2,
}

/// Lays the legend out in as many lines as `width` requires.
fn legend_items(ui: &Ui, width: f32) -> [LegendItem; 4] {
    let mut next = Vec2::ZERO;
    [
        (Some(Safety::Committed), "Committed"),
        (Some(Safety::Durable), "On disk"),
        (Some(Safety::Volatile), "In memory only"),
        (None, "Matches the leader up to here"),
    ]
    .map(|(safety, words)| {
        let words = ui.painter().layout_no_wrap(words.to_owned(), medium_font(12.0), UiColours::of(ui).muted);
        let needed = 21.0 + words.size().x;
        let offset = if next.x + needed > width { vec2(0.0, next.y + LINE) } else { next };
        next = offset + vec2(needed + 14.0, 0.0);
        LegendItem { safety, words, offset }
    })
}

struct Sheet {
    rect: Rect,
    row: f32,
    /// Width of the replica names.
    names: f32,
    /// Columns on the left that there is no room for.
    skip: usize,
    colours: &'static UiColours,
}

impl Sheet {
    fn x(&self, column: usize) -> f32 {
        self.rect.left() + self.names + column.saturating_sub(self.skip) as f32 * CELL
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
                    let rect = Rect::from_min_size(corner, vec2(width, 16.0));
                    ui.painter().rect_filled(rect, CornerRadius::same(2), self.colours.term(*term));
                    let (at, align, words) = match is_shared || (width < CELL && *term > 9) {
                        true => (rect.center(), Align2::CENTER_CENTER, term.to_string()),
                        false => {
                            (rect.left_center() + vec2(5.0, 0.0), Align2::LEFT_CENTER, format!("term {term}"))
                        }
                    };
                    let clip = ui.painter().with_clip_rect(rect);
                    clip.text(at, align, words, medium_font(12.0), self.colours.on_term);
                }
            }
        }
        for column in self.skip..view.columns {
            let at = pos2(self.x(column) + CELL / 2.0 - 1.0, self.rect.top() + 27.0);
            let index = view.first + column as u64;
            paint_label(ui, at, Align2::CENTER_CENTER, &index.to_string());
        }
    }

    fn replica(&self, ui: &mut Ui, view: &RaftView, number: usize, row: &RaftRow, out: &mut Outbox) {
        let y = self.y(number);
        let names = Rect::from_min_size(pos2(self.rect.left(), y), vec2(self.names - 6.0, self.row - 3.0));
        let response = ui.interact(names, ui.id().with(("replica", number)), Sense::click());
        let name = format!("Replica {} ({})", row.letter, row.role);
        response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, true, &name));
        if response.hovered() || response.has_focus() {
            ui.painter().rect_filled(names, CornerRadius::same(4), self.colours.panel_alt);
        }
        self.name(ui, names, row);
        let on_disk = format!("{} on disk", counted(row.durable, "entry"));
        let about = match row.mark {
            Some(Mark::Cross) => format!("Replica {} is down, with {on_disk}.", row.letter),
            _ => format!(
                "Replica {} is in term {}, with {on_disk}, {} committed and {} applied.",
                row.letter,
                row.term,
                grouped(row.commit),
                grouped(row.applied)
            ),
        };
        if response.explained(&about).clicked() {
            out.push(Intent::Select(Some(Thing::Replica(row.id))));
        }
        // A replica that has fallen behind the visible columns must not look as if it had lost its log.
        if row.durable > 0 && row.cells.iter().skip(self.skip).all(|cell| *cell == Cell::Empty) {
            let (at, words) = (pos2(self.x(0), names.center().y), format!("Behind, with {on_disk}"));
            paint_label(ui, at, Align2::LEFT_CENTER, &words);
            return;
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
            self.match_marker(ui, pos2(self.x(column) + CELL - 1.5, y + self.row - 7.0));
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
        paint_label(ui, pos2(rect.left() + 17.0, middle), Align2::LEFT_CENTER, &format!("({})", row.role));
        let at = pos2(rect.left() + 92.0, middle);
        match (row.timer, row.mark) {
            (_, Some(mark @ (Mark::Crown | Mark::Cross))) => {
                paint_mark(painter, Rect::from_center_size(at, Vec2::splat(13.0)), mark, self.colours);
            }
            (Some(left), _) => ring(ui, at, left, self.colours),
            (None, _) => {}
        }
        if self.names >= NAMES {
            let at = pos2(rect.left() + 104.0, middle);
            paint_label(ui, at, Align2::LEFT_CENTER, &row.timer_words);
        }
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
                paint_label(ui, rect.center(), Align2::CENTER_CENTER, "snap");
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
                clip.text(rect.center(), Align2::CENTER_CENTER, word, medium_font(12.0), words);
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
        paint_dashed_rect(ui.painter(), rect, Stroke::new(1.8, self.colours.accent), 4.0, 3.0);
        ui.painter().text(
            rect.center(),
            Align2::CENTER_CENTER,
            "in flight",
            medium_font(12.0),
            self.colours.accent,
        );
    }

    /// One line through all logs: what is left of it is safe.
    fn committed(&self, ui: &Ui, view: &RaftView) {
        let Some(column) = (view.committed + 1).checked_sub(view.first) else { return };
        let column = column as usize;
        if column < self.skip || view.rows.is_empty() {
            return;
        }
        let x = self.x(column) - 1.5;
        let bottom = self.y(view.rows.len());
        ui.painter().vline(x, self.rect.top() + 18.0..=bottom, Stroke::new(2.0, self.colours.text));
        let words = format!("{} committed", counted(view.committed, "entry"));
        let words = ui.painter().layout_no_wrap(words, strong_font(12.0), self.colours.text);
        let left = (x - words.size().x / 2.0).min(self.rect.right() - words.size().x);
        ui.painter().galley(pos2(left, bottom + 1.0), words, self.colours.text);
    }

    fn legend(&self, ui: &Ui, view: &RaftView, items: [LegendItem; 4]) {
        let term = view.bands.last().and_then(|band| band.terms.last().copied()).unwrap_or(1);
        let origin = pos2(self.rect.left(), self.y(view.rows.len()) + 1.5 * LINE);
        for LegendItem { safety, words, offset } in items {
            let at = origin + offset;
            match safety {
                Some(safety) => {
                    let rect = Rect::from_center_size(at + vec2(8.0, 0.0), vec2(16.0, 10.0));
                    self.cell(ui, rect, Cell::Entry { term, word: "", safety });
                }
                None => self.match_marker(ui, at + vec2(8.0, -3.0)),
            }
            ui.painter().galley(at + vec2(21.0, -words.size().y / 2.0), words, self.colours.muted);
        }
    }

    fn match_marker(&self, ui: &Ui, tip: Pos2) {
        let wedge = vec![tip, tip + vec2(-4.0, 6.0), tip + vec2(4.0, 6.0)];
        ui.painter().add(Shape::convex_polygon(wedge, self.colours.text, Stroke::NONE));
    }
}

fn cell_in_words(view: &RaftView, column: usize, cell: Cell) -> String {
    let index = view.first + column as u64;
    let (term, safety) = match cell {
        Cell::Empty => return format!("This replica does not have entry {index} yet."),
        Cell::InSnapshot => return format!("Entry {index} has been compacted into a snapshot."),
        Cell::Entry { term, safety, .. } => (term, safety),
    };
    let safety = match safety {
        Safety::Committed => "committed",
        Safety::Durable => "on disk",
        Safety::Volatile => "in memory only",
    };
    let said = match view.entries.get(column).and_then(Option::as_ref) {
        Some((written, said)) if *written == term => said.as_str(),
        _ => "Another leader wrote a different entry at this index. One of the two will be overwritten.",
    };
    format!("Entry {index}, term {term}, {safety}\n{said}")
}

/// An election timer: a ring that empties.
fn ring(ui: &Ui, at: Pos2, left: f32, colours: &UiColours) {
    ui.painter().circle_stroke(at, 7.0, Stroke::new(1.4, colours.line_strong));
    let steps = (24.0 * left).ceil().max(1.0) as usize;
    let point = |step: usize| {
        let angle = std::f32::consts::TAU * (left * step as f32 / steps as f32 - 0.25);
        at + vec2(angle.cos(), angle.sin()) * 7.0
    };
    ui.painter().add(Shape::line((0..=steps).map(point).collect(), Stroke::new(2.4, colours.text)));
}
