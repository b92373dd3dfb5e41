//! Present: one large sentence above the scene, and the phases with Back and Next below it.

use egui::{
    Align2, Color32, Context, CursorIcon, Frame, Rect, Sense, Stroke, Ui, WidgetInfo, WidgetType, vec2,
};
use switchyard_actions::intent::{Intent, PresentIntent, RaftIntent};
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::embed::Controls;
use switchyard_view::present::{DEMONSTRATIONS, PresentView};

use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{Control, Look, take_bottom, take_left, take_right, take_top, text_width};
use crate::header::home_link;
use crate::html::{self, group, text};
use crate::outbox::Outbox;
use crate::page::{Drawn, PageUi, PageView, area};
use crate::panel_layout::MIDDLE;
use crate::scene_layout::{StripRoom, controls_ui, strip_area};
use crate::slide_figure::figure_ui;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

/// The diameter of a phase's circle.
const DISC: f32 = 28.0;
const PHASE_GAP: f32 = 30.0;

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
                PresentView::Choice { next } => choice_ui(ui, room, *next, is_narrow, out),
                PresentView::Slides { phases, current, is_last, .. } => {
                    let (mut steps, mut buttons) = (room, room);
                    if is_narrow {
                        buttons = take_bottom(&mut steps, 48.0);
                    } else {
                        steps.max.x -= 236.0;
                    }
                    phases_ui(ui, steps, phases, *current, out);
                    let next = take_right(&mut buttons, 132.0);
                    let back = take_right(&mut buttons, 96.0).translate(vec2(-8.0, 0.0));
                    Control::new("Back", Look::Quiet).size(19.0).sends(
                        ui,
                        back,
                        Intent::Present(PresentIntent::Back),
                        "",
                        out,
                    );
                    let label = if *is_last { "Done" } else { "Next" };
                    Control::new(label, Look::Gold).size(20.0).sends(
                        ui,
                        next,
                        Intent::Present(PresentIntent::Next),
                        "",
                        out,
                    );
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
        Drawn { free, caption: Some(band), editor: None, is_animated: false, enlarge: None }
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
fn breadcrumb(view: &PageView, is_wide: bool) -> html::Element {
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

fn choice_ui(ui: &Ui, room: Rect, next: usize, is_narrow: bool, out: &mut Outbox) {
    let room = Rect::from_center_size(room.center(), vec2(room.width().min(1_080.0), room.height()));
    let count = DEMONSTRATIONS.len() + 1;
    let cells = grid(room, count, if is_narrow { 3 } else { count });
    let demonstrations = DEMONSTRATIONS
        .iter()
        .zip(0..)
        .map(|((name, _), index)| (*name, Intent::Present(PresentIntent::Start(index))));
    let figure = ("Figure 8", Intent::Raft(RaftIntent::Example("figure-8".to_owned())));
    for (index, ((name, intent), cell)) in demonstrations.chain([figure]).zip(cells).enumerate() {
        let look = if index == next { Look::Gold } else { Look::Raised };
        Control::new(name, look).size((cell.width() / 8.5).min(19.0)).sends(ui, cell, intent, "", out);
    }
}

/// Numbered circles with names. Without room for all names, only the current phase has one.
fn phases_ui(ui: &Ui, mut row: Rect, phases: &[&str], current: usize, out: &mut Outbox) {
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    let said = ui.interact(row, ui.id().with("phases"), Sense::hover());
    said.reads(|| format!("Phase {} of {}: {}", current + 1, phases.len(), phases[current]));
    let width = |name: &&str| text_width(ui, name, strong_font(18.0)) + 8.0;
    let discs = phases.len() as f32 * DISC;
    let gaps = (phases.len() as f32 - 1.0).max(1.0);
    let all_names: f32 = phases.iter().map(width).sum();
    let names_all = discs + all_names + gaps * 14.0 <= row.width();
    let names = if names_all { all_names } else { width(&phases[current]) };
    let gap = ((row.width() - discs - names) / gaps).clamp(0.0, PHASE_GAP + 14.0);
    for (index, name) in phases.iter().enumerate() {
        if index > 0 {
            let line = take_left(&mut row, gap).shrink2(vec2(gap / 4.0, 0.0));
            painter.hline(line.x_range(), line.center().y, Stroke::new(1.5, colors.line_strong));
        }
        let disc = take_left(&mut row, DISC);
        let center = disc.center();
        let (fill, ink) =
            if index == current { (colors.text, colors.panel) } else { (colors.raised, colors.muted) };
        painter.circle_filled(center, DISC / 2.0, fill);
        if index < current {
            let check = [vec2(-5.0, 0.0), vec2(-1.5, 4.0), vec2(5.0, -4.0)];
            painter.line(check.map(|point| center + point).to_vec(), Stroke::new(1.8, ink));
        } else {
            painter.text(center, Align2::CENTER_CENTER, index + 1, strong_font(15.0), ink);
        }
        if names_all || index == current {
            let (font, ink) = if index == current {
                (strong_font(18.0), colors.text)
            } else {
                (medium_font(18.0), colors.muted)
            };
            let at = take_left(&mut row, width(name)).left_center() + vec2(8.0, 0.0);
            painter.text(at, Align2::LEFT_CENTER, name, font, ink);
        }
        let button = ui.interact(disc.with_max_x(row.left()), ui.id().with(("phase", index)), Sense::click());
        button.widget_info(|| {
            WidgetInfo::labeled(WidgetType::Button, true, format!("Go to phase {}: {name}", index + 1))
        });
        if button.on_hover_cursor(CursorIcon::PointingHand).clicked() {
            out.push(Intent::Present(PresentIntent::Phase(index)));
        }
    }
}
