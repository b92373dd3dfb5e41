//! The labels of the control plane: the leader, dead replicas, the sides of a partition, and the leases that are running out.

use glam::{Vec3, vec3};
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Side, Tap};

use super::control::TIMER;
use super::dimensions::{CROWN, REPLICA};
use super::hall::Hall;
use super::hardware_labels::Callout;
use super::labels::{Label, LabelKind, below_lane};
use super::racks::{FloorPlan, placed_racks};
use super::wires::{is_on_floor, tap_of_rack};
use crate::scene_state::{Health, Replica, Role, SceneState};
use crate::staging::Formation;

pub(super) fn roles(scene: &SceneState) -> impl Iterator<Item = Label> {
    let has_columns = scene.staging.formation == Formation::Columns;
    let is_one_column = has_columns && scene.replicas.iter().all(|replica| !replica.is_in_minority);
    scene.replicas.iter().filter_map(move |replica| {
        let term = if has_columns && !scene.staging.is_narrow {
            format!(", term {}", replica.term)
        } else {
            String::new()
        };
        let (text, kind) = match replica.role {
            Role::Leader => (format!("Leader{term}"), LabelKind::Leader),
            Role::StaleLeader => (format!("Old leader{term}"), LabelKind::Replica),
            // Between two columns, only the top replicas have room for a label.
            _ if has_columns && !is_one_column => return None,
            Role::Down if !scene.shows_log(replica) => return None,
            Role::Down => ("Down".to_owned(), LabelKind::Replica),
            Role::Learner => ("Learner".to_owned(), LabelKind::Replica),
            Role::Spare => ("Spare".to_owned(), LabelKind::Replica),
            Role::Candidate => ("Candidate".to_owned(), LabelKind::Replica),
            Role::Follower => return None,
        };
        let at = if is_one_column { TIMER.with_x(0.7) } else { vec3(0.27, REPLICA.y + 0.85 * CROWN, 0.0) };
        Some(Label::new(replica.pose.world(at), text, kind).of(Thing::Replica(replica.id)))
    })
}

/// Says below each column of a partition whether it can commit.
pub(super) fn sides(scene: &SceneState) -> Vec<Label> {
    if scene.staging.formation == Formation::Row || scene.replicas.iter().all(|replica| !replica.apart) {
        return Vec::new();
    }
    let voters =
        || scene.replicas.iter().filter(|replica| !matches!(replica.role, Role::Spare | Role::Learner));
    let label = |apart: bool| {
        let side: Vec<&Replica> = voters().filter(|replica| replica.apart == apart).collect();
        let (up, all, first) = (
            side.iter().filter(|replica| replica.role != Role::Down).count(),
            voters().count(),
            side.first()?,
        );
        let (name, state, kind) = match side.iter().any(|replica| replica.role == Role::Leader) {
            true => ("Majority", "It can make decisions.", LabelKind::Majority),
            false if !apart && 2 * up > all => ("Majority", "It can elect a leader.", LabelKind::Majority),
            false => (
                if 2 * up < all { "Minority" } else { "No quorum" },
                "It can't decide anything.",
                LabelKind::Minority,
            ),
        };
        let (space, below) = if scene.staging.is_narrow { ('\n', -0.22) } else { (' ', -0.14) };
        Some(
            Label::new(
                first.pose.world(Vec3::Z * REPLICA.z / 2.0).with_y(below),
                format!("{name}: {up} of {all}.{space}{state}"),
                kind,
            )
            .of(Thing::Replica(first.id)),
        )
    };
    [false, true].into_iter().filter_map(label).collect()
}

/// Says of each side of a partition whether it has a majority, in front of its replicas or else above its racks.
pub(super) fn sides_on_floor(scene: &SceneState) -> Vec<Label> {
    if !scene.network.is_split() || !is_on_floor(scene) {
        return Vec::new();
    }
    let is_voter = |replica: &&Replica| !matches!(replica.role, Role::Spare | Role::Learner);
    let all = scene.replicas.iter().filter(is_voter).count();
    let is_small =
        scene.staging.is_narrow || Hall::in_scene(scene).is_some() || scene.network.sides.len() > 2;
    let label = |side: &Side| {
        let is_own = |replica: &Replica| side.taps.contains(Tap::Replica(replica.id));
        let runs = scene.replicas.chunk_by(|a, b| is_own(a) == is_own(b)).filter(|run| is_own(&run[0]));
        let Some(run) = runs.max_by_key(|run| run.len()) else { return without_replicas(scene, side) };
        let up = scene
            .replicas
            .iter()
            .filter(is_voter)
            .filter(|replica| is_own(replica) && replica.role != Role::Down)
            .count();
        let (name, state, kind) = match side.has_majority {
            true if side.taps.has_racks() => ("Majority", "can start jobs", LabelKind::Majority),
            true => ("Majority", "reaches no nodes", LabelKind::Majority),
            false if 2 * up < all => ("Minority", "can't start jobs", LabelKind::Minority),
            false => ("No quorum", "can't start jobs", LabelKind::Minority),
        };
        let middle = run[0].pose.at.midpoint(run[run.len() - 1].pose.at);
        let (space, offset) =
            if is_small { ('\n', vec3(0.0, -0.17, 0.7)) } else { (' ', vec3(0.0, -0.1, 0.5)) };
        // A narrow row of racks leaves no room between the replicas and the queue.
        let is_cramped = scene.staging.is_narrow
            && !scene.staging.hides_queue
            && Hall::in_scene(scene).is_none()
            && !FloorPlan::of(scene).is_tiered();
        let at = if is_cramped { below_lane(scene, 0.0).with_x(1.2 * middle.x) } else { middle + offset };
        Some(Label::new(at, format!("{name} ({up} of {all}):{space}{state}"), kind))
    };
    scene.network.sides.iter().filter_map(label).collect()
}

fn without_replicas(scene: &SceneState, side: &Side) -> Option<Label> {
    let racks = placed_racks(scene);
    let own = racks.iter().enumerate().filter(|(index, _)| side.taps.contains(tap_of_rack(scene, *index)));
    let own: Vec<_> = own.map(|(_, placed)| placed).collect();
    let (middle, first_row) = (own.get(own.len() / 2)?, own.first()?.place.row);
    let end_of_row = own.iter().rfind(|placed| placed.place.row == first_row)?.place.pose;
    let (pose, size) = (middle.place.pose, middle.shape.size);
    let (at, space) = match FloorPlan::of(scene) {
        FloorPlan::Hall(hall) if hall.pod_count() > 1 => {
            (own[0].place.pose.at.midpoint(end_of_row.at) + Vec3::Z * 2.6 * hall.scale, ' ')
        }
        FloorPlan::Hall(_) => (end_of_row.world(Vec3::X * size.x) + Vec3::X * 1.3, '\n'),
        FloorPlan::Tiers(_) if pose.at.y <= 0.0 => (pose.world(Vec3::Z * 1.2), ' '),
        _ => (pose.world(size * vec3(0.0, 1.0, -0.5) + Vec3::Y * 0.04), ' '),
    };
    let cause = if side.can_receive { "Can't send" } else { "Can't reach the leader" };
    Some(Label::new(at, format!("{cause}:{space}no new jobs"), LabelKind::Blocked))
}

/// The first lease to run out. Dead nodes show their own, on their faces or on the pins of a hall.
pub(super) fn next_lease(scene: &SceneState) -> Option<Callout> {
    if scene.leases.is_empty() {
        return None;
    }
    let racks = placed_racks(scene);
    let unlabeled = scene.leases.iter().filter_map(|lease| {
        let (rack, place) = scene.find_node(lease.node)?;
        let placed = &racks[rack];
        let has_no_room = placed.shape.face(0).is_slim() && placed.place.angle.is_some();
        (placed.rack.nodes[place].health != Health::Down || has_no_room)
            .then(|| (lease, placed.node_front(place)))
    });
    let (lease, at) = unlabeled.rev().min_by_key(|(lease, _)| lease.secs)?;
    Some(Callout::plain(at, format!("Times out in {}", lease.text())))
}
