//! Rows of CSV as strings, for tables that are built in memory.

use csv::{QuoteStyle, WriterBuilder};

/// One row without its line ending. Every field is quoted, so that a spreadsheet can't split one at a semicolon or a tab.
pub fn quoted_line(fields: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut writer = WriterBuilder::new().quote_style(QuoteStyle::Always).from_writer(Vec::new());
    // Writing one record to a vector can't fail.
    let _ = writer.write_record(&fields.into_iter().collect::<csv::StringRecord>());
    let mut line = String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned();
    line.pop();
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn separators_and_quotes_stay_inside_their_field() {
        let fields = ["a;b", "", "c,\"d\""];
        assert_eq!(quoted_line(fields), r#""a;b","","c,""d""""#);
    }
}
