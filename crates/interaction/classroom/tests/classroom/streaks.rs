//! Version 4: a streak earns its point at any time, and no first try is graded.

use switchyard_classroom::{Assigned, Assignment, Author, COLUMNS, Format, HandIn, Kind, Replays};
use switchyard_lessons::lab::{Adjustment, BoardContent};
use switchyard_lessons::testing::text_of;
use switchyard_link::write_moves;

use super::class::{class_of, hand_in};
use super::goals::{click_through, work};

const LAB: &str = "checkpoints.4";

/// Wins a round for each `W` in `results` and loses one for each `L`, and then makes the `last` moves.
fn play(lab: &str, seed: u32, results: &str, last: &[&str]) -> Vec<String> {
    let mut page = click_through(lab, "rounds");
    page.session.deal_rounds(|_| Some(seed));
    page.settle();
    for result in results.chars() {
        if page.view().goal_met.is_some() {
            page.press(&page.view().buttons[0].text);
        }
        let BoardContent::Exercise(view) = page.view().board.unwrap().content else { unreachable!() };
        let [first, second, third] =
            [0, 1, 2].map(|fact| view.facts[fact].value.split(' ').next().unwrap().parse::<f64>().unwrap());
        let product = match view.facts[1].label {
            "Your job's nodes" => first / second * third,
            "Checkpoint size" => first * second / third,
            _ => first * second,
        };
        let interval = if result == 'W' { (2.0 * product).sqrt().round() as u32 } else { 2 };
        page.send(&Adjustment::Run([interval, 0]).intent());
    }
    write_moves(page.session.path()).into_iter().chain(last.iter().map(ToString::to_string)).collect()
}

#[test]
fn erasing_attempts_gains_nothing() {
    let mut replays = Replays::default();
    let mut score = |attempts: &[&Vec<String>]| {
        let standing = replays.standing(work(LAB, attempts.iter().copied().cloned().collect()), 4).unwrap();
        (standing.points, standing.possible, standing.is_finished)
    };
    let (right, wrong) = (["n", "a0"], ["n", "a1"]);
    let (failed, passed) = (play(LAB, 5, "WWWLWWW", &wrong), play(LAB, 9, "WWWW", &right));
    assert_eq!(score(&[&failed, &failed]), (0, 1, false), "a streak is within one attempt");
    assert_eq!(score(&[&play(LAB, 5, "", &right)]), (0, 1, false));
    for attempts in
        [&[&passed][..], &[&failed, &passed], &[&passed, &failed], &[&play(LAB, 5, "LLWWWW", &wrong)]]
    {
        assert_eq!(score(attempts), (1, 1, true));
    }
    assert_eq!(score(&[&play(LAB, 9, "W", &["s113.2"; 4])]).0, 0, "refused moves don't repeat a win");
}

#[test]
fn sets_of_three_rounds_take_a_streak_only_since_version_4() {
    for (results, points) in [("WWL", [1, 0]), ("LLWWWW", [0, 1])] {
        let work = work("checkpoints.3", vec![play("checkpoints.3", 5, results, &[])]);
        assert_eq!(
            [3, 4].map(|version| Replays::default().standing(work.clone(), version).unwrap().points),
            points
        );
    }
}

#[test]
fn the_teacher_sees_each_round_and_a_closing_question_that_no_student_reached() {
    let file = |(id, day, results)| HandIn {
        version: 4,
        ..hand_in(id, id, day, work(LAB, vec![play(LAB, 5, results, &[])]))
    };
    let class = class_of([("a", 1, "LL"), ("a", 2, "LLWWWW"), ("b", 1, "W")].map(file));
    let tries = &class.students[0].details[0][0].tries;
    assert_eq!(
        tries.iter().map(|(_, is_won)| *is_won).collect::<Vec<_>>(),
        [false, false, true, true, true, true]
    );
    assert!(tries[0].0.starts_with("2\u{a0}min instead of") && tries[0].0.ends_with("saved too often"));
    let [rounds, closing] = &class.labs[0].charts[..] else { unreachable!() };
    assert_eq!((&*rounds.mistakes[0].text, &rounds.mistakes[0].students), ("saved too often", &vec![0]));
    assert_eq!((closing.kind, closing.missing.len(), class.students[0].score), (Kind::Closing, 2, 1));
}

#[test]
fn the_table_of_all_files_has_the_ids_points_and_tries_of_the_class_page() {
    let file = |id, day, results, partner: Option<&str>| {
        let partner = partner.map(|id| Author { name: id.to_owned(), id: id.to_owned() });
        let mut file = HandIn {
            version: 4,
            partner,
            ..hand_in(id, id, day, work(LAB, vec![play(LAB, 5, results, &[])]))
        };
        file.write(&mut Replays::default()).unwrap()
    };
    let files = [file("b", 1, "LL", Some("a")), file("a", 2, "LLWWWW", None), "%PDF".to_owned()];
    let book = super::checked(&files.each_ref().map(String::as_bytes));
    let first = COLUMNS.iter().position(|column| *column == "id").unwrap();
    assert_eq!(
        book.rows().iter().map(|row| row.cells()[first..].join("|")).collect::<Vec<_>>(),
        ["|||||", "b and a|0 and 1|1|2 and 6|0 and 1|1", "a|1|1|6|1|1"]
    );
    let csv = book.classes()[0].export(Format::Csv, None).unwrap().csv.replace('"', "");
    assert!(
        csv.contains(",score,possible,Checkpoints,Checkpoints (tries)\n") && csv.contains(",1,1,1,6\n"),
        "{csv}"
    );
}

#[test]
fn a_stored_link_keeps_its_version_and_labs() {
    let link = text_of("tests/compatibility/files/assignment-4.txt");
    let labs = ["time-limits.4", "priorities.2"].map(|name| Assigned::Name(name.to_owned())).into();
    assert_eq!(
        Assignment::of_link(link.trim()),
        Ok(Assignment { version: 4, title: "Week 4".to_owned(), labs })
    );
}
