//! A page of plain data that plays labs, and the built-in incidents, for the tests of this crate and of those above it.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used, clippy::panic)]

use std::sync::Arc;

use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_incident::BUILT_IN;
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::World;

use crate::incident::{Case, Incident, Library, Ticket};
use crate::lab::{Control, Effect, Lab, LabView, Session, SweepView};

pub fn text_of(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

pub fn lab(name: &str) -> Arc<Lab> {
    Arc::new(Lab::read(&text_of(&format!("traces/labs/{name}.json"))).unwrap())
}

/// A lab whose first step has a board with its own goal.
pub fn lab_with_board(board: &serde_json::Value) -> Lab {
    let steps = serde_json::json!([{ "id": "task", "text": "Solve this.", "board": board }, { "id": "end", "text": "Done." }]);
    let file = serde_json::json!({ "lab": 1, "title": "Handout", "scenario": { "version": 1, "name": "Handout", "hardware": "dgx-h100", "nodes": 2 }, "steps": steps });
    Lab::read(&file.to_string()).unwrap()
}

/// A mock page that applies a session's effects as the app does.
#[derive(Clone)]
pub struct Page {
    pub session: Session,
    pub time: Timeline,
    /// The playback speed and stop time, while playing.
    pub playing: Option<(f64, SimTime)>,
}

impl Page {
    pub fn open(name: &str) -> Page {
        Page::of(lab(name))
    }

    pub fn of(lab: Arc<Lab>) -> Page {
        let time = Timeline::new(switchyard_actions::testing::world(1, vec![], 0));
        let mut page = Page { session: Session::new(lab).unwrap(), time, playing: None };
        page.settle();
        page
    }

    pub fn settle(&mut self) {
        for _ in 0..500 {
            for effect in self.session.update(self.time.world()).unwrap() {
                match effect {
                    Effect::Start(source) => self.time = Timeline::new(source.world().unwrap()),
                    Effect::Hurry(at) => drop(self.time.run_until(at, 5_000, 3_600.0)),
                    Effect::Play { speed, until } => self.playing = Some((speed, until)),
                    Effect::Pause => self.playing = None,
                    Effect::Send(Intent::Do(command)) => self.time.apply(command, "").unwrap(),
                    Effect::Send(_) | Effect::Notice(_) => {}
                }
            }
            if self.session.is_ready() {
                return;
            }
        }
        panic!("the page never catches up with {}", self.view().step);
    }

    pub fn view(&self) -> LabView {
        self.session.view(self.time.world(), self.playing.is_some())
    }

    pub fn send(&mut self, intent: &LabIntent) -> &mut Self {
        self.session.press(intent, self.time.world()).unwrap();
        self.settle();
        self
    }

    pub fn press(&mut self, words: &str) -> &mut Self {
        let view = self.view();
        match view.answers.iter().chain(&view.buttons).find(|control| control.text == words) {
            Some(Control { intent: Intent::Lab(intent), .. }) => self.send(intent),
            _ => panic!("no {words} in {view:?}"),
        }
    }

    /// Applies a command as if the student had used a key, a menu or the terminal.
    pub fn act(&mut self, command: &str) -> &mut Self {
        self.time.apply(serde_json::from_str(command).unwrap(), "").unwrap();
        self.settle();
        self
    }

    pub fn frame(&mut self, secs: f64) -> &mut Self {
        self.session.press(&LabIntent::Continue, self.time.world()).unwrap();
        if self.playing.is_some_and(|(_, until)| until == self.time.world().now()) {
            self.settle();
        }
        let (speed, until) = self.playing.unwrap();
        let target = self.time.world().now() + SimDuration::from_micros((speed * secs * 1e6) as u64);
        self.time.run_until(target.min(until), u64::MAX, speed);
        self.settle();
        self
    }

    /// Plays frames until the clock stops.
    pub fn watch(&mut self, frame_secs: f64) -> &mut Self {
        while self.playing.is_some() {
            self.frame(frame_secs);
        }
        self
    }

    /// Lets frames pass until the sweep that the step shows is complete.
    pub fn sweep(&mut self) -> SweepView {
        let mut last = None;
        while last != self.view().sweep {
            last = self.view().sweep;
            self.settle();
        }
        last.unwrap()
    }

    #[track_caller]
    pub fn is_at(&mut self, step: &str) -> &mut Self {
        assert_eq!((self.view().step.as_str(), self.view().note), (step, None));
        self
    }
}

const HEADLINE_MAX: usize = 60;

const SUPPORTING_LINE_MAX: usize = 190;

const LABEL_MAX: usize = 30;

#[track_caller]
pub fn assert_fits(view: &LabView) {
    let (headline, rest) = view.caption();
    let labels = view.answers.iter().chain(&view.buttons).map(|control| (&*control.text, LABEL_MAX));
    let reply = view.reply.iter().map(|(_, reply)| (&**reply, SUPPORTING_LINE_MAX));
    let fixed = [(headline, HEADLINE_MAX), (rest, SUPPORTING_LINE_MAX), (&*view.title, LABEL_MAX)];
    for (text, most) in fixed.into_iter().chain(labels).chain(reply) {
        assert!(
            text.chars().count() <= most,
            "{}, {}: over {most} characters: {text}",
            view.title,
            view.step
        );
    }
}

pub fn library() -> Library {
    let mut library = Library::default();
    let (index, names) = (library.want().unwrap(), BUILT_IN.iter().map(|file| file.0).collect::<Vec<_>>());
    let paths = library.receive(&index, Ok(serde_json::to_vec(&names).unwrap()));
    for (path, (_, text)) in paths.iter().zip(BUILT_IN) {
        assert!(library.case(Ticket::any(1)).is_none() && library.want().is_none());
        library.receive(path, Ok(text.as_bytes().to_vec()));
    }
    library
}

pub fn incidents() -> Vec<Incident> {
    library().catalog.all().to_vec()
}

pub fn reported(incident: &Incident) -> (Arc<Case>, RunSource, World) {
    let case = Case::new(incident, 7).unwrap();
    let source = RunSource::incident(&case, true);
    let mut world = source.world().unwrap();
    world.run_until(case.reported_at(), u64::MAX);
    (Arc::new(case), source, world)
}

/// The name of every edition of every built-in lab.
pub fn editions() -> Vec<String> {
    let list = crate::lab::LabList::read(text_of("traces/labs/index.json").as_bytes()).unwrap();
    let names = list.0.into_iter().flat_map(|entry| {
        (1..=entry.edition.unwrap_or(1)).rev().map(move |edition| match edition {
            1 => entry.name.clone(),
            _ => format!("{}.{edition}", entry.name),
        })
    });
    names.collect()
}

/// Moves on a step's board. Together with leaving it as it is, they lead to each of its outcomes.
pub fn board_moves(view: &LabView) -> Vec<Vec<LabIntent>> {
    let on = |pieces: &[usize]| pieces.iter().map(|piece| (*piece, 1)).collect();
    let in_turn = |nodes: &[usize]| nodes.iter().copied().enumerate().collect();
    let ways: Vec<Vec<(usize, usize)>> = match (view.title.as_str(), view.step.as_str()) {
        _ if !view.has_open_board() || !view.tools.is_empty() => Vec::new(),
        ("Backfill", "place") => vec![vec![(2, 3), (3, 12)], vec![(2, 3), (4, 11), (5, 12)]],
        ("Packing", _) => vec![in_turn(&[1, 2, 1, 3, 1, 3, 4]), in_turn(&[1, 2, 2, 1, 3, 3, 3, 4])],
        ("Raft leader election", _) => vec![on(&[0, 1, 2]), on(&[0, 1, 2, 3])],
        ("A leader in the minority", "cut") => vec![on(&[0, 1, 2, 3, 4, 5, 8, 9])],
        ("A leader in the minority", _) => vec![on(&[0, 1, 2, 3])],
        ("Network partitions", "cut") => vec![on(&[2])],
        _ => Vec::new(),
    };
    ways.into_iter()
        .map(|way| way.into_iter().map(|(piece, place)| crate::lab::place_piece(piece, place)).collect())
        .collect()
}
