//! Tests that a link from any point in a lab opens the same card and run.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used, clippy::panic)]

use switchyard_controls::intent::{BoardIntent, LabIntent};
use switchyard_lessons::lab::{LabList, Stage, latest_edition, place_piece};
use switchyard_lessons::testing::{Page, board_moves, editions, lab, text_of};

use crate::tests::open;
use crate::{Base, Link, Origin, Writer};

fn link_of(page: &Page, base: Base) -> String {
    let mut link = Link { origin: Origin { base, ..Origin::default() }, ..Link::default() };
    link.set_course(&page.time, &page.session.lab().scenario, None);
    link.finish(
        &page.time,
        Some(&page.session),
        page.playing.map_or(60.0, |run| run.0),
        page.playing.is_some(),
    );
    Writer::default().write(&link).unwrap()
}

/// Shares `page` as a link, checks that it opens identically, and returns the recipient's page.
#[track_caller]
fn sent(page: &Page, base: Base) -> Page {
    let text = link_of(page, base);
    let opened = open(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
    let (speed, _, until) = opened.playback();
    let mut other = Page {
        session: opened.session.unwrap(),
        time: opened.time,
        playing: until.map(|until| (speed, until)),
    };
    other.settle();
    // The two sweeps may be at different stages, and a slider's verdict needs its result.
    let seen = |page: &Page| {
        let mut page = page.clone();
        if page.view().sweep.is_some() && page.view().step == "try" {
            page.sweep();
        }
        let mut view = page.view();
        // Raft boards are equal only if they share their session, so compare the contents.
        let board = format!("{:?}", view.board.take());
        (view.sweep.take().map(|sweep| sweep.chosen), board, view, page.playing)
    };
    assert_eq!(seen(&other), seen(page), "{text}");
    assert_eq!(other.time.world().digest(), page.time.world().digest(), "{text}");
    other
}

#[test]
fn every_lab_can_be_shared_after_every_move() {
    // Opening a link replays its run, so on one thread this would take minutes.
    std::thread::scope(|scope| {
        for name in editions() {
            scope.spawn(move || share_after_every_move(&name));
        }
    });
}

fn share_after_every_move(name: &str) {
    let (mut page, base) = (Page::open(name), Base::Lab(name.into()));
    assert!(link_of(&page, base.clone()).len() < 50);
    let list = LabList::read(text_of("traces/labs/index.json").as_bytes()).unwrap();
    let is_listed = list.0.iter().any(|entry| entry.chapter.is_some() && latest_edition(&entry.name) == name);
    for turn in 0..16_usize {
        let view = page.view();
        let controls = view.answers.iter().chain(&view.buttons);
        let control = controls.filter(|one| one.leads_on && one.text != "Skip ahead").cycle().nth(turn);
        match control {
            _ if turn == 3 => page.act(r#"{"crash_node":"n0"}"#),
            _ if turn == 9 => page.send(&LabIntent::Back),
            _ if page.playing.is_some() && turn % 2 == 0 => page.frame(0.37),
            Some(control) => page.press(&control.text),
            None if page.playing.is_some() => page.frame(15.0),
            None => break,
        };
        change_settings(&mut page, turn);
        // A link replays all earlier moves too, so a few links are enough for a lab that Learn no longer lists.
        if is_listed || turn % 5 == 4 || page.view().is_last {
            page = sent(&page, base.clone());
        }
    }
}

fn change_settings(page: &mut Page, turn: usize) {
    for one in board_moves(&page.view()).pop().unwrap_or_default() {
        page.send(&one);
    }
    if let Some(experiment) = page.view().experiment {
        if experiment.stage == Stage::Setup {
            page.send(&place_piece(turn % 2, 1));
        }
        return;
    }
    if page.view().buttons.first().is_some_and(|button| button.text == "Run it") {
        page.send(&LabIntent::Board(BoardIntent::Drag(
            0,
            Some((40 + 10 * i32::from(turn.is_multiple_of(2)), 0)),
        )))
        .press("Run it");
    }
    if page.view().sweep.is_some() {
        page.send(&switchyard_lessons::lab::Adjustment::Slide(turn % 3).intent());
    }
    if !page.view().settings.is_empty() {
        page.send(&LabIntent::Set(0, 0)).send(&LabIntent::Set(turn % 2, 1));
    }
}

#[test]
fn a_link_includes_an_imported_lab_and_manual_actions() {
    let base = Base::LabFile(lab("backfill"));
    let mut page = Page::open("backfill");
    sent(page.act(r#"{"set_backfill":true}"#).is_at("watch"), base.clone());
    page.watch(15.0).send(&LabIntent::Next).act(r#"{"order":{"set_limit":{"job":7,"limit":"25 min"}}}"#);
    sent(page.is_at("try"), base).watch(15.0).is_at("met");
}

#[test]
fn every_lab_can_be_played_to_its_end_with_another_seed() {
    for name in editions() {
        let link = format!("lab={name}&seed=5&step={}", lab(&name).step_ids().last().unwrap());
        assert_eq!(open(&link).err(), None, "{link}");
    }
}

#[test]

fn a_shared_round_has_the_same_jobs() {
    let board = |link: &str| {
        let opened = open(link).unwrap();
        let session = opened.session.unwrap();
        (session.round_seed(), session.view(opened.time.world(), false).board.unwrap())
    };
    let redrawn = board("lab=backfill.2&path=b0,b0,n,b1,n,n,b0,n,s112.0");
    assert_eq!(redrawn, board("lab=backfill.2&seed=2&step=round-2"));
    assert_ne!(redrawn.1, board("lab=backfill.2&step=round-2").1);
}
