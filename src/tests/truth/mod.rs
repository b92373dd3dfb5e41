//! Plays random sequences of actions, repairs, undos, seeks and waits, and checks the page against the world on every frame.
//!
//! The checks read the displayed text, and share no code with the situation or the captions. `SEQUENCES=0..2000` chooses the seeds.

mod agreement;
mod changes;
mod claims;
mod hall;
mod inference;
mod jobs;
mod layout;
mod marks;
mod node_timeout;
mod nvl72;
mod operations;
mod oracle;
mod pace;
mod quotas;
mod reading;
mod sides;
mod sliders;
mod speed;
mod triples;
mod your_job;

use std::time::Duration;

use bevy::time::TimeUpdateStrategy;
use rand::RngExt;
use rand::seq::IndexedRandom;
use switchyard_actions::baseline::Reference;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Cut, Intent, JobIntent};
use switchyard_controls::scenes::Scene;
use switchyard_fabric::Part;
use switchyard_model::{NodeId, RackId, ReplicaId, stream};
use switchyard_sim::faults::{Fault, FaultKind};
use switchyard_sim::{Command, World};
use switchyard_view::metrics::MetricsView;
use switchyard_view::scenes::{SceneControl, SceneView};

use self::oracle::{Oracle, Replay};
use super::TestApp;
use super::fake_browser::FakeBrowser;
use crate::features::baseline::Baseline;
use crate::state::display::CurrentPage;
use crate::views::captions::Captions;

/// The page updates its text ten times per second, so every frame of this length has to be exact.
const FRAME: Duration = Duration::from_millis(101);

struct Visit {
    app: TestApp,
    /// The run without any action, and without the last one.
    replays: [Replay; 2],
    /// The sequence number of the run that `replays` were made from.
    run: u64,
    /// What was done, for the message of a failure.
    log: Vec<String>,
    terminal_asked: Option<(usize, u64)>,
}

impl Visit {
    fn open(link: &str) -> Self {
        let browser = FakeBrowser::default();
        browser.contents().address = format!("{link}&paused=1");
        let mut app = TestApp::in_browser(browser);
        app.app.insert_resource(TimeUpdateStrategy::ManualDuration(FRAME));
        while app.simulation().is_placeholder || app.simulation().playback.is_playing() {
            assert_eq!(app.browser.contents().link_error, "");
            app.frame();
        }
        let replays = [(); 2].map(|()| Replay::new(app.simulation().timeline()));
        let mut visit = Visit {
            run: app.simulation().run_id,
            app,
            replays,
            terminal_asked: None,
            log: vec![link.to_owned()],
        };
        visit.press(Intent::CloseDetails);
        visit.press(Intent::Play);
        visit
    }

    fn captions(&self) -> &Captions {
        self.app.app.world().resource()
    }

    fn scene(&self) -> SceneView {
        self.app.app.world().resource::<CurrentPage>().page.as_ref().unwrap().scene.clone()
    }

    fn metrics(&self) -> MetricsView {
        self.app.app.world().resource::<CurrentPage>().page.as_ref().unwrap().metrics.clone()
    }

    /// Whether the caption offers Share and a next scene.
    fn has_ended(&self) -> bool {
        let mut pairs = self.captions().shown().offers.array_windows();
        pairs
            .any(|[share, next]| share.intent == Intent::Share && matches!(next.intent, Intent::OpenScene(_)))
    }

    /// For each control of the scene, the intents that it can send.
    fn controls(&self) -> Vec<Vec<Intent>> {
        let scene = self.scene();
        let steppers = scene.strip.iter().flat_map(|strip| strip.steppers.clone()).map(SceneControl::Stepper);
        let controls = scene.controls.iter().cloned().chain(steppers).filter_map(|control| match control {
            // The sequences press these anyway.
            SceneControl::Button(_) | SceneControl::Switch { .. } if scene.name.is_none() => None,
            SceneControl::Button(button) => Some(vec![button.intent]),
            SceneControl::Switch { switch, .. } => Some(vec![switch.intent]),
            SceneControl::GroupedMenu(menu) => {
                Some(menu.groups.into_iter().flat_map(|(_, items)| items).map(|(_, intent)| intent).collect())
            }
            SceneControl::Menu(menu) => Some(menu.items.into_iter().map(|(_, intent)| intent).collect()),
            SceneControl::Slider(choice) | SceneControl::Stepper(choice) | SceneControl::Segments(choice) => {
                Some((0..choice.options.len()).filter_map(|index| choice.pick(index)).collect())
            }
        });
        controls
            .chain(
                scene.lead.iter().flat_map(|lead| &lead.prediction).map(|advice| vec![advice.intent.clone()]),
            )
            .filter(|intents| !intents.is_empty())
            .collect()
    }

    fn secs(&self) -> f64 {
        self.app.simulation().world().now().as_secs_f64()
    }

    fn press(&mut self, intent: Intent) {
        self.log.push(format!("{:.1} s: {intent:?}", self.secs()));
        self.app.act([intent]);
        self.check();
    }

    fn go_to(&mut self, secs: f64) {
        self.press(Intent::GoTo { secs });
        self.catch_up();
    }

    fn catch_up(&mut self) {
        while self.app.simulation().playback.goal().is_some() {
            self.wait(1);
        }
    }

    /// Returns the titles that were shown, each with its number of frames.
    fn wait(&mut self, frames: u32) -> Vec<(String, usize)> {
        let mut titles = Vec::new();
        for _ in 0..frames {
            self.app.frame();
            self.check();
            titles.push(self.captions().shown().title.clone());
        }
        titles.chunk_by(String::eq).map(|same| (same[0].clone(), same.len())).collect()
    }

    fn oracle<'a>(&'a self, baseline: Option<&'a World>) -> Oracle<'a> {
        let resources = self.app.app.world();
        let page = resources.resource::<CurrentPage>().page.as_ref().unwrap();
        Oracle { world: self.app.simulation().world(), baseline, page, caption: self.captions().shown() }
    }

    fn check(&mut self) {
        self.check_sides();
        // The terminal is slow, so it is asked once per step, and again as time passes.
        let moment = (self.log.len(), self.secs() as u64 / 100);
        // In fast forward, the picture is only rebuilt every few frames.
        let playback = &self.app.simulation().playback;
        let asks_terminal = playback.goal().is_none()
            && (!playback.is_playing() || playback.pace() <= switchyard_cluster3d::cues::FAST)
            && self.terminal_asked.replace(moment) != Some(moment);
        let (resources, simulation) = (self.app.app.world(), self.app.simulation());
        if std::mem::replace(&mut self.run, simulation.run_id) != simulation.run_id {
            self.replays = [(); 2].map(|()| Replay::new(simulation.timeline()));
        }
        let actions = simulation.world().interventions();
        let earlier = actions.iter().take_while(|action| action.at < actions.last().unwrap().at).count();
        // Comparisons come from a worker, so they are as of its last reply.
        let compared = resources.resource::<Baseline>().view();
        // The name on the screen decides which run the numbers have to match.
        let baseline = compared.map(|view| {
            let kept = if view.label == "without the changes" { 0 } else { earlier };
            self.replays[kept.min(1)].advance(simulation.timeline(), &actions[..kept], view.difference.at);
            kept.min(1)
        });
        let oracle = self.oracle(baseline.map(|index| &self.replays[index].0));
        let verdict = claims::check(&oracle)
            .and_then(|()| triples::check_headline(&oracle))
            .and_then(|()| agreement::comparisons(&oracle))
            .and_then(|()| match asks_terminal {
                true => agreement::nodes(&oracle, &resources.resource::<CurrentScene>().0),
                false => Ok(()),
            });
        if let Err(problem) = verdict {
            let (text, now) = (oracle.caption.text(), oracle.world.now().as_secs_f64());
            panic!("{problem}\nat {now} s, under {text:?}\nafter {}", self.log.join("\n      "));
        }
    }
}

fn play(seed: u64) {
    let (mut random, mut extras) = (stream(seed, "sequence"), stream(seed, "key and changes"));
    // The hall takes far longer to simulate, so it comes up less often. Raft and jobs by hand have random tests of their own.
    let small: Vec<_> = Scene::ALL
        .into_iter()
        .filter(|scene| !matches!(scene, Scene::Llama3 | Scene::Raft | Scene::Jobs))
        .collect();
    let scene = if seed % 25 == 9 { Scene::Llama3 } else { small[seed as usize % small.len()] };
    let mut visit = Visit::open(&scene.link());
    let (mut views, mut defects) = (stream(seed, "sizes and tabs"), Vec::new());
    for _ in 0..random.random_range(1..=20) {
        let (node, replica) = (NodeId(random.random_range(0..32)), ReplicaId(random.random_range(0..5)));
        let wire =
            Thing::Wire(Wire::Drop([Tap::Login, Tap::Replica(replica), Tap::Racks(0)][node.index() % 3]));
        let things = [Thing::Node(node), Thing::Replica(replica), Thing::Rack(RackId(node.0 % 4)), wire];
        let thing = *things.choose(&mut random).unwrap();
        let parts =
            [(FaultKind::NvSwitchFailed, Part::NvSwitch(node, 1)), (FaultKind::NicSlow, Part::Nic(node, 1))];
        let (kind, part) = *parts.choose(&mut random).unwrap();
        let offered = visit.captions().shown().offers.first().map(|offer| offer.intent.clone());
        match random.random_range(0..28) {
            0..=2 => visit.press(Intent::KillNode),
            3 | 4 => visit.press(Intent::KillLeader),
            5 | 6 => visit
                .press(Intent::CutOff(*[Cut::Leader, Cut::Rack, Cut::AllNodes].choose(&mut extras).unwrap())),
            7 | 8 => {
                visit.press(
                    switchyard_controls::switch::SwitchView::of(visit.app.simulation().world()).intent,
                );
            }
            9 => visit.press(Intent::Kill(thing)),
            10 => visit.press(Intent::Do(Command::Inject(Fault::on_part(kind, part)))),
            11 | 12 => {
                let is_repair = |intent: &Intent| matches!(intent, Intent::Restart(_) | Intent::Do(_));
                visit.press(offered.filter(is_repair).unwrap_or(Intent::Heal));
            }
            13 => visit.press(Intent::Undo),
            14 => visit.press(Intent::PlayPause),
            15 => visit.go_to((visit.secs() - random.random_range(0.0..400.0)).max(0.0)),
            16 | 17 => visit.go_to(visit.secs() + random.random_range(0.0..400.0)),
            18 => visit.go_to(visit.secs() + random.random_range(0.0..2_400.0)),
            19 => visit.press(Intent::RepairAll),
            20 | 21 if visit.scene().name.is_none() => visit.press(Intent::YourJob(JobIntent::Add)),
            20..=26 if let Some(intents) = visit.controls().choose(&mut random) => {
                visit.press(intents.choose(&mut random).unwrap().clone());
                // How far a rerun gets in one frame depends on the machine, so the next step would too.
                visit.catch_up();
            }
            _ => drop(visit.wait(random.random_range(0..100))),
        }
        visit.wait(random.random_range(0..5));
        match extras.random_range(0..8) {
            0 | 1 => visit.press(Intent::CompareWithout(*Reference::ALL.choose(&mut extras).unwrap())),
            2 if let Some(change) = visit.metrics().changes.rows.choose(&mut extras)
                && let Some((_, remedy)) = &change.remedy =>
            {
                visit.press(remedy.clone());
            }
            _ => {}
        }
        if scene == Scene::Cluster && !visit.app.simulation().playback.is_playing() {
            visit.check_marks();
        }
        defects.extend(visit.look_around(&mut views));
    }
    assert!(defects.is_empty(), "{}", visit.log.join("\n      "));
}

#[test]
fn random_sequences() {
    let seeds =
        std::env::var("SEQUENCES").unwrap_or_else(|_| format!("0..{}", switchyard_test_data::scaled(12)));
    let (from, to) = seeds.split_once("..").unwrap();
    // An app's mailboxes are thread-local, so each one gets a new thread.
    let fails = |&seed: &u64| {
        std::thread::Builder::new()
            .name(format!("seed {seed}"))
            .spawn(move || play(seed))
            .unwrap()
            .join()
            .is_err()
    };
    let failed: Vec<u64> = (from.parse().unwrap()..to.parse().unwrap()).filter(fails).collect();
    assert!(failed.is_empty(), "these seeds failed: {failed:?}");
}

#[test]
fn a_repair_ends_the_caption_about_its_fault() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for intent in [Intent::PartitionDuringWrite, Intent::Heal] {
        visit.press(intent);
        visit.wait(100);
    }
    for replica in 0..3 {
        visit.press(Intent::Kill(Thing::Replica(ReplicaId(replica))));
    }
    visit.wait(5);
    visit.press(Intent::Restart(Thing::Replica(ReplicaId(0))));
    let (title, _) = visit.wait(100).pop().unwrap();
    assert!(visit.app.simulation().world().leader().is_some(), "{title}");
}

#[test]
fn each_stage_of_the_halls_recovery_stays_long_enough_to_read() {
    let mut visit = Visit::open("v=1&scene=llama3&t=31min&speed=600");
    // The first checkpoint is complete a few seconds after 00:31.
    visit.go_to(1_920.0);
    visit.press(Intent::KillNode);
    // A slow machine needs more frames, so this waits for a simulated time, shortly after the recovery.
    let mut titles = Vec::new();
    while visit.secs() < 52.0 * 60.0 {
        titles.push(visit.wait(1).remove(0).0);
    }
    for stage in ["run stopped", "is restarting"] {
        assert!(titles.iter().filter(|title| title.contains(stage)).count() >= 40, "{titles:?}");
    }
    assert!(titles.last().unwrap().contains("checkpoint") && visit.has_ended(), "{titles:?}");
}

#[test]
fn the_strip_shows_the_job_that_skips_the_queue() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for secs in [660.0, 1_440.0] {
        visit.go_to(secs);
        visit.press(Intent::ToggleBackfill);
    }
    let titles = visit.wait(100);
    assert!(titles.iter().any(|(title, frames)| title.contains("skipped") && *frames >= 35), "{titles:?}");
}

#[test]
fn ten_kills_are_all_counted() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for _ in 0..10 {
        visit.press(Intent::KillNode);
        visit.wait(9);
    }
    assert!(visit.captions().shown().title.starts_with("10 nodes are down"));
}
