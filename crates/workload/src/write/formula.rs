//! Keeps a spreadsheet from computing a name that looks like a formula (OWASP, "CSV Injection").

use std::borrow::Cow;

/// A text as a CSV cell: with an apostrophe before it where a spreadsheet would take it for a formula.
pub fn text_cell(text: &str) -> Cow<'_, str> {
    // Look past leading apostrophes, so that a reader can always remove exactly one.
    let bare = text.trim_start_matches('\'');
    let is_formula = bare.starts_with(['=', '+', '-', '@', '\t', '\r'])
        && text != "-"
        && !text.parse().is_ok_and(f64::is_finite);
    if is_formula { format!("'{text}").into() } else { text.into() }
}
