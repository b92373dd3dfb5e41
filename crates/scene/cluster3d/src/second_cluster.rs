//! A second cluster on the same canvas.
//!
//! It is drawn by another instance of the systems in [`shapes`], in a Bevy world of its own, so that both clusters look
//! and move alike and no shape has to know that there are two.

use bevy::prelude::*;
use switchyard_actions::camera::View;

use crate::camera::{Orbit, Projection};
use crate::cues::Cues;
use crate::layout::hall::{camera_reach, rack_scale};
use crate::layout::home::home;
use crate::layout::projection;
use crate::render::Picture;
use crate::scene_state::SceneState;
use crate::shapes::{self, CurrentScene, ReducedMotion, Selected, Style};

pub struct SecondCluster {
    world: World,
    /// The view of the whole cluster, and the run and the first cluster's view that it was fitted for.
    whole: Option<((u64, View), View)>,
}

impl SecondCluster {
    pub fn new(first: &World) -> Self {
        let mut app = App::empty();
        app.add_plugins(shapes::plugin)
            .insert_resource(Time::<Real>::default())
            .insert_resource(*first.resource::<Projection>());
        SecondCluster { world: std::mem::take(app.world_mut()), whole: None }
    }

    pub fn scene(&self) -> &SceneState {
        &self.world.resource::<CurrentScene>().0
    }

    pub fn projection(&self) -> &Projection {
        self.world.resource()
    }

    pub fn picture(&mut self) -> &mut Picture {
        self.world.resource_mut::<Picture>().into_inner()
    }

    pub fn show(&mut self, scene: SceneState) {
        if *self.scene() != scene {
            self.world.resource_mut::<CurrentScene>().0 = scene;
        }
    }

    /// Updates its picture for `place`, with the clock, camera, theme and selection of the `first` cluster.
    pub fn draw(&mut self, first: &World, place: Rect) {
        let (cues, orbit) = (*first.resource::<Cues>(), first.resource::<Orbit>());
        let key = (cues.run, orbit.whole);
        let known = self.whole.filter(|(other, _)| *other == key);
        let whole = known.map_or_else(|| home(self.scene(), place.size(), cues.canvas.y), |(_, whole)| whole);
        self.whole = Some((key, whole));
        // The two views are equal unless the clusters have different hardware, or their places differ in size.
        let view = View {
            target: orbit.now.target + (whole.target - orbit.whole.target),
            yaw_deg: orbit.now.yaw_deg + (whole.yaw_deg - orbit.whole.yaw_deg),
            pitch_deg: orbit.now.pitch_deg + (whole.pitch_deg - orbit.whole.pitch_deg),
            distance: orbit.now.distance * (whole.distance / orbit.whole.distance),
        };
        let projection = Projection(projection::Projection::within(
            camera_reach(self.scene()),
            &view,
            cues.canvas,
            place.center(),
        ));
        self.picture().rack_scale = rack_scale(self.scene().floor_size());

        let world = &mut self.world;
        world.resource_mut::<Projection>().set_if_neq(projection);
        world.resource_mut::<Selected>().set_if_neq(Selected(first.resource::<Selected>().0.clone()));
        world.resource_mut::<ReducedMotion>().0 = first.resource::<ReducedMotion>().0;
        *world.resource_mut::<Cues>() = cues;
        *world.resource_mut::<Style>() = *first.resource::<Style>();
        *world.resource_mut::<Time<Real>>() = *first.resource::<Time<Real>>();
        world.run_schedule(Update);
        world.clear_trackers();
    }
}
