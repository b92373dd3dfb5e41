//! Splits a line into cells. The `csv` crate can't split at spaces or fixed widths, and doesn't report
//! unclosed quotes.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::ops::Range;

use switchyard_model::SharedSort;

/// What separates cells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Split {
    /// This ASCII byte separates cells, except inside double quotes.
    At(u8),
    /// One or more blanks, but not those within a date with its time.
    Blanks,
    /// Each cell begins at its offset.
    Widths(Vec<usize>),
}

impl Split {
    /// The ways to split a table, in the order to try them. This is the one rule for separators: the one that its
    /// header has most of outside quotes comes first, and blanks come last. A reader takes the first that gives
    /// columns it knows.
    pub fn candidates(header: &str) -> impl Iterator<Item = Split> + use<> {
        let header = unwrapped(header);
        // In a tie, the one that is least likely to be part of a cell comes first.
        let mut separators = b"|\t;,".map(|separator| {
            let unquoted = header.split('"').step_by(2).flat_map(str::bytes);
            (unquoted.filter(|byte| *byte == separator).count(), separator)
        });
        separators.shared_sort_by_key(|(count, _)| Reverse(*count));
        separators.into_iter().map(|(_, separator)| Split::At(separator)).chain([Split::Blanks])
    }

    /// The first candidate that splits `header` into several cells, other than blanks.
    pub fn of_header(header: &str) -> Option<Split> {
        Split::candidates(header).find(|split| {
            *split != Split::Blanks && split.cells(header).len() > 1 && !split.is_padding_in(header)
        })
    }

    /// The columns of a rule like `------ ----`, as sacct prints it below its header.
    pub fn of_rule(rule: &str) -> Option<Split> {
        if !rule.contains("- ") || !rule.contains("--") || rule.contains(|c| c != '-' && c != ' ') {
            return None;
        }
        let later = rule.match_indices(" -").map(|(at, _)| at + 1).skip(usize::from(rule.starts_with(' ')));
        Some(Split::Widths(std::iter::once(0).chain(later).collect()))
    }

    /// Whether this would split a Markdown row at the tabs that only pad its bars.
    pub fn is_padding_in(&self, line: &str) -> bool {
        *self == Split::At(b'\t')
            && line.contains('|')
            && !line.split('|').any(|cell| cell.trim().contains('\t'))
    }

    /// Splits a line, which may be quoted as a whole.
    pub fn cells(&self, line: &str) -> Cells {
        let mut cells = Cells::default();
        cells.parse(&unwrapped(line), self);
        cells
    }
}

/// A row.
#[derive(Clone, Debug, Default)]
pub struct Cells {
    /// Its first line, from 1.
    pub line: u64,
    /// Its position among the table's rows, from 0.
    pub position: u64,
    /// The line, followed by the text of any cells that had to be rewritten.
    text: String,
    spans: Vec<Range<usize>>,
    /// Where the cells that have been replaced were, by column.
    replaced: Vec<(usize, Range<usize>)>,
    /// Whether the last cell has an unclosed quote.
    pub has_open_quote: bool,
    /// Whether text follows a closing quote within a cell.
    pub has_stray_quote: bool,
    keeps_indentation: bool,
}

impl Cells {
    /// Splits a line but keeps the spaces in front of each cell, with which `sacctmgr` shows a tree.
    pub fn indented(line: &str, separator: u8) -> Cells {
        let mut cells = Cells { keeps_indentation: true, ..Cells::default() };
        cells.parse(line, &Split::At(separator));
        cells
    }

    /// The number of cells.
    #[inline]
    pub fn len(&self) -> usize {
        self.spans.len()
    }

    /// Whether the row has no cells.
    pub fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    /// The cell in `column`, or an empty string past the end.
    #[inline]
    pub fn get(&self, column: usize) -> &str {
        self.spans.get(column).and_then(|span| self.text.get(span.clone())).unwrap_or("")
    }

    /// The cell before it was rewritten.
    #[inline]
    pub fn as_written(&self, column: usize) -> &str {
        let before = self.replaced.iter().rfind(|(own, _)| *own == column);
        before.and_then(|(_, span)| self.text.get(span.clone())).unwrap_or_else(|| self.get(column))
    }

    /// All cells, in order.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        (0..self.len()).map(|column| self.get(column))
    }

    /// The cells that aren't empty.
    #[inline]
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.iter().filter(|cell| !cell.is_empty())
    }

    /// Appends a cell.
    pub fn push(&mut self, cell: &str) {
        self.spans.push(self.text.len()..self.text.len() + cell.len());
        self.text.push_str(cell);
    }

    /// Replaces a cell, and remembers how it was written.
    pub fn set(&mut self, column: usize, cell: &str) {
        if column < self.len() {
            self.push(cell);
            self.replaced.push((column, self.spans.swap_remove(column)));
        }
    }

    /// Drops empty cells at the end, down to `width`.
    pub fn trim_to(&mut self, width: usize) {
        while self.len() > width && self.spans.pop_if(|span| span.start == span.end).is_some() {}
    }

    /// Replaces the cells with those of `line`, reusing the allocations.
    #[inline]
    pub fn parse(&mut self, line: &str, split: &Split) {
        line.clone_into(&mut self.text);
        self.spans.clear();
        self.replaced.clear();
        (self.has_open_quote, self.has_stray_quote) = (false, false);
        match split {
            Split::At(separator) => self.separated(line, *separator),
            Split::Blanks => self.words(line),
            Split::Widths(starts) => self.columns(line, starts),
        }
    }

    #[inline]
    fn separated(&mut self, line: &str, separator: u8) {
        let end_of = |text: &str| text.bytes().position(|byte| byte == separator).unwrap_or(text.len());
        let mut from = 0;
        while let Some(rest) = line.get(from..) {
            let end = end_of(rest);
            let cell = rest[..end].trim_start();
            let start = from + end - cell.len();
            if cell.starts_with('"') || is_text_formula(cell) {
                let (quoted, behind) = self.quoted(line[start..].trim_start_matches('='));
                let (stray, behind) = behind.split_at(end_of(behind));
                self.has_stray_quote |= !stray.trim().is_empty();
                let cell = quoted + stray;
                self.push(if self.keeps_indentation { cell.trim_end() } else { cell.trim() });
                from = line.len() - behind.len() + 1;
            } else {
                let first = if self.keeps_indentation { from } else { start };
                self.spans.push(first..start + cell.trim_end().len());
                from += end + 1;
            }
        }
    }

    /// Splits off the quoted string at the start of `text`, returning its contents and the rest.
    fn quoted<'t>(&mut self, text: &'t str) -> (String, &'t str) {
        let (mut cell, mut rest) = (String::new(), text.get(1..).unwrap_or(""));
        while let Some((part, behind)) = rest.split_once('"') {
            cell.push_str(part);
            let Some(behind) = behind.strip_prefix('"') else { return (cell, behind) };
            cell.push('"');
            rest = behind;
        }
        self.has_open_quote = true;
        (cell + rest, "")
    }

    fn words(&mut self, line: &str) {
        let end_of = |text: &str| text.find([' ', '\t']).unwrap_or(text.len());
        let mut rest = line.trim();
        while !rest.is_empty() {
            if rest.starts_with('"') {
                let (cell, behind) = self.quoted(rest);
                self.push(&cell);
                rest = behind.trim_start();
                continue;
            }
            let mut end = month_day_and_time(rest).unwrap_or_else(|| end_of(rest));
            while let Some(next) = rest[end..].strip_prefix(' ').map(|next| &next[..end_of(next)])
                && goes_on(&rest[..end], next)
            {
                end += 1 + next.len();
            }
            self.push(&rest[..end]);
            rest = rest[end..].trim_start();
        }
    }

    /// Splits at byte offsets, as sacct aligns them. A misaligned line becomes a single cell.
    fn columns(&mut self, line: &str, starts: &[usize]) {
        let follows_blank = |&start: &usize| line.as_bytes().get(start - 1).is_none_or(|&byte| byte == b' ');
        if !starts.iter().skip(1).all(follows_blank) {
            return self.push(line.trim());
        }
        for (column, &start) in starts.iter().enumerate() {
            let end = starts.get(column + 1).map_or(line.len(), |&end| end.min(line.len()));
            self.push(line.get(start..end).unwrap_or("").trim());
        }
    }
}

/// Whether the cell is like `="007"`, which keeps a spreadsheet from converting text to a number.
#[inline]
fn is_text_formula(cell: &str) -> bool {
    cell.starts_with("=\"") && cell.ends_with('"') && cell.matches('"').count() == 2
}

/// The length of the `Mar  9 08:00` that the text starts with, if it does.
fn month_day_and_time(text: &str) -> Option<usize> {
    let mut words = text.split_whitespace();
    let (month, day, time) = (words.next()?, words.next()?, words.next()?);
    let is_date = month.starts_with(char::is_uppercase)
        && day.len() <= 2
        && time.contains(':')
        && super::date::is_month(month)
        && super::number::is_digits(day);
    is_date.then(|| Some(text.find(time)? + time.len()))?
}

/// Whether `next` continues `cell`: as a date's time, a name's unit, or part of a sacct phrase.
fn goes_on(cell: &str, next: &str) -> bool {
    let is_day = || {
        let is_short = || cell.len() <= 5 && cell.contains('/');
        !cell.contains(':')
            && (super::date::parse(cell).is_some()
                || is_short() && super::date::without_year(&format!("{cell} {next}")).is_some())
    };
    next.contains(':') && is_day()
        || matches!((cell, next), ("CANCELLED", "by") | ("CANCELLED by", _) | ("None", "assigned"))
        || matches!(next, "AM" | "PM") && cell.ends_with(|c: char| c.is_ascii_digit()) && cell.contains(':')
        || matches!(next, "E" | "L" | "X") && cell.contains(':') && cell.starts_with(char::is_uppercase)
        || next == "second(s)"
        || next.starts_with('(') && super::heading::is_unit(next)
}

/// The line that a spreadsheet held in a single cell, and saved in quotes.
#[inline]
pub fn unwrapped(line: &str) -> Cow<'_, str> {
    match line.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
        Some(inner) if !inner.split("\"\"").any(|part| part.contains('"')) => {
            inner.replace("\"\"", "\"").into()
        }
        _ => line.into(),
    }
}

/// Whether the cell is the label of a row of totals. A node or a user could have such a name only in lowercase.
pub fn is_total(cell: &str) -> bool {
    matches!(cell, "Total" | "Totals" | "TOTAL" | "Grand Total" | "Sum" | "Average")
}

/// Whether the text starts with an error such as `#REF!`, which only looks like a comment.
pub fn is_error(text: &str) -> bool {
    ["#REF!", "#DIV/0!", "#VALUE!", "#NAME?", "#NUM!", "#N/A"].iter().any(|error| text.starts_with(error))
}

/// A text without the apostrophe that keeps a spreadsheet from computing it.
#[inline]
pub fn unguarded(cell: &str) -> &str {
    let is_formula =
        |text: &&str| text.trim_start_matches('\'').starts_with(['=', '+', '-', '@', '\t', '\r']);
    cell.strip_prefix('\'').filter(is_formula).unwrap_or(cell)
}
