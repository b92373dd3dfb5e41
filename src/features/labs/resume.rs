//! Saves the visitor's place in a lab or an incident, and asks before a restart would lose it.

use bevy::prelude::*;
use switchyard_lessons::incident::Progress;
use switchyard_lessons::lab::Move;
use switchyard_link::{Base, Link, Origin, Writer};

use super::Labs;
use crate::driver::Simulation;
use crate::platform::browser::{Browser, Command, Saved};

/// A lab's place is a link with its moves. An assignment stores its own work.
pub(super) fn save_lab(
    (labs, simulation, browser): (Res<Labs>, Res<Simulation>, Res<Browser>),
    mut seen: Local<(String, Vec<Move>)>,
) {
    let (Some(session), Some((base @ Base::Lab(name), lab))) = (labs.session(simulation.run_id), labs.last())
    else {
        return;
    };
    let (path, is_same_lab) = (session.path(), *seen.0 == **name);
    if !session.is_ready() || is_same_lab && seen.1 == path {
        return;
    }
    *seen = (name.to_string(), path.to_vec());
    // Just looking at a lab's first step doesn't erase a saved place.
    if path.is_empty() && !is_same_lab
        || browser.is_assigned(&lab.text)
        || simulation.source.scenario != lab.source().scenario
    {
        return;
    }
    let link = Link {
        origin: Origin { base: base.clone(), ..default() },
        questions: true,
        path: path.to_vec(),
        ..default()
    };
    let is_under_way = !path.is_empty() && labs.view().is_some_and(|view| !view.is_last);
    let text = Writer::default().write(&link).ok().filter(|_| is_under_way).unwrap_or_default();
    browser.run(Command::SavePlace { kind: Saved::Lab, name, text: &text });
}

pub(super) fn save_incident(labs: Res<Labs>, browser: Res<Browser>, mut seen: Local<Option<Progress>>) {
    let Some((investigation, _)) = &labs.investigation else { return };
    let progress = investigation.progress();
    if progress != *seen {
        let text = &progress.as_ref().map(Progress::to_json).unwrap_or_default();
        *seen = progress;
        let name = &investigation.case.ticket.to_string();
        browser.run(Command::SavePlace { kind: Saved::Incident, name, text });
    }
}

impl Labs {
    /// A frame never asks, because its host may be the one that restarts it.
    pub(super) fn must_confirm_restart(&self) -> bool {
        let has_notes = self.investigation.as_ref().is_some_and(|(own, _)| own.progress().is_some());
        let has_work = has_notes || self.current.as_ref().is_some_and(|current| current.session.has_work());
        has_work && !self.browser.surroundings().framed
    }
}
