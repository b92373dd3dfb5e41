//! The start of the action bar: Play, Step, Restart, the speed and the clock. What doesn't fit is in the clock's menu.

use egui::{Rect, Response, Sense, Ui};
use switchyard_actions::intent::Intent;
use switchyard_actions::pace;
use switchyard_actions::timeline::StopCondition;
use switchyard_lessons::lab::LabView;

use crate::access::Accessible;
use crate::control::{
    Control, Look, SMALLEST_TEXT, menu, menu_choice, menu_item, menu_with_width, take_left,
};
use crate::html::{self, text};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::LayoutKind;
use crate::speed::speed_ui;
use crate::widgets::muted;

const PLAY_WIDTH: f32 = 44.0;
const ICON_WIDTH: f32 = 30.0;
const SPEED_WIDTH: f32 = 66.0;
const CLOCK_WIDTH: f32 = 92.0;
/// On the narrowest phones, the clock gives the room for its arrow to the timeline.
const NARROW_CLOCK_WIDTH: f32 = 64.0;
const STATUS_WIDTH: f32 = 226.0;
/// The room for a lab's Undo and Start over, which take the place of playback.
const TOOLS_WIDTH: f32 = 160.0;
const STEP: Intent = Intent::RunTo(StopCondition::Event);

pub(crate) struct Playback<'a> {
    view: &'a PageView,
    kind: LayoutKind,
    /// An incident's status, which replaces Step, the speed and the clock.
    status: Option<String>,
}

impl<'a> Playback<'a> {
    pub(crate) fn of(view: &'a PageView, kind: LayoutKind) -> Self {
        let lab = view.lab.as_ref().filter(|_| kind == LayoutKind::Desktop);
        Playback { view, kind, status: lab.and_then(|lab| crate::incident::status(lab, &view.bar)) }
    }

    pub(crate) fn width(&self, bar_width: f32) -> f32 {
        match self.kind {
            _ if self.status.is_some() => PLAY_WIDTH + ICON_WIDTH + STATUS_WIDTH,
            LayoutKind::Desktop => PLAY_WIDTH + 2.0 * ICON_WIDTH + SPEED_WIDTH + CLOCK_WIDTH,
            _ if self.view.lab.as_ref().is_some_and(LabView::hides_playback) => TOOLS_WIDTH,
            LayoutKind::Phone if bar_width < 360.0 => PLAY_WIDTH + NARROW_CLOCK_WIDTH,
            LayoutKind::Phone => PLAY_WIDTH + CLOCK_WIDTH,
            LayoutKind::Tablet | LayoutKind::Compact => PLAY_WIDTH + ICON_WIDTH + CLOCK_WIDTH,
        }
    }

    pub(crate) fn ui(&self, ui: &Ui, mut row: Rect, out: &mut Outbox) {
        let (is_desktop, is_phone) = (self.kind == LayoutKind::Desktop, self.kind == LayoutKind::Phone);
        let (name, icon) =
            if self.view.bar.pace.playing { ("Pause", Icon::Pause) } else { ("Play", Icon::Play) };
        let square = take_left(&mut row, PLAY_WIDTH);
        let play = Control::icon_only(name, icon, if is_phone { Look::Plain } else { Look::Raised });
        play.sends(ui, square.with_max_x(square.left() + square.height()), Intent::PlayPause, name, out);
        let mut button = |name, icon, intent, about| {
            Control::icon_only(name, icon, Look::Quiet).sends(
                ui,
                take_left(&mut row, ICON_WIDTH),
                intent,
                about,
                out,
            );
        };
        if is_desktop && self.status.is_none() {
            button("Step", Icon::Step, STEP, "Step to the next event");
        }
        if !is_phone {
            let about = if self.view.timeline.counts_steps {
                "Start over"
            } else {
                "Restart with the same jobs, without your changes"
            };
            button("Restart", Icon::Again, Intent::SameStartAgain, about);
        }
        if let Some(status) = &self.status {
            return html::show(ui, "status", row, text("p.status.muted", status));
        }
        if is_desktop {
            self.speed_button_ui(ui, take_left(&mut row, SPEED_WIDTH), out);
        }
        self.clock_ui(ui, row, out);
    }

    fn speed_button_ui(&self, ui: &Ui, rect: Rect, out: &mut Outbox) {
        let PageView { bar, timeline, .. } = self.view;
        let speed = pace::words(bar.pace.speed);
        let about = match &bar.actual_speed {
            Some(actual) => format!("Simulated seconds per second. Actual speed on this computer: {actual}"),
            None if timeline.counts_steps => "How fast the steps play".to_owned(),
            None => "Simulated seconds per second".to_owned(),
        };
        let button = with_arrow_if_room(ui, Control::new("Speed", Look::Quiet).label(&speed), rect);
        let button = button.show(ui, ui.id().with("speed"), rect).named(|| format!("Speed: {speed}"));
        menu(&button.explained(&about), |ui| vec![speed_ui(ui, bar, out)]);
    }

    fn clock_ui(&self, ui: &Ui, rect: Rect, out: &mut Outbox) {
        let PageView { bar, timeline, .. } = self.view;
        let time = |separator| bar.day.iter().fold(bar.clock.clone(), |clock, day| clock + separator + day);
        // The time is text of its own, because a screen reader would repeat a focused button's name whenever it changed.
        ui.interact(rect.with_max_x(rect.left() + 0.5), ui.id().with("time"), Sense::hover())
            .reads(|| if timeline.counts_steps { bar.clock.clone() } else { format!("Time {}", time(", ")) });
        let label = time("\n");
        let button =
            Control::new("Clock", if self.is_rewound() { Look::Link } else { Look::Quiet }).label(&label);
        let button =
            with_arrow_if_room(ui, if bar.day.is_some() { button.size(SMALLEST_TEXT) } else { button }, rect);
        let about = if timeline.counts_steps {
            "The number of steps so far".to_owned()
        } else if self.is_rewound() {
            format!("You are viewing the cluster as it was {}", timeline.behind)
        } else {
            "Simulated time since the start of the run, in hours, minutes and seconds".to_owned()
        };
        let button = button.show(ui, ui.id().with("clock"), rect).explained(&about);
        menu_with_width(&button, 270.0, |ui| self.clock_items(ui, out));
    }

    const fn is_rewound(&self) -> bool {
        !self.view.timeline.live && !self.view.scene.is_precomputed
    }

    fn clock_items(&self, ui: &mut Ui, out: &mut Outbox) -> Vec<Response> {
        let PageView { bar, timeline, .. } = self.view;
        let mut items = Vec::new();
        items.extend(self.is_rewound().then(|| menu_item(ui, "Return to the present", Intent::GoLive, out)));
        if self.kind != LayoutKind::Desktop {
            items.extend([speed_ui(ui, bar, out), menu_item(ui, "Step", STEP, out)]);
        }
        if self.kind == LayoutKind::Phone {
            items.push(menu_item(ui, "Restart", Intent::SameStartAgain, out));
        }
        heading(ui, "Jump to", !items.is_empty());
        if timeline.counts_steps {
            items.push(menu_item(ui, "First step", Intent::Seek { secs: 0.0 }, out));
            return items;
        }
        for moment in StopCondition::ALL.into_iter().filter(|moment| *moment != StopCondition::Event) {
            items.push(menu_item(ui, &format!("Next {}", moment.words()), Intent::RunTo(moment), out));
        }
        items.push(menu_item(ui, "Busiest moment", Intent::GoToBusiest, out));
        if timeline.branches.len() > 1 {
            heading(ui, "Timelines", true);
            let about = "Making a change after rewinding, or undoing an action, starts a new timeline. The old ones are kept.";
            for (index, name) in timeline.branches.iter().enumerate() {
                let item =
                    menu_choice(ui, &format!("Timeline {}: {name}", index + 1), index == timeline.branch);
                out.extend(item.clicked().then_some(Intent::SwitchBranch(index)));
                items.push(item.explained(about));
            }
        }
        items
    }
}

/// A long value, such as a time with milliseconds, takes the place of the arrow.
fn with_arrow_if_room<'a>(ui: &Ui, button: Control<'a>, rect: Rect) -> Control<'a> {
    if button.size(SMALLEST_TEXT).width(ui) <= rect.width() { button.with_menu() } else { button }
}

fn heading(ui: &mut Ui, title: &str, follows_items: bool) {
    if follows_items {
        ui.separator();
    }
    egui::Frame::new().inner_margin(egui::vec2(10.0, 4.0)).show(ui, |ui| ui.label(muted(ui, title)));
}
