//! Keeps the link to the current view up to date in every frame.

use std::collections::BTreeSet;

use bevy::prelude::*;
use switchyard_actions::baseline::visitor_acts;
use switchyard_cluster3d::camera::Orbit;
use switchyard_controls::intent::Tab;
use switchyard_controls::location::Workspace;
use switchyard_link::{Camera, Display, Files, Link, Origin, report};
use switchyard_model::Price;
use switchyard_view::captions::Topic;
use switchyard_view::embed::Action;

use super::Share;
use crate::driver::Simulation;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::features::forecast::Forecast;
use crate::features::labs::Labs;
use crate::platform::browser::Browser;
use crate::state::display::Observed;
use crate::state::extras::StateExtras;
use crate::state::link::{Opener, RunLink, address, shown};
use crate::state::messages::Interacted;
use crate::state::modes::LinkState;
use crate::state::page::Page;
use crate::views::captions::Captions;

/// The expensive parts of the link, with their cache keys.
#[derive(Default)]
pub(super) struct Cache {
    run: Option<(u64, Option<Price>)>,
    course: Option<(usize, [usize; 2], bool)>,
    scene_revision: u64,
    link: Option<Link>,
    contains_own_file: bool,
    camera: Option<Camera>,
}

pub(super) fn update(
    (simulation, browser, page, orbit): (Res<Simulation>, Res<Browser>, Res<Page>, Res<Orbit>),
    (labs, comparison, forecast, planning): (Res<Labs>, Res<Comparison>, Res<Forecast>, Res<Planning>),
    (opener, mut extras): (NonSend<Opener>, ResMut<StateExtras>),
    (mut interactions, mut share_requests): (MessageReader<Interacted>, MessageReader<Share>),
    (link_state, captions, observed): (Res<State<LinkState>>, Res<Captions>, Res<Observed>),
    mut cache: Local<Cache>,
) {
    let is_opening = *link_state == LinkState::Opening;
    extras.set("opening", || is_opening.into());
    let mut touched = interactions.read().count() > 0;
    let share_tab = share_requests.read().last().copied();
    shown::note_opened_files(simulation.imports.import.has_own_files());
    if simulation.is_placeholder || page.is_in_replay() {
        return;
    }
    let (time, source, playback) = (simulation.timeline(), &simulation.source, &simulation.playback);
    let run = (simulation.run_id, source.scenario.price);
    if cache.run.replace(run) != Some(run) {
        let origin =
            Origin::in_scene(simulation.scene(), source, Files::of(&simulation.imports.import, labs.last()));
        (cache.link, cache.course, touched) = (origin.map(|origin| Link { origin, ..default() }), None, true);
        cache.contains_own_file = simulation.has_dropped_demand
            || cache.link.as_ref().is_some_and(|link| opener.is_new_file_in(link));
        shown::set_private(
            cache.contains_own_file || cache.link.as_ref().is_none_or(|link| link.origin.base.needs_files()),
        );
    }
    let revision = simulation.scene_revision();
    if std::mem::replace(&mut cache.scene_revision, revision) != revision
        && let Some(keys) = cache.link.as_mut().and_then(|link| link.origin.scene.as_mut())
        && let Some(scene) = simulation.scene()
    {
        *keys = scene.keys();
    }
    let swap = simulation.shown_swap();
    let actions = [time.history().world().interventions().len(), time.upcoming().count()];
    let course = (time.branch(), actions, swap.is_some());
    if cache.course.replace(course) != Some(course) {
        cache.link.iter_mut().for_each(|link| link.set_course(time, &source.scenario, swap));
    }
    let camera = orbit.for_link();
    touched |= cache.camera.replace(camera) != Some(camera);
    let mut link = cache.link.clone();
    if let Some(link) = &mut link {
        let colors = Some(simulation.scene_builder.job_colors().by);
        link.display = Display { camera: Some(camera), colors, ..page.options.add_to(page.to_display()) };
        link.compared = comparison.compared(link.display.tab == Some(Some(Tab::Compare)));
        link.forecast = forecast.question(link.origin.is_sample());
        link.finish(time, labs.session(simulation.run_id), playback.speed(), playback.is_playing());
    }
    let form =
        planning.link().filter(|form| page.has_builder() && !opener.is_new_file_in(form)).map(|form| {
            let has_replay_check = page.workspace() == Some(Workspace::WhatIf);
            Link { display: Display { has_replay_check, ..default() }, ..form.clone() }
        });
    if !is_opening {
        address::follow(
            &browser,
            form.as_ref().or(link.as_ref()).unwrap_or(&Link::default()),
            playback.is_playing(),
            touched,
        );
    }
    shown::set_form(form);
    let (run_id, has_dropped_demand) = (simulation.run_id, simulation.has_dropped_demand);
    let contains_own_file = cache.contains_own_file;
    shown::set(link.map(|link| RunLink {
        link,
        run_id,
        has_dropped_demand,
        contains_own_file,
        is_private: shown::is_private(),
    }));
    if let Some(tab) = share_tab {
        let scene = simulation.scene();
        let origin = cache.link.as_ref().map(|link| &link.origin);
        // A link has the selection, but not a notice that may be covering the story.
        let caption =
            if captions.shown().topic == Topic::Selection { captions.shown() } else { captions.story() };
        let taken = visitor_acts(time.world(), &source.scenario);
        let used = BTreeSet::from_iter(taken.iter().filter_map(|action| Action::of(&action.command)));
        let options = serde_json::json!({
            "opensEmbed": tab == Share::Embed,
            "canExport": true,
            "canHandOut": scene.and_then(|scene| scene.session.as_ref()?.exercise()).is_some(),
            "standaloneScene": scene.filter(|scene| scene.covers_cluster()).map(|scene| scene.id.title()),
            "ownFiles": origin.and_then(|origin| shown::own_files(origin, contains_own_file)),
            "actions": (!page.is_in_lesson() && observed.scene.name.is_none()).then_some(used),
            "firstChange": taken.first().filter(|_| !page.is_in_lesson()).map(|first| first.at.as_secs_f64()),
            "caption": (!page.is_in_lesson()).then_some(&caption.title),
        });
        let (link, about) = (shown::for_sharing(&browser), origin.map_or("", Origin::about));
        shown::share(&browser, link.as_ref(), about, &report(origin, time.world()), options);
    }
}
