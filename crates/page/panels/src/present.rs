//! What Present adds to the ordinary page: the menu of demonstrations, their phases with Back and Next, and the blank screen.

use egui::{Color32, Context, Sense, WidgetInfo, WidgetType};
use switchyard_controls::intent::{Intent, PresentIntent, RaftIntent};
use switchyard_view::present::{DEMONSTRATIONS, PresentView};

use crate::control::{Control, Look};
use crate::html::{Element, Menu, MenuId, group, layer, menu_choice, menu_item, painted_area, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;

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

/// The menu marks the one that a clicker would start.
pub(crate) fn demonstrations(ctx: &Context, view: &PresentView) -> Element {
    const NAME: &str = "Demos";
    let items = || {
        let items = DEMONSTRATIONS.iter().enumerate().map(|(index, (name, _))| {
            let is_next = *view == PresentView::Choice { next: index };
            menu_choice(name, is_next, &[Intent::Present(PresentIntent::Start(index))])
        });
        items
            .chain([menu_item("Figure 8", &Intent::Raft(RaftIntent::Example("figure-8".to_owned())))])
            .collect()
    };
    Menu::new(MenuId::Demonstrations, NAME).opened_by(
        ctx,
        Control::new(NAME, Look::Plain).with_menu().html(),
        items,
    )
}

/// The row that takes the timeline's place during a demonstration.
pub(crate) fn slide_bar(view: &PresentView) -> Option<Element> {
    let PresentView::Slides { phases, current, is_last, .. } = view else { return None };
    let button = |name, look, intent| Control::new(name, look).button(&Intent::Present(intent), "").repeats();
    let back = button("Back", Look::Quiet, PresentIntent::Back);
    let next = button(if *is_last { "Done" } else { "Next" }, Look::Gold, PresentIntent::Next);
    Some(group("div.slide-bar", [phase_buttons(phases, *current), back, next]))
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
