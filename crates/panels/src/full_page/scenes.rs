//! Scenes: a card for each ready-made run, and the choice of scheduler.

use egui::Context;
use switchyard_actions::intent::{FullPage, Intent};
use switchyard_actions::policy::PolicyView;
use switchyard_actions::scenes::{Picture, Scene};

use super::{Contents, leaves};
use crate::html::{Element, group, picture, text};
use crate::page::PageView;

pub(super) fn scenes(ctx: &Context, current: Option<Scene>, behind: &PageView) -> Contents {
    let theme = if ctx.global_style().visuals.dark_mode { "dark" } else { "light" };
    let cards = Scene::ALL.map(|scene| {
        let picture = match scene.definition().picture {
            Picture::Screenshot => text("img.picture", "")
                .set("src", format!("scenes/{}-{theme}.webp", scene.name()))
                .set("alt", ""),
            Picture::Drawing => picture(scene.name()),
        };
        let is_here = current == Some(scene);
        let intent = if is_here { Intent::ShowPage(None) } else { Intent::OpenScene(scene) };
        card(picture, scene.title(), scene.definition().about, is_here).link(&scene.link(), &intent)
    });
    let files = card(
        picture("files"),
        FullPage::Files.title(),
        "Replay your job history, or forecast your queue.",
        false,
    );
    let body = group("div.scenes", cards).with([files.page_link(FullPage::Files)]);
    // A lab's text depends on its scheduler.
    let scheduler = group(
        "div",
        (behind.lab.is_none() && behind.scene.cover.is_none())
            .then(|| scheduler_menu(ctx, &behind.bar.policy))
            .into_iter()
            .flatten(),
    );
    let others = [
        text("p.muted", "New to scheduling?"),
        text("a", "Start with a lab").page_link(FullPage::Learn),
        leaves(text("button.apart", "Build a cluster"), Intent::ShowNewCluster(true)),
    ];
    Contents {
        title: "Choose a scene to explore.",
        subtitle: text("p", "Each one is a live simulation that you can pause, change and break."),
        body,
        footer: vec![scheduler, group("div", others)],
    }
}

fn card(picture: Element, title: &str, about: &str, is_here: bool) -> Element {
    let state = if is_here {
        group("span.here", [text("span.mark.done", ""), text("span", "You are here")])
    } else {
        text("span.button.gold", "Open").set("aria-hidden", true)
    };
    group("a.tile", [picture, group("div", [text("h3", title), state, text("p.muted", about)])])
}

fn scheduler_menu(ctx: &Context, policy: &PolicyView) -> Vec<Element> {
    let chosen =
        policy.systems.iter().find(|system| system.is_chosen).map_or("Custom", |system| system.title);
    let (button, is_open) = text("button.menu", chosen)
        .set("aria-label", format!("Scheduler: {chosen}"))
        .disclosure(ctx, "schedulers");
    let mut parts = vec![text("p.muted", "Scheduler in this scene"), button];
    if is_open {
        let options = policy.systems.iter().map(|system| {
            let option = group("button.quiet", [text("b", system.title), text("span", system.meaning)])
                .set("aria-pressed", system.is_chosen);
            match system.is_chosen {
                true => option.sends(&Intent::ShowPage(None)),
                false => leaves(option, Intent::SetPolicy(system.policy.clone())),
            }
        });
        let options = group("div.tile.options", options);
        parts.push(options.with([leaves(text("button.quiet", "All policies"), Intent::ShowPolicies(true))]));
    }
    parts
}
