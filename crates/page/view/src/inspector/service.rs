//! Inspector views for the storage and accounting services.

use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, counted_are};
use switchyard_controls::intent::Intent;
use switchyard_sim::{Command, Event, World};

use super::{InspectorView, Tone, act, command_act};

pub(super) fn accounting(world: &World) -> InspectorView {
    let mut view = InspectorView::new(world, Thing::Accounting);
    let accounting = world.accounting();
    let queue = world.accounting_queue() as u64;
    if world.has_hidden_faults() {
        view.say("keeps a history of all jobs");
        view.detail = "Use the terminal to check whether it is working.".to_owned();
        return view;
    } else if accounting.is_down() {
        view.chip("down", Tone::Bad, Some(Mark::Cross));
        view.headline = "The accounting daemon is down.".to_owned();
    } else if accounting.is_frozen() {
        view.chip("frozen", Tone::Bad, Some(Mark::Cross));
        view.headline = "The accounting database is not responding.".to_owned();
    } else {
        view.up_chip();
        view.say("keeps a history of all jobs");
    }
    view.detail = match queue {
        0 if accounting.is_down() || accounting.is_frozen() => {
            "Jobs still start and end normally.".to_owned()
        }
        0 => "The leader sends it a record whenever a job starts or ends.".to_owned(),
        _ => format!(
            "Jobs still start and end normally. {} queued at the controller.",
            counted_are(queue, "record")
        ),
    };
    view.fact("Queued", counted(queue, "record"));
    view.about("Committed job starts and ends that are not in the database yet. sdiag calls this the DBD Agent queue.");
    view.fact("Stored", counted(accounting.records().len() as u64, "record"));
    view.acts.push(act(Intent::KillOrRestartSelected, if accounting.is_down() { "Restart" } else { "Kill" }));
    view.acts.push(match accounting.is_frozen() {
        true => command_act(world, Command::ThawDatabase),
        false => command_act(world, Command::FreezeDatabase),
    });
    view
}

pub(super) fn storage(world: &World) -> InspectorView {
    let mut view = InspectorView::new(world, Thing::Storage);
    if world.has_hidden_faults() {
        view.say("holds controller state and the database");
        view.detail = "Use the terminal to check whether it is working.".to_owned();
        return view;
    } else if world.storage_is_read_only() {
        view.chip("read-only", Tone::Bad, Some(Mark::Cross));
        view.headline = "The controller's state directory is read-only.".to_owned();
        view.detail =
            "New jobs are rejected because their scripts cannot be saved. Accepted jobs are not affected."
                .to_owned();
        view.acts.push(command_act(world, Command::MakeStorageWritable));
    } else {
        view.up_chip();
        view.say("holds the script of every job");
        view.detail =
            "Scheduling decisions are stored separately, in the Raft log on each replica's own disk."
                .to_owned();
        view.acts.push(command_act(world, Command::MakeStorageReadOnly));
    }
    let refused = |event: &Event| matches!(event, Event::SubmissionRefused(_));
    let refused = world.events().iter().filter(|record| refused(&record.event)).count();
    view.fact("Rejected", counted(refused as u64, "job"));
    view.about("Jobs in the event history that were rejected because their script could not be saved.");
    view
}
