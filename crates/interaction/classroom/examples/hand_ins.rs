//! Writes 200 submissions into a folder, for the benchmarks. Each student plays four labs with random choices, and a third of
//! them play a lab twice. With `--scripts`, the last lab is Write a scheduler.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::print_stderr, reason = "a benchmark talks to the person who started it")]

use std::error::Error;

use rand::RngExt;
use switchyard_classroom::{HandIn, Replays, Solution, VERSION, Work};
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{Adjustment, BoardContent, place_piece};
use switchyard_lessons::testing::Page;
use switchyard_link::write_moves;
use switchyard_model::{Stream, stream};

const STUDENTS: u64 = 200;
/// A student who goes in circles gives up after this many moves.
const MAX_MOVES: usize = 60;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("usage: hand_ins FOLDER [--scripts]")?;
    let last =
        if std::env::args().any(|word| word == "--scripts") { "own-scheduler.2" } else { "time-limits.4" };
    std::fs::create_dir_all(&folder)?;
    let mut replays = Replays::default();
    for student in 0..STUDENTS {
        let mut draws = stream(student, "student");
        let labs = ["backfill.2", "leader-lost.2", "partition.4", last].map(|name| {
            let mut work = Work::default();
            for _ in 0..=draws.random_range(0..3) / 2 {
                play(name, &mut work, &mut draws);
            }
            work
        });
        let mut hand_in = HandIn {
            version: VERSION,
            partner: None,
            id: format!("s{}", 1000 + student),
            date: "2026-03-01T12:00:00Z".to_owned(),
            name: format!("Student {student}"),
            title: "Week 1".to_owned(),
            labs: labs.into(),
        };
        std::fs::write(format!("{folder}/{student}.html"), hand_in.write(&mut replays)?)?;
    }
    eprintln!("Wrote {STUDENTS} submissions to {folder}.");
    Ok(())
}

fn play(lab: &str, work: &mut Work, draws: &mut Stream) {
    let mut page = Page::open(lab);
    for _ in 0..MAX_MOVES {
        page.watch(15.0).session.deal_rounds(|_| Some(draws.random_range(0..1_000_000)));
        page.settle();
        let view = page.view();
        for _ in 0..draws.random_range(1..8) {
            match view.board.as_ref().filter(|board| board.is_open).map(|board| &board.content) {
                Some(BoardContent::Faults(_)) => page.send(&place_piece(draws.random_range(0..5), 1)),
                Some(BoardContent::Exercise(exercise)) => {
                    let value = |index: usize| {
                        exercise.handles.get(index).map_or(0, |_| 5 * draws.random_range(1..20))
                    };
                    page.send(&Adjustment::Run([0, 1].map(value)).intent())
                        .send(&Adjustment::NextRound.intent())
                }
                Some(_) => page.send(&place_piece(draws.random_range(2..6), draws.random_range(1..30))),
                None => break,
            };
        }
        if let Some(task) = &view.task {
            let script = solution(&task.step, draws).unwrap_or_else(|| task.script.to_string());
            let script = format!("// Draft {}\n{script}", draws.random::<u32>());
            page.send(&LabIntent::Script(script.as_str().into()));
            work.scripts.push(Solution { step: task.step.clone(), script, ..Solution::default() });
        }
        let controls: Vec<_> = view.answers.iter().chain(&view.buttons).filter(|one| one.leads_on).collect();
        if view.is_last || controls.is_empty() {
            break;
        }
        if let Intent::Lab(intent) = &controls[draws.random_range(0..controls.len())].intent {
            page.send(intent);
        }
    }
    work.file.clone_from(&page.session.lab().text);
    work.attempts.push(write_moves(page.session.path()));
}

/// Nine in ten tries solve the first challenge, seven the second, and four the third.
fn solution(step: &str, draws: &mut Stream) -> Option<String> {
    let (chance, script) = match step {
        "mean-wait" => (0.9, "fn priority(job) { -job.limit_minutes }".to_owned()),
        "starvation" => {
            let deadline = draws.random_range(110..130);
            (
                0.7,
                format!(
                    "fn priority(job) {{ if job.pending_minutes > {deadline} {{ job.pending_minutes }} else {{ -job.limit_minutes }} }}"
                ),
            )
        }
        // The hints spell out the first two scripts, but everyone writes their own backfill.
        _ => {
            let variable = format!("running_{}", draws.random::<u32>());
            (0.4, include_str!("backfill.rhai").replace("other", &variable))
        }
    };
    draws.random_bool(chance).then_some(script)
}
