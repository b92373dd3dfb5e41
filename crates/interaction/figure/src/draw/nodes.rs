//! Every GPU as a tile on its node, beside the queue. A job's tiles fly from its card in the queue to its GPUs.

use switchyard_actions::words::counted;
use switchyard_drawing::{Canvas, Color, Dash, Label, Rect, point};
use switchyard_model::{JobId, Node, Shape};
use switchyard_sim::{Command, JobRecord, JobState};

use super::nodes_sentence::{Loss, idle_gpus, sentence};
use super::{Scene, tags};
use crate::description::{MOST_GPUS, MOST_NODES};
use crate::frame::{Action, Frame, Target};
use crate::outlook::queue;

/// The height of the words "Queue" and "Nodes".
const TITLE: f64 = 22.0;
/// The gap between the queue and the nodes, where a blocked job's dotted line goes.
const AISLE: f64 = 46.0;
/// Neighboring jobs get different shades.
const SHADES: [f64; 3] = [1.0, 0.62, 0.38];

/// The size and position of the cards. Nodes and queued jobs have the same size.
#[derive(Clone, Copy, Debug, Default)]
struct Grid {
    columns: usize,
    rows: usize,
    first_node: Rect,
    first_job: Rect,
    gap: f64,
    /// The height of a card's name, or 0 if there is no room for it.
    header: f64,
    tile_columns: u32,
    pitch: f64,
    is_stacked: bool,
}

impl Grid {
    /// The grid with the largest tiles, preferring one whose cards have room for their names.
    fn fit(canvas: &Canvas, nodes: usize, gpus: u32) -> Grid {
        let score =
            |grid: &Grid| grid.pitch + if grid.header > 0.0 && grid.pitch >= 8.0 { 100.0 } else { 0.0 };
        let grids = (1..=nodes)
            .flat_map(|columns| [true, false].map(|named| Grid::new(canvas, nodes, gpus, columns, named)));
        grids.max_by(|one, other| score(one).total_cmp(&score(other))).unwrap_or_default()
    }

    fn new(canvas: &Canvas, nodes: usize, gpus: u32, columns: usize, is_named: bool) -> Grid {
        let (bounds, is_stacked, rows) = (canvas.bounds, canvas.is_narrow(), nodes.div_ceil(columns));
        let gap = if is_stacked || nodes > 16 { 6.0 } else { 12.0 };
        let (across, down, room) = match is_stacked {
            true => (columns.max(2), rows + 1, bounds.inset(0.0, (TITLE + 10.0) / 2.0)),
            false => (columns + 1, rows, bounds.inset(AISLE / 2.0, TITLE / 2.0 + 4.0)),
        };
        let width = (room.width + gap) / across as f64 - gap;
        let height = (room.height + gap) / down as f64 - gap;
        let header: f64 = if !is_named || width < 30.0 {
            0.0
        } else if height < 64.0 {
            17.0
        } else {
            26.0
        };
        let padding = (width / 16.0).clamp(1.5, 7.0);
        let tile_columns = if gpus <= 4 { gpus.max(1) } else { gpus.div_ceil(2) };
        let tile_rows = f64::from(gpus.div_ceil(tile_columns).max(1));
        let top = header.max(padding);
        let pitch =
            ((width - 2.0 * padding) / f64::from(tile_columns)).min((height - top - padding) / tile_rows);
        let pitch = pitch.clamp(0.5, 32.0);
        let width = width.min((pitch * f64::from(tile_columns) + 2.0 * padding).max(124.0));
        let height = top + pitch * tile_rows + padding;
        let spare = (room.height + gap - down as f64 * (height + gap)).max(0.0) / 2.0;
        let (first_node, first_job) = match is_stacked {
            true => ((0.0, spare), (0.0, spare + rows as f64 * (height + gap) + TITLE + 8.0)),
            false => ((width + gap + AISLE, spare / 2.0 + TITLE), (0.0, spare / 2.0 + TITLE)),
        };
        let [first_node, first_job] = [first_node, first_job].map(|(x, y)| Rect::new(x, y, width, height));
        Grid { columns, rows, first_node, first_job, gap, header, tile_columns, pitch, is_stacked }
    }

    fn shifted(&self, card: Rect, column: usize, row: usize) -> Rect {
        let left = card.left + column as f64 * (card.width + self.gap);
        Rect { left, top: card.top + row as f64 * (card.height + self.gap), ..card }
    }

    fn node(&self, index: usize) -> Rect {
        self.shifted(self.first_node, index % self.columns, index / self.columns)
    }

    const fn queue_length(&self) -> usize {
        if !self.is_stacked {
            self.rows
        } else if self.columns < 2 {
            2
        } else {
            self.columns
        }
    }

    fn job(&self, place: usize) -> Rect {
        if self.is_stacked {
            self.shifted(self.first_job, place, 0)
        } else {
            self.shifted(self.first_job, 0, place)
        }
    }

    fn tile(&self, card: Rect, slot: u32) -> Rect {
        let left = card.center().x
            + self.pitch * (f64::from(slot % self.tile_columns) - f64::from(self.tile_columns) / 2.0);
        let top = card.top + self.header.max((card.width / 16.0).clamp(1.5, 7.0));
        let cell =
            Rect::new(left, top + self.pitch * f64::from(slot / self.tile_columns), self.pitch, self.pitch);
        cell.inset(self.pitch / 14.0, self.pitch / 14.0)
    }

    /// Puts a card's name on the left, and a note on the right if that fits too.
    fn caption(
        &self,
        canvas: &mut Canvas,
        key: &str,
        card: Rect,
        [name, note]: [&dyn Fn(Label) -> Label; 2],
    ) {
        if self.header > 0.0 {
            let (y, inset) = (card.top + self.header / 2.0 + 1.0, (card.width / 14.0).min(9.0));
            let size = if self.header < 20.0 { 12.0 } else { canvas.font };
            canvas.label(key, name(Label::start(card.left + inset, y).size(size).within(card)));
            canvas.label(
                &format!("{key}.note"),
                note(Label::end(card.right() - inset, y).size(size).within(card)),
            );
        }
    }
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let all = scene.world.fleet().nodes();
    let nodes = &all[..all.len().min(MOST_NODES as usize)];
    let gpus = nodes.iter().map(|node| node.capacity.gpus).max().unwrap_or(1).min(MOST_GPUS);
    let grid = Grid::fit(canvas, nodes.len(), gpus);
    let (pending, loss) = (queue(scene.world), Loss::latest(scene));
    let shown = &pending[..pending.len().min(grid.queue_length())];

    let title = |card: Rect, text: &str| Label::start(card.left, card.top - 13.0).plain(text, Color::Muted);
    let more = if shown.len() < pending.len() {
        format!(" ({} of {})", shown.len(), pending.len())
    } else {
        String::new()
    };
    canvas.label("queue", title(grid.first_job, &format!("Queue{more}")));
    let cut =
        if nodes.len() < all.len() { format!(" ({} of {})", nodes.len(), all.len()) } else { String::new() };
    canvas.label("nodes", title(grid.first_node, &format!("Nodes{cut}")));

    let targets = nodes.iter().map(|node| draw_node(scene, canvas, &grid, node)).collect();
    for (place, job) in shown.iter().enumerate() {
        let was_requeued = loss.as_ref().is_some_and(|loss| loss.job == Some(*job));
        draw_card(scene, canvas, &grid, *job, place, was_requeued);
    }
    if shown.is_empty() {
        let card = grid.first_job;
        canvas.rect("empty", card, 8.0).stroke(Color::Muted, 1.0, 0.4).dash(Dash::Dashed);
        canvas.label(
            "empty",
            Label::middle(card.center().x, card.center().y).plain("Empty", Color::Muted).within(card),
        );
    }
    // In order of job, because moving an element in the document would cut its animation short.
    for record in scene.world.cluster_state().jobs().values() {
        draw_tiles(scene, canvas, &grid, record, shown, gpus);
    }
    for node in nodes.iter().filter(|node| scene.is_down(node.id)) {
        let card = grid.node(node.id.index());
        let arm = (card.height - grid.header).min(card.width) / 4.5;
        canvas.cross(
            &format!("cross{}", node.id.0),
            point(card.center().x, card.center().y + grid.header / 2.5),
            arm,
        );
    }
    if let Some(at) = loss.as_ref().and_then(|loss| loss.requeued_at.filter(|_| loss.is_pending)) {
        let y = if grid.is_stacked { grid.first_job.top } else { grid.first_node.top } - 13.0;
        let right = grid.node(grid.columns - 1).right();
        canvas.label(
            "requeued",
            Label::end(right, y).bold(&format!("Requeued at {}", scene.clock(at)), Color::Failed),
        );
    }

    let restart = |loss: &Loss| {
        Action::command(format!("Restart {}", scene.node_name(loss.node)), Command::RestartNode(loss.node))
    };
    Frame {
        sentence: sentence(scene, loss.as_ref(), &pending),
        alt: format!("The GPUs of {} and the queue. {}", counted(all.len() as u64, "node"), scene.counts()),
        targets,
        button: loss.as_ref().map(restart),
        killable: "node",
        ..Frame::default()
    }
}

fn draw_node(scene: &Scene<'_>, canvas: &mut Canvas, grid: &Grid, node: &Node) -> Target {
    let (card, key, is_down) =
        (grid.node(node.id.index()), format!("node{}", node.id.0), scene.is_down(node.id));
    let shape = canvas.rect(&key, card, (card.width / 12.0).min(8.0));
    let problem = scene.node_problem(node.id);
    if problem.is_some() {
        shape.fill(Color::Failed, 0.1).stroke(Color::Failed, 1.5, 1.0).tag("failed");
    } else {
        shape.fill(Color::Muted, 0.09);
    }
    let mut used = switchyard_model::GpuSet(0);
    for record in
        scene.world.cluster_state().jobs().values().filter(|record| record.state == JobState::Running)
    {
        used = record.placement.share_of(node.id).map_or(used, |share| used.union(share.gpus));
    }
    for slot in (0..node.capacity.gpus.min(MOST_GPUS)).filter(|slot| is_down || !used.contains(*slot)) {
        let tile = canvas.tile(&format!("{key}.{slot}"), grid.tile(card, slot), grid.pitch / 6.0);
        if problem.is_some() {
            tile.fill(Color::Failed, 0.14).tag("failed");
        } else {
            tile.fill(Color::Surface, 1.0)
                .stroke(Color::Muted, (grid.pitch / 18.0).max(0.75), 0.7)
                .tag("idle");
        }
    }
    let idle = idle_gpus(scene, node);
    let (note, name_color, note_color) = match (problem, idle) {
        (Some(problem), _) => (problem.to_owned(), Color::Failed, Color::Failed),
        (_, 0) => (String::new(), Color::Muted, Color::Ink),
        _ => (format!("{idle} idle"), Color::Muted, Color::Ink),
    };
    grid.caption(
        canvas,
        &key,
        card,
        [&|label| label.plain(&node.name, name_color), &|label| label.bold(&note, note_color)],
    );
    let (verb, command) = match is_down {
        true => ("Restart", Command::RestartNode(node.id)),
        false => ("Kill", Command::CrashNode(node.id)),
    };
    let state = match problem {
        Some(problem) => format!("It is {problem}."),
        None => format!("It has {}.", counted(idle.into(), "idle GPU")),
    };
    Target { rect: card, state, action: Action::command(format!("{verb} {}", node.name), command) }
}

fn draw_card(
    scene: &Scene<'_>,
    canvas: &mut Canvas,
    grid: &Grid,
    job: JobId,
    place: usize,
    was_requeued: bool,
) {
    let Some(record) = scene.job(job) else { return };
    let (card, key) = (grid.job(place), format!("card{}", job.0));
    let color = match scene.is_yours(job) {
        true => Color::Yours,
        false if was_requeued => Color::Failed,
        false => Color::Muted,
    };
    let shape = canvas.rect(&key, card, (card.width / 12.0).min(8.0)).tag(&tags(color, job));
    if color == Color::Yours {
        shape.fill(color, 0.08).stroke(color, 1.5, 1.0);
    } else {
        shape.stroke(color, 1.0, 0.8).dash(Dash::Dashed);
    }
    let size = match record.spec.shape {
        Shape::Nodes { nodes, .. } if nodes > 1 => counted(nodes.into(), "node"),
        shape => counted(shape.total().gpus.into(), "GPU"),
    };
    let name = scene.names.job_title(job);
    grid.caption(canvas, &key, card, [&|label| label.bold(&name, color), &|label| label.plain(&size, color)]);
    if place == 0 && !grid.is_stacked {
        let (y, stop) = (card.center().y, card.right() + AISLE * 0.75);
        canvas
            .line("blocked", &[point(card.right() + 9.0, y), point(stop - 7.0, y)])
            .stroke(color, 2.0, 1.0)
            .dash(Dash::Dotted);
        canvas.line("barrier", &[point(stop, y - 10.0), point(stop, y + 10.0)]).stroke(color, 3.0, 1.0);
    }
}

fn draw_tiles(
    scene: &Scene<'_>,
    canvas: &mut Canvas,
    grid: &Grid,
    record: &JobRecord,
    queued: &[JobId],
    most: u32,
) {
    let job = record.spec.id;
    let (color, shade) =
        if scene.is_yours(job) { (Color::Yours, 1.0) } else { (Color::Running, SHADES[job.0 as usize % 3]) };
    let mut add = |index: usize, tile| {
        canvas
            .tile(&format!("job{}.{index}", job.0), tile, grid.pitch / 6.0)
            .fill(color, shade)
            .tag(&tags(color, job));
    };
    if let Some(place) = queued.iter().position(|other| *other == job) {
        for slot in 0..record.spec.shape.total().gpus.min(most) {
            add(slot as usize, grid.tile(grid.job(place), slot));
        }
    } else if record.state == JobState::Running {
        let slots =
            record.placement.0.iter().flat_map(|share| share.gpus.slots().map(|slot| (share.node, slot)));
        for (index, (node, slot)) in slots.enumerate() {
            if node.0 < MOST_NODES && slot < MOST_GPUS && !scene.is_down(node) {
                add(index, grid.tile(grid.node(node.index()), slot));
            }
        }
    }
}
