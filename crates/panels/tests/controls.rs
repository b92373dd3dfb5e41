//! Controls stay in sight and keep their shape: focus, scrolling, resizing, a long card, the end of a run.
#![allow(clippy::unwrap_used)]

mod harness;

use egui::{Id, Rect, Shape, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use harness::{Open, SIZES, Shown, page, pass, yard};
use switchyard_model::{NodeId, ReplicaId};
use switchyard_panels::{TabView, UiColours};
use switchyard_sim::{Command, Endpoint, Scenario, WorkloadSource, World};
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::terminal::TerminalView;

fn with_tab(tab: Tab) -> Open {
    Open { tab: Some(tab), ..Open::default() }
}

fn area(page: &Harness<'_, Shown>, name: &str) -> Rect {
    page.ctx.memory(|memory| memory.area_rect(Id::new(name))).unwrap()
}

fn texts(page: &Harness<'_, Shown>) -> Vec<(String, egui::Pos2)> {
    let text = |shape: &Shape| match shape {
        Shape::Text(text) => Some((text.galley.text().to_owned(), text.pos)),
        _ => None,
    };
    page.output().shapes.iter().filter_map(|clipped| text(&clipped.shape)).collect()
}

#[test]
fn the_focus_ring_has_a_contrast_of_three_to_one() {
    let luminance = |colour| {
        let linear = egui::Rgba::from(colour);
        0.2126 * linear.r() + 0.7152 * linear.g() + 0.0722 * linear.b() + 0.05
    };
    for light in [false, true] {
        let mut page = page(yard(60), SIZES[0], Open { light, ..Open::default() });
        page.get_by_label("Gantt").focus();
        page.run_steps(2);
        let tab = page.get_by_label("Gantt").rect();
        let ring = page.output().shapes.iter().find_map(|clipped| match &clipped.shape {
            Shape::Rect(ring) if ring.stroke.width >= 2.0 && ring.rect.contains(tab.center()) => {
                Some(ring.stroke.color)
            }
            _ => None,
        });
        let ratio = luminance(ring.unwrap()) / luminance(UiColours::of_context(&page.ctx).panel);
        assert!(ratio.max(1.0 / ratio) >= 3.0, "{ratio}");
    }
}

#[test]
fn a_tab_does_not_inherit_the_scroll_position_of_another() {
    let fresh = page(yard(60), SIZES[0], with_tab(Tab::Invariants));
    let mut page = long_terminal();
    page.state_mut().view.tab = fresh.state().view.tab.clone();
    page.run_steps(4);
    assert_eq!(texts(&page), texts(&fresh));
}

fn long_terminal() -> Harness<'static, Shown> {
    let mut page = page(yard(60), SIZES[0], with_tab(Tab::Terminal));
    let terminal = TerminalView { transcript: "line\n".repeat(40), ..TerminalView::default() };
    page.state_mut().view.tab = Some(TabView::Terminal(terminal));
    page.run_steps(4);
    page
}

#[test]
fn page_up_scrolls_the_terminal_and_tab_leaves_its_empty_line() {
    let mut page = long_terminal();
    let before = texts(&page);
    page.key_press(egui::Key::PageUp);
    page.run_steps(6);
    assert!(texts(&page) != before);
    page.get_by_label("Command line").focus();
    page.run_steps(3);
    page.key_press(egui::Key::Tab);
    page.run_steps(3);
    assert!(!page.ctx.text_edit_focused());
}

#[test]
fn what_tab_reaches_is_in_sight() {
    let world = yard(1_800);
    for tab in [Tab::Invariants, Tab::Queue, Tab::Events] {
        let mut page = page(world.clone(), SIZES[0], with_tab(tab));
        for presses in 1..45 {
            page.key_press(egui::Key::Tab);
            page.run_steps(6);
            let focused = page.ctx.memory(egui::Memory::focused).and_then(|id| page.ctx.read_response(id));
            assert!(focused.is_none_or(|control| control.interact_rect.is_positive()), "{tab:?}, {presses}");
        }
    }
}

#[test]
fn a_resized_page_is_laid_out_as_a_fresh_one() {
    let mut resized = page(yard(60), SIZES[0], Open::default());
    for size in [SIZES[2], SIZES[1], SIZES[0]] {
        resized.set_size(vec2(size.0, size.1));
        resized.run_steps(4);
        let fresh = page(yard(60), size, Open::default());
        for name in ["colouring", if size == SIZES[0] { "card" } else { "strip" }] {
            assert_eq!(area(&resized, name), area(&fresh, name), "{name} at {size:?}");
        }
    }
}

#[test]
fn the_value_axis_has_a_unit() {
    // A phone has one chart in sight.
    for (size, unit) in [(SIZES[0], " min "), (SIZES[2], " % ")] {
        let page = page(yard(1_800), size, with_tab(Tab::Charts));
        assert!(texts(&page).iter().any(|(text, _)| text.ends_with(unit)), "{size:?}");
    }
}

#[test]
fn heal_is_in_sight_after_a_cut_with_a_long_description() {
    let mut world = yard(600);
    (26..32).for_each(|id| world.apply(Command::CrashNode(NodeId(id))).unwrap());
    let nodes = (0..14).chain([17, 23]).map(|id| Endpoint::Node(NodeId(id)));
    let side = nodes.chain([0, 1].map(|id| Endpoint::Replica(ReplicaId(id)))).chain([Endpoint::Login]);
    world.apply(Command::Partition(side.collect())).unwrap();
    pass(&mut world, 10);
    let page = page(world, SIZES[0], with_tab(Tab::Charts));
    let card = area(&page, "card");
    assert!(
        card.width() < 270.0 && card.shrink(10.0).contains_rect(page.get_by_label("Heal H").rect()),
        "{card}"
    );
}

#[test]
fn the_end_offers_the_next_run_at_every_size() {
    let workload = WorkloadSource::Generate { name: "yard".into(), jobs: 3, seed: 5 };
    let (mut world, _) = World::from_scenario(&Scenario { workload, ..Scenario::yard(5) }, None).unwrap();
    while !world.is_done() {
        pass(&mut world, 600);
    }
    for size in SIZES {
        let mut page = page(world.clone(), size, with_tab(Tab::Charts));
        assert!(page.query_by_label_contains("Kill the leader").is_none());
        page.get_by_label("The same jobs without backfill").click();
        page.run_steps(2);
        assert_eq!(page.state().sent, [Intent::RunAgain { seed: 5, backfill: false }], "{size:?}");
    }
}
