//! On pages of every size no words are cut off or lie on each other, and each panel owns the pointer over it.
#![allow(clippy::unwrap_used)]

mod harness;

use egui::epaint::ClippedShape;
use egui::{Order, Pos2, Rect, Shape};
use harness::{Open, SIZES, page, pass, until_entries, yard};
use switchyard_model::RackId;
use switchyard_sim::{Command, Sabotage, World};
use switchyard_view::intent::Tab;
use switchyard_view::panel_layout::{Contents, MIDDLE, Width, places};
use switchyard_view::scene_state::Thing;

/// Words with the place where they were painted and what can be seen there.
fn words(shapes: &[ClippedShape]) -> Vec<(String, Rect, Rect)> {
    fn add(shape: &Shape, clip: Rect, out: &mut Vec<(String, Rect, Rect)>) {
        match shape {
            Shape::Vec(shapes) => shapes.iter().for_each(|shape| add(shape, clip, out)),
            Shape::Text(text) => out.push((text.galley.text().to_owned(), text.visual_bounding_rect(), clip)),
            _ => {}
        }
    }
    let mut out = Vec::new();
    shapes.iter().for_each(|shape| add(&shape.shape, shape.clip_rect, &mut out));
    out.retain(|(words, at, clip)| !words.trim().is_empty() && at.intersects(*clip));
    out
}

/// Each tab, with things selected, rules broken and a message read.
fn pages(yard: &World, size: (f32, f32)) -> Vec<(Tab, World, Open)> {
    let tabs: &[Tab] = if size.0 < MIDDLE { &Tab::NARROW } else { &Tab::WIDE };
    let page = |tab: &Tab| {
        let mut world = yard.clone();
        if *tab == Tab::Invariants {
            world.apply(Command::BreakRule(Sabotage::AcknowledgeAfterFsync)).unwrap();
            pass(&mut world, 5);
        }
        let message = (*tab == Tab::Raft).then(|| until_entries(&mut world));
        // On a page of middle width the inspector lies over the dock.
        let beside = Width::of(size.0) != Width::Middle;
        let selected = (beside && *tab != Tab::Charts).then_some(Thing::Rack(RackId(0)));
        (*tab, world, Open { tab: Some(*tab), selected, message, ..Open::default() })
    };
    tabs.iter().map(page).collect()
}

#[test]
fn words_are_whole_and_lie_beside_each_other() {
    let (yard, mut wrong) = (yard(1_800), Vec::new());
    for size in SIZES {
        for (tab, world, open) in pages(&yard, size) {
            let page = page(world, size, open);
            let places = places(
                switchyard_view::panel_layout::Rect { left: 0.0, top: 0.0, right: size.0, bottom: size.1 },
                Contents { tab: open.tab, inspecting: open.selected.is_some(), ..Contents::default() },
            );
            let words = words(&page.output().shapes);
            assert!(words.len() > 10, "{tab:?} at {size:?}");
            // Tabs that have no room are scrolled to.
            let scrolls = |at: Rect| size.0 < MIDDLE && at.bottom() < places.dock.top + places.tabs + 1.0;
            for (said, at, clip) in &words {
                let cut = at.left() < clip.left() - 1.0 || at.right() > clip.right() + 1.0;
                if cut && !scrolls(*at) {
                    wrong.push(format!("{size:?} {tab:?}: \"{said}\" is cut: {at:?} in {clip:?}"));
                }
            }
            let bars =
                [(places.top.top, places.top.bottom), (places.dock.top, places.dock.top + places.tabs)];
            for (top, bottom) in bars {
                let bar: Vec<_> =
                    words.iter().filter(|(_, at, _)| at.top() >= top && at.bottom() <= bottom).collect();
                for (place, (one, at, clip)) in bar.iter().enumerate() {
                    for (other, there, its) in &bar[place + 1..] {
                        if at.intersect(*clip).shrink(1.0).intersects(there.intersect(*its).shrink(1.0)) {
                            wrong.push(format!("{size:?} {tab:?}: \"{one}\" lies on \"{other}\""));
                        }
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn panels_own_the_pointer_and_the_scene_has_the_rest() {
    let yard = yard(1_800);
    for size in SIZES {
        for (tab, world, open) in pages(&yard, size) {
            let page = page(world, size, open);
            let owned =
                |at: Pos2| page.ctx.layer_id_at(at).is_some_and(|layer| layer.order != Order::Background);
            let points = |rect: Rect| {
                let inner = rect.shrink(3.0);
                (0..=8)
                    .flat_map(move |x| (0..=4).map(move |y| (x as f32 / 8.0, y as f32 / 4.0)))
                    .map(move |(x, y)| inner.min + egui::vec2(x * inner.width(), y * inner.height()))
            };
            let mut seen = 0;
            for name in ["top", "dock", "tape", "card", "strip", "inspector"] {
                let rect = page.ctx.memory(|memory| memory.area_rect(egui::Id::new(name)));
                let Some(rect) = rect else { continue };
                seen += 1;
                assert!(page.ctx.content_rect().contains_rect(rect), "{name} of {size:?} {tab:?}: {rect:?}");
                assert!(points(rect).all(owned), "{name} of {size:?} {tab:?}");
            }
            // On a low page the Compare and Now tabs take the room of the strip.
            assert!(seen >= 4 - u32::from(matches!(tab, Tab::Compare | Tab::Now)), "{size:?} {tab:?}");
            let chip = page.ctx.memory(|memory| memory.area_rect(egui::Id::new("colouring"))).unwrap();
            assert!(
                !points(page.state().free).filter(|at| !chip.contains(*at)).any(owned),
                "{size:?} {tab:?}"
            );
        }
    }
}
