//! HTML tables, and escaping.

/// Escapes text for an element or a double-quoted attribute.
pub fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}

/// An element named `tag` for each of the texts, which are escaped.
pub fn cells(tag: &str, texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    texts.into_iter().map(|text| format!("<{tag}>{}</{tag}>", escaped(text.as_ref()))).collect()
}

/// A table, which is written with `Display`. All fields are markup, so text in them must already be escaped.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The CSS class.
    pub class: Option<&'static str>,
    /// The contents of the `<caption>`.
    pub caption: Option<String>,
    /// The `<th>` elements of the first row.
    pub headings: String,
    /// The `<tr>` elements of the body.
    pub rows: String,
}

impl Table {
    /// A table of plain text, whose first row has the headings.
    pub fn of_text(rows: &[Vec<String>]) -> Table {
        Table {
            headings: cells("th", rows.first().into_iter().flatten()),
            rows: rows.iter().skip(1).map(|row| format!("<tr>{}</tr>", cells("td", row))).collect(),
            ..Table::default()
        }
    }
}

impl std::fmt::Display for Table {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.class {
            Some(class) => write!(f, "<table class=\"{class}\">")?,
            None => f.write_str("<table>")?,
        }
        if let Some(caption) = &self.caption {
            write!(f, "<caption>{caption}</caption>")?;
        }
        write!(f, "<thead><tr>{}</tr></thead><tbody>{}</tbody></table>", self.headings, self.rows)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn text_in_a_table_is_escaped() {
        assert_eq!(
            super::Table::of_text(&[vec!["a&b".to_owned()], vec!["<i>".to_owned()]]).to_string(),
            "<table><thead><tr><th>a&amp;b</th></tr></thead><tbody><tr><td>&lt;i&gt;</td></tr></tbody></table>"
        );
    }
}
