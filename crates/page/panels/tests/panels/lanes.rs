//! Tests interaction with the Gantt chart by job and the sorted queue, and keyboard control of the timeline.

use std::sync::Arc;

use egui::accesskit::Role;
use switchyard_actions::accounts::Accounts;
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{Intent, LaneOf, Tab};
use switchyard_model::{JobSpec, SimTime};
use switchyard_sim::{Scenario, World};
use switchyard_view::queue_table::{QueueView, Sort};

use crate::harness::{Open, SIZES, Shown, page, yard};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;

fn open(world: World, tab: Tab) -> Harness<'static, Shown> {
    page(world, SIZES[0], Open { tab: Some(tab), lanes: LaneOf::Job, ..Open::default() })
}

fn sent(page: &mut Harness<'static, Shown>) -> Vec<Intent> {
    page.run_steps(3);
    std::mem::take(&mut page.state_mut().sent)
}

#[test]
fn lanes_belong_to_nodes_or_jobs_and_a_lane_selects_its_job() {
    let world = yard(1_800);
    let mut page = open(world.clone(), Tab::Gantt);
    page.get_by_label("By node").click();
    assert_eq!(sent(&mut page), [Intent::GanttBy(LaneOf::Node)]);
    // Without scrolling, the most recently started jobs and the first pending jobs are visible.
    let first = world.plan().unwrap().waiting.first().unwrap().job;
    let last = world.attempts().get(world.attempts().len() - 1).unwrap().job;
    for job in [first, last] {
        let name = format!("Job {job}\n");
        page.get_all_by_label_contains(&name).next().unwrap().click();
        assert_eq!(sent(&mut page), [Intent::Select(Some(Thing::Job(job)))]);
    }
}

#[test]
fn thousands_of_lanes_and_rows_are_drawn_as_quickly_as_a_few() {
    let (world, _) = World::from_scenario(&Scenario::yard(5), None).unwrap();
    let mut jobs = world.jobs().to_vec();
    jobs.truncate(600);
    for (place, job) in jobs.iter_mut().enumerate() {
        job.spec =
            Arc::new(JobSpec { submit: SimTime::from_micros(place as u64 * 1_000), ..(*job.spec).clone() });
    }
    let mut world = World::new(&Scenario::yard(5), world.fleet().clone(), jobs).unwrap();
    world.run_until(SimTime::from_secs(60), u64::MAX);
    assert!(world.pending_queue().len() > 400);
    for tab in [Tab::Gantt, Tab::Queue] {
        let page = open(world.clone(), tab);
        let shapes = page.output().shapes.len();
        assert!(shapes < 3_000, "{tab:?} draws {shapes} shapes");
    }
}

#[test]
fn a_column_header_sorts_by_its_column() {
    let mut page = open(yard(1_800), Tab::Queue);
    page.get_by_label("GPUs").click();
    assert_eq!(sent(&mut page), [Intent::SortQueue(Column::Size)]);
}

#[test]
fn the_timeline_is_played_from_the_keyboard() {
    let mut page = open(yard(600), Tab::Charts);
    page.get_by_role_and_label(Role::Slider, "Timeline").focus();
    page.run_steps(2);
    page.key_press(egui::Key::ArrowLeft);
    let wished = sent(&mut page);
    let [Intent::Seek { secs }] = wished.as_slice() else { unreachable!("{wished:?}") };
    assert!((secs - 594.0).abs() < 0.5, "{secs}");
    page.key_press(egui::Key::End);
    assert_eq!(sent(&mut page), [Intent::GoLive]);
}

#[test]
fn a_phone_has_the_tools_of_a_tab_above_it() {
    for (tab, label, intent) in [
        (Tab::Gantt, "By node", Intent::GanttBy(LaneOf::Node)),
        (Tab::Terminal, "sinfo", Intent::Enter("sinfo".into())),
        (Tab::Events, "Elections", Intent::FilterEvents(switchyard_actions::events::EventFilter::Raft)),
    ] {
        let open = Open { tab: Some(tab), lanes: LaneOf::Job, ..Open::default() };
        let mut page = page(yard(600), SIZES[2], open);
        page.get_by_label(label).click();
        assert_eq!(sent(&mut page), [intent], "{tab:?}");
    }
}

#[test]
fn the_queue_is_counted_by_account_and_a_row_shows_its_jobs() {
    let mut page = open(yard(1_800), Tab::Queue);
    page.get_by_label("Filter jobs").click();
    page.run_steps(3);
    page.get_by_label("By reason").click();
    assert_eq!(sent(&mut page), [Intent::FilterQueue(QueueFilter::ByReason)]);
    let world = yard(1_800);
    let accounts = Accounts::of(world.jobs());
    let counted = QueueView::of(&world, &accounts, Sort::default(), QueueFilter::ByAccount, None);
    let most = counted.groups().first().unwrap();
    for size in SIZES {
        let open = Open { tab: Some(Tab::Queue), part: QueueFilter::ByAccount, ..Open::default() };
        let mut page = crate::harness::page(world.clone(), size, open);
        page.get_by_label(&most.name).click();
        assert_eq!(sent(&mut page), [Intent::FilterQueue(most.filter)], "{size:?}");
    }
}
