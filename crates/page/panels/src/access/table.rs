//! Gathers the cells of a painted table into rows, so that a screen reader can move by row and by column.

use egui::Id;
use egui::accesskit::Node;
use switchyard_model::SharedSort;

use super::Item;

/// Where an item is in its table. Row 0 has the headings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Cell {
    row: usize,
    column: usize,
    /// How many rows the table has, including those out of view. Only headings have it.
    row_count: Option<usize>,
}

impl Cell {
    pub(super) fn of(node: &Node) -> Option<Self> {
        Some(Cell { row: node.row_index()?, column: node.column_index()?, row_count: node.row_count() })
    }
}

/// Replaces the cells among `items` with one table. Items between two rows, such as an open job, go in the row above.
pub(super) fn gather(mut items: Vec<Item>, name: &str) -> Vec<Item> {
    let is_cell = |item: &Item| item.cell.is_some();
    let (Some(first), Some(last)) = (items.iter().position(is_cell), items.iter().rposition(is_cell)) else {
        return items;
    };
    let mut rows: Vec<Vec<Item>> = Vec::new();
    for item in items.drain(first..=last) {
        let number = |item: &Item| item.cell.map(|cell| cell.row);
        match rows.last_mut() {
            Some(row) if !is_cell(&item) || number(&row[0]) == number(&item) => row.push(item),
            _ => rows.push(vec![item]),
        }
    }
    let count = rows[0][0].cell.and_then(|cell| cell.row_count);
    let mut table = around("table", rows.into_iter().map(row).collect());
    // The table must stay the same element when its first heading changes.
    (table.id, table.name) = (Id::new("table").value(), name.to_owned());
    table.attributes.extend(count.map(|count| ("aria-rowcount", count.to_string())));
    items.insert(first, table);
    items
}

fn row(mut items: Vec<Item>) -> Item {
    let number = items[0].cell.map_or(0, |cell| cell.row);
    items.shared_sort_by_key(|item| item.cell.map_or(usize::MAX, |cell| cell.column));
    let others = items.split_off(items.partition_point(|item| item.cell.is_some()));
    let cells = items.into_iter().map(|item| {
        let column = item.cell.map_or(0, |cell| cell.column);
        let role = match (number, column) {
            (0, _) => "columnheader",
            (_, 0) => "rowheader",
            _ => "cell",
        };
        let mut cell = around(role, vec![item]);
        cell.attributes.push(("aria-colindex", (column + 1).to_string()));
        cell
    });
    let mut row = around("row", cells.chain((!others.is_empty()).then(|| around("cell", others))).collect());
    row.attributes.push(("aria-rowindex", (number + 1).to_string()));
    row
}

/// A container whose ID follows its first child, so that it moves with the row.
fn around(role: &'static str, children: Vec<Item>) -> Item {
    let rect = children.iter().fold(children[0].rect, |all, child| all.union(child.rect));
    let id = Id::new((role, children[0].id)).value();
    Item { children, ..Item::new(id, role, "", rect) }
}
