//! Shows the run's twin beside the main cluster, and finds out which of the two the pointer is on.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{Aiming, Projection};
use switchyard_cluster3d::second_cluster::SecondCluster;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_controls::scenes::side_by_side::{LEFT, Pair};
use switchyard_panels::{PageView, QueuePlace, SidePlaces, SidesUi, Stage};
use switchyard_view::embed::Controls;
use switchyard_view::layout::lane::{Block, Lane, queue_blocks};
use switchyard_view::layout::pick::pick_at;
use switchyard_view::scene_builder::SceneBuilder;
use switchyard_view::scene_state::SceneState;
use switchyard_view::scenes::side_by_side::SideOption;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::state::redraw::RedrawState;

#[derive(Resource, Default)]
pub(crate) struct Split {
    /// The places of the main cluster and of its twin, while both are shown.
    pub(crate) panes: Option<[SidePlaces; 2]>,
    /// It is kept once it exists, because the renderer's buffers mirror its picture.
    pub(crate) second: Option<SecondCluster>,
    /// Whether the main cluster's scene state has been rebuilt since the twin's.
    pub(crate) is_stale: bool,
    /// How far down a picture of the page has to reach, if the scene has sides.
    pub(crate) bottom: Option<f32>,
    /// The index of the twin's side.
    twin_side: usize,
    /// The twin's builder, and the run that it belongs to.
    builder: Option<(u64, SceneBuilder)>,
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Split::default()).add_systems(Update, draw.in_set(AppSystems::Draw).after(Aiming));
}

pub(crate) fn on_canvas(rect: egui::Rect) -> Rect {
    Rect::new(rect.left(), rect.top(), rect.right(), rect.bottom())
}

fn draw(world: &mut World) {
    if world.resource::<Split>().panes.is_some() {
        let mut split = std::mem::take(&mut *world.resource_mut::<Split>());
        split.draw(world);
        *world.resource_mut::<Split>() = split;
    }
}

impl Split {
    fn draw(&mut self, world: &World) {
        let simulation = world.resource::<Simulation>();
        let (Some(twin), Some([_, places])) = (simulation.twin(), self.panes) else { return };
        let (main, time) = (&simulation.scene_builder, twin.time());
        let second = self.second.get_or_insert_with(|| SecondCluster::new(world));
        self.builder.take_if(|(run, _)| *run != simulation.run_id);
        // The colors come from the main side's jobs, so that a job looks the same on both.
        let new_builder =
            || (simulation.run_id, SceneBuilder::for_world(simulation.timeline().history().start()));
        let (_, builder) = self.builder.get_or_insert_with(new_builder);
        if std::mem::take(&mut self.is_stale) {
            builder.staging = main.staging;
            builder.color_by(main.job_colors().by);
            second.show(builder.scene(time.world(), false));
        } else if world.resource::<RedrawState>().is_settled {
            return;
        } else {
            builder.follow_traffic(time.world());
        }
        second.draw(world, on_canvas(places.scene));
    }

    /// Draws the sides' controls in `free`, if the scene has sides. Returns the room for the main cluster.
    pub(crate) fn lay_out(
        &mut self,
        (ctx, view, free): (&egui::Context, &PageView, egui::Rect),
        (simulation, scene, projection): (&Simulation, &SceneState, &Projection),
        stage: Stage,
    ) -> egui::Rect {
        self.panes = None;
        self.bottom = view.scene.sides.as_ref().map(|_| SidesUi::bottom(ctx));
        let Some(sides) = &view.scene.sides else { return free };
        let (page, options) = (&view.location, |side| SideOption::all(simulation.as_run(), side));
        let ui = SidesUi {
            view: sides,
            is_zoomed: stage.is_zoomed,
            options: (stage.around.controls != Controls::None && simulation.is_derived()).then_some(&options),
            has_details: view.tab.is_some(),
        };
        // The inside of a node and the control plane need the whole room.
        let needs_room = page.open_node().is_some()
            || page.layers().pen.is_some()
            || page.details().is_some_and(|tab| tab.parent() == Tab::Raft);
        let Some(twin) = simulation.twin().filter(|_| !needs_room) else { return ui.one(ctx, free) };

        let racks = scene.racks.len().max(twin.time().world().fleet().racks().len());
        let of_twin = self
            .second
            .as_ref()
            .map(|second| queue_place(second.scene(), second.projection()))
            .unwrap_or_default();
        let of_main = queue_place(scene, projection);
        let places = ui.both(
            ctx,
            free,
            racks,
            if sides.main == LEFT { [of_main, of_twin] } else { [of_twin, of_main] },
        );
        self.twin_side = 1 - sides.main;
        self.panes = Some([places[sides.main], places[self.twin_side]]);
        places[sides.main].scene
    }

    /// The twin's cluster, if this point is on its side.
    pub(crate) fn second_at(&self, at: Vec2) -> Option<&SecondCluster> {
        self.second.as_ref().filter(|_| self.panes.is_some_and(|[_, twin]| on_canvas(twin.half).contains(at)))
    }

    /// What lies under a point. With two clusters, a busy node stands for its job, which is what they have in common.
    /// The right button still opens the node's own menu.
    pub(crate) fn pick(
        &self,
        main: &SceneState,
        projection: &Projection,
        at: Vec2,
        button: MouseButton,
    ) -> Option<Thing> {
        let (scene, projection) =
            self.second_at(at).map_or((main, projection), |second| (second.scene(), second.projection()));
        let thing = pick_at(scene, projection, at)?;
        let job = || {
            let node = scene.node(self.panes.and(thing.node())?)?;
            let slot =
                if let Thing::Slot(_, slot) = thing { node.slots.get(usize::from(slot)) } else { None };
            slot.and_then(|slot| slot.run.or(slot.held))
                .or_else(|| node.runs().next())
                .or_else(|| Some(node.cpu_jobs.first()?.0))
        };
        Some(job().filter(|_| button == MouseButton::Left).map_or(thing, |run| Thing::Job(run.job)))
    }

    /// Makes the twin the main side if one of its own parts was clicked, because only that side can be inspected.
    pub(crate) fn before_click(&self, thing: Option<Thing>, at: Vec2) -> Option<Intent> {
        self.second_at(at).and(thing).filter(|thing| !matches!(thing, Thing::Job(_)))?;
        Some(Pair::choose_main_side(self.twin_side))
    }
}

fn queue_place(scene: &SceneState, projection: &Projection) -> QueuePlace {
    let (blocks, x) = (queue_blocks(scene), |at| Some(projection.point(at)?.x));
    let edge = |block: Option<&Block>, side| x(block?.pose.world(block?.size * Vec3::new(side, 0.0, 0.5)));
    let ends =
        edge(blocks.iter().max_by(|a, b| a.along.total_cmp(&b.along)), -0.5).zip(edge(blocks.first(), 0.5));
    QueuePlace {
        jobs: ends.map(|(left, right)| egui::Rangef::new(left, right)),
        scheduler: x(Lane::of(scene).signal().pose.at),
    }
}
