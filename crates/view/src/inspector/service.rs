//! The services beside the control plane, explained.

use switchyard_sim::{Command, Event, World};

use super::{InspectorView, Tone, act, command_act};
use crate::intent::Intent;
use crate::mark::Mark;
use crate::scene_state::Thing;
use crate::words::counted;

pub(super) fn accounting(world: &World) -> InspectorView {
    let mut view = InspectorView::new(world, Thing::Accounting);
    let accounting = world.accounting();
    let queue = world.accounting_queue() as u64;
    if world.has_hidden_faults() {
        view.headline =
            "It writes to its database which job ran when. Whether it works, only its tools can tell."
                .to_owned();
        return view;
    } else if accounting.is_down() {
        view.chip("down", Tone::Bad, Some(Mark::Cross));
        view.headline = "Its daemon is dead. Jobs start and end all the same.".to_owned();
    } else if accounting.is_frozen() {
        view.chip("frozen", Tone::Bad, Some(Mark::Cross));
        view.headline = "Its database answers nobody. Jobs start and end all the same.".to_owned();
    } else {
        view.chip("up", Tone::Plain, None);
        view.headline = "It writes to its database which job ran when, and how it ended.".to_owned();
    }
    view.evidence = match queue {
        0 => "The leader sends it every start and end that is committed.".to_owned(),
        _ => "What it lacks waits at the controller, and none of it is lost.".to_owned(),
    };
    view.fact("queue", counted(queue, "record"));
    view.about(
        "Starts and ends that are committed and not in the database: what sdiag calls the DBD agent's queue.",
    );
    view.fact("database", counted(accounting.records().len() as u64, "record"));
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
        view.headline =
            "It holds the controller's state and the database. Whether it works, only its tools can tell."
                .to_owned();
        return view;
    } else if world.storage_is_read_only() {
        view.chip("read-only", Tone::Bad, Some(Mark::Cross));
        view.headline = "No script can be saved: new jobs are refused with an I/O error.".to_owned();
        view.evidence = "This does not affect jobs that were accepted before.".to_owned();
        view.acts.push(command_act(world, Command::MakeStorageWritable));
    } else {
        view.chip("up", Tone::Plain, None);
        view.headline = "The controller saves the script of each new job here.".to_owned();
        view.evidence = "Its decisions stand in the log, on the replicas' own disks.".to_owned();
        view.acts.push(command_act(world, Command::MakeStorageReadOnly));
    }
    let refused = |event: &Event| matches!(event, Event::SubmissionRefused(_));
    let refused = world.events().iter().filter(|record| refused(&record.event)).count();
    view.fact("refused", counted(refused as u64, "job"));
    view.about(
        "Jobs that were refused because their script could not be saved, as far back as the events reach.",
    );
    view
}
