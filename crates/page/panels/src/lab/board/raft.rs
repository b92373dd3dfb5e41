//! The Raft board. The caption keeps the teacher's task, so a line above the replicas says what each move does.

use egui::Ui;
use switchyard_lessons::lab::RaftBoard;
use switchyard_view::scenes::raft;

use crate::html::{Element, group, text};
use crate::raft_by_hand::{column, replicas};

pub(super) fn board(ui: &Ui, board: &RaftBoard, is_open: bool) -> Element {
    let (stage, predicted) = raft::stage(&board.session);
    if !is_open {
        return replicas(ui, &stage, false);
    }
    let news = match predicted.as_ref().or(board.outcomes().last()) {
        Some(outcome) => vec![text("b", format!("{} ", outcome.title)), text("span", &outcome.body)],
        None => {
            vec![text("span", "Nothing happens until you make it happen. Each ring is an election timer.")]
        }
    };
    let moves = board.most_moves.map(|most| text("b", format!("Moves: {} of {most}", board.moves_used())));
    let line = group("div.last-move", [group("p", news).set("role", "status")]).with(moves);
    group("div.raft-board", [line, replicas(ui, &stage, true).with(column(&stage, ui.max_rect(), false))])
}
