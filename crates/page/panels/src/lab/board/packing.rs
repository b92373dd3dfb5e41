//! The packing board: the next pod, and a row of GPUs for each node.

use egui::Ui;
use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{PackingView, Pod, place_piece};

use super::{colored, job_label};
use crate::html::{Element, group, text};

pub(super) fn board(ui: &Ui, view: &PackingView, is_open: bool) -> Element {
    let next = view.next.map(|next| pod(ui, next).set_some("data-piece", is_open.then_some(next.index)));
    let (label, left) = match view.next {
        Some(_) if !is_open => ("Pending", String::new()),
        Some(next) => {
            (if view.is_stuck { "Pending" } else { "Next" }, format!("{} of {}", next.index + 1, view.total))
        }
        None => ("", String::new()),
    };
    let queue =
        group("div.node.arriving", [text("span", label), group("span.gpus", next), text("span", left)]);
    // The first node is at the bottom, as in the rack.
    let nodes = view.nodes.iter().enumerate().rev().map(|(index, (name, pods, free))| {
        let gpus = group("span.gpus", pods.iter().map(|placed| pod(ui, *placed)))
            .with((0..*free).map(|_| text("i", "")));
        let parts = [text("span", name), gpus, text("span", format!("{free} free"))];
        let Some(next) = view.next.filter(|_| is_open) else { return group("div.node", parts) };
        let button = group("button.node", parts).set("aria-label", format!("Place on {name}: {free} free"));
        button.sends(&Intent::Lab(place_piece(next.index, index + 1)))
    });
    group("div.board.packing", [queue])
        .with(nodes)
        .set("--columns", view.gpus_per_node)
        .set("data-stuck", view.is_stuck)
}

fn pod(ui: &Ui, pod: Pod) -> Element {
    let element =
        group("span.job", [job_label((pod.index + 1).to_string(), &counted(pod.gpus.into(), "GPU"))]);
    colored(ui, element.set("--w", pod.gpus), pod.index)
}
