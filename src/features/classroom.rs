//! Connects the app to the teacher's and the student's dialogs, which are HTML: see `web/shell/classroom/`.

use bevy::prelude::*;
use switchyard_controls::intent::TeachIntent;
use switchyard_controls::location::LessonKind;
use switchyard_lessons::lab::{Move, Session, Task};
use switchyard_link::write_moves;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::features::Routed;
use crate::features::labs::Labs;
use crate::platform::browser::{Browser, Command};
use crate::state::page::Page;

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<TeachIntent>>();
    app.add_systems(Update, (open_dialogs, tell_shell, report_leaving).in_set(AppSystems::Publish));
}

/// The challenge of the current step. In an assignment, it starts with the student's best script from earlier attempts.
pub(crate) fn task(session: &Session, browser: &Browser) -> Option<Task> {
    let mut task = session.task()?;
    if !task.is_own
        && let Some(script) = browser.assigned_script(&session.lab().text, &task.step)
    {
        task.script = script.into();
    }
    Some(task)
}

fn open_dialogs(mut requests: MessageReader<Routed<TeachIntent>>, labs: Res<Labs>, browser: Res<Browser>) {
    for Routed(request) in requests.read() {
        browser.run(match request {
            TeachIntent::Assign => Command::OpenAssignDialog,
            TeachIntent::Record => Command::OpenRecorder,
            TeachIntent::Edit => Command::OpenLabEditor(None),
            TeachIntent::CopyLab => Command::OpenLabEditor(labs.last().map(|(_, lab)| &*lab.text)),
            TeachIntent::HandOut => Command::OpenHandOutDialog,
        });
    }
}

fn tell_shell(
    (labs, simulation): (Res<Labs>, Res<Simulation>),
    browser: Res<Browser>,
    mut told: Local<(u64, Vec<Move>)>,
) {
    let Some(session) = labs
        .session(simulation.run_id)
        .filter(|session| session.is_ready() && (told.0, &*told.1) != (simulation.run_id, session.path()))
    else {
        return;
    };
    *told = (simulation.run_id, session.path().to_vec());
    let lab = session.lab();
    // A link can open a lab with another seed or policy, and a submission couldn't replay that.
    let lab_file = if simulation.source.scenario == lab.source().scenario { &lab.text } else { "" };
    let (step, is_finished) = (session.goal_step_id(), labs.view().is_some_and(|view| view.is_last));
    browser.run(Command::RecordMoves { lab_file, moves: write_moves(&told.1), step, is_finished });
}

fn report_leaving(page: Res<Page>, browser: Res<Browser>, mut was_in_lab: Local<bool>) {
    let is_in_lab = page.lesson() == Some(LessonKind::Lab);
    if std::mem::replace(&mut *was_in_lab, is_in_lab) && !is_in_lab {
        browser.run(Command::LeftLab);
    }
}
