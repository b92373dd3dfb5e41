//! The scenes that lay out the middle of the page themselves, instead of using the metrics column and the strip.

use std::sync::Arc;

use switchyard_actions::thing::Thing;
use switchyard_scheduler::Reservation;

use super::files::FilesScene;
use super::forecast::ForecastScene;
use crate::staging::Staging;

#[derive(Clone, Debug)]
pub enum ScenePanel {
    Files(FilesScene),
    Forecast(Arc<ForecastScene>),
    /// The script editor and its scores, which the browser draws.
    Editor,
}

impl ScenePanel {
    /// Whether the run is out of sight, so that its playback controls, labels and captions don't apply.
    pub const fn hides_run(&self) -> bool {
        matches!(self, ScenePanel::Files(_))
    }

    /// The nodes to highlight in the cluster, and the job that is waiting for them.
    pub fn awaited(&self) -> Option<&Reservation> {
        if let ScenePanel::Forecast(forecast) = self { forecast.highlight.as_ref() } else { None }
    }

    /// Whether the scene's own caption already describes this selection.
    pub const fn describes(&self, selected: Option<Thing>) -> bool {
        matches!((self, selected), (ScenePanel::Forecast(_), None | Some(Thing::Job(_))))
    }

    /// Leaves out the parts of the cluster that the panel isn't about.
    pub fn adjust(&self, staging: Staging) -> Staging {
        match self {
            ScenePanel::Files(_) => Staging {
                hides_replicas: true,
                hides_queue: staging.is_portrait,
                stacks_racks: staging.is_portrait && staging.is_narrow,
                stacks_few_racks: true,
                is_portrait: staging.is_portrait,
                is_narrow: staging.is_narrow,
                ..Staging::default()
            },
            ScenePanel::Forecast(forecast) => {
                let spotlight = forecast.highlight.as_ref().map(|reservation| reservation.job);
                // A pending job isn't in the picture, so its selection would only dim everything.
                let selected_job = staging.selected_job.filter(|_| forecast.forecast.row().is_none());
                Staging { spotlight, selected_job, lights_reserved_nodes: spotlight.is_some(), ..staging }
            }
            ScenePanel::Editor => Staging {
                hides_replicas: !staging.hides_queue,
                has_corner_button: false,
                has_score_room: true,
                ..staging
            },
        }
    }
}
