//! Where each panel lies on pages of every size, and what is left to the scene.

use crate::intent::Tab;

/// Space between cards and edges, in logical pixels, as all lengths here.
const MARGIN: f32 = 12.0;
/// Width of the card on the left.
const CARD: f32 = 262.0;
/// Width of the summary where height is scarce.
const SUMMARY: f32 = 380.0;
/// Width of the inspector.
const INSPECTOR: f32 = 278.0;
/// Height of the strip that stands in for the card: with one row of buttons, with two, and with a lab.
const STRIP: f32 = 94.0;
const STRIP_UPRIGHT: f32 = 168.0;
const STRIP_LAB: f32 = 270.0;
/// The scene keeps this height, whatever is open.
const LEAST_SCENE: f32 = 90.0;
/// Height of the tape.
const TAPE: f32 = 28.0;
/// A page that is lower than this keeps its dock folded until it is opened, and its bar low.
pub const LOW: f32 = 560.0;
/// From this width on there is room for the dock instead of the sheet.
pub const MIDDLE: f32 = 700.0;
/// From this width on there is room for the card.
pub const WIDE: f32 = 1_000.0;

/// A rectangle in logical pixels; y counts downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Left edge.
    pub left: f32,
    /// Upper edge.
    pub top: f32,
    /// Right edge.
    pub right: f32,
    /// Lower edge.
    pub bottom: f32,
}

impl Rect {
    pub fn width(&self) -> f32 {
        self.right - self.left
    }

    pub fn height(&self) -> f32 {
        self.bottom - self.top
    }

    fn shrunk(self, by: f32) -> Self {
        Rect { left: self.left + by, top: self.top + by, right: self.right - by, bottom: self.bottom - by }
    }
}

/// The kinds of pages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Width {
    /// Room for the card, the inspector and the dock.
    Wide,
    /// The card becomes a strip; the inspector lies over the dock.
    Middle,
    /// A sheet below the scene holds everything.
    Narrow,
}

impl Width {
    /// The kind of a page of this width.
    pub fn of(width: f32) -> Self {
        match width {
            width if width < MIDDLE => Width::Narrow,
            width if width < WIDE => Width::Middle,
            _ => Width::Wide,
        }
    }
}

/// What stands where.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PanelLayout {
    /// The kind of page.
    pub width: Width,
    /// The bar on top.
    pub top: Rect,
    /// The dock, or the sheet.
    pub dock: Rect,
    /// Height of its tabs.
    pub tabs: f32,
    pub tape: Rect,
    /// The card, which may grow down to the rectangle's end; none where there is only room for a strip.
    pub card: Option<Rect>,
    /// The summary at the end of a run, which takes the place of card and strip.
    pub summary: Rect,
    /// The strip between scene and dock, which stands in for the card.
    pub strip: Option<Rect>,
    /// The inspector, if it is shown and has a place of its own.
    pub inspector: Option<Rect>,
    /// What is left to the scene.
    pub free: Rect,
}

/// What asks for room.
#[derive(Clone, Copy, Debug, Default)]
pub struct Contents {
    /// The open tab; none while the dock is folded.
    pub tab: Option<Tab>,
    /// Whether something is selected.
    pub inspecting: bool,
    /// Whether a lab takes the place of the card.
    pub lab: bool,
    /// Whether its terminal should get more room.
    pub large_terminal: bool,
}

/// Places all panels of a page.
pub fn places(page: Rect, Contents { tab, inspecting, lab, large_terminal }: Contents) -> PanelLayout {
    let width = Width::of(page.width());
    let (bar, tabs) = match width {
        Width::Narrow => (50.0, 38.0),
        Width::Middle if page.height() < LOW => (42.0, 30.0),
        Width::Middle | Width::Wide => (48.0, 30.0),
    };
    let upright = page.width() < page.height();
    let has_card = width == Width::Wide || lab && !upright && page.width() >= 2.0 * CARD;
    let room = (page.height() - bar - TAPE - LEAST_SCENE).max(tabs);
    let shown = match (tab, width) {
        (None, _) => tabs,
        (Some(Tab::Compare), _) => page.height() * 0.55,
        (Some(Tab::Now), _) => (page.height() * 0.52).clamp(290.0, 460.0),
        (Some(Tab::Terminal), _) if large_terminal => {
            page.height() * if width == Width::Narrow { 0.3 } else { 0.42 }
        }
        (Some(Tab::Charts), Width::Narrow) => tabs + 124.0,
        (Some(_), Width::Narrow) => page.height() * if lab { 0.24 } else { 0.36 },
        (Some(_), Width::Middle | Width::Wide) => (page.height() * 0.34).clamp(124.0, 184.0),
    }
    .min(room);
    let strip = match () {
        () if has_card => 0.0,
        () if lab => STRIP_LAB.min(page.height() / 3.0),
        () if tab == Some(Tab::Now) => 0.0,
        () if upright && width == Width::Narrow => STRIP_UPRIGHT,
        () => STRIP,
    }
    .min(room - shown);
    let top = Rect { bottom: page.top + bar, ..page };
    let tape = Rect { top: page.bottom - TAPE, ..page };
    // On a low page, or above a large terminal, a lab's card needs the whole height, and the open dock stands beside it.
    let beside = lab && has_card && tab.is_some() && (page.height() < LOW || large_terminal);
    let left = page.left + if beside { CARD + 2.0 * MARGIN } else { 0.0 };
    let dock = Rect { left, top: tape.top - shown, bottom: tape.top, ..page };
    let between = Rect { top: top.bottom, bottom: dock.top, ..page };
    let inner = between.shrunk(MARGIN);
    let inspector = Rect { left: inner.right - INSPECTOR, ..inner };
    let inspector = match width {
        Width::Wide => Some(inspector),
        // Over the dock, so that there is room to read.
        Width::Middle => Some(Rect { bottom: tape.top - MARGIN, ..inspector }),
        Width::Narrow => None,
    };
    PanelLayout {
        width,
        top,
        dock,
        tabs,
        tape,
        card: has_card.then_some(Rect {
            right: inner.left + CARD,
            bottom: if beside { tape.top - MARGIN } else { inner.bottom },
            ..inner
        }),
        summary: Rect {
            right: inner.right.min(inner.left + if width == Width::Wide { CARD } else { SUMMARY }),
            ..inner
        },
        strip: (strip >= STRIP / 2.0).then_some(Rect { top: between.bottom - strip, ..between }),
        inspector: inspector.filter(|_| inspecting),
        free: free(Rect { bottom: between.bottom - strip, ..between }, width, has_card, inspecting),
    }
}

/// The part in which the camera centres the yard. On a page with room on both sides it does not change when something
/// is selected, so that the picture stands still.
fn free(between: Rect, width: Width, has_card: bool, inspecting: bool) -> Rect {
    let has_inspector = between.width() >= 1_200.0 || inspecting && width != Width::Narrow;
    Rect {
        left: between.left + if has_card { CARD + MARGIN } else { 0.0 },
        right: between.right - if has_inspector { INSPECTOR + MARGIN } else { 0.0 },
        ..between
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn page(width: f32, height: f32) -> Rect {
        Rect { left: 0.0, top: 0.0, right: width, bottom: height }
    }

    fn charts(inspecting: bool) -> Contents {
        Contents { tab: Some(Tab::Charts), inspecting, ..Contents::default() }
    }

    fn overlap(a: Rect, b: Rect) -> bool {
        a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    }

    #[test]
    fn the_first_screen_is_laid_out_as_the_art_has_it() {
        let places = places(page(1_280.0, 720.0), charts(true));
        assert_eq!(places.top, Rect { bottom: 48.0, ..page(1_280.0, 720.0) });
        assert!((places.dock.height() - 184.0).abs() < 1e-3);
        assert_eq!(places.card.map(|card| (card.left, card.top, card.right)), Some((12.0, 60.0, 274.0)));
        assert_eq!(places.inspector.map(|card| (card.left, card.right)), Some((990.0, 1_268.0)));
    }

    #[test]
    fn selecting_does_not_move_the_picture_of_a_wide_page() {
        let free = |inspecting| places(page(1_280.0, 720.0), charts(inspecting)).free;
        assert_eq!(free(false), free(true));
    }

    #[test]
    fn an_embedded_page_leaves_the_scene_more_than_half_its_height() {
        let places = places(page(800.0, 450.0), Contents::default());
        assert!(places.free.height() > 225.0 && places.card.is_none() && places.strip.is_some());
    }

    proptest! {
        #[test]
        fn no_panel_covers_the_scene_or_another(
            width in 320.0f32..4_000.0, height in 400.0f32..2_200.0, inspecting: bool, lab: bool,
            tab in proptest::option::of(proptest::sample::select(&Tab::NARROW[..])),
        ) {
            let page = page(width, height);
            let places = places(page, Contents { tab, inspecting, lab, large_terminal: lab });
            let bars = [places.top, places.dock, places.tape];
            let cards = [places.card, places.strip, places.inspector];
            let panels: Vec<Rect> = bars.into_iter().chain(cards.into_iter().flatten()).collect();
            for panel in &panels {
                prop_assert!(!overlap(*panel, places.free), "{panel:?} covers {:?}", places.free);
                prop_assert!(panel.left >= 0.0 && panel.right <= width && panel.top >= 0.0 && panel.bottom <= height);
            }
            prop_assert!(places.free.width() > 100.0 && places.free.height() > 60.0, "{places:?}");
            if let (Some(card), Some(inspector)) = (places.card, places.inspector) {
                prop_assert!(!overlap(card, inspector));
            }
        }
    }
}
