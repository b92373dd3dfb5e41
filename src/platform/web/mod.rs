//! The interface between the app and the HTML page around the canvas.

pub(crate) mod embed;
pub(crate) mod exports;
pub(crate) mod host_colors;
mod live_region;
mod preferences;
mod report;

use bevy::prelude::*;

pub(crate) use exports::StateExtras;

use crate::app::AppSystems;
use crate::platform::browser::{Browser, Command};

/// Opens a dialog that is HTML or belongs to the browser.
#[derive(Message)]
pub(crate) enum OpenDialog {
    FilePicker,
    Manual,
    Essay,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<OpenDialog>().add_systems(Update, open_dialogs.in_set(AppSystems::ApplyIntents));
    app.add_plugins((
        exports::plugin,
        embed::plugin,
        host_colors::plugin,
        live_region::plugin,
        preferences::plugin,
        report::plugin,
    ));
}

fn open_dialogs(mut dialogs: MessageReader<OpenDialog>, browser: Res<Browser>) {
    for dialog in dialogs.read() {
        browser.run(match dialog {
            OpenDialog::FilePicker => Command::PickFile,
            OpenDialog::Essay => Command::OpenEssay,
            OpenDialog::Manual => Command::OpenManual,
        });
    }
}
