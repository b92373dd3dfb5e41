//! Plays each story at its own speed, and checks that it can be read: a caption stays for as long as its new words take, its
//! numbers hold still, and labels neither blink nor jump.
//!
//! With `--nocapture`, each test prints its captions and how long they stayed.
#![allow(clippy::print_stdout, reason = "the transcript explains a failure")]

use egui::{Pos2, pos2};
use switchyard_actions::operations::Failure;
use switchyard_cluster3d::camera::Orbit;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_controls::scenes::Scene;
use switchyard_controls::scenes::nvl72::RackJob;
use switchyard_sim::Command;

use super::{FRAME, Visit};

const WORDS_PER_SECOND: f32 = 4.0;
/// A label that returns sooner than this has blinked, in seconds.
const BLINK_SECS: f32 = 4.0;
/// A label that moves farther in one frame has jumped, in pixels.
const JUMP: f32 = 60.0;

/// What a visitor sees in one frame.
#[derive(Clone, Default, PartialEq)]
struct Frame {
    lines: [String; 2],
    /// Without backfill, the caption follows whichever job is first. The clock only waits for it during the first minute.
    follows_queue: bool,
    /// The name and the middle of each label over the scene.
    labels: Vec<(String, Pos2)>,
    /// The camera's target and distance in centimeters, and whether services are sliding into the scene.
    camera: ([i32; 4], bool),
}

/// A visitor's step: an action, and the seconds for which they then only watch.
type Step = (Option<Intent>, u32);

/// A job's ID stays, because another job is news rather than a count that ticks.
fn without_numbers(text: &str) -> String {
    let words = Vec::from_iter(text.split_whitespace());
    let ids = words.array_windows().filter(|[noun, _]| *noun == "job").flat_map(|[_, id]| id.chars());
    text.chars().filter(|letter| letter.is_alphabetic()).chain(ids).collect()
}

/// A label's words, without its counts and their plural. A node's name is part of it.
fn label_name(text: &str) -> String {
    let words = text.split_whitespace().filter(|word| word.starts_with(char::is_alphabetic));
    Vec::from_iter(words).join(" ").trim_end_matches('s').to_owned()
}

fn secs(frames: usize) -> f32 {
    frames as f32 * FRAME.as_secs_f32()
}

impl Visit {
    fn look(&self) -> Frame {
        let (caption, state) = (self.captions().shown(), self.app.state());
        let label = |label: &serde_json::Value| {
            let [left, top, right, bottom] =
                [0, 1, 2, 3].map(|edge| label["rect"][edge].as_f64().unwrap() as f32);
            (label_name(label["text"].as_str().unwrap()), pos2(left.midpoint(right), top.midpoint(bottom)))
        };
        let labels = ["notes", "placed_labels"].map(|key| state["captions"][key].as_array().unwrap());
        let resources = self.app.app.world();
        let view = resources.resource::<Orbit>().now;
        Frame {
            lines: [caption.title.clone(), caption.body.clone()],
            follows_queue: caption.title.contains(" no job may pass ") && caption.lifetime.is_none(),
            // The pile's label and the numbers of the circled jobs come, move and go with their jobs.
            labels: labels
                .into_iter()
                .flatten()
                .map(label)
                .filter(|(name, _)| name != "more" && !name.is_empty())
                .collect(),
            camera: (
                view.target.extend(view.distance).to_array().map(|meters| (100.0 * meters) as i32),
                resources.resource::<CurrentScene>().0.chain_slide > 0.0,
            ),
        }
    }

    fn watch(&mut self, secs: u32) -> Vec<Frame> {
        let mut frames = vec![self.look()];
        for _ in 0..1_000 * secs / FRAME.as_millis() as u32 {
            self.app.frame();
            frames.push(self.look());
        }
        frames
    }
}

/// `before` is the caption that the visitor had already read.
fn caption_defects(mut before: [String; 2], frames: &[Frame]) -> Vec<String> {
    let (captions, mut defects) = (Vec::from_iter(frames.chunk_by(|a, b| a.lines == b.lines)), Vec::new());
    for [caption, next] in captions.array_windows() {
        let (lines, shown) = (&caption[0].lines, secs(caption.len()));
        let new = lines.iter().filter(|line| !before.contains(line));
        let words = new.flat_map(|line| line.split_whitespace()).count();
        // A message that the page is working leaves when the work is done.
        if !lines[0].ends_with('…') && !next[0].follows_queue && shown < words as f32 / WORDS_PER_SECOND {
            defects.push(format!("{lines:?} has {words} new words, but left after {shown:.1} s"));
        }
        let mut pairs = lines.iter().zip(&next[0].lines);
        if !next[0].follows_queue
            && pairs.any(|(old, new)| old != new && without_numbers(old) == without_numbers(new))
        {
            defects.push(format!("the numbers of {lines:?} changed to {:?}", next[0].lines));
        }
        before.clone_from(lines);
    }
    defects
}

/// A new caption or a move of the camera may rearrange the labels.
fn label_defects(frames: &[Frame]) -> Vec<String> {
    let mut defects = Vec::new();
    // The labels are published a frame after the caption and the camera.
    for still in frames.chunk_by(|a, b| (&a.lines, a.camera) == (&b.lines, b.camera)) {
        let still = still.get(2..).unwrap_or_default();
        for (index, [before, now]) in still.array_windows().enumerate() {
            let places = |frame: &Frame, text: &str| {
                Vec::from_iter(frame.labels.iter().filter(|label| label.0 == text).map(|label| label.1))
            };
            // That label moves with its job as the queue advances.
            for (text, at) in now.labels.iter().filter(|label| label.0 != "Your job") {
                let (old, under) = (places(before, text), &now.lines[0]);
                let mut recent = still[..index].iter().rev().take((BLINK_SECS / secs(1)) as usize);
                if old.is_empty() && recent.any(|frame| !places(frame, text).is_empty()) {
                    defects.push(format!("the label {text} blinked under {under:?}"));
                } else if old.len() >= places(now, text).len()
                    && old.iter().all(|old| old.distance(*at) > JUMP)
                {
                    defects.push(format!("the label {text} jumped from {old:?} to {at:?} under {under:?}"));
                }
            }
        }
    }
    defects
}

/// The story begins `delay` simulated seconds after the scene opens.
fn play(link: &str, delay: u32, steps: &[Step]) -> Vec<String> {
    let (mut visit, mut defects) = (Visit::open(link), Vec::new());
    if delay > 0 {
        visit.go_to(visit.secs() + f64::from(delay));
    }
    for (intent, watched) in steps {
        let read = if intent.is_some() { visit.look().lines } else { Frame::default().lines };
        visit.app.act(intent.clone());
        let frames = visit.watch(*watched);
        println!("{link}: {intent:?}, until {:.0} s", visit.secs());
        for caption in frames.chunk_by(|a, b| a.lines == b.lines) {
            println!("{:6.1} s  {}", secs(caption.len()), caption[0].lines.join(" | "));
        }
        let found = [caption_defects(read, &frames), label_defects(&frames)].concat();
        defects.extend(found.iter().map(|defect| format!("{link}, after {intent:?}: {defect}")));
    }
    defects
}

/// Plays a story as the scene opens, and then with other seeds. Some scenes have fixed jobs, so each seed also starts later.
#[track_caller]
fn check(scene: &str, steps: &[Step]) {
    let mut defects = Vec::new();
    for seed in 0..switchyard_test_data::scaled(20).min(8) {
        let link = if seed > 0 { format!("{scene}&seed={seed}") } else { scene.to_owned() };
        // An app's mailboxes are thread-local, so each one gets a new thread.
        defects.extend(std::thread::scope(|scope| {
            scope.spawn(|| play(&link, 170 * seed, steps)).join().unwrap()
        }));
    }
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}

#[test]
fn killing_a_node() {
    check(&Scene::Cluster.link(), &[(None, 3), (Some(Intent::KillNode), 55)]);
}

#[test]
fn killing_the_leader_and_then_a_partition() {
    let steps =
        [(Intent::KillLeader, 18), (Intent::Undo, 1), (Intent::PartitionDuringWrite, 18), (Intent::Heal, 14)];
    check(&Scene::Cluster.link(), &steps.map(|(intent, secs)| (Some(intent), secs)));
}

#[test]
fn turning_backfill_off_and_on() {
    check(&Scene::Cluster.link(), &[(Some(Intent::ToggleBackfill), 30), (Some(Intent::ToggleBackfill), 25)]);
}

#[test]
fn adding_a_job() {
    check(&Scene::Cluster.link(), &[(None, 25), (Some(Intent::YourJob(JobIntent::Add)), 45)]);
}

#[test]
fn side_by_side() {
    check(&Scene::Compare.link(), &[(None, 20)]);
    check("v=1&scene=compare", &[(None, 10)]);
}

#[test]
fn what_really_breaks() {
    let toggles = |(failure, secs)| [secs, 2].map(|secs| (Some(Intent::ToggleFailure(failure)), secs));
    let failures =
        [(Failure::Storage, 12), (Failure::StateDirectory, 3), (Failure::Key, 26), (Failure::Metrics, 30)];
    check(&Scene::Operations.link(), &failures.map(toggles).concat());
}

#[test]
fn kubernetes_quotas() {
    check(&Scene::Quotas.link(), &[(None, 15), (Some(Intent::Do(Command::SetReclaim(true))), 25)]);
}

#[test]
fn inference() {
    check(&Scene::Inference.link(), &[(None, 25), (Some(Intent::KillServingNode), 20)]);
}

#[test]
fn llama_3() {
    check(&Scene::Llama3.link(), &[(None, 7), (Some(Intent::KillNode), 25)]);
}

#[test]
fn nvl72() {
    check(
        &Scene::Nvl72.link(),
        &[(None, 20), (Some(RackJob::edit(RackJob::RACKS_KEY, 2)), 15), (Some(Intent::SetSpeed(600.0)), 15)],
    );
}

#[test]
fn forecast() {
    check(&Scene::Cluster.link(), &[(Some(Intent::OpenScene(Scene::Forecast)), 8), (Some(Intent::Play), 40)]);
}
