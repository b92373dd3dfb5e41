//! The cards beside the scene while the visitor looks closely at a node or a job, and the breadcrumb that leads back out.

mod node;
mod step;
mod strip;

use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{node_name, rack_name, thing_name};
use switchyard_model::JobId;
use switchyard_sim::World;

pub use self::node::{NodeCard, Tenant};
pub use self::step::{StepCard, StepRow};
pub use self::strip::{Segment, StripCard, draw_stretch, stretch_style};
use crate::inspector::job_of;
use crate::job_colors::JobColours;
use crate::scene_builder::Subject;

/// One step of the breadcrumb. The last has no intents, since it is where the visitor is.
#[derive(Clone, Debug, PartialEq)]
pub struct Crumb {
    pub label: String,
    pub intents: Vec<Intent>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cards {
    /// The breadcrumb. Empty while the whole cluster is in view.
    pub trail: Vec<Crumb>,
    pub node: Option<NodeCard>,
    pub step: Option<StepCard>,
    pub strip: Option<StripCard>,
}

impl Cards {
    /// `in_caption` is a job that the caption is about, whose progress is shown beside an open node.
    pub fn of(world: &World, colors: &JobColours, subject: Subject, in_caption: Option<JobId>) -> Self {
        let open = subject.open.filter(|node| world.fleet().node(*node).is_some());
        let selected = subject.thing.filter(|thing| open.is_some() || matches!(thing, Thing::Job(_)));
        let job = selected.and_then(|thing| job_of(world, thing)).filter(|_| !world.has_hidden_faults());
        let color = |job| colors.of_job(world, job).unwrap_or(0);
        let step = job.and_then(|job| StepCard::of(world, job, color(job)));
        let strip = job
            .or(in_caption.filter(|_| open.is_some()))
            .filter(|job| !world.is_model_replica(*job))
            .and_then(|job| StripCard::of(world, job, color(job)));
        let crumb = |label: String, intents| Crumb { label, intents };
        let cluster = crumb("Cluster".to_owned(), vec![Intent::Select(None), Intent::Home]);
        let is_switch = |thing: &Thing| thing.part().is_some() && thing.node().is_none();
        let trail = match (open.and_then(|node| world.fleet().node(node)), subject.thing) {
            (Some(node), _) => vec![
                cluster,
                crumb(
                    format!("Rack {}", rack_name(node.rack)),
                    vec![Intent::OpenNode(None), Intent::Select(None), Intent::Show(Thing::Rack(node.rack))],
                ),
                crumb(node_name(world.fleet(), node.id), Vec::new()),
            ],
            (None, Some(thing)) if step.is_some() || is_switch(&thing) => {
                vec![cluster, crumb(thing_name(world, thing), Vec::new())]
            }
            _ => Vec::new(),
        };
        Cards { trail, node: open.map(|node| NodeCard::of(world, colors, node, job)), step, strip }
    }
}
