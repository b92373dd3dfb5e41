//! The bar on top: what time does, and the figures that matter.

mod figures;

use egui::{
    Align, Button, Layout, Popup, PopupCloseBehavior, Response, ScrollArea, Shape, Stroke, Ui, Vec2, vec2,
};
use switchyard_view::export::ExportIntent;
use switchyard_view::import::ImportIntent;
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::keymap::key_for;
use switchyard_view::lab::LabIntent;
use switchyard_view::menu::MenuPlace;
use switchyard_view::panel_layout::MIDDLE;
use switchyard_view::timeline::StopCondition;
use switchyard_view::topbar::TopbarView;

use self::figures::figures_ui;
use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::{Icon, paint_logo};
use crate::outbox::Outbox;
use crate::rows::follow_arrows;
use crate::speed::speed_ui;
use crate::style::mix;
use crate::ui_colours::UiColours;
use crate::widgets::{figure, has_keys, icon_button, medium_font, muted, strong, tooltip};

/// From this page width on there is room for the page's name and the size of the fleet.
const FULL: f32 = 1_260.0;
/// From this one on, for words on the buttons that step.
const ROOMY: f32 = 1_100.0;
/// From this one on, for words on "Same start again", the logo and milliseconds.
const SPACIOUS: f32 = 880.0;
/// Below this one, Share is only in the menu.
const PHONE: f32 = 360.0;
const LABS_WIDTH: f32 = 46.0;
const SHARE_WIDTH: f32 = 52.0;

/// The bar.
pub(crate) fn topbar_ui(ui: &mut Ui, view: &TopbarView, out: &mut Outbox) {
    let width = ui.ctx().content_rect().width();
    let narrow = width < MIDDLE;
    ui.horizontal_centered(|ui| {
        let spacing = ui.spacing_mut();
        spacing.item_spacing.x = if narrow { 4.0 } else { 6.0 };
        spacing.button_padding.x = 8.0;
        spacing.interact_size.y = spacing.interact_size.y.max(28.0);
        if width >= SPACIOUS {
            logo(ui, width >= FULL);
        }
        play_or_pause(ui, view, out);
        if !narrow {
            steps(ui, width >= ROOMY, out);
        }
        same_start(ui, width >= SPACIOUS, out);
        ui.add_space(3.0);
        if !narrow {
            speed_ui(ui, view, out);
        }
        clock(ui, view, width);
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            end_buttons(ui, view, width, out);
            ui.add_space(if narrow { 3.0 } else { 8.0 });
            figures_ui(ui, view, narrow);
        });
    });
}

/// Laid out from the left, which is the order of Tab.
fn end_buttons(ui: &mut Ui, view: &TopbarView, width: f32, out: &mut Outbox) {
    let icon = ui.spacing().interact_size.y + ui.spacing().item_spacing.x;
    let share = match width {
        _ if width >= ROOMY => SHARE_WIDTH + ui.spacing().item_spacing.x,
        _ if width >= PHONE => icon,
        _ => 0.0,
    };
    let size =
        vec2(LABS_WIDTH + share + if width >= FULL { 2.0 * icon } else { icon }, ui.available_height());
    ui.allocate_ui_with_layout(size, Layout::left_to_right(Align::Center), |ui| {
        labs(ui, out);
        if width >= ROOMY {
            let button = ui.add(Button::new("Share").min_size(vec2(SHARE_WIDTH, 0.0)));
            send_on_click(button, "A link to just what you see, or HTML to embed it", Intent::Share, out);
        } else if width >= PHONE && icon_button(ui, Icon::Share, width >= MIDDLE, "Share").clicked() {
            out.send(Intent::Share);
        }
        let help = Intent::ToggleHelp;
        if width >= FULL && icon_button(ui, Icon::Help, false, &tooltip("Keys and marks", &help)).clicked() {
            out.send(help);
        }
        more_menu(ui, view, width < MIDDLE, out);
    });
}

fn logo(ui: &mut Ui, with_name: bool) {
    let (rect, response) = ui.allocate_exact_size(vec2(24.0, 16.0), egui::Sense::hover());
    paint_logo(ui.painter(), rect, UiColours::of(ui));
    response.on_hover_text("Switchyard: a GPU cluster that lives in a browser tab");
    if with_name {
        ui.label(strong("Switchyard", 15.0)).reads(String::new);
    }
    ui.add_space(6.0);
}

fn play_or_pause(ui: &mut Ui, view: &TopbarView, out: &mut Outbox) {
    let (icon, words) = if view.pace.playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
    if icon_button(ui, icon, true, &tooltip(words, &Intent::PlayPause)).clicked() {
        out.send(Intent::PlayPause);
    }
}

fn send_on_click(button: Response, about: &str, intent: Intent, out: &mut Outbox) {
    if button.explained(&tooltip(about, &intent)).clicked() {
        out.send(intent);
    }
}

fn steps(ui: &mut Ui, with_words: bool, out: &mut Outbox) {
    let jump = "Jump to\u{2026}";
    let button = if with_words {
        send_on_click(ui.button("Step"), "Step to the next event", Intent::RunTo(StopCondition::Event), out);
        ui.button(jump).explained("Go on to the next moment of a kind, and stop there")
    } else {
        icon_button(ui, Icon::Step, true, jump)
    };
    menu(&button, |ui| moments(ui, out));
}

fn same_start(ui: &mut Ui, with_words: bool, out: &mut Outbox) {
    let name = "Same start again";
    let button = if with_words {
        ui.button(name)
    } else {
        let button = ui.add(Button::new("").min_size(Vec2::splat(ui.spacing().interact_size.y)));
        paint_round_arrow(ui, button.rect.center());
        button.named(|| name.to_owned())
    };
    send_on_click(
        button,
        "Same start again: the same jobs, without what you did",
        Intent::SameStartAgain,
        out,
    );
}

fn paint_round_arrow(ui: &Ui, middle: egui::Pos2) {
    let stroke = Stroke::new(1.6, UiColours::of(ui).text);
    let arc = (0..=16_u8).map(|step| middle + 6.0 * Vec2::angled(-2.7 + 0.335 * f32::from(step)));
    let head = [vec2(-6.0, -6.6), vec2(-6.0, -2.0), vec2(-1.4, -2.0)].map(|corner| middle + corner);
    ui.painter().extend([Shape::line(arc.collect(), stroke), Shape::line(head.to_vec(), stroke)]);
}

/// Blue, since gold is for the one act that the page asks for.
fn labs(ui: &mut Ui, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    let button = Button::new(strong("Labs", 13.5)).min_size(vec2(LABS_WIDTH, 0.0));
    let button = button.fill(mix(colours.panel, colours.info, 0.22)).stroke(Stroke::new(1.0, colours.info));
    let about = "Guided experiments of three minutes: predict, try, compare";
    send_on_click(ui.add(button), about, Intent::Lab(LabIntent::ShowList), out);
}

fn clock(ui: &mut Ui, view: &TopbarView, width: f32) {
    let below = match width {
        _ if width >= FULL => format!("{} · {}", view.day, view.fleet),
        _ if width >= MIDDLE => view.day.clone(),
        _ => format!("{}, {}", switchyard_view::pace::words(view.pace.speed), view.day),
    };
    let (size, clock) = match width < SPACIOUS {
        true => (16.0, view.clock.split('.').next().unwrap_or_default()),
        false => (18.0, view.clock.as_str()),
    };
    let about = "Simulated time since the start; it passes at the speed beside it.";
    let colours = UiColours::of(ui);
    figure(ui, (clock, medium_font(size)), colours.text, &below, about)
        .reads(|| format!("Time {clock}, {below}"));
}

/// A menu below its button; `add` returns its rows.
fn menu(button: &Response, add: impl FnOnce(&mut Ui) -> Vec<Response>) {
    Popup::menu(button).gap(4.0).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(236.0);
        ui.spacing_mut().item_spacing.y = 1.0;
        ui.spacing_mut().button_padding.x = 8.0;
        let height = ui.ctx().content_rect().bottom() - button.rect.bottom() - 28.0;
        ScrollArea::vertical().max_height(height).min_scrolled_height(height).show_with_keys(ui, |ui| {
            let rows = add(ui);
            let outside = ui.memory(|memory| memory.focused() == Some(button.id));
            if let Some(first) = rows.first().filter(|_| outside && ui.is_enabled()) {
                first.request_focus();
            }
            follow_arrows(ui, &rows);
        });
    });
}

fn row(ui: &mut Ui, words: &str, intent: Intent, out: &mut Outbox) -> Response {
    let key = key_for(&intent).filter(|_| has_keys(ui));
    let button = Button::new(words).right_text(muted(ui, key.as_deref().unwrap_or_default()));
    let response = ui.add(button).named(|| words.to_owned()).shortcut(key.as_deref());
    if response.clicked() {
        out.send(intent);
        ui.close();
    }
    response
}

fn switch_row(ui: &mut Ui, words: &str, on: bool, intent: Intent, out: &mut Outbox) -> Response {
    let row = row(ui, &format!("{words}: {}", if on { "on" } else { "off" }), intent, out);
    row.widget_info(|| egui::WidgetInfo::selected(egui::WidgetType::Checkbox, true, on, words));
    row
}

fn moments(ui: &mut Ui, out: &mut Outbox) -> Vec<Response> {
    let row =
        |moment: StopCondition| row(ui, &format!("Next {}", moment.words()), Intent::RunTo(moment), out);
    StopCondition::ALL.into_iter().map(row).collect()
}

fn more_menu(ui: &mut Ui, view: &TopbarView, narrow: bool, out: &mut Outbox) {
    let button = icon_button(ui, Icon::More, !narrow, "Menu");
    // New runs begin in the menu of the yard.
    let new_run =
        Intent::ShowMenu(Some(MenuPlace { on: None, at: (button.rect.left(), button.rect.bottom() + 4.0) }));
    menu(&button, |ui| {
        if narrow {
            ui.horizontal(|ui| speed_ui(ui, view, out));
            ui.separator();
        }
        let mut rows = vec![
            row(ui, "New run", new_run, out)
                .explained(&format!("Other jobs or another size. This run has {}.", view.seed)),
            row(ui, "Open a file", Intent::OpenFilePicker, out)
                .explained("Traces, a slurm.conf, a snapshot, a scenario, a lab or an incident"),
            row(ui, "Your files", Intent::Import(ImportIntent::Show), out)
                .explained("What you have opened, with its notes; add a folder"),
            row(ui, "Your cluster now", Intent::OpenTab(Tab::Now), out)
                .explained("When the jobs of a real queue start"),
            row(ui, "Automation", Intent::OpenTab(Tab::Automation), out)
                .explained("Daemons that drain nodes and cancel jobs, on trial"),
            row(ui, "Export", Intent::Export(ExportIntent::Open), out),
        ];
        rows.extend(narrow.then(|| row(ui, "Share", Intent::Share, out)));
        ui.separator();
        rows.extend([
            switch_row(ui, "Captions", view.captions, Intent::ToggleCaptions, out),
            switch_row(ui, "Projector mode", view.projector, Intent::ToggleProjector, out),
            row(ui, "Dark or light", Intent::ToggleTheme, out),
            row(ui, "Keys and marks", Intent::ToggleHelp, out),
        ]);
        rows.extend(view.manual.then(|| row(ui, "Manual", Intent::OpenManual, out)));
        if narrow {
            ui.separator();
            rows.extend(moments(ui, out));
            rows.push(row(ui, "Back to now", Intent::GoLive, out));
        }
        rows
    });
}
