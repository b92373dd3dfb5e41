//! Splits a file into logical lines, removing comments and joining continuations.

/// A line without its comment, and its number, from 1.
pub(super) struct Line {
    pub(super) number: u64,
    pub(super) text: String,
}

/// The nonempty logical lines of `text`.
pub(super) fn lines(text: &str) -> impl Iterator<Item = Line> {
    let mut raw_lines = (1..).zip(text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r')));
    let joined = std::iter::from_fn(move || {
        let mut open: Option<Line> = None;
        for (number, raw) in raw_lines.by_ref() {
            let said = without_comment(raw);
            let continued = said.trim_end().strip_suffix('\\');
            open.get_or_insert(Line { number, text: String::new() })
                .text
                .push_str(continued.unwrap_or(&said));
            if continued.is_none() {
                break;
            }
        }
        open
    });
    joined.filter(|line| !line.text.trim().is_empty() && !line.text.trim_start().starts_with("```"))
}

/// Strips the comment at the first unescaped `#`, and undoes word processor substitutions such as curly
/// quotes.
fn without_comment(raw: &str) -> String {
    let mut said = String::with_capacity(raw.len());
    let mut letters = raw.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '#' => break,
            '\\' if letters.peek() == Some(&'#') => said.extend(letters.next()),
            '\u{201c}'..='\u{201f}' => said.push('"'),
            '\u{2018}'..='\u{201b}' => said.push('\''),
            '\u{2010}'..='\u{2015}' | '\u{2212}' => said.push('-'),
            '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' | '\u{1a}' => {}
            _ => said.push(letter),
        }
    }
    said
}

#[cfg(test)]
mod tests {
    use super::lines;

    #[test]
    fn comments_are_stripped_and_continued_lines_are_joined() {
        let text = "# head\nA=1 # one\n\nB=\\\n  2 \\\n  C=3\nD=a\\#b\nE=5 \\";
        let read: Vec<(u64, String)> =
            lines(text).map(|line| (line.number, line.text.trim().to_owned())).collect();
        let expected = [(2, "A=1"), (4, "B=  2   C=3"), (7, "D=a#b"), (8, "E=5")];
        assert_eq!(read, expected.map(|(number, text)| (number, text.to_owned())));
    }
}
