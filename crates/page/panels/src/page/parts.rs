//! Decides which parts the page has in this frame, and draws those that keep no state.

use egui::{Color32, Context, Frame, Id, LayerId, Mesh, Rangef, Rect, vec2};
use switchyard_controls::intent::{FullPage, Intent};
use switchyard_lessons::lab::{BoardView, LabView};
use switchyard_view::captions::{Caption, Shot, Topic};
use switchyard_view::cards::Cards;
use switchyard_view::diagram::DiagramView;
use switchyard_view::embed::Controls;

use super::{PageUi, PageView, Stage, area, layer, panel};
use crate::action_bar::action_bar_ui;
use crate::caption::{caption_height, caption_room, caption_ui};
use crate::cards::CardPlaces;
use crate::header::{HeaderPlaces, header_ui};
use crate::lab::{board_ui, diagram_ui, has_many_buttons, has_worksheet, verdict_ui};
use crate::metrics::{fits_changes, is_large_column, is_row, metrics_ui};
use crate::outbox::Outbox;
use crate::panel_layout::{Contents, LayoutKind, PanelLayout, places};
use crate::raft_by_hand::stage_area;
use crate::scene_layout::{StripRoom, add_job_area, column_ui, strip_area};
use crate::timeline::timeline_ui;
use crate::ui_colors::UiColors;

/// Below a slider's chart, the worksheet scrolls if it is higher than this.
const BELOW_SLIDER: f32 = 110.0;

/// The parts of the page, and their places.
pub(super) struct Parts<'a> {
    pub ctx: &'a Context,
    pub view: &'a PageView,
    caption: &'a Caption,
    stage: Stage,
    pub contents: Contents,
    pub layout: PanelLayout,
    /// Whether a lab's verdict has a strip of its own, instead of being in the worksheet.
    pub has_verdict_strip: bool,
    /// Whether the scene's leading number and strip may show.
    is_overview: bool,
    pub backdrop: Color32,
}

impl<'a> Parts<'a> {
    pub(super) fn of(
        page: &PageUi,
        ctx: &'a Context,
        view: &'a PageView,
        caption: &'a Caption,
        stage: Stage,
    ) -> Self {
        let (lab, controls) = (view.lab.as_ref(), stage.around.controls);
        let has_verdict_strip = LayoutKind::of(ctx.content_rect(), controls) == LayoutKind::Desktop;
        let investigation =
            lab.and_then(|lab| lab.investigation.as_ref()).filter(|_| controls != Controls::None);
        let worksheet = lab.filter(|lab| investigation.is_none() && has_worksheet(lab, has_verdict_strip));
        let has_slider = matches!(view.diagram, Some(DiagramView::Slider(_)));
        let board = lab.and_then(|lab| lab.board.as_ref());
        let has_caption = controls != Controls::None || view.options.captions();
        // A close-up needs the room and has its own cards, and an embed without a caption is only a picture.
        let is_overview = has_caption && view.location.open_node().is_none() && view.scene.panel.is_none();
        let lead = view.scene.lead.as_ref().filter(|_| is_overview);
        let contents = Contents {
            controls,
            caption: has_caption,
            caption_height: 0.0,
            lab: view.lab.is_some(),
            many_buttons: view.lab.as_ref().is_some_and(has_many_buttons),
            worksheet: worksheet.map(|_| {
                page.worksheet.1.min(if has_slider && controls == Controls::Full {
                    BELOW_SLIDER
                } else {
                    f32::MAX
                })
            }),
            diagram: view.diagram.is_some() || board.is_some(),
            scene_beside_diagram: board.is_some_and(BoardView::keeps_scene)
                || matches!(view.diagram, Some(DiagramView::Demand(_))),
            racks_above_diagram: view.diagram.as_ref().is_some_and(DiagramView::keeps_racks),
            wide_diagram: board.is_some() || view.diagram.as_ref().is_some_and(DiagramView::is_wide),
            // A diagram always leaves room for a verdict, so that it doesn't move when one appears.
            verdict: has_verdict_strip
                && lab.is_some_and(|lab| {
                    lab.verdict.is_some()
                        || view
                            .diagram
                            .as_ref()
                            .is_some_and(|diagram| !matches!(diagram, DiagramView::Slider(_)))
                }),
            quiz: lab.is_some_and(|lab| lab.quiz.is_some()),
            investigation: investigation.is_some(),
            focused: lab.is_some_and(|lab| lab.is_focused) || view.scene.cover.is_some(),
            details: view.tab.is_some() || view.docks_editor(),
            details_width: page.details_width,
            scene_panel: view.scene.panel.is_some() && !view.docks_editor(),
            lead: lead.is_some(),
            table: view.scene.table.is_some(),
            wide_control: view.scene.name.is_some(),
        };
        let layout = places(ctx.content_rect(), contents);
        let backdrop = UiColors::of_context(ctx).backdrop;
        let mut parts =
            Parts { ctx, view, caption, stage, contents, layout, has_verdict_strip, is_overview, backdrop };
        // The caption's height depends on its buttons, which depend on where Your changes fits.
        parts.contents.caption_height = caption_height(ctx, view, &parts.trimmed_caption());
        parts.layout = places(ctx.content_rect(), parts.contents);
        // A panel that hides the run has its own bar.
        parts.layout.bar.take_if(|_| view.hides_run());
        parts
    }

    pub(super) fn is_interactive(&self) -> bool {
        self.contents.controls != Controls::None
    }

    /// Whether Your changes is in its usual place. A phone has it in the action bar.
    fn lists_changes(&self) -> bool {
        let (mut free, mut metrics) = (self.layout.free, self.layout.metrics);
        if let Some(cards) = self.cards() {
            self.place_cards(cards, &mut free, &mut metrics);
        }
        self.layout.kind == LayoutKind::Phone
            || metrics == self.layout.metrics && metrics.is_some_and(fits_changes)
    }

    /// Cards may take the room of the `metrics`, but not while those are beside Details.
    pub(super) fn place_cards(
        &self,
        cards: &Cards,
        free: &mut Rect,
        metrics: &mut Option<Rect>,
    ) -> CardPlaces {
        if self.contents.details {
            CardPlaces::of(cards, free, &mut None)
        } else {
            let has_charts = metrics.is_some() && !self.contents.lead && !self.contents.lab;
            let mut places = CardPlaces::of(cards, free, metrics);
            // An action's strip needs what the cards have left of the scene.
            if has_charts && metrics.is_none() && !self.caption.focus.has_strip() {
                *metrics = places.take_chart_room(cards, free);
            }
            places
        }
    }

    /// The caption without the buttons that Your changes has. Without a quorum nothing else helps, so that repair stays.
    fn trimmed_caption(&self) -> Caption {
        let (mut caption, topic) = (self.caption.clone(), self.caption.topic);
        if topic != Topic::Selection && self.lists_changes() {
            caption.offers.retain(|offer| {
                !self.view.metrics.changes.replaces(offer) || topic == Topic::NoQuorum && offer.is_main
            });
        }
        // Only an embed has neither the arrow on Partition the network nor the cluster's settings.
        if self.contents.controls == Controls::Full {
            caption.offers.retain(|offer| !matches!(offer.intent, Intent::TakePen(Some(_))));
        } else {
            // An embed has little room, and its author chose what it shows.
            caption.offers.retain(|offer| offer.intent != Intent::ShowPage(Some(FullPage::Files)));
        }
        caption.offers.truncate(3);
        if !caption.caveat.is_empty() && !self.layout.metrics.is_some_and(is_large_column) {
            caption.body = format!("{} {}", caption.body, caption.caveat);
        }
        caption
    }

    pub(super) fn draw_caption(&self) {
        let &Parts { ctx, view, caption, contents, layout, backdrop, .. } = self;
        let Some(band) = layout.caption else { return };
        // The link to an action's lab follows the metrics where they have room for it, and otherwise the caption.
        let has_column = layout.metrics.is_some_and(is_large_column);
        let lab_link = caption.lab.filter(|_| contents.controls == Controls::Full && !has_column);

        if !contents.investigation {
            paint_fade(ctx, layout.free, backdrop);
        }
        let room = caption_room(ctx, view, band, &layout);
        area(ctx, "caption", band.with_min_y(0.0), Frame::new().fill(backdrop), |ui| {
            caption_ui(ui, view, &self.trimmed_caption(), lab_link, room);
        });
    }

    /// Draws what a lab or a scene shows in place of the cluster. Returns whether it is moving by itself.
    pub(super) fn draw_diagrams(&self, free: &mut Rect, out: &mut Outbox) -> bool {
        let &Parts { ctx, view, layout, backdrop, .. } = self;
        let mut is_animated = false;
        if let Some((diagram, place)) = view.diagram.as_ref().zip(layout.diagram) {
            area(ctx, "diagram", place, Frame::new().fill(backdrop), |ui| {
                is_animated = diagram_ui(ui, diagram, out);
            });
        }
        if let Some(replicas) = &view.scene.replicas {
            *free = stage_area(ctx, replicas, *free, &view.location, self.is_interactive());
        }
        let lab = view.lab.as_ref();
        let board = lab.and_then(|lab| lab.board.as_ref());
        if let Some((board, place)) = board.zip(layout.diagram) {
            area(ctx, "diagram", place, Frame::new().fill(backdrop), |ui| board_ui(ui, board));
        }
        if let Some((lab, place)) = lab.zip(layout.verdict) {
            let card = Rect::from_center_size(
                place.center() - vec2(0.0, 5.0),
                vec2((place.width() - 48.0).min(1_120.0), place.height() - 12.0),
            );
            area(ctx, "verdict", place, Frame::new().fill(backdrop), |ui| {
                verdict_ui(ui, lab, card);
            });
        }
        is_animated
    }

    /// Draws the action bar and the header. Returns the timeline's place, if that is inside the bar.
    pub(super) fn draw_bars(&self, out: &mut Outbox) -> Option<Rect> {
        let &Parts { ctx, view, layout, stage, .. } = self;
        let mut timeline = None;
        if let Some(place) = layout.bar {
            panel(ctx, "actions", place, |ui| timeline = action_bar_ui(ui, view, &layout, stage.around, out));
        }
        if layout.header.is_some() {
            area(ctx, "navigation", HeaderPlaces::of(ctx).buttons, Frame::NONE, |ui| header_ui(ui, view));
            ctx.set_sublayer(layer("caption"), layer("navigation"));
        }
        timeline
    }

    /// The cards explain the scene, so they go when it does.
    pub(super) fn cards(&self) -> Option<&'a Cards> {
        let Contents { diagram, quiz, investigation, lead, .. } = self.contents;
        let are_hidden = self.contents.scene_panel
            || diagram
            || quiz
            || self.view.scene.sides.is_some() && self.view.location.open_node().is_none()
            || investigation
            || lead && self.view.selected.is_none();
        (!are_hidden).then_some(&self.view.cards)
    }

    /// `place` is what the cards have left for the metrics.
    pub(super) fn draw_metrics(&self, place: Rect, free: Rect) {
        let &Parts { ctx, view, contents, layout, stage, backdrop, .. } = self;
        let lead = view.scene.lead.as_ref().filter(|_| contents.lead && !is_row(place));
        let is_opaque = stage.is_zoomed || layout.diagram.is_some() || place.top() >= free.bottom();
        let fill = backdrop.gamma_multiply(ctx.animate_bool(Id::new("metrics are opaque"), is_opaque));
        area(ctx, "metrics", place, Frame::new().fill(fill), |ui| {
            if let Some(lead) = lead {
                column_ui(ui, view, lead);
            } else if !contents.focused {
                let has_changes =
                    self.is_interactive() && layout.kind != LayoutKind::Phone && self.lists_changes();
                metrics_ui(ui, view, has_changes);
            }
        });
    }

    /// The strip makes way for cards that have taken the room of the `metrics`.
    pub(super) fn draw_strip(
        &self,
        metrics: Option<Rect>,
        free: &mut Rect,
        out: &mut Outbox,
    ) -> Option<Rangef> {
        let room = StripRoom {
            shows_gap: self.caption.focus.has_strip(),
            has_lead: self.layout.metrics.is_none(),
            is_interactive: self.is_interactive(),
        };
        let has_charts_instead = self.contents.details && metrics.is_some();
        if !has_charts_instead && (self.is_overview && metrics == self.layout.metrics || room.shows_gap) {
            strip_area(self.ctx, self.view, room, free, out)
        } else {
            None
        }
    }

    /// The timeline is on the bar's upper edge, below the strip's `time_axis`, unless it has a place `inside` the bar.
    pub(super) fn draw_timeline(&self, inside: Option<Rect>, time_axis: Option<Rangef>, out: &mut Outbox) {
        let &Parts { ctx, view, layout, .. } = self;
        let Some(bar) = layout.bar else { return };
        let edge = Rect::from_x_y_ranges(
            time_axis.map_or(bar.x_range(), |axis| axis.expand(7.0)),
            bar.top() - 8.0..=bar.top() + 8.0,
        );
        if !view.shows_attempts() && !view.lab.as_ref().is_some_and(LabView::hides_playback) {
            let expands = layout.kind == LayoutKind::Desktop;
            timeline_ui(ctx, &view.timeline, inside.unwrap_or(edge), expands, out);
        }
    }

    /// Draws Add a job if the queue is in view.
    pub(super) fn draw_add_job(&self, free: Rect) {
        let &Parts { ctx, view, caption, contents, layout, is_overview, .. } = self;
        let has_queue = is_overview
            && view.scene.name.is_none()
            && !contents.lead
            && caption.focus.shot == Shot::Cluster
            && free.height() >= 150.0;
        // A phone has it in the action bar.
        if has_queue
            && layout.kind != LayoutKind::Phone
            && self.is_interactive()
            && view.lab.is_none()
            && view.tab.is_none()
            && view.selected.is_none()
            && view.location.layers().pen.is_none()
            && !view.location.is_in_replay()
        {
            add_job_area(ctx, free);
        }
    }
}

/// Blends the top of the scene into the caption band.
fn paint_fade(ctx: &Context, free: Rect, color: Color32) {
    let fade = Rect::from_x_y_ranges(ctx.content_rect().x_range(), free.top()..=free.top() + 22.0);
    let mut mesh = Mesh::default();
    let clear = Color32::TRANSPARENT;
    for (corner, color) in [
        (fade.left_top(), color),
        (fade.right_top(), color),
        (fade.left_bottom(), clear),
        (fade.right_bottom(), clear),
    ] {
        mesh.colored_vertex(corner, color);
    }
    mesh.add_triangle(0, 1, 2);
    mesh.add_triangle(1, 2, 3);
    ctx.layer_painter(LayerId::background()).add(mesh);
}
