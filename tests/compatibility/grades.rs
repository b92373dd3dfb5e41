//! The CSV of grades, which only the page exports.

use switchyard_classroom::{Checker, Format, Gradebook, HandIn, Rubric};

use super::compare::difference;

/// Handouts aren't built in, so they are only scored against an assignment.
fn assigned_as(submission: &[u8]) -> Gradebook {
    Gradebook::new(vec![Rubric::of_submission(&HandIn::read(submission).unwrap().0).unwrap()])
}

#[test]
fn a_submission_of_version_2_keeps_its_grade() {
    let mut book = Gradebook::default();
    book.add(Checker::default().check("hand-in-2.html", Ok(include_bytes!("files/hand-in-2.html"))));
    let csv = book.classes()[0].export(Format::Csv, None).unwrap().csv;
    // `difference` takes a header with spaces for plain text, which may not gain columns.
    let [old, new] = [include_str!("files/grades-2.csv"), &csv].map(|table| table.replace(' ', "_"));
    assert_eq!(difference(&old, &new), None);
}

#[test]
fn a_submission_of_version_3_keeps_its_grades_in_every_format() {
    let mut book = assigned_as(include_bytes!("files/hand-in-3.txt"));
    book.add(Checker::default().check("hand-in-3.txt", Ok(include_bytes!("files/hand-in-3.txt"))));
    for (format, recorded) in [
        (Format::Csv, include_str!("files/grades-3.csv")),
        (Format::Canvas, include_str!("files/grades-3-canvas.csv")),
        (Format::Moodle, include_str!("files/grades-3-moodle.csv")),
    ] {
        let csv = book.classes()[0].export(format, None).unwrap().csv;
        let [old, new] = [recorded, &csv].map(|table| table.replace(' ', "_"));
        assert_eq!(difference(&old, &new), None);
    }
}

/// The file has a miss and then a streak in four labs, and one win too few in the fifth.
#[test]
fn a_submission_of_version_4_keeps_its_points() {
    let mut book = Gradebook::default();
    book.add(Checker::default().check("hand-in-4.txt", Ok(include_bytes!("files/hand-in-4.txt"))));
    let student = &book.classes()[0].students[0];
    assert_eq!((&student.points[..], student.possible), (&[1, 1, 1, 1, 0].map(Some)[..], 6));
}

/// Commit b4471711 wrote these files, which cover every exercise and elective. One meets all goals, some after a miss,
/// and the other narrowly misses all but two. Each round's answer is just inside or just outside its winning range.
#[test]
fn right_and_wrong_submissions_of_version_4_keep_their_grades_in_every_format() {
    let (mut book, mut checker) =
        (assigned_as(include_bytes!("files/hand-in-4-right.txt")), Checker::default());
    book.add(checker.check("right.txt", Ok(include_bytes!("files/hand-in-4-right.txt"))));
    book.add(checker.check("wrong.txt", Ok(include_bytes!("files/hand-in-4-wrong.txt"))));
    for row in book.rows() {
        assert_eq!(row.problem, "", "{}", row.file);
    }
    for (format, recorded) in [
        (Format::Csv, include_str!("files/grades-4.csv")),
        (Format::Canvas, include_str!("files/grades-4-canvas.csv")),
        (Format::Moodle, include_str!("files/grades-4-moodle.csv")),
    ] {
        let csv = book.classes()[0].export(format, None).unwrap().csv;
        let [old, new] = [recorded, &csv].map(|table| table.replace(' ', "_"));
        assert_eq!(difference(&old, &new), None);
    }
}
