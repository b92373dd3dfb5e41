//! Draws screens at every size and looks for defects in what was painted, and in the places of the HTML cells.
//!
//! `tests/browser/cells.test.mjs` checks that the text of each cell stays within it.

use std::collections::{BTreeMap, BTreeSet};

use egui::accesskit::Role;
use egui::epaint::TextShape;
use egui::{Id, LayerId, Order, Pos2, Rect, Shape, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_panels::Theme;
use switchyard_panels::html::Element;
use switchyard_view::embed::Controls;

use crate::harness::{Screen, Shown, attribute, show};

pub(crate) const SIZES: [(f32, f32); 8] = [
    (320.0, 568.0),
    (360.0, 640.0),
    (390.0, 844.0),
    (640.0, 360.0),
    (800.0, 450.0),
    (1_024.0, 768.0),
    (1_280.0, 720.0),
    (3_840.0, 2_160.0),
];
const SMALLEST_TEXT: f32 = 12.0;
/// WCAG's minimum target size.
const SMALLEST_TARGET: f32 = 24.0;
/// The bounds of a glyph include its antialiased edge.
const TOLERANCE: f32 = 1.0;

type Page = Harness<'static, Shown>;

/// Fails with every defect that the named screens have, and where each one appears.
pub(crate) fn assert_laid_out(mut screens: Vec<(String, Screen)>) {
    let mut found: BTreeMap<String, (BTreeSet<String>, BTreeSet<String>)> = BTreeMap::new();
    let (name, last) = screens.pop().unwrap();
    // One page for all screens, because setting up its fonts takes longer than drawing it.
    let (mut page, mut shown) = (show(last, SIZES[0], Theme::Dark), name);
    for size in SIZES {
        page.set_size(size.into());
        for controls in [Controls::Full, Controls::Minimal] {
            for next in 0..=screens.len() {
                page.state_mut().screen.view.options.controls = controls;
                // A worksheet or a table measures itself in one frame and takes its room in the next.
                page.run_steps(3);
                for defect in defects(&page) {
                    let (sizes, names) = found.entry(defect).or_default();
                    sizes.insert(format!("{}x{} {controls:?}", size.0, size.1));
                    names.insert(shown.clone());
                }
                if let Some((name, screen)) = screens.get_mut(next) {
                    std::mem::swap(&mut page.state_mut().screen, screen);
                    std::mem::swap(&mut shown, name);
                }
            }
        }
    }
    let lines: Vec<_> =
        found.iter().map(|(defect, (sizes, names))| format!("{defect} at {sizes:?} in {names:?}")).collect();
    assert!(lines.is_empty(), "{} defects:\n{}", lines.len(), lines.join("\n"));
}

/// Painted text, with the bounds of those of its lines that are in sight.
struct Text<'a> {
    shape: &'a TextShape,
    lines: Vec<Rect>,
    clip: Rect,
}

fn collect<'a>(shape: &'a Shape, clip: Rect, texts: &mut Vec<Text<'a>>) {
    match shape {
        Shape::Vec(shapes) => shapes.iter().for_each(|shape| collect(shape, clip, texts)),
        Shape::Text(shape) => {
            let rows = shape.galley.rows.iter();
            let lines =
                rows.map(|row| row.visuals.mesh_bounds.translate(shape.pos.to_vec2() + row.pos.to_vec2()));
            // Lines that are scrolled out of sight are fine, but those pushed out to the side are not.
            let lines: Vec<_> = lines
                .filter(|line| line.is_positive() && line.y_range().intersects(clip.y_range()))
                .collect();
            if !lines.is_empty() {
                texts.push(Text { shape, lines, clip });
            }
        }
        _ => {}
    }
}

fn defects(page: &Page) -> Vec<String> {
    let caption = page.state().drawn.as_ref().unwrap().caption.unwrap();
    [pointer_defects(page), text_defects(page, caption), cell_defects(page)].concat()
}

fn painted_texts<'a, State>(page: &'a Harness<'_, State>) -> Vec<Text<'a>> {
    let (mut texts, window) = (Vec::new(), page.ctx.content_rect());
    for clipped in &page.output().shapes {
        collect(&clipped.shape, clipped.clip_rect.intersect(window), &mut texts);
    }
    texts
}

/// No cell is cut off or overlaps text, and no button is too small to hit.
fn cell_defects(page: &Page) -> Vec<String> {
    let overlaps = |a: Rect, b: Rect| a.intersect(b).size().min_elem() > TOLERANCE;
    // A chart's buttons lie over its labels.
    let cells = Vec::from_iter(page.state().cells().filter(|(.., cell)| cell.tag != "button.chart-button"));
    let name = |cell: &Element| {
        let key = attribute(cell, "data-key").or(attribute(cell, "aria-label"));
        format!(
            "{} {:?}",
            cell.tag,
            key.or(cell.children.last().map(|child| &*child.text)).unwrap_or(&cell.text)
        )
    };
    let (texts, mut defects) = (painted_texts(page), Vec::new());
    for (index, &(block, rect, cell)) in cells.iter().enumerate() {
        if !block.rect.intersect(page.ctx.content_rect()).expand(TOLERANCE).contains_rect(rect) {
            defects.push(format!("cut off: {}", name(cell)));
        }
        if cell.tag == "button" && rect.size().min_elem() < SMALLEST_TARGET {
            defects.push(format!("too small: {}", name(cell)));
        }
        for (.., other) in cells[..index].iter().filter(|(_, other, _)| overlaps(rect, *other)) {
            defects.push(format!("overlap: {} on {}", name(cell), name(other)));
        }
        for text in texts
            .iter()
            .filter(|text| text.lines.iter().any(|line| overlaps(rect, line.intersect(text.clip))))
        {
            defects.push(format!("overlap: {} on {:?}", name(cell), text.shape.galley.text()));
        }
    }
    defects
}

/// Text within `caption` must be whole.
pub(crate) fn text_defects<State>(page: &Harness<'_, State>, caption: Rect) -> Vec<String> {
    let (texts, mut defects) = (painted_texts(page), Vec::new());
    for (place, text) in texts.iter().enumerate() {
        let (galley, clip) = (&text.shape.galley, text.clip.expand(TOLERANCE));
        let (words, middle) = (galley.text(), text.lines[0].center());
        let is_caption = caption.contains(middle);
        let is_cut = |line: &Rect| {
            line.left() < clip.left()
                || line.right() > clip.right()
                || is_caption && !clip.contains_rect(*line)
        };
        if text.lines.iter().any(is_cut) {
            defects.push(format!("cut off: {words:?}"));
        }
        if galley.elided && is_caption {
            defects.push(format!("elided in the caption: {words:?}"));
        } else if galley.elided && is_on_button(page, middle) {
            defects.push(format!("elided on a button: {words:?}"));
        }
        if galley.job.sections.iter().any(|section| section.format.font_id.size < SMALLEST_TEXT) {
            defects.push(format!("too small: {words:?}"));
        }
        for other in texts[..place].iter().filter(|other| overlap(text, other)) {
            defects.push(format!("overlap: {words:?} on {:?}", other.shape.galley.text()));
        }
    }
    defects
}

fn is_on_button<State>(page: &Harness<'_, State>, at: Pos2) -> bool {
    [Role::Button, Role::CheckBox]
        .into_iter()
        .any(|role| page.query_all_by_role(role).any(|button| button.rect().contains(at)))
}

fn overlap(one: &Text<'_>, other: &Text<'_>) -> bool {
    let both = one.clip.intersect(other.clip);
    one.lines.iter().any(|line| {
        other.lines.iter().any(|its| line.intersect(*its).intersect(both).size().min_elem() > TOLERANCE)
    })
}

/// The app gives the pointer to the scene wherever no layer but the background is under it.
fn pointer_defects(page: &Page) -> Vec<String> {
    let (ctx, Shown { screen, drawn, .. }) = (&page.ctx, page.state());
    let is_owned = |at: Pos2| ctx.layer_id_at(at).is_some_and(|layer| layer.order != Order::Background);
    let area = |name: &str| {
        let layer = LayerId::new(Order::Middle, Id::new(name));
        ctx.memory(|memory| memory.area_rect(layer.id).filter(|_| memory.areas().visible_last_frame(&layer)))
    };
    let mut defects = Vec::new();
    let is_full = screen.view.options.controls == Controls::Full;
    let required = [
        ("caption", true),
        ("actions", true),
        ("navigation", is_full),
        // In an embed, a long worksheet takes the room of Details.
        ("details", screen.view.tab.is_some() && (is_full || area("worksheet").is_none())),
        (
            "metrics",
            screen.view.tab.is_none()
                && area("worksheet").is_none()
                && screen.view.diagram.is_none()
                && screen.view.scene.lead.is_none()
                && !screen.view.lab.as_ref().is_some_and(|lab| lab.is_focused),
        ),
        ("worksheet", false),
        ("strip", screen.view.scene.strip.is_some()),
        ("diagram", screen.view.diagram.is_some()),
    ];
    for (name, is_required) in required {
        let problem = match area(name) {
            None if is_required => "is missing",
            Some(rect) if !ctx.content_rect().contains_rect(rect) => "leaves the window",
            Some(rect) if !points(rect.shrink(3.0)).all(is_owned) => "doesn't own the pointer",
            _ => continue,
        };
        defects.push(format!("the panel {name:?} {problem}"));
    }
    // The timeline straddles the edge of the action bar, and the scene's tools reach into its corners.
    let scene = drawn.as_ref().unwrap().free.shrink2(vec2(3.0, 16.0));
    let is_on_add_job = |at| area("add job").is_some_and(|button| button.contains(at));
    // On a small page, the table of Jobs by hand and its chart take the place of the rack.
    let wide_table = area("jobs").filter(|table| table.left() < 1.0);
    let is_replaced = ["diagram", "worksheet", "details"]
        .into_iter()
        .filter_map(area)
        .chain(wide_table.zip(area("strip")).map(|(table, chart)| table.union(chart)))
        .any(|panel| panel.contains_rect(scene));
    if !is_replaced && (!scene.is_positive() || points(scene).any(|at| is_owned(at) && !is_on_add_job(at))) {
        defects.push("the scene doesn't get the pointer".to_owned());
    }
    defects
}

fn points(rect: Rect) -> impl Iterator<Item = Pos2> {
    (0..=8u8).flat_map(move |x| {
        (0..=4u8).map(move |y| rect.lerp_inside(vec2(f32::from(x) / 8.0, f32::from(y) / 4.0)))
    })
}
