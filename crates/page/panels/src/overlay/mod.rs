//! Places everything that is written over the 3D scene.
//!
//! Callers add labels in order of importance. Each one keeps clear of the controls, the subjects and the labels before it, and is
//! left out if it can't. At most three point at something. Plain names, such as those of racks and parts, come last.
//!
//! The words are HTML, so that the browser can translate them. Lines, and the letters and numbers that are part of an
//! object, are painted.

mod chain;
mod hall;
mod letters;
mod names;
mod notes;
mod placement;

use egui::{Context, Id, LayerId, Order, Painter, Rect};
use switchyard_view::captions::Anchor;

pub use self::chain::ScreenService;
pub use self::hall::PULSE_SECS;
pub use self::letters::JobLetter;
pub use self::names::ScreenLabel;
use self::placement::Slot;
pub(crate) use self::placement::Surroundings;

/// The number of labels that may point into the scene at once.
const MAX_LABELS: usize = 3;
/// A scene smaller than this many square points gets one label, because three would cover most of it.
const SMALL_AREA: f32 = 400.0 * 220.0;

/// The labels of one frame.
pub struct Overlay {
    painter: Painter,
    /// The part of the page that is left to the scene.
    free: Rect,
    limit: usize,
    /// What must stay visible: the replicas, the faults, and whatever a label is about.
    pub subjects: Vec<Rect>,
    /// Racks and jobs, which a label covers only if there is no empty place nearby.
    pub scenery: Vec<Rect>,
    /// Whether a note that can't stay in its place is left out instead of moved.
    pub holds_places: bool,
    /// The controls and panels that reach into the scene.
    controls: Vec<Rect>,
    labels: Vec<Rect>,
    /// What is written on the objects. A rack that carries its name needs no label with it.
    inscribed: Vec<String>,
    /// How many more labels may point at something.
    remaining: usize,
    /// Where the notes were in the last frame.
    previous: Vec<(Anchor, Slot)>,
}

impl Overlay {
    /// Call this after the panels have been drawn.
    pub fn new(ctx: &Context, free: Rect) -> Self {
        let controls = ctx.memory(|memory| {
            let layers = memory
                .layer_ids()
                .filter(|layer| layer.order == Order::Middle && memory.areas().is_visible(layer));
            let areas = layers.filter_map(|layer| memory.area_rect(layer.id));
            // An area over the whole scene, such as the one for drawing a partition, is transparent.
            areas
                .filter(|rect| rect.intersects(free.shrink(1.0)) && !rect.contains_rect(free.shrink(1.0)))
                .collect()
        });
        let limit = if free.area() < SMALL_AREA { 1 } else { MAX_LABELS };
        Overlay {
            painter: ctx.layer_painter(LayerId::background()).with_clip_rect(free),
            free,
            subjects: Vec::new(),
            scenery: Vec::new(),
            holds_places: false,
            controls,
            labels: Vec::new(),
            inscribed: Vec::new(),
            limit,
            remaining: limit,
            previous: ctx.data_mut(|data| data.remove_temp(Id::NULL)).unwrap_or_default(),
        }
    }

    /// Keeps the next labels within one cluster's part of the page. They share the limit with the earlier ones.
    pub fn move_to(&mut self, free: Rect) {
        self.painter.set_clip_rect(free);
        self.free = free;
        self.scenery.clear();
    }

    /// Whether no label points at anything yet.
    pub const fn is_empty(&self) -> bool {
        self.remaining == self.limit
    }

    /// Whether a point is far enough inside the scene for a label to point at it.
    pub fn shows(&self, at: egui::Pos2) -> bool {
        self.free.shrink(8.0).contains(at)
    }

    /// The controls, and the labels so far.
    pub fn taken(&self) -> impl Iterator<Item = Rect> {
        self.controls.iter().chain(&self.labels).copied()
    }

    fn has_room(&self, rect: Rect) -> bool {
        // A name's outline reaches past its letters.
        self.free.shrink2(egui::vec2(2.0, 0.0)).contains_rect(rect)
            && !self.taken().any(|other| other.intersects(rect))
    }
}
