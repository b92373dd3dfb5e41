//! Walks through the built-in labs and keeps a screen of each step.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_view::captions::Caption;
use switchyard_view::intent::Intent;
use switchyard_view::lab::{Effect, Lab, LabList, Session};
use switchyard_view::page::PageState;
use switchyard_view::timeline::Timeline;

use crate::harness::{Open, Screen, screen, yard};

/// A lab, with the page that follows it.
#[derive(Clone)]
struct Visit {
    session: Session,
    time: Timeline,
    state: PageState,
    playing: bool,
}

impl Visit {
    /// Carries out the session's effects until the page shows the step.
    fn settle(mut self) -> Self {
        for _ in 0..500 {
            for effect in self.session.update(self.time.world()).unwrap() {
                match effect {
                    Effect::Start(source) => self.time = Timeline::new(source.world().unwrap()),
                    Effect::Hurry(at) => drop(self.time.run_until(at, u64::MAX, 3_600.0)),
                    Effect::Play { .. } => self.playing = true,
                    Effect::Pause => self.playing = false,
                    Effect::Send(Intent::Do(command)) => self.time.apply(command, "").unwrap(),
                    Effect::Send(intent) => drop(self.state.apply(&intent)),
                    Effect::Notice(_) => {}
                }
            }
            if self.session.is_ready() {
                return self;
            }
        }
        unreachable!("the page never catches up with {}", self.session.view(self.time.world(), false).title);
    }
}

fn file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../../traces/labs/{name}.json", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

pub(crate) fn screens() -> Vec<(String, Screen)> {
    let (mut list, mut screens) = (LabList::read(&file("index")).unwrap(), Vec::new());
    let before = Timeline::new(yard(0));
    for name in list.0.clone().into_iter().map(|entry| entry.name) {
        let lab = Arc::new(Lab::read(&file(&name)).unwrap());
        let session = Session::new(lab).unwrap();
        let mut open =
            vec![Visit { session, time: before.clone(), state: PageState::default(), playing: false }];
        let (mut seen, mut has_ended) = (BTreeSet::new(), false);
        while let Some(visit) = open.pop() {
            let visit = visit.settle();
            let mut view = visit.session.view(visit.time.world(), visit.playing);
            if !seen.insert(view.step.clone()) {
                continue;
            }
            // In reverse, so that a step is seen with the reply to an answer rather than after skipping the question.
            for control in view.answers.iter().chain(&view.buttons).filter(|control| control.leads_on).rev() {
                let Intent::Lab(intent) = &control.intent else { continue };
                let mut next = visit.clone();
                next.session.press(intent, next.time.world()).unwrap();
                open.push(next);
            }
            has_ended |= view.is_last;
            list.place(&name, false, &mut view);
            let mut shown =
                screen(&visit.time, None, Open { tab: visit.state.open_tab(), ..Open::default() });
            let name = format!("{name}/{}", view.step);
            (shown.caption, shown.view.lab) = (Caption::of_lab(&view), Some(view));
            screens.push((name, shown));
        }
        assert!(has_ended, "{name} gets no further than {seen:?}");
    }
    screens
}
