//! Version 3: points for boards and rounds, and pairs.

use switchyard_classroom::{Author, HandIn, Handout, Replays, Work};
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{Adjustment, BoardContent};
use switchyard_lessons::testing::{Page, board_moves, lab_with_board, text_of};
use switchyard_link::write_moves;

use super::class::{class_of, hand_in};
use super::{checked, moves};

pub(super) fn work(lab: &str, attempts: Vec<Vec<String>>) -> Work {
    Work { file: text_of(&format!("traces/labs/{lab}.json")), attempts, ..Work::default() }
}

/// Takes the last way out of every step, which never solves anything.
pub(super) fn click_through(lab: &str, until: &str) -> Page {
    let mut page = Page::open(lab);
    for _ in 0..40 {
        let view = page.watch(15.0).view();
        if view.step == until {
            break;
        }
        if let Intent::Lab(intent) = &view.buttons.iter().rfind(|button| button.leads_on).unwrap().intent {
            page.send(intent);
        }
    }
    page.is_at(until);
    page
}

#[test]
fn clicking_through_a_lab_earns_none_of_its_goals() {
    for (lab, goals) in
        [("backfill.2", 1), ("leader-lost.2", 1), ("minority.2", 2), ("partition.3", 2), ("packing.2", 1)]
    {
        let work = work(lab, vec![write_moves(click_through(lab, "question").session.path())]);
        let mut replays = Replays::default();
        let [old, new] = [2, 3].map(|version| replays.standing(work.clone(), version).unwrap());
        assert_eq!((old.possible, new.possible, new.points), (1, 1 + goals, 0), "{lab}");
    }
}

#[test]
fn a_board_earns_its_point_with_the_move_that_meets_its_goal() {
    for lab in ["packing.2", "backfill.2"] {
        let mut page = click_through(lab, "place");
        for one in &board_moves(&page.view())[1] {
            let is_met = page.send(one).view().goal_met == Some(true);
            let standing = Replays::default().standing(work(lab, vec![write_moves(page.session.path())]), 4);
            assert_eq!(standing.unwrap().points, usize::from(is_met), "{lab}");
        }
        assert_eq!(page.view().goal_met, Some(true), "{lab}");
    }
}

#[test]
fn a_pair_shares_its_points_and_wrong_boards_are_grouped() {
    let file = |id, paths: &[&str]| HandIn {
        version: 3,
        ..hand_in(id, id, 1, work("partition.3", paths.iter().map(|path| moves(path)).collect()))
    };
    let (right, wrong) = ("b0,s202.1,b0,n", "b0,s200.1,b0,n");
    let pair = |id: &str| HandIn {
        partner: Some(Author { name: "Bo".to_owned(), id: id.to_owned() }),
        ..file("a", &[wrong, right])
    };
    let class =
        class_of([pair("b"), file("c", &[wrong]), file("d", &["b0,b0,n"]), file("e", &[right, wrong])]);
    let scores: Vec<_> = class.students.iter().map(|one| (&*one.name, one.score)).collect();
    assert_eq!((class.files, scores), (4, vec![("a", 1), ("Bo", 1), ("c", 0), ("d", 0), ("e", 1)]));
    let mistakes: Vec<_> =
        class.labs[0].charts[0].mistakes.iter().map(|bar| (&*bar.text, bar.students.len())).collect();
    assert_eq!(mistakes, [("cut A–B", 3), ("no moves", 1)]);

    let row = checked(&[pair("b").write(&mut Replays::default()).unwrap().as_bytes()]).rows().remove(0);
    assert_eq!(
        (&*row.name, &*row.results),
        ("a and Bo", "Make job 1 run twice by cutting one link: met; Set both deadlines: not tried")
    );
    assert!(pair(" A").write(&mut Replays::default()).is_err());
}

#[test]
fn only_the_first_answer_to_a_round_counts() {
    let start = click_through("inference.3", "rounds");
    let play = |seed, wins| {
        let mut page = start.clone();
        page.session.deal_rounds(|_| Some(seed));
        page.settle();
        for round in 0..3 {
            let BoardContent::Exercise(view) = page.view().board.unwrap().content else { unreachable!() };
            let rule = view
                .facts
                .iter()
                .filter_map(|fact| fact.value.strip_suffix(" min")?.parse::<u32>().ok())
                .sum();
            let answer = if round < wins { [rule, 0] } else { view.positions };
            page.send(&Adjustment::Run(answer).intent()).send(&Adjustment::NextRound.intent());
        }
        write_moves(page.session.path())
    };
    let points = |attempts| Replays::default().standing(work("inference.3", attempts), 3).unwrap().points;
    assert_eq!(points(vec![play(7, 2), play(7, 0)]), 1);
    assert_eq!(points(vec![play(7, 1), play(7, 3), play(20, 1)]), 0);
    assert_eq!(points(vec![play(7, 0), play(20, 3)]), 0);
}

#[test]
fn a_stored_submission_of_version_3_keeps_its_grades() {
    let class =
        checked(&[text_of("tests/compatibility/files/hand-in-3.html").as_bytes()]).classes().remove(0);
    let grades: Vec<_> = class.students.iter().map(|one| (&*one.id, one.score, one.possible)).collect();
    assert_eq!(grades, [("s1", 4, 4), ("s2", 4, 4)]);
}

/// These moves are stored in links and submissions, so their numbers must keep their meaning.
#[test]
fn a_handout_earns_its_point_only_when_its_goal_is_met() {
    let mut raft =
        Handout::of_link("v=1&scene=raft&logs=1.1,1.1,1&moves=kill:B,kill:A&step=1").unwrap().board;
    raft["raft"]["goal"] = "leader C".into();
    let jobs = Handout::of_link("v=1&scene=jobs&nodes=1&jobs=0:1:24,0:1:3,3:1:3").unwrap().board;
    let question = |keys| Handout::of_link(&format!("v=1&scene={keys}")).unwrap().question;
    let waits = question("jobs&nodes=1&jobs=0:1:4,1:1:1.5&policy=rr&quantum=2&names=P1,P2");
    let candidates = question("raft&logs=1.1,1,0&names=S1,S2,S3");
    for (board, right, wrong, mistake) in [
        (waits, "s200.151,s201.101,s202.1", "s200.1,s201.101,s202.1,s200.151", "P1 waits 0, P2 waits 1"),
        (candidates, "s200.4,s201.3,s203.1", "s200.4,s203.1", "S1 with 3 votes"),
        (raft, "s200.0,s207.0,s200.2,s204.2,s204.20", "s200.2,s207.0", "timeout C"),
        (jobs, "s201.1,s202.2", "s201.1", "job B at 0 min"),
    ] {
        let file = |(id, path): (&str, String)| {
            let work =
                Work { file: lab_with_board(&board).text, attempts: vec![moves(&path)], ..Work::default() };
            HandIn { version: 3, ..hand_in(id, id, 1, work) }
        };
        let paths = [
            ("a", right.to_owned()),
            ("b", format!("{wrong},s111.0,{right},n")),
            ("c", format!("{wrong},n")),
            ("d", "n".to_owned()),
        ];
        let class = class_of(paths.map(file));
        assert_eq!(class.students.iter().map(|one| one.score).collect::<Vec<_>>(), [1, 1, 0, 0]);
        let first = &class.labs[0].charts[0].mistakes[0];
        assert_eq!((&*first.text, first.students.len()), (mistake, 2));
    }
}

#[test]
fn stored_answers_to_exam_questions_keep_their_points() {
    let path = "s200.1,s201.1001,s202.2001,s203.3001,s204.1,n,s200.4,s201.3,s203.1,n,s200.1,s211.0,s211.0,n,s201.1,n";
    let file = text_of("tests/compatibility/files/lab-exam.json");
    let work = Work { file, attempts: vec![moves(path)], ..Work::default() };
    let standing = Replays::default().standing(work, 3).unwrap();
    assert!(standing.points >= 4 && standing.points == standing.possible, "{}", standing.points);
}
