//! What each scene puts into the page's one layout: a caption, a leading number, a strip and up to five controls.
//!
//! `crates/page/panels/src/scene_layout/` lays it out for every screen. `crates/interaction/controls/src/scenes/mod.rs` has the other half of
//! each scene's module, and explains how to add one.

mod cluster;
mod controls;
pub mod files;
pub mod forecast;
mod hall;
mod inference;
mod jobs;
mod nvl72;
mod operations;
mod own_caption;
mod panel;
mod quotas;
pub mod raft;
mod scheduler;
pub mod side_by_side;
mod your_job;

use std::sync::Arc;

use switchyard_actions::operations::Failure;
use switchyard_actions::timeline::Timeline;
use switchyard_actions::twin::Twin;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::{OpenScene, Scene, SceneSession};
use switchyard_drawing::{Canvas, Rect, Swatch};
use switchyard_lessons::lab::LabView;
use switchyard_model::{NodeId, SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::metrics::Window;
use switchyard_sim::World;

pub use self::controls::{Button, ButtonIcon, Choice, Clicker, GroupedMenu, Menu, SceneControl};
pub use self::jobs::TableView;
pub(crate) use self::own_caption::ending;
pub use self::panel::ScenePanel;
use self::side_by_side::Surveys;
use crate::captions::{Caption, LabLink, Offer};
use crate::cost::Cost;
use crate::forecast::ForecastView;
use crate::job_colors::JobColors;
use crate::situation::Situation;
use crate::staging::Staging;
use crate::timeline::TimelineView;

/// A scene at one instant.
#[derive(Clone, Debug, Default)]
pub struct SceneView {
    /// Its name in the header. The ordinary cluster has none.
    pub name: Option<&'static str>,
    /// Replaces the caption that the situation would have. Its focus directs the camera.
    pub caption: Option<Caption>,
    /// Its "About this model" note, with the caveats that don't change how far a result can be trusted. It may be empty.
    pub about: String,
    /// Fixes what the camera shows, which otherwise follows the caption and the selection.
    pub staging: Option<Staging>,
    /// Set if the scene covers the cluster, whose metrics, tools and Details then don't apply.
    pub cover: Option<Cover>,
    /// A diagram of replicas and their messages, which is drawn over the cluster.
    pub replicas: Option<Arc<raft::RaftStage>>,
    /// Takes the place of the metrics, the leading number and the strip.
    pub panel: Option<ScenePanel>,
    /// Set if the cluster is one of two that are compared.
    pub sides: Option<Arc<side_by_side::SidesView>>,
    pub lead: Option<Lead>,
    pub strip: Option<Strip>,
    /// An editable table of jobs, which is laid out together with the strip.
    pub table: Option<TableView>,
    pub controls: Vec<SceneControl>,
    /// Replaces the cluster's name at the end of the bar. A small page lists its items in the cluster's settings.
    pub size: Option<Menu>,
    /// What a presenter's clicker does in this scene. If `None`, it steps through the demonstrations.
    pub clicker: Option<Clicker>,
    /// What Export offers as a picture for a slide.
    pub slide: Option<Arc<dyn StripChart>>,
    /// Whether the queue and the control plane appear only when they are the subject.
    pub hides_scheduler: bool,
    /// The failure whose chain of services stands in front of the racks.
    pub chain: Option<Failure>,
    /// Whether the cluster's settings offer the daemons.
    pub has_daemons: bool,
    /// Whether the whole run is known in advance, so that there is no present to return to.
    pub is_precomputed: bool,
    /// The nodes that get a numbered pin in a hall, from 1 on.
    pub numbered_nodes: Vec<NodeId>,
}

impl SceneView {
    /// Adds a lab's two sides. In a lab's scene, the prediction and the gold control would give away the answer, so they go.
    pub fn adapt_to_lab(&mut self, lab: &LabView, run: Run<'_>) {
        if self.panel.is_some() {
            return;
        }
        if let Some((left, right)) = &lab.sides {
            self.sides = Some(Arc::new(side_by_side::SidesView::named(run, [left, right])));
        }
        if lab.scene.is_some() {
            self.lead = None;
            self.controls.iter_mut().for_each(SceneControl::demote);
        }
    }
}

/// What a scene that covers the cluster shows in the rest of the page.
#[derive(Clone, Debug)]
pub struct Cover {
    pub clock: String,
    pub timeline: TimelineView,
    /// The keys that the help dialog lists, and what they do.
    pub shortcuts: &'static [(&'static str, &'static str)],
}

/// The leading number, and what goes with it.
#[derive(Clone, Debug)]
pub struct Lead {
    pub number: Cost,
    /// The other side of a trade-off, which is shown just as large.
    pub second: Option<Cost>,
    /// How the number depends on the scene's main control.
    pub chart: Option<Arc<dyn StripChart>>,
    /// Why the number is what it is. It gets the room that the prediction leaves, and may be empty.
    pub explanation: String,
    /// A row of dots: how many are filled, and how many there are.
    pub dots: Option<(u64, u64)>,
    /// What the number is made of, each with its name and value.
    pub parts: Vec<(Swatch, &'static str, String)>,
    pub prediction: Option<Prediction>,
    /// An assumption that limits how far the number can be trusted. It stays beside the number in every layout.
    pub footnote: &'static str,
    pub lab: LabLink,
    /// Set if the number compares two sides. The live metrics describe only one, so they make way.
    pub pair: Option<LeadOfPair>,
}

#[derive(Clone, Debug)]
pub struct LeadOfPair {
    /// A link below the explanation.
    pub action: Option<Offer>,
    /// The confidence interval, as a sentence for the number's tooltip. It may be empty.
    pub interval: String,
}

impl Lead {
    const fn new(number: Cost, lab: LabLink) -> Self {
        Lead {
            number,
            second: None,
            chart: None,
            explanation: String::new(),
            dots: None,
            parts: Vec::new(),
            prediction: None,
            footnote: "",
            lab,
            pair: None,
        }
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

    /// The height of its card at this width, if the page would like to give it `offered`.
    fn height(&self, _width: f32, offered: f32) -> f32 {
        offered
    }
}

/// Where a strip can be dragged or clicked.
#[derive(Clone, Debug, Default)]
pub struct StripPlaces {
    pub plot: Rect,
    /// The row in which a handle sets the last stepper, and the x coordinate of each option.
    pub handle: Option<(Rect, Vec<f64>)>,
    /// A plot with buttons can't be dragged.
    pub buttons: Vec<StripButton>,
}

/// A part of a strip's chart that can be chosen.
#[derive(Clone, Debug)]
pub struct StripButton {
    pub rect: Rect,
    /// Its tooltip, and its name for screen readers.
    pub name: String,
    pub is_selected: bool,
    pub intent: Intent,
}

/// The run that a scene describes.
#[derive(Clone, Copy, Debug)]
pub struct Run<'a> {
    /// Changes whenever the run is replaced, even by another of the same scene.
    pub number: u64,
    pub scene: Option<&'a OpenScene>,
    pub source: &'a RunSource,
    pub time: &'a Timeline,
    pub twin: Option<&'a Twin>,
    /// The moment that the run is hurrying to.
    pub goal: Option<SimTime>,
    pub is_playing: bool,
    pub colors: &'a JobColors,
    /// What the forecast's worker has answered.
    pub forecast: Option<&'a Arc<ForecastView>>,
    /// What workers have found out about two sides.
    pub surveys: Option<&'a Surveys>,
}

impl<'a> Run<'a> {
    fn world(self) -> &'a World {
        self.time.world()
    }

    fn heading(self) -> Option<&'static str> {
        self.scene.map(|scene| scene.id.title())
    }

    fn session<T: SceneSession>(self) -> Option<&'a T> {
        self.scene?.session_as()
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

macro_rules! define_models {
    ($($scene:ident => $module:ident,)*) => {
        fn model_of(scene: Scene) -> Box<dyn SceneModel> {
            match scene {
                $(Scene::$scene => Box::new($module::model()),)*
            }
        }
    };
}

switchyard_controls::scene_list!(define_models);

/// Makes the views of the open scene, and of the visitor's job within it.
#[derive(Debug)]
pub struct SceneViewer {
    /// `None` for a run that isn't one of the scenes.
    pub scene: Option<Scene>,
    model: Box<dyn SceneModel>,
    your_job: your_job::Follower,
}

impl SceneViewer {
    pub fn new(scene: Option<Scene>) -> Self {
        let model = model_of(scene.unwrap_or(Scene::HOME));
        SceneViewer { scene, model, your_job: your_job::Follower::default() }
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
        if view.panel.is_some() || view.sides.is_some() {
            return view;
        }
        if may_follow {
            self.your_job.follow(&mut view, run, now, story);
        } else {
            your_job::offer_to_follow(&mut view, run.world(), story);
        }
        view
    }
}
