//! Assigns labs, hands them in and checks the submissions. The tests in this file use version 1.
#![allow(clippy::unwrap_used)]

mod class;
mod goals;
mod recording;
mod rubrics;
mod streaks;

use std::sync::Arc;

use switchyard_classroom::{Assigned, Assignment, Checker, Gradebook, HandIn, Replays, Rubric, Status, Work};
use switchyard_controls::intent::LabIntent;
use switchyard_inputs::input_file::checksum;
use switchyard_lessons::lab::{Lab, RunCache, Transcript};
use switchyard_lessons::testing::{Page, text_of};
use switchyard_link::{Link, read_moves, write_moves};

/// Two predictions, and between them a choice that changes the run.
const LAB: &str = r#"{"lab": 1, "title": "Node <failure>",
 "scenario": {"version": 1, "name": "Node failure",
  "fleet": {"name": "small", "classes": [{"name": "n", "count": 4, "node": {"cpus": 8, "gpus": 8, "memory_mib": 0}, "nodes_per_rack": 2}]},
  "workload": {"jobs": [{"at": "1 s", "nodes": 2, "runs": "5 min", "limit": "6 min"}]}},
 "steps": [
  {"id": "guess", "start_at": "10 s", "text": "When does job 1 restart?",
   "answers": [{"text": "=1+1", "reply": "No."}, {"text": "Later", "reply": "Yes."}, {"text": "Never", "reply": "Yesterday, no."}]},
  {"id": "act", "text": "Which node?",
   "answers": [{"text": "n0", "do": [{"do": {"crash_node": "n0"}}], "then": "watch"}, {"text": "None", "then": "watch"}]},
  {"id": "watch", "text": "Watch.", "run": {"speed": 5, "for": "5 s"}},
  {"id": "again", "text": "Why?", "rows": [["Running jobs", "{running}"]],
   "answers": [{"text": "Leases", "reply": "Yes, leases."}, {"text": "Luck", "reply": "No."}]},
  {"id": "end", "text": "Done."}]}"#;

fn moves(path: &str) -> Vec<String> {
    path.split(',').map(str::to_owned).collect()
}

fn hand_in_of(file: &str, name: &str, attempts: Vec<Vec<String>>) -> String {
    let labs = vec![Work { file: file.to_owned(), attempts, ..Work::default() }];
    HandIn {
        version: 1,
        partner: None,
        id: String::new(),
        date: String::new(),
        name: name.to_owned(),
        title: "Week 3".to_owned(),
        labs,
    }
    .write(&mut Replays::default())
    .unwrap()
}

fn hand_in(name: &str, attempts: &[&str]) -> String {
    hand_in_of(LAB, name, attempts.iter().map(|path| moves(path)).collect())
}

fn checked(files: &[&[u8]]) -> Gradebook {
    checked_by(&mut Checker::default(), files)
}

fn checked_by(checker: &mut Checker, files: &[&[u8]]) -> Gradebook {
    // As if the teacher had given their own copy of the first valid file.
    let own = files.iter().find_map(|bytes| Rubric::of_submission(&HandIn::read(bytes).ok()?.0).ok());
    let mut book = Gradebook::new(own.into_iter().collect());
    for (index, bytes) in files.iter().enumerate() {
        book.add(checker.check(&format!("{index}.html"), Ok(bytes)));
    }
    book
}

/// Recomputes the checksum of an edited submission, as someone who knows the format could.
fn with_new_checksum(page: &str) -> String {
    let page = page.split_once("</script>").unwrap().0;
    format!("{page}</script>\n<!-- checksum {:08x} -->\n", checksum(page.as_bytes()))
}

#[test]
fn an_assignment_survives_its_link_and_truncation_is_noticed() {
    let labs = vec![Assigned::Name("backfill".to_owned()), Assigned::File(LAB.to_owned())];
    let assignment = Assignment { version: 2, title: "Week 3 & <more>".to_owned(), labs };
    let link = assignment.link().unwrap();
    assert_eq!(Assignment::of_link(&format!("https://example.org/#{link}.")), Ok(assignment.clone()));
    assert!(Link::read(&link).is_ok(), "the page opens its usual cluster behind the assignment");
    assert!(Assignment::of_link(&link[..link.len() - 20]).unwrap_err().contains("incomplete"));
    assert!(
        Assignment { labs: vec![Assigned::Name("../x".to_owned())], ..assignment.clone() }.link().is_err()
    );
    assert!(Assignment { version: 5, ..assignment.clone() }.link().unwrap_err().contains("newer version"));
    assert!(Assignment { labs: Vec::new(), ..assignment }.link().is_err());
}

#[test]
fn only_first_answers_count_and_the_page_shows_every_attempt() {
    let page = hand_in("Student A", &["a2,a0", "a1,a1,n,a0"]);
    for text in [
        "Attempt 1 (not finished)",
        "<b>Never</b>",
        "<b>Later</b>",
        "<b>1 of 2</b>",
        "Running jobs: 1",
        "not who made them",
    ] {
        assert!(page.contains(text), "{text} in {page}");
    }
    let rows =
        checked(&[page.as_bytes(), hand_in("B", &["n"]).as_bytes(), hand_in("C", &[]).as_bytes()]).rows();
    let cells: Vec<String> = rows.iter().map(|row| row.cells()[3..9].join("|")).collect();
    let first = "verified|finished|2|1|2|Never (incorrect); n0 (not graded); Leases (correct)";
    assert_eq!(cells, [first, "verified|started|1|0|2|(skipped)", "verified|not started|0|0|2|"]);
}

#[test]
fn a_closing_question_is_scored_and_leaves_the_results_alone() {
    let ending = r#""Done."}], "question": {"text": "Which?",
     "answers": [{"text": "This", "reply": "Yes."}, {"text": "That", "reply": "No."}]}"#;
    let page = hand_in_of(&LAB.replace(r#""Done."}]"#, ending), "A", vec![moves("a1,a1,n,a0,n,a1")]);
    assert!(page.contains("Running jobs: 1") && !page.contains("Your answer"), "{page}");
    assert_eq!(checked(&[page.as_bytes()]).rows()[0].counts, Some([1, 2, 3]));
}

#[test]
fn a_second_hand_in_with_the_same_name_is_pointed_out() {
    let (first, other) = (hand_in("A", &["a1"]), hand_in("B", &["a1"]));
    let rows = checked(&[first.as_bytes(), other.as_bytes(), first.as_bytes()]).rows();
    let problems: Vec<_> = rows.iter().map(|row| (&*row.file, &*row.problem)).collect();
    assert_eq!(
        problems,
        [("2.html", "0.html has the same name and assignment."), ("0.html", ""), ("1.html", "")]
    );
}

#[test]
fn names_and_answers_stay_text() {
    let name = " =HYPERLINK(\"x\"),\r\n</script><img src=x>";
    let page = hand_in(name, &["a0"]);
    assert!(!page.contains("<img") && !page.contains("<failure>") && page.matches("</script>").count() == 1);
    let csv = checked(&[page.as_bytes()]).csv();
    let row = "\"'=HYPERLINK(\"\"x\"\"),  </script><img src=x>\",\"Week 3\",\"Node <failure>\",\"verified\",\"started\",\"1\",\"0\",\"2\",\"'=1+1 (incorrect)\",";
    assert!(csv.lines().nth(1).unwrap().starts_with(row), "{csv}");
}

#[test]
fn a_submission_in_another_encoding_is_refused() {
    let latin_1: Vec<u8> =
        hand_in("Zoë", &["a0"]).chars().map(|letter| u8::try_from(letter).unwrap_or(b'?')).collect();
    assert!(HandIn::read(&latin_1).unwrap_err().ends_with("Save the original as UTF-8."));
}

#[test]
fn damaged_and_altered_hand_ins_are_reported_and_the_others_count() {
    let page = hand_in("Zoë", &["a0,a0,n,a1"]);
    let utf16: Vec<u8> = format!("\u{feff}{}", hand_in("Zoë B", &["a0,a0,n,a1"]).replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let cases = [
        (page.replace("incorrect", "correct"), Status::Altered, "was changed"),
        (page.replace("Zoë", "Zed"), Status::Altered, "was changed"),
        (page[..page.len() - 200].to_owned(), Status::Unreadable, "incomplete"),
        (page.replace("hand-in=\"1\"", "hand-in=\"5\""), Status::Unreadable, "version 5"),
        ("%PDF-1.7".to_owned(), Status::Unreadable, "isn't a submission"),
    ];
    let mut files = vec![page.as_bytes(), &utf16];
    files.extend(cases.iter().map(|case| case.0.as_bytes()));
    let book = checked(&files);
    let rows = book.rows();
    for (row, (_, status, problem)) in rows.iter().zip(&cases) {
        assert!(row.status == *status && row.problem.contains(problem), "{row:?}");
        assert_eq!(row.counts, None);
    }
    assert!(
        rows[cases.len()..].iter().all(|row| row.name.starts_with("Zoë") && row.counts == Some([1, 0, 2]))
    );
    assert_eq!(book.summary(), "Verified 2 of 7 submissions.");
}

#[test]
fn the_moves_decide_the_score_whatever_digest_is_stored() {
    let page = hand_in("A", &["a1,a0,n,a0"]);
    let (before, after) = page.split_once("\"outcomes\":[\"").unwrap();
    let other_digest = with_new_checksum(&format!("{before}\"outcomes\":[\"0{after}"));
    let row = checked(&[other_digest.as_bytes()]).rows().remove(0);
    assert_eq!((row.status, row.counts, &*row.problem), (Status::Verified, Some([1, 2, 2]), ""));

    let impossible_end = with_new_checksum(&page.replace("\"n\",\"a0\"", "\"n\",\"a7\""));
    let row = checked(&[impossible_end.as_bytes()]).rows().remove(0);
    assert_eq!((row.status, row.counts), (Status::Verified, Some([1, 1, 2])));
    assert!(row.problem.contains("only counts up to a move"), "{row:?}");
}

#[test]
fn two_hundred_hand_ins_need_one_replay_for_each_distinct_run() {
    let lab = Arc::new(Lab::read(LAB).unwrap());
    let replay =
        |path: &str| Transcript::replay(Arc::clone(&lab), &read_moves(&moves(path)).unwrap()).unwrap();
    assert_eq!(
        replay("a0,a0,n,a0").for_same_run(&read_moves(&moves("a2,a0,n,a1")).unwrap()),
        Some(replay("a2,a0,n,a1"))
    );

    let pages: Vec<String> =
        (0..12).map(|n| hand_in("A", &[&format!("a{},a{},n,a{}", n % 3, n / 3 % 2, n / 6)])).collect();
    let mut checker = Checker::default();
    let book =
        checked_by(&mut checker, &pages.iter().cycle().take(200).map(String::as_bytes).collect::<Vec<_>>());
    assert_eq!((book.summary().as_str(), checker.replays.count()), ("Verified 200 of 200 submissions.", 2));
}

#[test]
fn a_stored_hand_in_of_version_1_still_verifies() {
    let rows = checked(&[text_of("tests/compatibility/files/hand-in-1.html").as_bytes()]).rows();
    assert_eq!((rows[0].status, rows[0].counts), (Status::Verified, Some([2, 1, 2])));
}

#[test]
fn scripts_are_handed_in_and_scored_on_seeds_that_the_student_never_saw() {
    let file = text_of("traces/labs/own-scheduler.json").replace("\"jobs\": 600", "\"jobs\": 200");
    let lab = Arc::new(Lab::read(&file).unwrap());
    let shortest =
        "fn priority(job) { if job.gpus < 0 { 0 } else { -job.limit_minutes * job.gpus } } // </pre>, {";
    let mut page = Page::of(Arc::clone(&lab));
    page.press("Next").send(&LabIntent::Script("fn priority(job) { 0 }".into()));
    page.send(&LabIntent::Script(shortest.into()));
    let seen = page.session.task().unwrap().grade(&lab);
    page.send(&LabIntent::Next).send(&LabIntent::Next);
    page.send(&LabIntent::Script("fn schedule(cluster) {\n loop {} }".into()));
    let moves = write_moves(page.session.path());
    assert_eq!(moves.len(), 5, "only the last script of a step is kept");

    let submission = hand_in_of(&file, "A", vec![moves]);
    assert!(
        submission.contains("// &lt;/pre&gt;, {</pre>") && submission.contains(&seen.text),
        "{submission}"
    );
    let row = checked(&[submission.as_bytes()]).rows().remove(0);
    assert_eq!((row.status, row.challenges), (Status::Verified, Some([1, 3])), "{}", row.scripts);
    assert!(row.scripts.starts_with("mean-wait: met, mean wait ") && !row.scripts.contains(&seen.text));
    assert!(row.scripts.contains("; starvation: no script; backfill: not met, the script failed (line 2: "));
}

#[test]
fn released_submissions_give_the_released_csv_and_are_written_as_before() {
    let stored = |name: &str| text_of(&format!("tests/compatibility/files/{name}"));
    let names = ["hand-in-1.html", "hand-in-1-scripts.html"];
    let rubric = |name| Rubric::of_submission(&HandIn::read(stored(name).as_bytes()).unwrap().0).unwrap();
    let (mut book, mut checker) = (Gradebook::new(names.map(rubric).into()), Checker::default());
    for name in names {
        book.add(checker.check(name, Ok(stored(name).as_bytes())));
    }
    let (csv, released) = (book.csv(), stored("gradebook-1.csv"));
    assert_eq!(csv.lines().count(), released.lines().count());
    for (line, old) in csv.lines().zip(released.lines()) {
        assert!(line.starts_with(&format!("{old},")), "{line}");
    }
    let page = stored("hand-in-1-scripts.html");
    assert_eq!(HandIn::read(page.as_bytes()).unwrap().0.write(&mut checker.replays).unwrap(), page);
}

#[test]
fn cached_runs_give_the_same_transcripts() {
    let lab = Arc::new(Lab::read(&LAB.replace("\"5 s\"", "\"20 min\"")).unwrap());
    let mut cache = RunCache::new(Arc::clone(&lab));
    for path in ["a0,a0,n", "a1,a1,n,a0", "a2,a0,n,a1", "t12,n,a1,n", "10:crash_node:n1,n,a1,n"] {
        let moves = read_moves(&moves(path)).unwrap();
        assert_eq!(
            Transcript::replay_with(&mut cache, &moves),
            Transcript::replay(Arc::clone(&lab), &moves),
            "{path}"
        );
    }
}
