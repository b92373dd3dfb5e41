//! Recovers rows and fields when text contains separators or line breaks, since sacct doesn't quote them.

use switchyard_text::sheet::{Notes, is_no_data};
use switchyard_text::{ReadError, Source};

use super::columns::Columns;
use super::row::{Meaning, interpret};
use super::values::is_job_id;
use super::vocabulary::Vocabulary;

/// The maximum number of ways to split a row that are tried.
const READINGS_MAX: usize = 20_000;

/// A row, possibly over several lines.
#[derive(Clone, Debug, Default)]
pub(super) struct Record {
    /// Its first line, from 1.
    pub(super) line: u64,
    pub(super) text: String,
    /// Whether lines were joined.
    joined: bool,
    /// How many fields it has.
    fields: usize,
}

/// Assembles lines into rows. A line without a job ID continues the previous row if that lacks fields and the
/// line isn't a full row, or if that ends in free text and the line is plain text. Any other line is its own
/// row, so that errors point at the damaged line.
#[derive(Debug, Default)]
pub(super) struct Records {
    current: Record,
    /// The start of the following row. Its line is 0 if there is none.
    next: Record,
    pub(super) header: String,
    pub(super) notes: Notes,
}

impl Records {
    /// Creates the reader. `first` is the line that begins the first row, if it was already read.
    pub(super) fn beginning_with(first: Option<(u64, &str)>, columns: &Columns) -> Records {
        let mut records = Records::default();
        if let Some((line, text)) = first {
            records.begin(line, text, columns.count(text));
        }
        records
    }

    fn begin(&mut self, line: u64, text: &str, fields: usize) {
        self.next.fields = fields;
        self.next.line = line;
        self.next.text.clear();
        self.next.text.push_str(text);
        self.next.joined = false;
    }

    /// The next row, or `None` after the last.
    pub(super) fn advance(
        &mut self,
        source: &mut Source<'_>,
        columns: &Columns,
    ) -> Result<Option<&Record>, ReadError> {
        loop {
            let Some((line, text)) = source.next_line()? else {
                std::mem::swap(&mut self.current, &mut self.next);
                self.next.line = 0;
                return Ok((self.current.line > 0).then_some(&self.current));
            };
            if text.trim().is_empty() {
                continue;
            }
            let fields = columns.count(text);
            let is_open = self.next.line > 0 && self.next.fields < columns.len();
            if !is_open && is_no_data(text, &self.header, line, &mut self.notes) {
                continue;
            }
            if self.next.line == 0 {
                self.begin(line, text, fields);
            } else if continues(&self.next, text, fields, columns) {
                self.next.fields += fields - 1;
                self.next.text.push('\n');
                self.next.text.push_str(text);
                self.next.joined = true;
            } else {
                std::mem::swap(&mut self.current, &mut self.next);
                self.begin(line, text, fields);
                return Ok(Some(&self.current));
            }
        }
    }
}

fn continues(above: &Record, line: &str, fields: usize, columns: &Columns) -> bool {
    if above.fields >= columns.len() {
        columns.ends_in_free_text() && fields == 1 && !begins_with_job(line, columns)
    } else {
        fields < columns.len() && !begins_with_job(line, columns)
    }
}

fn begins_with_job(line: &str, columns: &Columns) -> bool {
    columns.split(line).get(columns.id_index()).is_some_and(|field| is_job_id(field))
}

/// The fields of a row, one for each column, and whether it had to be repaired.
pub(super) fn fields<'r>(
    file: &str,
    record: &'r Record,
    columns: &Columns,
    vocabulary: &Vocabulary,
) -> Result<(Vec<&'r str>, bool), ReadError> {
    let mut fields = columns.split(&record.text);
    let expected = columns.len();
    if columns.closed() && fields.len() > 1 && fields.last().is_some_and(|last| last.is_empty()) {
        fields.pop();
    }
    if fields.len() == expected {
        return Ok((fields, record.joined));
    }
    let found = fields.len() as u64;
    repair(&record.text, &fields, columns, vocabulary).map(|fields| (fields, true)).ok_or_else(|| {
        ReadError::FieldCount { file: file.to_owned(), line: record.line, expected: expected as u64, found }
    })
}

/// Tries every way to merge the surplus fields into the free-text columns. It succeeds if all plausible
/// readings give the same job, preferring those with names seen in other rows.
fn repair<'r>(
    text: &'r str,
    fields: &[&'r str],
    columns: &Columns,
    vocabulary: &Vocabulary,
) -> Option<Vec<&'r str>> {
    let surplus = fields.len().checked_sub(columns.len())?;
    let texts: Vec<usize> = columns.free_texts().collect();
    let mut readings = Vec::new();
    divide(surplus, texts.len(), &mut Vec::new(), &mut readings);
    let mut best: Option<Reading<'_>> = None;
    for reading in &readings {
        let fields = merge(text, fields, columns, &texts, reading);
        if !columns.plausible(&fields) {
            continue;
        }
        let meaning = match interpret(&fields, columns) {
            Err(_) | Ok(Meaning::Skip(switchyard_workload::SkipReason::UnknownState, _)) => continue,
            Ok(meaning) => meaning,
        };
        let familiar = vocabulary.familiar(&fields, columns);
        match &mut best {
            Some(best) if best.familiar > familiar => {}
            Some(best) if best.familiar == familiar => {
                if !meaning.is_same_job(&best.meaning) {
                    best.is_sure = false;
                } else if meaning.constraints().len() > best.meaning.constraints().len() {
                    // A constraint has separators more often than a text.
                    (best.fields, best.meaning) = (fields, meaning);
                }
            }
            _ => best = Some(Reading { familiar, fields, meaning, is_sure: true }),
        }
    }
    best.filter(|best| best.is_sure).map(|best| best.fields)
}

/// A way to divide a row into columns.
struct Reading<'r> {
    /// How many names in it are known from other rows.
    familiar: usize,
    fields: Vec<&'r str>,
    meaning: Meaning<'r>,
    /// Whether all equally familiar readings give the same job.
    is_sure: bool,
}

/// All ways to divide `surplus` among `texts` columns; stops at [`READINGS_MAX`].
fn divide(surplus: usize, texts: usize, so_far: &mut Vec<usize>, readings: &mut Vec<Vec<usize>>) {
    if texts == 0 || readings.len() >= READINGS_MAX {
        return;
    }
    if texts == 1 {
        let mut reading = so_far.clone();
        reading.push(surplus);
        readings.push(reading);
        return;
    }
    for here in 0..=surplus {
        so_far.push(here);
        divide(surplus - here, texts - 1, so_far, readings);
        so_far.pop();
    }
}

/// Merges into each free-text column as many extra fields as `reading` gives it. The fields are consecutive
/// slices of `text`, so a merged field is just a longer slice.
fn merge<'r>(
    text: &'r str,
    fields: &[&'r str],
    columns: &Columns,
    texts: &[usize],
    reading: &[usize],
) -> Vec<&'r str> {
    let mut merged = Vec::with_capacity(columns.len());
    let (mut from, mut next) = (0, 0);
    let separator = columns.separator_len();
    for column in 0..columns.len() {
        let extra = texts.iter().position(|&index| index == column).and_then(|place| reading.get(place));
        let last = next + extra.copied().unwrap_or(0);
        let parts = fields.iter().skip(next).take(last - next + 1).map(|field| field.len());
        let length = parts.sum::<usize>() + (last - next) * separator;
        merged.push(text.get(from..from + length).unwrap_or(""));
        from += length + separator;
        next = last + 1;
    }
    merged
}
