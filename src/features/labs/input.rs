//! Takes fetched and dropped files, and the visitor's intents, to the lab or the incident.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_cluster3d::camera::LookAt;
use switchyard_controls::intent::{FullPage, LabIntent};
use switchyard_lessons::incident::{Incident, Ticket};
use switchyard_lessons::lab::Lab;
use switchyard_link::Display;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::sizes::FIRST_MOMENT;

use super::{DroppedLab, LabMessage, Labs, fetch};
use crate::driver::{Simulation, StartRun};
use crate::platform::browser::{Browser, Command, Saved};
use crate::state::link::Opener;
use crate::state::page::Page;
use crate::state::redraw::RedrawState;

/// Opens an incident through its link.
fn open_incident(opener: &mut Opener, ticket: Ticket) {
    drop(opener.open(&format!("v=2&incident={ticket}&paused=1")));
}

/// A random four-digit number, short enough to read aloud to a class.
fn fresh_number(browser: &Browser) -> u64 {
    browser.random() % 9_000 + 1_000
}

pub(super) fn take_input(
    (browser, page): (Res<Browser>, Res<Page>),
    mut dropped: MessageReader<DroppedLab>,
    mut messages: MessageReader<LabMessage>,
    mut labs: ResMut<Labs>,
    mut simulation: ResMut<Simulation>,
    (mut runs, mut look): (MessageWriter<StartRun>, MessageWriter<LookAt>),
    mut opener: NonSendMut<Opener>,
    mut redraw: ResMut<RedrawState>,
) {
    labs.follow_run(&mut simulation);
    for (path, bytes) in fetch::arrived() {
        labs.receive(&path, bytes);
        redraw.wake();
    }
    for file in dropped.read() {
        match file {
            DroppedLab::Lab(name, text) => labs.begin(name, Lab::read(text).map(Arc::new), true),
            DroppedLab::Incident(name, text) => match Incident::read(text) {
                Ok(incident) => {
                    open_incident(&mut opener, labs.incidents.drop_file(incident, fresh_number(&browser)));
                }
                Err(problem) => {
                    labs.show_list();
                    labs.problem = Some(format!("The incident {name} can't be opened: {problem}."));
                }
            },
        }
        redraw.wake();
    }
    let labs = &mut *labs;
    for message in messages.read() {
        labs.is_confirming = matches!(message, LabMessage::Restart)
            && !std::mem::take(&mut labs.is_restart_scripted)
            && !labs.is_confirming
            && labs.must_confirm_restart();
        match (message, &mut labs.current) {
            (LabMessage::Intent(LabIntent::ShowList), _) => labs.show_list(),
            (LabMessage::Intent(LabIntent::CloseList), _) => {
                labs.wants_list = Some(false);
                labs.cancel_loading();
            }
            (LabMessage::Intent(LabIntent::Open(name)), _) => {
                // Only Learn resumes a lab. A script that opens one expects its first step.
                let place = browser.saved_place(Saved::Lab, name);
                let resumes = page.page().is_some_and(FullPage::lists_labs) && !place.is_empty();
                if !resumes || opener.open(&place).is_err() {
                    labs.open(name);
                }
            }
            (LabMessage::Intent(LabIntent::ResetProgress), _) => browser.run(Command::ResetProgress),
            (LabMessage::Intent(LabIntent::Read(number)), _) => {
                if let Some((_, address)) = labs.view.as_ref().and_then(|view| view.reading.get(*number)) {
                    browser.run(Command::OpenInNewTab(address));
                }
            }
            (LabMessage::LineEntered(line), None)
                if let Some((investigation, _)) = &mut labs.investigation =>
            {
                investigation.enter(line, simulation.world());
            }
            (LabMessage::Intent(LabIntent::Incident), _) => {
                let index = labs.incidents.want();
                labs.fetch(index);
                labs.wants_incident = true;
            }
            (LabMessage::Intent(LabIntent::Leave), current)
                if current.is_some() || labs.investigation.is_some() =>
            {
                (labs.current, labs.investigation) = (None, None);
                look.write(LookAt::Home);
                simulation.scene_builder.color_by(Display::COLORS);
                simulation.playback.reset_speed();
                runs.write(StartRun { source: RunSource::opening(), at: FIRST_MOMENT, paused: false });
            }
            (LabMessage::Intent(LabIntent::ShareRound), Some(current))
                if let Some((base, _)) = &labs.last =>
            {
                crate::state::link::share_round(&browser, base, &current.session);
            }
            (LabMessage::Restart, _) if labs.is_confirming || opener.restart_figure() => {}
            (LabMessage::Restart, Some(current)) => {
                let (name, session) = (current.name.clone(), current.session.again());
                labs.play(name, session);
            }
            (LabMessage::Intent(intent), Some(current)) => {
                if let Err(problem) = current.session.press(intent, simulation.world()) {
                    labs.fail(&problem);
                }
            }
            (LabMessage::Intent(intent), None) if let Some((investigation, _)) = &mut labs.investigation => {
                investigation.press(intent, simulation.world(), &mut labs.incidents.scores);
            }
            (LabMessage::Restart, None) if let Some((investigation, _)) = &labs.investigation => {
                let name = &investigation.case.ticket.to_string();
                browser.run(Command::SavePlace { kind: Saved::Incident, name, text: "" });
                open_incident(&mut opener, investigation.case.ticket);
            }
            _ => {}
        }
    }
    // The incidents' files have to load before one can be chosen.
    if !labs.incidents.is_loading() && std::mem::take(&mut labs.wants_incident) {
        open_incident(&mut opener, labs.incidents.unplayed(fresh_number(&browser)));
    }
}
