//! Draws screens at every size and looks for defects in what was painted, and in the places of the labels on it.
//!
//! `tests/browser/text-fits.test.mjs` checks what the browser lays out.

use std::collections::{BTreeMap, BTreeSet};

use egui::accesskit::Role;
use egui::epaint::TextShape;
use egui::{Pos2, Rect, Shape};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_panels::Theme;
use switchyard_panels::html::Element;
use switchyard_view::embed::Controls;

use crate::harness::{Screen, Shown, attribute, show};

pub(crate) const SIZES: [(f32, f32); 10] = [
    (320.0, 568.0),
    (360.0, 640.0),
    (390.0, 664.0),
    (390.0, 844.0),
    (640.0, 360.0),
    (800.0, 450.0),
    (844.0, 390.0),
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
                // A part gets its room after one frame, and a table measures itself in the next.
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
    [text_defects(page), label_defects(page)].concat()
}

fn painted_texts<'a, State>(page: &'a Harness<'_, State>) -> Vec<Text<'a>> {
    let (mut texts, window) = (Vec::new(), page.ctx.content_rect());
    for clipped in &page.output().shapes {
        collect(&clipped.shape, clipped.clip_rect.intersect(window), &mut texts);
    }
    texts
}

/// No label leaves the page or overlaps text, and no button is too small to hit.
fn label_defects(page: &Page) -> Vec<String> {
    let overlaps = |a: Rect, b: Rect| a.intersect(b).size().min_elem() > TOLERANCE;
    // A chart's buttons lie over its labels.
    let labels = Vec::from_iter(
        page.state().labels().into_iter().filter(|(.., label)| label.tag != "button.chart-button"),
    );
    let name = |label: &Element| {
        let key = attribute(label, "data-key").or(attribute(label, "aria-label"));
        format!(
            "{} {:?}",
            label.tag,
            key.or(label.children.last().map(|child| &*child.text)).unwrap_or(&label.text)
        )
    };
    let (texts, mut defects) = (painted_texts(page), Vec::new());
    for (index, &(rect, label)) in labels.iter().enumerate() {
        if !page.ctx.content_rect().expand(TOLERANCE).contains_rect(rect) {
            defects.push(format!("cut off: {}", name(label)));
        }
        if label.tag == "button" && rect.size().min_elem() < SMALLEST_TARGET {
            defects.push(format!("too small: {}", name(label)));
        }
        for (.., other) in labels[..index].iter().filter(|(other, _)| overlaps(rect, *other)) {
            defects.push(format!("overlap: {} on {}", name(label), name(other)));
        }
        for text in texts
            .iter()
            .filter(|text| text.lines.iter().any(|line| overlaps(rect, line.intersect(text.clip))))
        {
            defects.push(format!("overlap: {} on {:?}", name(label), text.shape.galley.text()));
        }
    }
    defects
}

pub(crate) fn text_defects<State>(page: &Harness<'_, State>) -> Vec<String> {
    let (texts, mut defects) = (painted_texts(page), Vec::new());
    for (place, text) in texts.iter().enumerate() {
        let (galley, clip) = (&text.shape.galley, text.clip.expand(TOLERANCE));
        let (words, middle) = (galley.text(), text.lines[0].center());
        let is_cut = |line: &Rect| line.left() < clip.left() || line.right() > clip.right();
        if text.lines.iter().any(is_cut) {
            defects.push(format!("cut off: {words:?}"));
        }
        if galley.elided && is_on_button(page, middle) {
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
