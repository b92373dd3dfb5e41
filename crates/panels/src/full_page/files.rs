//! Your own files: the way into replays and forecasts of a real cluster.

use switchyard_actions::intent::{FullPage, ImportIntent, Intent, NowIntent, Tab};

use super::{Contents, leaves};
use crate::html::{group, text};

const SACCT: &str =
    "TZ=UTC sacct --allusers --duplicates --parsable2 --format=ALL --starttime now-30days > jobs.txt";

pub(super) fn files() -> Contents {
    let pickers = [
        text("button.gold", "Choose files").sends(&Intent::OpenFilePicker),
        text("button", "Choose a folder").sends(&Intent::Import(ImportIntent::PickFolder)),
    ];
    let drop = [
        text("h3", "Drop files here"),
        text("p.muted", "A job trace, slurm.conf, kubectl dump, snapshot, scenario or lab."),
        group("div.row", pickers),
    ];
    let replay = [
        text("h3", "Replay your job history"),
        text(
            "p.muted",
            "See how the same jobs would have run under another policy. Use a CSV file, or export the last 30 days from Slurm:",
        ),
        text("code", SACCT),
    ];
    let snapshots = [
        text("button", "Open the example").sends(&Intent::Now(NowIntent::OpenExample)),
        leaves(text("button", "Take a snapshot"), Intent::OpenTab(Tab::Now)),
    ];
    let forecast = [
        text("h3", "Forecast your queue"),
        text(
            "p.muted",
            "When will a job start, and what happens if you drain some nodes? Open a snapshot of a Slurm or Kubernetes cluster to find out.",
        ),
        group("div.row", snapshots),
    ];
    Contents {
        title: "Simulate your own cluster.",
        subtitle: text("p", "Your files never leave this browser."),
        body: group(
            "div.files",
            [group("div.tile.drop", drop), group("div.tile", replay), group("div.tile", forecast)],
        ),
        footer: vec![
            text("a.button", "All scenes").page_link(FullPage::Scenes),
            leaves(text("button", "Show opened files"), Intent::Import(ImportIntent::Show)),
        ],
    }
}
