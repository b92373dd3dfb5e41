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

/// A CSV row without its line ending, in which text stays text.
///
/// Many spreadsheets also split at semicolons and tabs, which would start a new cell in the middle of a name. The `csv`
/// crate can't be told to quote those.
pub fn csv_row(cells: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut row = String::new();
    for cell in cells {
        let cell = text_cell(cell.as_ref());
        if cell.bytes().any(|byte| b",;\t\"\r\n".contains(&byte)) {
            row.extend(["\"", &cell.replace('"', "\"\""), "\""]);
        } else {
            row.push_str(&cell);
        }
        row.push(',');
    }
    row.pop();
    row
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_separator_starts_a_formula() {
        let row = csv_row(["x;=1+1;", "x\t=1", "=1", "-1", "", "a,\"b\""]);
        assert_eq!(row, "\"x;=1+1;\",\"x\t=1\",'=1,-1,,\"a,\"\"b\"\"\"");
    }
}
