//! Only the assigned labs earn points.

use std::collections::BTreeSet;

use switchyard_classroom::{Assigned, Assignment, Checker, Gradebook, HandIn, Rubric, Status, fingerprint};
use switchyard_lessons::lab::Lab;
use switchyard_lessons::testing::text_of;

use super::{LAB, checked, hand_in_of, moves};

fn book(assigned: &[&Rubric], files: &[&str]) -> Gradebook {
    let mut book = Gradebook::new(assigned.iter().copied().cloned().collect());
    files.iter().for_each(|file| book.add(Checker::default().check("file", Ok(file.as_bytes()))));
    book
}

fn rubric(version: u64, title: &str, labs: Vec<Assigned>) -> Rubric {
    Rubric::of_assignment(&Assignment { version, title: title.to_owned(), labs }).unwrap()
}

/// Each student's name and score.
fn scores(book: &Gradebook) -> Vec<String> {
    let students = book.classes().into_iter().flat_map(|class| class.students);
    students.map(|one| format!("{} {} of {}", one.name, one.score, one.possible)).collect()
}

#[test]
fn a_majority_for_an_edited_lab_decides_nothing() {
    let edited = LAB.replace("\"No.\"", "\"Yes.\"");
    let honest = hand_in_of(LAB, "Ada", vec![moves("a1,a0,n,a1")]);
    let [bob, cy] = ["Bob", "Cy"].map(|name| hand_in_of(&edited, name, vec![moves("a0,a0,n,a1")]));
    let files = [&*honest, &bob, &cy];

    let unsure = book(&[], &files);
    assert!(unsure.rows().iter().all(|row| row.status == Status::NeedsAssignment && row.counts.is_none()));
    assert_eq!((scores(&unsure).len(), unsure.missing_assignments().len()), (0, 1));

    let told = book(&[&rubric(1, "Week 3", vec![Assigned::File(LAB.to_owned())])], &files);
    assert_eq!(scores(&told), ["Ada 1 of 2", "Bob 0 of 2", "Cy 0 of 2"]);
    assert_eq!(Vec::from_iter(told.problems().iter().map(|row| row.status)), [Status::OtherLabs; 2]);
    assert_eq!(told.summary(), "Verified 1 of 3 submissions.");

    let alone = book(&[&rubric(1, "Week 3", vec![Assigned::File(LAB.to_owned())])], &[&bob]);
    assert_eq!((alone.rows()[0].status, scores(&alone).len()), (Status::OtherLabs, 0));
}

#[test]
fn a_lab_that_is_not_built_in_needs_its_assignment_however_many_files_agree() {
    let [ada, bob] = ["Ada", "Bob"].map(|name| hand_in_of(LAB, name, vec![moves("a1,a0,n,a0")]));
    for files in [&[&*ada][..], &[&ada, &bob]] {
        let book = book(&[], files);
        assert!(
            book.rows().iter().all(|row| row.status == Status::NeedsAssignment) && scores(&book).is_empty()
        );
    }
}

#[test]
fn only_the_wording_of_a_lab_may_differ() {
    let id = |text: &str| fingerprint(&Lab::read(text).unwrap());
    for (old, new) in [
        ("Why?", "Warum?"),
        ("Node <failure>", "Other"),
        ("Running jobs", "Jobs"),
        ("\n", "\r\n  "),
        ("\"Yes, leases.\"", "\"Ja.\", \"correct\": true"),
    ] {
        assert_eq!(id(&LAB.replace(old, new)), id(LAB), "{new}");
    }
    for (old, new) in [
        ("Yesterday", "Yes"),
        ("\"count\": 4", "\"count\": 6"),
        ("\"n0\"}", "\"n1\"}"),
        ("\"5 s\"", "\"6 s\""),
    ] {
        assert_ne!(id(&LAB.replace(old, new)), id(LAB), "{new}");
    }
    let mig = text_of("traces/labs/mig.3.json");
    assert_eq!(id(&mig.replace("Fit all three", "Platziere alle")), id(&mig));
    assert_ne!(id(&mig.replace("\"2g.20gb\", \"4g.40gb\"]", "\"2g.20gb\"]")), id(&mig));

    let limits = text_of("traces/labs/time-limits.2.json");
    let mut without_goal: serde_json::Value = serde_json::from_str(&limits).unwrap();
    without_goal["sweep"].as_object_mut().unwrap().remove("verdicts");
    assert_ne!(id(&without_goal.to_string()), id(&limits));

    let reworded = hand_in_of(&LAB.replace("Why?", "Warum?"), "Bob", vec![moves("a1,a0,n,a0")]);
    let original = hand_in_of(LAB, "Ada", vec![moves("a1")]);
    assert_eq!(scores(&checked(&[original.as_bytes(), reworded.as_bytes()])), ["Ada 1 of 2", "Bob 2 of 2"]);
}

#[test]
fn another_title_version_or_number_of_labs_is_not_scored() {
    let file = hand_in_of(LAB, "Ada", vec![moves("a1")]);
    let labs = |count| vec![Assigned::File(LAB.to_owned()); count];
    let right = rubric(1, "Week 3", labs(1));
    for (other, status) in [
        (rubric(1, "Week 4", labs(1)), Status::NeedsAssignment),
        (rubric(4, "Week 3", labs(1)), Status::OtherLabs),
        (rubric(1, "Week 3", labs(2)), Status::OtherLabs),
    ] {
        let alone = book(&[&other], &[&file]);
        assert_eq!((alone.rows()[0].status, scores(&alone).len()), (status, 0));
        assert_eq!(scores(&book(&[&right, &other], &[&file])), ["Ada 1 of 2"]);
    }
}

#[test]
fn a_stored_submission_is_graded_against_the_names_of_its_labs() {
    let file = text_of("tests/compatibility/files/hand-in-4-editions.html");
    let names = ["mig.3", "key-rotation.3", "five-schedulers.3", "partition.4"];
    let by_name = rubric(4, "Week 9", names.map(|name| Assigned::Name(name.to_owned())).into());
    assert_eq!(Rubric::of_submission(&HandIn::read(file.as_bytes()).unwrap().0).as_ref(), Ok(&by_name));
    assert_eq!(scores(&book(&[&by_name], &[&file])), ["Ada 5 of 6"]);
}

#[test]
fn every_built_in_lab_has_its_own_fingerprints() {
    let listed = text_of("crates/interaction/classroom/src/built_in_labs.txt");
    let lines = || listed.lines().filter(|line| !line.starts_with('#'));
    let all = Vec::from_iter(lines().flat_map(|line| line.split(' ').skip(1)).map(|entry| &entry[..16]));
    assert_eq!(BTreeSet::from_iter(&all).len(), all.len());
    #[allow(clippy::disallowed_methods, reason = "the test reads the built-in labs")]
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../traces/labs")).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        let Some(name) = file.strip_suffix(".json").filter(|name| !["index", "glossary"].contains(name))
        else {
            continue;
        };
        let now = fingerprint(&Lab::read(&text_of(&format!("traces/labs/{file}"))).unwrap());
        let line = lines().find(|line| line.split(' ').next() == Some(name));
        assert!(line.is_some_and(|line| line.ends_with(&now)), "add {now} to {name} in built_in_labs.txt");
    }
}
