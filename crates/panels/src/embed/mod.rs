//! The page as a figure in an article: the scene, one sentence or a lab's card, a slim bar, and at most one tab.

mod bar;
mod sentence;

use egui::{
    Align, Align2, Context, Frame, Id, Label, LayerId, Layout, Margin, Order, Rect, Stroke, Ui, UiBuilder,
    vec2,
};
use switchyard_view::embed::{
    BESIDE, Controls, FigureContents, Surroundings, TAB_TITLE, figure_places, tab_title,
};
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::panel_layout;

pub use self::bar::Enlarge;
use crate::access::{Accessible, group};
use crate::charts::first_charts_ui;
use crate::dock::tab_ui;
use crate::gantt::{gantt_legend, gantt_ui};
use crate::inspector::inspector_ui;
use crate::lab::lab_ui;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::{PageView, area, dialogs, lone_policies, plain, rect, scrolling, toast_area};
use crate::raft::logs;
use crate::tab::TabView;
use crate::toast::Toast;
use crate::ui_colours::UiColours;
use crate::widgets::{icon_button, medium_font, muted};

const CARD_MARGIN: Margin = Margin { left: 14, right: 12, top: 8, bottom: 10 };

/// What a figure keeps from one drawing to the next.
#[derive(Debug, Default)]
pub struct Figure {
    /// The card's greatest height with these contents and at this width: the scene must not move with each word.
    card: Option<(Id, f32)>,
    /// Only a tab that was seen leaves its title behind when it is folded.
    last_tab: Option<Tab>,
    /// What the visitor has asked of the browser.
    pub enlarge: Option<Enlarge>,
}

impl Figure {
    /// Draws the figure; returns what is left to the scene. `asked` is the tab that was opened, even if it is folded now.
    pub fn ui(
        &mut self,
        ctx: &Context,
        view: &PageView,
        (around, asked): (Surroundings, Option<Tab>),
        toast: Option<&Toast>,
        out: &mut Outbox,
    ) -> Rect {
        let has_controls = around.controls != Controls::None;
        let open = view.tab.as_ref().map(TabView::tab);
        let tab = open.or(self.last_tab.filter(|tab| has_controls && asked == Some(*tab)));
        self.last_tab = tab;
        let contents = FigureContents {
            controls: around.controls,
            tab: tab.map(|tab| (tab, open.is_some())),
            inspecting: view.inspector.is_some() && open != Some(Tab::Selected),
            lab: view.lab.is_some(),
            card_height: self.card.map_or(60.0, |(_, height)| height),
        };
        let places = figure_places(plain(ctx.content_rect()), contents);
        panel(ctx, "card", places.card, CARD_MARGIN, &mut |ui| self.card_ui(ui, view, out));
        panel(ctx, "top", places.bar, Margin::symmetric(6, 0), &mut |ui| {
            self.enlarge = bar::bar_ui(ui, view, around.full_screen, out).or(self.enlarge);
        });
        if let Some(tab) = tab {
            let margin = Margin { left: 14, right: 12, top: 0, bottom: if open.is_some() { 4 } else { 0 } };
            panel(ctx, "dock", places.tab, margin, &mut |ui| lone_tab(ui, tab, view, has_controls, out));
        }
        if let Some(inspector) = &view.inspector {
            panel(ctx, "inspector", places.inspector, CARD_MARGIN, &mut |ui| {
                inspector_ui(ui, inspector, out);
            });
        }
        let free = rect(places.free);
        if view.policies {
            lone_policies(ctx, view, free, out);
        }
        if let Some(toast) = toast.filter(|toast| has_controls && toast.is_answer() && view.import.is_none())
        {
            toast_area(ctx, toast, free.center_top() + vec2(0.0, 8.0), Align2::CENTER_TOP);
        }
        dialogs(ctx, view, out);
        free
    }

    fn card_ui(&mut self, ui: &mut Ui, view: &PageView, out: &mut Outbox) {
        let step = view.lab.as_ref().map(|lab| (&lab.title, &lab.step, lab.note.is_some()));
        let contents = Id::new((step, view.card.touched, ui.available_width() as u32));
        let is_narrow = ui.ctx().content_rect().width() < BESIDE;
        ui.spacing_mut().button_padding = vec2(11.0, 6.0);
        scrolling(ui, &mut |ui| {
            match &view.lab {
                // On a phone the table would take the place of the charts, which say the same.
                Some(lab) => lab_ui(ui, lab, view.card.baseline.as_ref().filter(|_| !is_narrow), true, out),
                None => sentence::sentence_ui(ui, &view.card, is_narrow, out),
            }
            let height = ui.min_rect().height().ceil() + CARD_MARGIN.sum().y;
            if !ui.is_sizing_pass() && self.card.is_none_or(|(of, most)| of != contents || most < height) {
                self.card = Some((contents, height));
            }
        });
    }
}

/// A panel with a line along each edge that is not the figure's own.
fn panel(
    ctx: &Context,
    name: &str,
    place: Option<panel_layout::Rect>,
    margin: Margin,
    add: &mut dyn FnMut(&mut Ui),
) {
    let has_room = |place: &Rect| (place.size() - margin.sum()).min_elem() > 0.0;
    let Some(place) = place.map(rect).filter(has_room) else { return };
    let (colours, page) = (UiColours::of_context(ctx), ctx.content_rect());
    area(ctx, name, place, Frame::new().fill(colours.panel).inner_margin(margin), add);
    let painter = ctx.layer_painter(LayerId::new(Order::Middle, Id::new(name)));
    let line = Stroke::new(1.0, colours.line);
    if place.top() > page.top() {
        painter.hline(place.x_range(), place.top() + 0.5, line);
    }
    if place.right() < page.right() {
        painter.vline(place.right() - 0.5, place.y_range(), line);
    }
}

/// One tab under its title, without the others and without its tools.
fn lone_tab(ui: &mut Ui, tab: Tab, view: &PageView, folds: bool, out: &mut Outbox) {
    // Rows as close as for a mouse: here they are read more than touched.
    ui.spacing_mut().interact_size.y = 24.0;
    ui.spacing_mut().button_padding = vec2(8.0, 3.0);
    let (title, body) = ui.max_rect().split_top_bottom_at_y(ui.max_rect().top() + TAB_TITLE);
    let mut row = ui.new_child(UiBuilder::new().max_rect(title).layout(Layout::left_to_right(Align::Center)));
    row.add(Label::new(muted(ui, tab_title(tab)).font(medium_font(12.0))).truncate()).heading();
    let mut row = ui.new_child(UiBuilder::new().max_rect(title).layout(Layout::right_to_left(Align::Center)));
    row.spacing_mut().item_spacing.x = 6.0;
    let (icon, words) = if view.tab.is_some() { (Icon::Down, "Fold") } else { (Icon::Up, "Unfold") };
    if folds && icon_button(&mut row, icon, false, words).clicked() {
        out.send(Intent::ToggleDock);
    }
    let Some(shown) = &view.tab else { return };
    if let TabView::Gantt(gantt) = shown
        && title.width() >= BESIDE
    {
        gantt_legend(&mut row, gantt);
    }
    let mut body = ui.new_child(UiBuilder::new().id_salt(tab.name()).max_rect(body));
    group(&body, || format!("{} panel", tab.name()));
    match shown {
        TabView::Charts(charts) => first_charts_ui(&mut body, charts, out),
        TabView::Gantt(gantt) => gantt_ui(&mut body, gantt, view.selected, false, out),
        TabView::Raft(raft) if raft.message.is_none() => {
            let height = body.available_height();
            scrolling(&mut body, &mut |ui| logs(ui, raft, height, out));
        }
        _ => tab_ui(&mut body, shown, view.selected, out),
    }
}
