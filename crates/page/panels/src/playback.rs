//! The start of the action bar: Play, Step, Restart, the speed and the clock. What doesn't fit is in the clock's menu.

use egui::{Rect, Ui};
use switchyard_actions::pace;
use switchyard_actions::timeline::StopCondition;
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::LabView;
use switchyard_view::scenes::Choice;

use crate::control::{Control, Look, SMALLEST_TEXT, take_left};
use crate::html::{self, Cells, Element, Menu, group, menu_choice, menu_item, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::LayoutKind;
use crate::scene_layout::slider;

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
        let (mut cells, square) = (Cells::new(ui), take_left(&mut row, PLAY_WIDTH));
        let play = Control::icon_only(name, icon, if is_phone { Look::Plain } else { Look::Raised });
        cells.button(square.with_max_x(square.left() + square.height()), play, &Intent::PlayPause, name);
        let mut button = |name, icon, intent, about| {
            let control = Control::icon_only(name, icon, Look::Quiet);
            cells.button(take_left(&mut row, ICON_WIDTH), control, &intent, about);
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
        if is_desktop && self.status.is_none() {
            self.add_speed_button(&mut cells, take_left(&mut row, SPEED_WIDTH), out);
        }
        cells.show("playback");
        match &self.status {
            Some(status) => html::show(ui, "status", row, text("p.status.muted", status)),
            None => self.clock_ui(ui, row, out),
        }
    }

    fn add_speed_button(&self, cells: &mut Cells<'_>, rect: Rect, out: &mut Outbox) {
        let (ui, PageView { bar, timeline, .. }) = (cells.ui, self.view);
        let speed = pace::words(bar.pace.speed);
        let about = match &bar.actual_speed {
            Some(actual) => format!("Simulated seconds per second. Actual speed on this computer: {actual}"),
            None if timeline.counts_steps => "How fast the steps play".to_owned(),
            None => "Simulated seconds per second".to_owned(),
        };
        let name = format!("Speed: {speed}");
        let button = with_arrow_if_room(ui, Control::new(&name, Look::Quiet).label(&speed), rect);
        let items = &mut || self.speed_items(ui, out);
        cells.menu_button(rect, button, &about, Menu { name: "Playback speed", width: Menu::NARROW, items });
    }

    /// The slider, and the actual speed if the computer can't keep up.
    fn speed_items(&self, ui: &Ui, out: &mut Outbox) -> Vec<Element> {
        let bar = &self.view.bar;
        let options = pace::STEPS.map(|speed| (pace::words(speed), Intent::SetSpeed(speed)));
        let current =
            pace::STEPS.partition_point(|step| *step < bar.pace.speed * 0.999).min(options.len() - 1);
        let about = "Simulated seconds per second ([ and ])";
        let mut choice = Choice {
            name: "Speed",
            about,
            options: options.into(),
            current,
            predicted: None,
            is_main: false,
        };
        // A link or a scene may have set a speed between the steps.
        let speed = pace::words(bar.pace.speed);
        if choice.value() != speed {
            choice.options.insert(current, (speed, Intent::SetSpeed(bar.pace.speed)));
        }
        // Unlike an action, a speed takes effect during the drag.
        let dragged_to = html::edited(ui.ctx(), choice.name).and_then(|stop| stop.parse().ok());
        out.extend(dragged_to.and_then(|stop| choice.pick(stop)));
        // The line is there even when it is empty, so that the slider stays under the pointer.
        let actual = bar.actual_speed.as_ref().map_or(String::new(), |actual| format!("Actual: {actual}"));
        vec![group("div.speed", [slider(ui, &choice, 0.0, out), text("p.small", actual)])]
    }

    /// The clock is a block of its own, because it changes in every frame.
    fn clock_ui(&self, ui: &Ui, rect: Rect, out: &mut Outbox) {
        let PageView { bar, timeline, .. } = self.view;
        let label = bar.day.iter().fold(bar.clock.clone(), |clock, day| format!("{clock}\n{day}"));
        let face =
            Control::new(&label, Look::Quiet).size(if bar.day.is_some() { SMALLEST_TEXT } else { 15.0 });
        let face = with_arrow_if_room(ui, face, rect).shrunk(ui, rect.width()).html();
        // The time isn't part of the button, because a screen reader would repeat a focused button's name whenever it changed.
        let spoken = unseen(if timeline.counts_steps { "" } else { "Time " });
        let time = Element { tag: "p", children: [vec![spoken], face.children].concat(), ..face };
        let about = if timeline.counts_steps {
            "The number of steps so far".to_owned()
        } else if self.is_rewound() {
            format!("You are viewing the cluster as it was {}", timeline.behind)
        } else {
            "Simulated time since the start of the run, in hours, minutes and seconds".to_owned()
        };
        let items = &mut || self.clock_items(ui, out);
        let button = text("button", "").set("aria-label", "Clock").set("title", about);
        let button = Menu { name: "Clock", width: Menu::NARROW, items }.opened_by(ui.ctx(), button, rect);
        let mut cells = Cells::new(ui);
        cells.add(rect, group("div.clock", [time, button]).set("data-rewound", self.is_rewound()));
        cells.show("clock");
    }

    const fn is_rewound(&self) -> bool {
        !self.view.timeline.live && !self.view.scene.is_precomputed
    }

    fn clock_items(&self, ui: &Ui, out: &mut Outbox) -> Vec<Element> {
        let timeline = &self.view.timeline;
        let mut items = Vec::new();
        items.extend(self.is_rewound().then(|| menu_item("Return to the present", &Intent::GoLive)));
        if self.kind != LayoutKind::Desktop {
            items.extend(self.speed_items(ui, out));
            items.push(menu_item("Step", &STEP));
        }
        if self.kind == LayoutKind::Phone {
            items.push(menu_item("Restart", &Intent::SameStartAgain));
        }
        items.extend((!items.is_empty()).then(|| text("hr", "")));
        items.push(text("h2.small", "Jump to"));
        if timeline.counts_steps {
            items.push(menu_item("First step", &Intent::Seek { secs: 0.0 }));
            return items;
        }
        for moment in StopCondition::ALL.into_iter().filter(|moment| *moment != StopCondition::Event) {
            items.push(menu_item(&format!("Next {}", moment.words()), &Intent::RunTo(moment)));
        }
        items.push(menu_item("Busiest moment", &Intent::GoToBusiest));
        if timeline.branches.len() > 1 {
            items.extend([text("hr", ""), text("h2.small", "Timelines")]);
            let about = "Making a change after rewinding, or undoing an action, starts a new timeline. The old ones are kept.";
            for (index, name) in timeline.branches.iter().enumerate() {
                let label = format!("Timeline {}: {name}", index + 1);
                let item = menu_choice(&label, index == timeline.branch, &[Intent::SwitchBranch(index)]);
                items.push(item.set("title", about));
            }
        }
        items
    }
}

/// A long value, such as a time with milliseconds, takes the place of the arrow.
fn with_arrow_if_room<'a>(ui: &Ui, button: Control<'a>, rect: Rect) -> Control<'a> {
    if button.size(SMALLEST_TEXT).width(ui) <= rect.width() { button.with_menu() } else { button }
}
