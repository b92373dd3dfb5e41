//! Finds the rows of a log that has a title, or went through a spreadsheet.

use switchyard_text::sheet::{
    Cells, Dialect, Layout, Role, Sheet, Split, TITLE_LINES_MAX, heading, number, unwrapped,
};
use switchyard_text::{ReadError, Source};
use switchyard_workload::Report;

use super::{FIELDS, Reader, field};
use crate::assemble::skip_if_damaged;
use crate::table;

/// Where the first row of 18 numbers is, unless a header above it says that they mean something else.
pub(crate) fn layout(head: &str) -> Option<Layout> {
    let mut titles = Vec::new();
    for (at, line) in head.lines().enumerate().filter(|(_, line)| line.contains(char::is_alphanumeric)) {
        let is_comment = line.trim_start_matches([' ', '"']).starts_with(';');
        // SWF's own blanks include tabs.
        for split in Split::candidates(line).filter(|split| *split != Split::At(b'\t')) {
            let cells = split.cells(line);
            if !is_row(&cells, &split) {
                continue;
            }
            if titles.iter().any(|title: &&str| is_other_header(title, &split)) {
                return None;
            }
            let mut names = vec![String::new(); indent(&cells)];
            names.extend(FIELDS.map(str::to_owned));
            names.resize(cells.len(), String::new());
            return Some(Layout::new(head, at, 0, split, names));
        }
        if !is_comment || line.matches(';').count() >= FIELDS.len() && !line.ends_with(';') {
            titles.push(line);
        }
        // Don't mistake a damaged first row for a title.
        let numbers = line.split([' ', '\t', ',', ';', '|']).filter_map(number::any);
        let is_data = !is_comment && !line.starts_with('#') && numbers.count() >= 3;
        if is_data || titles.len() > TITLE_LINES_MAX {
            break;
        }
    }
    None
}

/// The index of the first field, which is 1 if leading spaces have become an empty column.
fn indent(cells: &Cells) -> usize {
    usize::from(cells.get(0).is_empty())
}

fn is_row(cells: &Cells, split: &Split) -> bool {
    let value = |place: usize| number::any(cells.get(indent(cells) + place));
    let is_status = |status| (-1.0..=5.0).contains(&status);
    (0..FIELDS.len()).all(|place| value(place).is_some())
        && (*split == Split::Blanks || value(field::STATUS).is_some_and(is_status))
}

fn is_other_header(line: &str, split: &Split) -> bool {
    let split = if line.contains('\t') { &Split::At(b'\t') } else { split };
    let cells = split.cells(line.trim_start_matches('#'));
    let names: Vec<String> = cells.iter().map(str::to_owned).collect();
    let has_our_order = names
        .iter()
        .skip(1)
        .zip(["sub", "wait", "run"])
        .all(|(name, word)| heading::key(name).contains(word));
    table::is_standard(&names) || cells.filled().count() >= FIELDS.len() - 1 && !has_our_order
}

/// Whether the rows are plain numbers between blanks.
pub(super) fn is_untouched(head: &str, layout: &Layout) -> bool {
    let has_tabs = head.contains('\t');
    let is_rewritten = |cell: &str| match number::readings(cell) {
        [None, None] => false,
        [point, comma] => cell.parse::<f64>().is_err() || has_tabs && comma.is_some() && point != comma,
    };
    let mut rows = layout.sample.iter().filter(|row| !row.get(0).starts_with(';'));
    layout.split == Split::Blanks
        && !head.lines().skip(layout.above as usize).any(|line| line.starts_with('"'))
        && !rows.any(|row| row.iter().take(FIELDS.len()).any(is_rewritten))
}

/// What follows the `;` of a comment, without the quotes and separators of a spreadsheet.
pub(super) fn comment(line: &str, split: &Split) -> Option<String> {
    let line = match split {
        Split::At(separator) => line.trim_end_matches(char::from(*separator)),
        _ => line.trim(),
    };
    let whole = unwrapped(line);
    let comment = whole.strip_prefix(';').or_else(|| whole.strip_prefix("\";\""))?;
    if *split == Split::Blanks && !whole.starts_with('"') {
        return Some(comment.to_owned());
    }
    Some(split.cells(comment).filled().flat_map(|word| [" ", word]).collect())
}

pub(super) fn read(
    source: &mut Source<'_>,
    layout: &Layout,
    reader: &mut Reader,
    skip_damaged: bool,
    report: &mut Report,
) -> Result<(), ReadError> {
    let file = source.file().to_owned();
    let role = |name: &String| match FIELDS.iter().position(|known| known == name) {
        Some(field::ID | field::ALLOCATED | field::REQUESTED | field::USER | field::GROUP) => Role::Count,
        Some(_) => Role::Number,
        None => Role::Text,
    };
    let roles: Vec<Role> = layout.names.iter().map(role).collect();
    let mut sheet = Sheet::open(source, layout, &roles, Dialect::WholeSeconds)?;
    let mut row = Cells::default();
    while sheet.next(&mut row)? {
        let mut fields: Vec<&str> = row.iter().skip(indent(&row)).collect();
        while fields.pop_if(|last| last.is_empty()).is_some() {}
        let read = reader.row(&file, row.line, &mut fields.into_iter(), report);
        read.or_else(|error| skip_if_damaged(report, error, skip_damaged))?;
    }
    report.notes.extend(sheet.finish());
    Ok(())
}
