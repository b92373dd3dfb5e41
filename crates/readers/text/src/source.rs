//! A file as a stream of lines: unpacked, as text, numbered, and only one line of it in memory.

use std::io::{BufRead, BufReader, Cursor, Read};

use memchr::{memchr, memchr_iter};

use crate::error::ReadError;
use crate::text::{decoded, with_line_feeds};
use crate::{binary, unpack, utf16};

/// How many bytes are used to detect the format.
const HEAD_BYTES: u64 = 1 << 18;
/// The maximum length of a line.
const LINE_MAX_MIB: u64 = 16;
/// The maximum size of a document that has to be read whole.
const WHOLE_MAX_MIB: u64 = 512;
const MIB: u64 = 1 << 20;

/// An open file.
pub struct Source<'a> {
    file: String,
    input: Box<dyn BufRead + 'a>,
    /// The beginning of the text.
    head: String,
    /// The byte that ends a line.
    line_end: u8,
    line: Vec<u8>,
    mended: String,
    number: u64,
    offset: u64,
    not_utf8: Option<(u64, u64)>,
}

impl<'a> Source<'a> {
    /// Reads the start of a file, and decompresses it if needed.
    pub fn open(file: &str, input: Box<dyn BufRead + 'a>) -> Result<Source<'a>, ReadError> {
        let (head, complete, input) = behead(file, input)?;
        let (head, complete, input) = match unpack::packer(&head) {
            None => (head, complete, input),
            Some("gzip") => {
                let packed = Cursor::new(head).chain(input);
                behead(file, Box::new(BufReader::new(unpack::gzip(file, packed))))?
            }
            Some(tool) => return Err(ReadError::Compressed { file: file.to_owned(), tool }),
        };
        if let Some(kind) = binary::kind_of(&head) {
            return Err(ReadError::other_kind(file, kind));
        }
        // Windows' shells write what a command prints as UTF-16.
        let (head, complete, input) = if let Some(order) = utf16::byte_order(&head) {
            let text = utf16::Decoder::new(Cursor::new(head).chain(input), order);
            behead(file, Box::new(BufReader::new(text)))?
        } else {
            (head, complete, input)
        };
        if let Some(offset) = memchr(0, &head) {
            return Err(ReadError::Binary { file: file.to_owned(), offset: offset as u64 });
        }
        let marked = head.starts_with(b"\xef\xbb\xbf");
        let text = if marked { head.get(3..).unwrap_or_default() } else { &head[..] };
        if complete && text.iter().all(u8::is_ascii_whitespace) {
            return Err(ReadError::Empty { file: file.to_owned() });
        }
        let line_end = line_end(text);
        let whole_lines = match (complete, text.iter().rposition(|&byte| byte == line_end)) {
            (false, Some(end)) => text.get(..end).unwrap_or_default(),
            _ => text,
        };
        let shown = decoded(whole_lines);
        let shown = if line_end == b'\r' { with_line_feeds(shown) } else { shown };
        let mut rest = Cursor::new(head);
        if marked {
            rest.set_position(3);
        }
        Ok(Source {
            file: file.to_owned(),
            input: Box::new(rest.chain(input)),
            head: shown,
            line_end,
            line: Vec::new(),
            mended: String::new(),
            number: 0,
            offset: if marked { 3 } else { 0 },
            not_utf8: None,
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
        if let Some(at) = memchr(0, &self.line) {
            return Err(ReadError::Binary { file: self.file.clone(), offset: self.offset + at as u64 });
        }
        self.offset += read;
        let bytes = self.line.strip_suffix(b"\n").unwrap_or(&self.line);
        let bytes = bytes.strip_suffix(b"\r").unwrap_or(bytes);
        let text = match std::str::from_utf8(bytes) {
            Ok(text) => text,
            Err(_) => {
                let (count, _) = self.not_utf8.get_or_insert((0, self.number));
                *count += 1;
                self.mended = decoded(bytes);
                &self.mended
            }
        };
        Ok(Some((self.number, text)))
    }

    /// The bytes that are left, unpacked and in UTF-8.
    pub fn reader(&mut self) -> &mut dyn BufRead {
        &mut self.input
    }

    /// All of the text that is left, for formats that can't be read line by line.
    pub fn whole(&mut self) -> Result<String, ReadError> {
        let mut bytes = Vec::new();
        let read = self.reader().take(WHOLE_MAX_MIB * MIB + 1).read_to_end(&mut bytes);
        let read = read.map_err(|error| ReadError::of_io(&self.file, error))? as u64;
        if read > WHOLE_MAX_MIB * MIB {
            return Err(ReadError::TooLarge { file: self.file.clone(), mebibytes: WHOLE_MAX_MIB });
        }
        if let Some(at) = bytes.iter().position(|&byte| byte == 0) {
            return Err(ReadError::Binary { file: self.file.clone(), offset: self.offset + at as u64 });
        }
        String::from_utf8(bytes).or_else(|error| {
            let bytes = error.into_bytes();
            self.not_utf8 = Some(lines_not_utf8(&bytes));
            Ok(decoded(&bytes))
        })
    }

    /// The number of lines read so far with invalid UTF-8, and the first such line.
    pub fn not_utf8(&self) -> Option<(u64, u64)> {
        self.not_utf8
    }
}

/// The first bytes, whether they are the whole input, and a reader for the rest.
type Beheaded<'a> = (Vec<u8>, bool, Box<dyn BufRead + 'a>);

fn behead<'a>(file: &str, mut input: Box<dyn BufRead + 'a>) -> Result<Beheaded<'a>, ReadError> {
    let mut head = Vec::new();
    let read = (&mut input).take(HEAD_BYTES).read_to_end(&mut head);
    read.map_err(|error| ReadError::of_io(file, error))?;
    let complete = (head.len() as u64) < HEAD_BYTES;
    Ok((head, complete, input))
}

/// Detects the byte that ends lines. Spreadsheets on a Mac end lines with a carriage return alone.
fn line_end(text: &[u8]) -> u8 {
    let alone = memchr_iter(b'\r', text).filter(|at| !matches!(text.get(at + 1), Some(b'\n' | b'\r')));
    if alone.count() > memchr_iter(b'\n', text.trim_ascii_end()).count() { b'\r' } else { b'\n' }
}

fn lines_not_utf8(bytes: &[u8]) -> (u64, u64) {
    let bad = |line: &&[u8]| std::str::from_utf8(line).is_err();
    let lines = bytes.split(|&byte| byte == b'\n');
    let first = lines.clone().position(|line| bad(&line)).unwrap_or(0);
    (lines.filter(bad).count() as u64, first as u64 + 1)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use flate2::Compression;
    use flate2::write::GzEncoder;
    use std::io::Write as _;

    fn packed(bytes: &[u8]) -> Vec<u8> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::new(1));
        encoder.write_all(bytes).unwrap();
        encoder.finish().unwrap()
    }

    fn lines(bytes: &[u8]) -> Result<Vec<(u64, String)>, ReadError> {
        let mut source = Source::open("f", Box::new(bytes))?;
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
    fn compression_bombs_and_damaged_archives_are_refused() {
        let bomb = packed(&vec![b'\n'; 100 << 20]);
        let said = lines(&bomb).unwrap_err().to_string();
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
        assert_eq!(lines(&bytes).unwrap_err(), ReadError::Binary { file: "f".to_owned(), offset: 500_000 });
    }

    #[test]
    fn an_endless_line_is_refused() {
        let said = lines(&vec![b'x'; (17 << 20) + 1]).unwrap_err().to_string();
        insta::assert_snapshot!(said, @"f, line 1: the line is longer than 16 MiB; expected one job per line");
    }
}
