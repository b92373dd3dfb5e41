//! Rejoins the lines of a queue that a narrow terminal or an email has wrapped.

use std::borrow::Cow;

use super::columns::Header;
use super::{Kind, paste};

/// Where a queue's header was wrapped, which is also how its rows were.
#[derive(Clone, Copy)]
enum Wrap {
    Nowhere,
    BetweenWords,
    AtColumn(usize),
}

/// Rejoins wrapped lines. Each moved line leaves an empty one, so that messages have the right line numbers.
pub(super) fn rejoin(text: &str) -> Cow<'_, str> {
    if !text.contains("JOBID ") {
        return text.into();
    }
    let (mut result, mut queue) = (String::with_capacity(text.len()), None);
    let mut lines = text.split_inclusive('\n').peekable();
    while let Some(whole) = lines.next() {
        let [line, next] =
            [whole, lines.peek().copied().unwrap_or_default()].map(|one| one.trim_end_matches(['\r', '\n']));
        let joined = if let Some((joined, header, wrap)) = join_header(line, next) {
            queue = Some((header, wrap));
            Some(joined)
        } else if is_boundary(line) {
            queue = queue_header(line).map(|header| (header, Wrap::Nowhere));
            None
        } else {
            queue.as_ref().and_then(|(header, wrap)| join_row(line, next, header, *wrap))
        };
        if let Some(joined) = joined {
            lines.next();
            result.extend([&joined, "\n\n"]);
        } else {
            result.push_str(whole);
        }
    }
    result.into()
}

fn queue_header(line: &str) -> Option<Header> {
    Header::of(line).filter(|header| header.kind == Kind::Job && header.is_aligned())
}

fn is_boundary(line: &str) -> bool {
    paste::is_prompt(line.trim()) || paste::command(line).is_some() || Header::of(line).is_some()
}

fn join_header(line: &str, next: &str) -> Option<(String, Header, Wrap)> {
    let has_headings =
        || (next.contains(char::is_uppercase) || next == ")") && !next.contains(char::is_lowercase);
    if !line.contains("JOBID ") || !has_headings() || is_boundary(next) {
        return None;
    }
    [("", Wrap::AtColumn(line.chars().count())), (" ", Wrap::BetweenWords)]
        .into_iter()
        .filter_map(|(gap, wrap)| {
            let joined = [line, gap, next].concat();
            queue_header(&joined).map(|header| (joined, header, wrap))
        })
        .min_by_key(|(_, header, _)| (header.unknown_columns(), header.has_touching_columns()))
}

fn join_row(line: &str, next: &str, header: &Header, wrap: Wrap) -> Option<String> {
    let is_open = |text: &str| text.matches(['(', '[']).count() > text.matches([')', ']']).count();
    let gap = match wrap {
        Wrap::AtColumn(width) if line.chars().count() == width => "",
        Wrap::Nowhere if next.trim_start().starts_with('(') && !line.contains('(') => " ",
        Wrap::Nowhere if is_open(line) && !is_open(&[line, next].concat()) => "",
        Wrap::Nowhere => return None,
        _ => " ",
    };
    let joined = [line, gap, next].concat();
    // A reason is one value, however many words it has.
    let values = joined.split_inclusive('(').next().unwrap_or_default().split_whitespace().count();
    let is_one_row = values == header.column_count() && header.fits(&joined);
    (is_one_row && !line.trim().is_empty() && !is_boundary(next)).then_some(joined)
}
