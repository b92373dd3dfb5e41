//! The logo and the links to each level. If there are many, the middle ones fold.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_view::embed::Controls;

use crate::html::{Element, group, path, text};
use crate::page::{LayoutKind, ONE_ROW, PageView};

/// On a phone, a longer name leaves no room for ours.
const LONGEST_BESIDE_WORDMARK: usize = 17;

/// The logo, which leads to the first scene.
fn home_link() -> Element {
    let tracks = [path("M0 8h9l4-5.8h11M9 8l4 5.8h11"), path("M9 8h15")];
    let logo = group("svg.icon.tracks", tracks).set("viewBox", "0 0 24 16").set("aria-hidden", true);
    group("a", [logo])
        .sends(&Intent::GoHome)
        .set("href", "index.html")
        .set("aria-label", "Switchyard")
        .set("title", Scene::HOME.title())
}

pub(super) fn breadcrumb(ctx: &Context, view: &PageView) -> Element {
    let (crumbs, width) = (&view.breadcrumb, ctx.content_rect().width());
    // A desktop's headline shares the row.
    let is_tight =
        width < ONE_ROW || LayoutKind::of(ctx, Controls::Full) == LayoutKind::Desktop && width < 1_600.0;
    // The levels up to this index become one link, which leads to the last of them.
    let folded =
        if is_tight && crumbs.len() > 2 + usize::from(width >= ONE_ROW) { crumbs.len() - 2 } else { 0 };
    let has_wordmark = !is_tight
        || crumbs.len() <= 1
            && (width >= ONE_ROW
                || width >= 360.0
                    && view.present.is_none()
                    && crumbs.iter().all(|crumb| crumb.len() <= LONGEST_BESIDE_WORDMARK));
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
}
