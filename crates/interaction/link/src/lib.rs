//! Links: a run, a moment of it and how it is shown, as the fragment of an address. `docs/reference/links.md` describes the format.
//!
//! A [`Link`] converts to and from text. An [`Opening`] computes its run one slice at a time, while the
//! current run stays on screen.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

mod error;
#[cfg(test)]
mod import_tests;
#[cfg(test)]
mod lab_tests;
mod limits;
mod nodes;
mod opening;
mod origin;
mod packing;
mod parts;
#[cfg(test)]
mod plan_tests;
mod positions;
#[cfg(test)]
mod positions_tests;
mod read;
mod released;
mod samples;
#[cfg(test)]
mod scene_tests;
mod scripts;
mod share;
#[cfg(test)]
mod tests;
mod values;
mod write;

use std::sync::Arc;

pub use error::LinkError;
pub use limits::LEASES;
pub use nodes::Nodes;
pub use opening::Opening;
pub use origin::{Base, Files, Machines, Origin};
pub use packing::{deflate, inflate_up_to};
pub use parts::{pack, read_moves, unpack, write_moves};
pub use positions::Positions;
pub use released::implied_scene;
pub use samples::SAMPLE_SNAPSHOT;
pub use share::report;
use switchyard_actions::baseline::{Swap, visitor_acts};
pub use switchyard_actions::camera::Camera;
use switchyard_actions::fragment::SPEED;
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{FullPage, Intent};
pub use switchyard_controls::location::{Display, Presentation};
use switchyard_engine::compare::Compared;
use switchyard_fabric::Hardware;
use switchyard_forecast::Change;
use switchyard_lessons::lab::{Move, Session};
use switchyard_model::SimTime;
use switchyard_runs::question::Question;
use switchyard_sim::{Intervention, Scenario};
pub use write::Writer;

/// A parsed link. A field that is `None` takes its value from the lab, or from the format's default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Link {
    pub origin: Origin,
    /// Whether a lab's card is shown.
    pub questions: bool,
    /// The moves made in the lab so far, which lead to `step`.
    pub path: Vec<Move>,
    pub step: Option<String>,
    /// The user's actions in time order, excluding the scenario's own interventions.
    pub acts: Option<Arc<[Intervention]>>,
    pub nodes: Nodes,
    /// Whether the scene shows the baseline, which is the run without the last action.
    pub baseline: bool,
    pub moment: Moment,
    pub speed: Option<f64>,
    pub paused: Option<bool>,
    /// Whether an embed pauses at the moment's `end`, and offers to replay.
    pub replay: bool,
    pub display: Display,
    pub compared: Option<Compared>,
    /// The New cluster form opens with this question.
    pub what_if: Option<Question>,
    pub forecast: ForecastQuestion,
    /// The text in the script editor, if it hasn't been run.
    pub draft: Option<String>,
    /// Whether the sender's run had a script that the link leaves out.
    pub omits_script: bool,
    /// A link to a page says nothing else, and leaves the run behind the page alone.
    pub page: Option<FullPage>,
    pub present: Option<Presentation>,
    /// The index of the demonstration's slide.
    pub slide: Option<usize>,
    /// Whether it is being opened in an embed, whose reader didn't take its actions. This isn't a key.
    pub is_embedded: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Moment {
    pub at: Option<SimTime>,
    /// The [`Timeline::position`], if the run is paused between two events in the same microsecond.
    pub event: Option<u64>,
    /// The latest simulated time, if an earlier time is being shown.
    pub end: Option<SimTime>,
}

/// What the visitor has asked of a snapshot's forecast.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ForecastQuestion {
    /// The search for a job, a user or a name.
    pub find: String,
    pub changes: Vec<Change>,
}

impl Link {
    /// The hardware files that the link contains.
    pub fn hardware_files(&self) -> Vec<Hardware> {
        let mut specs = Vec::new();
        if let Base::Plan(planned) = &self.origin.base {
            specs.push(planned.plan.spec.clone());
        }
        if let Some(Question::Change(change)) = &self.what_if {
            specs.push(change.spec());
        }
        if let Some(mut scene) = self.origin.scene.clone() {
            scene.edit_changes(&mut |change| specs.push(change.spec()));
        }
        specs.into_iter().filter_map(|spec| spec.hardware?).filter(|hardware| !hardware.is_preset()).collect()
    }

    /// Records the actions of the visible branch, including those after the current time. Pass `swap` if the
    /// branch is a baseline.
    pub fn set_course(&mut self, time: &Timeline, scenario: &Scenario, swap: Option<&Swap>) {
        let mut acts =
            swap.map_or_else(|| visitor_acts(time.history().world(), scenario), |swap| swap.acts.clone());
        acts.extend(time.upcoming().cloned());
        (self.acts, self.baseline) = (Some(acts.into()), swap.is_some());
    }

    /// Records the time, speed and lab step, and omits default values. Call it after setting the other
    /// fields.
    pub fn finish(&mut self, time: &Timeline, lab: Option<&Session>, speed: f64, playing: bool) {
        if let Base::Incident(_) = self.origin.base {
            *self = Link { origin: std::mem::take(&mut self.origin), ..Link::default() };
            return;
        }
        let (world, head) = (time.world(), time.history().world());
        self.nodes = Nodes::Of(Arc::clone(world.shared_fleet()));
        let is_amid = !playing && world.next_at().is_some_and(|next| next <= world.now());
        self.moment = Moment {
            at: Some(world.now()),
            event: is_amid.then(|| time.position()),
            end: (head.now() > world.now() && !self.baseline).then(|| head.now()),
        };
        let run = lab.and_then(|session| session.run(time.world().now()));
        self.speed = Some(speed).filter(|speed| speed.total_cmp(&run.map_or(SPEED, |run| run.0)).is_ne());
        self.paused = (playing != (lab.is_none() || run.is_some())).then_some(!playing);
        // Keep a default value if the lab could override it.
        let chooses = |kind: fn(&Intent) -> bool| lab.is_some_and(|lab| lab.lab().intents().any(kind));
        let default_events = self.display.default_events();
        let Display { selection, camera, colors, lanes, events, jobs, sort, .. } = &mut self.display;
        selection.take_if(|all| all.is_empty() && !chooses(|one| matches!(one, Intent::Select(Some(_)))));
        camera.take_if(|camera| *camera == Camera::Home && !chooses(|one| matches!(one, Intent::Show(_))));
        colors.take_if(|by| *by == Display::COLORS && !chooses(|one| matches!(one, Intent::ColourBy(_))));
        lanes.take_if(|lanes| *lanes == Display::LANES && !chooses(|one| matches!(one, Intent::GanttBy(_))));
        events.take_if(|events| *events == default_events);
        jobs.take_if(|jobs| *jobs == QueueFilter::default());
        sort.take_if(|sort| *sort == (Column::default(), false));
        self.questions = lab.is_some();
        let Some(lab) = lab else {
            self.acts.take_if(|acts| acts.is_empty());
            return;
        };
        (self.path, self.step) = (lab.path().to_vec(), Some(lab.step_id().to_owned()));
        if !lab.is_ready() {
            // The page is still catching up with the step.
            (self.acts, self.baseline, self.moment) = (None, false, Moment::default());
            (self.speed, self.paused) = (None, None);
        } else if !self.baseline && head.interventions() == lab.world().interventions() {
            self.acts = None;
            self.moment.at.take_if(|at| *at == lab.world().now());
        }
    }
}
