//! What is on the screen, for the layers that come before `output`.

use bevy::prelude::*;
use switchyard_cluster3d::camera::Projection;
use switchyard_panels::{Outbox, PageView, Theme};
use switchyard_view::captions::Caption;
use switchyard_view::embed::Surroundings;
use switchyard_view::scenes::SceneView;
use switchyard_view::situation::Situation;

/// The latest situation, and its caption if anything has happened. A hero shows no text, so it has neither.
#[derive(Resource, Default)]
pub(crate) struct Observed {
    pub(crate) situation: Option<Situation>,
    pub(crate) story: Option<Caption>,
    pub(crate) scene: SceneView,
}

/// What the page shows now.
#[derive(Resource, Default)]
pub(crate) struct CurrentPage {
    pub page: Option<PageView>,
}

/// The host page and browser settings for this frame.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct CurrentSurroundings(pub(crate) Surroundings);

/// The current theme.
#[derive(Resource, Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look(pub(crate) Theme);

/// The intents from the most recent draw.
#[derive(Resource, Default)]
pub(crate) struct PanelIntents(pub(crate) Outbox);

/// Whether the panels have captured the pointer or the keyboard.
#[derive(Resource, Default, Clone, Copy, PartialEq)]
pub(crate) struct InputCapture {
    /// The pointer is over a panel or dragging one of its widgets.
    pub pointer: bool,
    /// Keys go to a text field.
    pub keyboard: bool,
}

pub(crate) trait OnPage {
    /// Where a place in the scene is on the page.
    fn on_page(&self, at: Vec3) -> Option<egui::Pos2>;
}

impl OnPage for Projection {
    fn on_page(&self, at: Vec3) -> Option<egui::Pos2> {
        self.point(at).map(|at| egui::pos2(at.x, at.y))
    }
}

/// What the scene needs besides the colors of the panels.
#[derive(Resource, Clone, Copy, PartialEq)]
pub(crate) struct HostSurface {
    /// Multiplies the color of every dark material.
    pub(crate) tint: Vec3,
    pub(crate) is_transparent: bool,
}
