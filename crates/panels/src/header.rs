//! The logo and the navigation: Learn, Details and the menu.

use egui::{Align2, Rect, Response, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_actions::intent::{
    CutDirection, ExportIntent, FullPage, ImportIntent, Intent, LabIntent, Tab,
};
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;

use crate::access::Accessible;
use crate::control::{Control, Look, menu, menu_item, paint_text, take_left};
use crate::marks::{Icon, paint_logo};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, MIDDLE};
use crate::scene_tools::{baseline_items, jump_items};
use crate::speed::speed_ui;
use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

const LEARN: f32 = 58.0;
const MENU: f32 = 44.0;

/// Which of Learn and Details have buttons of their own, and how wide Details is.
fn details_width(kind: LayoutKind, page_width: f32) -> Option<f32> {
    match kind {
        LayoutKind::Compact if page_width < MIDDLE => None,
        LayoutKind::Desktop | LayoutKind::Tablet => Some(90.0),
        LayoutKind::Phone | LayoutKind::Compact => Some(66.0),
    }
}

pub(crate) fn navigation_width(kind: LayoutKind, page_width: f32) -> f32 {
    details_width(kind, page_width).map_or(MENU, |details| LEARN + details + MENU)
}

/// Paints the logo and `name` into `rect`.
pub(crate) fn paint_brand(ui: &Ui, rect: Rect, name: &str) {
    let colors = UiColours::of(ui);
    paint_logo(
        ui.painter(),
        Rect::from_center_size(rect.left_center() + vec2(12.0, 0.0), vec2(24.0, 16.0)),
        colors,
    );
    paint_text(
        ui,
        rect.with_min_x(rect.left() + 34.0),
        Align2::LEFT_CENTER,
        name,
        strong_font(16.0),
        colors.text,
    );
}

pub(crate) fn navigation_ui(ui: &mut Ui, view: &PageView, kind: LayoutKind, out: &mut Outbox) {
    let mut row = ui.max_rect();
    let details_width = details_width(kind, ui.ctx().content_rect().width());
    if let Some(width) = details_width {
        let about = "Short guided labs, and incidents to diagnose";
        Control::new("Learn", Look::Plain).sends(
            ui,
            take_left(&mut row, LEARN),
            Intent::Lab(LabIntent::ShowList),
            about,
            out,
        );
        let is_open = view.tab.is_some() && !view.shows_attempts();
        // The view that was open last is the script's, which would hide the scene.
        let intent = if view.shows_attempts() || view.state.is_following && !is_open {
            Intent::OpenTab(Tab::Queue)
        } else {
            Intent::ToggleDock
        };
        let details = Control::new("Details", if is_open { Look::Raised } else { Look::Plain });
        let about = "Jobs, metrics, the Raft log, events and a terminal";
        let details = details.icon((width > 80.0).then_some(Icon::Panel));
        let response = details.sends(ui, take_left(&mut row, width), intent, about, out);
        response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_open, "Details"));
    }
    let button = Control::icon_only("Menu", Icon::More, Look::Plain).show(ui, ui.id().with("menu"), row);
    menu(&button, |ui| {
        let mut items = Vec::new();
        if details_width.is_none() {
            items.push(menu_item(ui, "Learn", Intent::Lab(LabIntent::ShowList), out));
            items.push(menu_item(ui, "Details", Intent::ToggleDock, out));
        }
        let scenes = menu_item(ui, "Scenes", Intent::ShowPage(Some(FullPage::Scenes)), out);
        items.push(scenes.explained("Choose another cluster or scheduler"));
        let node = view.selected.and_then(Thing::node).unwrap_or(NodeId(0));
        let open = menu_item(ui, "Look inside a node", Intent::OpenNode(Some(node)), out);
        items.push(open.explained("Pull the selected node, or the first one, out of its rack"));
        let plan = menu_item(ui, "New cluster", Intent::ShowNewCluster(true), out);
        items.push(plan.explained("Describe your own cluster, and see what a change would do"));
        items.extend(file_items(ui, out));
        if view.bar.can_check {
            let check = menu_item(ui, "Replay check", Intent::ShowReplayCheck(true), out);
            items.push(check.explained("Compare the replay's waits with those that your trace recorded"));
        }
        ui.separator();
        items.extend(preference_items(ui, view, out));
        if kind != LayoutKind::Desktop {
            ui.separator();
            items.extend(run_items(ui, view, out));
        }
        items
    });
}

fn file_items(ui: &mut Ui, out: &mut Outbox) -> [Response; 4] {
    [
        menu_item(ui, "Share", Intent::Share, out).explained("Get a link to this run, or HTML to embed it"),
        menu_item(ui, "Export", Intent::Export(ExportIntent::Open), out)
            .explained("Save metrics, charts or the scenario"),
        menu_item(ui, "Open a file", Intent::OpenFilePicker, out)
            .explained("A job trace, slurm.conf, snapshot, scenario, lab or incident"),
        menu_item(ui, "Your files", Intent::Import(ImportIntent::Show), out)
            .explained("The files that you have opened"),
    ]
}

fn preference_items(ui: &mut Ui, view: &PageView, out: &mut Outbox) -> Vec<Response> {
    let mut switch = |ui: &mut Ui, label: &str, on: bool, intent| {
        let item = menu_item(ui, &format!("{label}: {}", if on { "on" } else { "off" }), intent, out);
        item.widget_info(|| WidgetInfo::selected(WidgetType::Checkbox, true, on, label));
        item
    };
    let mut items = vec![
        switch(ui, "Captions", view.state.captions(), Intent::ToggleCaptions),
        switch(ui, "Presenter view", view.state.projector, Intent::ToggleProjector)
            .explained("Show the scene with a large caption, one step at a time"),
        menu_item(ui, "Switch theme", Intent::ToggleTheme, out),
        menu_item(ui, "Shortcuts and legend", Intent::ToggleHelp, out),
    ];
    items.extend(
        view.has_essay.then(|| menu_item(ui, "Essay: Why is my job pending?", Intent::OpenEssay, out)),
    );
    items.extend(view.has_manual.then(|| menu_item(ui, "Manual", Intent::OpenManual, out)));
    items
}

/// What a desktop has in the action bar, on the timeline and in the corners of the scene.
fn run_items(ui: &mut Ui, view: &PageView, out: &mut Outbox) -> Vec<Response> {
    let mut items = vec![
        speed_ui(ui, &view.bar, out),
        menu_item(ui, "Draw a partition", Intent::TakePen(Some(CutDirection::Both)), out),
    ];
    items.extend(baseline_items(ui, view, out));
    items.extend((!view.tape.live).then(|| menu_item(ui, "Return to the present", Intent::GoLive, out)));
    for (branch, name) in
        view.tape.branches.iter().enumerate().filter(|(branch, _)| *branch != view.tape.branch)
    {
        items.push(menu_item(
            ui,
            &format!("Timeline {}: {name}", branch + 1),
            Intent::SwitchBranch(branch),
            out,
        ));
    }
    ui.separator();
    items.extend(jump_items(ui, out));
    ui.separator();
    items.extend(crate::legend::color_items(ui, &view.legend, out));
    items
}
