//! Labels a chain of services, and points out what its failure has done.

use bevy::math::vec3;
use switchyard_actions::operations::chain::ServiceId;
use switchyard_actions::thing::Thing;
use switchyard_panels::ScreenService;
use switchyard_view::captions::{Anchor, Note, Tone};
use switchyard_view::layout::chain::{barrier, bounds, refusal};
use switchyard_view::layout::hardware_labels::Callout;
use switchyard_view::layout::pick::Bounds;
use switchyard_view::scene_notes::{Priority, SceneNote};

use super::labeling::{Labeling, Placed};
use crate::state::display::OnPage;

/// How much of a service's front its status sign takes, in meters.
const SIGN_WIDTH: f32 = 0.36;

impl Labeling<'_> {
    /// The text that belongs to the services. It can't move, so it goes before any note.
    pub(super) fn services(&mut self) -> Placed {
        let (scene, projection) = (self.scene, self.projection);
        let services = Vec::from_iter(scene.chain.services.iter().filter_map(|service| {
            let Bounds { pose, size } = bounds(scene, service.id);
            let at = |x, y| projection.on_page(pose.world(vec3(x - size.x / 2.0, y, size.z / 2.0)));
            let between = |left, right| Some(egui::Rect::from_min_max(at(left, size.y)?, at(right, 0.0)?));
            Some(ScreenService {
                service,
                front: between(0.0, size.x)?,
                display: between(SIGN_WIDTH, size.x - 0.03)?,
            })
        }));
        self.overlay.subjects.extend(services.iter().map(|service| service.front));
        self.overlay.chain(&services)
    }

    /// `started` is the label of a job that has just started.
    pub(super) fn chain_notes(&mut self, started: Option<&Callout>) -> Placed {
        let (scene, chain, mut notes) = (self.scene, &self.scene.chain, Vec::new());
        let mut add = |anchor, tone, text: String| {
            notes.push(SceneNote::new(Note::new(anchor, tone, text), Priority::Normal));
        };
        if chain.is_stalled {
            let Bounds { pose, size } = barrier(scene);
            add(
                Anchor::Point(pose.world(vec3(0.0, size.y, 0.0))),
                Tone::Plain,
                "The stall stops here".to_owned(),
            );
        }
        if let Some(rack) = scene.racks.first().filter(|_| chain.nodes_have_old_key) {
            add(
                Anchor::Thing(Thing::Rack(rack.id)),
                Tone::Bad,
                "Every node still\nhas the old key".to_owned(),
            );
        }
        if let Some(pose) = refusal(scene).filter(|_| !scene.staging.is_narrow) {
            // The new key stands on the controller, and is about as high.
            let controller = bounds(scene, ServiceId::Controller);
            self.protect(&[Bounds { size: controller.size * vec3(1.0, 1.8, 1.0), ..controller }]);
            add(
                Anchor::Point(pose.world(vec3(0.16, 0.1, 0.0))),
                Tone::Bad,
                "Authentication\nerror".to_owned(),
            );
        }
        for (job, nodes) in &chain.canceled {
            // A rack's last node is its highest, and the free space is above the racks.
            if let Some(node) = nodes.get(nodes.len().saturating_sub(1) / 2) {
                add(
                    Anchor::Thing(Thing::Node(*node)),
                    Tone::Bad,
                    format!("{} was canceled", scene.names.job_title(*job)),
                );
            }
        }
        let started = started.filter(|_| chain.is_stalled && !chain.nodes_have_old_key);
        notes.extend(started.map(|tag| SceneNote::of_callout(tag.clone(), Priority::Optional)));
        self.notes(&notes)
    }
}
