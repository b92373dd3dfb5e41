//! Finds the lines in which decoding has replaced invalid bytes with U+FFFD.

use std::io::{self, Read};

use memchr::memchr_iter;
use switchyard_format::INVALID_UTF8;

/// The lines that had invalid bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvalidLines {
    pub count: u64,
    pub first: u64,
}

impl InvalidLines {
    pub fn of(text: &str) -> Option<InvalidLines> {
        let mut watched = Watched::new(text.as_bytes(), b'\n');
        io::copy(&mut watched, &mut io::sink()).ok()?;
        watched.invalid
    }

    /// A sentence that gives the first line and the remedy.
    pub fn note(self, file: &str) -> String {
        format!("{file}, line {}: {INVALID_UTF8}.", self.first)
    }
}

/// What to tell the user about a decoded file, if it had invalid bytes.
pub fn invalid_note(file: &str, text: &str) -> Option<String> {
    Some(InvalidLines::of(text)?.note(file))
}

/// A stream of UTF-8 that keeps track of its invalid lines.
pub(crate) struct Watched<R> {
    input: R,
    line_end: u8,
    line: u64,
    last_invalid_line: u64,
    /// The last two bytes, since a character may span two reads.
    tail: [u8; 2],
    pub(crate) invalid: Option<InvalidLines>,
}

impl<R> Watched<R> {
    pub(crate) const fn new(input: R, line_end: u8) -> Self {
        Watched { input, line_end, line: 1, last_invalid_line: 0, tail: [0; 2], invalid: None }
    }

    fn pass(&mut self, bytes: &[u8]) {
        self.line += memchr_iter(self.line_end, bytes).count() as u64;
        self.tail = match *bytes {
            [] => self.tail,
            [last] => [self.tail[1], last],
            [.., before, last] => [before, last],
        };
    }
}

impl<R: Read> Read for Watched<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        let mut passed = 0;
        // U+FFFD is EF BF BD in UTF-8.
        for at in memchr_iter(0xbd, &buffer[..read]) {
            self.pass(&buffer[std::mem::replace(&mut passed, at)..at]);
            if self.tail == [0xef, 0xbf] && self.last_invalid_line != self.line {
                self.last_invalid_line = self.line;
                self.invalid.get_or_insert(InvalidLines { count: 0, first: self.line }).count += 1;
            }
        }
        self.pass(&buffer[passed..read]);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_counts_once_however_the_bytes_arrive() {
        let text = "½\n\u{fffd}\u{fffd}\nb\nc\u{fffd}";
        for size in [1, 2, 3, 100] {
            let mut watched = Watched::new(text.as_bytes(), b'\n');
            while watched.read(&mut vec![0; size]).is_ok_and(|read| read > 0) {}
            assert_eq!(watched.invalid, Some(InvalidLines { count: 2, first: 2 }));
        }
    }
}
