//! Version 2: scores, the class summary and the exports.

use switchyard_classroom::{Class, Column, Format, HandIn, Replays, Solution, Status, Work};
use switchyard_lessons::testing::text_of;

use super::{LAB, checked, moves, with_new_checksum};

/// Moves in which both predictions are wrong, and the closing answer is right.
const RIGHT: &str = "a0,a1,n,a1,n,a0";
/// Moves in which both predictions are right, and the closing answer is wrong.
const WRONG: &str = "a1,a1,n,a0,n,a1";
const SKIPPED: &str = "a1,a1,n,a0,n,n";

fn work(attempts: &[&str]) -> Work {
    let ending = r#""Done."}], "question": {"text": "Which?",
     "answers": [{"text": "This", "reply": "Ja.", "correct": true}, {"text": "That", "reply": "Nein."}]}"#;
    Work {
        file: LAB.replace(r#""Done."}]"#, ending),
        attempts: attempts.iter().map(|path| moves(path)).collect(),
        ..Work::default()
    }
}

pub(super) fn hand_in(id: &str, name: &str, day: u8, work: Work) -> HandIn {
    let [id, name, title] = [id, name, "Week 3"].map(str::to_owned);
    HandIn {
        version: 2,
        partner: None,
        id,
        name,
        title,
        date: format!("2026-03-{day:02}T10:00:00Z"),
        labs: vec![work],
    }
}

pub(super) fn class_of(hand_ins: impl IntoIterator<Item = HandIn>) -> Class {
    let mut replays = Replays::default();
    let pages: Vec<String> = hand_ins.into_iter().map(|mut one| one.write(&mut replays).unwrap()).collect();
    checked(&pages.iter().map(String::as_bytes).collect::<Vec<_>>()).classes().remove(0)
}

fn standing(work: &Work) -> (usize, usize, bool) {
    let standing = Replays::default().standing(work.clone(), 2).unwrap();
    (standing.points, standing.possible, standing.is_finished)
}

#[test]
fn only_the_first_closing_answer_is_graded_and_skipped_work_is_not_finished() {
    assert_eq!(standing(&work(&[RIGHT, WRONG])), (1, 1, true));
    assert_eq!(standing(&work(&[WRONG, RIGHT])), (0, 1, true));
    assert_eq!(standing(&work(&[SKIPPED])), (0, 1, false));
    assert_eq!(standing(&work(&[SKIPPED, RIGHT])), (0, 1, true), "skipping shows the answer");
    let without_question = |path| Work { file: LAB.to_owned(), ..work(&[path]) };
    assert_eq!(standing(&without_question("a0,a1,n,a1")), (1, 1, true));
    assert_eq!(standing(&without_question("n,a1,n,a1")), (0, 1, false));
}

#[test]
fn the_best_script_counts_within_a_file_and_across_files() {
    let (good, bad) = ("fn priority(job) { -job.limit_minutes }", "fn priority(job) { job.gpus }");
    let with = |scripts: &[&str]| Work {
        file: text_of("traces/labs/own-scheduler.json"),
        scripts: scripts
            .iter()
            .map(|text| Solution {
                step: "mean-wait".to_owned(),
                script: (*text).to_owned(),
                ..Solution::default()
            })
            .collect(),
        ..work(&["n,n,n,n,n,a1"])
    };
    assert_eq!(standing(&with(&[bad, good, bad])), (2, 4, false));
    let files = [(1, bad), (2, good), (3, bad)].map(|(day, script)| hand_in("s1", "A", day, with(&[script])));
    assert_eq!(class_of(files).students[0].score, 2);

    let page = hand_in("s1", "A", 1, with(&[bad])).write(&mut Replays::default()).unwrap();
    let claimed = with_new_checksum(&page.replace("\"missed\":true", "\"missed\":false"));
    assert_ne!(claimed, page);
    assert_eq!(checked(&[claimed.as_bytes()]).rows()[0].challenges, Some([0, 3]));
}

fn class() -> Class {
    class_of([
        hand_in("s1", "Ada L", 9, work(&[RIGHT])),
        hand_in(" S1", "Ada", 2, work(&[WRONG])),
        hand_in("s2", "=1+1", 1, work(&["a1"])),
        hand_in("s2", "=1+1", 2, work(&[RIGHT])),
        hand_in("s3", "Points Possible", 1, work(&[WRONG])),
        hand_in("s4", "李, \"明\"", 1, work(&[SKIPPED])),
    ])
}

#[test]
fn each_student_counts_once_with_their_files_in_order_of_date() {
    let class = class();
    let students: Vec<_> = class.students.iter().map(|one| (&*one.id, one.files, one.points[0])).collect();
    assert_eq!(students, [("s1", 2, Some(0)), ("s2", 2, Some(1)), ("s3", 1, Some(0)), ("s4", 1, None)]);
    let chart = class.labs[0].charts.last().unwrap();
    assert_eq!(
        [&chart.bars[0].students, &chart.bars[1].students, &chart.missing],
        [&vec![1], &vec![0, 2], &vec![3]]
    );
    assert_eq!(class.headline, "Review “Node <failure>”: 2 of 4 students made the same mistake.");
    assert_eq!(class.warnings.len(), 1, "two names share an ID");
}

/// The rows, with bars between the cells.
fn lines(csv: &str) -> Vec<String> {
    let rows = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .from_reader(csv.as_bytes())
        .into_records();
    rows.map(|row| row.unwrap().iter().collect::<Vec<_>>().join("|")).collect()
}

#[test]
fn exports_without_a_roster_keep_names_as_text() {
    let class = class();
    let [canvas, moodle, plain] = [Format::Canvas, Format::Moodle, Format::Csv]
        .map(|format| lines(&class.export(format, None).unwrap().csv));
    assert_eq!(
        canvas,
        [
            "Student|ID|SIS User ID|SIS Login ID|Section|Week 3",
            "Points Possible|||||1",
            "Ada L||s1|s1||0",
            "'=1+1||s2|s2||1",
            "points possible||s3|s3||0",
            "李, \"明\"||s4|s4||0",
        ]
    );
    assert_eq!([&moodle[0], &moodle[2]], ["ID number|Full name|Week 3|Week 3 (%)", "s2|'=1+1|1|100"]);
    assert_eq!(plain[2], "s2|'=1+1|Week 3|2026-03-02T10:00:00Z|2|1|1|1|");
}

#[test]
fn a_full_width_id_matches_the_roster() {
    let class = class_of([hand_in("ｓ１００３", "李明", 1, work(&[RIGHT]))]);
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section\nLi Ming,11,S1003,li,A\n";
    let export = class.export(Format::Canvas, Some(roster.as_bytes())).unwrap();
    assert_eq!(lines(&export.csv).last().unwrap(), "Li Ming|11|S1003|li|A|1");
}

#[test]
fn a_roster_is_filled_in_and_the_rest_is_listed() {
    let class = class();
    let canvas = "\u{feff}Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7),Week 3 (81),Current Score\r\n,,,,,,Manual Posting,\r\n    \
        Points Possible,,,,,5.00,10.00,(read only)\r\n\"L, Ada\",11,S1,ada,A,5,,9\r\n\"B, Bo\",12,007,s2@example.edu,A,4,,8\r\n\
        C,13,s3,c,A,,,\r\nD,14,d,s3,A,,,\r\n";
    let export = class.export(Format::Canvas, Some(canvas.as_bytes())).unwrap();
    assert_eq!(
        lines(&export.csv),
        [
            "Student|ID|SIS User ID|SIS Login ID|Section|Week 3 (81)",
            "Points Possible|||||10",
            "L, Ada|11|S1|ada|A|0",
            "B, Bo|12|007|s2@example.edu|A|10",
        ]
    );
    assert!(
        export.unmatched[0].contains("(s3) matches several") && export.unmatched[1].contains("(s4) isn't in")
    );
    assert_eq!(export.absent, ["C", "D"]);

    for header in [
        "First name;Last name;ID number;Institution;Department;Email address",
        "Vorname;Nachname;ID-Nummer;Institution;Abteilung;E-Mail-Adresse",
    ] {
        let moodle = format!("{header};Total\nBo;B;s2;;;bo@example.edu;-\nshort\n");
        let export = class.export(Format::Moodle, Some(moodle.as_bytes())).unwrap();
        assert_eq!((&*lines(&export.csv)[1], export.unmatched.len()), ("Bo|B|s2|||bo@example.edu|1|100", 3));
        assert!(class.export(Format::Canvas, Some(moodle.as_bytes())).is_err());
        let latin_1 = class.export(Format::Canvas, Some(b"Student,ID,Section\nZo\xeb,1,A\n"));
        assert!(latin_1.is_err_and(|problem| problem.starts_with("Line 2 of the roster")));
    }
    for wrong in [canvas, "", "PK\u{3}\u{4}"] {
        assert!(class.export(Format::Moodle, Some(wrong.as_bytes())).is_err());
    }
}

#[test]
fn pasted_text_survives_a_course_sites_editor_but_not_an_edit() {
    let mut hand_in = hand_in("s1", "李明", 1, work(&[RIGHT]));
    hand_in.write(&mut Replays::default()).unwrap();
    let text = hand_in.as_text();
    let body = text.replace('/', "&#x2F;").replace('\n', "&nbsp;<br /></p>\r\n<p dir=\"ltr\">");
    for copy in
        [format!("<!DOCTYPE html><html><body><p>Hello! {body}</body></html>"), text.replace('\n', "\n> ")]
    {
        assert_eq!(HandIn::read(copy.as_bytes()), Ok((hand_in.clone(), true)));
    }
    for damaged in [&text[..300], &text.replacen('a', "b", 3)] {
        assert_eq!(checked(&[damaged.as_bytes()]).rows()[0].status, Status::Unreadable);
    }
}

#[test]
fn a_sliders_goal_has_to_be_tried() {
    let played = |path| Work { file: text_of("traces/labs/checkpoints.2.json"), ..work(&[path]) };
    assert!(!standing(&played("n,b0,n,n,n,a0")).2);
    assert!(standing(&played("s100.1,n,b0,n,n,n,a0")).2);
}

#[test]
fn scores_are_scaled_to_the_chosen_canvas_column() {
    let class = class();
    let roster = "Student,ID,SIS Login ID,Section,Homework 3 (7),Labs (all) Final Score\n\
        Points Possible,,,,100.00,(read only)\nBo,12,s2,A,,\n";
    let export = class.export(Format::Canvas, Some(roster.as_bytes())).unwrap();
    let column = |points| Column { header: "Homework 3 (7)".to_owned(), points };
    assert_eq!((export.columns, export.same_title), (vec![column(Some(100.0))], None));
    for (roster, row) in [(Some(roster.as_bytes()), 2), (None, 3)] {
        let rows = lines(&class.export_to_canvas(roster, Some(column(Some(100.0)))).unwrap().csv);
        assert!(rows[0].ends_with("|Homework 3 (7)") && rows[row].ends_with("|100"), "{rows:?}");
    }
    for points in [None, Some(0.0), Some(f64::NAN)] {
        assert!(class.export_to_canvas(None, Some(column(points))).is_err());
    }
}

#[test]
fn an_attempt_counts_up_to_the_move_that_cannot_be_replayed() {
    let work = work(&["a0,a7,n", "a0,a1,?", RIGHT]);
    assert_eq!(Replays::default().standing(work.clone(), 2).unwrap().valid_moves, [1, 2, 6]);
    assert_eq!(class_of([hand_in("s1", "A", 1, work)]).students[0].score, 1);
}

#[test]
fn moodle_grades_are_scaled_and_identified_by_a_column_that_every_student_has() {
    let class = class();
    for (id, identifier) in [("s2", "ID number"), ("", "Email address")] {
        let roster = format!("First name,Last name,ID number,Email address\nBo,B,{id},s2@example.edu\n");
        let export = class.export_to_moodle(Some(roster.as_bytes()), Some(20.0)).unwrap();
        assert_eq!(lines(&export.csv)[1], format!("Bo|B|{id}|s2@example.edu|20|100"));
        assert_eq!(export.identifier.unwrap(), identifier);
    }
    for maximum in [0.0, -1.0, f64::NAN] {
        assert!(class.export_to_moodle(None, Some(maximum)).is_err());
    }
}

#[test]
fn since_version_4_any_closing_answer_finishes_a_lab_without_goals() {
    let points = |attempts| Replays::default().standing(work(attempts), 4).unwrap().points;
    assert_eq!([&[RIGHT][..], &[WRONG], &[SKIPPED, WRONG], &[SKIPPED]].map(points), [1, 1, 1, 0]);
}

#[test]
fn a_roster_may_have_been_saved_by_a_spreadsheet() {
    let class = class();
    let canvas = "Student;ID;SIS Login ID;Section;Homework (7)\nPoints Possible;;;;1.000,00\nBo;12;s2;A;\n";
    let moodle = "First name;Last name;ID number;Email address\nBo;B;s2;bo@example.edu\n";
    let export = |format, roster: &str| class.export(format, Some(roster.as_bytes())).unwrap();
    assert_eq!(export(Format::Canvas, canvas).columns[0].points, Some(1000.0));
    for (format, roster) in [(Format::Canvas, canvas), (Format::Moodle, moodle)] {
        for above in ["sep=;\r\n", "Spring term;;;\n;;;\n", "\n"] {
            assert_eq!(
                export(format, &format!("{above}{roster}")).csv,
                export(format, roster).csv,
                "{above}"
            );
        }
    }
}
