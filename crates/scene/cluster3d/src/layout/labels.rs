//! Text labels anchored to 3D positions. The panels draw them in screen space.

use glam::{Vec3, vec2, vec3};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, grouped, ordinal};
use switchyard_model::NodeId;
use switchyard_sim::StallCause;

use super::control::TIMER;
use super::control_labels;
use super::dimensions::RACK;
use super::face::RELIEF;
use super::hall::Hall;
use super::hardware_labels::Callout;
use super::lane::{self, Block, Lane, lane_blocks, pile_blocks};
use super::nvl72;
use super::pick::Bounds;
use super::racks::{FloorPlan, PlacedRack, Showing, full_racks, placed_racks};
use super::services::service_bounds;
use crate::scene_state::{Health, Node, Rack, SceneState, Service, ServiceKind, ServiceState};
use crate::staging::Staging;
use crate::words::score_text;

/// Where the labels of the queue are, relative to the lane.
const BEFORE_LANE: Vec3 = vec3(0.0, -0.13, lane::DEPTH / 2.0 + 0.05);

/// Text anchored to a position in the scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The world position that the text is centered on.
    pub at: Vec3,
    /// The text to draw.
    pub text: String,
    /// Determines the label's style.
    pub kind: LabelKind,
    /// The object that the label belongs to.
    pub thing: Option<Thing>,
    /// A point that the text must not reach. The label is hidden if it doesn't fit.
    pub until: Option<Vec3>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelKind {
    /// Name of a part of the scene, for a newcomer.
    Part,
    /// Name of a smaller part, to the right of it. A line leads to [`Label::until`], if that is set.
    Aside,
    /// A rack's name, on the floor in front of it.
    Rack,
    /// The rack names of a distant row, to its left.
    Row,
    /// The role of a replica, to the right of its point.
    Replica,
    /// The leader's role, to the right of its point.
    Leader,
    /// Place in the queue.
    Position,
    /// First place in the queue.
    Head,
    /// The number of jobs in the pile at the end of the queue.
    More,
    /// What a cut keeps from working, above the racks that it concerns.
    Blocked,
    /// The number of jobs that wait at the terminal, to the right of it.
    Unsubmitted,
    /// Names of the services, and what is wrong with them.
    Services,
    /// The two sides of a partition.
    Majority,
    Minority,
    /// The name of a small part, with a line that leads to [`Label::until`].
    Pointer,
    /// Left of a bracket that reaches down to [`Label::until`].
    Bracket,
    /// What the circles around pending jobs mean.
    Circled,
    /// The number of a circled job.
    Number,
    /// Name of a node that is not up, beside its tray.
    Trouble(Health),
    /// Written on a component or a node's face.
    OnPart(Surface),
}

/// What a label is written on, which decides the color of its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Surface {
    /// A plain, dark gray surface.
    Plain,
    Silver,
    /// The number of a job's color.
    Job(u8),
}

impl Label {
    pub(super) fn new(at: Vec3, text: impl Into<String>, kind: LabelKind) -> Self {
        Label { at, text: text.into(), kind, thing: None, until: None }
    }

    pub(super) fn of(self, thing: Thing) -> Self {
        Label { thing: Some(thing), ..self }
    }
}

pub fn labels(scene: &SceneState) -> Vec<Label> {
    let mut out = state_labels(scene);
    if !names_nvl72(scene) {
        rack_names(scene, &mut out);
    }
    far_rows(scene, &mut out);

    queue_positions(scene, &mut out);
    out
}

/// What a partition has done to each side, and to the users. These are part of the picture, so they come before any note.
pub fn partition_labels(scene: &SceneState) -> Vec<Label> {
    let mut out = control_labels::sides_on_floor(scene);
    let terminal = Lane::of(scene).terminal().filter(|_| scene.unsubmitted_count > 0);
    out.extend(terminal.map(|Bounds { pose, size }| {
        let text = format!("{} can't be submitted", counted(scene.unsubmitted_count as u64, "job"));
        Label::new(pose.world(size * vec3(0.6, 0.4, 0.0)), text, LabelKind::Unsubmitted)
    }));
    if !out.is_empty() {
        out.extend(terminal_name(scene));
    }
    out
}

fn terminal_name(scene: &SceneState) -> Option<Label> {
    let Bounds { pose, size } = Lane::of(scene).terminal()?;
    // A button in the corner may cover the floor below it, but in a partition its side is for the jobs that wait there.
    let (at, kind) = match scene.staging.is_narrow || scene.network.is_split() {
        true => (vec3(0.0, -0.1 - 0.4 * clearance(scene), size.z / 2.0), LabelKind::Services),
        false => (vec3(0.6 * size.x, 0.7 * size.y, 0.0), LabelKind::Aside),
    };
    Some(Label::new(pose.world(at), "Users submit here", kind))
}

/// NVL72 racks are unfamiliar, so they keep their labels unless the camera is on the control plane.
const fn names_nvl72(scene: &SceneState) -> bool {
    nvl72::are_turned(scene) && (scene.replicas.is_empty() || !scene.staging.hides_queue)
}

/// The labels that say what state something is in. They stay while a caption points at the scene.
pub fn state_labels(scene: &SceneState) -> Vec<Label> {
    let mut out: Vec<Label> = control_labels::roles(scene).collect();
    out.extend(control_labels::sides(scene));
    out.extend(scene.services.iter().map(|service| service_name(scene, service)));
    if names_nvl72(scene) {
        rack_names(scene, &mut out);
        out.extend(nvl72::part_labels(scene));
    }
    out
}

/// What is going on in the racks: a hall's largest job, and the next lease to expire.
pub fn state_callouts(scene: &SceneState, is_visible: &dyn Fn(Vec3) -> bool) -> Vec<Callout> {
    let names_main_job = Hall::of(scene.floor_size()).is_some_and(|hall| hall.pod_count() > 1)
        && (scene.staging.labels_main_job || !scene.staging.hides_queue);
    let job = names_main_job.then(|| main_job(scene, is_visible)).flatten();
    job.into_iter().chain(control_labels::next_lease(scene)).collect()
}

/// The numbers of the circled jobs and of the one that they wait behind, and below them what their circles mean.
pub fn circled_jobs(scene: &SceneState) -> Vec<Label> {
    let number = |block: &Block| {
        Label::new(
            block.pose.world(Vec3::Y * block.size.y - Vec3::Z * block.size.z / 2.0),
            scene.names.job(block.job),
            LabelKind::Number,
        )
    };
    let blocks = lane_blocks(scene);
    let mut labels: Vec<Label> = blocks.iter().filter(|block| block.is_circled).map(number).collect();
    if !labels.is_empty() {
        labels.extend(blocks.first().map(|first| Label { kind: LabelKind::More, ..number(first) }));
        // The circles come and go, so the sentence has one place and one wording.
        let at = below_lane(scene, Lane::of(scene).length / 2.0);
        labels.push(Label::new(at, "With backfill, the circled jobs would start now", LabelKind::Circled));
    }
    labels
}

pub(super) fn below_lane(scene: &SceneState, along: f32) -> Vec3 {
    Lane::of(scene).pose(along).world(BEFORE_LANE - Vec3::Y * (0.08 + 0.6 * clearance(scene)))
}

/// A point that the camera has to include, so that the labels fit below the queue.
pub(super) fn room_below_queue(scene: &SceneState) -> Option<Vec3> {
    let Staging { has_score_room, has_large_queue, .. } = scene.staging;
    let depth =
        if has_score_room && !FloorPlan::of(scene).is_tiered() { 0.3 + clearance(scene) } else { 0.0 };
    (has_score_room || has_large_queue || scene.staging.shows_gap)
        .then(|| below_lane(scene, Lane::of(scene).length / 2.0) - Vec3::Y * depth)
}

/// The labels of the first screen, which also name the parts of the scene.
pub fn overview_labels(scene: &SceneState) -> Vec<Label> {
    let (mut out, hall) = (state_labels(scene), Hall::of(scene.floor_size()));
    let plan = FloorPlan::of(scene);
    for label in out.iter_mut().filter(|label| label.kind == LabelKind::Leader && !scene.staging.is_narrow) {
        label.text += " (starts jobs)";
    }
    if let Some(first) = full_racks(scene).next().filter(|_| matches!(plan, FloorPlan::Arc(_))) {
        let above = first
            .place
            .pose
            .world(first.shape.size * vec3(-0.5, 1.0, -0.5) + Vec3::Y * (0.22 + clearance(scene)));
        let nodes = match scene.gpus_per_node {
            Some(gpus) => format!("Nodes ({} each)", counted(gpus.into(), "GPU")),
            None => if scene.has_gpus { "GPU nodes" } else { "Nodes" }.to_owned(),
        };
        out.push(Label::new(above, nodes, LabelKind::Aside));
        out.extend(nvswitch(scene));
    }
    if let Some((hall, model)) = hall.zip(nvl72::model_name(scene)) {
        let Bounds { pose, size } = hall.floor();
        out.push(Label::new(
            pose.world(vec3(0.0, RACK.y, -0.5 * size.z)),
            format!("{model} racks"),
            LabelKind::Part,
        ));
    }
    if let Some(first) = scene.replicas.first() {
        out.push(match hall.is_some() || scene.staging.is_narrow && !scene.staging.is_low {
            true if plan.is_tiered() => {
                Label::new(first.pose.world(vec3(-0.6, -0.25, 0.6)), "Raft replicas", LabelKind::Aside)
            }
            true => {
                Label::new(first.pose.world(vec3(-0.6, -0.2, 0.6)), "Raft control plane", LabelKind::Aside)
            }
            // The users' wire runs down the left of the row, so this goes below it if there is room.
            false if !scene.staging.is_low => Label::new(
                scene.replicas[scene.replicas.len() / 2].pose.world(vec3(0.0, -0.13, 0.3)),
                "Raft control plane",
                LabelKind::Part,
            ),
            false => Label::new(first.pose.world(TIMER.with_x(-0.75)), "Raft\ncontrol plane", LabelKind::Row),
        });
    }
    if let Some(last) = scene
        .replicas
        .last()
        .filter(|last| scene.shows_log(last) && hall.is_none() && !scene.staging.is_narrow)
    {
        let label = Label::new(last.pose.world(TIMER.with_x(0.95)), "Decision\nlog", LabelKind::Aside);
        out.push(Label { until: Some(last.pose.world(TIMER.with_x(0.62))), ..label });
    }
    if !scene.staging.hides_queue {
        let lane = Lane::of(scene);
        let name = if scene.staging.is_narrow { "Job queue" } else { "Queue (height: time limit)" };
        out.push(Label::new(below_lane(scene, lane.length * 0.45), name, LabelKind::Part));
        out.extend(terminal_name(scene));
    }
    out
}

/// Text keeps its size in a narrow scene, so it needs this much more room there.
const fn clearance(scene: &SceneState) -> f32 {
    if scene.staging.is_narrow { 0.3 } else { 0.0 }
}

/// Points at an NVSwitch in the top right node. The line runs down beside the GPUs.
fn nvswitch(scene: &SceneState) -> Option<Label> {
    let (PlacedRack { rack, place, shape, .. }, count) =
        (full_racks(scene).last()?, scene.hardware.build.links.len());
    let node = rack.nodes.last().filter(|node| node.health == Health::Up)?;
    let chip = shape.face(rack.nodes.len() - 1).switch(count.checked_sub(1)?, count, node.slots.len())?;
    let edge = chip.part(vec2(0.6, 0.0), chip.size).point(RELIEF);
    let label = Label::new(
        place.pose.world(vec3(0.47, shape.size.y + 0.33 + 1.6 * clearance(scene), edge.z)),
        "NVSwitch (links GPUs)",
        LabelKind::Pointer,
    );
    Some(Label { until: Some(place.pose.world(edge)), ..label })
}

/// A boxed label that points at a node.
pub fn tag(scene: &SceneState, node: NodeId, text: String) -> Option<Callout> {
    let (rack, place) = scene.find_node(node)?;
    Some(Callout::plain(placed_racks(scene).get(rack)?.node_front(place), text))
}

/// A label naming the job with the reservation, on the rack with the most reserved nodes.
pub fn reservation(scene: &SceneState) -> Option<Callout> {
    let kept = scene.kept.as_ref()?;
    let reserved = |rack: &&Rack| rack.nodes.iter().filter(|node| node.kept_for().is_some()).count();
    let rack = scene.racks.iter().rev().max_by_key(reserved).filter(|rack| reserved(rack) > 0)?;
    let whom = scene.names.job_phrase(kept.job);
    let text = if scene.names.clock.is_some() {
        // In a snapshot, only the forecast says when a job is expected to start.
        format!("Reserved for {whom} from {}", kept.from)
    } else if kept.may_move {
        format!("Reserved for {whom}, which should start by {}", kept.from)
    } else {
        format!("Reserved for {whom}, which starts by {}", kept.from)
    };
    tag(scene, rack.nodes.iter().rfind(|node| node.kept_for().is_some())?.id, text)
}

pub(super) fn rack_names(scene: &SceneState, out: &mut Vec<Label>) {
    let is_cut = scene.is_cut();
    let model = nvl72::model_name(scene).filter(|_| nvl72::are_turned(scene));
    for PlacedRack { rack, place, shape, .. } in full_racks(scene) {
        // The floor in front of a back row is hidden by the row before it, so those racks have their names on top.
        let is_front = place.row == 0;
        let at =
            place.pose.world(if is_front { Vec3::Z * (RACK.z / 2.0 + 0.5) } else { Vec3::Y * shape.size.y });
        let at =
            if model.is_some() { place.pose.at + vec3(0.0, -0.14 - 0.3 * clearance(scene), 0.7) } else { at };
        let text = match &model {
            _ if is_cut && rack.is_apart() => format!("{} cut off", rack.name),
            Some(model) => format!("{} ({model})", rack.name),
            None => rack.name.to_string(),
        };
        out.push(Label::new(at, text, LabelKind::Rack).of(Thing::Rack(rack.id)));
        for (i, node) in
            rack.nodes.iter().enumerate().filter(|(_, node)| {
                place.angle.is_some() && !matches!(node.health, Health::Up | Health::Down)
            })
        {
            let lip = shape.face(i).0.part(vec2(0.0, -0.3), glam::Vec2::ZERO).point(0.0);
            let edge = place.pose.world(lip - Vec3::X * shape.size.x / 2.0);
            // The first rack has free space to its left. In other racks, names overlap half of their own trays.
            let is_first = rack.id == scene.racks[0].id;
            out.push(Label {
                at: if is_first { edge } else { place.pose.world(lip) },
                text: scene.node_name(node.id),
                kind: LabelKind::Trouble(node.health),
                thing: Some(Thing::Node(node.id)),
                until: (!is_first).then_some(edge),
            });
        }
    }
}

/// Far racks have no room for names: each row says left of it which ones stand there. Several pods have [names](pod_names) instead.
fn far_rows(scene: &SceneState, out: &mut Vec<Label>) {
    let racks = placed_racks(scene);
    let is_one_pod = racks.last().is_some_and(|last| last.place.pod == 0);
    let rows = racks.chunk_by(|a, b| a.place.row == b.place.row);
    for row in rows.filter(|row| is_one_pod && row[0].showing == Showing::ByDistance) {
        let at = row[0].place.pose.world(Vec3::new(-RACK.x * 0.8, 0.0, RACK.z / 2.0));
        let text = format!("{} to {}", row[0].rack.name, row[row.len() - 1].rack.name);
        out.push(Label::new(at, text, LabelKind::Row));
    }
}

/// The name of each pod of a hall that has several, and its front left corner. Kubernetes has pods of its own, so there they are blocks.
pub fn pod_names(scene: &SceneState) -> Vec<(String, Vec3)> {
    let Some(hall) = Hall::in_scene(scene).filter(|hall| hall.pod_count() > 1) else {
        return Vec::new();
    };
    let word = if scene.is_kubernetes { "Block" } else { "Pod" };
    let corner = |bounds: Bounds| bounds.pose.world(bounds.size * Vec3::new(-0.5, 0.0, 0.5));
    hall.pods().zip(1..).map(|(pod, number)| (format!("{word} {number}"), corner(pod.bounds))).collect()
}

/// Names the job that runs on most of a hall's nodes, if there is one. The label goes above the job's last row, or on one of its
/// nearest racks if that row is out of view.
fn main_job(scene: &SceneState, is_visible: &dyn Fn(Vec3) -> bool) -> Option<Callout> {
    let job_on = |node: &Node| Some(node.slots.first()?.run?.job);
    let nodes = || scene.racks.iter().flat_map(|rack| &rack.nodes);
    // A job that has more than half of the nodes wins this vote (Boyer and Moore).
    let (job, _) = nodes().map(job_on).fold((None, 0), |(leader, lead), job| match lead {
        0 => (job, 1),
        _ => (leader, if job == leader { lead + 1 } else { lead - 1 }),
    });
    let count = nodes().filter(|node| job_on(node) == job).count();
    let job = job.filter(|_| 2 * count > scene.node_names.len())?;
    let has_job = |placed: &&PlacedRack<'_>| placed.rack.nodes.iter().any(|node| job_on(node) == Some(job));
    let racks = placed_racks(scene);
    let placed = racks.iter().filter(has_job).rev().max_by_key(|placed| placed.place.row)?;
    let top = |placed: &PlacedRack<'_>, x| placed.place.pose.world(vec3(x, placed.shape.size.y, 0.0));
    let others = racks.iter().filter(has_job).map(|placed| top(placed, 0.0));
    let at = std::iter::once(top(placed, 7.0)).chain(others).find(|at| is_visible(*at))?;
    let (name, unit) = (scene.names.job_title(job), if scene.has_gpus { "GPU" } else { "CPU" });
    let text = match scene.stalls.iter().find(|stall| stall.job == job) {
        Some(stall) if stall.cause == StallCause::Restart => {
            format!("{name} is restarting: {} idle", counted(stall.units.all.into(), unit))
        }
        Some(stall) => format!("{name} is stuck: {} idle", counted(stall.units.all.into(), unit)),
        None => format!("{name} runs on {}", counted(count as u64, "node")),
    };
    Some(Callout::plain(at, text))
}

fn service_name(scene: &SceneState, service: &Service) -> Label {
    let (name, height) = match service.kind {
        ServiceKind::Storage => ("Storage", 0.48),
        ServiceKind::Accounting => ("Accounting", -0.22),
    };
    let text = match service.state {
        ServiceState::Up => name.to_owned(),
        ServiceState::Frozen => format!("{name} frozen"),
        ServiceState::ReadOnly => "State directory read-only".to_owned(),
        ServiceState::Down => format!("{name} down"),
    };
    Label::new(service_bounds(scene, service.kind).pose.at.with_y(height), text, LabelKind::Services)
        .of(service.kind.thing())
}

/// Each pending job's place in the queue, or its priority if a script gives it one.
pub fn queue_positions(scene: &SceneState, out: &mut Vec<Label>) {
    let blocks = lane_blocks(scene);
    // Scores appear beside the editor, where the scene is small.
    let below =
        BEFORE_LANE - Vec3::Y * if scene.scores.is_empty() { 0.0 } else { 0.1 + 0.6 * clearance(scene) };
    for (i, block) in blocks.iter().enumerate() {
        let at = block.pose.world(below);
        let kind = if i == 0 { LabelKind::Head } else { LabelKind::Position };
        // The largest jobs all look the same size.
        let wide = scene
            .queue
            .get(i)
            .filter(|job| job.nodes.saturating_mul(job.slots_per_node.into()) > lane::MOST_GPUS)
            .map(|job| job.nodes);
        let score =
            scene.scores.iter().find(|(job, _)| *job == block.job).map(|(_, score)| score_text(*score));
        // A pinned job may be further back than it is drawn.
        if score.is_none() && scene.staging.pinned_job == Some(block.job) {
            continue;
        }
        let text = score.unwrap_or_else(|| ordinal(i as u64 + 1))
            + &wide.map(|nodes| format!(": {nodes} nodes")).unwrap_or_default();
        out.push(Label::new(at, text, kind).of(Thing::Job(block.job)));
    }
    if !scene.scores.is_empty() {
        let beside = Lane::of(scene).pose(-0.3).world(below);
        out.push(Label::new(beside, "priority(job)", LabelKind::Aside));
    }
}

/// The number of jobs in the pile, just above it.
pub fn pile_label(scene: &SceneState) -> Option<Label> {
    let (lane, cubes) = (Lane::of(scene), pile_blocks(scene));
    let first = cubes.first()?;
    let last = cubes.iter().map(|cube| cube.along).fold(0.0, f32::max);
    let top = |cube: &Block| cube.pose.world(Vec3::Y * cube.size.y).y;
    let above =
        lane.pose(first.along.midpoint(last)).at.with_y(0.03 + cubes.iter().map(top).fold(0.0, f32::max));
    let text = format!("+{} more", grouped((scene.pending.max(scene.queue.len()) - lane.places) as u64));
    Some(Label::new(above, text, LabelKind::More))
}
