//! Reads UTF-16 as UTF-8. `encoding_rs` would add the tables of all its encodings to the page's download.

use std::io::{self, Cursor, Read};

const CHUNK_BYTES: u64 = 1 << 16;

/// Makes a code unit of two bytes.
type ByteOrder = fn([u8; 2]) -> u16;

/// The byte order of a text that begins with UTF-16's byte order mark, or with three Latin letters in UTF-16.
pub(crate) fn byte_order(head: &[u8]) -> Option<ByteOrder> {
    match head {
        [0xff, 0xfe, ..] | [9..=255, 0, 9..=255, 0, 9..=255, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 9..=255, 0, 9..=255, 0, 9..=255, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

/// A stream of UTF-8. An unpaired surrogate or a last odd byte becomes U+FFFD.
pub(crate) struct Decoder<R> {
    input: R,
    order: ByteOrder,
    /// A leading surrogate at the end of a chunk waits for the next one.
    leading: Option<u16>,
    decoded: Cursor<String>,
}

impl<R: Read> Decoder<R> {
    pub(crate) fn new(input: R, order: ByteOrder) -> Self {
        Decoder { input, order, leading: None, decoded: Cursor::default() }
    }

    fn next_chunk(&mut self) -> io::Result<String> {
        let mut bytes = Vec::new();
        let is_full = (&mut self.input).take(CHUNK_BYTES).read_to_end(&mut bytes)? as u64 == CHUNK_BYTES;
        let (pairs, odd) = bytes.as_chunks();
        let mut units: Vec<u16> =
            self.leading.into_iter().chain(pairs.iter().copied().map(self.order)).collect();
        self.leading = units.pop_if(|unit| is_full && (0xd800..0xdc00).contains(unit));
        let mut text = String::from_utf16_lossy(&units);
        if !odd.is_empty() {
            text.push(char::REPLACEMENT_CHARACTER);
        }
        Ok(text)
    }
}

impl<R: Read> Read for Decoder<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.decoded.position() == self.decoded.get_ref().len() as u64 {
            self.decoded = Cursor::new(self.next_chunk()?);
        }
        self.decoded.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn decoded(bytes: &[u8]) -> String {
        io::read_to_string(Decoder::new(bytes, u16::from_le_bytes)).unwrap()
    }

    #[test]
    fn a_surrogate_pair_may_span_two_chunks() {
        let text = format!("a{}", "\u{1f600}".repeat(CHUNK_BYTES as usize));
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert!(decoded(&bytes) == text);
    }

    #[test]
    fn a_text_that_is_cut_short_ends_in_a_replacement_character() {
        assert_eq!(decoded(b"a\0b"), "a\u{fffd}");
        assert_eq!(decoded(b"a\0\x3d\xd8"), "a\u{fffd}");
    }
}
