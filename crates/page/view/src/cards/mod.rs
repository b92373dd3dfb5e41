//! The cards beside the scene while the visitor looks closely at a node or a job.

mod node;
mod step;
mod strip;

use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_sim::World;

pub use self::node::{NodeCard, Tenant};
pub use self::step::{StepCard, StepRow};
pub use self::strip::{Segment, StripCard, draw_stretch, stretch_style};
use crate::inspector::job_of;
use crate::job_colors::JobColors;
use crate::scene_builder::Subject;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cards {
    pub node: Option<NodeCard>,
    pub step: Option<StepCard>,
    pub strip: Option<StripCard>,
}

impl Cards {
    /// `in_caption` is a job that the caption is about, whose progress is shown beside an open node.
    pub fn of(world: &World, colors: &JobColors, subject: Subject, in_caption: Option<JobId>) -> Self {
        let open = subject.open.filter(|node| world.fleet().node(*node).is_some());
        let selected = subject.thing.filter(|thing| open.is_some() || matches!(thing, Thing::Job(_)));
        let job = selected.and_then(|thing| job_of(world, thing)).filter(|_| !world.has_hidden_faults());
        let color = |job| colors.of_job(world, job).unwrap_or(0);
        let step = job.and_then(|job| StepCard::of(world, job, color(job)));
        let strip = job
            .or(in_caption.filter(|_| open.is_some()))
            .filter(|job| !world.is_model_replica(*job))
            .and_then(|job| StripCard::of(world, job, color(job)));
        Cards { node: open.map(|node| NodeCard::of(world, colors, node, job)), step, strip }
    }
}
