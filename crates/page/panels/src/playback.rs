//! The start of the action bar: Play, Step, Restart, the speed and the clock. What doesn't fit is in the clock's menu.

use egui::Context;
use switchyard_actions::pace;
use switchyard_actions::timeline::StopCondition;
use switchyard_controls::intent::Intent;
use switchyard_view::scenes::Choice;

use crate::control::{Control, Look};
use crate::html::{self, ControlId, Element, Menu, MenuId, group, menu_choice, menu_item, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::{LayoutKind, PageView};
use crate::scene_layout::slider;

const STEP: Intent = Intent::RunTo(StopCondition::Event);

struct Playback<'a> {
    ctx: &'a Context,
    view: &'a PageView,
    kind: LayoutKind,
}

pub(crate) fn playback(ctx: &Context, view: &PageView, kind: LayoutKind, out: &mut Outbox) -> Element {
    let (is_desktop, is_phone) = (kind == LayoutKind::Desktop, kind == LayoutKind::Phone);
    // An incident's status replaces Step, the speed and the clock.
    let status =
        view.lab.as_ref().filter(|_| is_desktop).and_then(|lab| crate::incident::status(lab, &view.bar));
    let (playback, is_complete) = (Playback { ctx, view, kind }, is_desktop && status.is_none());
    let (name, icon) = if view.bar.pace.playing { ("Pause", Icon::Pause) } else { ("Play", Icon::Play) };
    let play = Control::icon_only(name, icon, if is_phone { Look::Plain } else { Look::Raised });
    let button =
        |name, icon, intent, about| Control::icon_only(name, icon, Look::Quiet).button(&intent, about);
    let restart = if view.timeline.counts_steps {
        "Start over"
    } else {
        "Restart with the same jobs, without your changes"
    };
    group("div.playback", [play.button(&Intent::PlayPause, name)])
        .with(is_complete.then(|| button("Step", Icon::Step, STEP, "Step to the next event")))
        .with((!is_phone).then(|| button("Restart", Icon::Again, Intent::SameStartAgain, restart)))
        .with(is_complete.then(|| playback.speed_button(out)))
        .with([status.map_or_else(|| playback.clock(out), |status| text("p.status.muted", status))])
}

impl Playback<'_> {
    fn speed_button(&self, out: &mut Outbox) -> Element {
        let PageView { bar, timeline, .. } = self.view;
        let speed = pace::words(bar.pace.speed);
        let about = match &bar.actual_speed {
            Some(actual) => format!("Simulated seconds per second. Actual speed on this computer: {actual}"),
            None if timeline.counts_steps => "How fast the steps play".to_owned(),
            None => "Simulated seconds per second".to_owned(),
        };
        let button = Control::new(&format!("Speed: {speed}"), Look::Quiet).label(&speed).with_menu().html();
        Menu::new(MenuId::Speed, "Playback speed")
            .opened_by(self.ctx, button.set("title", about), || self.speed_items(out))
    }

    /// The slider, and the actual speed if the computer can't keep up.
    fn speed_items(&self, out: &mut Outbox) -> Vec<Element> {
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
        let dragged_to = html::edited(self.ctx, ControlId::Speed).and_then(|stop| stop.parse().ok());
        out.extend(dragged_to.and_then(|stop| choice.pick(stop)));
        // The line is there even when it is empty, so that the slider stays under the pointer.
        let actual = bar.actual_speed.as_ref().map_or(String::new(), |actual| format!("Actual: {actual}"));
        let input =
            html::slider(ControlId::Speed, choice.name, current, choice.options.len(), choice.value());
        vec![group("div.speed", [slider(&choice, current, input), text("p.small", actual)])]
    }

    fn clock(&self, out: &mut Outbox) -> Element {
        let PageView { bar, timeline, .. } = self.view;
        let label = bar.day.iter().fold(bar.clock.clone(), |clock, day| format!("{clock}\n{day}"));
        let face = Control::new(&label, Look::Quiet).with_menu().html();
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
        let button = text("button", "").set("aria-label", "Clock").set("title", about);
        let button = Menu::new(MenuId::Clock, "Clock").opened_by(self.ctx, button, || self.clock_items(out));
        group("div.clock", [time, button]).set("data-rewound", self.is_rewound()).set("data-key", "clock")
    }

    const fn is_rewound(&self) -> bool {
        !self.view.timeline.live && !self.view.scene.is_precomputed
    }

    fn clock_items(&self, out: &mut Outbox) -> Vec<Element> {
        let timeline = &self.view.timeline;
        let mut items = Vec::new();
        items.extend(self.is_rewound().then(|| menu_item("Return to the present", &Intent::GoLive)));
        if self.kind != LayoutKind::Desktop {
            items.extend(self.speed_items(out));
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
