//! Which parts a page of this size has, and which slot each goes into. `web/layout.css` gives them their sizes.

use egui::{Context, Vec2};
use switchyard_lessons::lab::{BoardView, LabView};
use switchyard_view::cards::Cards;
use switchyard_view::diagram::DiagramView;
use switchyard_view::embed::Controls;
use switchyard_view::present::{Figure, PresentView};

use super::PageView;
use crate::html::{Slot, arrange};
use crate::lab::{has_many_buttons, has_worksheet};

/// Narrower pages are laid out for phones. All lengths are logical pixels, and the style sheets repeat these widths.
pub const MIDDLE: f32 = 700.0;
/// From this width on, the metrics and Details are beside the scene.
const WIDE: f32 = 1_100.0;
/// From this width on, playback and actions fit in one row.
pub(crate) const ONE_ROW: f32 = 600.0;
/// A page that is shorter than this has a thin header, and only one row of actions.
const LOW: f32 = 560.0;
/// From this height on, a wide page lists Your changes beside the scene.
const LARGE_COLUMN: f32 = 628.0;
/// A phone has room for this many actions beside the playback.
pub(crate) const FEW_ACTIONS: usize = 2;
/// From this width on, cards fit between the scene and a worksheet, or Details.
const CARDS_BESIDE: [f32; 2] = [1_140.0, 1_400.0];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LayoutKind {
    Desktop,
    Tablet,
    Phone,
    /// An embed or a low window: caption, scene and one row of actions.
    Compact,
}

impl LayoutKind {
    pub(crate) fn of(ctx: &Context, controls: Controls) -> Self {
        let page = ctx.content_rect();
        match page.width() {
            _ if controls != Controls::Full || page.height() < LOW => LayoutKind::Compact,
            width if width < MIDDLE => LayoutKind::Phone,
            width if width < WIDE => LayoutKind::Tablet,
            _ => LayoutKind::Desktop,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MetricsPlace {
    /// Only a large column has the list of changes.
    Column {
        is_large: bool,
    },
    Card,
    Row,
}

/// Where the actions are in the bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ActionsPlace {
    BesidePlayback,
    RowAbove,
    TwoRowsAbove,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiagramPlace {
    OverScene,
    /// The scene moves to the top of the side column.
    WithThumbnail,
    BesideScene,
    BelowScene,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Layout {
    pub page: Vec2,
    pub kind: LayoutKind,
    pub controls: Controls,
    /// Only an embed without controls can do without a caption.
    pub has_caption: bool,
    /// Whether the side column is beside the scene, and not below it.
    is_beside: bool,
    pub actions: ActionsPlace,
    pub metrics: Option<MetricsPlace>,
    pub worksheet: Option<Slot>,
    /// Whether Details is open, or the script editor is in its place.
    pub has_details: bool,
    pub diagram: Option<DiagramPlace>,
    pub has_verdict: bool,
    pub has_investigation: bool,
    /// Whether the scene's leading number and strip may show.
    pub is_overview: bool,
    pub has_lead: bool,
    /// Whether the lab or the scene hides the usual metrics.
    pub is_focused: bool,
    /// The slot for the cards about a node or a job, unless they are hidden.
    pub cards: Option<Slot>,
    /// Whether those cards have taken the usual place of the metrics.
    pub cards_come_first: bool,
    pub has_changes_in_bar: bool,
    /// Whether the bar has room for the latest change, which otherwise follows the metrics.
    pub has_latest_in_bar: bool,
}

impl Layout {
    pub(crate) fn of(ctx: &Context, view: &PageView, controls: Controls, shows_gap: bool) -> Self {
        let (page, kind, lab) = (ctx.content_rect().size(), LayoutKind::of(ctx, controls), view.lab.as_ref());
        let is_desktop = kind == LayoutKind::Desktop;
        let has_investigation =
            controls != Controls::None && lab.is_some_and(|lab| lab.investigation.is_some());
        let has_caption = controls != Controls::None || view.options.captions();
        // A close-up needs the room and has its own cards, and an embed without a caption is only a picture.
        let is_overview = has_caption && view.location.open_node().is_none() && view.scene.panel.is_none();
        // A diagram always leaves room for a verdict, so that it doesn't move when one appears.
        let awaits_verdict =
            view.diagram.as_ref().is_some_and(|diagram| !matches!(diagram, DiagramView::Slider(_)));
        let mut layout = Layout {
            page,
            kind,
            controls,
            has_caption,
            is_beside: is_desktop
                || kind == LayoutKind::Compact && page.x >= ONE_ROW && page.x > 1.2 * (page.y - 132.0),
            actions: ActionsPlace::BesidePlayback,
            metrics: None,
            worksheet: lab
                .filter(|lab| !has_investigation && has_worksheet(lab, is_desktop))
                .map(|_| Slot::Side),
            has_details: view.tab.is_some() || view.docks_editor(),
            diagram: None,
            has_verdict: is_desktop && lab.is_some_and(|lab| lab.verdict.is_some() || awaits_verdict),
            has_investigation,
            is_overview,
            has_lead: is_overview && view.scene.lead.is_some(),
            is_focused: lab.is_some_and(|lab| lab.is_focused) || view.scene.cover.is_some(),
            cards: None,
            cards_come_first: false,
            has_changes_in_bar: kind == LayoutKind::Phone || view.is_plain_embed(),
            has_latest_in_bar: view.is_plain_embed()
                && view.scene.controls.len() + usize::from(page.x < ONE_ROW) <= FEW_ACTIONS,
        };
        let has_scene_panel = view.scene.panel.is_some() && !view.docks_editor();
        let has_quiz = lab.is_some_and(|lab| lab.quiz.is_some());
        layout.actions = layout.place_actions(view, has_scene_panel);
        if has_scene_panel {
            (layout.worksheet, layout.has_details, layout.has_verdict) = (None, false, false);
        } else if has_quiz && !layout.has_details {
            (layout.worksheet, layout.has_verdict) = (Some(Slot::Scene), false);
        } else if view.slide_figure().is_some() {
            (layout.diagram, layout.is_overview) = (Some(DiagramPlace::OverScene), false);
        } else {
            layout.diagram = layout.place_diagram(view);
            layout.metrics = layout.place_metrics(view);
            // The cards explain the scene, so they go when it does.
            let are_cards_hidden = layout.diagram.is_some()
                || has_quiz
                || has_investigation
                || view.scene.sides.is_some() && view.location.open_node().is_none()
                || layout.has_lead && view.selected.is_none();
            if !are_cards_hidden {
                layout.place_cards(&view.cards, lab.is_none() && !shows_gap);
            }
        }
        layout
    }

    fn place_actions(&self, view: &PageView, has_scene_panel: bool) -> ActionsPlace {
        let (is_narrow, has_many) = (self.page.x < ONE_ROW, view.lab.as_ref().is_some_and(has_many_buttons));
        let has_board = view.lab.as_ref().is_some_and(|lab| lab.board.is_some());
        let is_crowded = has_board
            || self.has_investigation
            || has_scene_panel
            || self.has_details && self.worksheet.is_some();
        match self.kind {
            LayoutKind::Phone if is_crowded && !has_many => ActionsPlace::RowAbove,
            LayoutKind::Phone => ActionsPlace::TwoRowsAbove,
            LayoutKind::Compact if is_narrow && self.has_investigation => ActionsPlace::RowAbove,
            LayoutKind::Compact
                if is_narrow && (view.lab.is_some() || view.scene.name.is_some())
                    || has_many && self.page.x < MIDDLE =>
            {
                ActionsPlace::TwoRowsAbove
            }
            LayoutKind::Compact if is_narrow && view.scene.controls.len() > FEW_ACTIONS => {
                ActionsPlace::RowAbove
            }
            _ => ActionsPlace::BesidePlayback,
        }
    }

    fn place_diagram(&self, view: &PageView) -> Option<DiagramPlace> {
        let (diagram, board) =
            (view.diagram.as_ref(), view.lab.as_ref().and_then(|lab: &LabView| lab.board.as_ref()));
        let keeps_scene =
            board.is_some_and(BoardView::keeps_scene) || matches!(diagram, Some(DiagramView::Demand(_)));
        let keeps_racks = keeps_scene || diagram.is_some_and(DiagramView::keeps_racks);
        let has_small_scene = self.kind == LayoutKind::Desktop && !self.has_details && !is_diagram_wide(view);
        (diagram.is_some() || board.is_some()).then_some(match self.kind {
            _ if keeps_scene && self.is_beside => DiagramPlace::BesideScene,
            LayoutKind::Phone if keeps_racks && self.page.y >= 740.0 && !self.has_details => {
                DiagramPlace::BelowScene
            }
            LayoutKind::Phone => DiagramPlace::OverScene,
            _ if keeps_racks && self.page.y >= LOW => DiagramPlace::BelowScene,
            _ if has_small_scene => DiagramPlace::WithThumbnail,
            _ => DiagramPlace::OverScene,
        })
    }

    fn place_metrics(&self, view: &PageView) -> Option<MetricsPlace> {
        let is_spacious = matches!(self.kind, LayoutKind::Desktop | LayoutKind::Tablet);
        let below = if is_spacious { MetricsPlace::Card } else { MetricsPlace::Row };
        let is_covered = self.diagram.is_some() || self.is_focused || self.has_investigation;
        if self.has_details || self.worksheet.is_some() {
            (self.has_details && !is_covered && view.scene.table.is_none()).then_some(below)
        } else if self.diagram.is_some() && self.kind == LayoutKind::Desktop && !is_diagram_wide(view) {
            Some(MetricsPlace::Column { is_large: self.diagram != Some(DiagramPlace::WithThumbnail) })
        } else if self.controls == Controls::None || is_covered {
            None
        } else if self.is_beside && (self.has_lead || !view.is_plain_embed()) {
            Some(MetricsPlace::Column { is_large: self.page.x >= WIDE && self.page.y >= LARGE_COLUMN })
        } else {
            (!self.has_lead).then_some(below)
        }
    }

    /// Cards may take the place of the metrics, but not while those are beside Details.
    fn place_cards(&mut self, cards: &Cards, wants_charts: bool) {
        let has_side_panel = self.has_details || self.worksheet.is_some();
        let slot = match self.is_beside {
            true if !has_side_panel => Slot::Side,
            true if self.page.x >= CARDS_BESIDE[usize::from(self.has_details)] => Slot::Stage,
            _ => Slot::Below,
        };
        self.cards = Some(slot);
        self.cards_come_first = !self.has_details
            && self.metrics.is_some()
            && (cards.step.is_some()
                || if slot == Slot::Below { cards.strip.is_some() } else { cards.node.is_some() });
        if self.cards_come_first {
            let place =
                if slot == Slot::Side { MetricsPlace::Column { is_large: false } } else { MetricsPlace::Row };
            self.metrics = (wants_charts && !self.has_lead).then_some(place);
        }
    }

    pub(crate) fn is_interactive(&self) -> bool {
        self.controls != Controls::None
    }

    pub(crate) fn has_header(&self) -> bool {
        self.controls == Controls::Full
    }

    pub(crate) fn has_large_column(&self) -> bool {
        self.metrics == Some(MetricsPlace::Column { is_large: true })
    }

    /// Whether Your changes is in its usual place.
    pub(crate) fn lists_changes(&self) -> bool {
        self.has_changes_in_bar
            || !self.cards_come_first && self.metrics.is_some_and(|place| place != MetricsPlace::Row)
    }

    /// Tells the style sheet.
    pub(crate) fn arrange(&self, ctx: &Context) {
        arrange(ctx, "data-kind", format_args!("{:?}", self.kind));
        arrange(ctx, "data-actions", format_args!("{:?}", self.actions));
        arrange(ctx, "data-beside", self.is_beside);
        if let Some(place) = self.diagram {
            arrange(ctx, "data-diagram", format_args!("{place:?}"));
        }
    }
}

impl PageView {
    /// What a demonstration's slide shows in place of the scene.
    pub(super) fn slide_figure(&self) -> Option<&Figure> {
        self.present.as_ref()?.figure()
    }

    pub(crate) const fn has_phases(&self) -> bool {
        matches!(self.present, Some(PresentView::Slides { .. }))
    }

    /// Whether this is the ordinary cluster in a minimal embed, which has little more than the four actions.
    pub(crate) fn is_plain_embed(&self) -> bool {
        self.options.controls == Controls::Minimal && self.scene.name.is_none() && self.lab.is_none()
    }
}

/// Whether the step's diagram does without the small scene and the metrics.
fn is_diagram_wide(view: &PageView) -> bool {
    view.lab.as_ref().is_some_and(|lab| lab.board.is_some())
        || view.diagram.as_ref().is_some_and(DiagramView::is_wide)
}
