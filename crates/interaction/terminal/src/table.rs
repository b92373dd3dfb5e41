//! The tables of `squeue`, `sinfo` and `sprio`: their `-o` and `-O` formats and `-S` orders (Slurm's `src/squeue/opts.c`, `print.c`).

use switchyard_model::SharedSort;

use super::context::Context;
use super::options::{Options, items};
use super::{Complaint, Printed, refuse};

const OUTPUT_MB_MAX: usize = 64;

/// One value. It sorts by its rank, then by its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cell {
    pub(super) rank: i64,
    pub(super) text: String,
}

impl Cell {
    pub(super) fn text(text: &str) -> Self {
        Cell { rank: 0, text: text.to_owned() }
    }

    pub(super) fn number(number: i64) -> Self {
        Cell { rank: number, text: number.to_string() }
    }

    /// A text cell that shows `(null)` if it is empty, as in Slurm.
    pub(super) fn or_null(text: &str) -> Self {
        Cell::text(if text.is_empty() { "(null)" } else { text })
    }
}

/// The value of a field in a row; `None` for a field that is not simulated.
pub(super) type Values<'a> = &'a dyn Fn(usize, &str) -> Option<Cell>;

#[derive(Clone, Copy, Default)]
pub(super) struct Column<'a> {
    /// The column's field name. Empty for the text before the first field.
    pub(super) field: &'a str,
    pub(super) head: &'a str,
    /// The column's width. Zero means as wide as the value.
    pub(super) width: usize,
    pub(super) right: bool,
    pub(super) suffix: &'a str,
}

/// The fields of a tool, as `%u UserName USER, ...`: the letter of `-o` (or `-`), the name of `-O`, the heading.
#[derive(Clone, Copy)]
pub(super) struct Fields(pub(super) &'static str);

impl Fields {
    fn find<'a>(self, wanted: &str) -> Option<Column<'a>> {
        self.0.split(", ").find_map(|entry| {
            let (letter, rest) = entry.split_once(' ')?;
            let (field, head) = rest.split_once(' ')?;
            let fits = letter.strip_prefix('%') == Some(wanted) || field.eq_ignore_ascii_case(wanted);
            fits.then_some(Column { field, head, ..Column::default() })
        })
    }

    /// The columns that `-o` or `-O` requests, or else those of `default`, which uses the syntax of `-o`.
    pub(super) fn columns<'a>(
        self,
        options: &Options<'a>,
        default: &'a str,
    ) -> Result<Vec<Column<'a>>, Complaint> {
        let tool = options.tool;
        let kind = if tool == "sinfo" { "node" } else { "job" };
        let find = |name: &str| match self.find(name) {
            Some(column) => Ok(column),
            None => refuse!(
                "{tool}: error: Invalid {kind} format specification: {name}\nRun \"{tool} --help\" to list the supported fields."
            ),
        };
        let size = |text: &'a str| {
            let rest = text.strip_prefix(['.', '-']).unwrap_or(text);
            let (digits, rest) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
            let width = if digits.is_empty() { Ok(0) } else { digits.parse::<u16>() };
            Ok((
                usize::from(width.map_err(|_| options.invalid("width", digits))?),
                text.starts_with('.'),
                rest,
            ))
        };
        let mut columns = Vec::new();
        match (options.value("-o"), options.list("-O")) {
            (Some(_), Some(_)) => {
                return refuse!("{tool}: error: -O (--Format) is incompatible with -o (--format)");
            }
            (_, Some(list)) => {
                for item in list {
                    let (name, rest) = item.split_once(':').unwrap_or((item, "20"));
                    let (width, right, suffix) = size(rest)?;
                    columns.push(Column { width, right, suffix, ..find(name)? });
                }
            }
            (Some("%all"), _) => {
                for letter in self.0.split('%').filter_map(|entry| entry.get(..1)) {
                    columns.push(Column { suffix: "|", ..find(letter)? });
                }
                columns.last_mut().into_iter().for_each(|last| last.suffix = "");
            }
            (format, _) => {
                let mut parts = format.unwrap_or(default).split('%');
                columns.push(Column { suffix: parts.next().unwrap_or_default(), ..Column::default() });
                for part in parts {
                    let (width, right, rest) = size(part)?;
                    let (letter, suffix) = rest.split_at_checked(1).unwrap_or((rest, ""));
                    columns.push(Column { width, right, suffix, ..find(letter)? });
                }
            }
        }
        Ok(columns)
    }

    /// The row indexes, stably sorted by the `-S` keys, such as `P,t,-p`.
    pub(super) fn order(
        self,
        options: &Options<'_>,
        default: &str,
        rows: usize,
        values: Values<'_>,
    ) -> Result<Vec<usize>, Complaint> {
        let mut keys: Vec<(&str, bool, Vec<Cell>)> = Vec::new();
        for key in items(options.value("-S").unwrap_or(default)) {
            let invalid = || options.invalid("sort specification", key);
            let field = match key.trim_start_matches(['+', '-']) {
                "#P" => "PartitionOrder",
                name => self.find(name).ok_or_else(invalid)?.field,
            };
            if keys.iter().all(|(other, ..)| *other != field) {
                let cells: Option<_> = (0..rows).map(|row| values(row, field)).collect();
                keys.push((field, key.starts_with('-'), cells.ok_or_else(invalid)?));
            }
        }
        let mut order: Vec<usize> = (0..rows).collect();
        // The sort is stable, so the key that is applied last decides first.
        for (_, reversed, cells) in keys.iter().rev() {
            order.shared_sort_by(|&one, &other| {
                if *reversed { cells[other].cmp(&cells[one]) } else { cells[one].cmp(&cells[other]) }
            });
        }
        Ok(order)
    }
}

pub(super) fn push_line(out: &mut String, line: &str) {
    out.push_str(line);
    out.push('\n');
}

pub(super) fn check_size(out: &str) -> Result<(), Complaint> {
    if out.len() > OUTPUT_MB_MAX * 1_000_000 {
        return refuse!(
            "The output is larger than {OUTPUT_MB_MAX} MB. Request fewer rows or narrower columns."
        );
    }
    Ok(())
}

/// A line break in a job's name must not make a row of its own.
pub(super) fn printable(text: &str) -> String {
    text.replace(char::is_control, "?")
}

impl Column<'_> {
    /// Appends a text, cut or padded to the width, and the suffix.
    pub(super) fn print(&self, out: &mut String, text: &str) {
        let blanks = self.width.saturating_sub(text.chars().count());
        let (left, right) = if self.right { (blanks, 0) } else { (0, blanks) };
        let kept = if self.width == 0 { usize::MAX } else { self.width };
        (0..left).for_each(|_| out.push(' '));
        out.extend(text.chars().take(kept));
        (0..right).for_each(|_| out.push(' '));
        out.push_str(self.suffix);
    }
}

pub(super) fn print(
    context: &Context<'_>,
    options: &Options<'_>,
    columns: &[Column<'_>],
    rows: &[usize],
    values: Values<'_>,
) -> Printed {
    let mut out = String::new();
    if !options.has("-h") {
        if options.has("-l") && options.tool != "sprio" {
            push_line(&mut out, &context.calendar.in_words(context.now));
        }
        columns.iter().for_each(|column| column.print(&mut out, column.head));
        out.push('\n');
    }
    for &row in rows {
        for column in columns {
            let cell =
                if column.field.is_empty() { Some(Cell::default()) } else { values(row, column.field) };
            let text = cell.as_ref().map_or("N/A", |cell| &cell.text);
            if cell.is_none() {
                context.not_simulated(column.field);
            }
            // squeue doesn't truncate times or node lists.
            let whole = options.tool == "squeue"
                && matches!(
                    column.field,
                    "NodeList" | "SchedNodes" | "ReasonList" | "TimeUsed" | "TimeLimit" | "TimeLeft"
                )
                && !text.starts_with('(');
            Column { width: if whole { column.width.max(text.len()) } else { column.width }, ..*column }
                .print(&mut out, &printable(text));
        }
        out.push('\n');
        check_size(&out)?;
    }
    Ok(out)
}
