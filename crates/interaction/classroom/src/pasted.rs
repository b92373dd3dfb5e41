//! A submission as text, for students who can't download a file. It survives a course site's editor and its HTML export.

use switchyard_link::{deflate, inflate_up_to};

use crate::submission::MOST_BYTES;

const BEGIN: &str = switchyard_traces::SUBMISSION_TEXT_MARK;
const END: &str = "END-SWITCHYARD-SUBMISSION";
const LINE_LENGTH: usize = 64;
const DAMAGED: &str = "The pasted text is incomplete or was changed.";

pub(crate) fn write(data: &str) -> String {
    // Standard Base64, because editors turn hyphens into dashes and underscores into italics.
    let packed = deflate(data).replace('-', "+").replace('_', "/");
    let lines: Vec<_> = packed.as_bytes().chunks(LINE_LENGTH).map(String::from_utf8_lossy).collect();
    format!("{BEGIN}\n{}\n{END}\n", lines.join("\n"))
}

/// Ignores tags, white space and the marks of a quoted email.
pub(crate) fn read(text: &str) -> Result<String, String> {
    let (body, _) = text.split_once(BEGIN).and_then(|(_, rest)| rest.split_once(END)).ok_or(DAMAGED)?;
    let (mut packed, mut chars) = (String::new(), body.chars());
    while let Some(next) = chars.next() {
        let plain = match next {
            '<' => chars.find(|c| *c == '>'),
            '&' => entity(&chars.by_ref().take_while(|c| *c != ';').collect::<String>()),
            other => Some(other),
        };
        packed.extend(plain.filter(|c| c.is_ascii_alphanumeric() || "+/".contains(*c)));
    }
    inflate_up_to(&packed.replace('+', "-").replace('/', "_"), MOST_BYTES).map_err(|_| DAMAGED.to_owned())
}

fn entity(name: &str) -> Option<char> {
    match name.to_ascii_lowercase().as_str() {
        "plus" | "#43" | "#x2b" => Some('+'),
        "sol" | "#47" | "#x2f" => Some('/'),
        _ => None,
    }
}
