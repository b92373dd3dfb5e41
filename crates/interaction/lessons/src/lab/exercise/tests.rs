//! Rounds reward the rule and nothing else, their formulas agree with the simulation, and their moves replay.
#![allow(clippy::unwrap_used)]

use switchyard_controls::intent::{BoardIntent, LabIntent};
use switchyard_model::stream;

use super::problem::Dice;
use super::*;
use crate::lab::{Lab, LabView, Transcript};
use crate::testing::{Page, assert_fits, text_of};

pub(super) const TOPICS: [Topic; 5] =
    [Topic::TimeLimits, Topic::FairShare, Topic::Checkpoints, Topic::Leases, Topic::Inference];

fn rounds(topic: Topic, seed: u32) -> Exercise {
    Exercise::new(ExerciseSpec { topic, mode: Mode::Rounds }, seed)
}

fn passes(mut exercise: Exercise, player: &mut dyn FnMut(&dyn Problem) -> Positions) -> bool {
    for _ in 0..ROUNDS {
        assert!(exercise.apply(Adjustment::Run(player(exercise.problem()))));
        exercise.apply(Adjustment::NextRound);
    }
    exercise.wins() >= WINS_TO_PASS
}

#[test]
fn the_rule_passes_but_guessing_and_repeating_do_not() {
    const SEEDS: u32 = 300;
    for topic in TOPICS {
        let (answers, mut dice, mut lucky) = (topic.practice().all_answers(), Dice(stream(1, "guess")), 0);
        for seed in 0..SEEDS {
            let exercise = rounds(topic, seed);
            assert!(passes(exercise.clone(), &mut |problem| problem.solution()), "{exercise:?}");
            let wins = |answer| exercise.problems[1..].iter().filter(|problem| problem.wins(answer)).count();
            assert!(wins(exercise.positions) == 0 && answers.iter().all(|answer| wins(*answer) <= 1));
            lucky += u32::from(passes(exercise, &mut |_| {
                answers[dice.between(1, answers.len() as u32) as usize - 1]
            }));
        }
        assert!(lucky < SEEDS / 5, "{topic:?}: {lucky}");
    }
}

#[test]
fn the_answer_by_the_rule_is_the_one_that_is_explained() {
    for topic in TOPICS {
        let varied = (0..300).map(|index| topic.varied(0, "streak", index));
        for problem in (0..20).flat_map(|seed| topic.rounds(seed)).chain(varied) {
            let exact = problem.exact_solution();
            assert!(problem.allows(exact) && problem.wins(exact), "{problem:?}");
        }
    }
    let doubled = gaps::Gap::LargerInput { runtimes: [36, 30, 26], percent: 100 };
    assert_eq!((&doubled as &dyn Problem).compare([72, 0]), ["72\u{a0}min"; 2]);
}

/// Every whole number within `reach` of the solution, for each handle.
pub(super) fn typed_near(problem: &(dyn Problem + 'static), reach: u32) -> Vec<Positions> {
    let [firsts, seconds] = problem.solution().map(|value| value.saturating_sub(reach)..=value + reach);
    let pairs = firsts.flat_map(|first| seconds.clone().map(move |second| [first, second]));
    pairs.filter(|answer| problem.allows(*answer)).collect()
}

/// Tries the answers around the solution, where the verdict changes, and the extremes.
fn assert_simulation_agrees(topic: Topic) {
    let varied = (0..9).map(|index| topic.varied(0, "streak", index));
    for problem in (0..4).flat_map(|seed| topic.rounds(seed)).chain([topic.practice()]).chain(varied) {
        let (answers, solution) = (problem.all_answers(), problem.solution());
        let is_near = |answer: &&Positions| {
            answer[0].abs_diff(solution[0]) + answer[1].abs_diff(solution[1]) <= 3 * problem.handles()[0].step
        };
        // Between the slider's positions, these are the answers on each side of a change in the verdict.
        let mut typed = typed_near(&*problem, problem.handles()[0].step);
        typed.retain(|&[first, second]| {
            let neighbors = [
                [first + 1, second],
                [first.saturating_sub(1), second],
                [first, second + 1],
                [first, second.saturating_sub(1)],
            ];
            neighbors.into_iter().any(|other| problem.wins(other) != problem.wins([first, second]))
        });
        let extremes = [answers[0], *answers.last().unwrap(), problem.start()];
        for &answer in answers.iter().filter(is_near).chain(&extremes).chain(&typed) {
            let result = problem.result(answer).unwrap();
            let marks: Vec<bool> =
                result.goals.iter().filter_map(|goal| Some(goal.result.as_ref()?.0)).collect();
            assert!(
                !marks.is_empty() && marks.iter().all(|is_met| *is_met == problem.wins(answer)),
                "{problem:?}, {answer:?}: {result:?}"
            );
            assert!(problem.plan(answer).goals.iter().all(|goal| goal.result.is_none()));
            let text = format!("{} {}", result.verdict.0, problem.explanation());
            assert_fits(&LabView { text, ..LabView::default() });
        }
    }
}

#[test]
fn time_limits_are_judged_as_they_run() {
    assert_simulation_agrees(Topic::TimeLimits);
}

#[test]
fn fair_share_is_judged_as_it_runs() {
    assert_simulation_agrees(Topic::FairShare);
}

#[test]
fn leases_are_judged_as_they_run() {
    assert_simulation_agrees(Topic::Leases);
}

#[test]
fn inference_is_judged_as_it_runs() {
    assert_simulation_agrees(Topic::Inference);
}

#[test]
fn the_expected_useful_work_is_that_of_a_long_run() {
    // The times between failures are the quantiles of an exponential distribution, which leaves little noise.
    let (problem, mut now) = (checkpoints::practice(), 0);
    let failure = |index: u32| {
        now += (-120.0 * ((f64::from(index) + 0.5) / 200.0).ln()).round().max(1.0) as u32;
        now
    };
    let failures: Vec<u32> = (0..200).map(failure).collect();
    for interval in [8, 35, 120] {
        let simulated = problem.simulate(interval, &failures, now).unwrap().ettr.unwrap();
        assert!(
            (simulated - problem.useful(interval)).abs() < 0.005,
            "{interval}: {simulated} {}",
            problem.useful(interval)
        );
    }
}

/// Stored moves depend on these, so they must never be updated.
#[test]
fn seeds_keep_their_winning_answers() {
    let fingerprint = |topic: Topic| {
        let problems = (0..40).flat_map(|seed| topic.rounds(seed)).chain([topic.practice()]);
        let winners = problems.flat_map(|problem| {
            problem.all_answers().into_iter().filter(move |answer| problem.wins(*answer))
        });
        winners.flatten().fold(0_u32, |hash, value| hash.wrapping_mul(31).wrapping_add(value))
    };
    assert_eq!(
        TOPICS.map(fingerprint),
        [2_972_585_311, 8_934_228, 1_134_316_770, 2_238_199_508, 4_169_617_331]
    );
}

fn at_rounds() -> Page {
    let mut page = Page::open("checkpoints.3");
    page.press("Skip the practice").press("Play three rounds").is_at("rounds");
    page
}

pub(super) fn exercise(page: &Page) -> &Exercise {
    page.session.player.exercise.as_ref().unwrap()
}

pub(super) fn drag(page: &mut Page, value: u32) -> &mut Page {
    page.send(&LabIntent::Board(BoardIntent::Drag(0, Some((value.cast_signed(), 0)))))
}

#[test]
fn a_round_takes_one_answer_and_going_back_keeps_it() {
    let mut page = at_rounds();
    let solution = exercise(&page).problem().solution();
    page.press("Run it");
    for refused in [Adjustment::NextRound, Adjustment::Run([999, 0]), Adjustment::Run([20, 20])] {
        page.send(&refused.intent());
    }
    assert_eq!(drag(&mut page, solution[0]).view().goal_met, None);
    assert_eq!(page.session.path().len(), 2);
    drag(&mut page, 150).press("Run it").send(&Adjustment::Run(solution).intent());
    assert_eq!(drag(&mut page, solution[0]).view().goal_met, Some(false));
    let before = (page.view(), page.session.path().to_vec());
    page.send(&LabIntent::Back).press("Play three rounds");
    assert_eq!((page.view(), page.session.path().to_vec()), before);
}

#[test]
fn a_submission_replays_the_rounds_of_its_seed() {
    let mut page = at_rounds();
    page.send(&Adjustment::NewRounds(u32::MAX).intent());
    for is_unfinished in [true, false] {
        let [solution, _] = exercise(&page).problem().solution();
        drag(&mut page, solution).press("Run it").press("Next round");
        let path = page.clone().send(&LabIntent::Next).session.path().to_vec();
        assert_eq!(Transcript::replay(page.session.lab(), &path).unwrap().skips_goal, is_unfinished);
    }
}

#[test]
fn an_exercise_has_its_step_to_itself() {
    let text = text_of("traces/labs/checkpoints.3.json").replace("\"solution\"", "\"practice\"");
    assert!(Lab::read(&text).unwrap_err().contains("\"exercise\" can't"));
}

#[test]
fn undo_takes_back_a_whole_drag_but_not_an_answer() {
    let (mut page, undo) = (at_rounds(), LabIntent::Board(BoardIntent::Undo));
    for values in [[100, 90], [60, 50]] {
        page.send(&LabIntent::Board(BoardIntent::Pick(0)));
        drag(drag(&mut page, values[0]), values[1]);
    }
    assert_eq!(exercise(page.send(&undo)).positions, [90, 0]);
    assert_eq!(exercise(page.press("Run it").send(&undo)).positions, [90, 0]);
    assert!(page.press("Next round").view().tools.is_empty());
}

#[test]
fn a_typed_number_runs_as_it_is_or_is_refused_without_using_up_the_round() {
    let mut page = Page::open("fair-share.4");
    for refused in [None, Some((531, 0)), Some((-1, 0))] {
        drag(&mut page, 200).send(&LabIntent::Board(BoardIntent::Drag(0, refused))).press("Run it");
        assert!(page.view().text.starts_with("Enter a whole number from 10 to 530."));
        assert_eq!(page.session.path(), []);
    }
    for (length, is_won) in [(320, false), (319, true)] {
        assert_eq!(drag(&mut page, length).press("Run it").view().goal_met, Some(is_won));
        assert_eq!(page.session.path().last().unwrap().adjustment(), Some(Adjustment::Run([length, 0])));
    }
}
