//! The diagrams of the built-in labs show what their texts say.
#![allow(clippy::unwrap_used, clippy::panic)]

use switchyard_actions::intent::Intent;
use switchyard_lessons::testing::Page;

use super::*;

fn diagram(page: &Page) -> DiagramView {
    let world = page.time.world();
    DiagramView::of(&page.view().diagram.unwrap(), world, &Accounts::of(world.jobs()))
}

#[test]
fn a_limit_fits_in_the_drawing_exactly_if_the_scheduler_backfills_it() {
    let mut page = Page::open("backfill");
    let DiagramView::Gap(first) = diagram(&page) else { panic!() };
    assert_eq!((first.gap_size().unwrap().as_str(), first.queue.len()), ("10 nodes until 01:00", 7));
    page.press("Next").press("Later").press("Turn on backfill").watch(15.0);
    let DiagramView::Gap(afterward) = diagram(&page) else { panic!() };
    assert_eq!((afterward.gap_size(), afterward.reserved), (first.gap_size(), first.reserved));

    let DiagramView::Gap(view) = diagram(page.press("Next")) else { panic!() };
    let (job, _) = view.resize.as_ref().unwrap();
    assert_eq!(gap::clock(job.start), "00:25");
    for (limit, fits, step) in [(15.0, true, "too-short"), (35.0, true, "met"), (40.0, false, "too-long")] {
        assert_eq!(view.ends_in_time(job.start + limit), fits);
        let Intent::Do(command) = job.set_limit(limit) else { panic!() };
        page.clone().act(&serde_json::to_string(&command).unwrap()).watch(15.0).is_at(step);
    }
}

#[test]
fn each_definition_marks_its_share_of_the_free_gpus() {
    let mut page = Page::open("fragmentation");
    let DiagramView::Gpus(view) = diagram(page.press("Next").press("All of them")) else { panic!() };
    let marked = view.measures.iter().map(|measure| {
        let nodes = view.nodes.iter().zip(&measure.marked).filter(|(_, is_marked)| **is_marked);
        (nodes.flat_map(|(node, _)| &node.gpus).filter(|gpu| gpu.is_none()).count(), measure.percent)
    });
    assert_eq!(marked.collect::<Vec<_>>(), [(0, 0), (8, 25), (32, 100)]);
}

#[test]
fn the_log_shows_the_job_on_four_disks_and_then_on_one() {
    let terms_at_the_job = |page: &Page| {
        let DiagramView::Log(view) = diagram(page) else { panic!() };
        view.rows
            .iter()
            .map(|row| row.entries[1].map(|entry| (entry.term, entry.is_job)).unwrap())
            .collect::<Vec<_>>()
    };
    let mut page = Page::open("figure-8");
    for button in ["Isolate, then submit a job", "Kill replica A", "Kill E and restart A", "It can't be lost"]
    {
        page.press(button).watch(15.0);
    }
    let (job, rival) = ((1, true), (2, false));
    assert_eq!(terms_at_the_job(&page), [job, job, job, job, rival]);
    assert_eq!(
        terms_at_the_job(page.press("Kill A and restart E").watch(15.0)),
        [job, rival, rival, rival, rival]
    );
}

#[test]
fn a_job_that_cannot_be_submitted_waits_in_the_scene() {
    let mut page = Page::open("leader-lost");
    let waiting = |page: &Page| {
        let world = page.time.world();
        let scene = crate::scene_builder::SceneBuilder::new(world.jobs()).scene(world, false);
        crate::layout::lane::unsubmitted_blocks(&scene).iter().map(|block| block.job.0).collect::<Vec<_>>()
    };
    page.press("Next").press("They stop").press("Kill the leader").watch(15.0).press("Next").press("Two");
    page.press("Kill the leader").watch(15.0).press("Kill the leader").watch(15.0);
    assert_eq!(waiting(page.is_at("stuck")), [6]);
    assert_eq!(waiting(page.press("Restart replica C").watch(15.0)), [0; 0]);
}
