//! Controls stay in sight and keep their shape: focus, scrolling, resizing, a long caption, the end of a run.

use egui::{Shape, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_actions::timeline::StopCondition;
use switchyard_controls::intent::{Cut, Intent, LabIntent, Tab};
use switchyard_panels::UiColors;
use switchyard_panels::html::receive_value;
use switchyard_view::scenes::SceneControl;

use crate::harness::{Open, SIZES, Shown, attribute, finished, page, set, yard};

fn with_tab(tab: Tab) -> Open {
    Open { tab: Some(tab), ..Open::default() }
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
    let luminance = |color| {
        let linear = egui::Rgba::from(color);
        0.2126 * linear.r() + 0.7152 * linear.g() + 0.0722 * linear.b() + 0.05
    };
    for light in [false, true] {
        let mut page = page(yard(60), SIZES[0], Open { light, ..with_tab(Tab::Queue) });
        page.get_by_label("Schedule").focus();
        page.run_steps(2);
        let tab = page.get_by_label("Schedule").rect();
        let ring = page.output().shapes.iter().find_map(|clipped| match &clipped.shape {
            Shape::Rect(ring) if ring.stroke.width >= 2.0 && ring.rect.contains(tab.center()) => {
                Some(ring.stroke.color)
            }
            _ => None,
        });
        let ratio = luminance(ring.unwrap()) / luminance(UiColors::of_context(&page.ctx).panel);
        assert!(ratio.max(1.0 / ratio) >= 3.0, "{ratio}");
    }
}

#[test]
fn a_tab_does_not_inherit_the_scroll_position_of_another() {
    let fresh = page(yard(60), SIZES[0], with_tab(Tab::Invariants));
    let mut page = page(yard(60), SIZES[0], with_tab(Tab::Queue));
    let top = texts(&page);
    page.key_press(egui::Key::PageDown);
    page.run_steps(6);
    assert!(texts(&page) != top);
    page.state_mut().screen.view.tab = fresh.state().screen.view.tab.clone();
    page.run_steps(4);
    assert_eq!(texts(&page), texts(&fresh));
}

#[test]
fn tab_leaves_an_empty_command_line() {
    let mut page = page(yard(60), SIZES[0], with_tab(Tab::Terminal));
    page.get_by_label("Command line").focus();
    page.run_steps(3);
    page.key_press(egui::Key::Tab);
    page.run_steps(3);
    assert!(!page.ctx.text_edit_focused());
}

#[test]
fn tabbing_scrolls_the_focused_control_into_view() {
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
        assert_eq!(texts(&resized), texts(&fresh), "{size:?}");
    }
}

#[test]
fn the_value_axis_has_a_unit() {
    for size in [SIZES[0], SIZES[2]] {
        let page = page(yard(1_800), size, with_tab(Tab::Charts));
        assert!(texts(&page).iter().any(|(text, _)| text == "0 min"), "{size:?}");
    }
}

#[test]
fn a_slider_shows_its_value_during_a_drag_and_takes_effect_once_it_is_released() {
    let mut page = page(yard(60), SIZES[0], Open::default());
    set(&page, "Load", Some("0"));
    page.run_steps(3);
    let slider = page.state().screen.view.scene.controls.iter().find_map(|control| match control {
        SceneControl::Slider(choice) => Some(choice.clone()),
        _ => None,
    });
    let (label, intent) = slider.unwrap().options.remove(0);
    assert!(page.state().element(&label).is_some());
    assert_eq!(page.state().sent, []);

    let release = attribute(page.state().element("Load").unwrap(), "data-releases").unwrap().to_owned();
    receive_value(&page.ctx, release, "0".into());
    page.run_steps(2);
    assert_eq!(page.state().sent, [intent]);
    // This page never applies an intent, so the slider returns to the value that is in force.
    assert!(page.state().element(&label).is_none());
}

#[test]
fn the_main_controls_are_there_at_every_width() {
    let world = yard(60);
    for width in [320.0, 390.0, 699.0, 700.0, 880.0, 1_100.0, 1_260.0] {
        let mut page = page(world.clone(), (width, 720.0), Open::default());
        let controls = [
            (["Kill a node", "Kill node"].as_slice(), Intent::KillNode),
            (&["Kill the leader", "Kill leader"], Intent::KillLeader),
            (&["Partition the network", "Partition"], Intent::CutOff(Cut::Leader)),
            (&["Backfill"], Intent::ToggleBackfill),
            (&["Play"], Intent::PlayPause),
        ];
        if width < 600.0 {
            set(&page, "Menu", None);
            page.run_steps(2);
        }
        assert_eq!(page.state().intents_of("Learn"), [Intent::Lab(LabIntent::ShowList)]);
        assert_eq!(page.state().intents_of("Details"), [Intent::ToggleDock]);
        for (names, intent) in controls {
            // A button that is shortened to fit is named by what it shows.
            let name = names.iter().find(|name| page.state().element(name).is_some()).unwrap();
            assert_eq!(page.state().intents_of(name), [intent], "{name} at {width}");
        }
        // What the bar has no room for is in the clock's menu.
        set(&page, "Clock", None);
        page.run_steps(2);
        assert_eq!(page.state().intents_of("Restart"), [Intent::SameStartAgain], "{width}");
        assert_eq!(page.state().intents_of("Step"), [Intent::RunTo(StopCondition::Event)], "{width}");
    }
}

#[test]
fn the_end_offers_the_next_run_at_every_size() {
    let world = finished();
    for size in SIZES {
        let page = page(world.clone(), size, with_tab(Tab::Charts));
        let again = Intent::RunAgain { seed: 5, backfill: false };
        let offer = page.state().screen.caption.offers.iter().find(|offer| offer.intent == again).unwrap();
        assert_eq!(page.state().intents_of(&offer.label), [again], "{size:?}");
    }
}
