//! Splits a URL fragment into keys, repairs damage from email and chat apps, and handles compression.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use switchyard_actions::fragment::{MOST_CHARS, Pairs, pairs};

use super::LinkError;
use super::limits::{MOST_INFLATED, TOO_LARGE, TOO_LONG};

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
    // Through flate2, the bytes would depend on the backend that other crates select.
    URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(text.as_bytes(), 9))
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
    match decompress_to_vec_zlib_with_limit(&bytes, most) {
        Ok(text) => String::from_utf8(text).map_err(|_| LinkError::Damaged),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(TOO_LARGE),
        _ => Err(LinkError::Damaged),
    }
}
