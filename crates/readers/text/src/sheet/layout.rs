//! Finds the header among the first lines of a file, and what separates its cells.

use super::cells::{Cells, Split};
use super::date;
use super::heading::{self, Unit};

/// The maximum number of nonblank lines above a header.
pub const TITLE_LINES_MAX: usize = 100;
/// The maximum number of letters above a header. Trying each separator on each line is slow in a wide table.
const TITLE_LETTERS_MAX: usize = 8_000;
const SAMPLE_ROWS: usize = 200;
/// Excel's maximum number of columns.
const COLUMNS_MAX: usize = 16_384;

/// Where the rows of a file are.
#[derive(Clone, Debug)]
pub struct Layout {
    pub split: Split,
    /// The line of the header, or without one of the first row; from 1.
    pub line: u64,
    /// The number of lines before the first row.
    pub above: u64,
    /// The first line of the header, verbatim. Empty if there is no header.
    pub header: String,
    pub names: Vec<String>,
    /// The first rows.
    pub sample: Vec<Cells>,
    /// The trailing separator added by a spreadsheet that expected a different one.
    pub padding: Option<char>,
    /// The keys of the lines above the header.
    titles: Vec<String>,
}

impl Layout {
    /// The first header whose names are `wanted`.
    pub fn find(head: &str, separator: Option<u8>, wanted: &dyn Fn(&[String]) -> bool) -> Option<Layout> {
        let lines: Vec<&str> = head.lines().collect();
        let separator = separator.or_else(|| declared(lines.first()?));
        let (mut without_rows, mut letters) = (None, 0);
        for (at, line) in
            lines.iter().enumerate().filter(|(_, line)| !line.trim().is_empty()).take(TITLE_LINES_MAX)
        {
            if letters > TITLE_LETTERS_MAX {
                break;
            }
            letters += line.bytes().filter(u8::is_ascii_alphanumeric).count();
            // The command that made a dump lists its columns too.
            if line.contains("sacct -") || at > 0 && !line.contains(char::is_alphabetic) {
                continue;
            }
            let rule = lines.get(at + 1).and_then(|below| Split::of_rule(below));
            let splits = match separator {
                Some(separator) => vec![Split::At(separator)],
                None => rule.into_iter().chain(Split::candidates(line)).collect(),
            };
            for split in
                splits.into_iter().filter(|split| !line.starts_with(';') || *split == Split::At(b';'))
            {
                let Some((names, height)) = header(&lines, at, &split, wanted) else { continue };
                let layout = Layout::new(head, at, height, split, names);
                if separator.is_none() && layout.is_aligned_with_tabs() {
                    continue;
                }
                let fits = |row: &Cells| 2 * row.len() > layout.names.len();
                let is_comment = line.starts_with('#') && layout.sample.first().is_some_and(has_no_digits);
                if layout.sample.iter().any(fits) && !is_comment {
                    return Some(layout);
                }
                without_rows.get_or_insert(layout);
            }
        }
        without_rows
    }

    /// A layout whose header starts after `at` lines and is `height` lines long, possibly 0.
    pub fn new(head: &str, at: usize, height: usize, split: Split, names: Vec<String>) -> Layout {
        let header = head.lines().nth(at).filter(|_| height > 0).unwrap_or("");
        let rows = (1..)
            .zip(head.lines())
            .skip(at + height)
            .filter(|(_, text)| text.contains(char::is_alphanumeric));
        let cells = |(line, text)| {
            let mut row = split.cells(text);
            row.line = line;
            row
        };
        Layout {
            line: at as u64 + 1,
            above: (at + height) as u64,
            header: header.to_owned(),
            names,
            sample: rows.take(SAMPLE_ROWS).map(cells).collect(),
            padding: padding(header, &split),
            titles: head.lines().take(at).map(heading::key).filter(|key| !key.is_empty()).collect(),
            split,
        }
    }

    /// Whether runs of tabs only line the columns up, and don't enclose empty cells.
    fn is_aligned_with_tabs(&self) -> bool {
        let named = self.names.iter().filter(|name| !name.is_empty()).count();
        let is_shifted = |row: &Cells| {
            self.names.iter().enumerate().any(|(at, name)| name.is_empty() != row.get(at).is_empty())
        };
        self.split == Split::At(b'\t')
            && !self.name(0).is_empty()
            && self.sample.iter().all(|row| row.filled().count() == named)
            && self.sample.iter().any(is_shifted)
    }

    pub fn name(&self, column: usize) -> &str {
        self.names.get(column).map_or("", String::as_str)
    }

    /// The first values of a column.
    pub fn values(&self, column: usize) -> impl Iterator<Item = &str> {
        let whole = self.sample.iter().filter(|row| row.len() >= self.names.len());
        whole
            .map(move |row| row.get(column))
            .filter(|cell| !cell.is_empty() && !super::number::is_missing(cell))
    }

    /// The columns of the day and of the time, if this is one of a pair like `Submit date` and `Submit time`.
    pub fn day_and_time(&self, column: usize) -> Option<[usize; 2]> {
        let stem = |column| heading::parse(self.name(column)).0.replace("date", "").replace("time", "");
        let own = stem(column);
        let find = |is: fn(&str) -> bool| {
            let with_stem = |wanted: &str| {
                (0..self.names.len())
                    .find(|&other| stem(other) == wanted && self.values(other).next().is_some_and(is))
            };
            with_stem(&own).or_else(|| with_stem(""))
        };
        let time = find(|cell| date::time_of_day(cell).is_some())?;
        let day = find(|cell| !cell.contains(':') && date::parse(cell).is_some())?;
        Some([day, time]).filter(|pair| pair.contains(&column))
    }

    /// Whether there is a line like `dates=day-first` above the header.
    pub fn declares(&self, setting: &str) -> bool {
        self.titles.contains(&heading::key(setting))
    }

    /// The year of a line like `year=2026` above the header.
    pub(super) fn declared_year(&self) -> Option<u32> {
        let year = |title: &String| title.strip_prefix("year")?.parse().ok();
        self.titles.iter().filter_map(year).find(|year| (1970..9999).contains(year))
    }

    pub fn note(&self) -> Option<String> {
        (!self.titles.is_empty() && !self.header.is_empty()).then(|| {
            format!(
                "The header is on line {}, after {} of other text.",
                self.line,
                switchyard_format::counted(self.line - 1, "line")
            )
        })
    }
}

/// The separator that Excel declares in a line such as `sep=;`.
fn declared(line: &str) -> Option<u8> {
    let rest = line.trim_start_matches('"').strip_prefix("sep=")?;
    if rest.starts_with("\\t") { Some(b'\t') } else { rest.bytes().next().filter(u8::is_ascii) }
}

fn padding(header: &str, split: &Split) -> Option<char> {
    header.bytes().last().filter(|last| b",;".contains(last) && *split != Split::At(*last)).map(char::from)
}

fn has_no_digits(row: &Cells) -> bool {
    row.filled().next().is_some() && !row.iter().any(|cell| cell.contains(|c: char| c.is_ascii_digit()))
}

/// The names of a header that begins in this line, and how many lines it takes.
fn header(
    lines: &[&str],
    at: usize,
    split: &Split,
    wanted: &dyn Fn(&[String]) -> bool,
) -> Option<(Vec<String>, usize)> {
    let line = |at: usize| lines.get(at).copied().unwrap_or("");
    let padding = padding(line(at), split);
    let first = line(at).trim_end_matches(|c| Some(c) == padding);
    let first = if *split == Split::Blanks { first.trim_start_matches('#') } else { first };
    let (mut upper, mut height) = (split.cells(first), 1);
    // A name may have a line break in it.
    while upper.has_open_quote && height < 20 {
        height += 1;
        upper = split.cells(&lines.get(at..at + height)?.join("\n"));
    }
    if !(2..=COLUMNS_MAX).contains(&upper.len()) || split.is_padding_in(first) {
        return None;
    }
    let owned = |row: &Cells| row.iter().map(str::to_owned).collect::<Vec<_>>();
    let lower = split.cells(line(at + height));
    if lower.len() == upper.len() && has_no_digits(&lower) && !wanted(&owned(&lower)) {
        let joined = |with_units: bool| {
            let join = |(upper, lower): (&str, &str)| match heading::key(lower).as_str() {
                "" => upper.to_owned(),
                word if with_units && word != "time" && !upper.is_empty() => format!("{upper} ({lower})"),
                _ => format!("{upper} {lower}").trim().to_owned(),
            };
            upper.iter().zip(lower.iter()).map(join).collect::<Vec<_>>()
        };
        let has_units = lower.filled().any(|cell| heading::is_unit(cell) && heading::key(cell) != "time");
        if let Some(names) = [joined(has_units), joined(false)].into_iter().find(|names| wanted(names)) {
            return Some((names, height + 1));
        }
    }
    let first_row = || lines.iter().skip(at + height).find(|line| line.contains(char::is_alphanumeric));
    if *split == Split::Blanks
        && let Some(names) = first_row().and_then(|row| phrases(first, upper.len(), split.cells(row).len()))
        && wanted(&names)
    {
        return Some((names, height));
    }
    let mut names = Some(owned(&upper)).filter(|names| wanted(names))?;
    let groups = split.cells(at.checked_sub(1).map_or("", line));
    if groups.len() == names.len() && groups.iter().skip(1).any(|group| !group.is_empty()) {
        inherit_units(&mut names, &groups);
    }
    Some((names, height))
}

/// The names in a header like `Process  Arrival Time  Burst Time`, which has more words than its rows have cells.
fn phrases(line: &str, words: usize, cells: usize) -> Option<Vec<String>> {
    if words <= cells || cells < 2 {
        return None;
    }
    let apart =
        line.split("  ").flat_map(|part| part.split('\t')).map(str::trim).filter(|name| !name.is_empty());
    let mut joined: Vec<String> = Vec::new();
    for word in Split::Blanks.cells(line).iter() {
        let key = heading::parse(word).0;
        match joined.last_mut() {
            Some(name)
                if heading::is_among(&key, "time id no") || key == "burst" && heading::key(name) == "cpu" =>
            {
                name.extend([" ", word]);
            }
            _ => joined.push(word.to_owned()),
        }
    }
    [apart.map(str::to_owned).collect(), joined].into_iter().find(|names| names.len() == cells)
}

/// A cell like `Times (min)` above several names gives them its unit.
fn inherit_units(names: &mut [String], groups: &Cells) {
    let mut unit = "";
    for (name, group) in names.iter_mut().zip(groups.iter()) {
        if !group.is_empty() {
            unit = group
                .find(['(', '['])
                .map(|at| &group[at..])
                .filter(|unit| heading::is_unit(unit))
                .unwrap_or("");
        }
        if !unit.is_empty() && heading::parse(name).1 == Unit::None {
            *name = format!("{name} {unit}");
        }
    }
}
