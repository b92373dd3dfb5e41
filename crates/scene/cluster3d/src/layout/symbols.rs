//! Names each symbol on the nodes when it first appears, one at a time and for a few seconds.

use glam::{Vec3, vec2};
use switchyard_actions::accounts::INFERENCE;
use switchyard_model::GpuFault;

use super::face::RELIEF;
use super::hardware_labels::Callout;
use super::racks::{has_far_racks, node_face};
use crate::scene_state::{Health, Node, Phase, SceneState, Slot};

/// How long a name is shown, in seconds of playback.
const SHOWN_SECS: f32 = 7.0;
/// Routine symbols wait this long, so that the first screen stays calm.
const CALM_SECS: f32 = 20.0;

/// A name, and whether a GPU or its node has the symbol.
type Symbol = (&'static str, fn(&Node, &Slot) -> bool);

/// The symbols of faults. Dead and fenced nodes aren't listed, because they stay labeled.
const TROUBLE: [Symbol; 5] = [
    ("GPU memory error", |_, slot| slot.fault == Some(GpuFault::MemoryError)),
    ("GPU fell off the bus", |_, slot| slot.fault == Some(GpuFault::OffBus)),
    ("Not responding", |node, _| node.health == Health::Suspect),
    ("Draining: no new jobs", |node, _| node.health == Health::Draining),
    ("Drained: out of service", |node, _| node.health == Health::Drained),
];
/// The symbols of normal operation. When these matter, a caption points at them and names them.
const ROUTINE: [Symbol; 5] = [
    ("Pause marks: allocated but idle", |_, slot| {
        slot.held.is_some() || slot.run.is_some_and(|run| !run.is_lit())
    }),
    ("Dashed outline: being evicted", |_, slot| slot.run.is_some_and(|run| run.phase == Phase::Evicting)),
    ("Loading a model", |_, slot| slot.run.is_some_and(|run| matches!(run.phase, Phase::Loading(_)))),
    ("Serving a model", |_, slot| {
        slot.run.is_some_and(|run| run.color == INFERENCE && run.phase == Phase::Working)
    }),
    ("Outline: reserved for a pending job", |node, slot| node.reserved.or(slot.reserved).is_some()),
];

/// Remembers which symbols the visitor has been told about.
#[derive(Debug, Default)]
pub struct SymbolNames {
    watched_secs: f32,
    shown_secs: [f32; TROUBLE.len() + ROUTINE.len()],
    current: Option<usize>,
}

impl SymbolNames {
    /// The name to show now. Routine symbols wait while the scene `is_busy` with other notes.
    pub fn callout(
        &mut self,
        scene: &SceneState,
        is_busy: bool,
        is_visible: &dyn Fn(Vec3) -> bool,
    ) -> Option<Callout> {
        let routine: &[Symbol] = if is_busy || self.watched_secs < CALM_SECS { &[] } else { &ROUTINE };
        let mut new = TROUBLE
            .iter()
            .chain(routine)
            .enumerate()
            .filter(|(index, _)| self.shown_secs[*index] < SHOWN_SECS);
        let (current, callout) =
            new.find_map(|(index, symbol)| Some((index, point_at(scene, symbol, is_visible)?))).unzip();
        self.current = current;
        callout
    }

    /// Lets time pass. A name that found no room on the screen keeps its turn.
    pub fn advance(&mut self, secs: f32, was_shown: bool) {
        self.watched_secs += secs;
        if let Some(current) = self.current.filter(|_| was_shown) {
            self.shown_secs[current] += secs;
        }
    }
}

/// Points at the lowest visible node with the symbol, because the free space is on the floor in front of the racks.
fn point_at(scene: &SceneState, (name, has): &Symbol, is_visible: &dyn Fn(Vec3) -> bool) -> Option<Callout> {
    // Distant racks are drawn without symbols.
    if has_far_racks(scene.racks.len()) {
        return None;
    }
    let point = |node: &Node| {
        let slot = node.slots.iter().position(|slot| has(node, slot))?;
        let (_, face, pose) = node_face(scene, node.id)?;
        let (patch, spot) = match node.health {
            // The symbol is on a GPU, unless an empty slot would have it too.
            _ if !has(node, &Slot::default()) => (face.tile(slot, node.slots.len()), vec2(0.0, -0.5)),
            Health::Draining | Health::Drained => (face.0, vec2(-0.33, -0.45)),
            Health::Up => (face.0, vec2(0.0, -0.5)),
            _ => (face.0, vec2(0.0, -0.28)),
        };
        Some(pose.world(patch.part(spot, patch.size).point(RELIEF))).filter(|at| is_visible(*at))
    };
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes).filter(|node| node.health != Health::Down);
    let at = nodes.filter_map(point).min_by(|a, b| a.y.total_cmp(&b.y))?;
    Some(Callout::plain(at, (*name).to_owned()))
}
