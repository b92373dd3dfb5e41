//! One row for each replica, so that entries with the same index are above each other.

use super::Diagram;
use crate::{Canvas, Color, Label, Rect, point};

/// The height of the row of log indexes.
const INDEXES: f64 = 18.0;

/// Where the names and entries go. Callers also use it for annotations and to find what is under the pointer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Grid {
    left: f64,
    first_cell: Rect,
}

impl Grid {
    /// Divides `bounds` evenly, apart from the indexes on top and a column for the names that is `names` wide.
    pub fn new(bounds: Rect, names: f64, rows: usize, columns: usize) -> Grid {
        let width = (bounds.width - names) / columns.max(1) as f64;
        let height = (bounds.height - INDEXES) / rows.max(1) as f64;
        Grid {
            left: bounds.left,
            first_cell: Rect::new(bounds.left + names, bounds.top + INDEXES, width, height),
        }
    }

    /// The place of an entry, including the gap around it.
    pub fn cell(&self, row: usize, column: usize) -> Rect {
        let Rect { left, top, width, height } = self.first_cell;
        Rect::new(left + width * column as f64, top + height * row as f64, width, height)
    }

    /// The place of a replica's letter and role.
    pub fn name(&self, row: usize) -> Rect {
        let cell = self.cell(row, 0);
        Rect::between(self.left, cell.top, cell.left - 2.0, cell.bottom())
    }
}

impl Diagram {
    /// Draws each replica to the left of its log.
    pub fn draw_rows(&self, canvas: &mut Canvas, grid: &Grid) {
        for (column, index) in (self.first_index..).take(self.log_length()).enumerate() {
            let cell = grid.cell(0, column);
            let text = if cell.width > 55.0 { format!("Index {index}") } else { index.to_string() };
            let label = Label::middle(cell.center().x, cell.top - INDEXES / 2.0);
            canvas.label(&format!("index{index}"), label.plain(&text, Color::Muted));
        }
        for (row, replica) in self.replicas.iter().enumerate() {
            let (name, size) = (grid.name(row), canvas.font);
            let (radius, y) = ((name.height / 2.0 - 2.5).min(name.width / 7.0).max(6.0), name.center().y);
            replica.draw_circle(canvas, point(name.left + radius + 2.0, y), radius);
            let role =
                Label::start(name.left + 2.0 * radius + 8.0, y).size(size).within(name.inset(-3.0, -1.0));
            let role = role.plain(replica.role_name, replica.role.color()).tag(replica.role.tag());
            let with_note = role.clone().plain(&format!("  {}", replica.note), Color::Muted);
            let text = canvas.first_label(&replica.key("role"), vec![with_note, role]);
            if let Some(text) = text.filter(|text| text.right() + 1.4 * size <= name.right()) {
                replica.draw_mark(canvas, point(text.right() + 0.7 * size, y), 0.8 * size);
            }
            for (column, entry) in replica.log.iter().enumerate() {
                let (key, cell) =
                    (replica.key(&(self.first_index + column as u64).to_string()), grid.cell(row, column));
                let gap = (cell.height.min(cell.width) * 0.06).clamp(1.5, 5.0);
                match entry {
                    Some(entry) => entry.draw(canvas, &key, cell.inset(gap, gap)),
                    None => _ = canvas.rect(&key, cell.inset(gap, gap), 3.0).stroke(Color::Muted, 1.0, 0.15),
                }
            }
        }
    }
}
