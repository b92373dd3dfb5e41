//! Shows the parts of the page that keep no state.

use egui::{Color32, Context, Id, LayerId, Mesh, Rangef, Rect};
use switchyard_controls::intent::{FullPage, Intent};
use switchyard_lessons::lab::LabView;
use switchyard_view::captions::{Caption, Shot, Topic};
use switchyard_view::embed::Controls;

use super::layout::{ActionsPlace, DiagramPlace, Layout, LayoutKind, MetricsPlace};
use super::{PageView, Stage};
use crate::action_bar::action_bar_ui;
use crate::caption::caption_ui;
use crate::header::header_ui;
use crate::html::{self, Region, Slot, room};
use crate::lab::{board_ui, diagram_ui, verdict_ui};
use crate::metrics::metrics;
use crate::outbox::Outbox;
use crate::raft_by_hand::stage_ui;
use crate::scene_layout::{StripOptions, add_job_ui, camera_buttons_ui, lead_column, strip_ui};
use crate::slide_figure::figure_ui;
use crate::timeline::timeline_ui;
use crate::ui_colors::UiColors;

pub(super) struct Parts<'a> {
    pub ctx: &'a Context,
    pub view: &'a PageView,
    pub caption: &'a Caption,
    pub stage: Stage,
    pub layout: Layout,
}

impl Parts<'_> {
    /// The caption without the buttons that Your changes has. Without a quorum nothing else helps, so that repair stays.
    fn trimmed_caption(&self) -> Caption {
        let (mut caption, topic) = (self.caption.clone(), self.caption.topic);
        if topic != Topic::Selection && self.layout.lists_changes() {
            caption.offers.retain(|offer| {
                !self.view.metrics.changes.replaces(offer) || topic == Topic::NoQuorum && offer.is_main
            });
        }
        if self.layout.controls != Controls::Full {
            // An embed has little room, and its author chose what it shows.
            caption.offers.retain(|offer| offer.intent != Intent::ShowPage(Some(FullPage::Files)));
        }
        caption.offers.truncate(3);
        if self.layout.controls != Controls::Full {
            caption.lab = None;
        }
        if !caption.caveat.is_empty() {
            caption.body = format!("{} {}", caption.body, caption.caveat);
        }
        caption
    }

    pub(super) fn draw_top(&self) {
        let &Parts { ctx, view, layout, .. } = self;
        if layout.has_header() {
            header_ui(ctx, view);
        }
        if layout.has_caption {
            Region::Backdrop.show(ctx, "caption", Slot::Top, |ui| {
                if !layout.has_investigation {
                    paint_fade(ctx, ui.max_rect(), UiColors::of(ui).backdrop);
                }
                caption_ui(ui, view, &self.trimmed_caption());
            });
        }
    }

    /// Draws what a lab or a scene shows in place of the cluster. Returns whether it is moving by itself.
    pub(super) fn draw_diagrams(&self, free: &mut Rect, out: &mut Outbox) -> bool {
        let &Parts { ctx, view, layout, .. } = self;
        let (lab, mut is_animated) = (view.lab.as_ref(), false);
        if let Some(place) = layout.diagram {
            let is_over = matches!(place, DiagramPlace::OverScene | DiagramPlace::WithThumbnail);
            Region::Backdrop.show(ctx, "diagram", if is_over { Slot::Scene } else { Slot::Stage }, |ui| {
                if let Some(board) = lab.and_then(|lab| lab.board.as_ref()) {
                    board_ui(ui, board);
                } else if let Some(figure) = view.slide_figure() {
                    figure_ui(ui, figure);
                } else if let Some(diagram) = &view.diagram {
                    is_animated = diagram_ui(ui, diagram, out);
                }
            });
        } else if let Some(replicas) = &view.scene.replicas {
            *free = stage_ui(ctx, replicas, *free, &view.location, layout.is_interactive());
        }
        if let Some(lab) = lab.filter(|_| layout.has_verdict) {
            Region::Backdrop.show(ctx, "verdict", Slot::Below, |ui| verdict_ui(ui, lab));
        }
        is_animated
    }

    pub(super) fn draw_metrics(&self) {
        let &Parts { ctx, view, layout, stage, .. } = self;
        let Some(place) = layout.metrics else { return };
        let (region, slot) = match place {
            MetricsPlace::Column { .. } => {
                let is_opaque = stage.is_zoomed || layout.diagram.is_some();
                let opacity = ctx.animate_bool(Id::new("metrics are opaque"), is_opaque);
                (Region::Filled(UiColors::of_context(ctx).backdrop.gamma_multiply(opacity)), Slot::Side)
            }
            MetricsPlace::Card | MetricsPlace::Row => (Region::Backdrop, Slot::Below),
        };
        region.show(ctx, "metrics", slot, |ui| {
            let content = match view.scene.lead.as_ref().filter(|_| layout.has_lead && slot == Slot::Side) {
                Some(lead) => lead_column(ui, view, lead, layout.has_large_column()),
                None if layout.is_focused => html::text("div", ""),
                None => {
                    let has_changes =
                        layout.is_interactive() && !layout.has_changes_in_bar && layout.lists_changes();
                    metrics(ui, view, &layout, place, has_changes)
                }
            };
            html::show(ui, "metrics", content);
        });
    }

    /// Returns where the timeline has to be to line up with the strip's chart.
    pub(super) fn draw_strip(&self, out: &mut Outbox) -> Option<Rangef> {
        let layout = self.layout;
        let options = StripOptions {
            shows_gap: self.caption.focus.has_strip(),
            has_lead: layout.metrics.is_none(),
            is_interactive: layout.is_interactive(),
        };
        let has_charts_instead = layout.has_details && layout.metrics.is_some();
        if !has_charts_instead && (layout.is_overview && !layout.cards_come_first || options.shows_gap) {
            strip_ui(self.ctx, self.view, options, out)
        } else {
            None
        }
    }

    /// The timeline is on the bar's upper edge, below the strip's `time_axis`, unless it has a room inside the bar.
    pub(super) fn draw_bar(&self, time_axis: Option<Rangef>, out: &mut Outbox) {
        let &Parts { ctx, view, layout, stage, .. } = self;
        // A panel that hides the run has its own bar.
        if !layout.is_interactive() || view.hides_run() {
            return;
        }
        Region::Panel
            .show(ctx, "actions", Slot::Bottom, |ui| action_bar_ui(ui, view, &layout, stage.around, out));
        let line = match layout.actions {
            ActionsPlace::BesidePlayback => room(ctx, "actions").map(|bar| {
                let range = time_axis.map_or(bar.x_range(), |axis| axis.expand(7.0));
                Rect::from_x_y_ranges(range, Rangef::point(bar.top()).expand(8.0))
            }),
            _ => room(ctx, "timeline"),
        };
        let is_hidden = view.shows_attempts()
            || view.has_phases()
            || view.lab.as_ref().is_some_and(LabView::hides_playback);
        if let Some(line) = line.filter(|_| !is_hidden) {
            timeline_ui(ctx, &view.timeline, line, layout.kind == LayoutKind::Desktop, out);
        }
    }

    /// Draws the buttons in the scene's corners: Add a job if the queue is in view, and those that move the camera.
    pub(super) fn draw_corners(&self, free: Rect) {
        let &Parts { ctx, view, caption, layout, stage, .. } = self;
        let has_queue = layout.is_overview
            && view.scene.name.is_none()
            && !layout.has_lead
            && caption.focus.shot == Shot::Cluster
            && free.height() >= 150.0;
        let is_free = layout.is_interactive() && view.location.layers().pen.is_none();
        // A phone has these in its menus.
        let is_plain = has_queue
            && is_free
            && layout.kind != LayoutKind::Phone
            && layout.has_header()
            && view.lab.is_none()
            && !view.has_phases()
            && view.tab.is_none()
            && view.selected.is_none()
            && !view.location.is_in_replay();
        if is_plain {
            add_job_ui(ctx, free);
        }
        let can_reset = stage.is_moved
            && is_free
            && !view.hides_run()
            && layout.diagram.is_none()
            && free.height() >= 150.0;
        camera_buttons_ui(
            ctx,
            free,
            is_plain && view.bar.has_gpu_network && free.width() >= 700.0,
            can_reset,
        );
    }
}

/// Blends the top of the scene into the caption's `band`.
fn paint_fade(ctx: &Context, band: Rect, color: Color32) {
    let fade = Rect::from_x_y_ranges(band.x_range(), band.bottom()..=band.bottom() + 22.0);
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
