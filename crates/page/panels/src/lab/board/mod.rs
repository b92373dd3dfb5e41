//! A lab's board, as HTML. `web/board.css` lays it out, and `web/shell/board.mjs` handles dragging and the arrow keys.

mod exercise;
mod faults;
mod packing;
mod raft;
mod schedule;
mod sheet;
mod slots;

use egui::Ui;
use switchyard_lessons::lab::{BoardContent, BoardView};

use crate::colors::ACCOUNTS;
use crate::html::{self, Element, group, text};
use crate::ui_colors::{UiColors, ink_on};

pub(crate) fn board_ui(ui: &Ui, view: &BoardView) {
    let content = match &view.content {
        BoardContent::Schedule(schedule) if view.is_open => schedule::editor(ui, schedule),
        BoardContent::Schedule(schedule) => schedule::results(ui, schedule),
        BoardContent::Packing(packing) => packing::board(ui, packing, view.is_open),
        BoardContent::Exercise(exercise) => exercise::board(ui, exercise),
        // A double-click on Time out would spend two moves, so this board doesn't repeat clicks.
        BoardContent::Raft(board) => {
            return html::show(ui, "board", raft::board(ui, board, view.is_open));
        }
        BoardContent::Sheet(sheet) => sheet::board(ui, sheet, view.is_open),
        BoardContent::Slots(slots) => slots::board(ui, slots, view.is_open),
        BoardContent::Faults(faults) => faults::board(faults, view.is_open),
    };
    html::show(ui, "board", content.repeats());
}

/// Gives an element the color that the job with this index has in the scene, when that is colored by job.
fn colored(ui: &Ui, element: Element, index: usize) -> Element {
    let color = UiColors::of(ui).account(((index + 1) % ACCOUNTS) as u8);
    element.set("--job", color.to_hex()).set("--on-job", ink_on(color).to_hex())
}

/// A job's name and a note. The style sheet drops whichever parts don't fit.
fn job_label(name: String, note: &str) -> Element {
    let name = group("b", [text("span.word", "Job "), text("span", name)]);
    group("span.label", [name, text("span.note", note)])
}
