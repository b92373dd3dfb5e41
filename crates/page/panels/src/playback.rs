//! The start of the action bar: Play, Step, Restart, the speed and the clock. What doesn't fit is in the clock's menu.

use egui::Context;
use switchyard_actions::pace;
use switchyard_actions::timeline::StopCondition;
use switchyard_controls::intent::Intent;
use switchyard_view::action_bar::Slowdown;

use crate::control::{Control, Look};
use crate::html::{Element, Menu, MenuId, group, menu_choice, menu_item, text, unseen};
use crate::icons::Icon;
use crate::page::{LayoutKind, PageView};

const STEP: Intent = Intent::RunTo(StopCondition::Event);

struct Playback<'a> {
    ctx: &'a Context,
    view: &'a PageView,
    kind: LayoutKind,
}

pub(crate) fn playback(ctx: &Context, view: &PageView, kind: LayoutKind) -> Element {
    if view.bar.offers_replay {
        let replay = Control::new("Replay", Look::Gold).icon(Some(Icon::Again));
        return group("div.replay", [replay.button(&Intent::SameStartAgain, "Play it again")]);
    }
    let (is_desktop, is_phone) = (kind == LayoutKind::Desktop, kind == LayoutKind::Phone);
    // An incident's status replaces Step, the speed and the clock.
    let status =
        view.lab.as_ref().filter(|_| is_desktop).and_then(|lab| crate::incident::status(lab, &view.bar));
    let (playback, has_status) = (Playback { ctx, view, kind }, status.is_some());
    let (name, icon) = if view.bar.pace.playing { ("Pause", Icon::Pause) } else { ("Play", Icon::Play) };
    let play = Control::icon_only(name, icon, if is_phone { Look::Plain } else { Look::Raised });
    let button =
        |name, icon, intent, about| Control::icon_only(name, icon, Look::Quiet).button(&intent, about);
    let restart = if view.timeline.counts_steps {
        "Start over"
    } else if view.metrics.changes.has_own {
        "Restart with the same jobs, without your changes"
    } else {
        "Restart"
    };
    let step = || button("Step", Icon::Step, STEP, "Step to the next event").repeats();
    let clock = (!view.is_plain_embed())
        .then(|| status.map_or_else(|| playback.clock(), |status| text("p.status.muted", status)));
    group("div.playback", [play.button(&Intent::PlayPause, name)])
        .with((is_desktop && !has_status).then(step))
        .with((!is_phone).then(|| button("Restart", Icon::Again, Intent::SameStartAgain, restart)))
        .with((playback.has_speed_button() && !has_status).then(|| playback.speed_button()))
        .with(clock)
}

impl Playback<'_> {
    /// Otherwise, the speed is in the clock's menu.
    fn has_speed_button(&self) -> bool {
        let is_crowded = self.view.lab.is_some() || self.view.scene.name.is_some();
        match self.kind {
            LayoutKind::Desktop => true,
            LayoutKind::Tablet | LayoutKind::Phone => !is_crowded,
            LayoutKind::Compact => !is_crowded && !self.view.is_plain_embed(),
        }
    }

    fn speed_button(&self) -> Element {
        let PageView { bar, timeline, .. } = self.view;
        let speed = pace::words(bar.pace.speed);
        let about = match bar.slowdown {
            Some(Slowdown::Deliberate) => "Slowed so that you can follow what happens",
            Some(Slowdown::Computer) => "This computer can't keep up with that speed",
            None if timeline.counts_steps => "How fast the steps play",
            None => "Simulated seconds per second ([ and ])",
        };
        let actual = match bar.slowdown {
            Some(Slowdown::Deliberate) => bar.pace.allowed,
            Some(Slowdown::Computer) => bar.pace.reached,
            None => bar.pace.speed,
        };
        let mut button = Control::new(&format!("Speed: {speed}"), Look::Quiet)
            .label(&pace::words(actual))
            .with_menu()
            .html();
        button.children.splice(1..1, bar.slowdown.map(|_| text("small", format!("of {speed}"))));
        Menu::new(MenuId::Speed, "Playback speed")
            .opened_by(self.ctx, button.set("title", about), || self.speed_items())
    }

    fn speed_items(&self) -> Vec<Element> {
        const NOTES: [&str; pace::PRESETS.len()] =
            ["real time", "", "a minute per second", "", "an hour per second"];
        let current = self.view.bar.pace.speed;
        let mut speeds = Vec::from_iter(pace::PRESETS.into_iter().zip(NOTES));
        // A link, a scene or the keyboard may have set another one.
        if let Err(index) = speeds.binary_search_by(|(speed, _)| speed.total_cmp(&current)) {
            speeds.insert(index, (current, ""));
        }
        let item = |(speed, note): (f64, &str)| {
            let note = (!note.is_empty() && !self.view.timeline.counts_steps)
                .then(|| text("span.muted", format!(" {note}")));
            let label = group("span", [text("span", pace::words(speed))]).with(note);
            menu_choice("", speed.total_cmp(&current).is_eq(), &[Intent::SetSpeed(speed)]).with([label])
        };
        speeds.into_iter().map(item).collect()
    }

    fn clock(&self) -> Element {
        let PageView { bar, timeline, .. } = self.view;
        // A phone's bar has no room for milliseconds.
        let time = bar
            .clock
            .split_once('.')
            .filter(|_| self.kind == LayoutKind::Phone)
            .map_or(&*bar.clock, |(whole, _)| whole);
        let label = bar.day.iter().fold(time.to_owned(), |clock, day| format!("{clock}\n{day}"));
        let face = Control::new(&label, Look::Quiet).with_menu().html();
        // The time isn't part of the button, because a screen reader would repeat a focused button's name whenever it changed.
        let spoken = unseen(if timeline.counts_steps { "" } else { "Time " });
        let has_milliseconds = time.contains('.');
        let time = Element { tag: "p", children: [vec![spoken], face.children].concat(), ..face };
        let about = if timeline.counts_steps {
            "The number of steps so far".to_owned()
        } else if self.is_rewound() {
            format!("You are viewing the cluster as it was {}", timeline.behind)
        } else {
            "Simulated time since the start of the run, in hours, minutes and seconds".to_owned()
        };
        let button = text("button", "").set("aria-label", "Clock").set("title", about);
        let button = Menu::new(MenuId::Clock, "Clock").opened_by(self.ctx, button, || self.clock_items());
        let clock = group("div.clock", [time, button]).set("data-milliseconds", has_milliseconds);
        clock.set("data-rewound", self.is_rewound()).set("data-key", "clock")
    }

    const fn is_rewound(&self) -> bool {
        !self.view.timeline.live && !self.view.scene.is_precomputed
    }

    fn clock_items(&self) -> Vec<Element> {
        let timeline = &self.view.timeline;
        let mut items = Vec::new();
        items.extend(self.is_rewound().then(|| menu_item("Return to the present", &Intent::GoLive)));
        if !self.has_speed_button() {
            items.push(text("h2.small", "Speed"));
            items.extend(self.speed_items());
            items.push(text("hr", ""));
        }
        if self.kind != LayoutKind::Desktop {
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
