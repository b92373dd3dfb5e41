//! Finds the figures in an article, so that an author describes each one only once.

use html5gum::{Token, Tokenizer};

use crate::description::Attributes;

/// The attributes of each `<switch-yard figure=…>` element and each Hugo shortcode for one, in order.
pub fn figures_in(article: &str) -> Vec<Attributes> {
    let mut figures = Vec::new();
    let mut rest = article;
    // An article may be Markdown, whose stray brackets and code would mislead a tokenizer that read all of it.
    while let Some(start) = rest.find('<') {
        let tag = &rest[start..];
        rest = &tag[1..];
        if let Some(comment) = rest.strip_prefix("!--") {
            rest = comment.split_once("-->").map_or("", |(_, after)| after);
        } else if rest.starts_with("switch-yard") {
            figures.extend(element(tag));
        } else if let Some(arguments) = rest.trim_start().strip_prefix("switchyard") {
            figures.extend(arguments.starts_with(char::is_whitespace).then(|| shortcode(arguments)));
        }
    }
    figures.retain(|attributes| attributes.contains_key("figure"));
    figures
}

fn element(html: &str) -> Option<Attributes> {
    // Browsers accept what the standard calls errors, such as an equals sign in an unquoted value.
    let first = Tokenizer::new(html).flatten().find(|token| !matches!(token, Token::Error(_)));
    let Some(Token::StartTag(tag)) = first else { return None };
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (**tag.name == *b"switch-yard")
        .then(|| tag.attributes.iter().map(|(name, value)| (text(name), text(value))).collect())
}

/// A shortcode isn't HTML: it has no character references, and backticks can quote a value.
fn shortcode(mut text: &str) -> Attributes {
    let mut attributes = Attributes::new();
    while let Some((name, after)) = text.split_once('=').filter(|(name, _)| !name.contains('>')) {
        let after = after.trim_start();
        let value;
        (value, text) = match after.chars().next().filter(|quote| "\"'`".contains(*quote)) {
            Some(quote) => after[1..].split_once(quote).unwrap_or((&after[1..], "")),
            None => after.split_at(
                after.find(|letter: char| letter.is_whitespace() || letter == '>').unwrap_or(after.len()),
            ),
        };
        attributes.insert(name.trim().to_ascii_lowercase(), value.to_owned());
    }
    attributes
}
