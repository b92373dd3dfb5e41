//! Present: one large sentence above the scene, and below it the ordinary controls, or the phases with Back and Next.

use egui::{Color32, Context, Sense, WidgetInfo, WidgetType};
use switchyard_controls::intent::{Intent, PresentIntent, RaftIntent};
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::embed::Controls;
use switchyard_view::present::{DEMONSTRATIONS, PresentView};

use crate::caption::headline;
use crate::control::{Control, Look};
use crate::header::home_link;
use crate::html::{
    self, Element, Menu, MenuId, Region, Slot, group, layer, menu_choice, menu_item, painted_area, room,
    text, unseen,
};
use crate::icons::Icon;
use crate::metrics::metrics;
use crate::outbox::Outbox;
use crate::page::{ActionsPlace, Drawn, LayoutKind, MIDDLE, MetricsPlace, PageUi, PageView};
use crate::playback::playback;
use crate::scene_layout::{StripOptions, controls, strip_ui};
use crate::slide_figure::figure_ui;
use crate::ui_colors::UiColors;

impl PageUi {
    /// Draws Present in place of the usual page.
    pub fn present_ui(
        &mut self,
        ctx: &Context,
        view: &PageView,
        caption: &Caption,
        bar: &PresentView,
        out: &mut Outbox,
    ) -> Drawn {
        let (scene, is_narrow) = (room(ctx, "scene"), ctx.content_rect().width() < MIDDLE);
        let (mut free, panel) =
            (scene.unwrap_or(ctx.content_rect()), Region::Filled(UiColors::of_context(ctx).panel));
        let place = if is_narrow { ActionsPlace::TwoRowsAbove } else { ActionsPlace::BesidePlayback };
        html::arrange(ctx, "data-kind", "Present");
        html::arrange(ctx, "data-actions", format_args!("{place:?}"));
        Region::Clear
            .show(ctx, "navigation", Slot::Top, |ui| html::show(ui, "header", masthead(ctx, view, caption)));
        panel.show(ctx, "caption", Slot::Top, |ui| html::show(ui, "caption", sentence(view, caption)));
        if let Some(replicas) = &view.scene.replicas {
            free = crate::raft_by_hand::stage_ui(ctx, replicas, free, &view.location, true);
        } else if let Some(diagram) = &view.diagram {
            Region::Backdrop
                .show(ctx, "diagram", Slot::Scene, |ui| _ = crate::lab::diagram_ui(ui, diagram, out));
        } else if let PresentView::Slides { figure: Some(figure), .. } = bar {
            panel.show(ctx, "diagram", Slot::Scene, |ui| figure_ui(ui, figure));
        } else if view.scene.name.is_none() && view.scene.lead.is_none() {
            metrics_ui(ctx, view, is_narrow, matches!(bar, PresentView::Choice { .. }));
        }
        panel.show(ctx, "actions", Slot::Bottom, |ui| match bar {
            PresentView::Choice { .. } if view.scene.name.is_some() => {
                html::show(ui, "controls", controls(ctx, &view.scene, place, out));
            }
            PresentView::Choice { next } => {
                let kind = if is_narrow { LayoutKind::Phone } else { LayoutKind::Tablet };
                html::show(ui, "playback", playback(ctx, view, kind));
                html::show(ui, "controls", controls(ctx, &view.scene, place, out));
                html::show(ui, "bar end", group("div.bar-end", [demonstrations(ctx, *next)]));
            }
            PresentView::Slides { phases, current, is_last, .. } => {
                let back =
                    Control::new("Back", Look::Quiet).button(&Intent::Present(PresentIntent::Back), "");
                let next = Control::new(if *is_last { "Done" } else { "Next" }, Look::Gold);
                let next = next.button(&Intent::Present(PresentIntent::Next), "");
                html::show(
                    ui,
                    "phases",
                    group("div.slide-bar", [phase_buttons(phases, *current), back.repeats(), next.repeats()]),
                );
            }
        });
        // A chain of services states the same result as the leading number, and needs its room.
        let has_lead = view.scene.chain.is_none();
        let options = StripOptions { shows_gap: caption.focus.has_strip(), has_lead, is_interactive: true };
        if options.shows_gap || matches!(bar, PresentView::Choice { .. }) {
            strip_ui(ctx, view, options, out);
        }
        crate::page::dialogs_ui(ctx, view, out);
        Drawn { free: scene.map(|_| free), caption: room(ctx, "caption"), editor: None, is_animated: false }
    }
}

/// Covers the page in black until it is clicked.
pub fn blank_ui(ctx: &Context, out: &mut Outbox) {
    painted_area(ctx, layer("blank"), ctx.content_rect(), Color32::BLACK, |ui| {
        let screen = ui.interact(ui.max_rect(), ui.id().with("show"), Sense::CLICK);
        screen.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, "Show the screen again"));
        if screen.clicked() {
            out.push(Intent::Present(PresentIntent::ToggleBlank));
        }
    });
}

fn sentence(view: &PageView, caption: &Caption) -> Element {
    // A slide's supporting line is its subject. That of other captions is too long for the back row.
    let subject = if caption.topic == Topic::LabStep { &caption.body } else { "" };
    let sentence = if caption.title.is_empty() { &caption.body } else { &caption.title };
    group("div.slide", [text("p.muted", subject), headline(sentence)])
        .with(view.scene.presents_whole_caption.then(|| text("p.muted", &caption.body)))
        .keeps_height(egui::Id::new(view.location.run_name()))
}

fn masthead(ctx: &Context, view: &PageView, caption: &Caption) -> Element {
    let can_undo = view.scene.presents_whole_caption && !caption.offers.is_empty();
    let undo = can_undo.then(|| text("button.quiet", "Undo").sends(&Intent::Undo).repeats());
    let exit = text("button.quiet", "Exit").sends(&Intent::ToggleProjector);
    let zoom_out = view.location.is_close_up().then(|| text("button.quiet", "Zoom out").sends(&Intent::Home));
    let buttons = group("div.header-buttons", undo.or(zoom_out)).with([exit]);
    group("div.masthead", [breadcrumb(view, ctx.content_rect().width() >= 1_100.0), buttons])
}

/// The slide's subject shares this row, so only a wide page also names the scene.
fn breadcrumb(view: &PageView, is_wide: bool) -> Element {
    if view.options.controls != Controls::Full {
        return text("div.breadcrumb", "");
    }
    let scene = is_wide.then(|| text("button", view.location.run_name()).sends(&Intent::ToggleProjector));
    let here = text("button", "Present").sends(&Intent::Home).set("aria-current", "location");
    group("nav.breadcrumb", [home_link()])
        .with(scene.into_iter().chain([here]).map(|link| group("span", [link])))
        .set("aria-label", "Breadcrumb")
}

fn metrics_ui(ctx: &Context, view: &PageView, is_narrow: bool, has_changes: bool) {
    html::arrange(ctx, "data-beside", !is_narrow);
    let (place, slot) = if is_narrow {
        (MetricsPlace::Row, Slot::Below)
    } else {
        (MetricsPlace::Column { is_large: false }, Slot::Side)
    };
    Region::Backdrop
        .show(ctx, "metrics", slot, |ui| html::show(ui, "metrics", metrics(ui, view, place, has_changes)));
}

/// The menu marks the one that a clicker would start.
fn demonstrations(ctx: &Context, next: usize) -> Element {
    const NAME: &str = "Demos";
    Menu::new(MenuId::Demonstrations, NAME).opened_by(
        ctx,
        Control::new(NAME, Look::Outlined).with_menu().html(),
        || {
            let items = DEMONSTRATIONS.iter().enumerate().map(|(index, (name, _))| {
                menu_choice(name, index == next, &[Intent::Present(PresentIntent::Start(index))])
            });
            items
                .chain([menu_item("Figure 8", &Intent::Raft(RaftIntent::Example("figure-8".to_owned())))])
                .collect()
        },
    )
}

/// Numbered circles with names.
fn phase_buttons(phases: &[&str], current: usize) -> Element {
    let spoken = format!("Phase {} of {}: {}", current + 1, phases.len(), phases[current]);
    let mut parts = vec![text("p.unseen", spoken)];
    for (index, name) in phases.iter().enumerate() {
        let number = (index + 1).to_string();
        let disc = if index < current {
            group("i", [Icon::Check.html(), unseen(number)])
        } else {
            text("i", number)
        };
        let name = text("span.name", *name);
        let button = group("button", [unseen("Go to phase "), disc, unseen(": "), name])
            .set_some("aria-current", (index == current).then_some("step"));
        parts.extend((index > 0).then(|| text("span.connector", "")));
        parts.push(button.sends(&Intent::Present(PresentIntent::Phase(index))));
    }
    group("div.phases", parts)
}
