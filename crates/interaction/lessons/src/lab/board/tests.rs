//! The boards against schedules worked out by hand, and against the live cluster.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::assert_matches;

use rand::Rng as _;
use switchyard_controls::intent::{BoardIntent, RaftIntent};
use switchyard_exercises::job_table::{EXAMPLES, JobTable};
use switchyard_model::{JobId, SimTime, stream};

use super::*;
use crate::lab::{Condition, Lab, Player};
use crate::testing::{Page, assert_fits, lab_with_board, text_of};

fn backfill() -> Page {
    let mut page = Page::open("backfill.2");
    page.press("Be the scheduler");
    page
}

/// The mean wait and the delay of the student, FCFS and backfill.
fn scores(page: &Page) -> Vec<(u32, u32)> {
    let BoardContent::Schedule(view) = page.view().board.unwrap().content else { panic!() };
    view.charts.iter().map(|chart| (chart.mean_wait.0 / 100, chart.delay)).collect()
}

#[test]
fn the_scores_follow_a_dragged_job() {
    let mut page = backfill();
    // Jobs 2 to 6 wait 60, 90, 90, 90 and 110 minutes under FCFS, and 60, 0, 90, 20 and 20 with backfill.
    assert_eq!(scores(&page), [(88, 0), (88, 0), (38, 0)]);
    for intent in [BoardIntent::Pick(2), BoardIntent::Drop, BoardIntent::Drag(3, Some((2, 3)))] {
        page.send(&LabIntent::Board(intent));
    }
    // Now they wait 90, 0, 20, 120 and 120.
    assert_eq!(scores(&page)[0], (70, 30));
    assert_eq!(page.view().caption().0, "Job 4 is too long for the gap, so it would delay job 2.");

    page.send(&LabIntent::Board(BoardIntent::MoveBy(-1, 0))).send(&LabIntent::Board(BoardIntent::Drop));
    assert_eq!(page.view().caption().0, "Job 4 can't share a node with job 3.");
    assert_eq!(page.session.path().len(), 2);
    assert_eq!(scores(page.send(&crate::lab::Adjustment::Undo.intent()))[0], (88, 0));
}

#[test]
fn the_live_cluster_follows_any_schedule_and_the_lab_judges_it_as_the_board_does() {
    let (start, mut random) = (backfill(), stream(1, "moves"));
    for turn in 0..40 {
        let mut page = start.clone();
        for _ in 0..12 {
            let (piece, place) = (random.next_u32() % 7, random.next_u32() % (14 + turn * 2));
            assert_fits(&page.send(&place_piece(piece as usize, place as usize)).view());
        }
        let Some(Board { kind: Kind::Schedule(puzzle), choices, .. }) = page.session.player.board.clone()
        else {
            panic!()
        };
        let verdict = match scores(&page)[0] {
            (_, 1..) => "late",
            (39.., _) => "slow",
            _ => "met",
        };
        let mut world = page.press("Run my schedule").time.world().clone();
        page.watch(15.0).is_at(verdict);
        let mut slots: Vec<_> = puzzle.outcome(&choices).into_iter().zip(1..).collect();
        slots.sort_by_key(|(slot, _)| slot.start);
        for (slot, job) in slots {
            world.run_until(SimTime::from_secs(u64::from(slot.start) * 600 + 30), u64::MAX);
            let record = world.cluster_state().job(JobId(job)).unwrap();
            let nodes: u32 = record.placement.0.iter().map(|share| 1 << share.node.0).sum();
            assert_eq!(
                (record.started_at.as_micros() / 600_000_000, nodes),
                (slot.start.into(), slot.nodes),
                "job {job} of {choices:?}"
            );
        }
    }
}

#[test]
fn every_round_starts_at_the_score_of_fcfs_and_can_be_won() {
    let fleet = board_fleet(backfill().time.world()).unwrap();
    for (level, seed) in (1..=3).flat_map(|level| (0..60).map(move |seed| (level, seed))) {
        let puzzle = rounds::generate(level, seed, &fleet).unwrap();
        assert_eq!(puzzle.mean_wait(&puzzle.outcome(&[])), puzzle.mean_wait(&puzzle.fcfs));
        assert!(!puzzle.meets_goal(&puzzle.fcfs));
        assert_eq!(puzzle.meets_goal(&puzzle.backfill), level < 3);
        let choices = rounds::solution(&puzzle).unwrap();
        assert!((0..choices.len()).all(|made| puzzle.refusal(&choices[..made], choices[made]).is_none()));
    }
}

#[test]
fn a_job_that_fits_the_gap_is_late_rather_than_long_and_a_tap_slides_it_in() {
    let mut page = backfill();
    page.send(&place_piece(2, 3)).send(&LabIntent::Board(BoardIntent::Drag(4, Some((4, 3)))));
    assert_eq!(page.view().caption().0, "Job 5 starts too late, so it would delay job 2.");
    page.send(&LabIntent::Board(BoardIntent::MoveTo(4, 3)));
    assert_eq!(page.view().caption().0, "Job 5 would start at 00:20 on n4.");
}

#[test]
fn a_single_cut_moves_to_the_link_that_was_chosen_last() {
    let mut page = Page::open("partition.2");
    page.press("Try to break it").send(&place_piece(2, 1)).send(&place_piece(0, 1));
    page.press("Run the cluster").watch(15.0).is_at("once").press("Try again").send(&place_piece(2, 1));
    page.press("Run the cluster").watch(15.0).is_at("twice");
}

#[test]
fn a_seed_keeps_its_rounds() {
    let fleet = board_fleet(backfill().time.world()).unwrap();
    let jobs = [1, 2, 3].map(|level| {
        let puzzle = rounds::generate(level, 1, &fleet).unwrap();
        puzzle.jobs.iter().map(|job| format!("{}x{}", job.nodes, job.columns)).collect::<Vec<_>>().join(" ")
    });
    assert_eq!(
        jobs,
        ["1x7 4x3 1x3 2x3 1x6 2x3", "2x5 3x3 2x3 1x8 1x2 1x3 2x3", "1x7 1x4 4x2 1x4 1x4 1x2 1x7 1x2 2x3"]
    );
}

#[test]
fn impossible_moves_are_explained_and_not_recorded() {
    let mut page = Page::open("packing.2");
    assert_eq!(
        page.send(&place_piece(0, 1)).send(&place_piece(1, 1)).view().caption().0,
        "Job 2 needs 6 GPUs, but n1 has 4 free."
    );
    let mut cuts = Page::open("minority.2");
    for link in 0..9 {
        cuts.send(&place_piece(link, 1));
    }
    assert_eq!(cuts.view().caption().0, "You can cut only 8 links, so heal one first.");
    for (mut page, moves) in [(page, 1), (cuts, 8), (backfill(), 1)] {
        for intent in [
            place_piece(99, 1),
            place_piece(2, usize::MAX),
            LabIntent::Set(0, 0),
            LabIntent::Board(BoardIntent::Drag(99, None)),
        ] {
            assert_eq!(page.send(&intent).session.path().len(), moves);
        }
    }
}

#[test]
fn scheduling_stops_exactly_when_a_majority_is_killed() {
    let mut start = Page::open("leader-lost.2");
    start.press("Next");
    for killed in 0..32_u32 {
        let mut page = start.clone();
        for replica in (0..5).filter(|replica| killed & (1 << replica) != 0) {
            page.send(&place_piece(replica, 1));
        }
        page.press("Submit a job").watch(15.0).is_at(match killed.count_ones() {
            0..=2 => "started",
            3 => "met",
            _ => "too-many",
        });
    }
}

/// The lab's sentences have to hold for whatever the student cuts.
#[test]
fn a_job_is_accepted_only_with_a_leader_and_lost_only_without_a_reply() {
    let mut page = Page::open("minority.2");
    let first = page.session.player.clone();
    let second =
        page.press("Submit a job").watch(15.0).press("Show the answer").press("Next").session.player.clone();
    for (start, cuts) in
        [first, second].iter().flat_map(|start| (0..1_024).step_by(11).map(move |cuts| (start, cuts)))
    {
        let mut player = start.clone();
        for link in (0..10).filter(|link| cuts & (1 << link) != 0) {
            player.apply(&place_piece(link, 1)).unwrap();
        }
        player.press(&LabIntent::Press(0)).unwrap();
        while player.step().run.is_some() {
            player.press(&LabIntent::Next).unwrap();
        }
        let claim = match player.step().id.as_str() {
            "accepted" | "kept" => "disks 1 >= 3 and term > 0",
            "stopped" => "leaders == 0",
            _ => "unanswered == 1",
        };
        let holds = Condition::try_from(claim.to_owned()).unwrap().holds_in(&player.world);
        assert!(holds, "{cuts:010b}: {}", player.view().text);
    }
}

#[test]
fn mistakes_in_a_board_are_explained() {
    for (name, old, new, message) in [
        ("packing.2", "[4, 6,", "[4, 9,", "each fit on a node"),
        ("packing.2", "\"features\": [\"n2\"]", "\"features\": []", "own name as a feature"),
        ("minority.2", "[\"E\"]", "[\"G\"]", "3 to 5 \"hosts\""),
    ] {
        let lab = Lab::read(&text_of(&format!("traces/labs/{name}.json")).replace(old, new)).unwrap();
        let error = Player::new(Arc::new(lab), None)
            .and_then(|mut player| player.press(&LabIntent::Next))
            .unwrap_err();
        assert!(error.contains(message), "{error}");
    }
}

fn handed_out(keys: &str) -> Page {
    let (table, _) = TableSpec::of(&JobTable::from_keys(keys).unwrap()).unwrap();
    Page::of(Arc::new(lab_with_board(&serde_json::json!({ "table": table }))))
}

#[test]
fn any_table_can_be_handed_out_and_won() {
    let largest = format!("nodes=16&jobs={}", ["999:16:999"; 26].join(","));
    for keys in
        EXAMPLES.map(|(_, keys)| keys).into_iter().chain([&largest, "jobs=0:1:0.01", "jobs=9:3:4.5,2:2:7"])
    {
        let mut page = handed_out(keys);
        assert_eq!(scores(&page)[0], scores(&page)[1], "an untouched board is FCFS: {keys}");
        let Some(Board { kind: Kind::Schedule(puzzle), .. }) = page.session.player.board.clone() else {
            panic!()
        };
        // A board only counts once it has been touched.
        let first = (0, puzzle.place_near(0, puzzle.jobs[0].arrival.cast_signed(), 0));
        let moves = Some(table::best_moves(&puzzle)).filter(|moves| !moves.is_empty());
        for (job, place) in moves.unwrap_or(vec![first]) {
            page.send(&place_piece(job, place));
        }
        assert_eq!(page.view().goal_met, Some(true), "{keys}");
    }
}

#[test]
fn the_goal_may_leave_a_node_idle_for_a_short_job() {
    // Waits of 10, 0, 16 and 2 minutes.
    let mut page = handed_out("nodes=1&jobs=0:1:8,1:1:4,2:1:9,3:1:5");
    let board = page.view().board.unwrap();
    assert_matches!(board.content, BoardContent::Schedule(view) if view.goal.to_string() == "7");
    assert_eq!(page.send(&place_piece(1, 2)).send(&place_piece(3, 6)).view().goal_met, Some(true));
}

#[test]
fn a_handout_keeps_the_decimals_of_its_goal() {
    let board = handed_out("nodes=1&jobs=0:1:2,0:1:1,0:1:4").view().board.unwrap();
    assert_matches!(board.content, BoardContent::Schedule(view) if view.goal.to_string() == "1.33");
}

#[test]
fn on_one_node_the_goal_is_shortest_first_and_no_job_starts_before_it_arrives() {
    let mut page = handed_out("nodes=1&jobs=0:1:24,0:1:3,3:1:3");
    assert_eq!(scores(&page), [(16, 0), (16, 0), (2, 0)]);
    assert_eq!(page.send(&place_piece(2, 1)).view().caption().0, "Job C doesn't arrive until 00:03.");
    assert_eq!(page.send(&place_piece(1, 1)).send(&place_piece(2, 2)).view().goal_met, Some(true));
}

fn raft_lab(logs: &str, moves: &[&str], goal: &str) -> Lab {
    lab_with_board(&serde_json::json!({ "raft": { "logs": logs, "moves": moves, "goal": goal, "most": 5 } }))
}

fn make<'a>(page: &'a mut Page, moves: &str) -> &'a mut Page {
    for step in moves.split(' ') {
        page.send(&LabIntent::Raft(RaftIntent::Do(step.to_owned())));
    }
    page
}

#[test]
fn each_raft_goal_is_met_by_its_last_move_and_no_sooner() {
    for (logs, start, goal, moves) in [
        ("1.1,1.1,1", &[][..], "leader C", "timeout:A deliver timeout:C deliver"),
        ("0,0,0", &["timeout:A", "deliver"], "commit 1", "request:A duplicate:AB deliver:AB2 deliver:BA"),
        ("1.3,1.2,1", &[], "overwrite B", "timeout:A deliver"),
        ("0,0,0", &["timeout:A", "deliver"], "two_leaders", "cut:AB timeout:B deliver"),
        ("0,0,0", &["off:election_majority"], "violation", "timeout:A"),
    ] {
        let mut page = Page::of(Arc::new(raft_lab(logs, start, goal)));
        assert_eq!(make(&mut page, moves).view().goal_met, Some(true), "{goal}");
        assert_eq!(page.send(&crate::lab::Adjustment::Undo.intent()).view().goal_met, None, "{goal}");
    }
}

#[test]
fn consecutive_waves_count_as_one_move() {
    let mut page = Page::of(Arc::new(raft_lab("1.1,1.1,1", &[], "leader C")));
    make(&mut page, "kill:B timeout:A wave wave wave wave wave wave timeout:C wave");
    assert_eq!(make(&mut page, "restart:B wave").view().goal_met, Some(true));
    assert_eq!(page.session.path().len(), 11);
}

#[test]
fn an_answer_sheet_names_the_mistake_once_it_is_checked() {
    let lab = |keys: &str| lab_with_board(&serde_json::json!({ "waits": keys }));
    let mut page = Page::of(Arc::new(lab("nodes=1&jobs=0:1:9,1:1:3,2:1:1&policy=rr&quantum=2")));
    assert!(page.press("Check my answer").view().text.starts_with("Enter A's wait"));
    for (waits, reply) in [
        ([13, 7, 3], "turnaround"),
        ([0, 1, 2], "preempted"),
        ([5, 4, 2], "No, at least one wait is wrong."),
        ([4, 5, 2], "No, at least one wait is wrong."),
        ([4, 4, 2], "Goal met"),
    ] {
        for (job, wait) in waits.into_iter().enumerate() {
            page.send(&place_piece(job, 100 * wait + 1));
        }
        assert_eq!(page.view().goal_met, None);
        let view = page.press("Check my answer").view();
        assert!(view.text.contains(reply), "{}", view.text);
    }
    assert!(String::from(lab("polcy=rr").rehearse().unwrap_err()).contains("polcy"));
}

#[test]
fn a_handout_ends_on_its_solution_unless_that_would_give_away_a_point() {
    let lab =
        Arc::new(lab_with_board(&serde_json::json!({ "waits": "nodes=1&jobs=0:1:9,1:1:3&policy=fcfs" })));
    let mut skipped = Page::of(Arc::clone(&lab)).press("Skip the challenge").view();
    let board = skipped.board.clone().unwrap();
    assert!(!board.is_open && !board.keeps_scene());
    assert_matches!(board.content, BoardContent::Sheet(sheet) if sheet.wait(1).unwrap().to_string() == "8");
    skipped.treat_unearned_solution(false);
    assert!(skipped.text.ends_with("This is its solution."));
    skipped.treat_unearned_solution(true);
    assert_eq!(skipped.board, None);

    let mut page = Page::of(lab);
    page.send(&place_piece(0, 1)).send(&place_piece(1, 801)).press("Check my answer").press("Next");
    let mut solved = page.view();
    solved.treat_unearned_solution(true);
    assert!(solved.board.is_some());
}

#[test]
fn selecting_the_winners_takes_their_votes_too() {
    let mut page = Page::of(Arc::new(lab_with_board(&serde_json::json!({ "candidates": "logs=1.1,1,0" }))));
    for (votes, reply) in [([0, 0], "Enter how many votes A"), ([2, 2], "No,"), ([3, 2], "Goal met")] {
        for (replica, count) in votes.into_iter().enumerate() {
            page.send(&place_piece(replica, count + 1));
        }
        let view = page.press("Check my answer").view();
        assert!(view.text.starts_with(reply), "{}", view.text);
    }
}

#[test]
fn students_cannot_change_the_rules_or_exceed_their_moves() {
    let mut page = Page::of(Arc::new(raft_lab("1.1,1.1,1", &[], "leader C")));
    make(&mut page, "off:up_to_date_votes kill:D restart:A")
        .send(&place_piece(0, 9))
        .send(&place_piece(4, usize::MAX));
    assert_eq!(page.session.path(), []);
    assert_eq!(
        make(&mut page, "timeout:C deliver timeout:A deliver timeout:C deliver").view().goal_met,
        None
    );
    assert_eq!(page.session.path().len(), 5);
}

#[test]
fn a_raft_goal_that_makes_no_exercise_is_refused() {
    for (goal, problem) in [
        ("leader A", "already met"),
        ("leader D", "must be like"),
        ("violation", "turn one off"),
        ("overwrite B", "no uncommitted"),
    ] {
        let error = String::from(raft_lab("0,0,0", &["timeout:A", "deliver"], goal).rehearse().unwrap_err());
        assert!(error.contains(problem), "{error}");
    }
}

#[test]
fn a_limit_that_no_student_could_meet_is_refused() {
    for (goal, most, is_solvable) in [("leader A", 1, false), ("leader A", 2, true), ("leader C", 3, false)] {
        let lab = lab_with_board(
            &serde_json::json!({ "raft": { "logs": "1.1,1.1,1", "goal": goal, "most": most } }),
        );
        assert_eq!(lab.rehearse().is_ok(), is_solvable, "{goal} in {most}");
    }
}

#[test]
fn a_mig_board_explains_illegal_places_and_needs_instances_that_fit() {
    let lab = |profiles: &[&str]| lab_with_board(&serde_json::json!({ "mig": profiles }));
    let mut page = Page::of(Arc::new(lab(&["1g.10gb", "3g.40gb", "2g.20gb"])));
    for (piece, place, headline) in [
        (0, 99, NO_SUCH_MOVE),
        (1, 1, NO_SUCH_MOVE),
        (0, 4, "Solve this."),
        (1, 2, "A 3g.40gb can only start at slot 0 or 4."),
        (1, 1, "Slot 3 is in use."),
        (1, 5, "Solve this."),
        (2, 1, "Goal met."),
    ] {
        assert_eq!(page.send(&place_piece(piece, place)).view().caption().0, headline);
    }
    for profiles in [&[][..], &["5g.50gb"], &["4g.40gb"; 2], &["1g.10gb"; 40]] {
        assert!(lab(profiles).rehearse().is_err(), "{profiles:?}");
    }
}
