//! Cuts a JSON document into the entries of its long lists, so that only one job or node is in memory at a time.

use std::io::{self, BufRead};

use serde_json::Value;
use switchyard_text::ReadError;
use thiserror::Error;

/// Members of a document whose objects are handed out one by one.
const LISTS: [&str; 10] = [
    "jobs",
    "nodes",
    "partitions",
    "reservations",
    "licenses",
    "sinfo",
    "items",
    "qos",
    "QOS",
    "associations",
];
/// Lists that make up most of a file and that nothing here needs.
const UNUSED: [&str; 4] = ["steps", "sockets", "managedFields", "images"];
const ENTRY_MAX_MIB: usize = 64;

/// Why a file could not be read as JSON.
#[derive(Debug, Error)]
#[allow(missing_docs)]
pub enum EntriesError {
    #[error("{file}: {error}")]
    Io { file: String, error: io::Error },
    #[error("{file}, line {line}, column {column}: {problem}")]
    Json { file: String, line: u64, column: u64, problem: String },
}

impl From<EntriesError> for ReadError {
    fn from(error: EntriesError) -> Self {
        match error {
            EntriesError::Io { file, error } => ReadError::of_io(&file, error),
            EntriesError::Json { file, line, column, problem } => {
                ReadError::Json { file, line, column, problem }
            }
        }
    }
}

/// Takes an object and the line on which it begins, and may say what is wrong with it.
pub type Take<'a> = dyn FnMut(&Value, u64) -> Result<(), String> + 'a;

/// Calls `take` for each entry, and then for the document with `0` in place of its entries. The input may
/// have several documents, including bare lists from `jq`. Shell prompts and Slurm warnings between them are
/// skipped.
pub fn each(file: &str, input: &mut dyn BufRead, take: &mut Take<'_>) -> Result<(), EntriesError> {
    let mut cutter = Cutter { file, at: (1, 0), ..Cutter::default() };
    loop {
        let bytes = input.fill_buf().map_err(|error| EntriesError::Io { file: file.to_owned(), error })?;
        let length = bytes.len().min(1 << 16);
        if length == 0 {
            break;
        }
        let mut rest = &bytes[..length];
        while let [byte, after @ ..] = cutter.skip_ordinary(rest) {
            cutter.byte(*byte, take)?;
            rest = after;
        }
        input.consume(length);
        if cutter.text.len() - cutter.entry.map_or(0, |(from, _)| from) > ENTRY_MAX_MIB << 20 {
            let problem = format!("one entry is larger than {ENTRY_MAX_MIB} MiB; expected a job or a node");
            return Err(cutter.error(cutter.at, problem));
        }
    }
    match cutter.depth {
        0 => Ok(()),
        _ => Err(cutter.error(cutter.at, "the file is truncated; export or copy it again".to_owned())),
    }
}

/// Line and column.
type Position = (u64, u64);

#[derive(Default)]
struct Cutter<'a> {
    file: &'a str,
    text: Vec<u8>,
    at: Position,
    depth: usize,
    in_string: bool,
    escaped: bool,
    in_remark: bool,
    document: Position,
    /// Where the open entry begins, in `text` and in the file.
    entry: Option<(usize, Position)>,
    /// The first and last line of each entry that was cut out of the document.
    cut: Vec<(u64, u64)>,
    /// The depth inside the open list of entries.
    list: Option<usize>,
    /// The depth inside the list that is being passed over.
    unused: Option<usize>,
}

impl Cutter<'_> {
    /// Takes the leading bytes that can't affect the structure, all at once, and returns the rest.
    fn skip_ordinary<'b>(&mut self, bytes: &'b [u8]) -> &'b [u8] {
        // At the outermost level, any byte could show that the line is a prompt.
        if self.depth < 2 || self.escaped {
            return bytes;
        }
        let is_special = |byte: &u8| matches!(byte, b'\n' | b'"' | b'\\' | b'{' | b'}' | b'[' | b']');
        let (ordinary, rest) = bytes.split_at(bytes.iter().position(is_special).unwrap_or(bytes.len()));
        self.at.1 += ordinary.len() as u64;
        if self.unused.is_none() {
            self.text.extend_from_slice(ordinary);
        }
        rest
    }

    fn byte(&mut self, byte: u8, take: &mut Take<'_>) -> Result<(), EntriesError> {
        self.at = if byte == b'\n' { (self.at.0 + 1, 0) } else { (self.at.0, self.at.1 + 1) };
        if self.depth == 0 {
            if self.in_remark || !matches!(byte, b'{' | b'[') {
                self.in_remark = byte != b'\n' && (self.in_remark || !byte.is_ascii_whitespace());
                return Ok(());
            }
            self.document = self.at;
        } else if byte.is_ascii_alphabetic() && self.text == b"[" {
            // A prompt like `[ann@login ~]$`.
            (self.depth, self.list, self.in_remark) = (0, None, true);
            self.text.clear();
            return Ok(());
        }
        if self.unused.is_none() || byte == b'\n' {
            self.text.push(byte);
        }
        if self.in_string {
            self.in_string = self.escaped || byte != b'"';
            self.escaped = !self.escaped && byte == b'\\';
            return Ok(());
        }
        match byte {
            b'"' => self.in_string = true,
            b'{' | b'[' => self.open(byte),
            b'}' | b']' => return self.close(byte, take),
            _ => {}
        }
        Ok(())
    }

    fn open(&mut self, byte: u8) {
        self.depth += 1;
        if self.unused.is_some() {
            return;
        }
        if byte == b'{' {
            if self.list == Some(self.depth - 1) {
                self.entry = Some((self.text.len() - 1, self.at));
            }
        } else if self.depth == 1 || self.depth == 2 && self.is_member(&LISTS) {
            self.list = Some(self.depth);
        } else if self.is_member(&UNUSED) {
            self.unused = Some(self.depth);
        }
    }

    /// Whether the list that has just been opened has one of these names.
    fn is_member(&self, names: &[&str]) -> bool {
        let named = [b"[", b":", b"\""]
            .into_iter()
            .try_fold(&self.text[..], |text, end| text.trim_ascii_end().strip_suffix(end));
        names.iter().filter_map(|name| named?.strip_suffix(name.as_bytes())).any(|rest| rest.ends_with(b"\""))
    }

    fn close(&mut self, byte: u8, take: &mut Take<'_>) -> Result<(), EntriesError> {
        if self.unused == Some(self.depth) {
            self.unused = None;
            self.text.push(byte);
        }
        if self.list == Some(self.depth) {
            self.list = None;
        }
        self.depth -= 1;
        if self.depth == 0 {
            let document = self.parse(0, self.document, &self.cut)?;
            take(&document, self.document.0).map_err(|problem| self.error((self.document.0, 1), problem))?;
            self.text.clear();
            self.cut.clear();
        } else if self.list == Some(self.depth)
            && let Some((from, begin)) = self.entry.take()
        {
            take(&self.parse(from, begin, &[])?, begin.0)
                .map_err(|problem| self.error((begin.0, 1), problem))?;
            self.text.truncate(from);
            self.text.push(b'0');
            self.cut.push((begin.0, self.at.0));
        }
        Ok(())
    }

    fn parse(&self, from: usize, begin: Position, cut: &[(u64, u64)]) -> Result<Value, EntriesError> {
        let bytes = self.text.get(from..).unwrap_or_default();
        let text = String::from_utf8_lossy(bytes);
        serde_json::from_str(&text).map_err(|error| {
            let line = begin.0 + error.line().saturating_sub(1) as u64;
            let column = error.column() as u64 + if line == begin.0 { begin.1 - 1 } else { 0 };
            let line = cut
                .iter()
                .fold(line, |line, &(first, last)| if first < line { line + last - first } else { line });
            let problem = switchyard_json::JsonError::new(&text, &error).problem;
            self.error((line, column), format!("{problem}; export or copy the file again"))
        })
    }

    fn error(&self, (line, column): Position, problem: String) -> EntriesError {
        EntriesError::Json { file: self.file.to_owned(), line, column, problem }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads the text in pieces of this size.
    fn read(text: &str, size: usize) -> Result<Vec<String>, String> {
        let mut found = Vec::new();
        let mut take = |entry: &Value, line: u64| {
            found.push(format!("{line} {entry}"));
            Ok(())
        };
        let mut input = io::BufReader::with_capacity(size, text.as_bytes());
        each("a.json", &mut input, &mut take).map_err(|error| error.to_string())?;
        Ok(found)
    }

    #[test]
    fn entries_and_positions_do_not_depend_on_how_the_input_arrives() {
        let text = r#"{"items": [
            {"a": "x\ny\"}]\\", "images": [ {"b": 1} ]},
            {"c": 2}]}"#;
        let entries = [r#"2 {"a":"x\ny\"}]\\","images":[]}"#, r#"3 {"c":2}"#, r#"1 {"items":[0,0]}"#];
        for size in [1, 2, 3, 1_000] {
            assert_eq!(read(text, size), Ok(entries.map(str::to_owned).to_vec()));
            let broken = read(&text.replace("2}", "?}"), size);
            assert!(broken.is_err_and(|error| error.starts_with("a.json, line 3, column 19:")));
        }
    }
}
