//! Checks Jobs by hand against the live cluster, which it doesn't get its numbers from, and tests editing.

use rand::RngExt;
use rand::seq::IndexedRandom;
use switchyard_controls::intent::Intent;
use switchyard_exercises::job_table::{Column, JobTable, Rule, TableIntent};
use switchyard_model::{JobId, SimDuration, SimTime, stream};
use switchyard_sim::{JobRecord, JobState, World};

use super::Visit;
use super::oracle::Oracle;

fn world_at(table: &JobTable, minutes: f64) -> World {
    let mut world = table.source().unwrap().loaded_world().unwrap();
    if let Some(time) = SimDuration::from_secs_f64(60.0 * minutes) {
        world.run_until(SimTime::ZERO + time, u64::MAX);
    }
    world
}

fn finished(table: &JobTable) -> Vec<JobRecord> {
    let mut world = world_at(table, 0.0);
    while !world.is_done() {
        world.run_until(world.now() + SimDuration::from_secs(600), u64::MAX);
    }
    world.cluster_state().jobs().values().map(JobRecord::clone).collect()
}

fn turnaround(job: &JobRecord) -> f64 {
    job.ended_at.since(job.spec.submit).as_secs_f64() / 60.0
}

fn waits(table: &JobTable) -> Vec<f64> {
    finished(table)
        .iter()
        .zip(&table.rows)
        .map(|(job, row)| turnaround(job) - f64::from(row.runtime.0) / 100.0)
        .collect()
}

fn mean_wait(table: &JobTable) -> f64 {
    waits(table).iter().sum::<f64>() / table.rows.len() as f64
}

fn is_near(shown: f64, real: f64) -> bool {
    (shown - real).abs() < 0.0051
}

/// The rows of the jobs that a text names, and its numbers.
fn mentions(text: &str) -> (Vec<usize>, Vec<f64>) {
    let words = text.split([' ', ',', ':', '-']).map(|word| word.trim_end_matches('.'));
    let row = |word: &str| {
        if let [letter @ b'A'..=b'Z'] = word.as_bytes() { Some(usize::from(letter - b'A')) } else { None }
    };
    (words.clone().filter_map(row).collect(), words.filter_map(|word| word.parse().ok()).collect())
}

fn state(world: &World, row: usize) -> Option<JobState> {
    world.cluster_state().job(JobId(row as u64 + 1)).map(|job| job.state)
}

/// Each job that an event's title names must have changed as the verb after it says.
fn is_event_true(title: &str, before: &World, now: &World) -> bool {
    use JobState::{Finished, Pending, Running};
    let mut subjects = Vec::new();
    title.split([' ', ',', '.']).all(|word| {
        subjects.extend(mentions(word).0);
        let holds: fn(_) -> bool = match word.trim_end_matches('s') {
            "end" => |change| matches!(change, (Some(Running), Some(Finished(_)))),
            "arrive" => |change| change == (None, Some(Pending)),
            "preempted" => |change| change == (Some(Running), Some(Pending)),
            "start" => |change| matches!(change, (None | Some(Pending), Some(Running))),
            "resume" => |change| change == (Some(Pending), Some(Running)),
            "move" => |change| change == (Some(Running), Some(Running)),
            _ => return true,
        };
        subjects.drain(..).all(|row| holds((state(before, row), state(now, row))))
    })
}

pub(super) fn check(oracle: &Oracle<'_>) -> Result<(), String> {
    let (view, world) = (oracle.page.scene.table.as_ref().unwrap(), oracle.world);
    let (table, title, body) = (&view.solved.table, &oracle.caption.title, &oracle.caption.body);
    let (jobs, own, fcfs) = (finished(table), waits(table), table.under(Rule::Fcfs));
    let (rows, numbers) = mentions(title);
    let is_title_true = match title {
        _ if title.starts_with("At ") => is_event_true(title, &world_at(table, numbers[0] - 0.001), world),
        _ if title.contains("has arrived") => (0..jobs.len()).all(|row| state(world, row).is_none()),
        _ if title.contains("has to wait") => is_near(0.0, mean_wait(table)),
        _ if title.contains("longest") => {
            is_near(numbers[0], own[rows[0]]) && own.iter().all(|wait| *wait < numbers[0] + 0.001)
        }
        _ if title.contains("No job can skip") => own == waits(&fcfs),
        _ if title.contains("ahead because") => {
            let (head, others) = rows.split_last().unwrap();
            others.iter().all(|row| jobs[*row].backfilled && jobs[*row].started_at < jobs[*head].started_at)
        }
        _ => {
            let (new, old) = (numbers[0], numbers[numbers.len() - 1]);
            is_near(new, mean_wait(table))
                && is_near(old, mean_wait(&fcfs))
                && title.contains("falls") == (new < old)
        }
    };
    let is_body_true = if let Some((_, advice)) = body.split_once("Change it to") {
        let (rows, numbers) = mentions(advice);
        let changed = table.clone().with(&Column::Limit.field(rows[0]), &numbers[0].to_string())?;
        let start = |jobs: &[JobRecord]| jobs[rows[0]].started_at.as_secs_f64() / 60.0;
        is_near(numbers[1], start(&finished(&changed))) && is_near(numbers[2], start(&jobs))
    } else {
        let (queue, _) = mentions(body);
        !body.starts_with("The queue")
            || (0..jobs.len())
                .all(|row| queue.contains(&row) == (state(world, row) == Some(JobState::Pending)))
    };
    let is_shown = |text: &str, real, end| match table.hides_answers && world.now() < end {
        true => text == "?",
        false => text.parse().is_ok_and(|shown| is_near(shown, real)),
    };
    let are_rows_true = jobs.iter().enumerate().all(|(row, job)| {
        let [wait, total, _] = view.answers(Some(row));
        is_shown(&wait, own[row], job.ended_at) && is_shown(&total, turnaround(job), job.ended_at)
    });
    let last_end = jobs.iter().map(|job| job.ended_at).max().unwrap();
    let is_lead_true =
        is_shown(&oracle.page.scene.lead.as_ref().unwrap().number.value, mean_wait(table), last_end);
    let verdicts =
        [("title", is_title_true), ("body", is_body_true), ("rows", are_rows_true), ("lead", is_lead_true)];
    verdicts
        .iter()
        .find(|(_, holds)| !holds)
        .map_or(Ok(()), |(part, _)| Err(format!("false {part} in {:?}", table.entries())))
}

fn typed(field: &str, text: &str) -> Intent {
    Intent::JobTable(TableIntent::Type(field.into(), text.into()))
}

#[test]
fn random_edits_and_steps() {
    let (mut visit, mut random) = (Visit::open("v=1&scene=jobs"), stream(1, "jobs"));
    for _ in 0..200 {
        let row = random.random_range(0..6);
        visit.press(match random.random_range(0..14) {
            0..=3 => Intent::JobTable(TableIntent::NextEvent),
            4 => Intent::JobTable(TableIntent::PreviousEvent),
            5 => Intent::JobTable(TableIntent::Add),
            6 => Intent::JobTable(TableIntent::Remove(row)),
            7 => Intent::Undo,
            8 | 9 => typed(
                &Column::ALL.choose(&mut random).unwrap().field(row),
                ["1", "2.5", "3", "20", "x"].choose(&mut random).unwrap(),
            ),
            _ => visit.controls().choose(&mut random).unwrap().choose(&mut random).unwrap().clone(),
        });
    }
}

#[test]
fn a_cell_is_one_change_and_an_invalid_one_is_none() {
    let mut visit = Visit::open("v=1&scene=jobs&t=28min");
    let wait_of_d = |visit: &Visit| visit.scene().table.unwrap().answers(Some(3))[0].clone();
    // Job B passes through 1 node on the way to 17.
    for (field, text) in [("D.limit", "15"), ("D.limit", "20"), ("B.nodes", "1"), ("B.nodes", "17")] {
        visit.press(typed(field, text));
    }
    visit.press(Intent::JobTable(TableIntent::Leave));
    assert!(visit.captions().shown().title.contains("B's nodes must be"));
    assert_eq!((visit.scene().table.unwrap().solved.table.rows[1].nodes, &*wait_of_d(&visit)), (4, "0"));

    visit.go_to(1_680.0);
    visit.press(Intent::KillNode);
    assert!(visit.scene().table.is_some());
    // The claims about faults only know jobs by number, so this frame isn't checked.
    visit.app.act([Intent::Kill(switchyard_actions::thing::Thing::Node(switchyard_model::NodeId(0)))]);
    assert!(visit.scene().table.is_none());
    visit.press(Intent::Undo);
    assert_eq!(wait_of_d(&visit), "0");
    visit.press(Intent::Undo);
    assert_eq!(wait_of_d(&visit), "55");
}
