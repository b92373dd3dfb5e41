//! The built-in labs fit the caption band and the action bar, and say clearly whether a guess was right.

use std::assert_matches;

use super::*;

/// Unlike a walk through the lab, this also covers steps that only a bug in the simulator leads to.
#[test]
fn every_step_fits_the_page_and_every_reply_starts_with_yes_or_no() {
    for name in editions() {
        let mut player = Player::new(lab(&name), None).unwrap();
        while !player.prepare().unwrap() {}
        let lab = Arc::clone(&player.lab);
        for (index, step) in lab.steps.iter().enumerate() {
            player.index = index;
            assert_fits(&player.view());
            for reply in step.answers.iter().filter_map(|answer| answer.reply.as_ref()) {
                let reply = reply.fill(player.facts(&player.world));
                assert_matches!(reply.split([',', '.']).next(), Some("Yes" | "No"), "{reply}");
            }
        }
    }
}

#[test]
fn the_headline_is_the_first_sentence() {
    for (text, headline, rest) in [
        ("It took 2.1 s. Why? Guess.", "It took 2.1 s.", "Why? Guess."),
        ("Is R1 dead? Pick a rule.", "Is R1 dead?", "Pick a rule."),
        ("Just one…", "Just one…", ""),
    ] {
        assert_eq!(LabView { text: text.to_owned(), ..LabView::default() }.caption(), (headline, rest));
    }
}

#[test]
fn a_failed_try_keeps_the_number_of_its_step() {
    let mut page = Page::open("backfill.2");
    assert_eq!(page.press("Be the scheduler").view().step_number, Some((2, 10)));
    assert_eq!(page.press("Run my schedule").watch(15.0).is_at("slow").view().step_number, Some((2, 10)));
}

#[test]
fn tried_answers_are_marked_and_the_solution_is_suggested_after_the_last() {
    let mut page = Page::open("partition");
    page.press("Partition rack R1");
    let rules = ["Immediately", "After a timeout", "When R1 reconnects"];
    for (tried, rule) in rules.into_iter().enumerate() {
        let marked = page.view().answers.iter().filter(|answer| answer.text.ends_with(" (tried)")).count();
        assert_eq!(marked, tried);
        let view = page.press(rule).watch(15.0).view();
        assert!(view.text.starts_with("No, "), "{}", view.text);
        let main: Vec<_> = view.buttons.iter().filter(|one| one.is_main).map(|one| &*one.text).collect();
        assert_eq!(main, [if tried < 2 { "Try another rule" } else { "Show the solution" }]);
        page.press("Try another rule");
    }
}
