//! Turns the lines below a header into rows, joining multiline quotes and skipping lines without data.

use std::collections::VecDeque;

use super::cells::{Cells, Split, unwrapped};
use super::heading::{is_among, key};
use super::{Layout, Notes, Role, rejoin};
use crate::error::ReadError;
use crate::source::Source;

/// A quote that is still open after this many bytes is treated as unclosed.
const QUOTED_BYTES_MAX: usize = 1 << 16;
/// The number of timestamp columns: submit, eligible, start and end.
const MOMENTS_MAX: usize = 4;
const TOTALS: &str =
    "total totals grandtotal subtotal sum summe gesamt gesamtergebnis ergebnis somme totale totaal";
const STATISTICS: &str = "average avg mean median min max count mittelwert";
const TOTALS_NOTE: &str = "totals; skipped";

pub(super) struct Rows<'s, 'a> {
    source: &'s mut Source<'a>,
    layout: &'s Layout,
    roles: &'s [Role],
    text: String,
    /// Lines that were read in search of a closing quote.
    unread: VecDeque<(u64, String)>,
    /// How many columns there are up to the last that has a name.
    named: usize,
    /// The timestamps that are split into a date column and a time column, with those indexes.
    pairs: Vec<(usize, [usize; 2])>,
    /// The rows so far, counted as a data frame would: including rows that aren't jobs, but not blank lines or rules.
    count: u64,
}

impl<'s, 'a> Rows<'s, 'a> {
    pub(super) fn new(source: &'s mut Source<'a>, layout: &'s Layout, roles: &'s [Role]) -> Self {
        let named = layout.names.iter().rposition(|name| !name.is_empty()).map_or(0, |last| last + 1);
        let moments = roles.iter().enumerate().filter(|(_, role)| role.is_moment()).take(MOMENTS_MAX);
        let pairs = moments.filter_map(|(column, _)| Some((column, layout.day_and_time(column)?))).collect();
        Rows { source, layout, roles, text: String::new(), unread: VecDeque::new(), named, pairs, count: 0 }
    }

    /// Puts the next row of data into `row`; false after the last.
    pub(super) fn next(&mut self, row: &mut Cells, notes: &mut Notes) -> Result<bool, ReadError> {
        while let Some(line) = self.next_line()? {
            if line <= self.layout.above {
                continue;
            }
            if is_filler(&self.text, &self.layout.header, line, notes) {
                self.count += u64::from(!self.text.trim().is_empty() && !self.text.contains("--"));
                continue;
            }
            self.count += 1;
            let text = self.text.trim_end_matches(|c| Some(c) == self.layout.padding);
            row.parse(&unwrapped(text), &self.layout.split);
            if self.is_comment(row) {
                notes.add("a comment; skipped", line, &self.text);
                continue;
            }
            if row.has_open_quote {
                self.close_quote(row)?;
            }
            if row.len() != self.roles.len() && !row.has_open_quote {
                self.fit(row, line, notes);
            }
            (row.line, row.position) = (line, self.count - 1);
            if !self.is_totals(row)? {
                for &(column, [day, time]) in &self.pairs {
                    if !row.get(time).is_empty() {
                        row.set(column, &format!("{} {}", row.get(day), row.get(time)));
                    }
                }
                return Ok(true);
            }
            notes.add(TOTALS_NOTE, line, &self.text);
        }
        Ok(false)
    }

    fn next_line(&mut self) -> Result<Option<u64>, ReadError> {
        if let Some((line, text)) = self.unread.pop_front() {
            self.text = text;
            return Ok(Some(line));
        }
        let Some((line, text)) = self.source.next_line()? else { return Ok(None) };
        text.clone_into(&mut self.text);
        Ok(Some(line))
    }

    /// Peeks at a later line without consuming it. All lines before it must have been peeked at.
    fn peek(&mut self, ahead: usize) -> Result<Option<&str>, ReadError> {
        if ahead == self.unread.len() {
            self.unread.extend(self.source.next_line()?.map(|(line, text)| (line, text.to_owned())));
        }
        Ok(self.unread.get(ahead).map(|(_, text)| text.as_str()))
    }

    /// Joins lines until the quote is closed. If that makes no row, they stay rows of their own.
    fn close_quote(&mut self, row: &mut Cells) -> Result<(), ReadError> {
        let (mut text, mut joined, mut taken) = (self.text.clone(), row.clone(), 0);
        while joined.has_open_quote && joined.len() <= self.roles.len() && text.len() < QUOTED_BYTES_MAX {
            let Some(line) = self.peek(taken)? else { break };
            taken += 1;
            text.extend(["\n", line]);
            if line.split("\"\"").any(|part| part.contains('"')) {
                joined.parse(&text, &self.layout.split);
            }
        }
        if !joined.has_open_quote && !joined.has_stray_quote && joined.len() >= self.named {
            self.unread.drain(..taken);
            *row = joined;
        }
        Ok(())
    }

    /// Gives the row one cell for each column, where it is clear how.
    fn fit(&self, row: &mut Cells, line: u64, notes: &mut Notes) {
        let width = self.roles.len();
        if let Split::At(separator) = self.layout.split
            && row
                .iter()
                .skip(width.saturating_sub(1))
                .any(|cell| !cell.is_empty() || self.roles.contains(&Role::List))
            && let Some(joined) = rejoin::rejoined(row, self.roles, char::from(separator))
        {
            notes.add("separators inside an unquoted list or text; repaired", line, &self.text);
            *row = joined;
        }
        // One longer row among others that fit may have a separator inside a value.
        if !self.layout.sample.iter().any(|row| row.len() == width)
            || !row.get(width.saturating_sub(1)).is_empty() && self.is_last_always_filled()
        {
            row.trim_to(width);
        }
        while (self.named..width).contains(&row.len()) {
            row.push("");
        }
    }

    fn is_last_always_filled(&self) -> bool {
        self.layout
            .sample
            .iter()
            .all(|row| is_remark(row) || !row.get(self.roles.len().saturating_sub(1)).is_empty())
    }

    /// Whether the row is a comment. `#7` may be a job's name, and `#REF!` is a spreadsheet error.
    fn is_comment(&self, row: &Cells) -> bool {
        let Some(rest) = row.get(0).strip_prefix(['#', ';']) else {
            return is_remark(row) && matches!(self.layout.split, Split::At(_));
        };
        let is_number = self.roles.first().is_some_and(|role| role.is_numeric());
        row.len() < self.named
            || row.filled().count() == 1
            || rest.starts_with(' ')
            || is_number && rest.starts_with(|c: char| c.is_ascii_digit())
    }

    /// Whether this is a row of totals. A user named `sum` or `max` doesn't count if the row looks like a
    /// job.
    fn is_totals(&mut self, row: &Cells) -> Result<bool, ReadError> {
        let Some((label, role)) = row.iter().zip(self.roles).find(|(cell, _)| !cell.is_empty()) else {
            return Ok(false);
        };
        if !is_label_of_totals(label) {
            return Ok(false);
        }
        let is_submitted =
            row.iter().zip(self.roles).any(|(cell, role)| *role == Role::Submit && !cell.is_empty());
        if role.is_numeric() || !is_submitted {
            return Ok(true);
        }
        let is_last = self.peek(0)?.is_none_or(|line| !line.contains(char::is_alphanumeric));
        Ok((is_last || *role == Role::Id)
            && label.starts_with(char::is_uppercase)
            && is_among(&key(label), TOTALS))
    }
}

/// Whether the row has only words in its first cell, like a footnote.
fn is_remark(row: &Cells) -> bool {
    let text = row.get(0);
    text.starts_with(char::is_alphabetic)
        && row.filled().nth(1).is_none()
        && text.contains(' ')
        && !text.contains([',', ';', '|', '\t'])
}

/// Whether the line is a prompt such as `[ann@login ~]$`, with or without a command.
fn is_prompt(text: &str) -> bool {
    let Some(end) = text.find(['$', '#', '|', ',', ';', '\t', '"']) else { return false };
    let (prompt, rest) = text.split_at(end);
    let Some(command) = rest.strip_prefix(['$', '#']) else { return false };
    let is_bare = rest.starts_with('$') && (prompt.is_empty() || prompt.contains("bash-"));
    (is_bare || prompt.contains('@'))
        && prompt.split(' ').count() <= 3
        && !prompt.starts_with(char::is_numeric)
        && (command.trim().is_empty()
            || command.strip_prefix(' ').is_some_and(|name| name.starts_with(char::is_alphabetic)))
}

fn is_label_of_totals(cell: &str) -> bool {
    if cell.contains(|c: char| c.is_ascii_digit()) {
        return cell.starts_with('(') && (cell.ends_with(" rows)") || cell.ends_with(" row)"));
    }
    let key = key(cell);
    is_among(&key, TOTALS) || is_among(&key, STATISTICS)
}

/// Whether the line is an empty row, a horizontal rule, a code fence, or a repeated header.
fn is_filler(text: &str, header: &str, line: u64, notes: &mut Notes) -> bool {
    if is_prompt(text) {
        notes.add("a shell prompt, not a job", line, text);
        return true;
    }
    if text.chars().all(|c| c.is_whitespace() || ",;|\"-=+:`\u{1a}".contains(c)) {
        return true;
    }
    // Files that were joined with `cat` keep their byte order marks.
    let is_header = text.trim_start_matches('\u{feff}') == header;
    if is_header {
        notes.add("a repeated header; skipped", line, text);
    }
    is_header
}

/// Whether a line is filler or totals, for readers that take lines apart themselves.
pub fn is_no_data(text: &str, header: &str, line: u64, notes: &mut Notes) -> bool {
    if text.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    // A row with a timestamp is a job.
    let is_totals = text.split(['|', '\t', ' ']).next().is_some_and(is_label_of_totals)
        && !text.split('|').any(|cell| crate::stamp(cell).is_some());
    if is_totals {
        notes.add(TOTALS_NOTE, line, text);
    }
    is_totals || is_filler(text, header, line, notes)
}
