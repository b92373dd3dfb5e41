//! The page as a figure in another page: its options, its one sentence, and where its panels lie.

use crate::card::CardView;
use crate::intent::Tab;
use crate::panel_layout::Rect;

/// From this width on a lab's card stands beside the scene. In logical pixels, as all lengths here.
pub const BESIDE: f32 = 560.0;
/// Height of the bar: in one row, and with the time line above its buttons.
const BAR: f32 = 42.0;
const BAR_STACKED: f32 = 58.0;
/// Width of a lab's card and of the inspector.
const COLUMN: f32 = 256.0;
/// The scene keeps this height.
const LEAST_SCENE: f32 = 150.0;
/// A tab that would be lower than this is left out.
const LEAST_TAB: f32 = 116.0;
/// Height of a tab's title, which is all that a folded one shows.
pub const TAB_TITLE: f32 = 28.0;

/// How much of the page is shown around the scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    #[default]
    Full,
    /// One sentence or the lab's card, and a slim bar.
    Minimal,
    /// Captions alone.
    None,
}

/// What host, browser and visitor's system say about the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub struct Surroundings {
    pub controls: Controls,
    pub framed: bool,
    pub light: bool,
    pub reduced_motion: bool,
    /// Whether the page was in view since the last frame.
    pub in_sight: bool,
    /// Whether it fills the screen; nothing if it may not.
    pub full_screen: Option<bool>,
}

impl Surroundings {
    /// From the bits of `web/shell/guest.mjs`.
    pub fn from_bits(bits: u8) -> Self {
        let is_set = |place: u8| bits & (1 << place) != 0;
        Surroundings {
            controls: match (is_set(0), is_set(1)) {
                (true, _) => Controls::Minimal,
                (_, true) => Controls::None,
                _ => Controls::Full,
            },
            framed: is_set(2),
            light: is_set(3),
            reduced_motion: is_set(4),
            in_sight: is_set(5),
            full_screen: is_set(6).then_some(is_set(7)),
        }
    }
}

/// What a figure says in place of the card.
pub fn sentence(card: &CardView) -> String {
    match (&card.summary, card.main_baseline()) {
        (Some(end), _) => format!(
            "{} Mean wait {}, {} utilisation {}.",
            end.headline, end.mean_wait, end.unit, end.utilisation
        ),
        (None, Some(baseline)) => baseline.sentence.clone(),
        (None, None) if card.touched => card.text(),
        (None, None) => card.headline.clone(),
    }
}

/// The title of a tab that stands alone.
pub const fn tab_title(tab: Tab) -> &'static str {
    match tab {
        Tab::Selected => "Selected",
        Tab::Charts => "The run so far",
        Tab::Gantt => "Who runs when",
        Tab::Queue => "Who waits, and why",
        Tab::Raft => "The log of each control computer",
        Tab::Terminal => "The operator's terminal",
        Tab::Events => "What happened",
        Tab::Invariants => "What must always hold",
        Tab::Compare => "Policies compared",
        Tab::Automation => "Daemons that act on what they measure",
        Tab::Now => "The cluster as it stands now",
    }
}

/// What asks for room in a figure.
#[derive(Clone, Copy, Debug, Default)]
pub struct FigureContents {
    pub controls: Controls,
    /// The tab that was asked for, and whether it is open.
    pub tab: Option<(Tab, bool)>,
    pub inspecting: bool,
    pub lab: bool,
    /// The height at which the card would not scroll.
    pub card_height: f32,
}

/// What stands where in a figure.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct FigureLayout {
    pub bar: Option<Rect>,
    pub card: Option<Rect>,
    pub tab: Option<Rect>,
    pub inspector: Option<Rect>,
    /// What is left to the scene.
    pub free: Rect,
}

/// Cuts a row off the bottom of `rest`.
fn take_row(rest: &mut Rect, height: f32) -> Rect {
    let row = Rect { top: rest.bottom - height.round(), ..*rest };
    rest.bottom = row.top;
    row
}

/// Places the panels of a figure. Where room is short, the card comes before the tab.
pub fn figure_places(page: Rect, contents: FigureContents) -> FigureLayout {
    let FigureContents { controls, tab, inspecting, lab, card_height } = contents;
    let (wide, has_controls) = (page.width() >= BESIDE, controls != Controls::None);
    let spare = |rest: &Rect| (rest.height() - LEAST_SCENE.min(page.height() * 0.4)).max(0.0);
    let (mut places, mut rest) = (FigureLayout::default(), page);
    let inspects_below = has_controls && inspecting && (lab || !wide);
    if has_controls {
        places.bar = Some(take_row(&mut rest, if wide { BAR } else { BAR_STACKED }));
        if !(lab && wide) {
            let most = spare(&rest) * if inspects_below { 0.5 } else { 1.0 };
            places.card = Some(take_row(&mut rest, card_height.min(most)));
        }
        if inspecting && !inspects_below {
            places.inspector = Some(Rect { left: rest.right - COLUMN, ..rest });
            rest.right -= COLUMN;
        }
    }
    let wished = match tab {
        _ if inspects_below => 210.0,
        None => 0.0,
        Some((_, false)) => TAB_TITLE,
        Some((Tab::Compare | Tab::Now, _)) => page.height() * 0.55,
        // Five logs and their legend.
        Some((Tab::Raft, _)) => 180.0,
        Some(_) if wide => (page.height() * 0.35).clamp(150.0, 220.0),
        Some((Tab::Charts, _)) => 140.0,
        Some(_) => 168.0,
    };
    let (height, column) = (wished.min(spare(&rest)), rest);
    let fits = wished > 0.0 && (inspects_below || height >= wished.min(LEAST_TAB));
    let mut below = fits.then(|| take_row(&mut rest, height));
    if has_controls && lab && wide {
        rest.left += COLUMN;
        // A long card takes the whole column from the tab, so that the scene stands still.
        let is_long = card_height > rest.height();
        let bottom = if is_long { column.bottom } else { rest.bottom };
        places.card = Some(Rect { right: rest.left, bottom, ..column });
        below = below.map(|row| if is_long { Rect { left: rest.left, ..row } } else { row });
    }
    *(if inspects_below { &mut places.inspector } else { &mut places.tab }) = below;
    FigureLayout { free: rest, ..places }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;

    fn page(width: f32, height: f32) -> Rect {
        Rect { left: 0.0, top: 0.0, right: width, bottom: height }
    }

    fn lab(card_height: f32) -> FigureContents {
        let tab = Some((Tab::Gantt, true));
        FigureContents { controls: Controls::Minimal, tab, inspecting: false, lab: true, card_height }
    }

    #[test]
    fn in_a_column_a_long_card_narrows_the_tab_and_leaves_the_scene() {
        let [short, long] = [150.0, 400.0].map(|card| figure_places(page(700.0, 450.0), lab(card)));
        assert_eq!(short.free, long.free);
        assert_eq!([short, long].map(|one| one.tab.map(|tab| tab.left)), [Some(0.0), Some(COLUMN)]);
        assert!(long.card.is_some_and(|card| card.height() >= 400.0));
    }

    #[test]
    fn on_a_phone_the_tab_makes_way_for_a_long_card() {
        let [short, long] = [150.0, 380.0].map(|card| figure_places(page(358.0, 640.0), lab(card)));
        assert!(short.tab.is_some() && long.tab.is_none());
        assert_eq!(long.card.map(|card| card.height()), Some(380.0));
    }

    #[test]
    fn without_controls_the_scene_has_it_all() {
        let contents = FigureContents { controls: Controls::None, tab: None, inspecting: true, ..lab(99.0) };
        let free = page(700.0, 400.0);
        assert_eq!(figure_places(free, contents), FigureLayout { free, ..FigureLayout::default() });
    }

    proptest! {
        #[test]
        fn panels_and_scene_tile_the_figure(
            width in 280.0f32..2_000.0, height in 200.0f32..1_200.0, card_height in 0.0f32..900.0,
            controls in select(&[Controls::Minimal, Controls::None][..]), inspecting: bool, lab: bool,
            tab in proptest::option::of((select(&Tab::NARROW[..]), any::<bool>())),
        ) {
            let FigureLayout { bar, card, tab, inspector, free } =
                figure_places(page(width, height), FigureContents { controls, tab, inspecting, lab, card_height });
            let all: Vec<Rect> = [bar, card, tab, inspector, Some(free)].into_iter().flatten().collect();
            for (place, a) in all.iter().enumerate() {
                for b in &all[..place] {
                    prop_assert!(a.left >= b.right || b.left >= a.right || a.top >= b.bottom || b.top >= a.bottom);
                }
            }
            let area: f32 = all.iter().map(|one| one.width() * one.height()).sum();
            prop_assert!((area - width * height).abs() < 5.0);
            prop_assert!(free.width() >= 280.0 && free.height() >= 79.0, "{free:?}");
        }
    }
}
