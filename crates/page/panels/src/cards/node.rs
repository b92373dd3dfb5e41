//! The jobs on an open node. Choosing one shows its traffic.

use egui::Color32;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_view::cards::NodeCard;

use crate::html::{Element, group, text, unseen};
use crate::ui_colors::UiColors;

const TITLE: f32 = 28.0;
const ROW: f32 = 28.0;

pub(super) fn height(card: &NodeCard) -> f32 {
    16.0 + TITLE + ROW * card.tenants.len() as f32
}

/// The title, and as many jobs as fit in `height`.
pub(super) fn list(
    card: &NodeCard,
    height: f32,
    colors: &UiColors,
    color: &dyn Fn(u8) -> Color32,
) -> Element {
    let rows = ((height - TITLE) / ROW + 0.01) as usize;
    let shown = if rows < card.tenants.len() { rows.saturating_sub(1) } else { rows };
    let tenants = card.tenants.iter().take(shown).map(|tenant| {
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
    let left_out = card.tenants.len().saturating_sub(shown);
    let more = (left_out > 0 && rows > 0).then(|| text("p.tenant", format!("and {left_out} more")));
    group("div.node-card", [text("h2", &card.title)]).with(tenants).with(more).length("--row", ROW)
}
