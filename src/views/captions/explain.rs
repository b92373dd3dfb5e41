//! Explains scene objects on hover, click, tap or key press.

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::{CurrentScene, Hovered, Selected};
use switchyard_controls::intent::Intent;
use switchyard_panels::HoverTag;
use switchyard_view::announce::Topic;
use switchyard_view::captions::glossary::{Tour, about_detail, about_thing, explain};
use switchyard_view::captions::{Caption, Offer};
use switchyard_view::inspector::InspectorView;
use switchyard_view::layout::details::pick_detail;
use switchyard_view::legend::team_of;
use switchyard_view::scene_state::SceneState;

use super::EVERY;
use crate::driver::Simulation;
use crate::state::display::InputCapture;
use crate::state::messages::{Announce, Clicked};

/// Steers the tour that explains the scene.
#[derive(Message)]
pub(crate) enum TourMessage {
    Next,
    End,
}

#[derive(Resource, Default)]
pub(crate) struct Explanation {
    tour: Tour,
    /// The clicked detail's caption and its remaining seconds of playback. Selectable objects use the
    /// inspector instead.
    clicked: Option<(Caption, f64)>,
    pub(crate) hover: Option<HoverTag>,
}

impl Explanation {
    pub(super) fn caption(&self, scene: &SceneState) -> Option<Caption> {
        let offers = vec![Offer::main("Next", Intent::ExplainNext), Offer::new("End tour", Intent::Dismiss)];
        let stop = || self.tour.current(scene).map(|stop| Caption { offers, ..stop });
        self.clicked.as_ref().map(|(caption, _)| caption.clone()).or_else(stop)
    }
}

pub(super) fn answer(
    (simulation, scene, projection): (Res<Simulation>, Res<CurrentScene>, Res<Projection>),
    time: Res<Time<Real>>,
    mut messages: MessageReader<TourMessage>,
    mut clicks: MessageReader<Clicked>,
    mut explanation: ResMut<Explanation>,
    mut spoken: MessageWriter<Announce>,
) {
    let Explanation { tour, clicked, .. } = &mut *explanation;
    if let Some((_, left)) = clicked.as_mut().filter(|_| simulation.playback.is_playing()) {
        *left -= time.delta_secs_f64();
    }
    clicked.take_if(|(_, left)| *left < 0.0);
    for message in messages.read() {
        match message {
            TourMessage::Next => {
                *clicked = None;
                tour.advance(&scene.0);
                let text = tour.current(&scene.0).map(|stop| stop.text());
                spoken.write(Announce(
                    Topic::Answer,
                    text.unwrap_or_else(|| "That's the end of the tour.".to_owned()),
                ));
            }
            TourMessage::End => {
                *tour = Tour::default();
                *clicked = None;
            }
        }
    }
    if let Some(click) = clicks.read().filter(|click| click.button == MouseButton::Left).last() {
        *tour = Tour::default();
        // A click on a replica or a wire offers its actions, whatever else is drawn there.
        let has_actions = matches!(click.thing, Some(Thing::Replica(_) | Thing::Wire(_)));
        let detail = pick_detail(&scene.0, &projection.ray(click.at)).filter(|_| !has_actions);
        *clicked = detail.map(|(detail, at)| {
            let caption = explain(detail, at);
            let secs = 1.5 * caption.reading_secs();
            (caption, secs)
        });
    }
}

pub(super) fn hover(
    (simulation, scene, projection): (Res<Simulation>, Res<CurrentScene>, Res<Projection>),
    (hovered, selected): (Res<Hovered>, Res<Selected>),
    (captured, buttons): (Res<InputCapture>, Res<ButtonInput<MouseButton>>),
    window: Single<&Window>,
    time: Res<Time<Real>>,
    mut last: Local<f64>,
    mut explanation: ResMut<Explanation>,
) {
    // The caption already describes what is selected.
    let is_described = hovered.0.is_some() && hovered.0 == selected.thing();
    let is_free = !captured.pointer && buttons.get_pressed().len() == 0 && !is_described;
    let Some(at) = window.cursor_position().filter(|_| is_free) else { return explanation.hover = None };
    if time.elapsed_secs_f64() - *last < EVERY && !hovered.is_changed() {
        return;
    }
    *last = time.elapsed_secs_f64();
    let is_on_wire = matches!(hovered.0, Some(Thing::Wire(_)));
    let detail = pick_detail(&scene.0, &projection.ray(at))
        .filter(|_| !is_on_wire)
        .map(|(detail, _)| about_detail(detail));
    // Keep showing a node's name and state while its icon is hovered.
    let thing =
        hovered.0.filter(|thing| detail.is_none() || matches!(thing, Thing::Node(_) | Thing::Slot(..)));
    let of_thing = thing.and_then(|thing| {
        let view = InspectorView::of(simulation.world(), simulation.scene_builder.accounts(), thing)?;
        Some(HoverTag {
            title: view.title,
            state: view.headline,
            team: team_of(simulation.world(), &scene.0, simulation.scene_builder.job_colors(), thing),
            about: detail.unwrap_or(about_thing(thing)).1,
        })
    });
    let tag = of_thing.or_else(|| {
        detail.map(|(name, about)| HoverTag {
            title: name.to_owned(),
            state: String::new(),
            about,
            team: None,
        })
    });
    explanation.hover =
        tag.filter(|tag| explanation.clicked.as_ref().is_none_or(|(said, _)| said.body != tag.about));
}
