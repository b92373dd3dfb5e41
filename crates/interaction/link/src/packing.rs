//! Splits a URL fragment into keys, repairs damage from email and chat apps, and handles compression.

use std::io::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::write::ZlibEncoder;
use flate2::{Compression, Decompress, FlushDecompress, Status};

use super::LinkError;
use super::limits::{MOST_CHARS, MOST_INFLATED, TOO_LARGE, TOO_LONG};

/// Key-value pairs in their original order.
pub(super) type Pairs = Vec<(String, String)>;

pub(super) fn pairs(text: &str) -> Pairs {
    form_urlencoded::parse(text.as_bytes()).into_owned().collect()
}

/// Parses a fragment or a whole URL, undoing the changes that email and chat apps make.
pub(super) fn repaired_pairs(text: &str) -> Result<Pairs, LinkError> {
    if text.len() > MOST_CHARS {
        return Err(TOO_LONG);
    }
    let mut text = text.split_once('#').map_or(text, |(_, fragment)| fragment).to_owned();
    // Newsletters append tracking parameters even after a fragment.
    text.truncate(text.find("?utm_").unwrap_or(text.len()));
    // The whole fragment may have been percent-encoded once or twice.
    for _ in 0..2 {
        if !text.contains(['=', '&']) {
            text = pairs(&text).pop().unwrap_or_default().0;
        }
    }
    let mut pairs = pairs(&text);
    for (key, value) in &mut pairs {
        *key = key.trim().trim_start_matches("amp;").to_owned();
        // Whitespace comes from wrapped lines, except in JSON, and where a space is the decoded plus sign between two parameters.
        let has_parameters = ["what_if", "param", "left_change", "right_change"].contains(&key.as_str())
            && value.contains('=');
        if !value.contains('{') && !["policy", "step", "compare", "left", "right"].contains(&key.as_str()) {
            value.retain(|c| !c.is_whitespace() || (c == ' ' && has_parameters));
        }
    }
    if let Some((_, last)) = pairs.last_mut() {
        last.truncate(last.trim_end_matches(|c| ".,;:!?)]>\"'*”’» \r\n".contains(c)).len());
    }
    Ok(pairs)
}

/// Compresses text with zlib, and encodes it as URL-safe Base64.
pub fn deflate(text: &str) -> String {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    // Writing to memory does not fail.
    let bytes = encoder.write_all(text.as_bytes()).and_then(|()| encoder.finish());
    URL_SAFE_NO_PAD.encode(bytes.unwrap_or_default())
}

pub(super) fn inflate(packed: &str) -> Result<String, LinkError> {
    inflate_up_to(packed, MOST_INFLATED)
}

/// The reverse of [`deflate`].
///
/// # Errors
/// When the data is damaged, or the text has more than `most` bytes.
pub fn inflate_up_to(packed: &str, most: usize) -> Result<String, LinkError> {
    let bytes = URL_SAFE_NO_PAD.decode(packed.trim_end_matches('=')).map_err(|_| LinkError::Damaged)?;
    let mut text = Vec::with_capacity(most + 1);
    match Decompress::new(true).decompress_vec(&bytes, &mut text, FlushDecompress::None) {
        _ if text.len() > most => Err(TOO_LARGE),
        Ok(Status::StreamEnd) => String::from_utf8(text).map_err(|_| LinkError::Damaged),
        _ => Err(LinkError::Damaged),
    }
}
