//! A streak takes the lab's idea. The players here only read what a student is shown.
#![allow(clippy::unwrap_used)]

use switchyard_controls::intent::LabIntent;

use super::problem::SITUATIONS;
use super::tests::{TOPICS, drag, exercise, typed_near};
use super::*;
use crate::lab::{BoardContent, LabView, Phrase};
use crate::testing::{Page, assert_fits};

const ROUNDS_PLAYED: usize = 30;

/// The numbers in a problem's facts, and then those in its task.
fn numbers(problem: &dyn Problem) -> Vec<u32> {
    let facts: Vec<String> = problem.facts().into_iter().map(|(_, value)| value).collect();
    let text = format!("{} {}", facts.join(" "), problem.task());
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect()
}

/// Takes the situation and its numbers.
type Strategy<'a> = &'a dyn Fn(usize, &[u32]) -> Positions;

/// For each of 40 students, how many rounds it took to pass. Those who didn't pass are left out.
fn rounds_to_pass(topic: Topic, player: Strategy<'_>) -> Vec<usize> {
    let play = |seed| {
        let mut exercise = Exercise::new(ExerciseSpec { topic, mode: Mode::Streak }, seed);
        (1..=ROUNDS_PLAYED).find(|round| {
            let mut answer = player((round - 1) % SITUATIONS, &numbers(exercise.problem()));
            for (value, handle) in answer.iter_mut().zip(exercise.problem().handles()) {
                *value = (*value).clamp(handle.min, handle.max);
            }
            assert!(exercise.apply(Adjustment::Run(answer)) && exercise.apply(Adjustment::NextRound));
            exercise.is_complete
        })
    };
    (0..40).filter_map(play).collect()
}

/// `player` applies the whole idea if its first argument is empty, and otherwise overlooks what that names.
#[track_caller]
fn assert_needs(topic: Topic, ideas: &[&str], player: fn(&str, usize, &[u32]) -> Positions) {
    assert_eq!(rounds_to_pass(topic, &|situation, given| player("", situation, given)), [STREAK; 40]);
    for idea in ideas {
        let passed = rounds_to_pass(topic, &|situation, given| player(idea, situation, given));
        assert!(passed.is_empty(), "{} students passed without {idea}", passed.len());
    }
}

#[test]
fn time_limits_need_the_slowest_run_and_the_schedulers_view() {
    assert_needs(
        Topic::TimeLimits,
        &["the slowest run", "limits", "elapsed time"],
        |ignored, situation, given| {
            let limit = match (situation, ignored) {
                (0, "the slowest run") => given[..3].iter().sum::<u32>() / 3 * (100 + given[3]) / 100,
                (0, _) => given[..3].iter().max().unwrap() * (100 + given[3]) / 100,
                (1, "limits") => given[1] - given[0],
                (1, "elapsed time") => given[2],
                (1, _) => given[2] - given[0],
                _ if given[2] == 4 => given[0].min(given[1]),
                _ => given[0].max(given[1]),
            };
            [limit.next_multiple_of(5), 0]
        },
    );
}

#[test]
fn fair_share_needs_shares_nodes_and_the_whole_teams_usage() {
    assert_needs(Topic::FairShare, &["shares", "nodes", "other jobs"], |ignored, situation, given| {
        let [their_shares, shares] = if ignored == "shares" { [1, 1] } else { [given[0], given[1]] };
        let nodes = |index: usize| if ignored == "nodes" { 1 } else { given[index] };
        let extra = |when| if situation == when && ignored != "other jobs" { nodes(5) * given[6] } else { 0 };
        let allowed = (nodes(4) * given[3] + extra(2)) * shares / their_shares;
        [allowed.saturating_sub(extra(1) + 1) / nodes(2), 0]
    });
}

#[test]
fn checkpoints_need_the_formula_and_the_jobs_own_failure_rate() {
    assert_needs(Topic::Checkpoints, &["the job's size", "the square root"], |ignored, situation, given| {
        let (between_failures, write) = match situation {
            0 => (given[0], given[1]),
            1 if ignored == "the job's size" => (given[0], given[2]),
            1 => (given[0] / given[1], given[2]),
            _ => (given[0], given[1] / given[2]),
        };
        let product = 2 * write * between_failures;
        [if ignored == "the square root" { product } else { f64::from(product).sqrt().round() as u32 }, 0]
    });
}

#[test]
fn leases_need_the_clock_lag() {
    assert_needs(Topic::Leases, &["the lag", "a tight margin"], |ignored, situation, given| {
        let stop = given[0].next_multiple_of(5);
        let lag = match ignored {
            "the lag" => 1,
            "a tight margin" => 45,
            _ if situation == 2 => stop * given[1] / 100,
            _ => given[1],
        };
        if situation == 1 {
            [given[0].saturating_sub(lag + 1), given[0]]
        } else {
            [stop, (stop + lag).next_multiple_of(5)]
        }
    });
}

#[test]
fn inference_needs_a_decision_as_well_as_the_lead_time() {
    assert_needs(
        Topic::Inference,
        &["eviction", "idle GPUs", "unserved requests"],
        |ignored, situation, given| {
            let mut rises = given[2..6].to_vec();
            rises.sort_unstable();
            let ready = match (ignored, situation) {
                ("idle GPUs", _) => rises[0],
                ("unserved requests", _) => rises[3],
                (_, 0) => rises[4 - given[6] as usize],
                (_, 1) => (rises[2] + rises[3] - given[6]) / 2,
                _ => rises[(4 * given[7] / (given[6] + given[7])) as usize],
            };
            [ready - given[1] - if ignored == "eviction" { 0 } else { given[0] }, 0]
        },
    );
}

/// Whether an answer follows the topic's rule exactly, or `None` where the grading allows some slack.
fn follows_rule(topic: Topic, situation: usize, given: &[u32], [first, second]: Positions) -> Option<bool> {
    let judge = |is_exact: bool, is_wrong: bool| (is_exact || is_wrong).then_some(is_exact);
    match (topic, situation) {
        (Topic::TimeLimits, 0) => {
            let slowest = given[..3].iter().max()? * (100 + given[3]) / 100;
            judge((slowest..=slowest + 5).contains(&first), first < slowest || first >= slowest + 10)
        }
        (Topic::TimeLimits, 1) => Some(first == given[2] - given[0]),
        (Topic::TimeLimits, _) => {
            Some(first == if given[2] == 4 { given[0].min(given[1]) } else { given[0].max(given[1]) })
        }
        (Topic::FairShare, _) => {
            let extra = |when| if situation == when { given[5] * given[6] } else { 0 };
            let goes_first = |length| {
                (given[2] * length + extra(1)) * given[0] < (given[4] * given[3] + extra(2)) * given[1]
            };
            let most = (0..600).rfind(|length| goes_first(*length))?;
            judge(first <= most && 10 * first >= 9 * most, first > most || 10 * (first + 10) < 9 * most)
        }
        (Topic::Checkpoints, _) => {
            let product =
                [given[0] * given[1], given[0] / given[1] * given[2], given[0] * given[1] / given[2]];
            let young = f64::from(2 * product[situation]).sqrt().round() as u32;
            judge(first == young, !(young / 2..2 * young).contains(&first))
        }
        (Topic::Leases, _) => {
            let margin = if situation == 2 { first * given[1] } else { 100 * given[1] };
            let is_safe = 100 * second > 100 * first + margin;
            let is_tight = 100 * (second - 1) <= 100 * first + margin;
            if situation == 1 {
                judge(
                    is_safe && is_tight && second == given[0],
                    !is_safe || second > given[0] || first + given[1] + 6 <= given[0],
                )
            } else {
                judge(
                    is_safe && is_tight && first == given[0] + 1,
                    !is_safe || first <= given[0] || first > given[0] + 6,
                )
            }
        }
        (Topic::Inference, _) => {
            let penalty = |asked: u32| {
                let (ready, rises) = (asked + given[0] + given[1], &given[2..6]);
                let late: u32 = rises.iter().map(|rise| ready.saturating_sub(*rise)).sum();
                let idle: u32 = rises.iter().map(|rise| rise.saturating_sub(ready)).sum();
                match situation {
                    0 => (rises.iter().filter(|rise| ready <= **rise).count() < given[6] as usize, idle),
                    1 => (idle > given[6], late),
                    _ => (false, given[6] * late + given[7] * idle),
                }
            };
            Some(penalty(first) == (0..200).map(penalty).min()?)
        }
    }
}

#[test]
fn every_whole_number_is_judged_by_the_rule() {
    for topic in TOPICS {
        for index in 0..150 {
            let problem = topic.varied(index as u32, "streak", index);
            let (given, mut has_winner) = (numbers(&*problem), false);
            for answer in typed_near(&*problem, 15) {
                let expected = follows_rule(topic, index % SITUATIONS, &given, answer);
                assert!(expected.is_none_or(|wins| wins == problem.wins(answer)), "{problem:?}, {answer:?}");
                has_winner |= expected == Some(true);
            }
            assert!(has_winner, "{problem:?}");
        }
    }
}

/// The chance of a streak of this length, given the chance of winning in each situation.
fn chance_of_streak(length: usize, chances: [f64; SITUATIONS]) -> f64 {
    // The chance of being on a streak of each shorter length.
    let mut unfinished = vec![1.0];
    for chance in chances.into_iter().cycle().take(ROUNDS_PLAYED) {
        let missed = unfinished.iter().sum::<f64>() * (1.0 - chance);
        unfinished =
            [missed].into_iter().chain(unfinished.iter().map(|share| share * chance)).take(length).collect();
    }
    1.0 - unfinished.iter().sum::<f64>()
}

/// Rounds are independent, so no guess beats repeating the answer that wins a situation most often.
#[test]
fn the_best_guesser_passes_under_a_fifth_of_the_time_but_would_pass_a_shorter_streak() {
    const SAMPLES: u32 = 300;
    let chances = TOPICS.map(|topic| {
        std::array::from_fn(|situation| {
            let problems: Vec<_> = (0..SAMPLES).map(|seed| topic.varied(seed, "streak", situation)).collect();
            let wins = |answer| problems.iter().filter(|problem| problem.wins(answer)).count();
            // A restart between two of the slider's positions wins no more often than the later one.
            let typed = |[first, second]: Positions| {
                (first..first + problems[0].handles()[0].step).map(move |first| [first, second])
            };
            problems[0].all_answers().into_iter().flat_map(typed).map(wins).max().unwrap() as f64
                / f64::from(SAMPLES)
        })
    });
    let [shorter, actual] =
        [STREAK - 1, STREAK].map(|length| chances.map(|topic| chance_of_streak(length, topic)));
    assert!(actual.iter().all(|chance| *chance < 0.2), "{actual:?}");
    assert!(shorter.iter().any(|chance| *chance > 0.2), "{shorter:?}");
    assert!(Phrase::GradedStreak.english().contains(&STREAK.to_string()));
}

/// Stored moves depend on these, so they must never be updated.
#[test]
fn seeds_keep_their_streaks() {
    let fingerprint = |topic: Topic| {
        let problems = (0..60).map(|index| topic.varied(index as u32 / 6, "streak", index));
        let winners = problems.flat_map(|problem| {
            problem.all_answers().into_iter().filter(move |answer| problem.wins(*answer))
        });
        winners.flatten().fold(0_u32, |hash, value| hash.wrapping_mul(31).wrapping_add(value))
    };
    assert_eq!(
        TOPICS.map(fingerprint),
        [1_159_119_423, 369_586_128, 3_535_400_919, 817_169_887, 385_327_720]
    );
}

fn board(view: LabView) -> ExerciseView {
    let BoardContent::Exercise(board) = view.board.unwrap().content else { unreachable!() };
    *board
}

#[test]
fn graded_rounds_have_no_guides_and_their_captions_fit() {
    for topic in TOPICS {
        let mut exercise = Exercise::new(ExerciseSpec { topic, mode: Mode::Streak }, 3);
        let view = |exercise: &Exercise| {
            let mut view = LabView { text: "Solve it.".to_owned(), ..LabView::default() };
            exercise.add_to(&mut view);
            assert_fits(&view);
            board(view)
        };
        for _ in 0..SITUATIONS {
            for strip in view(&exercise).picture.strips {
                assert!(strip.guides.is_empty() && strip.deadline.is_none());
                assert!(
                    strip
                        .lanes
                        .iter()
                        .all(|lane| !lane.is_guide && lane.plot.iter().all(|plot| plot.curve.is_empty()))
                );
            }
            assert!(!exercise.apply(Adjustment::NextRound), "a hard round can't be skipped");
            exercise.apply(Adjustment::Run(exercise.positions));
            exercise.result = Some(exercise.problem().run(exercise.positions).unwrap());
            assert!(view(&exercise).is_locked);
            exercise.apply(Adjustment::NextRound);
        }
    }
}

#[test]
fn checkpoints_plot_the_tries_and_keep_the_formula_in_view() {
    let shown = |page: &Page| {
        let board = board(page.view());
        let plot = board.picture.strips[0].lanes[0].plot.as_ref().unwrap();
        (
            plot.tries.iter().map(|one| one.0[0]).collect::<Vec<_>>(),
            !plot.curve.is_empty(),
            board.formula.is_some(),
        )
    };
    let mut page = Page::open("checkpoints.4");
    assert_eq!(shown(drag(page.press("Run it"), 8).press("Run it")), (vec![120, 8], false, false));
    assert_eq!(shown(page.press("Skip the practice")), (vec![120, 8, 35], true, true));
    page.press("Practice on new numbers").press("Run it");
    for _ in 1..SITUATIONS {
        let [solution, _] = exercise(&page).problem().solution();
        drag(&mut page, solution).press("Run it").press("Next problem");
    }
    assert_eq!(shown(&page), (vec![], false, true));
    assert_eq!(shown(page.press("Start the rounds")), (vec![], false, true));
    assert_eq!(shown(drag(&mut page, 3).press("Run it")), (vec![3], true, true));

    let second_round = page.press("Next round").view();
    page.send(&LabIntent::Back).send(&LabIntent::Back).press("Practice on new numbers");
    assert_eq!(page.send(&LabIntent::Next).view(), second_round);
}
