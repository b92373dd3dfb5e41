//! Finds the figures in an article, so that an author describes each one only once.

use crate::description::Attributes;

/// The attributes of each `<switch-yard figure=…>` element and each Hugo shortcode for one, in order.
pub fn figures_in(article: &str) -> Vec<Attributes> {
    let mut figures = Vec::new();
    let mut rest = article;
    while let Some((_, after)) = rest.split_once('<') {
        rest = after;
        if let Some(comment) = after.strip_prefix("!--") {
            rest = comment.split_once("-->").map_or("", |(_, after)| after);
        }
        let element = after.strip_prefix("switch-yard").map(|tag| (tag, true));
        let tag = element.or_else(|| Some((after.trim_start().strip_prefix("switchyard")?, false)));
        if let Some((tag, is_html)) = tag.filter(|(tag, _)| tag.starts_with(char::is_whitespace)) {
            let attributes;
            (attributes, rest) = read_attributes(tag, is_html);
            figures.extend(attributes.contains_key("figure").then_some(attributes));
        }
    }
    figures
}

/// Reads up to the end of the tag, and returns the rest of the text too.
fn read_attributes(mut text: &str, is_html: bool) -> (Attributes, &str) {
    let ends_word = |letter: char| letter.is_whitespace() || letter == '>';
    let mut attributes = Attributes::new();
    loop {
        text = text.trim_start();
        if text.is_empty() || text.starts_with('>') {
            return (attributes, text);
        }
        let (name, mut value);
        (name, text) =
            text.split_at(text.find(|letter| ends_word(letter) || letter == '=').unwrap_or(text.len()));
        value = "";
        if let Some(after) = text.trim_start().strip_prefix('=').map(str::trim_start) {
            (value, text) = match after.chars().next().filter(|quote| "\"'`".contains(*quote)) {
                Some(quote) => after[1..].split_once(quote).unwrap_or((&after[1..], "")),
                None => after.split_at(after.find(ends_word).unwrap_or(after.len())),
            };
        }
        attributes
            .insert(name.to_ascii_lowercase(), if is_html { unescaped(value) } else { value.to_owned() });
    }
}

/// Decodes the character references that site generators write.
fn unescaped(value: &str) -> String {
    let references = [
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&#39;", "'"),
        ("&#10;", "\n"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"),
    ];
    references.iter().fold(value.to_owned(), |text, (reference, letter)| text.replace(reference, letter))
}
