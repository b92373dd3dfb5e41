//! The whole page. Each part is an area of its own, so that it owns the pointer over it.
//!
//! Views go in; intents come out, with the room that is left to the scene.

mod parts;

use egui::{
    Area, Context, CursorIcon, Frame, Id, LayerId, Margin, Order, Rect, ScrollArea, Sense, Stroke, Ui,
};
use switchyard_actions::baseline::BaselineView;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Tab;
use switchyard_controls::location::Location;
use switchyard_lessons::lab::LabView;
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::backfill_gap::BackfillGap;
use switchyard_view::captions::Caption;
use switchyard_view::cards::Cards;
use switchyard_view::diagram::DiagramView;
use switchyard_view::embed::Surroundings;
use switchyard_view::forms::FormView;
use switchyard_view::inspector::InspectorView;
use switchyard_view::ledger::LedgerView;
use switchyard_view::legend::LegendView;
use switchyard_view::menu::MenuView;
use switchyard_view::metrics::MetricsView;
use switchyard_view::options::ViewOptions;
use switchyard_view::scenes::SceneView;
use switchyard_view::timeline::TimelineView;

use self::parts::Parts;
use crate::cards::cards_ui;
use crate::details::details_ui;
use crate::files::loading_ui;
use crate::focus::{KeyboardScroll, paint_focus_ring};
use crate::forms::form_ui;
use crate::help::{help_ui, shortcuts_ui};
use crate::html::{cover_scene, measured_height};
use crate::incident::IncidentUi;
use crate::lab::worksheet_ui;
use crate::menu::menu_ui;
use crate::outbox::Outbox;
use crate::panel_layout::{DETAILS_WIDTH, LayoutKind};
use crate::scene_panel::scene_panel_ui;
use crate::script::EditorRoom;
use crate::tab::TabView;
use crate::ui_colors::UiColors;
use crate::widgets::{paint_card, show_scroll_bars};

/// Everything that the page shows, except for the caption.
#[derive(Debug)]
pub struct PageView {
    pub location: Location,
    pub options: ViewOptions,
    /// The names of the location's levels.
    pub breadcrumb: Vec<String>,
    pub scene: SceneView,
    pub bar: ActionBarView,
    pub metrics: MetricsView,
    pub timeline: TimelineView,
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
    /// The fraction read and a label, while files are loading outside Your files.
    pub loading: Option<(f32, String)>,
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
    /// The room for the script editor, while that is open.
    pub editor: Option<EditorRoom>,

    /// Whether a diagram is moving by itself, and so needs another frame.
    pub is_animated: bool,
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
        let parts = Parts::of(self, ctx, view, caption, stage);
        let (mut free, mut metrics) = (parts.layout.free, parts.layout.metrics);
        parts.draw_caption();
        let is_animated = parts.draw_diagrams(&mut free, out);
        self.draw_lesson(&parts, &mut free, out);
        let timeline = parts.draw_bars(out);

        let no_cards = Cards::default();
        let cards = parts.cards().unwrap_or(&no_cards);
        let card_places = parts.place_cards(cards, &mut free, &mut metrics);
        if let Some(place) = metrics {
            parts.draw_metrics(place, free);
        }
        self.draw_details(&parts, out);
        let editor = scene_panel_ui(ctx, view, &parts.layout, &mut free, out);
        let time_axis = parts.draw_strip(metrics, &mut free, out);
        parts.draw_timeline(timeline, time_axis, out);
        parts.draw_add_job(free);
        cards_ui(ctx, (cards, view.legend.by.palette()), card_places);
        dialogs_ui(ctx, view, out);

        Drawn { free, caption: parts.layout.caption, editor, is_animated }
    }

    /// Draws a lab's worksheet, or an incident's cards.
    fn draw_lesson(&mut self, parts: &Parts<'_>, free: &mut Rect, out: &mut Outbox) {
        let &Parts { ctx, view, contents, layout, .. } = parts;
        let Some(lab) = &view.lab else { return };
        if let Some(place) = contents.worksheet.and(layout.worksheet) {
            self.worksheet_area(ctx, lab, place, parts.has_verdict_strip);
        }
        if let Some(investigation) = lab.investigation.as_ref().filter(|_| contents.investigation) {
            *free = self.incident.ui(ctx, lab, investigation, *free, out);
        }
    }

    fn draw_details(&mut self, parts: &Parts<'_>, out: &mut Outbox) {
        let &Parts { ctx, view, contents, layout, backdrop, .. } = parts;
        if let Some((tab, place)) = view.tab.as_ref().zip(layout.details) {
            // The timeline reaches above the action bar.
            let place = place.with_max_y(place.bottom() - layout.bar.map_or(0.0, |_| 8.0));
            let margin = match layout.kind {
                LayoutKind::Desktop => Margin { left: 8, right: 24, top: 4, bottom: 4 },
                _ => Margin::ZERO,
            };
            area(ctx, "details", place, Frame::new().fill(backdrop).inner_margin(margin), |ui| {
                paint_card(ui, ui.max_rect());
                details_ui(ui, view, tab, contents.controls, out);
                if layout.kind == LayoutKind::Desktop {
                    self.resize_ui(ui, place);
                }
            });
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
        let edge = ui.interact(panel.with_max_x(panel.left() + 12.0), ui.id().with("resize"), Sense::DRAG);
        let edge = edge.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
        if edge.hovered() || edge.dragged() {
            ui.painter().vline(
                panel.left() + 8.0,
                ui.max_rect().y_range(),
                Stroke::new(2.0, UiColors::of(ui).info),
            );
        }
        if let Some(pointer) = edge.interact_pointer_pos().filter(|_| edge.dragged()) {
            self.details_width = panel.right() - pointer.x + 4.0;
        }
    }
}

/// Draws the dialogs on top of all panels.
pub(crate) fn dialogs_ui(ctx: &Context, view: &PageView, out: &mut Outbox) {
    crate::header::main_menu_ui(ctx, view);
    if view.location.layers().settings {
        crate::cluster_settings::cluster_settings_ui(ctx, view);
    }
    if view.location.layers().legend {
        crate::legend::legend_ui(ctx, &view.legend);
    }
    if view.location.layers().help {
        match &view.scene.cover {
            Some(cover) => shortcuts_ui(ctx, cover.shortcuts),
            None => help_ui(ctx),
        }
    }
    if let Some(progress) = &view.loading {
        loading_ui(ctx, progress);
    }
    if let Some(form) = &view.form {
        form_ui(ctx, form, out);
    }
    if let Some(menu) = &view.menu {
        menu_ui(ctx, menu);
    }
    paint_focus_ring(ctx);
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
pub(crate) fn panel(ctx: &Context, name: &str, rect: Rect, add: impl FnOnce(&mut Ui)) {
    let colors = UiColors::of_context(ctx);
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
        if frame.fill.is_opaque() {
            cover_scene(ctx, rect);
        }
        add(&mut ui.new_child(egui::UiBuilder::new().max_rect(rect - frame.inner_margin)));
    });
}
