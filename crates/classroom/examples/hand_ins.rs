//! Writes 200 submissions into a folder, for timing `switchyard lab FOLDER`. Each student plays four labs with random choices.
#![allow(clippy::print_stderr, reason = "a benchmark talks to the person who started it")]

use std::error::Error;

use rand::RngExt;
use switchyard_classroom::{HandIn, Work};
use switchyard_lessons::testing::{Page, text_of};
use switchyard_link::write_moves;
use switchyard_model::{Stream, stream};

const STUDENTS: u64 = 200;
const LABS: [&str; 4] = ["backfill", "priorities", "leader-lost", "partition"];
/// A student who goes in circles gives up after this many moves.
const MAX_MOVES: usize = 60;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("usage: hand_ins FOLDER")?;
    std::fs::create_dir_all(&folder)?;
    for student in 0..STUDENTS {
        let mut draws = stream(student, "student");
        let labs = LABS.map(|lab| Work {
            file: text_of(&format!("traces/labs/{lab}.json")),
            attempts: vec![play(lab, &mut draws)],
            outcomes: Vec::new(),
        });
        let hand_in =
            HandIn { name: format!("Student {student}"), title: "Week 1".to_owned(), labs: labs.into() };
        std::fs::write(format!("{folder}/{student}.html"), hand_in.write()?)?;
    }
    eprintln!("Wrote {STUDENTS} submissions to {folder}.");
    Ok(())
}

fn play(lab: &str, draws: &mut Stream) -> Vec<String> {
    let mut page = Page::open(lab);
    for _ in 0..MAX_MOVES {
        let view = page.watch(15.0).view();
        let controls: Vec<_> = view.answers.iter().chain(&view.buttons).filter(|one| one.leads_on).collect();
        if view.is_last || controls.is_empty() {
            break;
        }
        page.press(&controls[draws.random_range(0..controls.len())].text);
    }
    write_moves(page.session.path())
}
