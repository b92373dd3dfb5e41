//! The logs of all replicas side by side, painted as cells, with the messages between them.

use egui::{Align, Layout, ScrollArea, Sense, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, grouped};
use switchyard_drawing::raft::{Grid, Safety};
use switchyard_drawing::{Bar, BarStyle, Canvas, Color, Label, Rect, Swatch, legend, point};
use switchyard_view::raft::{Cell, RaftRow, RaftView};

use crate::access::Accessible;
use crate::drawing;
use crate::focus::KeyboardScroll;
use crate::message::{aside_ui, message_ui, messages_ui};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::rule;

/// Width of a cell with its gap.
const CELL: f64 = 50.0;
/// Width of the replica names on the left, with and without the time left on their election timers.
const NAMES: f64 = 126.0;
const SHORT_NAMES: f64 = 92.0;
/// Below this width, the names give up room to the log.
const NARROW: f64 = 440.0;
/// Height of the term bands and indexes on top.
const HEAD: f64 = 36.0;
/// Height of a line of text below the logs.
const LINE: f64 = 18.0;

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

fn logs(ui: &mut Ui, view: &RaftView, height: f32, out: &mut Outbox) {
    // The canvas is open at the bottom, because the legend may wrap.
    let mut canvas = drawing::canvas(ui, ui.available_rect_before_wrap().with_max_y(f32::INFINITY));
    let (Rect { left, top, width, .. }, rows) = (canvas.bounds, view.rows.len());
    let row = ((f64::from(height) - HEAD - 3.0 * LINE) / rows.max(1) as f64).clamp(22.0, 30.0);
    let names = if width < NARROW { SHORT_NAMES } else { NAMES };
    let (columns, bottom) = (((width - names) / CELL).max(1.0) as usize, top + HEAD + row * rows as f64);
    let grid = Grid::new(
        Rect::between(left, top + LINE, left + names + CELL * columns as f64, bottom),
        names,
        rows,
        columns,
    );
    let sheet = Sheet { view, grid, skip: view.columns.saturating_sub(columns) };

    let color = Color::Term(view.bands.last().and_then(|band| band.terms.last().copied()).unwrap_or(1));
    let items = [
        (Swatch::Entry(color, Safety::Committed), "Committed"),
        (Swatch::Entry(color, Safety::Durable), "On disk"),
        (Swatch::Entry(color, Safety::Volatile), "In memory only"),
        (Swatch::Wedge, "Matches the leader up to here"),
    ];
    let end =
        bottom + LINE + legend(&mut canvas, Rect::new(left, bottom + LINE, width, f64::INFINITY), &items);
    ui.allocate_response(vec2(width as f32, (end - top) as f32), Sense::hover()).picture(|| {
        format!("The logs of the Raft replicas, with {} committed", counted(view.committed, "entry"))
    });
    // This label comes first, so that it replaces those of the entries below it.
    let in_flight = sheet.in_flight();
    if let Some(bar) = &in_flight {
        bar.label(&mut canvas, "in flight", &["in flight"]);
    }
    view.diagram(sheet.skip).draw_rows(&mut canvas, &grid);
    in_flight.iter().for_each(|bar| bar.draw(&mut canvas, "in flight"));
    sheet.terms(&mut canvas);
    sheet.commit_line(&mut canvas);
    for (number, replica) in view.rows.iter().enumerate() {
        sheet.replica_ui(ui, &mut canvas, number, replica, out);
    }
    drawing::paint(ui, canvas);
}

/// What this tab adds to the diagram.
struct Sheet<'a> {
    view: &'a RaftView,
    grid: Grid,
    /// The number of leading log columns that are hidden because they don't fit.
    skip: usize,
}

impl Sheet<'_> {
    fn cell(&self, row: usize, column: usize) -> Rect {
        self.grid.cell(row, column.saturating_sub(self.skip))
    }

    /// The cell of a log index, unless it is too old to be shown.
    fn cell_at(&self, row: usize, index: u64) -> Option<Rect> {
        Some(self.grid.cell(row, index.checked_sub(self.view.first + self.skip as u64)? as usize))
    }

    /// The terms above the columns. Where logs disagree, each column is shared by its terms.
    fn terms(&self, canvas: &mut Canvas) {
        for band in self.view.bands.iter().filter(|band| band.to > self.skip) {
            let columns = band.from.max(self.skip)..band.to;
            let span = if band.terms.len() > 1 { 1 } else { columns.len() };
            let width = (CELL * span as f64 - 3.0) / band.terms.len() as f64;
            for column in columns.step_by(span) {
                for (place, term) in band.terms.iter().enumerate() {
                    let left = self.cell(0, column).left + 1.5 + place as f64 * width;
                    let bar = Bar::new(
                        Rect::new(left, canvas.bounds.top, width, 16.0),
                        Color::Term(*term),
                        BarStyle::Solid,
                    );
                    bar.draw(canvas, "term");
                    bar.label(canvas, "term", &[&format!("term {term}"), &term.to_string()]);
                }
            }
        }
    }

    /// The replica's button, the tooltips of its entries, and how far its log matches the leader's.
    fn replica_ui(&self, ui: &Ui, canvas: &mut Canvas, number: usize, row: &RaftRow, out: &mut Outbox) {
        let response =
            ui.interact(self.grid.name(number).into(), ui.id().with(("replica", number)), Sense::click());
        let name = format!("Replica {} ({})", row.letter, row.role);
        response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, true, &name));
        if response.hovered() || response.has_focus() {
            ui.painter().rect_filled(response.rect, 4, UiColours::of(ui).panel_alt);
        }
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
            let first = self.grid.cell(number, 0);
            let label = Label::start(first.left + 6.0, first.center().y).halo();
            canvas.label("behind", label.plain(&format!("Behind, with {on_disk}"), Color::Muted));
            return;
        }
        for (column, cell) in row.cells.iter().enumerate().skip(self.skip) {
            let hovered = ui.interact(
                self.cell(number, column).into(),
                ui.id().with(("cell", number, column)),
                Sense::hover(),
            );
            hovered.on_hover_ui(|ui| drop(ui.label(cell_in_words(self.view, column, *cell))));
        }
        if let Some(cell) = row.matched.and_then(|index| self.cell_at(number, index)) {
            canvas.wedge("match", point(cell.right(), cell.bottom() - 6.0));
        }
    }

    /// The cells that the selected message is going to fill.
    fn in_flight(&self) -> Option<Bar> {
        let fill = self.view.message.as_ref()?.fills?;
        let row = self.view.rows.iter().position(|row| row.id == fill.replica)?;
        let (first, last) =
            (self.cell_at(row, fill.first).unwrap_or(self.grid.cell(row, 0)), self.cell_at(row, fill.last)?);
        Some(Bar::new(
            Rect::between(first.left, first.top, last.right(), last.bottom()),
            Color::Now,
            BarStyle::Planned,
        ))
    }

    /// One line through all logs. Everything to its left is committed.
    fn commit_line(&self, canvas: &mut Canvas) {
        let Some(below) = self.cell_at(self.view.rows.len(), self.view.committed + 1) else { return };
        let ends = [point(below.left, canvas.bounds.top + LINE), point(below.left, below.top)];
        canvas.line("commit", &ends).stroke(Color::Ink, 2.0, 1.0);
        let text = format!("{} committed", counted(self.view.committed, "entry"));
        canvas.label(
            "commit",
            Label::middle(below.left, below.top + LINE / 2.0).nudged().bold(&text, Color::Ink),
        );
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
