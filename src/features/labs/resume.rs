//! Saves the visitor's place in a lab or an incident, and asks before a restart would lose it.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_lessons::incident::{Case, Investigation, Library, Progress};
use switchyard_lessons::lab::Move;
use switchyard_link::{Base, Link, Origin, Writer};

use super::Labs;
use crate::driver::Simulation;
use crate::platform::browser::{Browser, Command, Saved};

/// Stands for incidents in the lists of started and finished labs. No lab can have this name.
pub(super) const INCIDENTS: &str = "#incidents";
const SCORES_KEY: &str = "incident-scores";

/// Stands for a challenge in the list of finished labs, so that it still counts when its lab is resumed.
pub(super) fn challenge_name(lab: &str, step: &str) -> String {
    format!("#{lab}/{step}")
}

pub(super) fn has_met_challenge(browser: &Browser, lab: &str, step: &str) -> bool {
    browser.labs("done").split(' ').any(|name| name == challenge_name(lab, step))
}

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

pub(super) fn save_incident(
    labs: Res<Labs>,
    browser: Res<Browser>,
    mut seen: Local<Option<Progress>>,
    mut answers: Local<usize>,
) {
    let Some((investigation, _)) = &labs.investigation else { return };
    let progress = investigation.progress();
    if progress != *seen {
        let text = &progress.as_ref().map(Progress::to_json).unwrap_or_default();
        *seen = progress;
        let name = &investigation.case.ticket.to_string();
        browser.run(Command::SavePlace { kind: Saved::Incident, name, text });
    }
    let scores = &labs.incidents.scores;
    if std::mem::replace(&mut *answers, scores.len()) != scores.len() {
        let text = &scores.iter().map(f64::to_string).collect::<Vec<_>>().join(" ");
        browser.run(Command::SavePlace { kind: Saved::Tab, name: SCORES_KEY, text });
        if scores.last().is_some_and(|score| *score >= 1.0) {
            browser.run(Command::MarkLab { name: INCIDENTS, stage: "done" });
        }
    }
}

/// A library with the scores that this tab had before a reload.
pub(super) fn library(browser: &Browser) -> Library {
    let mut library = Library::default();
    let saved = browser.saved_place(Saved::Tab, SCORES_KEY);
    library.scores.extend(saved.split(' ').filter_map(|score| score.parse::<f64>().ok()));
    library
}

impl Labs {
    /// Starts investigating a case that a link has opened.
    pub(crate) fn investigate(&mut self, case: Arc<Case>, simulation: &Simulation) {
        let saved = self.browser.saved_place(Saved::Incident, &case.ticket.to_string());
        let mut investigation = Investigation::new(case);
        investigation.restore(&saved, simulation.world());
        self.investigation = Some((investigation, simulation.run_id));
        self.browser.run(Command::MarkLab { name: INCIDENTS, stage: "started" });
    }

    /// A frame never asks, because its host may be the one that restarts it.
    pub(super) fn must_confirm_restart(&self) -> bool {
        let has_notes = self.investigation.as_ref().is_some_and(|(own, _)| own.is_under_way());
        let has_work = has_notes || self.current.as_ref().is_some_and(|current| current.session.has_work());
        has_work && !self.browser.surroundings().framed
    }
}
