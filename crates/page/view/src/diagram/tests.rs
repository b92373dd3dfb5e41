//! The diagrams of the built-in labs show what their texts say.
#![allow(clippy::unwrap_used, clippy::panic)]

use switchyard_controls::intent::Intent;
use switchyard_lessons::testing::Page;

use super::*;

fn diagram(page: &Page) -> DiagramView {
    let world = page.time.world();
    DiagramView::of(&page.view(), world, &Accounts::of(world.jobs())).unwrap()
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
        let DiagramView::Replicas(view) = diagram(page) else { panic!() };
        view.log
            .unwrap()
            .rows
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

#[test]
fn a_job_that_times_out_is_not_drawn_like_one_that_completes() {
    let mut page = Page::open("backfill");
    page.press("Next").press("Later").press("Turn on backfill").watch(15.0).press("Next");
    let DiagramView::Gap(view) = diagram(page.press("10 min").watch(15.0)) else { panic!() };
    let timed_out = view.blocks.iter().filter(|block| block.kind == gap::BlockKind::TimedOut);
    assert_eq!(timed_out.map(|block| block.job.0).collect::<Vec<_>>(), [7]);
}

#[test]
fn a_four_slice_instance_fits_only_where_job_7_then_runs() {
    let mut page = Page::open("mig");
    let DiagramView::Mig(view) = diagram(page.press("Next").press("It fits exactly")) else { panic!() };
    let places = (0..2).flat_map(|gpu| (0..4).map(move |slot| (gpu, slot)));
    assert_eq!(places.filter(|(gpu, slot)| view.verdict(*gpu, *slot).0).collect::<Vec<_>>(), [(1, 0)]);
    insta::assert_snapshot!(view.verdict(0, 2).1, @"It doesn't fit at slot 2 of GPU 0. It must start at slot 0. Slot 5 is in use.");

    let DiagramView::Mig(view) = diagram(page.press("Next").press("Submit two jobs").watch(15.0)) else {
        panic!()
    };
    assert!(page.view().text.starts_with("Job 7 runs on GPU 1, but job 8 is pending."));
    let (gpu, instances) = &view.gpus[1];
    let instance = instances.iter().find(|instance| instance.job.is_some_and(|job| job.0 == 7)).unwrap();
    assert_eq!((view.slots, *gpu, instance.slots.clone()), (7, 1, 0..4));
    assert!(view.pending.unwrap().starts_with("Job 8 is pending"));
}

#[test]
fn the_node_s_clock_runs_out_before_the_leader_s() {
    let mut page = Page::open("partition");
    page.press("Partition rack R1").press("Skip the question").is_at("lease");
    let lease = |page: &Page| if let DiagramView::Lease(view) = diagram(page) { view } else { panic!() };
    let [node, leader] = lease(page.frame(3.0)).sides.map(|side| side.clock.unwrap().left);
    assert!((0.55..0.6).contains(&node) && leader > node, "{node}, {leader}");
    let stopped = lease(page.watch(15.0).is_at("stopped"));
    assert_eq!(
        stopped.sides.map(|side| (side.is_running, side.clock.unwrap().left > 0.0)),
        [(false, false), (false, true)]
    );
}

#[test]
fn the_race_and_the_all_reduce_show_the_numbers_of_their_captions() {
    let mut page = Page::open("start-now-or-run-fast");
    page.press("Next").press("Waiting is faster").press("Submit with --segment=8").watch(15.0).press("Next");
    let DiagramView::Progress(race) = diagram(page.watch(15.0)) else { panic!() };
    // Job 9 starts at 122 min at full speed, and job 10 at 10 min, 1.49 times slower: t - 122 = (t - 10) / 1.49.
    assert!((race.crossing().unwrap().0 / 60.0 - 351.0).abs() < 4.0, "{:?}", race.crossing());

    let mut page = Page::open("inside-a-node");
    let DiagramView::AllReduce(view) = diagram(page.press("Next").press("About 10% slower")) else {
        panic!()
    };
    let sides = view.sides.iter().map(|side| (side.switches, side.step.as_ref().unwrap().text.as_str()));
    assert_eq!(sides.collect::<Vec<_>>(), [(4, "1.20 s"), (0, "3.96 s")]);
    assert!(view.sides[1].secs > 10.0 * view.sides[0].secs);
}

#[test]
fn a_stranded_leader_is_on_the_side_without_a_quorum() {
    let mut page = Page::open("minority");
    page.press("Next").press("A accepts it").press("Partition and submit").watch(15.0);
    let DiagramView::Replicas(view) = diagram(page.is_at("stored")) else { panic!() };
    let groups: Vec<_> =
        view.diagram.groups.iter().map(|group| (group.replicas.clone(), group.has_quorum)).collect();
    assert_eq!((groups, view.diagram.replicas[0].role_name), (vec![(0..2, false), (2..5, true)], "Leader"));
    let has_job =
        view.log.unwrap().rows.into_iter().map(|row| row.entries[1].is_some_and(|entry| entry.is_job));
    assert_eq!(has_job.collect::<Vec<_>>(), [true, true, false, false, false]);
}
