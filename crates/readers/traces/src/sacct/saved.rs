//! Dumps that aren't as `sacct --parsable2` prints them: saved by another program, or in columns of fixed width.

use switchyard_text::sheet::heading::{self, Unit};
use switchyard_text::sheet::{Cells, Dialect, Layout, Role, Sheet, Split, date, duration, number, unwrapped};
use switchyard_text::{ReadError, Source};
use switchyard_workload::Report;

use super::columns::{Column, Columns, is_header, known_order};
use super::{Dump, values};
use crate::ReadOptions;
use crate::assemble::skip_if_damaged;

const CUT_OFF: &str = "was truncated by sacct; export the file with sacct --parsable2, or widen the column, \
     as in --format=JobID%30,AllocTRES%100";

/// Where the rows are, if there is a header or the order of the columns is known.
pub(crate) fn layout(head: &str, options: &ReadOptions) -> Option<Layout> {
    let separator = match options.delimiter.as_deref().map(str::as_bytes) {
        None | Some([]) => None,
        Some(&[byte]) => Some(byte),
        Some(_) => return None,
    };
    let (at, first) = head.lines().enumerate().find(|(_, line)| !line.trim().is_empty())?;
    let splits = separator.map_or_else(|| Split::candidates(first).collect(), |byte| vec![Split::At(byte)]);
    let without_header = splits.into_iter().find_map(|split| {
        let cells = split.cells(first);
        let cells: Vec<&str> = cells.iter().collect();
        let names = match &options.columns {
            Some(named) if named.len() == cells.len() && cells.iter().any(|cell| values::is_job_id(cell)) => {
                named.clone()
            }
            Some(_) => return None,
            None => known_order(&cells)?.split(' ').map(str::to_owned).collect(),
        };
        Some(Layout::new(head, at, 0, split, names))
    });
    let mut layout = without_header.or_else(|| Layout::find(head, separator, &is_header))?;
    if let Some(named) = &options.columns {
        layout.names.clone_from(named);
    }
    Some(layout)
}

/// Whether the dump is as sacct prints it. Then nothing is quoted, and texts may have separators in them.
pub(super) fn is_untouched(head: &str, layout: &Layout, columns: &Columns, options: &ReadOptions) -> bool {
    let Split::At(separator) = layout.split else { return false };
    let roles = columns.roles();
    let is_rewritten = |(place, role): (usize, &Role)| {
        let has_unit = role.is_duration() && heading::parse(layout.name(place)).1 != Unit::None;
        let whole = layout.sample.iter().filter(|row| row.len() == layout.names.len());
        has_unit || whole.map(|row| row.get(place)).any(|text| is_rewritten(text, *role))
    };
    let is_wrapped =
        |line: &str| line.starts_with('"') && (layout.header.is_empty() || unwrapped(line) != line);
    let has_quotes = layout.header.contains('"')
        || head.lines().any(is_wrapped)
        || b",;\t".contains(&separator) && head.contains(&format!("{}\"", char::from(separator)));
    (separator == b'|' || options.delimiter.is_some() && !(separator == b',' && roles.contains(&Role::List)))
        && !has_quotes
        && layout.padding.is_none()
        && !layout.header.contains(" |")
        && !layout.header.ends_with("||")
        && layout.above <= layout.line
        && !roles.iter().enumerate().any(is_rewritten)
}

/// Whether this is a value, but not as sacct prints it.
fn is_rewritten(text: &str, role: Role) -> bool {
    let is_number = || number::any(text).is_some_and(|number| number >= 0.0);
    match role {
        Role::Id => !values::is_job_id(text) && is_number(),
        Role::Count => !number::is_digits(text) && (is_number() || number::is_missing(text)),
        _ if role.is_moment() => {
            values::stamp(text).is_none() && (is_number() || date::parse(text).is_some())
        }
        _ if role.is_duration() && duration::has_two_parts(text) => text.len() < 5,
        _ => {
            role.is_duration()
                && values::duration(text, false).is_none()
                && (is_number() || duration::parse(text).is_some())
        }
    }
}

pub(super) fn read(
    source: &mut Source<'_>,
    layout: &Layout,
    dump: &mut Dump<'_>,
    options: &ReadOptions,
    report: &mut Report,
) -> Result<(), ReadError> {
    let mut roles = dump.columns.roles();
    roles.resize(layout.names.len(), Role::Text);
    let mut sheet = Sheet::open(source, layout, &roles, Dialect::Slurm)?;
    let mut row = Cells::default();
    while sheet.next(&mut row)? {
        report.rows += 1;
        let before = dump.found.len();
        dump.keeper.look_at(layout, &row, roles.iter().position(|role| *role == Role::Submit));
        let read = sheet
            .check(&row)
            .and_then(|()| dump.row(row.line, row.position, row.iter().collect(), false, report));
        if row.len() == roles.len() && (read.is_err() || dump.found.len() > before) {
            check_widths(&mut sheet, &row, dump.columns, &roles)?;
        }
        read.or_else(|error| skip_if_damaged(report, error, options.skip_damaged))?;
    }
    report.notes.extend(sheet.finish());
    Ok(())
}

/// Checks for truncated values, which sacct ends with `+`.
fn check_widths(
    sheet: &mut Sheet<'_, '_>,
    row: &Cells,
    columns: &Columns,
    roles: &[Role],
) -> Result<(), ReadError> {
    for (place, (cell, role)) in
        row.iter().zip(roles).enumerate().filter(|(_, (cell, _))| cell.ends_with('+'))
    {
        let is = |column| columns.index(column) == Some(place);
        if [Column::User, Column::Account, Column::Partition, Column::Qos, Column::Reservation]
            .into_iter()
            .any(is)
        {
            sheet.notes.add(
                "name truncated by sacct; names with the same prefix are treated as one",
                row.line,
                cell,
            );
        } else if !matches!(role, Role::Text | Role::FreeText) && !cell.starts_with("Partition")
            || [Column::AllocGres, Column::ReqGres, Column::Constraints].into_iter().any(is)
        {
            return Err(sheet.ambiguous(row, place, CUT_OFF));
        }
    }
    Ok(())
}
