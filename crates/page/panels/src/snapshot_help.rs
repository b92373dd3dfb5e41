//! How to take a snapshot.

use switchyard_controls::intent::{ForecastIntent, Intent};
use switchyard_queues::Kind;
use switchyard_view::forecast::{DUMP_COMMAND, ONE_LINE, dump_command};

use crate::html::{Element, group, text};
use crate::scene_panel::command;

pub(crate) fn slurm() -> Vec<Element> {
    vec![
        text("h3", "Take a snapshot of Slurm"),
        text(
            "p.muted",
            "Save the script, and run it on a login node. It is read-only, and its -a flag anonymizes user and job names.",
        ),
        command("Copy the Slurm command", ONE_LINE),
        text(
            "p.muted",
            "The output of squeue --json and scontrol show node works too, ideally with slurm.conf and a sacct dump.",
        ),
        group(
            "div.inline",
            [text("button", "Save the script").sends(&Intent::Forecast(ForecastIntent::SaveScript))],
        ),
    ]
}

pub(crate) fn kubernetes() -> Vec<Element> {
    let copy = |kind: Kind| {
        text("button", format!("Copy for {}", kind.project()))
            .set("data-copies", dump_command(kind))
            .set("title", dump_command(kind))
    };
    vec![
        text("h3", "Take a snapshot of Kubernetes"),
        text("p.muted", "With kube-scheduler, run this command:"),
        command("Copy for kube-scheduler", DUMP_COMMAND),
        text(
            "p.muted",
            "Kueue, Volcano and KAI each have their own command. Add the scheduler's ConfigMap too.",
        ),
        group("div.inline", [Kind::Kueue, Kind::Volcano, Kind::Kai].map(copy)),
    ]
}
