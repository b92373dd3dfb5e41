//! Decides which parts of the scene are on show, and how the replicas are arranged.

use glam::Vec2;
use switchyard_actions::operations::Failure;
use switchyard_actions::thing::Thing;
pub use switchyard_cluster3d::staging::{Formation, Pane, Staging};
use switchyard_controls::location::Location;
use switchyard_lessons::lab::{LabView, ScenePart};
use switchyard_sim::World;

use crate::captions::{Anchor, Focus, Shot, Topic};

/// In a narrower scene, a row of five replicas has no room for log indexes.
const NARROW: f32 = 590.0;
/// If the time strip leaves less height than this, the replicas make way for the racks.
const LOW: f32 = 390.0;

/// What the visitor is paying attention to.
pub struct Attention<'a> {
    pub focus: &'a Focus,
    /// What is selected, or framed by the camera.
    pub things: &'a [Thing],
    pub lab: Option<&'a LabView>,
    pub has_details: bool,
    pub has_all_controls: bool,
    pub topic: Topic,
    /// Whether the queue and the replicas appear only when they are the subject.
    pub hides_scheduler: bool,
    /// The chain of services that the open scene asks for.
    pub chain: Option<Failure>,
    /// The size of the scene, in logical pixels.
    pub room: Vec2,
    pub is_portrait: bool,
}

impl Attention<'_> {
    pub fn staging(&self) -> Staging {
        let usual = self.without_chain();
        let has_replica =
            self.things.iter().chain(&self.focus.subjects).any(|thing| matches!(thing, Thing::Replica(_)));
        let needs_floor = has_replica
            || self.focus.shot == Shot::ControlPlane
            || usual.shows_gap
            || usual.pinned_job.is_some();
        match self
            .lab
            .map_or(self.chain, |lab| lab.chain.or(lab.scene.and(self.chain)))
            .filter(|_| !needs_floor)
        {
            None => usual,
            chain => Staging {
                chain,
                hides_replicas: true,
                hides_queue: true,
                shows_cables: false,
                stacks_racks: false,
                ..usual
            },
        }
    }

    fn without_chain(&self) -> Staging {
        let &Attention { focus, things, lab, has_details, hides_scheduler, room, is_portrait, .. } = self;
        let is_narrow = room.x < NARROW;
        let is_about = |matches: fn(&Thing) -> bool| {
            things.iter().chain(&focus.subjects).any(matches)
                || focus
                    .notes
                    .iter()
                    .any(|note| matches!(&note.anchor, Anchor::Thing(thing) if matches(thing)))
        };
        let has_columns = focus.shot == Shot::ControlPlane;
        // Next to a diagram, the scene has room only for the racks.
        let is_about_racks = hides_scheduler && !has_details && !has_columns;
        let hides = |part| {
            is_about_racks || lab.is_some_and(|lab| lab.diagram.is_some() || lab.hidden.contains(&part))
        };
        let shows_all = has_details
            && !has_columns
            && lab.is_some_and(|lab| lab.hidden.is_empty() && lab.diagram.is_none());
        Staging {
            formation: if has_columns { Formation::Columns } else { Formation::Row },
            is_narrow,
            is_low: !is_portrait && (170.0..260.0).contains(&room.y) && room.x > 2.0 * room.y,
            has_large_queue: room.y < LOW && room.x > 1.7 * room.y && lab.is_none(),
            is_portrait,
            stacks_racks: is_portrait
                && is_narrow
                && room.y > room.x * if is_about_racks { 0.62 } else { 0.92 },
            stacks_few_racks: false,
            least_racks: 0,
            has_corner_button: self.has_all_controls
                && lab.is_none()
                && !has_details
                && !(is_narrow && room.y > room.x),
            hides_leases: focus.shows_gap
                || matches!(
                    self.topic,
                    Topic::Setting | Topic::Compared | Topic::YourJob(_) | Topic::YourChoice
                ),
            selected_job: match things.first() {
                Some(Thing::Job(job)) if lab.is_none() => Some(*job),
                _ => None,
            },
            hides_replicas: (hides(ScenePart::Replicas)
                || focus.pinned_job.is_some()
                || focus.has_strip() && room.y < LOW)
                && !is_about(|thing| matches!(thing, Thing::Replica(_))),
            hides_queue: has_columns || hides(ScenePart::Queue) || lab.is_some_and(|lab| lab.board.is_some()),
            // A scene's own headline has no subject, and brings its own labels.
            labels_main_job: is_about_racks && (focus.notes.is_empty() || !focus.subjects.is_empty()),
            shows_services: shows_all
                || lab.is_some_and(|lab| lab.investigation.is_some())
                || is_about(|thing| matches!(thing, Thing::Storage | Thing::Accounting)),
            shows_cables: shows_all || is_about(|thing| matches!(thing, Thing::Spine(_) | Thing::Leaf(_))),
            shows_pre_votes: has_details || lab.is_some() || self.topic == Topic::LabStep,
            holds_conflict: lab.is_some() || has_columns,
            shows_gap: focus.shows_gap,
            hides_reservation: !(has_details
                || lab.is_some()
                || focus.shows_gap
                || focus.pinned_job.is_some()
                || self.topic.is_requested()
                || matches!(self.topic, Topic::Requeued | Topic::Racks(_) | Topic::Script)),
            pinned_job: focus.pinned_job,
            spotlight: focus.spotlight.filter(|_| focus.shows_gap || focus.pinned_job.is_some()),
            is_close_up: matches!(focus.shot, Shot::Close(_)),
            is_hero: false,
            has_score_room: false,
            pane: None,
            chain: None,
            lights_reserved_nodes: false,
            has_queue_beside: false,
        }
    }
}

/// The selection, if it should bring up its cards and its network traffic. Details describes a job by itself and leaves
/// little room, so next to it they only appear for a job that a faulty part slows down, or in a lab.
pub fn examined(world: &World, at: &Location) -> Option<Thing> {
    let is_slowed = |job| {
        !world.visible_faults().active().is_empty()
            && world
                .fabric()
                .and_then(|fabric| fabric.traffic(job))
                .is_some_and(|traffic| traffic.now.total() > traffic.repaired.total())
    };
    at.selected().filter(|thing| match *thing {
        Thing::Job(job) if at.details().is_some() && at.open_node().is_none() && !at.is_in_lesson() => {
            is_slowed(job)
        }
        _ => true,
    })
}
