//! The tables of the accounting tools: `--format=JobID,State%20`, and their parsable forms (Slurm's `src/common/print_fields.c`).

use super::context::Context;
use super::options::{Options, begins_with, items};
use super::table::{Column, Values, check_size, printable};
use super::{Printed, refuse};

/// Prints a table. `fields` lists names and widths, as in `JobID%-12, State%10`, where a negative width
/// aligns left. The user may abbreviate names.
pub(super) fn print(
    context: &Context<'_>,
    options: &Options<'_>,
    (fields, default): (&str, &str),
    rows: usize,
    values: Values<'_>,
) -> Printed {
    let tool = options.tool;
    let format = if options.has("-o") { options.values("-o").join(",") } else { default.to_owned() };
    let mut columns = Vec::new();
    for item in items(if format.eq_ignore_ascii_case("all") { fields } else { &format }) {
        let (name, width) = item.trim().split_once('%').unwrap_or((item.trim(), ""));
        let begins = |entry: &&str| begins_with(entry, name);
        let Some((field, usual)) = fields.split(", ").find(begins).and_then(|entry| entry.split_once('%'))
        else {
            return refuse!(
                "{tool}: error: Invalid field requested: \"{name}\"\nRun \"{tool} --help\" to list the supported fields."
            );
        };
        let width: i16 = if width.is_empty() { usual } else { width }
            .parse()
            .map_err(|_| options.invalid("width", item))?;
        columns.push(Column {
            field,
            head: field,
            width: width.unsigned_abs().into(),
            right: width > 0,
            suffix: "",
        });
    }
    table(options, columns, rows, &|row, column| {
        let Some(cell) = values(row, column.field) else {
            context.not_simulated(column.field);
            return String::new();
        };
        shortened(printable(&cell.text), column.width)
    })
}

pub(super) fn right_aligned(field: &str, width: usize) -> Column<'_> {
    Column { field, head: field, width, right: true, suffix: "" }
}

/// A value that doesn't fit its column ends in a plus sign.
pub(super) fn shortened(text: String, width: usize) -> String {
    if width == 0 || text.chars().count() <= width {
        return text;
    }
    text.chars().take(width - 1).chain(['+']).collect()
}

/// Prints the headings and the rows, in the layout that `-n`, `-p` and `-P` ask for.
pub(super) fn table<'a>(
    options: &Options<'a>,
    mut columns: Vec<Column<'a>>,
    rows: usize,
    text: &dyn Fn(usize, &Column<'_>) -> String,
) -> Printed {
    let parsable = options.has("-p") || options.has("-P");
    for column in &mut columns {
        column.suffix = if parsable { options.value("--delimiter").unwrap_or("|") } else { " " };
        column.width = if parsable { 0 } else { column.width };
    }
    if let Some(last) = columns.last_mut().filter(|_| options.has("-P")) {
        last.suffix = "";
    }
    let mut out = String::new();
    let mut line = |text: &dyn Fn(&Column<'_>) -> String| {
        columns.iter().for_each(|column| column.print(&mut out, &text(column)));
        out.push('\n');
        check_size(&out)
    };
    if !options.has("-n") {
        line(&|column| column.head.to_owned())?;
        if !parsable {
            line(&|column| "-".repeat(column.width))?;
        }
    }
    for row in 0..rows {
        line(&|column| text(row, column))?;
    }
    Ok(out)
}
