//! Random jobs for the schedule board. Links store only a round's seed, so these draws must not change.

use std::sync::Arc;

use rand::Rng as _;
use switchyard_model::{Fleet, SharedSort, stream};

use super::Choice;
use super::schedule::{BACKFILL, MINUTES_PER_COLUMN, Puzzle, Size, simulate};

/// The maximum number of time columns, which is what fits on a phone.
const MOST_COLUMNS: u32 = 20;
const MOST_DRAWS: usize = 2_000;

/// Round 1 has one gap. In round 2, the first job leaves a node free. In round 3, the goal is to beat backfill.
pub(super) fn generate(level: usize, seed: u64, fleet: &Arc<Fleet>) -> Result<Puzzle, String> {
    if !(1..=3).contains(&level) || fleet.nodes().len() != 4 {
        return Err("a \"round\" must be 1, 2 or 3, and needs 4 nodes".to_owned());
    }
    let mut random = stream(seed, &format!("round {level}"));
    let mut between = |least: u32, most: u32| least + random.next_u32() % (most - least + 1);
    for _ in 0..MOST_DRAWS {
        let mut jobs = match level {
            1 => vec![(between(1, 2), between(5, 7)), (4, 3)],
            2 => vec![(2, between(5, 7)), (3, between(3, 4))],
            _ => vec![(1, between(7, 8)), (1, between(3, 5)), (4, 2)],
        };
        for _ in 0..3 + level {
            jobs.push(if between(1, 3) == 1 { (2, between(2, 4)) } else { (1, between(2, 8)) });
        }
        let jobs: Vec<_> =
            jobs.into_iter().map(|(nodes, columns)| (nodes, columns * MINUTES_PER_COLUMN)).collect();
        let mut puzzle = Puzzle::new(&jobs, fleet)?;
        if puzzle.columns() > MOST_COLUMNS {
            continue;
        }
        if level == 3 {
            aim_for_smallest_first(&mut puzzle)?;
        }
        if is_instructive(&puzzle, level) && solution(&puzzle).is_some() {
            return Ok(puzzle);
        }
    }
    Err("no round can be generated with this seed; choose another one".to_owned())
}

/// Looks for a better schedule by letting backfill try the smallest jobs first.
fn aim_for_smallest_first(puzzle: &mut Puzzle) -> Result<(), String> {
    let mut order: Vec<usize> = (0..puzzle.jobs.len()).collect();
    order[puzzle.head + 1..].shared_sort_by_key(|job| puzzle.jobs[*job].nodes * puzzle.jobs[*job].columns);
    let sizes: Vec<Size> = order.iter().map(|job| puzzle.jobs[*job]).collect();
    for (job, slot) in order.into_iter().zip(simulate(&puzzle.fleet, &sizes, BACKFILL, &[])?) {
        puzzle.goal[job] = slot;
    }
    Ok(())
}

/// Several jobs can go ahead but not all of them, and the goal needs the round's own idea.
fn is_instructive(puzzle: &Puzzle, level: usize) -> bool {
    let (due, movable) = (puzzle.fcfs[puzzle.head].start, &puzzle.goal[puzzle.head + 1..]);
    let ahead = || movable.iter().filter(|slot| slot.start < due);
    let rival = if level == 3 { &puzzle.backfill } else { &puzzle.fcfs };
    (level + 1..movable.len()).contains(&ahead().count())
        && puzzle.mean_wait(&puzzle.goal).0 + 500 <= puzzle.mean_wait(rival).0
        && (level != 2 || ahead().any(|slot| slot.end > due))
}

/// Moves that meet the goal. There may be none, because the student can only give a job adjacent nodes.
pub(super) fn solution(puzzle: &Puzzle) -> Option<Vec<Choice>> {
    let mut choices = Vec::new();
    for (job, slot) in puzzle.goal.iter().enumerate().skip(puzzle.head + 1) {
        let choice = (
            job,
            puzzle.place_near(job, slot.start.cast_signed(), slot.nodes.trailing_zeros().cast_signed()),
        );
        choices.push((puzzle.slot_at(choice) == Some(*slot)).then_some(choice)?);
    }
    puzzle.meets_goal(&puzzle.outcome(&choices)).then_some(choices)
}
