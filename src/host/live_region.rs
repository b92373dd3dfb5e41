//! Announces changes to screen readers through an ARIA live region.

use bevy::prelude::*;
use switchyard_actions::pace;
use switchyard_actions::words::clock;
use switchyard_model::SimTime;
use switchyard_view::announce::{Announcer, Seen, Topic};
use switchyard_view::inspector::InspectorView;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::features::baseline::Baseline;
use crate::features::hero::Hero;
use crate::platform::browser::{Browser, Command};
use crate::state::messages::{Announce, Confirmation, Notice, TimeJump};
use crate::state::page::Page;
use crate::views::captions::{Captions, Jumping};

#[derive(Default)]
struct Told {
    announcer: Announcer,
    run: Option<u64>,
    seen: Seen,
    /// Whether a seek is in progress. Events passed during a seek aren't announced.
    jumping: bool,
    /// The time of the action whose baseline comparison was announced.
    compared: Option<SimTime>,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(Update, tell.in_set(AppSystems::Publish).run_if(not(resource_exists::<Hero>)));
}

fn tell(
    mut told: Local<Told>,
    (simulation, page, baseline): (Res<Simulation>, Res<Page>, Res<Baseline>),
    (time, to_goal, browser): (Res<Time<Real>>, Res<Jumping>, Res<Browser>),
    (mut jumps, mut confirmations): (MessageReader<TimeJump>, MessageReader<Confirmation>),
    captions: Res<Captions>,
    mut notices: MessageReader<Notice>,
    mut announced: MessageReader<Announce>,
) {
    let Told { announcer, run, seen, jumping, compared } = &mut *told;
    let (world, now) = (simulation.world(), time.elapsed_secs_f64());
    if run.replace(simulation.run_id) != Some(simulation.run_id) {
        announcer.new_run();
        (*jumping, *compared) = (true, None);
    }
    *jumping |= jumps.read().filter(|jump| **jump != TimeJump::RunTo).count() > 0;
    for confirmation in confirmations.read() {
        if let Some(answer) = answer(*confirmation, &simulation, &page) {
            announcer.offer(Topic::Answer, &answer, now);
        }
    }
    let before = std::mem::replace(seen, Seen::of(world));
    if !std::mem::replace(jumping, simulation.playback.fast_forward_target().is_some()) && !to_goal.0 {
        // Skip captions during a lab, whose steps already describe each action.
        let planned = &simulation.prepared();
        let news = before.news(world, planned, page.options.captions() && !page.is_in_lesson()).into_iter();
        for (topic, text) in news.filter(|(topic, _)| *topic != Topic::Act || !page.is_in_lesson()) {
            announcer.offer(topic, &text, now);
        }
    }
    for Notice(text) in notices.read() {
        announcer.offer(Topic::Answer, text, now);
    }
    for Announce(topic, text) in announced.read() {
        announcer.offer(*topic, text, now);
    }
    // A caption states the comparison itself.
    if !page.options.captions()
        && let Some(view) = baseline.view().filter(|view| view.telling && *compared != Some(view.since))
    {
        *compared = Some(view.since);
        announcer.offer(Topic::Baseline, &view.sentence, now);
    }
    // A slide is announced while the run is still on its way there.
    if !page.has_slides() {
        let caption = captions.shown();
        announcer.revise_caption(caption.topic.is_announced().then_some((&caption.title, &caption.body)));
    }
    if let Some(text) = announcer.take(now) {
        browser.run(Command::Announce(&text));
    }
}

/// A refusal replaces the answer.
fn answer(confirmation: Confirmation, simulation: &Simulation, page: &Page) -> Option<String> {
    let (world, playback) = (simulation.world(), &simulation.playback);
    let switch = |name, on| format!("{name} {}.", if on { "on" } else { "off" });
    Some(match confirmation {
        Confirmation::PlayPause if playback.is_playing() => "Playing.".to_owned(),
        Confirmation::PlayPause | Confirmation::Restart | Confirmation::Undo
            if let Some(steps) = simulation.steps() =>
        {
            format!("Paused at step {}.", steps.position())
        }
        Confirmation::PlayPause => format!("Paused at {}.", clock(world.now())),
        Confirmation::Speed => format!("Speed {}.", pace::words(playback.speed())),
        Confirmation::Restart => "Restarted with the same jobs.".to_owned(),
        Confirmation::Undo => format!("Undone. Back at {}.", clock(world.now())),
        Confirmation::Captions => switch("Captions", page.options.captions()),
        Confirmation::Presenting => switch("Presentation mode", page.has_slides()),
        Confirmation::Selection(thing) => {
            let about = InspectorView::of(world, simulation.scene_builder.accounts(), thing)?;
            format!("{} {}", about.headline, about.detail)
        }
    })
}
