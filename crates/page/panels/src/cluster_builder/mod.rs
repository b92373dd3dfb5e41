//! Build a cluster, which fills the page: fields on the left, and What if and the preview on the right.

mod answer;
mod fields;
mod preview;
mod what_if;

use egui::Context;
use switchyard_controls::intent::{ClusterBuilderIntent, Intent};
use switchyard_controls::location;
use switchyard_view::cluster_builder::ClusterBuilderView;

use crate::html::{self, Element, Workspace, group, text};
use crate::html::{ControlId, MenuId};
use crate::outbox::Outbox;
use crate::page::PageView;

const SUBTITLE: &str = "Choose the hardware and the workload, then test a change before you make it.";
const SETTINGS: &str = "Change the baseline";
const IMPORT: &str = "Import a slurm.conf, kubectl dump, job trace or hardware file to fill in the matching fields. \
    Your files never leave the browser.";

pub fn cluster_builder_ui(
    ctx: &Context,
    view: &ClusterBuilderView,
    behind: Option<&PageView>,
    out: &mut Outbox,
) {
    let analysis = html::pane("Preview and what-if analysis", what_if::what_if(ctx, view, out))
        .with(view.preview.as_ref().map(|preview| preview::preview(ctx, preview, &view.totals)));
    let (mut headline, mut intro, mut shows_settings) =
        ("Describe a cluster, and try a change.", text("p.intro.muted", SUBTITLE), true);
    // After the replay check, the files have answered the form, so the settings wait until they are needed.
    if behind.and_then(|page| page.location.workspace()) == Some(location::Workspace::WhatIf) {
        if view.groups.iter().flatten().chain(&view.more).any(|row| row.problem.is_some()) {
            html::set_value(ctx, ControlId::BuilderSettings, true);
        }
        let (toggle, is_open) = text("button", SETTINGS).disclosure(ctx, ControlId::BuilderSettings);
        (headline, shows_settings) = ("What would a change do to your waits?", is_open);
        intro = group(
            "div.intro.inline",
            [text("p.muted", "Choose a change, and your jobs replay with and without it."), toggle],
        );
    }
    let body = if shows_settings {
        vec![intro, html::pane("Settings", fields::form(ctx, view, out)), analysis]
    } else {
        vec![intro, analysis.set("data-alone", "")]
    };
    Workspace { name: "new cluster", headline, body, footer: footer(ctx, view, out) }.show(ctx, behind);
}

fn button(label: &str, intent: ClusterBuilderIntent) -> Element {
    text("button", label).sends(&Intent::ClusterBuilder(intent))
}

fn footer(ctx: &Context, view: &ClusterBuilderView, out: &mut Outbox) -> Vec<Element> {
    let import = text("button.quiet", "Import your cluster or jobs…").set("data-short", "Import…");
    let mut parts =
        vec![import.sends(&Intent::OpenFilePicker).set("title", IMPORT), text("p.muted", &view.totals)];
    let (share, start) = (text("button", "Share"), text("button.gold", "Start cluster"));
    if !view.can_start {
        parts.extend([share, start].map(|button| button.set("aria-disabled", true)));
        return parts;
    }
    let ways_to_share = || {
        vec![
            button("Get a link", ClusterBuilderIntent::CopyLink)
                .set("title", "Opens this form with your settings and your question"),
            button("Save the scenario", ClusterBuilderIntent::Save)
                .set("title", "Use it with switchyard run, or drop it on this page"),
            button("Copy the command", ClusterBuilderIntent::CopyCommand)
                .set("title", "Gives the same answer on the command line"),
        ]
    };
    // An intent of the button's own could overtake the last keystroke.
    parts.extend([
        html::dropdown(ctx, MenuId::BuilderShare, "Share", share, ways_to_share),
        start.sets(ControlId::BuilderStart, ""),
    ]);
    out.extend(
        html::was_set(ctx, ControlId::BuilderStart)
            .then_some(Intent::ClusterBuilder(ClusterBuilderIntent::Start)),
    );
    parts
}
