//! The replicas side by side, each above its log, with their messages and any partition between them.

use switchyard_actions::entry::word;
use switchyard_actions::quorum::{Quorum, are_connected};
use switchyard_format::capital;
use switchyard_model::ReplicaId;
use switchyard_raft::{Payload, Role};
use switchyard_sim::{Command, Endpoint, Entry, Flight, MessageKind, NodeState, Replica, World};

use super::Scene;
use super::raft_sentence::sentence;
use crate::canvas::{Canvas, Label};
use crate::frame::{Action, Frame, Target};
use crate::geometry::{Point, Rect, point};
use crate::logs::{decoded, entry, last_index, submitted};
use crate::shape::{Color, Geometry};

const ROW: f64 = 18.0;
/// The width of the column with the log's indexes.
const INDEXES: f64 = 20.0;

struct Layout {
    /// From left to right, with the middle of each column.
    replicas: Vec<(ReplicaId, f64)>,
    /// The x coordinate of each partition.
    walls: Vec<f64>,
    column: f64,
    radius: f64,
    /// The y coordinate of the circles.
    y: f64,
    log: Rect,
}

impl Layout {
    fn new(canvas: &Canvas, sides: &[Vec<ReplicaId>]) -> Layout {
        let (bounds, is_narrow) = (canvas.bounds, canvas.is_narrow());
        let count = sides.iter().map(Vec::len).sum::<usize>().max(1) as f64;
        let (left, aisle) = if is_narrow { (0.0, 10.0) } else { (INDEXES, 40.0) };
        let aisles = aisle * sides.len().saturating_sub(1) as f64;
        let column = ((bounds.width - left - aisles) / count).min(170.0);
        let mut x = left + (bounds.width - left - aisles - column * count) / 2.0;
        let (mut replicas, mut walls) = (Vec::new(), Vec::new());
        for side in sides {
            if !replicas.is_empty() {
                walls.push(x + aisle / 2.0);
                x += aisle;
            }
            for replica in side {
                replicas.push((*replica, x + column / 2.0));
                x += column;
            }
        }
        let (radius, y) = ((column * 0.27).min(20.0), 80.0);
        let top = y + radius + if is_narrow { 46.0 } else { 36.0 };
        Layout {
            replicas,
            walls,
            column,
            radius,
            y,
            log: Rect::between(left, top, bounds.width, bounds.height - 2.0),
        }
    }

    fn x(&self, host: Endpoint) -> Option<f64> {
        self.replicas.iter().find(|(replica, _)| Endpoint::Replica(*replica) == host).map(|(_, x)| *x)
    }
}

/// The replicas in groups that can reach each other.
pub(super) fn sides(world: &World) -> Vec<Vec<ReplicaId>> {
    let mut sides: Vec<Vec<ReplicaId>> = Vec::new();
    for id in world.replicas().iter().filter(|replica| !replica.is_spare()).map(Replica::id) {
        let reaches =
            |other: &ReplicaId| are_connected(world, Endpoint::Replica(id), Endpoint::Replica(*other));
        match sides.iter_mut().find(|side| side.iter().any(reaches)) {
            Some(side) => side.push(id),
            None => sides.push(vec![id]),
        }
    }
    sides
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let (world, sides) = (scene.world, sides(scene.world));
    let layout = Layout::new(canvas, &sides);
    draw_walls(scene, canvas, &layout, &sides);
    draw_messages(scene, canvas, &layout);
    let last = world.replicas().iter().map(last_index).max().unwrap_or(0);
    let rows = ((layout.log.height / ROW) as u64).max(1);
    let first = last.saturating_sub(rows) + 1;
    let mut targets = Vec::new();
    for (id, x) in &layout.replicas {
        let Some(replica) = world.replicas().get(id.index()) else { continue };
        targets.push(draw_replica(scene, canvas, &layout, replica, *x));
        for index in first..=last {
            let width = (layout.column - 5.0).min(96.0);
            let top = layout.log.bottom() - ROW * (index - first + 1) as f64;
            draw_entry(
                scene,
                canvas,
                replica,
                index,
                Rect::new(x - width / 2.0, top + 1.0, width, ROW - 2.0),
            );
        }
    }
    for index in (first..=last).filter(|_| layout.log.left > 0.0) {
        let y = layout.log.bottom() - ROW * ((index - first) as f64 + 0.5);
        canvas
            .label(&format!("index{index}"), Label::end(INDEXES, y).plain(&index.to_string(), Color::Muted));
    }
    let alt = format!("{} Raft replicas, each above its log.", layout.replicas.len());
    let (button, hint) = (button(world, &sides), "Click a replica to kill it.");
    Frame { sentence: sentence(scene, &sides), alt, targets, button, hint, ..Frame::default() }
}

/// Heals the network, or strands the leader and the client in the largest minority.
fn button(world: &World, sides: &[Vec<ReplicaId>]) -> Option<Action> {
    let [all] = sides else {
        return Some(Action { label: "Heal the network".to_owned(), command: Command::Heal });
    };
    let leader = world.leader().map(|(leader, _)| leader.id());
    let others = all.iter().copied().filter(|id| Some(*id) != leader);
    let minority = leader.into_iter().chain(others).take((all.len() - 1) / 2).map(Endpoint::Replica);
    let command = Command::Partition(minority.chain([Endpoint::Login]).collect());
    (all.len() > 2).then(|| Action { label: "Partition the network".to_owned(), command })
}

fn draw_walls(scene: &Scene<'_>, canvas: &mut Canvas, layout: &Layout, sides: &[Vec<ReplicaId>]) {
    let (voters, size) = (scene.world.voters().count(), canvas.font());
    for (index, x) in layout.walls.iter().enumerate() {
        let (key, wall) = (format!("wall{index}"), Rect::new(x - 4.5, 0.0, 9.0, canvas.bounds.height));
        canvas.hatch(&format!("{key}.hatch"), wall, 9.0).stroke(Color::Failed, 2.0, 0.5).tag("partition");
        canvas
            .line(&key, &[point(*x, 0.0), point(*x, wall.bottom())])
            .stroke(Color::Failed, 2.0, 1.0)
            .tag("partition");
        for (side, label) in [(index, Label::end(x - 11.0, 8.0)), (index + 1, Label::start(x + 11.0, 8.0))] {
            let is_up = |id: &&ReplicaId| scene.world.replicas().get(id.index()).is_some_and(Replica::is_up);
            let up = sides.get(side).map_or(0, |side| side.iter().filter(is_up).count());
            let (verdict, color) =
                if up > voters / 2 { ("quorum", Color::Ink) } else { ("no quorum", Color::Failed) };
            let texts = [format!("{up} of {voters}: {verdict}"), capital(verdict)];
            if side > index || index == 0 {
                canvas.first_label(
                    &format!("side{side}"),
                    texts.map(|text| label.clone().size(size).bold(&text, color)).to_vec(),
                );
            }
        }
    }
}

fn draw_messages(scene: &Scene<'_>, canvas: &mut Canvas, layout: &Layout) {
    let (world, now) = (scene.world, scene.world.now());
    let latency = (world.timing().latency_micros as f64 / 1e6).max(1e-6);
    let lost = world
        .losses()
        .iter()
        .map(|loss| loss.flight.clone())
        .filter(|flight| now.since(flight.sent).as_secs_f64() < 2.0 * latency);
    let flights = world.raft_flights().into_iter().map(|(flight, _)| (flight, false));
    for (index, (flight, is_lost)) in flights.chain(lost.map(|flight| (flight, true))).take(40).enumerate() {
        let Flight { from, to, sent, arrives, kind, .. } = flight;
        let Some((from, to)) = layout.x(from).zip(layout.x(to)) else { continue };
        let y = layout.y - layout.radius - 4.0;
        let arc = [
            point(from, y),
            point((from + to) / 2.0, y - 26.0 - ((to - from).abs() * 0.1).min(44.0)),
            point(to, y),
        ];
        let length = if is_lost { latency } else { arrives.since(sent).as_secs_f64().max(1e-6) };
        let part = (now.since(sent).as_secs_f64() / length).min(1.0);
        // The arc is symmetric, so its x coordinate grows evenly.
        let walls = layout
            .walls
            .iter()
            .map(|wall| (wall - from) / (to - from))
            .filter(|part| (0.0..1.0).contains(part));
        let stop = walls.reduce(f64::min).filter(|stop| is_lost && part >= *stop);
        let (key, trail) = (format!("message{index}"), beginning(arc, stop.unwrap_or(part)));
        canvas.add(&format!("{key}.trail"), Geometry::Curve(trail)).stroke(Color::Muted, 1.25, 0.3);
        match kind {
            _ if stop.is_some() => {
                canvas.circle(&format!("{key}.back"), trail[2], 7.0).fill(Color::Surface, 1.0);
                canvas.cross(&format!("{key}.lost"), trail[2], 3.5)
            }
            MessageKind::Append(1..) | MessageKind::Snapshot => {
                let rect = Rect::new(trail[2].x - 7.0, trail[2].y - 4.5, 14.0, 9.0);
                canvas.rect(&format!("{key}.entry"), rect, 2.5).fill(Color::Running, 1.0).stroke(
                    Color::Surface,
                    1.0,
                    1.0,
                )
            }
            MessageKind::VoteRequest | MessageKind::Vote => {
                canvas.circle(&format!("{key}.vote"), trail[2], 4.5).fill(Color::Now, 1.0)
            }
            _ => canvas.circle(&key, trail[2], 3.5).fill(Color::Surface, 1.0).stroke(Color::Muted, 1.5, 1.0),
        };
    }
}

/// The first `part` of a quadratic Bézier curve.
fn beginning([start, control, end]: [Point; 3], part: f64) -> [Point; 3] {
    let between =
        |one: Point, other: Point| point(one.x + (other.x - one.x) * part, one.y + (other.y - one.y) * part);
    [start, between(start, control), between(between(start, control), between(control, end))]
}

fn draw_replica(
    scene: &Scene<'_>,
    canvas: &mut Canvas,
    layout: &Layout,
    replica: &Replica,
    x: f64,
) -> Target {
    let (id, radius, at) = (replica.id(), layout.radius, point(x, layout.y));
    let (key, status) = (format!("replica{}", id.0), replica.raft().map(switchyard_raft::RawNode::status));
    let is_stale = !matches!(Quorum::of(scene.world), Quorum::Led(leader) if leader == id);
    let role = status.as_ref().map(|status| status.role);
    let (name, color) = match role {
        None => ("Down", Color::Failed),
        Some(Role::Leader) if scene.world.leader().is_some_and(|(other, _)| other.id() != id) => {
            ("Old leader", Color::Leader)
        }
        Some(Role::Leader) => ("Leader", Color::Leader),
        Some(Role::Follower) => ("Follower", Color::Ink),
        Some(Role::PreCandidate) => ("Pre-vote", Color::Ink),
        Some(Role::Candidate) => ("Candidate", Color::Ink),
    };
    let tag = if role.is_none() {
        "failed"
    } else if color == Color::Leader {
        "leader"
    } else {
        "follower"
    };
    let ring = canvas.circle(&format!("{key}.ring"), at, radius + 5.0).fill(Color::Surface, 1.0).tag(tag);
    match color {
        Color::Leader if is_stale => ring.stroke(Color::Now, 2.5, 1.0).dashed(),
        Color::Leader => ring.stroke(Color::Now, 2.5, 1.0),
        Color::Failed => ring.stroke(Color::Failed, 1.5, 1.0).dashed(),
        _ => ring.stroke(Color::Muted, 2.5, 0.18),
    };
    let (fill, opacity, letter) = match color {
        Color::Leader => (if is_stale { Color::Muted } else { Color::Ink }, 1.0, Color::Surface),
        Color::Failed => (color, 0.1, color),
        _ => (Color::Muted, 0.1, Color::Ink),
    };
    canvas.circle(&key, at, radius).fill(fill, opacity).tag(tag);
    canvas.label(&key, Label::middle(x, at.y).size(15.0).bold(&id.letter().to_string(), letter).tag(tag));
    let top = at.y - radius - 9.0;
    match &status {
        None => {
            canvas.cross(&format!("{key}.cross"), point(x, top - 7.0), 5.0);
        }
        Some(status) if status.role == Role::Leader => {
            let corners = [
                (-9.0, 0.0),
                (-11.0, -13.0),
                (-5.0, -8.0),
                (0.0, -16.0),
                (5.0, -8.0),
                (11.0, -13.0),
                (9.0, 0.0),
                (-9.0, 0.0),
            ];
            let crown = canvas
                .line(&format!("{key}.crown"), &corners.map(|(right, down)| point(x + right, top + down)));
            crown
                .fill(if is_stale { Color::Surface } else { Color::Now }, 1.0)
                .stroke(Color::Now, 1.5, 1.0)
                .tag(tag);
        }
        Some(status) => {
            let left = 1.0 - f64::from(status.election_elapsed) / f64::from(status.election_timeout.max(1));
            let on_ring = |step: u8| {
                let angle = std::f64::consts::TAU * left.max(0.0) * f64::from(step) / 36.0;
                point(x + (radius + 5.0) * libm::sin(angle), at.y - (radius + 5.0) * libm::cos(angle))
            };
            let arc: Vec<Point> = (0..=36).map(on_ring).collect();
            canvas.line(&format!("{key}.timer"), &arc).stroke(Color::Ink, 2.5, 1.0).tag("follower timer");
        }
    }

    let column = Rect::new(x - layout.column / 2.0, 0.0, layout.column, canvas.bounds.height);
    let size = canvas.font();
    let line = |row: f64| {
        Label::middle(x, at.y + radius + 20.0 + row * 15.0)
            .size(size)
            .within(column.inset(-2.0, 0.0))
            .tag(tag)
    };
    let term = status.as_ref().map(|status| format!("term {}", status.term));
    let with_term = term.as_ref().map(|term| format!(", {term}")).unwrap_or_default();
    let role_key = format!("{key}.role");
    if canvas.is_narrow()
        || canvas.label(&role_key, line(0.0).bold(name, color).plain(&with_term, Color::Muted)).is_none()
    {
        let short = if color == Color::Leader { "Leader" } else { name };
        canvas.first_label(&role_key, vec![line(0.0).bold(name, color), line(0.0).plain(short, color)]);
        if canvas.is_narrow() {
            canvas.label(&format!("{key}.term"), line(1.0).plain(&term.unwrap_or_default(), Color::Muted));
        }
    }
    let (verb, command) = if role.is_some() {
        ("Kill", Command::CrashReplica(id))
    } else {
        ("Restart", Command::RestartReplica(id))
    };
    let reach = (radius + 9.0).max(22.0);
    Target {
        rect: Rect::new(x - reach, at.y - reach, 2.0 * reach, 2.0 * reach),
        state: format!("{name}{with_term}, with {} log entries.", last_index(replica)),
        action: Action { label: format!("{verb} {}", id.letter()), command },
    }
}

fn draw_entry(scene: &Scene<'_>, canvas: &mut Canvas, replica: &Replica, index: u64, rect: Rect) {
    let Some(entry) = entry(replica, index) else { return };
    let (key, job) = (format!("entry{}.{index}", replica.id().0), submitted(entry));
    let is_yours = job.is_some_and(|job| scene.is_yours(job));
    let color = if is_yours {
        Color::Yours
    } else {
        [Color::Reserved, Color::Running, Color::Backfilled][entry.term as usize % 3]
    };
    let is_committed = replica.raft().is_some_and(|raft| index <= raft.status().commit);
    let tags = format!(
        "{} {}",
        if is_yours { "yours" } else { "entry" },
        if is_committed { "committed" } else { "uncommitted" }
    );
    let shape = canvas.rect(&key, rect, 3.0).tag(&tags);
    let (fill, opacity, ink) = match (is_committed, is_yours) {
        _ if !replica.is_up() => (Color::Muted, 0.12, Color::Muted),
        (true, true) => (color, 1.0, Color::Surface),
        (true, false) => (color, 0.3, Color::Ink),
        (false, true) => (color, 0.06, color),
        (false, false) => (color, 0.06, Color::Ink),
    };
    shape.fill(fill, opacity);
    if replica.is_up() && !is_committed {
        shape.stroke(color, 1.25, 1.0).dashed();
    }
    let long = match (job, decoded(entry)) {
        (Some(job), _) => scene.names.title(job),
        (_, Some(Entry::Start { job, .. })) => format!("Start {}", scene.names.inline(job)),
        (_, Some(Entry::Finish { job, .. })) => format!("End {}", scene.names.inline(job)),
        (_, Some(Entry::Node { node, state: NodeState::Up, .. })) => {
            format!("{} is up", scene.node_name(node))
        }
        _ if entry.payload == Payload::Nothing => format!("Term {}", entry.term),
        _ => capital(word(entry)),
    };
    let label = |text: String| {
        let label = Label::middle(rect.center().x, rect.center().y).within(rect.inset(-1.0, 0.0)).tag(&tags);
        if is_yours { label.bold(&text, ink) } else { label.plain(&text, ink) }
    };
    canvas.first_label(
        &key,
        [long, if is_yours { "You".to_owned() } else { capital(word(entry)) }].map(label).to_vec(),
    );
}
