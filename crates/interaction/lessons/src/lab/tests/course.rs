//! The course: its chapters, the closing questions, and the glossary that the page and the manual share.
#![allow(clippy::disallowed_methods)]

use std::fmt::Write;

use super::*;

fn list() -> LabList {
    LabList::read(text_of("traces/labs/index.json").as_bytes()).unwrap()
}

#[test]
fn the_next_lab_follows_the_chapters_and_skips_labs_outside_them() {
    let entry =
        |name, chapter| format!(r#"{{"name": "{name}", "title": "", "about": "", "chapter": {chapter}}}"#);
    let entries = [entry("a", "\"Raft\""), entry("b", "\"Scheduling\""), entry("c", "null")].join(",");
    let mut list = LabList::read(format!("[{entries}]").as_bytes()).unwrap();
    let placed = |name| {
        let mut view = LabView { is_last: true, ..LabView::default() };
        list.place(name, false, &mut view);
        (view.is_listed, view.buttons[0].intent.clone())
    };
    assert_eq!(placed("b"), (true, Intent::Lab(LabIntent::Open("a".into()))));
    assert_eq!(placed("c"), (false, Intent::Lab(LabIntent::ShowList)));
    list.set_progress("a c", "a removed bb");
    let stages = Vec::from_iter(list.0.iter().map(|entry| entry.stage));
    assert_eq!(stages, [LearnStage::Done, LearnStage::New, LearnStage::Started]);
    let unknown = LabList::read(format!("[{}]", entry("a", "\"raft\"")).as_bytes());
    assert!(unknown.unwrap_err().contains("choose one of Scheduling, "));
}

#[test]
fn every_lab_has_a_closing_question_and_further_reading() {
    for entry in list().0 {
        let lab = lab(&entry.name);
        assert!(lab.question_index().is_some() && !lab.reading.is_empty(), "{}", entry.name);
    }
}

#[test]
fn the_closing_question_replies_to_right_wrong_and_skipped_answers() {
    let mut page = Page::of(Arc::new(Lab::read(&documented_lab()).unwrap()));
    page.press("Immediately").press("Kill the node").watch(15.0).press("Test yourself").is_at("question");
    let question = page.view().text;
    let mut after = |label: &str| {
        let view = page.press(label).is_at("answer").view();
        page.send(&LabIntent::Back);
        assert!(view.is_last && view.reading.len() == 1);
        (view.text, view.rows.concat().join(": "))
    };
    let (right, wrong) = (after("Later"), after("Sooner"));
    assert!(right.0.starts_with("Yes") && wrong.0.starts_with("No"));
    assert_eq!((&*right.1, &*wrong.1), ("Your answer: Later", "Your answer: Sooner: Correct answer: Later"));
    assert_eq!(after("Skip the question"), (question, "Correct answer: Later".to_owned()));
}

#[test]
fn mistakes_in_a_question_a_diagram_or_an_address_are_explained() {
    for (old, new, message) in [
        ("\"No. The scheduler", "\"Yes. The scheduler", "exactly one reply"),
        ("{\"text\": \"Later\",", "{\"text\": \"Later\", \"then\": \"act\",", "only \"text\" and \"reply\""),
        ("\"id\": \"act\"", "\"id\": \"answer\"", "must be unique"),
        ("https://", "javascript:", "must start with https://"),
        ("\"id\": \"act\"", "\"id\": \"act\", \"frame\": [0, 2]", "no rack 2"),
        ("\"id\": \"act\"", r#""id": "act", "diagram": {"gap": {"before": 1, "span": "0 s"}}"#, "above zero"),
    ] {
        let lab = Lab::read(&documented_lab().replace(old, new));
        let error = lab.and_then(|lab| Player::new(Arc::new(lab), None)).unwrap_err();
        assert!(error.contains(message), "{new}: {error}");
    }
}

/// `UPDATE_DOCS=1` rewrites the manual's table.
#[test]
fn the_manual_has_the_glossary_of_the_page() {
    let (list, glossary) = (list(), Glossary::read(text_of("traces/labs/glossary.json").as_bytes()).unwrap());
    assert!(glossary.0.is_sorted_by_key(|(term, ..)| term.to_lowercase()));
    let (manual, header) = (text_of("docs/reference/glossary.md"), "|---|---|---|\n");
    let mut expected = manual.split_once(header).unwrap().0.to_owned() + header;
    for (term, meaning, name) in &glossary.0 {
        let title = &list.find(name).unwrap_or_else(|| panic!("{term}: no lab {name}")).title;
        let name = latest_edition(name);
        writeln!(expected, "| {term} | {meaning} | [{title}](../../index.html#v=2&lab={name}) |").unwrap();
    }
    if std::env::var_os("UPDATE_DOCS").is_some() {
        return std::fs::write(
            concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/reference/glossary.md"),
            expected,
        )
        .unwrap();
    }
    assert!(manual == expected, "run UPDATE_DOCS=1 cargo test -p switchyard-lessons glossary");
}

#[test]
fn each_lab_in_the_course_sets_a_goal_within_two_steps() {
    let list = list();
    assert_eq!(list.course().len(), 10);
    for entry in list.course() {
        let lab = lab(&latest_edition(&entry.name));
        let has_goal = |step: &file::Step| {
            step.has_board()
                || step.challenge().is_some()
                || step.has_slider() && lab.sweep.as_ref().unwrap().has_goal()
        };
        assert!(lab.steps[..2].iter().any(has_goal), "{}", entry.name);
    }
}

#[test]
fn the_list_and_links_agree_on_the_latest_editions() {
    for ListEntry { name, edition, .. } in list().0 {
        let latest = latest_edition(&name);
        assert_eq!(latest, edition.map_or(name.clone(), |edition| format!("{name}.{edition}")));
        // The command's tests measure the first edition's figures again.
        assert!(lab(&latest).measured.is_none() || lab(&latest).measured == lab(&name).measured, "{name}");
    }
}

#[test]
fn no_position_is_correct_much_more_often_than_by_chance() {
    let (mut first, mut last, mut expected) = (0.0, 0.0, 0.0);
    for entry in list().0 {
        let mut player = Player::new(lab(&latest_edition(&entry.name)), None).unwrap();
        for (index, step) in Arc::clone(&player.lab).steps.iter().enumerate() {
            let Some(correct) = step.answers.iter().position(file::Button::is_correct) else { continue };
            player.index = index;
            let mut view = player.view();
            view.shuffle_answers();
            let is_correct = |answer: Option<&Control>| {
                f64::from(answer.unwrap().intent == Intent::Lab(LabIntent::Answer(correct)))
            };
            first += is_correct(view.answers.first());
            last += is_correct(view.answers.last());
            expected += 1.0 / view.answers.len() as f64;
            assert!(view.quiz.is_none_or(|quiz| {
                quiz.choices.iter().map(|one| &one.text).eq(view.answers.iter().map(|one| &one.text))
            }));
        }
    }

    assert!(
        [first, last].iter().all(|count: &f64| (count / expected - 1.0).abs() < 0.25),
        "{first} and {last} against {expected}"
    );
}

#[test]
fn phrases_replace_the_labels_of_added_buttons_and_of_the_authors_own() {
    let text = documented_lab()
        .replace("Kill the node", "Continue")
        .replace("\"steps\"", r#""phrases": {"skip_question": "跳过", "continue": "继续"}, "steps""#);
    let mut page = Page::of(Arc::new(Lab::read(&text).unwrap()));
    let label = |view: LabView| view.phrases.label(&view.buttons[0]).to_owned();
    assert_eq!(label(page.view()), "跳过");
    assert_eq!(label(page.press("Immediately").view()), "继续");
}

#[test]
fn a_lab_can_be_written_in_another_language() {
    let text = documented_lab()
        .replace("\"reply\": \"Yes. Until", "\"correct\": true, \"reply\": \"对。{{A, B} Until")
        .replace("\"steps\"", "\"phrases\": {\"back\": \"返回\"}, \"steps\"");
    let mut page = Page::of(Arc::new(Lab::read(&text).unwrap()));
    let view = page
        .press("Immediately")
        .press("Kill the node")
        .watch(15.0)
        .press("Test yourself")
        .press("Later")
        .view();
    assert!(view.text.starts_with("对。{A, B} Until") && view.quiz.unwrap().choices[1].is_correct);
    assert_eq!((view.phrases.get(Phrase::Back), view.phrases.get(Phrase::Next)), ("返回", "Next"));
    assert!(Lab::read(&text.replace("\"back\"", "\"Back\"")).unwrap_err().contains("unknown phrase"));
}

#[test]
fn a_lab_can_state_its_language() {
    let with = |tag| {
        Lab::read(&documented_lab().replace("\"steps\"", &format!("\"language\": \"{tag}\", \"steps\"")))
    };
    assert_eq!(Page::of(Arc::new(with("zh-Hans").unwrap())).view().language.unwrap().tag(), "zh-Hans");
    for tag in ["", "German", "de_DE", "de-"] {
        assert!(with(tag).unwrap_err().contains("the language must be a tag"), "{tag}");
    }
}

#[test]
fn a_repeated_instruction_is_announced_only_once_in_a_step() {
    let view = Page::of(Arc::new(Lab::read(&documented_lab()).unwrap())).view();
    let saying = |text: &str| LabView { text: text.to_owned(), progress: None, ..view.clone() };
    let (first, second) = (saying("Job 5 fits. Drag another."), saying("Job 6 fits. Drag another."));
    assert_eq!(first.news(None).unwrap(), "Job 5 fits. Drag another.");
    assert_eq!(second.news(Some(&first)).unwrap(), "Job 6 fits.");
}

#[test]
fn a_clicker_gets_through_every_lab() {
    let mut stuck = Vec::new();
    for name in editions() {
        let mut page = Page::open(&name);
        for _ in 0..3 * page.session.lab().steps.len() {
            let Some(Control { intent: Intent::Lab(intent), .. }) = page.view().clicked().cloned() else {
                break;
            };
            page.send(&intent);
            // Skipping a free run takes the page several frames.
            while page.playing.is_some() && page.session.player.step().is_free() && intent == LabIntent::Next
            {
                page.frame(600.0);
            }
        }
        stuck.extend((!page.view().is_last).then(|| format!("{name} at {}", page.view().step)));
    }
    assert!(stuck.is_empty(), "{stuck:?}");
}
