//! The scenes: ready-made runs, each with its own question and controls.
//!
//! # Adding a scene
//!
//! 1. Write its module. It has two halves with the same name, because the command opens links but doesn't compile the
//!    page's views.
//!    - In this folder, `DEFINITION` is a [`Definition`] of its names, its run and how it opens. If the scene has link
//!      keys or intents of its own, implement [`SceneSession`] too. `RunCommand::EditSetting` reaches that with any key, so
//!      a new control needs no new intent.
//!    - In `crates/page/view/src/scenes/`, `model` returns the `SceneModel` for its captions, camera, strip and controls.
//! 2. Add a line to [`scene_list!`](crate::scene_list).
//! 3. Add its picture to `assets/pictures.svg`, as `picture-NAME`, and its card to
//!    `crates/page/panels/src/full_page/scenes.rs`. Its line in `web/embed/scenes.js` gives it a poster and an example.
//!
//! `quotas` is the smallest example, and `nvl72` is the smallest with a session. `src/tests/scenes.rs` tests every scene
//! in the list. Mention it in `docs/open/page.md`, `docs/reference/links.md` and the device check (`web/check/checks.js`),
//! and check its sentences in `src/tests/truth/`.

mod cluster;
mod definition;
mod forecast;
mod hall;
mod inference;
pub mod jobs;
pub mod nvl72;
mod open;
pub mod operations;
mod quotas;
pub mod raft;
mod scheduler;
mod session;
pub mod side_by_side;

use serde::{Deserialize, Serialize};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::table;

pub use self::definition::{Definition, JobPalette, Picture, SceneRun};
pub use self::open::{OpenScene, SceneKeys};
pub use self::session::{Driver, Exercise, KeyError, KeyLookup, Response, SceneSession, Steps, Worlds};

/// Calls a macro with each scene's variant and module.
#[macro_export]
macro_rules! scene_list {
    ($callback:ident) => {
        $callback! {
            Cluster => cluster,
            Llama3 => hall,
            Inference => inference,
            Raft => raft,
            Jobs => jobs,
            Quotas => quotas,
            Nvl72 => nvl72,
            Compare => side_by_side,
            Forecast => forecast,
            Scheduler => scheduler,
            Operations => operations,
        }
    };
}

macro_rules! define_scenes {
    ($($scene:ident => $module:ident,)*) => {
        /// Identifies a scene. To find out how it behaves, read its [`Definition`] instead of matching on this.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum Scene {
            $($scene,)*
        }

        impl Scene {
            pub const ALL: [Scene; [$(Scene::$scene),*].len()] = [$(Scene::$scene),*];

            pub fn definition(self) -> &'static Definition {
                match self {
                    $(Scene::$scene => &$module::DEFINITION,)*
                }
            }
        }
    };
}

scene_list!(define_scenes);

impl Scene {
    /// The scene that the page opens with.
    pub const HOME: Scene = Scene::Cluster;

    /// The scene's name in links.
    pub fn name(self) -> &'static str {
        self.definition().name
    }

    pub fn title(self) -> &'static str {
        self.definition().title
    }

    /// The link on its card.
    pub fn link(self) -> String {
        match self.definition().card_keys {
            "" => format!("v=2&scene={}", self.name()),
            keys => format!("v=2&scene={}&{keys}", self.name()),
        }
    }

    /// The scene's cluster settings, or `None` if its jobs aren't generated.
    pub fn plan(self) -> Option<ClusterPlan> {
        match self.definition().run {
            SceneRun::Generated { plan, .. } => Some(plan()),
            SceneRun::Any { default } => default.plan(),
            SceneRun::Custom { .. } | SceneRun::Derived { .. } | SceneRun::Covered => None,
        }
    }

    /// Whether this is the scene's generated run, apart from the settings that the visitor can adjust in it.
    pub fn generates(self, source: &RunSource) -> bool {
        let SceneRun::Generated { plan, adjustable } = self.definition().run else { return false };
        let Some(given) = source.plan().filter(|planned| planned.files.is_empty()) else { return false };
        let mut plan = plan();
        for setting in adjustable.iter().chain(&[&table::SEED, &table::PRICE]) {
            if given.plan.spec.has(setting) {
                let result = plan.set(setting, &given.plan.get(setting));
                debug_assert!(result.is_ok(), "{result:?}");
            }
        }
        plan.entries().eq(given.plan.entries())
    }
}
