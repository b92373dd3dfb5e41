//! Decodes a file's text, whatever its encoding and compression.

use crate::error::ReadError;
use crate::source::Source;

/// Where Windows-1252 differs from Latin-1: the bytes from 0x80.
const WINDOWS_1252: &str = "€\u{fffd}‚ƒ„…†‡ˆ‰Š‹Œ\u{fffd}Ž\u{fffd}\u{fffd}‘’“”•–—˜™š›œ\u{fffd}žŸ";

/// Decodes a file in UTF-8, UTF-16 or Windows-1252 (Latin-1), which may be gzipped. The result has no byte order mark,
/// and its lines end in `\n`. A file of only whitespace gives an empty string. `name` is the file name used in
/// messages.
///
/// # Errors
/// When the bytes aren't text, or the text exceeds 512 MiB.
pub fn text_of(name: &str, bytes: &[u8]) -> Result<String, ReadError> {
    let text = match Source::open(name, Box::new(bytes)) {
        Err(ReadError::Empty { .. }) => return Ok(String::new()),
        opened => opened?.whole()?,
    };
    Ok(with_line_feeds(text))
}

pub(crate) fn with_line_feeds(text: String) -> String {
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text }
}

/// Decodes UTF-8, reading invalid bytes as Windows-1252. Unlike U+FFFD, that keeps different names distinct.
pub(crate) fn decoded(bytes: &[u8]) -> String {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return text.to_owned();
    }
    let letter = |&byte: &u8| WINDOWS_1252.chars().nth(usize::from(byte & 0x7f)).unwrap_or(char::from(byte));
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(letter));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_however_it_was_saved() {
        let utf16 = |text: &str, unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
        let saved: [Vec<u8>; 6] = [
            "\u{feff}Jörg\r\n€\r\n".into(),
            "Jörg\r€\r".into(),
            b"J\xf6rg\n\x80\n".into(),
            utf16("\u{feff}Jörg\r\n€\r\n", u16::to_le_bytes),
            utf16("Jörg\n€\n", u16::to_le_bytes),
            utf16("Jörg\n€\n", u16::to_be_bytes),
        ];
        for bytes in saved {
            assert_eq!(text_of("f", &bytes).as_deref(), Ok("Jörg\n€\n"), "{bytes:?}");
        }
        assert_eq!(text_of("f", b"").as_deref(), Ok(""));
    }
}
