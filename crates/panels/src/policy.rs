//! The cluster menu: the scheduler, its policies with what they mean, time limits, and the New cluster button.
//!
//! Whether it is open is the page's state and not egui's, so that a key, the host page and a test open it, too.

use egui::text::{LayoutJob, TextWrapping};
use egui::{
    Align, Button, Key, Layout, Popup, PopupKind, Response, RichText, ScrollArea, TextFormat, Ui, Vec2, vec2,
};
use switchyard_actions::intent::{Intent, ScriptIntent};
use switchyard_actions::policy::{LimitChoice, PolicyChoice, PolicyView, policy_title};
use switchyard_view::action_bar::ActionBarView;

use crate::access::Accessible;
use crate::focus::{KeyboardScroll, is_pressed};
use crate::outbox::Outbox;
use crate::rows::{focus, follow_arrows};
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, rule, show_scroll_bars, strong_font};

/// Width of the list, and its greatest height, where the page has room for them.
const LIST: Vec2 = vec2(344.0, 420.0);
/// The height of everything in the menu but the list, with a margin.
const OTHER_ROWS: f32 = 324.0;

/// The menu, next to the `button` that opens it.
pub(crate) fn cluster_menu(ui: &Ui, button: &Response, bar: &ActionBarView, open: bool, out: &mut Outbox) {
    let view = &bar.policy;
    if button.clicked() {
        out.push(Intent::ShowPolicies(!open));
    }
    let page = ui.ctx().content_rect();
    let room = (page.bottom() - button.rect.bottom()).max(button.rect.top() - page.top());
    let size = LIST.min(vec2(page.width() - 24.0, (room - OTHER_ROWS).max(60.0)));
    let popup = Popup::from_response(button).kind(PopupKind::Menu).open(open).gap(4.0).width(size.x);
    // Opened a moment ago: the keyboard begins at the one in force.
    let fresh = ui.ctx().read_response(popup.get_id()).is_none();
    let list = popup.show(|ui| {
        ui.set_width(size.x - 14.0);
        // Tab goes round in here, not on to what the list covers.
        ui.memory_mut(|memory| memory.set_modal_layer(ui.layer_id()));
        if systems_ui(ui, view, out) {
            out.push(Intent::ShowPolicies(false));
        }
        if view.asked.is_some() {
            ui.label(muted(ui, view.words()));
        }
        rule(ui);
        list_ui(ui, view, size.y, fresh, out);
        limits_ui(ui, view, out);
        rule(ui);
        ui.horizontal_wrapped(|ui| {
            for (label, about, intent) in [
                (
                    "New cluster",
                    "Describe your own cluster, and see what a change would do",
                    Intent::ShowNewCluster(true),
                ),
                (
                    "Llama 3's 16,384 GPUs",
                    "Start a cluster of that size, whose nodes fail as often as they did in Llama 3's training",
                    Intent::Llama3Cluster,
                ),
                (crate::inference::EXAMPLE.0, crate::inference::EXAMPLE.1, Intent::InferenceExample),
                ("Submit a job", "Add your own job to the queue", Intent::ShowSubmitJob(true)),
                (
                    "Reserve nodes",
                    "Keep nodes free for your jobs or for maintenance",
                    Intent::ShowNewReservation(true),
                ),
                (
                    "Write a scheduler",
                    "Schedule these jobs with your own script, and compare it with Slurm",
                    Intent::Script(ScriptIntent::Edit),
                ),
            ] {
                if ui.button(label).explained(about).clicked() {
                    out.extend([Intent::ShowPolicies(false), intent]);
                }
            }
            let about = "Compare the replay's waits with those that your trace recorded";
            if bar.can_check && ui.button("Replay check").explained(about).clicked() {
                out.push(Intent::ShowReplayCheck(true));
            }
        });
    });
    let Some(list) = list else { return };
    let elsewhere = list.response.clicked_elsewhere() && !button.clicked();
    if !fresh && elsewhere || is_pressed(ui, Key::Escape) {
        out.push(Intent::ShowPolicies(false));
    }
}

fn list_ui(ui: &mut Ui, view: &PolicyView, height: f32, fresh: bool, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 2.0;
    // Always in sight: the end of the list may fall between two rows, and then nothing else says that there is more.
    show_scroll_bars(ui);
    ScrollArea::vertical().max_height(height).show_with_keys(ui, |ui| {
        let rows: Vec<Response> = view.choices.iter().map(|choice| row_ui(ui, choice)).collect();
        for (row, choice) in rows.iter().zip(&view.choices) {
            if fresh && choice.in_force {
                focus(row);
            }
            if row.clicked() {
                if !choice.in_force || view.asked.is_some() {
                    out.push(Intent::SetPolicy(choice.name.clone()));
                }
                out.push(Intent::ShowPolicies(false));
            }
        }
        follow_arrows(ui, &rows);
    });
}

fn limits_ui(ui: &mut Ui, view: &PolicyView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 5.0;
    rule(ui);
    ui.label(muted(ui, "Time limits of pending and future jobs"));
    ui.horizontal(|ui| {
        for choice in LimitChoice::ALL {
            let in_force = choice.model == view.limits;
            if option_ui(ui, choice.title, in_force)
                .named(|| format!("Time limits: {}", choice.title))
                .explained(choice.meaning)
                .clicked()
            {
                if !in_force {
                    out.push(choice.intent());
                }
                out.push(Intent::ShowPolicies(false));
            }
        }
    });
}

/// The schedulers. Returns whether one was clicked.
fn systems_ui(ui: &mut Ui, view: &PolicyView, out: &mut Outbox) -> bool {
    let mut is_clicked = false;
    ui.label(RichText::new("Scheduler").font(medium_font(13.0)));
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        for system in &view.systems {
            if option_ui(ui, system.title, system.is_chosen)
                .named(|| format!("Scheduler: {}", system.title))
                .explained(system.meaning)
                .clicked()
            {
                is_clicked = true;
                if !system.is_chosen {
                    out.push(Intent::SetPolicy(system.policy.clone()));
                }
            }
        }
    });
    is_clicked
}

fn option_ui(ui: &mut Ui, title: &str, is_chosen: bool) -> Response {
    let button = Button::selectable(is_chosen, title).frame_when_inactive(true);
    ui.add(if is_chosen { button.stroke((1.5, UiColours::of(ui).info)) } else { button })
}

fn row_ui(ui: &mut Ui, choice: &PolicyChoice) -> Response {
    ui.with_layout(Layout::top_down_justified(Align::LEFT), |ui| {
        let words = words(ui, choice, ui.available_width() - 20.0);
        ui.add(Button::selectable(choice.in_force, words).wrap()).explained(&choice.name)
    })
    .inner
}

/// The name, and below it what it means.
fn words(ui: &Ui, choice: &PolicyChoice, width: f32) -> LayoutJob {
    let colours = UiColours::of(ui);
    let format = |font_id, color| TextFormat { font_id, color, ..TextFormat::default() };
    let mut job = LayoutJob { wrap: TextWrapping::wrap_at_width(width), ..LayoutJob::default() };
    job.append(policy_title(&choice.name), 0.0, format(strong_font(13.0), colours.text));
    job.append("\n", 0.0, format(medium_font(12.0), colours.muted));
    job.append(&choice.meaning, 0.0, format(medium_font(12.0), colours.muted));
    job
}
