//! The replicas as a stack of servers, so that entries with the same index are above each other.

use super::{Content, Diagram, Message, Replica, Role};
use crate::canvas::SMALL_TEXT;
use crate::{Canvas, Color, Dash, Label, Point, Rect, point};

/// The minimum row height at which a server is drawn with its top face.
const ROOMY: f64 = 52.0;

/// Where the names and entries go. Callers also use it for annotations and to find what is under the pointer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    bounds: Rect,
    first_cell: Rect,
}

impl Grid {
    /// Divides `bounds` evenly, apart from the indexes on top and a column for the names that is `names` wide.
    pub fn new(bounds: Rect, names: f64, rows: usize, columns: usize) -> Grid {
        let indexes = (0.07 * bounds.height).clamp(18.0, 32.0);
        let height = (bounds.height - indexes) / rows.max(1) as f64;
        let width = (bounds.width - names - 1.5 * ear(bounds, height)) / columns.max(1) as f64;
        Grid { bounds, first_cell: Rect::new(bounds.left + names, bounds.top + indexes, width, height) }
    }

    /// The width that the names need in rows of this height.
    pub const fn names_width(canvas: &Canvas, row: f64) -> f64 {
        if canvas.is_narrow() { 104.0 } else { (2.3 * row).clamp(128.0, 200.0) }
    }

    /// The place of an entry, including the gap around it.
    pub fn cell(&self, row: usize, column: usize) -> Rect {
        let Rect { left, top, width, height } = self.first_cell;
        Rect::new(left + width * column as f64, top + height * row as f64, width, height)
    }

    /// The front of a replica's server.
    pub fn face(&self, row: usize) -> Rect {
        let cell = self.cell(row, 0);
        let (above, below) = if cell.height >= ROOMY { (0.16, 0.05) } else { (0.04, 0.04) };
        Rect::between(
            self.bounds.left,
            cell.top + above * cell.height,
            self.bounds.right(),
            cell.bottom() - below * cell.height,
        )
    }

    /// An entry without the gap around it.
    pub fn tile(&self, row: usize, column: usize) -> Rect {
        let (cell, face) = (self.cell(row, column), self.face(row));
        Rect::new(cell.left, face.top, cell.width, face.height)
            .inset((0.065 * cell.width).min(3.5), (0.22 * face.height - 4.0).max(2.0))
    }

    /// The place of a replica's letter and role.
    pub fn name(&self, row: usize) -> Rect {
        let face = self.face(row);
        Rect::between(
            face.left + ear(self.bounds, self.first_cell.height),
            face.top,
            self.first_cell.left - 2.0,
            face.bottom(),
        )
    }

    fn draw_server(&self, canvas: &mut Canvas, row: usize, is_down: bool) {
        let (face, top, ear) =
            (self.face(row), self.cell(row, 0).top, ear(self.bounds, self.first_cell.height));
        let metal = if is_down { 0.14 } else { 0.42 };
        if self.first_cell.height >= ROOMY {
            let (left, right, depth) = (face.left + ear, face.right() - ear, face.top - top);
            let lid = [
                point(left, face.top),
                point(left + depth / 2.0, top),
                point(right - depth / 2.0, top),
                point(right, face.top),
            ];
            canvas.line("lid", &lid).fill(Color::Muted, metal);
            for from in [left + 18.0, right - 98.0] {
                canvas.hatch("vents", Rect::new(from, top + 0.3 * depth, 80.0, 0.4 * depth), 10.0).stroke(
                    Color::Surface,
                    3.0,
                    0.8,
                );
            }
        }
        canvas.rect("frame", face, 3.0).fill(Color::Muted, 0.55 * metal);
        canvas.rect("face", face.inset(ear.max(1.0), 1.0 + ear / 6.0), 2.0).fill(Color::Surface, 1.0);
        for x in [face.left + ear / 2.0, face.right() - ear / 2.0].into_iter().filter(|_| ear > 0.0) {
            for y in [face.top + ear, face.bottom() - ear] {
                canvas.circle("screw", point(x, y), 2.0).fill(Color::Surface, 1.0);
            }
        }
    }
}

/// The width of the bracket on each side of a server.
fn ear(bounds: Rect, row: f64) -> f64 {
    if row >= ROOMY && bounds.width >= 420.0 { 12.0 } else { 0.0 }
}

impl Diagram {
    /// Draws each replica to the left of its log. Messages and quorums go to the right of the grid.
    pub fn draw_rows(&self, canvas: &mut Canvas, grid: &Grid) {
        let (height, y) =
            (grid.first_cell.top - grid.bounds.top, grid.bounds.top.midpoint(grid.first_cell.top));
        let size = libm::round(0.58 * height.min(0.8 * grid.first_cell.width)).max(SMALL_TEXT);
        for (column, index) in (self.first_index..).take(self.log_length()).enumerate() {
            let label = Label::middle(grid.cell(0, column).center().x, y).size(size);
            canvas.label(&format!("index{index}"), label.bold(&index.to_string(), Color::Ink));
        }
        if self.log_length() > 0 {
            canvas.label(
                "indexes",
                Label::end(grid.first_cell.left - 6.0, y)
                    .size(size.min(15.0))
                    .plain("Log index", Color::Muted),
            );
        }
        for (row, replica) in self.replicas.iter().enumerate() {
            grid.draw_server(canvas, row, replica.role == Role::Down);
            draw_name(canvas, replica, grid.name(row));
            for (column, entry) in replica.log.iter().enumerate() {
                let (key, tile) =
                    (replica.key(&(self.first_index + column as u64).to_string()), grid.tile(row, column));
                match entry {
                    Some(entry) => entry.draw(canvas, &key, tile),
                    None => _ = canvas.rect(&key, tile, 3.0).fill(Color::Muted, 0.08),
                }
            }
            draw_remark(canvas, replica, grid, row);
        }
        self.draw_sides(canvas, grid);
        self.messages.iter().for_each(|message| draw_message(canvas, grid, message, self.replicas.len()));
    }

    fn draw_sides(&self, canvas: &mut Canvas, grid: &Grid) {
        for (index, group) in self.groups.iter().enumerate() {
            let (first, left) = (group.replicas.start, grid.bounds.right() + 12.0);
            let top = grid.cell(first, 0).top;
            if index > 0 {
                let y = top.midpoint(grid.face(first - 1).bottom());
                let wall = [point(grid.bounds.left - 8.0, y), point(left, y)];
                canvas.line("wall", &wall).stroke(Color::Failed, 3.5, 1.0).dash(Dash::Dashed);
            }
            let color = if group.has_quorum { Color::Ink } else { Color::Failed };
            let beside = Label::start(left + 6.0, top + 6.0).size(canvas.font).shrinking();
            let on_lid = Label::end(grid.bounds.right() - 8.0, top + 3.0);
            canvas.first_label(
                "side",
                [beside, on_lid].map(|label| label.halo().bold(&group.text, color)).into(),
            );
        }
    }
}

fn draw_name(canvas: &mut Canvas, replica: &Replica, room: Rect) {
    let (radius, y) = ((0.37 * room.height).min(room.width / 7.0).max(8.0), room.center().y);
    let center = point(room.left + 1.35 * radius, y);
    replica.draw_badge(canvas, center, radius);
    if radius >= 12.0 && replica.role != Role::Down {
        let height = radius * if replica.role == Role::Leader { 1.15 } else { 0.8 };
        replica.draw_mark(canvas, point(center.x, y - 1.2 * radius - height / 2.0), height);
    }
    let size = libm::round(0.8 * radius).max(SMALL_TEXT);
    let line =
        |y| Label::start(center.x + 1.45 * radius, y).size(size).shrinking().within(room.inset(-3.0, -2.0));
    let role = |y| line(y).bold(replica.role_name, replica.role.color());
    if room.height >= 2.0 * size + 4.0 && !replica.note.is_empty() {
        canvas.label(&replica.key("role"), role(y - 0.6 * size));
        canvas.label(&replica.key("note"), line(y + 0.6 * size).plain(&replica.note, Color::Muted));
    } else {
        canvas.first_label(
            &replica.key("role"),
            vec![role(y).plain(&format!("  {}", replica.note), Color::Muted), role(y)],
        );
    }
}

/// A remark takes the place of the log if there is none, and is otherwise a tag on the server's upper edge.
fn draw_remark(canvas: &mut Canvas, replica: &Replica, grid: &Grid, row: usize) {
    let Some((text, color)) = &replica.remark else { return };
    let (face, top, left) = (grid.face(row), grid.cell(row, 0).top, grid.first_cell.left + 8.0);
    let label = if replica.log.is_empty() {
        Label::start(left, face.center().y).size((0.36 * face.height).clamp(SMALL_TEXT, 22.0))
    } else {
        Label::start(left, face.top.midpoint(top).max(top + 4.5))
            .size((0.23 * face.height).clamp(SMALL_TEXT, 16.0))
    };
    if let Some(bounds) = canvas.label(&replica.key("remark"), label.shrinking().nudged().bold(text, *color))
        && !replica.log.is_empty()
    {
        canvas.rect("tag", bounds.inset(-6.0, -0.5), 4.0).fill(Color::Surface, 1.0).stroke(*color, 1.0, 1.0);
    }
}

/// Draws an arrow that goes right from `from` as far as `turn`, and comes back to `to`.
pub fn draw_route(canvas: &mut Canvas, (from, to): (Point, Point), turn: f64, color: Color, width: f64) {
    let radius = ((to.y - from.y).abs() / 2.0).min(turn - from.x - 10.0).clamp(0.0, 22.0);
    let down = (to.y - from.y).signum();
    let bend: Vec<Point> = point(turn - radius, radius).arc(radius, 0.25).into_iter().step_by(6).collect();
    let mut path = vec![from];
    path.extend(bend.iter().map(|at| point(at.x, from.y + down * at.y)));
    path.extend(bend.iter().rev().map(|at| point(at.x, to.y - down * at.y)));
    path.push(point(to.x + 8.0, to.y));
    canvas.line("route", &path).stroke(color, width, 1.0);
    canvas.circle("sender", from, width + 1.0).fill(color, 1.0);
    let head = 2.5 + 1.3 * width;
    canvas
        .line("arrow", &[to, point(to.x + 2.0 * head, to.y - head), point(to.x + 2.0 * head, to.y + head)])
        .fill(color, 1.0);
}

fn draw_message(canvas: &mut Canvas, grid: &Grid, message: &Message, rows: usize) {
    let x = grid.bounds.right() + 4.0;
    let (from, to) = (grid.face(message.from).center().y - 4.0, grid.face(message.to).center().y + 4.0);
    let room = (canvas.bounds.right() - x).clamp(20.0, 200.0);
    let reach = 14.0 + (room - 14.0) * message.from.abs_diff(message.to) as f64 / rows as f64;
    let color = match message.content {
        Content::Entries => Color::Running,
        Content::Vote => Color::Now,
        Content::Other => Color::Muted,
    };
    draw_route(canvas, (point(x, from), point(x, to)), x + reach, color, 1.5);
    let drop = (to - from).abs();
    let covered = message.progress * (2.0 * reach + drop);
    let at = point(
        x + covered.min(reach).min(2.0 * reach + drop - covered),
        from + (to - from).signum() * (covered - reach).clamp(0.0, drop),
    );
    canvas.circle("message", at, 6.0).fill(color, 1.0).stroke(Color::Surface, 1.5, 1.0);
}
