//! The whole page, as the regions that the browser lays out.
//!
//! Views go in; intents come out, with the room that is left to the scene.

mod layout;
mod parts;

use egui::{Context, CursorIcon, Rect, ScrollArea, Sense, Stroke, Ui, UiBuilder};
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
use switchyard_view::present::PresentView;
use switchyard_view::scenes::SceneView;
use switchyard_view::timeline::TimelineView;

pub use self::layout::MIDDLE;
pub(crate) use self::layout::{ActionsPlace, FEW_ACTIONS, Layout, LayoutKind, MetricsPlace, ONE_ROW};
use self::parts::Parts;
use crate::cards::cards_ui;
use crate::context_menu::menu_ui;
use crate::details::details_ui;
use crate::files::loading_ui;
use crate::focus::{KeyboardScroll, paint_focus_ring};
use crate::forms::form_ui;
use crate::help::{help_ui, shortcuts_ui};
use crate::html::{self, Region, Slot, room, text};
use crate::incident::IncidentUi;
use crate::lab::worksheet_ui;
use crate::outbox::Outbox;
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
    /// Set while the run is being presented.
    pub present: Option<PresentView>,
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
    /// Whether the page is embedded, so that its author may have made some of the changes.
    pub is_framed: bool,
    pub has_manual: bool,
    pub has_essay: bool,
}

/// What the page is drawn over.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stage {
    pub around: Surroundings,
    /// Whether the camera is so close that the scene reaches behind the metrics.
    pub is_zoomed: bool,
    /// Whether the camera has been moved by hand, so that the page offers to reset it.
    pub is_moved: bool,
}

/// The result of drawing the page.
#[derive(Clone, Debug)]
pub struct Drawn {
    /// The area left for the scene, once the browser has reported it.
    pub free: Option<Rect>,
    pub caption: Option<Rect>,
    /// The room for the script editor, while that is open.
    pub editor: Option<EditorRoom>,

    /// Whether a diagram is moving by itself, and so needs another frame.
    pub is_animated: bool,
}

/// What the page keeps from one frame to the next.
#[derive(Debug, Default)]
pub struct PageUi {
    pub incident: IncidentUi,
    /// The width that the visitor has dragged Details to.
    details_width: Option<f32>,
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
        let layout = Layout::of(ctx, view, stage.around.controls, caption.focus.has_strip());
        let parts = Parts { ctx, view, caption, stage, layout };
        layout.arrange(ctx);
        html::arrange(ctx, "data-presenting", view.present.is_some());
        html::arrange(ctx, "data-embed", view.is_plain_embed());
        let scene = room(ctx, "small scene").or_else(|| room(ctx, "scene"));
        let mut free = scene.unwrap_or(ctx.content_rect());
        parts.draw_top();
        let is_animated = parts.draw_diagrams(&mut free, out);
        self.draw_lesson(&parts, &mut free, out);
        let editor = scene_panel_ui(ctx, view, &layout, &mut free, out);
        let time_axis = parts.draw_strip(out);
        if let Some(slot) = layout.cards {
            cards_ui(ctx, &view.cards, view.legend.by.palette(), slot);
        }
        parts.draw_metrics();
        self.draw_details(&parts, out);
        parts.draw_bar(time_axis, out);
        parts.draw_corners(free);
        dialogs_ui(ctx, view, out);
        Drawn { free: scene.map(|_| free), caption: room(ctx, "caption"), editor, is_animated }
    }

    /// Draws a lab's worksheet, or an incident's cards.
    fn draw_lesson(&mut self, parts: &Parts<'_>, free: &mut Rect, out: &mut Outbox) {
        let &Parts { ctx, view, layout, .. } = parts;
        let Some(lab) = &view.lab else { return };
        if let Some(slot) = layout.worksheet {
            let has_slider = matches!(view.diagram, Some(DiagramView::Slider(_)));
            html::arrange(ctx, "data-slider", has_slider && layout.has_header());
            let has_verdict_strip = layout.kind == LayoutKind::Desktop;
            Region::Panel.show(ctx, "worksheet", slot, |ui| worksheet_ui(ui, lab, has_verdict_strip));
        }
        if let Some(investigation) = lab.investigation.as_ref().filter(|_| layout.has_investigation) {
            *free = self.incident.ui(ctx, lab, investigation, out).unwrap_or(*free);
        }
    }

    fn draw_details(&mut self, parts: &Parts<'_>, out: &mut Outbox) {
        let &Parts { ctx, view, layout, .. } = parts;
        let Some(tab) = view.tab.as_ref().filter(|_| layout.has_details && !view.docks_editor()) else {
            return;
        };
        if let Some(width) = self.details_width {
            html::arrange(ctx, "--details-width", format_args!("{width:.0}px"));
        }
        Region::Backdrop.show(ctx, "details", Slot::Side, |ui| {
            html::show(ui, "details", text("div", "").reported_as("details card"));
            let Some(card) = room(ctx, "details card") else { return };
            paint_card(ui, card);
            details_ui(&mut ui.new_child(UiBuilder::new().max_rect(card)), view, tab, layout.controls, out);
            if layout.kind == LayoutKind::Desktop {
                self.resize_ui(ui, ui.max_rect());
            }
        });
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
            self.details_width = Some(panel.right() - pointer.x + 4.0);
        }
    }
}

/// Draws the dialogs on top of all panels.
fn dialogs_ui(ctx: &Context, view: &PageView, out: &mut Outbox) {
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
