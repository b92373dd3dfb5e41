//! The essay in `web/essay`. Each phrase with a number is rebuilt from the simulation, and no other number may appear.
//!
//! `UPDATE_DOCS=1` redraws its still pictures.
#![allow(clippy::disallowed_methods)]

use std::path::Path;

use switchyard_actions::queue::Waiters;
use switchyard_actions::words::ordinal;
use switchyard_figure::{Attributes, Figure, Interactive, Theme, figures_in, still};
use switchyard_model::{JobId, SimTime};
use switchyard_sim::{JobRecord, JobState, StretchKind};

use crate::{attributes, choose, click, frame, minute, sentence};

const ESSAY: &str = include_str!("../../../../../web/essay/index.html");
const WORDS: [&str; 14] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve", "thirteen",
];

pub(crate) fn figures() -> Vec<Attributes> {
    figures_in(ESSAY)
}

fn open(id: &str) -> Figure {
    Figure::new(&figures().into_iter().find(|figure| figure["id"] == id).unwrap()).unwrap()
}

/// The text from the first `from` to the end of its section, without tags.
fn prose(from: &str) -> String {
    let section = ESSAY.split_once(from).unwrap().1.split_once("</section>").unwrap().0;
    let text: String =
        section.split('<').map(|part| part.split_once('>').map_or("", |(_, text)| text)).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Checks that the section has each phrase, and no numbers outside them. "One" is too common a word to count.
#[track_caller]
fn assert_numbers(from: &str, phrases: &[String]) {
    let mut text = prose(from);
    for phrase in phrases {
        assert!(text.contains(phrase), "the simulation says \"{phrase}\", but the essay doesn't");
        text = text.replace(phrase, "");
    }
    let is_number = |word: &&str| {
        word.contains(|letter: char| letter.is_ascii_digit())
            || WORDS[2..].contains(&&*word.to_lowercase())
            || *word == "twice"
    };
    let unchecked: Vec<&str> =
        text.split(|letter: char| !letter.is_alphanumeric()).filter(is_number).collect();
    assert_eq!(unchecked, [""; 0], "unchecked numbers in: {text}");
}

/// A job at the figure's end.
fn job(figure: &mut Figure, id: u64) -> JobRecord {
    figure.seek(SimTime::MAX).cluster_state().job(JobId(id)).unwrap().clone()
}

fn minutes(at: SimTime) -> u64 {
    at.as_micros() / 60_000_000
}

fn clock(at: SimTime) -> String {
    format!("{:02}:{:02}", minutes(at) / 60, minutes(at) % 60)
}

fn wait(job: &JobRecord) -> u64 {
    minutes(job.started_at) - minutes(job.spec.submit)
}

fn idle_gpus(figure: &mut Figure, at: SimTime) -> Vec<usize> {
    let world = figure.seek(at);
    let nodes = world.fleet().nodes().iter().zip(world.cluster_state().nodes()).zip(world.agents());
    nodes
        .filter(|(_, agent)| agent.is_up())
        .map(|((node, record), _)| (node.capacity.gpus - record.used().gpus) as usize)
        .collect()
}

#[test]
fn fragmentation() {
    let (mut figure, before) = (open("scattered"), minute(6) - switchyard_model::SimDuration::from_secs(1));
    let idle = idle_gpus(&mut figure, minute(12));
    let (total, yours) = (idle.iter().sum::<usize>(), job(&mut figure, 23));
    let (gpus, per_node) =
        (yours.spec.shape.total().gpus, figure.seek(minute(12)).fleet().nodes()[0].capacity.gpus);
    let waiter = Waiters::of(figure.seek(minute(12))).get(0).unwrap();
    let (busy, spread) =
        (figure.seek(before).busy_units(), (1..23).map(|id| wait(&job(&mut figure, id))).max());
    choose(&mut figure, "Pack");
    let in_use = idle_gpus(&mut figure, before).iter().filter(|idle| **idle < 8).count();
    assert_eq!((figure.seek(before).busy_units(), idle.len() - in_use), (busy, 1));
    assert_eq!(sentence(&mut figure, minute(12)), "Your job is running on n8. It started right away.");
    assert_eq!(
        (spread, (1..=24).map(|id| wait(&job(&mut figure, id))).max()),
        (Some(0), Some(0)),
        "nobody waits longer"
    );
    assert_numbers(
        "<main",
        &[
            format!(
                "asked for {} GPUs, and the dashboard says {} are idle",
                WORDS[gpus as usize], WORDS[total]
            ),
            format!("{} PENDING {} gres/gpu:{gpus}", waiter.job.0, waiter.code),
            format!(
                "{} servers, called nodes, with {} GPUs each",
                WORDS[idle.len()],
                WORDS[per_node as usize]
            ),
            format!("There are {total} idle GPUs"),
            format!("No node has more than {} to spare", idle.iter().max().unwrap()),
            format!("the same {busy} busy GPUs fit on {} nodes", WORDS[in_use]),
        ],
    );
}

#[test]
fn backfill() {
    let mut figure = open("skipping-ahead");
    let reservation = figure.seek(minute(25)).plan().unwrap().head_reservation().unwrap().clone();
    assert_eq!(reservation.nodes.len(), 8, "it needs the whole cluster");
    let (with, big) = (job(&mut figure, 7).started_at, job(&mut figure, 3).started_at);
    choose(&mut figure, "Off");
    let without = job(&mut figure, 7).started_at;
    assert_eq!(job(&mut figure, 3).started_at, big);
    assert_numbers(
        "<section id=\"backfill\"",
        &[
            format!("a reservation at {}", clock(reservation.at)),
            format!("job {}", reservation.job.0),
            format!("starts at {}", clock(with)),
            format!("waits until {}", clock(without)),
            format!("That’s {} minutes", minutes(without) - minutes(with)),
        ],
    );
}

#[test]
fn time_limits() {
    let mut figure = open("too-long");
    let padded = job(&mut figure, 7);
    let (fitting, runtime) =
        (figure.fitting_options(0).unwrap(), minutes(padded.ended_at) - minutes(padded.started_at));
    let reserved = figure.seek(minute(25)).plan().unwrap().head_reservation().unwrap().job;
    let mut with = |option: usize| {
        figure.choose(0, option).unwrap();
        let job = job(&mut figure, 7);
        (job.spec.limit.as_micros() / 60_000_000, wait(&job), job.state)
    };
    let (longest, next) = (with(*fitting.end()), with(fitting.end() + 1));
    let (shortest, too_short) = (with(*fitting.start()), with(fitting.start() - 1));
    assert_eq!((longest.1, too_short.1), (0, 0));
    assert_eq!(
        (shortest.2, too_short.2),
        (padded.state, JobState::Finished(switchyard_model::Outcome::TimeLimit))
    );
    assert_numbers(
        "<section id=\"time-limits\"",
        &[
            format!("you submit at {}", clock(padded.spec.submit)),
            format!(
                "runs for {runtime} minutes, but you asked for {}",
                padded.spec.limit.as_micros() / 60_000_000
            ),
            format!("With a limit of {} minutes, it starts immediately", longest.0),
            format!("With {}, it starts {} minutes later", next.0, next.1),
            format!("before job {} needed", reserved.0),
            format!("Go below {} minutes", shortest.0),
        ],
    );
}

#[test]
fn fair_share() {
    let mut figure = open("moving-backward");
    let mut place = |at| Waiters::of(figure.seek(at)).place_of(JobId(8)).unwrap() as u64 + 1;
    let (first, worst) = (place(minute(480)), place(minute(480 + 99)));
    let [ours, speech, robotics] = [1, 2, 3].map(|id| job(&mut figure, id));
    let used = |job: &JobRecord| minutes(job.ended_at) * job.placement.0.len() as u64;
    assert_eq!([used(&speech), used(&robotics)], [used(&ours) / 2; 2]);
    let teams: std::collections::BTreeSet<_> =
        figure.seek(SimTime::MAX).jobs().iter().map(|job| job.spec.account.clone()).collect();
    let (waited, last) = (wait(&job(&mut figure, 8)), sentence(&mut figure, SimTime::MAX));
    let in_order = last.split_once("it would have waited ").unwrap().1.trim_end_matches(" minutes.");
    choose(&mut figure, "1 hour");
    assert_numbers(
        "<section id=\"fair-share\"",
        &[
            format!("{} teams have equal shares", WORDS[teams.len()]),
            format!("for {} hours, and used twice as much", minutes(ours.ended_at) / 60),
            format!("it’s {} in the queue", ordinal(first)),
            format!("more than an hour and a half, you’re {}", ordinal(worst)),
            format!(
                "You start after {waited} minutes, where first come, first served would have taken {in_order}."
            ),
            format!("down to {} hour", minutes(job(&mut figure, 1).ended_at) / 60),
            format!("start after {} minutes", wait(&job(&mut figure, 8))),
        ],
    );
}

#[test]
fn node_failures() {
    let mut figure = open("one-failure");
    let (yours, other) = (job(&mut figure, 1), job(&mut figure, 2));
    assert_eq!(yours.started_at, other.ended_at);
    let failure = figure.seek(SimTime::MAX).interventions()[0].at;
    let healthy: usize = idle_gpus(&mut figure, minute(12)).iter().sum();
    let (interruptions, days) = (419, 54);
    assert!(
        include_str!("../../../../../docs/models/failures.md")
            .contains(&format!("{interruptions} interruptions in {days} days"))
    );
    assert_numbers(
        "<section id=\"node-failures\"",
        &[
            format!("across {} nodes", WORDS[yours.placement.0.len()]),
            format!("At {}, one of your nodes fails", clock(failure)),
            format!("taken {} GPUs out of work, and {healthy} of them", yours.spec.shape.total().gpus),
            format!("restart until {}", clock(yours.started_at)),
            format!("Llama 3, the job was unexpectedly interrupted {interruptions} times in {days} days"),
            format!("once every {} hours", days * 24 / interruptions),
        ],
    );
}

#[test]
fn checkpoints() {
    let mut figure = open("saving");
    let world = figure.seek(SimTime::MAX);
    let (settings, elapsed) = (world.reliability().unwrap().clone(), minutes(world.now()));
    let (write, failures) = (
        settings.checkpoint_write.as_secs_f64() / 60.0,
        world.progress_strip(JobId(1)).unwrap().interruptions,
    );
    let mut hours = |option: &str, kinds: &[StretchKind]| {
        choose(&mut figure, option);
        let strip = figure.seek(SimTime::MAX).progress_strip(JobId(1)).unwrap();
        let stretches = strip.stretches.iter().filter(|stretch| kinds.contains(&stretch.kind));
        stretches.map(|stretch| stretch.until.since(stretch.from).as_secs_f64() / 3_600.0).sum::<f64>()
    };
    let work = [StretchKind::Saved, StretchKind::Unsaved];
    assert!(hours("4 hours", &[StretchKind::Checkpoint]) < 1e-9, "it never reaches a checkpoint");
    assert!(hours("5 minutes", &[StretchKind::Checkpoint]) > hours("5 minutes", &work));
    assert_numbers(
        "<section id=\"checkpoints\"",
        &[
            format!("saves every {} hours", settings.checkpoint.unwrap().as_secs_f64() / 3_600.0),
            format!("with {} failures", WORDS[failures as usize]),
            format!("gets {:.1} hours of work done in {} hours", hours("2 hours", &work), elapsed / 60),
            format!(
                "Save every 4 hours, and it never reaches a checkpoint before the next failure, so it starts from scratch both times and ends up with {:.1}.",
                hours("4 hours", &work)
            ),
            format!("Save every hour, and it gets {:.1}.", hours("60 minutes", &work)),
            format!("stops the job for {write} minutes"),
            format!(
                "every 5 minutes, failures hardly hurt, but your job spends more time saving than working, and gets only {:.1} hours",
                hours("5 minutes", &work)
            ),
            format!("it comes to {:.0} minutes", (2.0 * write * elapsed as f64 / f64::from(failures)).sqrt()),
        ],
    );
}

#[test]
fn the_control_plane() {
    let (mut figure, second) = (open("quorum"), SimTime::from_secs);
    let mut story: Vec<String> =
        (90..=300).map(|tenths| sentence(&mut figure, SimTime::from_micros(tenths * 100_000))).collect();
    story.dedup();
    let mut told = story.iter();
    for step in [
        "A is the leader in term 1. Its side has 2 of 5 replicas, but a quorum is 3.",
        "Your job is stored on 2 of 5 replicas, and it needs 3. Healing the network will erase it.",
        "Your job has been erased. Your client never got a reply, so it tries again.",
        "Your job is committed. Its first copy was erased, but your client sent it again.",
    ] {
        assert!(told.any(|sentence| sentence == step), "{step} is not in {story:#?}");
    }
    assert!(frame(&mut figure, second(17)).targets[0].state.starts_with("Follower"), "A has stepped down");
    let voters = figure.seek(second(10)).voters().count();
    for (dead, is_committed) in [(2, true), (3, false)] {
        figure.reset();
        for replica in ["Kill E", "Kill D", "Kill C"].iter().take(dead) {
            click(&mut figure, second(10), replica);
        }
        assert_eq!(figure.seek(SimTime::MAX).cluster_state().job(JobId(4)).is_some(), is_committed);
    }
    assert_numbers(
        "<section id=\"control-plane\"",
        &[
            format!("it’s {} of the {} replicas", WORDS[voters / 2 + 1], WORDS[voters]),
            "n1 is up".to_owned(),
            "That makes two copies".to_owned(),
            "With two of them down, the rest carry on. With three down, no new job can start".to_owned(),
            "Any two majorities".to_owned(),
        ],
    );
}

#[test]
fn the_fair_share_figure_shows_what_each_team_has_used() {
    // Overnight, the reader's team held 32 GPUs for 4 hours, and the others 16. Since then, 64 GPUs have run for 5 minutes.
    let alt = frame(&mut open("moving-backward"), minute(480)).alt;
    assert!(alt.ends_with("128 by your team, 69 by speech, 64 by robotics."), "{alt}");
}

#[test]
fn the_checkpoint_figure_opens_without_a_zero() {
    let mut figure = open("saving");
    for at in (0..20).map(|tenths| SimTime::from_micros(tenths * 100_000)) {
        let text = sentence(&mut figure, at);
        let expected = ["hasn’t done any work yet.", "has done 1 second of work"];
        assert!(
            expected.iter().any(|start| text.contains(start)) && !text.contains(" 0 "),
            "at {at}: {text}"
        );
    }
}

#[test]
fn the_whole_cluster() {
    let state = ESSAY.rsplit_once(" state=").unwrap().1.split_once(' ').unwrap().0;
    let mut figure = Figure::shared(&attributes(&format!("figure=raft t=0 state={state}")), None).unwrap();
    assert_numbers(
        "<section id=\"whole-cluster\"",
        &[format!("has {} GPUs", figure.seek(SimTime::ZERO).units())],
    );
}

#[test]
fn each_section_links_to_a_lab_and_to_pages_that_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let targets =
        |text: &'static str, prefix| text.split(prefix).skip(1).map(|rest| rest.split_once('"').unwrap().0);
    for section in ESSAY.split("<section").skip(1) {
        let lab = targets(section, "href=\"../index.html#lab=").next().unwrap();
        assert!(root.join(format!("traces/labs/{lab}.json")).exists(), "{lab}");
    }
    for target in targets(ESSAY, "href=\"../manual/").filter(|target| *target != "index.html") {
        let (page, anchor) = target.split_once(".html").unwrap();
        let text = std::fs::read_to_string(root.join(format!("docs/{page}.md"))).unwrap();
        let mut anchors = text
            .lines()
            .filter_map(|line| line.strip_prefix("## "))
            .map(|title| format!("#{}", title.to_lowercase().replace(' ', "-")));
        assert!(anchor.is_empty() || anchors.any(|own| own == anchor), "{target}");
    }
}

#[test]
fn the_still_pictures_are_current() {
    for attributes in figures() {
        assert_still_is_current(&attributes["id"], &mut Figure::new(&attributes).unwrap());
    }
}

pub(crate) fn assert_still_is_current(id: &str, figure: &mut dyn Interactive) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../../../web/essay/stills/{id}.svg"));
    let at = figure.playback().pictured;
    let svg = still(figure, at, 776, Theme::Auto);
    if std::env::var_os("UPDATE_DOCS").is_some() {
        std::fs::write(&path, &svg).unwrap();
    }
    assert!(
        std::fs::read_to_string(&path).unwrap() == svg,
        "{} is out of date; run this test with UPDATE_DOCS=1",
        path.display()
    );
}
