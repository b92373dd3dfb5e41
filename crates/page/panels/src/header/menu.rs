//! The header's menu. A phone's has Learn, Details and the cluster's settings in place of Present and Shortcuts.

use egui::{Context, Theme};
use switchyard_actions::coloring::Coloring;
use switchyard_actions::words::capitalised;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_engine::VERSION;
use switchyard_view::scenes::Button;

use super::{details_intent, has_details, is_narrow};
use crate::html::{self, ControlId, Element, Menu, MenuId, group, text};
use crate::page::{LayoutKind, PageView};

pub(crate) fn main_menu_ui(ctx: &Context, view: &PageView) {
    if !html::is_menu_open(ctx, MenuId::Main) {
        return;
    }
    let has_cluster = view.scene.cover.is_none();
    let mut items = Vec::new();
    if is_narrow(ctx) {
        items.push(item("Learn", &[Intent::Lab(LabIntent::ShowList)]));
        items.extend(has_details(view).then(|| item("Details", &[details_intent(view)])));
        let has_queue = has_details(view) && view.scene.name.is_none() && view.lab.is_none();
        items.extend(has_queue.then(|| item(Button::ADD_JOB.name, &[Button::ADD_JOB.intent])));
    }
    // A desktop has them in the action bar, unless a lab has taken their place.
    if has_details(view)
        && (LayoutKind::of(ctx, view.options.controls) != LayoutKind::Desktop || view.lab.is_some())
    {
        items.push(item("Cluster settings", &[Intent::ShowPolicies(true)]));
    }
    items.push(item("Share or export", &[Intent::Share]));
    if !is_narrow(ctx) || view.location.has_slides() {
        let label = if view.location.has_slides() { "Stop presenting" } else { "Present" };
        items.push(item(label, &[Intent::ShowPage(None), Intent::ToggleProjector]));
    }
    items.extend(
        (!view.location.has_builder()).then(|| item("Build a cluster", &[Intent::ShowClusterBuilder(true)])),
    );
    items.push(text("hr", ""));
    if has_cluster {
        let colors = Coloring::ALL.map(|by| (by.name(), by == view.legend.by, Intent::ColourBy(by)));
        items.push(submenu(ctx, ControlId::ColorOptions, "Color by", &colors));
    }
    let is_dark = ctx.theme() == Theme::Dark;
    let captions = text("button", "Captions").sends(&Intent::ToggleCaptions);
    items.extend([
        submenu(
            ctx,
            ControlId::ThemeOptions,
            "Theme",
            &[("dark", is_dark, Intent::ToggleTheme), ("light", !is_dark, Intent::ToggleTheme)],
        ),
        captions.set("role", "switch").set("aria-checked", view.options.captions()),
        text("hr", ""),
    ]);
    items.extend(has_cluster.then(|| item("Legend", &[Intent::ShowLegend(true)])));
    // A narrow page may be a desktop at high zoom, whose visitor has no other way to turn the shortcuts back on.
    items.push(item("Shortcuts", &[Intent::ToggleHelp]));
    items.extend(view.has_manual.then(|| item("Manual", &[Intent::OpenManual])));
    items.push(about(ctx));
    Menu::new(MenuId::Main, "Menu").show(ctx, items);
}

fn about(ctx: &Context) -> Element {
    const MADE_OF: &str = "Written in Rust with Bevy, and drawn by a small WebGL2 renderer. The control plane runs a real \
        implementation of Raft, which is tested with randomized fault injection.";
    let (button, is_open) = text("button.menu", "About").disclosure(ctx, ControlId::About);
    let lines = is_open.then(|| [text("p", format!("Switchyard {VERSION}")), text("p.muted", MADE_OF)]);
    group("div.submenu", [button]).with(lines.into_iter().flatten())
}

fn item(label: &str, intents: &[Intent]) -> Element {
    text("button", label).sends_all(intents).closes_menu()
}

/// A setting that unfolds into its options. Each has a name, whether it is chosen, and the intent that chooses it.
fn submenu(ctx: &Context, id: ControlId<'_>, name: &str, options: &[(&str, bool, Intent)]) -> Element {
    let chosen = capitalised(options.iter().find(|option| option.1).map_or("", |option| option.0));
    let button = group("button.menu", [text("span", name), text("span.muted", chosen)]);
    let (button, is_open) = button.disclosure(ctx, id);
    let options = options.iter().filter(|_| is_open).map(|(label, is_chosen, intent)| {
        let intents = if *is_chosen { &[] } else { std::slice::from_ref(intent) };
        item(&capitalised(label), intents).set("aria-pressed", is_chosen)
    });
    group("div.submenu", [button]).with(options)
}
