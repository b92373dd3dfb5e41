//! The Shortcuts dialog.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap;

use crate::html::{Dialog, Element, group, text};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    Actions,
    Playback,
    Views,
    Page,
}

impl Section {
    const fn of(intent: &Intent) -> Self {
        match intent {
            Intent::KillNode
            | Intent::KillLeader
            | Intent::OpenMenu
            | Intent::KillOrRestartSelected
            | Intent::PartitionDuringWrite
            | Intent::TakePen(_)
            | Intent::Heal
            | Intent::ToggleBackfill
            | Intent::ShowPolicies(_)
            | Intent::Undo => Section::Actions,
            Intent::PlayPause
            | Intent::RunTo(_)
            | Intent::GoLive
            | Intent::Faster
            | Intent::Slower
            | Intent::SameStartAgain => Section::Playback,
            Intent::OpenTab(_) | Intent::ToggleDock => Section::Views,
            _ => Section::Page,
        }
    }
}

pub(crate) fn help_ui(ctx: &Context) {
    let keys_of = |section| {
        let rows = keymap::ROWS.iter().filter(|row| Section::of(&row.intent) == section);
        keys(rows.map(|row| (row.key.label(), row.words)))
    };
    let sections = [
        ("Actions", keys_of(Section::Actions)),
        ("Playback", keys_of(Section::Playback)),
        ("Views", keys_of(Section::Views)),
        ("Page", keys_of(Section::Page)),
        ("Camera", keys(keymap::CAMERA.into_iter())),
        ("Controls", keys(keymap::PANELS.into_iter())),
    ];
    let sections =
        group("div.sections", sections.map(|(title, keys)| group("div", [text("h3", title), keys])));
    Dialog::new("help", "Shortcuts", Intent::ToggleHelp)
        .show(ctx, vec![shortcuts_switch(), group("div.scroller", [sections]).set("tabindex", 0)]);
}

/// The help for a scene that has its own shortcuts, and no cluster to explain.
pub(crate) fn shortcuts_ui(ctx: &Context, shortcuts: &[(&str, &str)]) {
    Dialog::new("shortcuts", "Shortcuts", Intent::ToggleHelp)
        .show(ctx, vec![shortcuts_switch(), keys(shortcuts.iter().copied())]);
}

/// `web/shell/shortcuts.mjs` owns this setting, because the HTML parts of the page have shortcuts too.
fn shortcuts_switch() -> Element {
    text("button.shortcuts", "Use letters, digits and symbols as shortcuts")
        .set("role", "switch")
        .set("data-toggles-shortcuts", "")
}

fn keys<'a>(rows: impl Iterator<Item = (impl Into<String>, &'a str)>) -> Element {
    group("dl", rows.flat_map(|(key, words)| [text("dt", key), text("dd.muted", words)]))
}
