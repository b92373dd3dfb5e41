//! The whole page. Each part is an area of its own, so that it owns the pointer over it.
//!
//! Views go in; intents come out, with the room that is left to the scene.

use egui::{
    Area, Color32, Context, CursorIcon, Frame, Id, LayerId, Mesh, Order, Rangef, Rect, ScrollArea, Sense,
    Stroke, Ui, vec2,
};
use switchyard_actions::baseline::BaselineView;
use switchyard_actions::intent::Tab;
use switchyard_actions::thing::Thing;
use switchyard_lessons::lab::{BoardView, LabView};
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::backfill_gap::BackfillGap;
use switchyard_view::captions::{Caption, Shot};
use switchyard_view::cards::Cards;
use switchyard_view::diagram::DiagramView;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_view::forms::FormView;
use switchyard_view::import::Dialog;
use switchyard_view::inspector::InspectorView;
use switchyard_view::ledger::LedgerView;
use switchyard_view::legend::LegendView;
use switchyard_view::menu::MenuView;
use switchyard_view::metrics::MetricsView;
use switchyard_view::page::PageState;
use switchyard_view::scenes::SceneView;
use switchyard_view::tape::TapeView;

use crate::action_bar::{BarOutput, Enlarge, action_bar_ui};
use crate::backfill_gap::GapPlace;
use crate::caption::{caption_room, caption_ui};
use crate::cards::{CardPlaces, cards_ui};
use crate::details::details_ui;
use crate::focus::{KeyboardScroll, paint_focus_ring};
use crate::forms::form_ui;
use crate::header::{header_ui, navigation_rect, scene_name};
use crate::help::{help_ui, shortcuts_ui};
use crate::html::measured_height;
use crate::import::import_ui;
use crate::incident::IncidentUi;
use crate::lab::{board_ui, diagram_ui, has_many_buttons, has_worksheet, verdict_ui, worksheet_ui};
use crate::menu::menu_ui;
use crate::metrics::{is_large_column, metrics_ui};
use crate::outbox::Outbox;
use crate::panel_layout::{Contents, DETAILS_WIDTH, LayoutKind, places};
use crate::scene_layout::{DrawnStrip, StripRoom, add_job_area, column_ui, strip_area};
use crate::scene_tools::scene_tools_ui;
use crate::tab::TabView;
use crate::tape::timeline_ui;
use crate::ui_colours::UiColours;
use crate::widgets::show_scroll_bars;

/// Below a slider's chart, the worksheet scrolls if it is higher than this.
const BELOW_SLIDER: f32 = 110.0;

/// Everything that the page shows, except for the caption.
#[derive(Debug)]
pub struct PageView {
    pub state: PageState,
    pub scene: SceneView,
    pub bar: ActionBarView,
    pub metrics: MetricsView,
    pub tape: TapeView,
    /// The lab or incident that is being played.
    pub lab: Option<LabView>,
    /// What the lab's step shows in place of the scene.
    pub diagram: Option<DiagramView>,
    /// What the colors of jobs stand for.
    pub legend: LegendView,
    pub selected: Option<Thing>,
    pub inspector: Option<InspectorView>,
    pub cards: Cards,
    /// The backfill gap, while the caption asks for its time strip.
    pub gap: Option<BackfillGap>,
    /// The view in Details; none while that is closed.
    pub tab: Option<TabView>,
    /// The views that Details doesn't offer, because they don't apply to this run.
    pub hidden_tabs: Vec<Tab>,
    pub baseline: Option<BaselineView>,
    /// How much of the baseline has been computed, in percent, while it is far behind.
    pub baseline_progress: Option<u8>,
    /// The ledger of GPU-hours, while the charts are open.
    pub ledger: Option<LedgerView>,
    /// The import dialog, if open.
    pub import: Option<Dialog>,
    /// The actions for a thing, while that menu is open.
    pub menu: Option<MenuView>,
    /// The form for a job or a reservation, while one is open.
    pub form: Option<FormView>,
    pub has_manual: bool,
    pub has_essay: bool,
}

/// What the page is drawn over.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stage {
    pub around: Surroundings,
    /// Whether the camera is so close that the scene reaches behind the metrics.
    pub is_zoomed: bool,
}

/// The result of drawing the page.
#[derive(Clone, Debug)]
pub struct Drawn {
    /// The area left for the scene.
    pub free: Rect,
    pub caption: Option<Rect>,
    /// The control that is on top of the scene, which labels keep clear of.
    pub breadcrumb: Option<Rect>,
    /// The nodes in the time strip of backfill.
    pub gap: Vec<GapPlace>,
    /// The room for the script editor, while that is open.
    pub editor: Option<Rect>,

    /// Whether a diagram is moving by itself, and so needs another frame.
    pub is_animated: bool,
    /// The user's request to enlarge the page, if any.
    pub enlarge: Option<Enlarge>,
}

/// What the page keeps from one frame to the next.
#[derive(Debug)]
pub struct PageUi {
    pub incident: IncidentUi,
    details_width: f32,
    /// The greatest height of the worksheet in this step and at this width, so that the scene doesn't move with each word.
    worksheet: (Id, f32),
}

impl Default for PageUi {
    fn default() -> Self {
        PageUi { incident: IncidentUi::default(), details_width: DETAILS_WIDTH, worksheet: (Id::NULL, 120.0) }
    }
}

impl PageUi {
    pub fn ui(
        &mut self,
        ctx: &Context,
        view: &PageView,
        caption: &Caption,
        stage: Stage,
        out: &mut Outbox,
    ) -> Drawn {
        let (colors, controls) = (UiColours::of_context(ctx), stage.around.controls);
        let (lab, has_strip) =
            (view.lab.as_ref(), LayoutKind::of(ctx.content_rect(), controls) == LayoutKind::Desktop);
        let investigation =
            lab.and_then(|lab| lab.investigation.as_ref()).filter(|_| controls != Controls::None);
        let worksheet = lab.filter(|lab| investigation.is_none() && has_worksheet(lab, has_strip));
        let has_slider = matches!(view.diagram, Some(DiagramView::Slider(_)));
        let board = lab.and_then(|lab| lab.board.as_ref());
        let has_caption = controls != Controls::None || view.state.captions();
        // A close-up needs the room and has its own cards, and an embed without a caption is only a picture.
        let is_overview = has_caption && view.state.open_node.is_none() && !view.shows_attempts();
        let lead = view.scene.lead.as_ref().filter(|_| is_overview);
        let contents = Contents {
            controls,
            caption: has_caption,
            lab: view.lab.is_some(),
            many_buttons: view.lab.as_ref().is_some_and(has_many_buttons),
            worksheet: worksheet.map(|_| {
                self.worksheet.1.min(if has_slider && controls == Controls::Full {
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
            verdict: has_strip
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
            details: view.tab.is_some(),
            details_width: self.details_width,
            attempts: view.shows_attempts(),
            lead: lead.is_some(),
            wide_control: view.scene.name.is_some(),
        };
        let layout = places(ctx.content_rect(), contents);
        let (mut free, band) = (layout.free, layout.caption);
        // The link to an action's lab follows the metrics where they have room for it, and otherwise the caption.
        let has_column = layout.metrics.is_some_and(is_large_column);
        let lab_link = caption.lab.filter(|_| controls == Controls::Full && !has_column);

        if let Some(band) = band {
            if investigation.is_none() {
                paint_fade(ctx, free, colors.backdrop);
            }
            area(ctx, "caption", band.with_min_y(0.0), Frame::new().fill(colors.backdrop), |ui| {
                caption_ui(
                    ui,
                    caption,
                    lab_link,
                    caption_room(band, &layout, scene_name(view, band.width()).is_some()),
                );
            });
        }
        let mut is_animated = false;
        if let Some((diagram, place)) = view.diagram.as_ref().zip(layout.diagram) {
            area(ctx, "diagram", place, Frame::new().fill(colors.backdrop), |ui| {
                is_animated = diagram_ui(ui, diagram, out);
            });
        }
        if let Some(replicas) = &view.scene.replicas {
            free = crate::raft_by_hand::stage_area(
                ctx,
                replicas,
                free,
                view.state.open_tab().is_some(),
                controls != Controls::None,
            );
        }
        if let Some((board, place)) = board.zip(layout.diagram) {
            area(ctx, "diagram", place, Frame::new().fill(colors.backdrop), |ui| board_ui(ui, board));
        }
        if let Some((lab, place)) = lab.zip(layout.verdict) {
            let card = Rect::from_center_size(
                place.center() - vec2(0.0, 5.0),
                vec2((place.width() - 48.0).min(1_120.0), place.height() - 12.0),
            );
            area(ctx, "verdict", place, Frame::new().fill(colors.backdrop), |ui| {
                verdict_ui(ui, lab, card);
            });
        }
        if let Some((lab, place)) = worksheet.zip(layout.worksheet) {
            self.worksheet_area(ctx, lab, place, has_strip);
        }
        if let Some((lab, investigation)) = lab.zip(investigation) {
            free = self.incident.ui(ctx, lab, investigation, free, out);
        }
        let mut bar = BarOutput::default();
        if let Some(place) = layout.bar {
            panel(ctx, "actions", place, |ui| bar = action_bar_ui(ui, view, &layout, stage.around, out));
        }
        if let Some(header) = layout.header {
            let place = navigation_rect(header, layout.kind);
            area(ctx, "navigation", place, Frame::NONE, |ui| header_ui(ui, view, layout.kind, out));
            ctx.set_sublayer(layer("caption"), layer("navigation"));
        }
        let mut metrics = layout.metrics;
        let has_tools = view.tab.is_some() && layout.kind == LayoutKind::Desktop && view.lab.is_none();
        // The cards explain the scene, so they go when it does.
        let no_cards = Cards::default();
        let shown_cards = if contents.diagram
            || contents.quiz
            || contents.investigation
            || contents.lead && view.selected.is_none()
        {
            &no_cards
        } else {
            &view.cards
        };
        let cards = CardPlaces::of(shown_cards, &mut free, &mut metrics);
        if let Some(place) = metrics {
            let is_opaque = stage.is_zoomed || layout.diagram.is_some() || place.top() >= free.bottom();
            let fill =
                colors.backdrop.gamma_multiply(ctx.animate_bool(Id::new("metrics are opaque"), is_opaque));
            area(ctx, "metrics", place, Frame::new().fill(fill), |ui| {
                if let Some(lead) = lead.filter(|_| metrics == layout.metrics) {
                    column_ui(ui, view, lead, out);
                } else if !contents.focused {
                    metrics_ui(ui, &view.metrics, out);
                }
            });
        }
        let mut editor = None;
        if contents.attempts {
            let frame = Frame::new().fill(colors.backdrop).inner_margin(vec2(8.0, 2.0));
            area(ctx, "details", free, frame, |ui| editor = Some(crate::script::room_ui(ui, out)));
        } else if let Some((tab, place)) = view.tab.as_ref().zip(layout.details) {
            panel(ctx, "details", place, |ui| {
                editor = details_ui(ui, view, tab, controls, out);
                if layout.kind == LayoutKind::Desktop {
                    self.resize_ui(ui, place);
                }
            });
        }
        if has_tools {
            free = scene_tools_ui(ctx, view, free, out);
        }
        let room = StripRoom {
            shows_gap: caption.focus.shows_gap,
            has_lead: layout.metrics.is_none(),
            is_interactive: controls != Controls::None,
        };
        let strip = if is_overview && metrics == layout.metrics || room.shows_gap {
            strip_area(ctx, view, room, &mut free, out)
        } else {
            DrawnStrip::default()
        };
        if let Some(place) = layout.bar {
            timeline_area(ctx, view, (place, layout.kind), bar.timeline, strip.time_axis, out);
        }
        let has_queue = is_overview
            && view.scene.name.is_none()
            && !contents.lead
            && !room.shows_gap
            && caption.focus.shot == Shot::Cluster
            && free.height() >= 150.0;
        let add_job = (has_queue
            && room.is_interactive
            && lab.is_none()
            && view.tab.is_none()
            && view.selected.is_none()
            && view.state.pen.is_none()
            && !view.state.is_following)
            .then(|| add_job_area(ctx, free, layout.kind == LayoutKind::Phone, out));
        let breadcrumb = cards_ui(
            ctx,
            (shown_cards, view.legend.by.palette()),
            (cards, free),
            controls != Controls::None,
            out,
        );

        dialogs_ui(ctx, view, out);

        Drawn {
            free,
            caption: band,
            breadcrumb: breadcrumb.or(add_job),
            gap: strip.gap,
            editor,
            is_animated,
            enlarge: bar.enlarge,
        }
    }

    fn worksheet_area(&mut self, ctx: &Context, lab: &LabView, place: Rect, has_strip: bool) {
        let key = Id::new((&lab.title, &lab.step, lab.note.is_some(), place.width() as u32));
        panel(ctx, "worksheet", place, |ui| worksheet_ui(ui, key, lab, has_strip));
        if let Some(height) = measured_height(ctx, key)
            && (self.worksheet.0 != key || self.worksheet.1 < height)
        {
            self.worksheet = (key, height);
        }
    }

    /// The left edge of Details can be dragged.
    fn resize_ui(&mut self, ui: &Ui, panel: Rect) {
        let edge = ui.interact(panel.with_max_x(panel.left() + 8.0), ui.id().with("resize"), Sense::DRAG);
        let edge = edge.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
        if edge.hovered() || edge.dragged() {
            ui.painter().vline(panel.left() + 1.0, panel.y_range(), Stroke::new(2.0, UiColours::of(ui).info));
        }
        if let Some(pointer) = edge.interact_pointer_pos().filter(|_| edge.dragged()) {
            self.details_width = panel.right() - pointer.x + 4.0;
        }
    }
}

/// Draws the dialogs on top of all panels.
pub(crate) fn dialogs_ui(ctx: &Context, view: &PageView, out: &mut Outbox) {
    if view.state.help {
        match &view.scene.cover {
            Some(cover) => shortcuts_ui(ctx, cover.shortcuts),
            None => help_ui(ctx, &view.legend),
        }
    }
    if let Some(import) = &view.import {
        import_ui(ctx, import, out);
    }
    if let Some(form) = &view.form {
        form_ui(ctx, form, out);
    }
    if let Some(menu) = &view.menu {
        menu_ui(ctx, menu);
    }
    paint_focus_ring(ctx);
}

/// The timeline is on the bar's upper edge, below the strip's `time_axis`, unless it has a place `inside` the bar.
fn timeline_area(
    ctx: &Context,
    view: &PageView,
    (bar, kind): (Rect, LayoutKind),
    inside: Option<Rect>,
    time_axis: Option<Rangef>,
    out: &mut Outbox,
) {
    let edge = Rect::from_x_y_ranges(
        time_axis.map_or(bar.x_range(), |axis| axis.expand(7.0)),
        bar.top() - 8.0..=bar.top() + 8.0,
    );
    if !view.shows_attempts() && !view.lab.as_ref().is_some_and(LabView::hides_playback) {
        // Over HTML, the canvas wouldn't notice the pointer leaving the expanded timeline.
        let is_below_html =
            view.lab.as_ref().is_some_and(|lab| lab.board.is_some() || lab.investigation.is_some());
        timeline_ui(
            ctx,
            &view.tape,
            inside.unwrap_or(edge),
            !is_below_html && kind == LayoutKind::Desktop,
            out,
        );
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

/// Contents may be longer than their room; a scroll bar that is always in sight says so.
pub(crate) fn scrolling(ui: &mut Ui, add: &mut dyn FnMut(&mut Ui)) {
    show_scroll_bars(ui);
    let scroll = ScrollArea::vertical().auto_shrink([false, true]).min_scrolled_height(0.0);
    scroll.max_height(ui.available_height()).show_with_keys(ui, add);
}

pub(crate) fn layer(name: &str) -> LayerId {
    LayerId::new(Order::Middle, Id::new(name))
}

/// An opaque area with a line along its top and its left edge.
fn panel(ctx: &Context, name: &str, rect: Rect, add: impl FnOnce(&mut Ui)) {
    let colors = UiColours::of_context(ctx);
    area(ctx, name, rect, Frame::new().fill(colors.panel), add);
    let (painter, line) = (ctx.layer_painter(layer(name)), Stroke::new(1.0, colors.line));
    painter.hline(rect.x_range(), rect.top() + 0.5, line);
    if rect.left() > 0.0 {
        painter.vline(rect.left() + 0.5, rect.y_range(), line);
    }
}

/// An area that fills its rectangle, and takes no more room whatever is put into it.
pub(crate) fn area(ctx: &Context, name: &str, rect: Rect, frame: Frame, add: impl FnOnce(&mut Ui)) {
    area_at(ctx, layer(name), rect, frame, add);
}

pub(crate) fn area_at(ctx: &Context, layer: LayerId, rect: Rect, frame: Frame, add: impl FnOnce(&mut Ui)) {
    let area = Area::new(layer.id).order(layer.order).fixed_pos(rect.min).movable(false).constrain(false);
    area.fade_in(false).show(ctx, |ui| {
        ui.set_clip_rect(rect);
        ui.set_min_size(rect.size());
        ui.painter().rect_filled(rect, 0.0, frame.fill);
        add(&mut ui.new_child(egui::UiBuilder::new().max_rect(rect - frame.inner_margin)));
    });
}
