//! A file as a stream of text. This is the only place where a user's bytes are decoded.

use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use encoding_rs_io::DecodeReaderBytesBuilder;
use memchr::{memchr, memchr_iter};

use crate::error::ReadError;
use crate::invalid::{InvalidLines, Watched};
use crate::{binary, unpack};

/// How many bytes are used to detect a file's kind.
const HEAD_BYTES: usize = 1 << 18;
const BUFFER_BYTES: usize = 1 << 16;
/// The maximum length of a line.
const LINE_MAX_MIB: u64 = 16;
const MIB: u64 = 1 << 20;

/// An open file.
pub struct Source<'a> {
    file: String,
    input: BufReader<Watched<Box<dyn Read + 'a>>>,
    /// The beginning of the text.
    head: String,
    /// The byte that ends a line.
    line_end: u8,
    line: Vec<u8>,
    number: u64,
}

impl<'a> Source<'a> {
    /// The maximum size of a file that has to be read whole.
    pub const WHOLE_MAX_MIB: u64 = 512;

    /// Opens a file, which may be compressed. `file` is its name in messages.
    pub fn open(file: &str, input: impl Read + 'a) -> Result<Source<'a>, ReadError> {
        Source::decode(file, unpack::decompressed(file, input)?)
    }

    /// Opens a file in UTF-8, or in UTF-16 with a byte order mark. Invalid bytes become U+FFFD.
    pub fn decode(file: &str, input: impl Read + 'a) -> Result<Source<'a>, ReadError> {
        let (head, input) = peek(file, input)?;
        if let Some(kind) = binary::kind_of(&head) {
            return Err(ReadError::other_kind(file, kind));
        }
        let mut decoder = DecodeReaderBytesBuilder::new();
        decoder.encoding(Some(encoding_rs::UTF_8)).bom_override(true).strip_bom(true);
        Source::of_utf8(file, Box::new(decoder.build(input)))
    }

    /// Opens a text that is decoded already. The page uses only this, because the decoder would add the tables of all
    /// its encodings to the download.
    pub fn of_text(file: &str, text: impl Into<Cow<'a, str>>) -> Result<Source<'a>, ReadError> {
        let input: Box<dyn Read> = match text.into() {
            Cow::Borrowed(text) => Box::new(text.as_bytes()),
            Cow::Owned(text) => Box::new(Cursor::new(text)),
        };
        Source::of_utf8(file, input)
    }

    fn of_utf8(file: &str, input: Box<dyn Read + 'a>) -> Result<Source<'a>, ReadError> {
        let (start, input) = peek(file, input)?;
        check_no_nulls(file, &start, 1)?;
        let line_end = line_end(&start);
        let head = String::from_utf8_lossy(&start);
        let head = if start.len() < HEAD_BYTES { &head } else { whole_lines(&head, line_end) }.to_owned();
        Ok(Source {
            file: file.to_owned(),
            input: BufReader::with_capacity(BUFFER_BYTES, Watched::new(input, line_end)),
            head: if line_end == b'\r' { with_line_feeds(head) } else { head },
            line_end,
            line: Vec::new(),
            number: 0,
        })
    }

    /// The file's name in messages.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// The first complete lines.
    pub fn head(&self) -> &str {
        &self.head
    }

    /// Fails if the head has nothing but whitespace.
    pub fn non_empty(self) -> Result<Self, ReadError> {
        if self.head.trim().is_empty() {
            return Err(ReadError::Empty { file: self.file });
        }
        Ok(self)
    }

    /// The next line without its end, and its number, from 1.
    pub fn next_line(&mut self) -> Result<Option<(u64, &str)>, ReadError> {
        self.line.clear();
        let most = LINE_MAX_MIB * MIB;
        let mut input = (&mut self.input).take(most + 1);
        let read = input.read_until(self.line_end, &mut self.line);
        let read = read.map_err(|error| ReadError::of_io(&self.file, error))? as u64;
        if read == 0 {
            return Ok(None);
        }
        self.number += 1;
        if read > most {
            let (file, line) = (self.file.clone(), self.number);
            return Err(ReadError::LongLine { file, line, mebibytes: LINE_MAX_MIB });
        }
        check_no_nulls(&self.file, &self.line, self.number)?;
        let bytes = self.line.strip_suffix(b"\n").unwrap_or(&self.line);
        let text = str::from_utf8(bytes.strip_suffix(b"\r").unwrap_or(bytes));
        Ok(Some((self.number, text.map_err(|error| ReadError::of_io(&self.file, io::Error::other(error)))?)))
    }

    /// The text that is left, in UTF-8.
    pub fn reader(&mut self) -> &mut dyn BufRead {
        &mut self.input
    }

    /// All of the text that is left, with lines that end in `\n`.
    pub fn whole(&mut self) -> Result<String, ReadError> {
        self.whole_up_to(Self::WHOLE_MAX_MIB)
    }

    /// Like [`Source::whole`], with another limit.
    pub fn whole_up_to(&mut self, mebibytes: u64) -> Result<String, ReadError> {
        let bytes = unpack::read_up_to(&self.file, &mut self.input, mebibytes)?;
        check_no_nulls(&self.file, &bytes, self.number + 1)?;
        let text = String::from_utf8(bytes)
            .map_err(|error| ReadError::of_io(&self.file, io::Error::other(error)))?;
        Ok(with_line_feeds(text))
    }

    /// The lines with invalid bytes, among those that have been read.
    pub fn invalid_lines(&self) -> Option<InvalidLines> {
        self.input.get_ref().invalid
    }
}

/// The whole text of a file, as [`Source::open`] reads it.
pub fn text_of(file: &str, bytes: &[u8]) -> Result<String, ReadError> {
    Source::open(file, bytes)?.whole()
}

/// The part of a text that decides its kind.
pub fn head_of(text: &str) -> &str {
    if text.len() <= HEAD_BYTES {
        text
    } else {
        whole_lines(&text[..text.floor_char_boundary(HEAD_BYTES)], b'\n')
    }
}

/// The first bytes of `input`, and a reader for all of it.
pub fn peek<'a>(file: &str, mut input: impl Read + 'a) -> Result<(Vec<u8>, Box<dyn Read + 'a>), ReadError> {
    let mut head = Vec::new();
    (&mut input)
        .take(HEAD_BYTES as u64)
        .read_to_end(&mut head)
        .map_err(|error| ReadError::of_io(file, error))?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(input))))
}

fn whole_lines(start: &str, line_end: u8) -> &str {
    start.rsplit_once(char::from(line_end)).map_or(start, |(lines, _)| lines)
}

fn with_line_feeds(text: String) -> String {
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text }
}

fn check_no_nulls(file: &str, bytes: &[u8], first_line: u64) -> Result<(), ReadError> {
    let Some(at) = memchr(0, bytes) else { return Ok(()) };
    let line = first_line + memchr_iter(b'\n', &bytes[..at]).count() as u64;
    Err(ReadError::Binary { file: file.to_owned(), line })
}

/// Detects the byte that ends lines. Spreadsheets on a Mac end lines with a carriage return alone.
fn line_end(text: &[u8]) -> u8 {
    let alone = memchr_iter(b'\r', text).filter(|at| !matches!(text.get(at + 1), Some(b'\n' | b'\r')));
    if alone.count() > memchr_iter(b'\n', text.trim_ascii_end()).count() { b'\r' } else { b'\n' }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use flate2::Compression;
    use flate2::write::GzEncoder;
    use std::io::Write as _;

    fn packed(bytes: &[u8]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(bytes).unwrap();
        encoder.finish().unwrap()
    }

    fn lines(bytes: &[u8]) -> Result<Vec<(u64, String)>, ReadError> {
        let mut source = Source::open("f", bytes)?;
        let mut lines = Vec::new();
        while let Some((number, line)) = source.next_line()? {
            lines.push((number, line.to_owned()));
        }
        Ok(lines)
    }

    #[test]
    fn lines_are_the_same_with_and_without_compression() {
        let long = "12 34 56\n".repeat(100_000);
        for text in ["a\r\n\nb", "a\n", "\u{feff}a\n b \n", long.as_str()] {
            let expected: Vec<(u64, String)> =
                (1..).zip(text.trim_start_matches('\u{feff}').lines().map(str::to_owned)).collect();
            assert_eq!(lines(text.as_bytes()).unwrap(), expected);
            assert_eq!(lines(&packed(text.as_bytes())).unwrap(), expected);
        }
        let utf16 =
            |bytes: fn(u16) -> [u8; 2]| "\u{feff}a\né\n".encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        for bytes in [utf16(u16::to_le_bytes), utf16(u16::to_be_bytes), packed(&utf16(u16::to_le_bytes))] {
            assert_eq!(lines(&bytes).unwrap(), [(1, "a".to_owned()), (2, "é".to_owned())]);
        }
        // Concatenated gzip members form one file.
        let two = [packed(b"a\n"), packed(b"b\n")].concat();
        assert_eq!(lines(&two).unwrap(), [(1, "a".to_owned()), (2, "b".to_owned())]);
    }

    #[test]
    fn a_text_is_the_same_however_it_was_saved() {
        let utf16 =
            |unit: fn(u16) -> [u8; 2]| "\u{feff}Jörg\r\n€\r\n".encode_utf16().flat_map(unit).collect();
        let saved: [Vec<u8>; 4] = [
            "\u{feff}Jörg\r\n€\r\n".into(),
            "Jörg\r€\r".into(),
            utf16(u16::to_le_bytes),
            utf16(u16::to_be_bytes),
        ];
        for bytes in saved {
            for bytes in [packed(&bytes), zstd::encode_all(&bytes[..], 0).unwrap(), bytes] {
                assert_eq!(text_of("f", &bytes).as_deref(), Ok("Jörg\n€\n"), "{bytes:?}");
            }
        }
        assert_eq!(text_of("f", b"").as_deref(), Ok(""));
    }

    #[test]
    fn other_encodings_are_not_guessed() {
        let mut source = Source::open("f", &b"a\nJ\xf6rg\n"[..]).unwrap();
        assert_eq!(source.whole().unwrap(), "a\nJ\u{fffd}rg\n");
        assert_eq!(source.invalid_lines(), Some(InvalidLines { count: 1, first: 2 }));
        assert_eq!(text_of("f", b"a\0b\0c\0"), Err(ReadError::Binary { file: "f".to_owned(), line: 1 }));
    }

    #[test]
    fn compression_bombs_and_damaged_archives_are_refused() {
        let bomb = packed(&vec![b'x'; 1 << 20]).repeat(100);
        let said = text_of("f", &bomb).map(drop).unwrap_err().to_string();
        assert!(said.starts_with("f expands to more than 200 times its size ("), "{said}");
        let mut torn = packed("12 34\n".repeat(100_000).as_bytes());
        torn.truncate(torn.len() / 2);
        let said = lines(&torn).unwrap_err().to_string();
        assert!(said.starts_with("f can't be decompressed (gzip): "), "{said}");
        let said = lines(b"\x1f\x8b\x08rest").unwrap_err().to_string();
        assert!(said.starts_with("f can't be decompressed (gzip): "), "{said}");
        assert!(lines(b"BZh9").unwrap_err().to_string().contains("compressed (bzip2)"));
    }

    #[test]
    fn zero_bytes_are_found_anywhere() {
        let mut bytes = b"1 2 3\n".repeat(100_000);
        bytes[500_000] = 0;
        assert_eq!(lines(&bytes).unwrap_err(), ReadError::Binary { file: "f".to_owned(), line: 83_334 });
    }

    #[test]
    fn an_endless_line_is_refused() {
        let said = lines(&vec![b'x'; (17 << 20) + 1]).unwrap_err().to_string();
        insta::assert_snapshot!(said, @"f, line 1: the line is longer than 16 MiB; expected one job per line");
    }
}
