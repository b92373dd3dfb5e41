//! What can be pressed in the views of Details sends the intent that it stands for.

use std::assert_matches;

use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_actions::accounts::Accounts;
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_sim::{Command, Order, Sabotage, World};
use switchyard_view::queue_table::{QueueView, Sort};

use crate::harness::{Open, SIZES, Shown, page, pass, until_entries, yard};

fn open(world: World, tab: Tab, message: Option<u64>) -> Harness<'static, Shown> {
    page(world, SIZES[0], Open { tab: Some(tab), message, ..Open::default() })
}

/// Clicks the widget with this label and returns the resulting intents.
fn press(page: &mut Harness<'static, Shown>, label: &str) -> Vec<Intent> {
    page.get_by_label(label).scroll_to_me();
    page.run_steps(3);
    page.get_by_label(label).click();
    page.run_steps(3);
    std::mem::take(&mut page.state_mut().sent)
}

#[test]
fn rules_can_be_broken_and_restored_and_a_violation_links_to_its_time() {
    let rule = Sabotage::DurableAcks;
    let mut world = yard(60);
    let first = Sabotage::JointChanges;
    assert_eq!(
        press(&mut open(world.clone(), Tab::Invariants, None), first.word()),
        [Intent::BreakRule(first)]
    );
    world.apply(Command::BreakRule(rule)).unwrap();
    while world.violations().is_empty() {
        pass(&mut world, 10);
    }
    let breach = world.violations().first().unwrap().at;
    let mut page = open(world, Tab::Invariants, None);
    assert_eq!(press(&mut page, rule.word()), [Intent::MendRule(rule)]);
    let label = format!("Violated at {}", switchyard_actions::words::clock_millis(breach));
    assert_eq!(press(&mut page, &label), [Intent::Pause, Intent::Seek { secs: breach.as_secs_f64() }]);
}

#[test]
fn a_message_is_read_at_the_moment_that_is_shown() {
    let mut world = yard(60);
    let number = until_entries(&mut world);
    let now = world.now().as_secs_f64();
    let view = switchyard_view::raft::LogTable::of(&world, None, None);
    let row = view.messages.iter().find(|row| row.number == number).unwrap();
    let label = format!("{} to {}, {}", row.ends.0, row.ends.1, row.brief);
    let mut page = open(world.clone(), Tab::Raft, None);
    let newest = view.entries[0].id;
    assert_eq!(press(&mut page, &format!("Entry {}", newest.index)), [Intent::SelectEntry(Some(newest))]);
    let menu = format!("{} messages in flight", view.messages.len());
    assert_eq!(press(&mut page, &menu), [Intent::Pause, Intent::Seek { secs: now }]);
    assert_eq!(press(&mut page, &label), [Intent::ReadMessage(Some(number))]);
    let mut page = open(world, Tab::Raft, Some(number));
    page.get_by_label("AppendEntries");
    assert_eq!(press(&mut page, "Done"), [Intent::ReadMessage(None)]);
}

#[test]
fn the_queue_says_why_and_a_click_selects_the_job() {
    let world = yard(1_800);
    let queue = QueueView::of(&world, &Accounts::of(world.jobs()), Sort::default(), QueueFilter::All, None);
    let first = queue.row(0).unwrap();
    let mut page = open(world, Tab::Queue, None);
    assert!(
        page.query_all_by(|node| node.value().is_some_and(|row| row.ends_with(&first.waiter.reason())))
            .count()
            > 0
    );
    let wished = press(&mut page, &format!("Job {}", first.spec.id));
    assert_eq!(wished, [Intent::Select(Some(Thing::Job(first.spec.id)))]);
}

#[test]
fn a_job_selected_in_the_scene_scrolls_into_view_with_its_actions() {
    let world = yard(1_800);
    let running = world.attempts().since(world.now()).pop().unwrap();
    let job = world.attempts().get(running).unwrap().job;
    let open = Open { tab: Some(Tab::Selected), selected: Some(Thing::Job(job)), ..Open::default() };
    let mut page = page(world, SIZES[0], open);
    assert_eq!(press(&mut page, "Cancel job"), [Intent::Do(Command::Order(Order::Cancel(job)))]);
    assert!(page.query_by_label("Request").is_none());
    press(&mut page, "All fields");
    page.get_by_label("Request");
    assert_eq!(press(&mut page, &format!("Job {job}")), [Intent::OpenTab(Tab::Queue), Intent::Select(None)]);
}

#[test]
fn a_click_anywhere_in_the_terminal_lets_one_type() {
    let mut page = open(yard(60), Tab::Terminal, None);
    let mut type_there = |at: egui::Pos2| {
        let button = egui::PointerButton::Primary;
        page.event(egui::Event::PointerMoved(at));
        for pressed in [true, false] {
            page.event(egui::Event::PointerButton {
                pos: at,
                button,
                pressed,
                modifiers: egui::Modifiers::NONE,
            });
            page.run_steps(1);
        }
        page.run_steps(2);
        page.event(egui::Event::Text("squeue".into()));
        page.run_steps(1);
        page.key_press(egui::Key::Enter);
        page.run_steps(2);
        std::mem::take(&mut page.state_mut().sent)
    };
    assert_eq!(type_there(egui::pos2(1_000.0, 500.0)), [Intent::Enter("squeue".into())]);
    assert_eq!(type_there(egui::pos2(300.0, 300.0)), [], "that is the scene");
}

#[test]
fn a_chart_shows_the_values_under_the_pointer_and_a_click_goes_to_that_time() {
    let mut page = open(yard(600), Tab::Charts, None);
    // The middle of the chart below this sentence.
    let pos = page.get_by_label_contains("On average, a job was pending").rect().left_center()
        + egui::vec2(255.0, 120.0);
    page.hover_at(pos);
    page.run_steps(6);
    let mut placed = page.state().blocks.iter().flat_map(|block| &block.content.children);
    let tooltip = placed.find(|element| element.tag == "div.tooltip").unwrap();
    assert!(tooltip.children[0].text.contains("\nmean wait: "));
    page.drag_at(pos);
    page.drop_at(pos);
    page.run_steps(3);
    let sent = &page.state().sent;
    assert_matches!(sent[..], [Intent::Seek { secs: 250.0..330.0 }], "{sent:?}");
}
