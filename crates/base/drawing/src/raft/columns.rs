//! The replicas side by side, each above its log, with their messages and any partition between them.

use super::{Content, Diagram, Message, Replica, Role};
use crate::shape::Geometry;
use crate::{Canvas, Color, Dash, Label, Point, Rect, point};

/// The share of the height that the logs get.
const LOG_SHARE: f64 = 0.45;
/// The height of an entry with one line of text.
const ENTRY_HEIGHT: f64 = 18.0;
/// The room for each digit of a log index.
const DIGIT_WIDTH: f64 = 10.0;

struct Layout {
    /// The middle of each column.
    xs: Vec<f64>,
    /// The x coordinate of each partition.
    walls: Vec<f64>,
    column: f64,
    radius: f64,
    /// The y coordinate of the circles.
    y: f64,
    log: Rect,
}

impl Diagram {
    /// How many entries of each log [`Diagram::draw_columns`] has room for.
    pub fn entries_per_column(canvas: &Canvas) -> u64 {
        ((canvas.bounds.height * LOG_SHARE / ENTRY_HEIGHT) as u64).max(1)
    }

    /// Fills the canvas with a column for each replica. Returns the area that a click on each one should cover.
    pub fn draw_columns(&self, canvas: &mut Canvas) -> Vec<Rect> {
        let layout = Layout::new(canvas, self);
        for (index, x) in layout.walls.iter().enumerate() {
            let (key, wall) =
                (format!("wall{index}"), Rect::new(x - 4.5, canvas.bounds.top, 9.0, canvas.bounds.height));
            canvas.hatch(&format!("{key}.hatch"), wall, 9.0).stroke(Color::Failed, 2.0, 0.5).tag("partition");
            canvas
                .line(&key, &[point(*x, wall.top), point(*x, wall.bottom())])
                .stroke(Color::Failed, 2.0, 1.0)
                .tag("partition");
        }
        for (index, message) in self.messages.iter().enumerate() {
            layout.draw_message(canvas, &format!("message{index}"), message);
        }
        for (replica, x) in self.replicas.iter().zip(&layout.xs) {
            layout.draw_replica(canvas, replica, *x);
        }
        self.draw_groups(canvas, &layout);
        self.draw_logs(canvas, &layout);
        let reach = (layout.radius + 4.0).max(22.0);
        layout.xs.iter().map(|x| Rect::new(x - reach, layout.y - reach, 2.0 * reach, 2.0 * reach)).collect()
    }

    fn draw_groups(&self, canvas: &mut Canvas, layout: &Layout) {
        for (index, group) in self.groups.iter().enumerate() {
            let xs = layout.xs.get(group.replicas.clone()).unwrap_or_default();
            let Some((first, last)) = xs.first().zip(xs.last()) else { continue };
            let room = Rect::new(*first, canvas.bounds.top, last - first, canvas.font + 3.0)
                .inset(-layout.column / 2.0 - 3.0, 0.0);
            let (short, color) =
                if group.has_quorum { ("Quorum", Color::Ink) } else { ("No quorum", Color::Failed) };
            let label =
                Label::middle(room.center().x, room.center().y).size(canvas.font).nudged().within(room);
            canvas.first_label(
                &format!("side{index}"),
                vec![label.clone().bold(&group.text, color), label.bold(short, color)],
            );
        }
    }

    /// Draws each replica's log from the bottom up.
    fn draw_logs(&self, canvas: &mut Canvas, layout: &Layout) {
        let (log, length) = (layout.log, self.log_length());
        let (width, height) =
            ((layout.column - 5.0).min(96f64.max(0.75 * layout.column)), log.height / length as f64);
        for (row, index) in (self.first_index..).take(length).enumerate() {
            let (top, mut is_used) = (log.bottom() - height * (row + 1) as f64, false);
            for (replica, x) in self.replicas.iter().zip(&layout.xs) {
                let Some(Some(entry)) = replica.log.get(row) else { continue };
                let rect =
                    Rect::new(x - width / 2.0, top, width, height).inset(0.0, (height / 14.0).min(3.0));
                entry.draw(canvas, &replica.key(&index.to_string()), rect);
                is_used = true;
            }
            if is_used && !canvas.is_narrow() {
                let label = Label::end(log.left, top + height / 2.0).nudged();
                canvas.label(&format!("index{index}"), label.plain(&index.to_string(), Color::Muted));
            }
        }
    }
}

impl Layout {
    fn new(canvas: &Canvas, diagram: &Diagram) -> Layout {
        let (bounds, is_narrow) = (canvas.bounds, canvas.is_narrow());
        let digits = (diagram.first_index + diagram.log_length() as u64).to_string().len().max(2);
        let indexes = if is_narrow { 0.0 } else { DIGIT_WIDTH * digits as f64 };
        let (count, aisle) = (diagram.replicas.len().max(1) as f64, if is_narrow { 10.0 } else { 40.0 });
        let free = bounds.width - indexes - aisle * diagram.groups.len().saturating_sub(1) as f64;
        let column = (free / count).min(13.0 * canvas.font);
        let left = bounds.left + indexes + (free - column * count) / 2.0;
        let (mut xs, mut walls, mut x) = (Vec::new(), Vec::new(), left);
        for index in 0..diagram.replicas.len() {
            if index > 0 && diagram.groups.iter().any(|group| group.replicas.start == index) {
                walls.push(x + aisle / 2.0);
                x += aisle;
            }
            xs.push(x + column / 2.0);
            x += column;
        }
        let above_log = bounds.height * (1.0 - LOG_SHARE);
        // The role has one line, and the note another on a phone.
        let lines = 1 + u8::from(is_narrow && above_log >= 100.0);
        let above_text = above_log - f64::from(lines) * (canvas.font + 3.0) - 12.0;
        let radius = (0.34 * column).min(0.23 * above_text).clamp(9.0, 54.0);
        let log = Rect::between(left, bounds.top + above_log, x, bounds.bottom());
        Layout { xs, walls, column, radius, y: bounds.top + above_text - radius, log }
    }

    fn draw_replica(&self, canvas: &mut Canvas, replica: &Replica, x: f64) {
        replica.draw_circle(canvas, point(x, self.y), self.radius);
        replica.draw_mark(canvas, point(x, self.y - 1.45 * self.radius), 0.56 * self.radius);

        let (size, color, name) = (canvas.font, replica.role.color(), replica.role_name);
        let room = Rect::between(x, self.y, x, self.log.top).inset(-self.column / 2.0 - 2.0, 0.0);
        let y = |row: f64| self.y + self.radius + 7.0 + (row + 0.5) * (size + 3.0);
        let line =
            |row: f64| Label::middle(x, y(row)).size(size).shrinking().within(room).tag(replica.role.tag());
        let (key, role) = (replica.key("role"), line(0.0).bold(name, color));
        let with_note = role.clone().plain(&format!(", {}", replica.note), Color::Muted);
        if canvas.is_narrow() || replica.note.is_empty() || canvas.label(&key, with_note).is_none() {
            let short = if replica.role == Role::StaleLeader { "Leader" } else { name };
            canvas.first_label(&key, vec![role, line(0.0).plain(short, color)]);
            canvas.label(&replica.key("note"), line(1.0).plain(&replica.note, Color::Muted));
        }
    }

    fn draw_message(&self, canvas: &mut Canvas, key: &str, message: &Message) {
        let Some((&from, &to)) = self.xs.get(message.from).zip(self.xs.get(message.to)) else { return };
        let y = self.y - self.radius;
        let headroom = (y - canvas.bounds.top - canvas.font - 6.0).max(4.0);
        let lift = 2.0 * headroom * (0.35 + 0.65 * (to - from).abs() / canvas.bounds.width);
        let arc = [point(from, y), point(from.midpoint(to), y - lift), point(to, y)];
        // The arc is symmetric, so its x coordinate grows evenly.
        let walls = self
            .walls
            .iter()
            .map(|wall| (wall - from) / (to - from))
            .filter(|part| (0.0..1.0).contains(part));
        let stop = walls.reduce(f64::min).filter(|stop| message.is_lost && message.progress >= *stop);
        let trail = beginning(arc, stop.unwrap_or(message.progress));
        if !message.is_lost {
            canvas
                .add(&format!("{key}.route"), Geometry::Curve(arc))
                .stroke(Color::Muted, 1.25, 0.45)
                .dash(Dash::Dotted);
        }
        canvas.add(&format!("{key}.trail"), Geometry::Curve(trail)).stroke(Color::Muted, 1.25, 0.45);
        let (at, radius) = (trail[2], (self.radius / 7.0).max(4.5));
        match message.content {
            _ if stop.is_some() => {
                canvas.circle(&format!("{key}.back"), at, 7.0).fill(Color::Surface, 1.0);
                canvas.cross(&format!("{key}.lost"), at, 3.5)
            }
            Content::Entries => {
                let rect = Rect::new(at.x, at.y, 0.0, 0.0).inset(-1.5 * radius, -radius);
                canvas.rect(&format!("{key}.entry"), rect, 2.5).fill(Color::Running, 1.0).stroke(
                    Color::Surface,
                    1.0,
                    1.0,
                )
            }
            Content::Vote => canvas.circle(&format!("{key}.vote"), at, radius).fill(Color::Now, 1.0),
            Content::Other => {
                canvas.circle(key, at, radius - 1.0).fill(Color::Surface, 1.0).stroke(Color::Muted, 1.5, 1.0)
            }
        };
    }
}

/// The first `part` of a quadratic Bézier curve.
fn beginning([start, control, end]: [Point; 3], part: f64) -> [Point; 3] {
    let between =
        |one: Point, other: Point| point(one.x + (other.x - one.x) * part, one.y + (other.y - one.y) * part);
    [start, between(start, control), between(between(start, control), between(control, end))]
}
