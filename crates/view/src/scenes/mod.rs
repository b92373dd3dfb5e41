//! What each scene puts into the page's one layout: a caption, a leading number, a strip and up to five controls.
//!
//! # Adding a scene
//!
//! Describe its run in `crates/actions/src/scenes.rs`, implement `SceneModel` in this folder, and name it in [`OpenScene::new`].
//! `crates/panels/src/scene_layout/` lays it out for every screen, and `src/tests/truth/` needs a check for each new sentence.

mod cluster;
mod controls;
mod hall;
mod inference;
mod jobs;
mod nvl72;
mod own_caption;
mod quotas;
pub mod raft;
mod your_job;

use std::sync::Arc;

use switchyard_actions::intent::Intent;
use switchyard_actions::scenes::Scene;
use switchyard_actions::timeline::Timeline;
use switchyard_drawing::{Canvas, Rect, Swatch};
use switchyard_engine::run_source::RunSource;
use switchyard_model::{NodeId, SimDuration, SimTime};
use switchyard_scheduler::metrics::Window;
use switchyard_sim::World;

pub use self::controls::{Button, ButtonIcon, Choice, Clicker, Menu, SceneControl};
pub use self::jobs::TableView;
use crate::captions::{Caption, LabLink};
use crate::cost::Cost;
use crate::job_colors::JobColours;
use crate::situation::Situation;

/// A scene at one instant.
#[derive(Clone, Debug, Default)]
pub struct SceneView {
    /// Its name in the header. The ordinary cluster has none.
    pub name: Option<&'static str>,
    /// Replaces the caption that the situation would have. Its focus directs the camera.
    pub caption: Option<Caption>,
    /// The view of Raft by hand, which replaces the cluster and its metrics.
    pub raft: Option<Arc<raft::RaftStage>>,
    pub lead: Option<Lead>,
    pub strip: Option<Strip>,
    /// The table of Jobs by hand, which is laid out together with the strip.
    pub table: Option<TableView>,
    pub controls: Vec<SceneControl>,
    /// Replaces the cluster's name at the end of the bar. A small page lists its items in the header's menu.
    pub size: Option<Menu>,
    /// What a presenter's clicker does in this scene. If `None`, it steps through the demonstrations.
    pub clicker: Option<Clicker>,
    /// What Export offers as a picture for a slide.
    pub slide: Option<Arc<dyn StripChart>>,
    /// Whether the queue and the control plane appear only when they are the subject.
    pub hides_scheduler: bool,
    /// The nodes that get a numbered pin in a hall, from 1 on.
    pub numbered_nodes: Vec<NodeId>,
}

/// The leading number, and what goes with it.
#[derive(Clone, Debug)]
pub struct Lead {
    pub number: Cost,
    /// A row of dots: how many are filled, and how many there are.
    pub dots: Option<(u64, u64)>,
    /// What the number is made of, each with its name and value.
    pub parts: Vec<(Swatch, &'static str, String)>,
    pub prediction: Option<Prediction>,
    /// Small print, such as the scene's assumptions.
    pub footnote: &'static str,
    pub lab: LabLink,
}

impl Lead {
    const fn new(number: Cost, lab: LabLink) -> Self {
        Lead { number, dots: None, parts: Vec::new(), prediction: None, footnote: "", lab }
    }
}

/// What a change would do, according to a real run with that change.
#[derive(Clone, Debug, PartialEq)]
pub struct Prediction {
    pub text: String,
    /// What the change would cost. It may be empty.
    pub drawback: String,
    /// The intent that makes the change.
    pub intent: Intent,
}

/// The chart below the cluster.
#[derive(Clone, Debug)]
pub struct Strip {
    pub chart: Arc<dyn StripChart>,
    /// Its height where there is room. A small page may give it as little as 80 pixels.
    pub height: f32,
    /// The time that its plot spans. If this is set, dragging the plot seeks, and the timeline lines up with it.
    pub period: Option<Window>,
    pub steppers: Vec<Choice>,
}

pub trait StripChart: std::fmt::Debug + Send + Sync {
    /// Fills the canvas.
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces;
    /// A text description for screen readers.
    fn description(&self) -> String;
}

/// Where a strip can be dragged.
#[derive(Clone, Debug, Default)]
pub struct StripPlaces {
    pub plot: Rect,
    /// The row in which a handle sets the last stepper, and the x coordinate of each option.
    pub handle: Option<(Rect, Vec<f64>)>,
}

/// The run that a scene describes.
#[derive(Clone, Copy, Debug)]
pub struct Run<'a> {
    /// Changes whenever the run is replaced, even by another of the same scene.
    pub number: u64,
    pub source: &'a RunSource,
    pub time: &'a Timeline,
    /// The moment that the run is hurrying to.
    pub goal: Option<SimTime>,
    pub colors: &'a JobColours,
}

impl<'a> Run<'a> {
    fn world(self) -> &'a World {
        self.time.world()
    }

    /// The goal, if it is so far beyond what has been simulated that the visitor has to wait for it.
    fn distant_goal(self) -> Option<SimTime> {
        self.goal.filter(|goal| goal.since(self.time.history().world().now()) > SimDuration::from_secs(900))
    }
}

/// Describes one scene. It lives for as long as the scene is open, so it can keep its predictions.
trait SceneModel: std::fmt::Debug {
    /// Does about a millisecond of background work. Returns `false` if there was none.
    fn advance(&mut self, _: Run<'_>) -> bool {
        false
    }

    /// `story` is the caption that the situation would have in the ordinary cluster.
    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView;
}

/// The open scene, and the visitor's job within it.
#[derive(Debug)]
pub struct OpenScene {
    /// `None` for a run that isn't one of the scenes.
    pub scene: Option<Scene>,
    model: Box<dyn SceneModel>,
    your_job: your_job::Follower,
}

impl OpenScene {
    pub fn new(scene: Option<Scene>) -> Self {
        let model: Box<dyn SceneModel> = match scene {
            Some(Scene::Jobs) => Box::<jobs::Jobs>::default(),
            Some(Scene::Quotas) => Box::new(quotas::Quotas),
            Some(Scene::Nvl72) => Box::<nvl72::Nvl72>::default(),
            Some(Scene::Llama3) => Box::new(hall::Hall::default()),
            Some(Scene::Inference) => Box::new(inference::Inference::default()),
            _ => Box::new(cluster::Cluster),
        };
        OpenScene { scene, model, your_job: your_job::Follower::default() }
    }

    /// Does a slice of the work on its predictions. Returns `false` if there was none.
    pub fn advance(&mut self, run: Run<'_>) -> bool {
        self.model.advance(run)
    }

    /// While the visitor's job is followed, it takes over the caption, the leading number and the strip.
    pub fn view(
        &mut self,
        run: Run<'_>,
        now: &Situation,
        story: Option<&Caption>,
        may_follow: bool,
    ) -> SceneView {
        let mut view = self.model.view(run, now, story);
        if may_follow {
            self.your_job.follow(&mut view, run, now, story);
        } else {
            your_job::offer_to_follow(&mut view, run.world(), story);
        }
        view
    }
}
