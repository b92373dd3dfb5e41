//! Walks through the built-in labs and keeps a screen of each step.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_controls::location::{Facts, Location, transition};
use switchyard_controls::page_command::PageCommand;
use switchyard_lessons::lab::{Effect, Lab, LabList, LabView, Session, base_name};
use switchyard_lessons::testing::{board_moves, editions};
use switchyard_model::SimTime;
use switchyard_view::captions::Caption;
use switchyard_view::diagram::DiagramView;

use crate::harness::{Open, Screen, screen, yard};

/// A lab, with the page that follows it.
#[derive(Clone)]
struct Visit {
    session: Session,
    time: Timeline,
    location: Location,
    /// The time at which playback stops, while the step is playing.
    until: Option<SimTime>,
}

impl Visit {
    /// Carries out the session's effects until the page shows the step.
    fn settle(mut self) -> Self {
        for _ in 0..500 {
            for effect in self.session.update(self.time.world()).unwrap() {
                match effect {
                    Effect::Start(source) => self.time = Timeline::new(source.world().unwrap()),
                    Effect::Hurry(at) => drop(self.time.run_until(at, u64::MAX, 3_600.0)),
                    Effect::Play { until, .. } => self.until = Some(until),
                    Effect::Pause => self.until = None,
                    Effect::Send(Intent::Do(command)) => self.time.apply(command, "").unwrap(),
                    Effect::Send(intent) => {
                        if let PageCommand::Navigate(event) = intent.into() {
                            let source = self.session.lab().source();
                            self.location =
                                transition(&self.location, event, &Facts::of_run(self.time.world(), &source))
                                    .0;
                        }
                    }
                    Effect::Notice(_) => {}
                }
            }
            if self.session.is_ready() {
                return self;
            }
        }
        unreachable!("the page never catches up with {}", self.session.view(self.time.world(), false).title);
    }

    /// The step's view, once its sweep is complete.
    fn view(&mut self) -> LabView {
        loop {
            let view = self.session.view(self.time.world(), self.until.is_some());
            if view.sweep.is_none() {
                return view;
            }
            self.session.update(self.time.world()).unwrap();
            if self.session.view(self.time.world(), false).sweep == view.sweep {
                return view;
            }
        }
    }

    /// The visits that can follow this step. The first answer comes last and so is followed first: a step is then seen with its
    /// reply.
    fn ways_on(&self, view: &LabView) -> Vec<Visit> {
        let mut ways = Vec::new();
        for control in view.answers.iter().chain(&view.buttons).filter(|control| control.leads_on).rev() {
            let Intent::Lab(intent) = &control.intent else { continue };
            if self.until.is_none() || *intent != LabIntent::Next {
                let mut next = self.clone();
                next.session.press(intent, self.time.world()).unwrap();
                ways.push(next);
            }
        }
        for moves in board_moves(view) {
            let mut next = self.clone();
            for one in &moves {
                next.session.press(one, self.time.world()).unwrap();
            }
            let moved = next.view();
            ways.extend(next.ways_on(&moved));
        }
        if let Some(until) = self.until {
            let mut next = self.clone();
            next.time.run_until(until, u64::MAX, 3_600.0);
            next.session.press(&LabIntent::Continue, next.time.world()).unwrap();
            ways.push(next);
        }
        ways
    }
}

fn file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../../../traces/labs/{name}.json", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

pub(crate) fn screens() -> Vec<(String, Screen)> {
    let (list, mut screens) = (LabList::read(&file("index")).unwrap(), Vec::new());
    let before = Timeline::new(yard(0));
    for name in editions() {
        let lab = Arc::new(Lab::read(str::from_utf8(&file(&name)).unwrap()).unwrap());
        let mut missing: BTreeSet<_> = lab.step_ids().into_iter().collect();
        let session = Session::new(Arc::clone(&lab)).unwrap();
        let first = Visit { session, time: before.clone(), location: Location::default(), until: None };
        let (mut open, mut seen) = (vec![first], BTreeSet::new());
        while let Some(mut visit) = open.pop().filter(|_| !missing.is_empty()).map(Visit::settle) {
            let mut view = visit.view();
            // The same step can lead elsewhere in another run.
            if seen.insert((view.step.clone(), visit.time.world().digest().to_string())) {
                open.extend(visit.ways_on(&view));
            }
            if missing.remove(view.step.as_str()) {
                list.place(base_name(&name), false, &mut view);
                let name = format!("{name}/{}", view.step);
                let mut shown =
                    screen(&visit.time, None, Open { tab: visit.location.details(), ..Open::default() });
                let world = visit.time.world();
                shown.view.diagram = DiagramView::of(&view, world, &Accounts::of(world.jobs()));
                (shown.caption, shown.view.lab) = (Caption::of_lab(&view), Some(view));
                screens.push((name, shown));
            }
        }
        // The sandbox has steps that only follow the visitor's own actions.
        assert!(missing.is_empty() || name == "sandbox", "{name} never gets to {missing:?}");
    }
    screens
}
