//! How to make a snapshot.

use egui::{Id, Label, RichText, Ui};
use switchyard_actions::intent::{Intent, NowIntent};
use switchyard_queues::Kind;
use switchyard_view::now::{DUMP_COMMAND, ONE_LINE, dump_command};

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::widgets::{copy_button, gold_button, intent_button, muted, small, strong};

/// The tab without a snapshot.
pub(super) fn intro_ui(ui: &mut Ui, out: &mut Outbox) {
    ui.set_max_width(ui.available_width().min(760.0));
    ui.add_space(2.0);
    ui.label(strong("When will my job start? What if I drain these nodes?", 16.0)).heading();
    ui.label(muted(
        ui,
        "Open a snapshot of your cluster to forecast its queue under its own configuration. \
         Your data never leaves the browser.",
    ));
    gold_button(ui, "Open the example", Intent::Now(NowIntent::OpenExample), out);
    ui.add_space(8.0);
    steps_ui(ui, out);
}

pub(super) fn steps_ui(ui: &mut Ui, out: &mut Outbox) {
    ui.label(strong("Take a snapshot", 13.5)).heading();
    ui.horizontal(|ui| {
        intent_button(ui, "Save the script", Intent::Now(NowIntent::SaveScript), out);
        ui.add(
            Label::new(
                "Run it on a login node. The script is read-only, and -a anonymizes user and job names.",
            )
            .wrap(),
        );
    });
    command_ui(ui, "Copy command", ONE_LINE);
    ui.horizontal_wrapped(|ui| {
        intent_button(ui, "Open a snapshot", Intent::OpenFilePicker, out);
        ui.label("or drop it on the page.");
    });
    ui.label(small(
        ui,
        "You can also use the output of squeue --json and scontrol show node, ideally with \
         slurm.conf and a sacct dump. For Kubernetes, use one of these commands. With \
         Kueue, Volcano or KAI, also add the scheduler's ConfigMap:",
    ));
    command_ui(ui, "Copy for kube-scheduler", DUMP_COMMAND);
    for kind in [Kind::Kueue, Kind::Volcano, Kind::Kai] {
        command_ui(ui, &format!("Copy for {}", kind.project()), dump_command(kind));
    }
}

pub(super) fn command_ui(ui: &mut Ui, words: &str, command: &str) {
    ui.horizontal(|ui| {
        copy_button(ui, Id::new(words), words, command);
        ui.add(Label::new(RichText::new(command).monospace()).selectable(true).wrap());
    });
}
