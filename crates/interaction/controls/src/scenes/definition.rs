//! The fixed description of a scene.

use switchyard_model::{JobId, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::Setting;
use switchyard_settings::cluster_plan::ClusterPlan;

use super::{KeyError, KeyLookup, OpenScene, Scene, SceneSession};
use crate::intent::Intent;
use crate::page_command::PageCommand;

type ReadKeys = fn(KeyLookup<'_, '_>) -> Result<Box<dyn SceneSession>, KeyError>;

pub struct Definition {
    /// Its name in links, which is its [`Scene`] variant in snake case.
    pub name: &'static str,
    /// Its name on its card, in the breadcrumb and on the browser's tab.
    pub title: &'static str,
    /// The sentence on its card.
    pub about: &'static str,
    pub picture: Picture,
    pub run: SceneRun,
    /// Starts its session from the keys of a link. Every key must have a default. A scene whose whole state is in its
    /// run needs no session.
    pub session: Option<ReadKeys>,
    /// The intent that opens it on a run of the visitor's files, which its card would otherwise replace with an example.
    pub open_on_files: fn(&RunSource) -> Option<Intent>,
    /// The defaults for the link keys that choose its time, speed, tab and camera. Stored links rely on them.
    pub display_keys: &'static str,
    /// The keys that its card adds, which may change between releases. Restart returns to their time.
    pub card_keys: &'static str,
    pub palette: JobPalette,
}

impl Definition {
    pub(super) const fn new(
        name: &'static str,
        title: &'static str,
        about: &'static str,
        run: SceneRun,
    ) -> Self {
        Definition {
            name,
            title,
            about,
            picture: Picture::Drawing,
            run,
            session: None,
            open_on_files: |_| None,
            display_keys: "",
            card_keys: "",
            palette: JobPalette::Standard,
        }
    }
}

/// Where a scene's run comes from.
#[derive(Clone, Copy)]
pub enum SceneRun {
    /// A generated cluster. Changing any setting but its seed, its price and the `adjustable` ones leaves the scene.
    Generated { plan: fn() -> ClusterPlan, adjustable: &'static [&'static Setting] },
    /// The run that [`SceneSession::source`] builds, with at most 256 nodes. A link without a time opens at `opens_at`.
    Custom { opens_at: SimTime },
    /// The session derives its [worlds](SceneSession::worlds) from its own source if it has one, and otherwise from any run.
    /// `enter` returns the scene if a command opens it on the current run. The session then handles that command.
    Derived { enter: fn(&PageCommand) -> Option<OpenScene> },
    /// The scene covers the cluster, which stands still behind it, and plays its own [`Steps`](super::Steps).
    Covered,
    /// The scene works on whichever run is open, such as a lab or the visitor's own cluster. It is a
    /// [`Tool`](crate::location::Tool), and its name in a link stands for the run of the `default` scene.
    Any { default: Scene },
}

/// The picture on a scene's card.
#[derive(Clone, Copy, Debug)]
pub enum Picture {
    /// The symbol `picture-NAME` in `assets/pictures.svg`.
    Drawing,
    /// `NAME-dark.webp` and `NAME-light.webp` in `assets/scenes/`.
    Screenshot,
}

/// How a scene colors its jobs.
#[derive(Clone, Copy, Debug)]
pub enum JobPalette {
    Standard,
    /// This job has the color of a job that the visitor added.
    Highlight(JobId),
    /// Each job has the color of its row in a table.
    ByRow,
}
