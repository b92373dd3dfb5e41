//! Plain text tables. [`Columns`] lays out every row, and the functions cover the usual cases.

use unicode_width::UnicodeWidthStr as _;

use crate::wrap;

/// A cell without a value.
pub const NOTHING: &str = "-";

/// The widths and alignment of a table's columns, which are two spaces apart.
#[derive(Clone, Debug)]
pub struct Columns {
    /// The column widths, in a terminal's cells. A wider cell is never cut, and pushes the rest of its row to the right.
    pub widths: Vec<usize>,
    /// How many columns, from the first, are aligned on the left. The others are aligned on the right.
    pub left_aligned: usize,
}

impl Columns {
    /// Columns that are just wide enough for `rows`, with only the first aligned on the left.
    pub fn fitting(rows: &[Vec<String>]) -> Columns {
        let count = rows.iter().map(Vec::len).max().unwrap_or(0);
        Columns { widths: (0..count).map(|column| column_width(rows, column)).collect(), left_aligned: 1 }
    }

    /// One row, without trailing spaces. Cells beyond the last column aren't padded.
    pub fn line(&self, cells: &[impl AsRef<str>]) -> String {
        let padded = cells.iter().enumerate().map(|(column, cell)| {
            let cell = cell.as_ref();
            let width = self.widths.get(column).copied().unwrap_or(0);
            // `format!` panics on a width above 65,535, and cells can come from a user's file.
            let padding = " ".repeat(width.saturating_sub(cell.width()));
            if column < self.left_aligned {
                format!("{cell}{padding}  ")
            } else {
                format!("{padding}{cell}  ")
            }
        });
        padded.collect::<String>().trim_end().to_owned()
    }

    /// All rows, without a final line break.
    pub fn table(&self, rows: &[Vec<String>]) -> String {
        rows.iter().map(|row| self.line(row)).collect::<Vec<_>>().join("\n")
    }
}

/// The width of a column's widest cell.
pub fn column_width(rows: &[Vec<String>], column: usize) -> usize {
    rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.width()).max().unwrap_or(0)
}

/// A table of numbers, with the first column aligned on the left and the others on the right.
pub fn aligned(rows: &[Vec<String>]) -> String {
    Columns::fitting(rows).table(rows)
}

/// A table of text, with every column aligned on the left. No cell is padded beyond `widest`.
pub fn left_aligned(headings: &[&str], mut rows: Vec<Vec<String>>, widest: usize) -> String {
    rows.insert(0, headings.iter().map(|&heading| heading.to_owned()).collect());
    let widths = Columns::fitting(&rows).widths.into_iter().map(|width| width.min(widest)).collect();
    Columns { widths, left_aligned: usize::MAX }.table(&rows)
}

/// Names and values in two columns. Long values wrap so that lines fit in `width`.
pub fn name_value_table(rows: &[(&str, String)], width: usize) -> String {
    let names = rows.iter().map(|(name, _)| name.width()).max().unwrap_or(0);
    let columns = Columns { widths: vec![names], left_aligned: 1 };
    let mut lines = Vec::new();
    for (name, value) in rows {
        let mut parts = wrap(value, width.saturating_sub(names + 2)).into_iter();
        lines.push(columns.line(&[*name, &parts.next().unwrap_or_default()]));
        lines.extend(parts.map(|part| columns.line(&["", &part])));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(lines: &[&str]) -> Vec<Vec<String>> {
        lines.iter().map(|line| line.split('|').map(str::to_owned).collect()).collect()
    }

    #[test]
    fn columns_line_up_by_characters_even_in_ragged_rows() {
        assert_eq!(aligned(&rows(&["a|100", "née|\u{2212}1|x", "b|"])), "a    100\nnée   \u{2212}1  x\nb");
    }

    #[test]
    fn a_wide_character_takes_two_cells() {
        assert_eq!(aligned(&rows(&["田中|1", "li|2"])), "田中  1\nli    2");
    }

    #[test]
    fn a_long_cell_is_never_cut() {
        assert_eq!(left_aligned(&["a", "b"], rows(&["longer|12"]), 3), "a    b\nlonger  12");
        assert_eq!(aligned(&rows(&[&"x".repeat(70_000), "a|1"])).len(), 140_004);
    }
}
