//! Where the caption, the scene, the metrics, Details and the action bar are, on pages of every size.
//!
//! The header and the bar depend on the size of the page alone, so no control moves when a caption changes.
//! All lengths are logical pixels.

use egui::Rect;
use switchyard_view::embed::Controls;

use crate::control::{take_bottom, take_right, take_top};

/// A page that is lower than this has a thin header, and only one row of actions.
const LOW: f32 = 560.0;
/// Narrower pages are laid out for phones.
pub const MIDDLE: f32 = 700.0;
/// From this width on, the metrics and Details are beside the scene.
const WIDE: f32 = 1_100.0;
/// The width of Details until the visitor resizes it, and the least that it can be.
pub(crate) const DETAILS_WIDTH: f32 = 580.0;
const LEAST_DETAILS_WIDTH: f32 = 400.0;
/// With less room than this below a worksheet, Details is left out.
const LEAST_DETAILS_HEIGHT: f32 = 100.0;
/// From this width on, playback and actions fit in one row.
const ONE_ROW: f32 = 600.0;
/// A phone that is at least this tall has room for sparklines and for large action buttons.
const TALL: f32 = 740.0;
const METRICS_WIDTH: f32 = 260.0;
const METRICS_CARD_HEIGHT: f32 = 84.0;
pub(crate) const METRICS_ROW_HEIGHT: f32 = 72.0;
const WORKSHEET_WIDTH: f32 = 320.0;
const SMALL_SCENE_HEIGHT: f32 = 220.0;
const VERDICT_HEIGHT: f32 = 72.0;
/// Below a diagram, Details leaves it this much height.
const LEAST_DIAGRAM_HEIGHT: f32 = 150.0;

/// The kinds of layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LayoutKind {
    Desktop,
    Tablet,
    Phone,
    /// An embed or a low window: caption, scene and one row of actions.
    Compact,
}

impl LayoutKind {
    pub(crate) const fn header_height(self) -> f32 {
        match self {
            LayoutKind::Desktop => 60.0,
            LayoutKind::Tablet | LayoutKind::Phone => 44.0,
            LayoutKind::Compact => 32.0,
        }
    }

    pub(crate) fn of(page: Rect, controls: Controls) -> Self {
        match page.width() {
            _ if controls != Controls::Full || page.height() < LOW => LayoutKind::Compact,
            width if width < MIDDLE => LayoutKind::Phone,
            width if width < WIDE => LayoutKind::Tablet,
            _ => LayoutKind::Desktop,
        }
    }
}

/// The content that the layout must make room for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Contents {
    pub controls: Controls,
    /// Whether there is a caption. Only an embed without controls can do without one.
    pub caption: bool,
    /// The height that the caption needs at its smallest size, if that is more than usual.
    pub caption_height: f32,
    /// Whether a lab or an incident is being played.
    pub lab: bool,
    /// Whether the lab's step has too many buttons for one row of a small page.
    pub many_buttons: bool,
    /// The height that the lab's tables and settings need, if it has any.
    pub worksheet: Option<f32>,
    /// Whether the lab's step has a diagram.
    pub diagram: bool,
    /// Whether the step's diagram does without the small scene and the metrics.
    pub wide_diagram: bool,
    /// Whether the racks stay in view above the step's diagram, where there is room.
    pub racks_above_diagram: bool,
    /// Whether the whole scene stays in view beside the step's diagram, or above it on a narrow page.
    pub scene_beside_diagram: bool,
    /// Whether the verdict on a guess, which is above the action bar, needs room.
    pub verdict: bool,
    /// Whether the worksheet is a lab's closing question, which covers the scene.
    pub quiz: bool,
    /// Whether an incident's evidence is shown.
    pub investigation: bool,
    /// Whether the lab hides the metrics.
    pub focused: bool,
    pub details: bool,
    pub details_width: f32,
    /// Whether the scene lays out everything between the caption and the bar by itself.
    pub scene_panel: bool,
    /// Whether the scene has a leading number. That moves into the strip unless the metrics are in a column.
    pub lead: bool,
    /// Whether a table of jobs needs the room below the scene.
    pub table: bool,
    /// Whether the scene's main control needs a row to itself on a narrow page.
    pub wide_control: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct PanelLayout {
    pub kind: LayoutKind,
    /// The logo, Learn, Details and the menu. Where the caption shares this row, the title stays between them.
    pub header: Option<Rect>,
    pub caption: Option<Rect>,
    pub metrics: Option<Rect>,
    pub worksheet: Option<Rect>,
    pub diagram: Option<Rect>,
    pub verdict: Option<Rect>,
    pub details: Option<Rect>,
    pub bar: Option<Rect>,
    /// The height of the actions, if they are above the playback controls instead of beside them.
    pub stacked_actions: Option<f32>,
    /// What is left to the scene. A diagram may cover it.
    pub free: Rect,
}

pub(crate) fn places(page: Rect, contents: Contents) -> PanelLayout {
    let kind = LayoutKind::of(page, contents.controls);
    let (is_narrow, is_tall) = (page.width() < ONE_ROW, page.height() >= TALL);
    // A phone has little room for a worksheet and Details together, so the bands give up what they can.
    let is_crowded =
        contents.investigation || contents.scene_panel || contents.details && contents.worksheet.is_some();
    let mut rest = page;
    let header = (contents.controls == Controls::Full).then(|| match kind {
        LayoutKind::Desktop => page.with_max_y(page.top() + kind.header_height()),
        _ => take_top(&mut rest, kind.header_height()),
    });
    let caption = contents.caption.then(|| {
        let usual: f32 = match kind {
            LayoutKind::Desktop => 96.0,
            LayoutKind::Tablet => 84.0,
            LayoutKind::Phone if contents.lab && is_tall && !is_crowded => 148.0,
            LayoutKind::Phone if contents.lab => 124.0,
            LayoutKind::Phone => 96.0,
            LayoutKind::Compact if is_narrow && contents.controls != Controls::Minimal => 84.0,
            LayoutKind::Compact if is_narrow && page.height() >= LOW => 140.0,
            LayoutKind::Compact if is_narrow => 116.0,
            LayoutKind::Compact if header.is_some() => 64.0,
            LayoutKind::Compact => 78.0,
        };
        take_top(&mut rest, usual.max(contents.caption_height.min(0.3 * page.height()).round()))
    });
    let stacked_actions = match kind {
        LayoutKind::Phone if is_crowded && !contents.many_buttons => Some(44.0),
        LayoutKind::Phone => Some(92.0),
        LayoutKind::Compact if is_narrow && contents.investigation => Some(40.0),
        LayoutKind::Compact
            if is_narrow && (contents.lab || contents.wide_control)
                || contents.many_buttons && page.width() < MIDDLE =>
        {
            Some(84.0)
        }
        LayoutKind::Compact if is_narrow => Some(40.0),
        _ => None,
    };
    let bar = (contents.controls != Controls::None).then(|| {
        let one_row = if kind == LayoutKind::Compact { 54.0 } else { 72.0 };
        take_bottom(&mut rest, stacked_actions.map_or(one_row, |actions| actions + 52.0))
    });
    let mut layout = PanelLayout {
        kind,
        header,
        caption,
        metrics: None,
        worksheet: None,
        diagram: None,
        verdict: None,
        details: None,
        bar,
        stacked_actions,
        free: rest,
    };
    let is_beside = kind == LayoutKind::Desktop
        || kind == LayoutKind::Compact && !is_narrow && rest.width() > 1.2 * rest.height();
    if contents.scene_panel {
        return layout;
    }
    if contents.quiz && !contents.details {
        layout.worksheet = Some(layout.free);
        return layout;
    }
    if contents.details || contents.worksheet.is_some() {
        place_panels(&mut layout, contents, is_beside);
        let is_covered = contents.diagram || contents.focused || contents.investigation || contents.table;
        if layout.details.is_some()
            && !is_covered
            && layout.free.height() >= 140.0
            && layout.free.width() >= 260.0
        {
            let height = match kind {
                LayoutKind::Desktop | LayoutKind::Tablet => METRICS_CARD_HEIGHT,
                _ => METRICS_ROW_HEIGHT + if is_beside { 6.0 } else { 0.0 },
            };
            layout.metrics = Some(take_bottom(&mut layout.free, height));
        }
    } else if contents.diagram && !contents.wide_diagram && kind == LayoutKind::Desktop {
        // As wide as a worksheet, so that the diagram doesn't move from step to step.
        layout.metrics = Some(take_right(&mut layout.free, WORKSHEET_WIDTH));
    } else if contents.controls != Controls::None
        && !contents.diagram
        && !contents.focused
        && (is_beside || !contents.lead)
    {
        let free = &mut layout.free;
        layout.metrics = Some(match kind {
            LayoutKind::Desktop => take_right(free, METRICS_WIDTH),
            LayoutKind::Compact if is_beside && page.width() < MIDDLE => take_right(free, 170.0),
            LayoutKind::Compact if is_beside && page.width() < WIDE => take_right(free, 200.0),
            LayoutKind::Compact if is_beside => take_right(free, METRICS_WIDTH),
            LayoutKind::Tablet => take_bottom(free, METRICS_CARD_HEIGHT),
            LayoutKind::Phone if is_tall => take_bottom(free, METRICS_ROW_HEIGHT),
            LayoutKind::Phone | LayoutKind::Compact => take_bottom(free, 46.0),
        });
    }
    layout.verdict = contents.verdict.then(|| take_bottom(&mut layout.free, VERDICT_HEIGHT));
    if contents.scene_beside_diagram && is_beside {
        let width = (0.5 * layout.free.width()).round();
        layout.diagram = Some(take_right(&mut layout.free, width));
    } else if (contents.racks_above_diagram || contents.scene_beside_diagram) && layout.free.height() >= 330.0
    {
        let height = (0.6 * layout.free.height()).max(230.0).round();
        layout.diagram = Some(take_bottom(&mut layout.free, height));
    } else if contents.diagram {
        layout.diagram = Some(layout.free);
        let column = layout.metrics.as_mut().or(layout.worksheet.as_mut());
        // The scene moves to the top of the right column, unless the worksheet needs that room.
        if let Some(column) =
            column.filter(|_| kind == LayoutKind::Desktop && !contents.details && !contents.wide_diagram)
            && column.height() - SMALL_SCENE_HEIGHT >= contents.worksheet.unwrap_or(0.0)
        {
            layout.free = take_top(column, SMALL_SCENE_HEIGHT);
        }
    }
    layout
}

/// Details and a lab's worksheet take the place of the metrics' column. They share one panel, with the worksheet on top.
fn place_panels(layout: &mut PanelLayout, contents: Contents, is_beside: bool) {
    let free = &mut layout.free;
    let worksheet = contents.worksheet.unwrap_or(0.0);
    let mut panel = match (is_beside, contents.details) {
        (true, true) => {
            let most = free.width() * if layout.kind == LayoutKind::Desktop { 0.7 } else { 0.54 };
            take_right(free, contents.details_width.max(LEAST_DETAILS_WIDTH).min(most).round())
        }
        (true, false) => take_right(free, WORKSHEET_WIDTH.min(free.width() * 0.45).round()),
        (false, true) => {
            let wanted = (free.height() * 0.62).max(300.0) + worksheet;
            let most = match contents.diagram {
                true => (free.height() - LEAST_DIAGRAM_HEIGHT).max(free.height() * 0.6),
                false => free.height() * if worksheet > 0.0 { 0.8 } else { 0.72 },
            };
            take_bottom(free, wanted.min(most).round())
        }
        (false, false) => take_bottom(free, worksheet.min(free.height() * 0.55).round()),
    };
    if contents.worksheet.is_none() {
        layout.details = Some(panel);
        return;
    }
    // In an embed, the worksheet matters more: Details gets what is left, if that is enough.
    let is_embed = contents.controls != Controls::Full;
    let share = if is_beside { 0.55 } else { 0.45 };
    let height = if is_embed { worksheet } else { worksheet.min(panel.height() * share) };
    if contents.details && (!is_embed || panel.height() - height >= LEAST_DETAILS_HEIGHT) {
        layout.worksheet = Some(take_top(&mut panel, height.round()));
        layout.details = Some(panel);
    } else {
        layout.worksheet = Some(panel);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use proptest::prelude::*;

    use super::*;

    impl Default for Contents {
        fn default() -> Self {
            Contents {
                controls: Controls::Full,
                caption: true,
                caption_height: 0.0,
                lab: false,
                many_buttons: false,
                worksheet: None,
                diagram: false,
                racks_above_diagram: false,
                scene_beside_diagram: false,
                wide_diagram: false,
                verdict: false,
                quiz: false,
                investigation: false,
                focused: false,
                details: false,
                details_width: DETAILS_WIDTH,
                scene_panel: false,
                lead: false,
                table: false,
                wide_control: false,
            }
        }
    }

    fn page(width: f32, height: f32) -> Rect {
        Rect::from_x_y_ranges(0.0..=width, 0.0..=height)
    }

    fn overlap(a: Rect, b: Rect) -> bool {
        a.left() < b.right() && b.left() < a.right() && a.top() < b.bottom() && b.top() < a.bottom()
    }

    #[test]
    fn the_scene_has_three_quarters_of_the_first_screen() {
        let layout = places(page(1_280.0, 720.0), Contents::default());
        assert_eq!(layout.free, Rect::from_x_y_ranges(0.0..=1_020.0, 96.0..=648.0));
        assert_eq!(layout.metrics.map(|metrics| metrics.width()), Some(260.0));
        assert!(layout.free.height() / 720.0 > 0.75);
    }

    #[test]
    fn details_moves_the_metrics_below_the_scene_and_nothing_else_moves() {
        let closed = places(page(1_280.0, 720.0), Contents::default());
        let open = places(page(1_280.0, 720.0), Contents { details: true, ..Contents::default() });
        assert_eq!(
            (open.details.map(|details| details.width()), open.metrics.map(|row| row.top())),
            (Some(580.0), Some(open.free.bottom()))
        );
        assert_eq!((open.header, open.caption, open.bar), (closed.header, closed.caption, closed.bar));
    }

    proptest! {
        #[test]
        fn no_panel_covers_the_scene_or_another(
            width in 320.0f32..4_000.0, height in 340.0f32..2_200.0, lab: bool, many_buttons: bool, details: bool, diagram: bool, wide_diagram: bool, racks_above_diagram: bool, verdict: bool, focused: bool,
            worksheet in proptest::option::of(20.0f32..900.0), details_width in 0.0f32..5_000.0,
            controls in proptest::sample::select(&[Controls::Full, Controls::Minimal, Controls::None][..]),
        ) {
            let verdict = verdict && LayoutKind::of(page(width, height), controls) == LayoutKind::Desktop;
            let contents = Contents { controls, caption: true, caption_height: 0.0, lab, many_buttons, worksheet, diagram, wide_diagram, racks_above_diagram, scene_beside_diagram: racks_above_diagram && focused, verdict, quiz: false, investigation: false, scene_panel: false, lead: verdict, table: false, wide_control: wide_diagram, focused, details, details_width };
            let layout = places(page(width, height), contents);
            let parts = [layout.caption, layout.verdict, layout.metrics, layout.worksheet, layout.details, layout.bar, Some(layout.free), layout.diagram.filter(|diagram| *diagram != layout.free)];
            let parts: Vec<Rect> = parts.into_iter().flatten().collect();
            for (place, part) in parts.iter().enumerate() {
                prop_assert!(part.width() > 0.0 && part.height() > 0.0, "{layout:?}");
                prop_assert!(part.left() >= 0.0 && part.right() <= width && part.top() >= 0.0 && part.bottom() <= height);
                prop_assert!(parts[..place].iter().all(|other| !overlap(*part, *other)), "{layout:?}");
            }
        }
    }
}
