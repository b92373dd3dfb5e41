//! The logo and the links to each level. Where they don't fit, the middle ones fold.

use egui::{Color32, Context};
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_view::embed::Controls;

use crate::html::{Element, group, path, text};
use crate::page::PageView;
use crate::widgets::medium_font;

/// The widths that `web/dialogs.css` gives to the logo, the name beside it, a separator and a folded part.
const LOGO: f32 = 24.0;
const WORDMARK: f32 = 88.0;
const SEPARATOR: f32 = 22.0;
const FOLDED: f32 = 24.0;

/// Which parts show their names.
pub(super) struct Folding {
    has_wordmark: bool,
    /// This many levels after the place become one link, which leads to the last of them.
    folded: usize,
    pub(super) width: f32,
}

impl Folding {
    pub(super) fn of(ctx: &Context, crumbs: &[String], room: f32) -> Self {
        let widths = Vec::from_iter(crumbs.iter().map(|crumb| {
            let label = ctx.fonts_mut(|fonts| {
                fonts.layout_no_wrap(crumb.clone(), medium_font(16.0), Color32::PLACEHOLDER)
            });
            SEPARATOR + label.size().x.ceil()
        }));
        let width = |folded: usize| {
            let shown: f32 = widths.iter().take(1).chain(widths.iter().skip(1 + folded)).sum();
            LOGO + shown + if folded > 0 { SEPARATOR + FOLDED } else { 0.0 }
        };
        let most = crumbs.len().saturating_sub(2);
        let folded = (0..most).find(|folded| width(*folded) + WORDMARK <= room).unwrap_or(most);
        let has_wordmark = width(folded) + WORDMARK <= room;
        Folding {
            has_wordmark,
            folded,
            width: room.min(width(folded) + if has_wordmark { WORDMARK } else { 0.0 }),
        }
    }
}

/// The logo, which leads to the first scene.
pub(crate) fn home_link() -> Element {
    let tracks = [path("M0 8h9l4-5.8h11M9 8l4 5.8h11"), path("M9 8h15")];
    let logo = group("svg.icon.tracks", tracks).set("viewBox", "0 0 24 16").set("aria-hidden", true);
    group("a", [logo])
        .sends(&Intent::GoHome)
        .set("href", "index.html")
        .set("aria-label", "Switchyard")
        .set("title", Scene::HOME.title())
}

pub(super) fn breadcrumb(ctx: &Context, view: &PageView, room: f32) -> Element {
    let crumbs = &view.breadcrumb;
    let Folding { has_wordmark, folded, .. } = Folding::of(ctx, crumbs, room);
    let home = home_link().with(has_wordmark.then(|| text("b", "Switchyard").set("translate", "no")));
    let levels =
        crumbs.iter().enumerate().filter(|(index, _)| !(1..folded).contains(index)).map(|(index, crumb)| {
            let link = if index > 0 && index == folded {
                text("button", "…").set("aria-label", crumb).set("title", crumb)
            } else {
                text("button", crumb)
            };
            let is_current = index + 1 == crumbs.len();
            group(
                "span",
                [link
                    .sends(&Intent::OpenLevel(index))
                    .set_some("aria-current", is_current.then_some("location"))],
            )
        });
    group("nav.breadcrumb", (view.options.controls == Controls::Full).then_some(home))
        .with(levels)
        .set("aria-label", "Breadcrumb")
        .set("--room", format!("{room}px"))
}
