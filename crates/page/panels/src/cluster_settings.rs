//! The settings behind the cluster's name in the action bar: the scheduler, its policy, time limits, and any daemons.

use egui::Context;
use switchyard_actions::operations::RULE;
use switchyard_actions::policy::{LimitChoice, PolicyView, policy_title};
use switchyard_actions::words::capitalised;
use switchyard_controls::intent::{CutDirection, Intent, ScriptIntent};
use switchyard_sim::Command;
use switchyard_sim::operations::Mode;
use switchyard_view::daemons::DaemonSettings;
use switchyard_view::embed::Controls;

use crate::html::{self, Element, group, text};
use crate::page::LayoutKind;
use crate::page::PageView;
use crate::scene_layout::{menu_sliders, segments, stepper};

const TITLE: &str = "Cluster settings";
const CLOSE: Intent = Intent::ShowPolicies(false);

pub(crate) fn cluster_settings_ui(ctx: &Context, view: &PageView) {
    let is_desktop = LayoutKind::of(ctx, view.options.controls) == LayoutKind::Desktop;
    let mut parts = Vec::new();
    let mut links = view.scene.size.as_ref().map(|menu| menu.items.clone()).unwrap_or_default();
    if view.scene.cover.is_none() {
        // The action bar's sliders become two buttons here, so that each step is one action.
        let sliders = menu_sliders(&view.scene.controls).filter(|_| !is_desktop && view.lab.is_none());
        parts.extend(sliders.map(|choice| row(choice.name, stepper(choice, false))));
        let of_side = view.scene.sides.as_ref().and_then(|sides| sides.limits.as_ref());
        parts.extend(scheduler(ctx, &view.bar.policy, of_side.unwrap_or(&view.bar.policy.limits)));
        let timeout = view.bar.node_timeout.as_ref().filter(|_| view.lab.is_none());
        parts.extend(timeout.map(|choice| row(choice.name, segments(choice))));
        // They would make the dialog cover the charts, so other runs only have them while one is on.
        let is_any_on = view.bar.daemons.daemons.iter().any(|(.., mode)| *mode != Mode::Off);
        if view.scene.has_daemons || is_any_on {
            parts.extend(daemons(&view.bar.daemons));
        }
        let has_menu = view.scene.name.is_none() && view.lab.is_none();
        let can_leave = view.options.controls == Controls::Full && view.lab.is_none();
        let others = [
            (!is_desktop && !has_menu, "Draw a partition", Intent::TakePen(Some(CutDirection::Both))),
            (view.bar.can_check, "Replay check", Intent::ShowReplayCheck(true)),
            (can_leave, "Write a scheduler", Intent::Script(ScriptIntent::Edit)),
            (can_leave, "Build a cluster", Intent::ShowClusterBuilder(true)),
        ];
        links.extend(
            others.into_iter().filter(|link| link.0).map(|(_, label, intent)| (label.to_owned(), intent)),
        );
    }
    parts.push(group(
        "div.inline",
        links.into_iter().map(|(label, intent)| text("button.outlined", label).sends_all(&[CLOSE, intent])),
    ));
    let close = text("button.close", "").sends(&CLOSE).set("aria-label", "Close").set("data-closes", "");
    let top = group("div.top", [text("h2", TITLE), text("span", ""), close]);
    let card = group("div.dialog", [top, group("div.scroller", parts)]);
    html::show_overlay(
        ctx,
        "settings",
        TITLE,
        html::Modality::None,
        group("div.overlay", [text("div.backdrop", "").sends(&CLOSE), card]),
    );
}

/// One option of a setting. Choosing it again would count as an action, so that sends nothing.
fn option(setting: &str, label: &str, about: &str, is_chosen: bool, intent: &Intent) -> Element {
    let button = text("button", label).set("aria-label", format!("{setting}: {label}")).set("title", about);
    if is_chosen { button } else { button.sends(intent) }.set("aria-pressed", is_chosen)
}

fn row(name: &str, control: Element) -> Element {
    group("div.labeled", [text("span", name), control])
}

fn scheduler(ctx: &Context, view: &PolicyView, limits: &str) -> [Element; 5] {
    let systems = view.systems.iter().map(|system| {
        option(
            "Scheduler",
            system.title,
            system.meaning,
            system.is_chosen,
            &Intent::SetPolicy(system.policy.clone()),
        )
    });
    let policies = || {
        Vec::from_iter(view.choices.iter().map(|choice| {
            let item =
                group("button", [text("b", policy_title(&choice.name)), text("span.muted", &choice.meaning)]);
            let is_settled = choice.in_force && view.asked.is_none();
            if is_settled { item } else { item.sends(&Intent::SetPolicy(choice.name.clone())) }
                .set("aria-pressed", choice.in_force)
        }))
    };
    let policy = text("button", view.state())
        .set("aria-label", format!("Policy: {}", view.state()))
        .set("data-autofocus", "");
    let limits = LimitChoice::ALL.map(|choice| {
        option(
            "Time limits",
            choice.title,
            choice.meaning,
            choice.model == limits,
            &Intent::Do(choice.command()),
        )
    });
    [
        text("h3", "Scheduler"),
        group("div.segments", systems),
        row("Policy", html::dropdown(ctx, html::MenuId::Policy, "Policy", policy, policies)),
        text("p.muted.meaning", view.words()),
        row("Time limits", group("div.segments", limits))
            .set("title", "The time limits of pending and future jobs"),
    ]
}

fn daemons(view: &DaemonSettings) -> Vec<Element> {
    let mut parts = vec![text("h3", "Daemons")];
    parts.extend(view.daemons.map(|(daemon, name, about, current)| {
        let modes = Mode::ALL.map(|mode| {
            option(
                name,
                &capitalised(mode.word()),
                about,
                mode == current,
                &Intent::Do(Command::SetDaemon { daemon, mode }),
            )
        });
        row(name, group("div.segments", modes))
    }));
    let is_kept = !view.acts_on_absent_evidence;
    let rule = text("button", RULE).sends(&Intent::Do(Command::ActOnAbsentEvidence(is_kept)));
    parts.push(
        rule.set("role", "switch").set("aria-checked", is_kept).set("title", DaemonSettings::ABOUT_RULE),
    );
    let trials = view.trials.iter().map(|(label, commands)| {
        text("button.outlined", label).sends_all(&Vec::from_iter(commands.iter().cloned().map(Intent::Do)))
    });
    if !view.trials.is_empty() {
        parts.extend([
            text(
                "p.muted",
                "Test the daemons with a silent fault. The results are in Details, under Metrics.",
            ),
            group("div.inline", trials),
        ]);
    }
    parts
}
