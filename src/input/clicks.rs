//! Turns a click in the scene into an intent.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{Orbit, Projection};
use switchyard_cluster3d::queries::job_of;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Intent, MenuPlace, Tab};
use switchyard_view::embed::Controls;
use switchyard_view::layout::racks::distant_pod;

use super::pointer::DOUBLE;
use crate::app::InputSource;
use crate::driver::Simulation;
use crate::features::split::Split;
use crate::state::display::CurrentSurroundings;
use crate::state::messages::{Clicked, IntentMessage};
use crate::state::page::Page;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, read_clicks.in_set(InputSource::Clicks));
}

fn read_clicks(
    mut clicks: MessageReader<Clicked>,
    (around, simulation, split): (Res<CurrentSurroundings>, Res<Simulation>, Res<Split>),
    (scene, projection, orbit): (Res<CurrentScene>, Res<Projection>, Res<Orbit>),
    page: Res<Page>,
    (time, mut opened_at): (Res<Time<Real>>, Local<Option<f32>>),
    mut intents: MessageWriter<IntentMessage>,
) {
    // In Details and in labs, a click asks about a node, and a double click opens it.
    let (opens, open) = (page.details().is_none() && !page.is_in_lesson(), page.open_node());
    // Next to the job list, a busy GPU stands for its job.
    let lists_jobs = page.details() == Some(Tab::Queue) && open.is_none() && !page.is_in_lesson();
    for click in clicks.read().filter(|_| around.0.controls != Controls::None) {
        intents.write_batch(split.before_click(click.thing, click.at).map(IntentMessage));
        intents.write(IntentMessage(match (click.button, click.thing) {
            (MouseButton::Right, on) | (_, on @ Some(Thing::Wire(_))) => {
                Intent::ShowMenu(Some(MenuPlace { on, at: (click.at.x, click.at.y) }))
            }
            (_, Some(thing)) if click.adds => Intent::SelectAlso(thing),
            (_, Some(thing))
                if !orbit.is_zoomed()
                    && let Some(pod) = distant_pod(&scene.0, &projection, thing) =>
            {
                Intent::ShowPod(pod)
            }
            // The second half of a double click would hit whatever the moving camera has put there.
            _ if opened_at.is_some_and(|at| time.elapsed_secs() - at < DOUBLE) => continue,
            (_, Some(thing)) if opens && thing.node().is_some() && thing.node() != open => {
                *opened_at = Some(time.elapsed_secs());
                Intent::OpenNode(thing.node())
            }
            (_, None) if opens && open.is_some() && page.selection().is_empty() => Intent::OpenNode(None),
            (_, Some(thing)) if lists_jobs && let Some(job) = job_of(simulation.world(), thing) => {
                Intent::Select(Some(Thing::Job(job)))
            }
            // A Shift-click on nothing must not clear the selection.
            (_, None) if click.adds => continue,
            (_, thing) => Intent::Select(thing),
        }));
    }
}
