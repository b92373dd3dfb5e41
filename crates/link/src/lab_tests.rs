//! Wherever a visitor has got to in a lab, a link leads to the same card and run.
#![allow(clippy::unwrap_used, clippy::panic)]

use switchyard_actions::intent::LabIntent;
use switchyard_lessons::lab::LabList;
use switchyard_lessons::testing::{Page, lab, text_of};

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

/// The receiver's page.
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
    // The two sweeps may have come differently far.
    let seen = |page: &Page| {
        let mut view = page.view();
        (view.sweep.take().map(|sweep| sweep.chosen), view, page.playing)
    };
    assert_eq!(seen(&other), seen(page), "{text}");
    assert_eq!(other.time.world().digest(), page.time.world().digest(), "{text}");
    other
}

fn names() -> Vec<String> {
    let list = LabList::read(text_of("traces/labs/index.json").as_bytes()).unwrap();
    list.0.into_iter().map(|entry| entry.name).collect()
}

#[test]
fn every_lab_can_be_handed_on_by_link_after_every_move() {
    // Opening a link replays its run, so on one thread this would take minutes.
    std::thread::scope(|scope| {
        for name in names() {
            scope.spawn(move || share_after_every_move(&name));
        }
    });
}

fn share_after_every_move(name: &str) {
    let (mut page, base) = (Page::open(name), Base::Lab(name.into()));
    assert!(link_of(&page, base.clone()).len() < 50);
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
        page = sent(&page, base.clone());
    }
}

fn change_settings(page: &mut Page, turn: usize) {
    if page.view().sweep.is_some() {
        page.send(&LabIntent::Set(switchyard_lessons::lab::SLIDER, turn % 3));
    }
    if !page.view().settings.is_empty() {
        page.send(&LabIntent::Set(0, 0)).send(&LabIntent::Set(turn % 2, 1));
    }
}

#[test]
fn a_dropped_lab_travels_in_its_link_with_acts_by_hand() {
    let base = Base::LabFile(lab("backfill"));
    let mut page = Page::open("backfill");
    sent(page.act(r#"{"set_backfill":true}"#).is_at("watch"), base.clone());
    page.watch(15.0).send(&LabIntent::Next).act(r#"{"order":{"set_limit":{"job":7,"limit":"25 min"}}}"#);
    sent(page.is_at("try"), base).watch(15.0).is_at("met");
}

#[test]
fn every_lab_can_be_played_to_its_end_with_another_seed() {
    for name in names() {
        let link = format!("lab={name}&seed=5&step={}", lab(&name).step_ids().last().unwrap());
        assert_eq!(open(&link).err(), None, "{link}");
    }
}
