//! Present: one large sentence above the scene, and the phases with Back and Next below it.

use egui::{Color32, Context, Frame, Rect, Sense, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_controls::intent::{Intent, PresentIntent, RaftIntent};
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::embed::Controls;
use switchyard_view::present::{DEMONSTRATIONS, PresentView};

use crate::action_bar::grid;
use crate::control::{Control, Look, take_bottom, take_right, take_top, text_width};
use crate::header::home_link;
use crate::html::{self, Cells, Element, group, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::{Drawn, PageUi, PageView, area};
use crate::panel_layout::MIDDLE;
use crate::scene_layout::{StripRoom, controls_ui, strip_area};
use crate::slide_figure::figure_ui;
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;

/// The diameter of a phase's circle.
const DISC: f32 = 28.0;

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
        let mut free = ctx.content_rect();
        let is_narrow = free.width() < MIDDLE;
        let band = take_top(&mut free, if is_narrow { 136.0 } else { 106.0 });
        let bottom = take_bottom(&mut free, if is_narrow { 124.0 } else { 84.0 });
        let frame = Frame::new().fill(UiColors::of_context(ctx).panel);
        area(ctx, "caption", band, frame, |ui| sentence_ui(ui, view, caption, is_narrow));
        if let PresentView::Slides { figure: Some(figure), .. } = bar {
            area(ctx, "diagram", free, frame, |ui| figure_ui(ui, figure));
        }
        if let Some(diagram) = &view.diagram {
            area(ctx, "diagram", free, Frame::new().fill(UiColors::of_context(ctx).backdrop), |ui| {
                _ = crate::lab::diagram_ui(ui, diagram, out);
            });
        }
        if let Some(replicas) = &view.scene.replicas {
            free = crate::raft_by_hand::stage_area(
                ctx,
                replicas,
                free.with_min_y(free.top() + 6.0),
                &view.location,
                true,
            );
        }
        area(ctx, "actions", bottom, frame, |ui| {
            let room = bottom
                .shrink2(vec2(if is_narrow { 12.0 } else { 32.0 }, if is_narrow { 12.0 } else { 20.0 }));
            match bar {
                PresentView::Choice { .. } if view.scene.name.is_some() => {
                    controls_ui(ui, &view.scene, room, false, out);
                }
                PresentView::Choice { next } => choice_ui(ui, room, *next, is_narrow),
                PresentView::Slides { phases, current, is_last, .. } => {
                    let (mut steps, mut buttons) = (room, room);
                    if is_narrow {
                        buttons = take_bottom(&mut steps, 48.0);
                    } else {
                        steps.max.x -= 236.0;
                    }
                    let mut cells = Cells::new(ui);
                    cells.add(steps, phase_buttons(ui, steps.width(), phases, *current));
                    let next = take_right(&mut buttons, 132.0);
                    let back = take_right(&mut buttons, 96.0).translate(vec2(-8.0, 0.0));
                    let control = Control::new("Back", Look::Quiet).size(19.0);
                    cells.button(back, control, &Intent::Present(PresentIntent::Back), "");
                    let control = Control::new(if *is_last { "Done" } else { "Next" }, Look::Gold).size(20.0);
                    cells.button(next, control, &Intent::Present(PresentIntent::Next), "");
                    cells.show("phases");
                }
            }
        });
        // A chain of services states the same result as the leading number, and needs its room.
        let has_lead = view.scene.chain.is_none();
        let room = StripRoom { shows_gap: caption.focus.has_strip(), has_lead, is_interactive: true };
        let has_strip = room.shows_gap || matches!(bar, PresentView::Choice { .. });
        if has_strip {
            strip_area(ctx, view, room, &mut free, out);
        }
        crate::page::dialogs_ui(ctx, view, out);
        Drawn { free, caption: Some(band), editor: None, is_animated: false }
    }
}

/// Covers the page in black until it is clicked.
pub fn blank_ui(ctx: &Context, out: &mut Outbox) {
    area(ctx, "blank", ctx.content_rect(), Frame::new().fill(Color32::BLACK), |ui| {
        let screen = ui.interact(ui.max_rect(), ui.id().with("show"), Sense::CLICK);
        screen.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, "Show the screen again"));
        if screen.clicked() {
            out.push(Intent::Present(PresentIntent::ToggleBlank));
        }
    });
}

fn sentence_ui(ui: &Ui, view: &PageView, caption: &Caption, is_narrow: bool) {
    let (is_whole, is_close_up) = (view.scene.presents_whole_caption, view.location.is_close_up());
    let band = ui.max_rect();
    let (middle, side) = (band.top() + 22.0, if is_narrow { 12.0 } else { 24.0 });
    // A slide's supporting line is its subject. That of other captions is too long for the back row.
    let subject = if caption.topic == Topic::LabStep { &caption.body } else { "" };
    let sentence = if caption.title.is_empty() { &caption.body } else { &caption.title };
    let slide = group(
        if is_narrow { "div.slide.narrow" } else { "div.slide" },
        [text("p.muted", subject), text("h2", sentence)],
    )
    .with(is_whole.then(|| text("p.muted", &caption.body)));
    html::show(ui, "caption", band.shrink2(vec2(side, 4.0)), slide);
    let row = Rect::from_x_y_ranges(band.left() + side..=band.right() - 8.0, middle - 22.0..=middle + 22.0);
    let can_undo = is_whole && !caption.offers.is_empty();
    let undo = can_undo.then(|| text("button.quiet", "Undo").sends(&Intent::Undo).repeats());
    let exit = text("button.quiet", "Exit").sends(&Intent::ToggleProjector);
    let zoom_out = is_close_up.then(|| text("button.quiet", "Zoom out").sends(&Intent::Home));
    let home = breadcrumb(view, band.width() >= 1_100.0);
    html::show(ui, "header", row, group("div.masthead", [home]).with(undo.or(zoom_out)).with([exit]));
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
        .set("--room", "300px")
}

fn choice_ui(ui: &Ui, room: Rect, next: usize, is_narrow: bool) {
    let room = Rect::from_center_size(room.center(), vec2(room.width().min(1_080.0), room.height()));
    let count = DEMONSTRATIONS.len() + 1;
    let places = grid(room, count, if is_narrow { 3 } else { count });
    let demonstrations = DEMONSTRATIONS
        .iter()
        .zip(0..)
        .map(|((name, _), index)| (*name, Intent::Present(PresentIntent::Start(index))));
    let figure = ("Figure 8", Intent::Raft(RaftIntent::Example("figure-8".to_owned())));
    let mut cells = Cells::new(ui);
    for (index, ((name, intent), place)) in demonstrations.chain([figure]).zip(places).enumerate() {
        let look = if index == next { Look::Gold } else { Look::Raised };
        cells.button(place, Control::new(name, look).size((place.width() / 8.5).min(19.0)), &intent, "");
    }
    cells.show("demonstrations");
}

/// Numbered circles with names. Without room for all names, only the current phase has one.
fn phase_buttons(ui: &Ui, width: f32, phases: &[&str], current: usize) -> Element {
    let needed: f32 = phases.iter().map(|name| DISC + text_width(ui, name, strong_font(18.0)) + 22.0).sum();
    let spoken = format!("Phase {} of {}: {}", current + 1, phases.len(), phases[current]);
    let mut parts = vec![text("p.unseen", spoken)];
    for (index, name) in phases.iter().enumerate() {
        let number = (index + 1).to_string();
        let disc = if index < current {
            group("i", [Icon::Check.html(), unseen(number)])
        } else {
            text("i", number)
        };
        let name = if needed <= width || index == current { text("span", *name) } else { unseen(*name) };
        let button =
            group("button", [unseen("Go to phase "), disc.length("--disc", DISC), unseen(": "), name])
                .set_some("aria-current", (index == current).then_some("step"));
        parts.extend((index > 0).then(|| text("span.connector", "")));
        parts.push(button.sends(&Intent::Present(PresentIntent::Phase(index))));
    }
    group("div.phases", parts)
}
