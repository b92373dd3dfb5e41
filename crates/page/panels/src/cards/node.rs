//! The jobs on an open node. Choosing one shows its traffic.

use egui::Color32;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_view::cards::NodeCard;

use crate::html::{Element, group, text, unseen};
use crate::ui_colors::UiColors;

pub(super) fn card(card: &NodeCard, colors: &UiColors, color: &dyn Fn(u8) -> Color32) -> Element {
    let tenants = card.tenants.iter().map(|tenant| {
        let fill = tenant.job.map_or(colors.line_strong, |(_, number)| color(number));
        let parts = [
            text("i", "").set("--color", fill.to_hex()),
            text("b", &tenant.label),
            unseen(": "),
            text("span", &tenant.share),
        ];
        let Some((job, _)) = tenant.job else { return group("p.tenant", parts) };
        group("button.tenant.quiet", parts)
            .sends(&Intent::Select((!tenant.is_selected).then_some(Thing::Job(job))))
            .set("aria-label", format!("{}: {}", tenant.label, tenant.share))
            .set("aria-pressed", tenant.is_selected)
    });
    group("div.node-card", [text("h2", &card.title)]).with(tenants)
}
