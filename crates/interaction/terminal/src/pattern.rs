//! Patterns for `grep`: translates POSIX regular expressions, without back-references, for the `regex-automata` crate.

use regex_automata::nfa::thompson::{self, pikevm::PikeVM};
use regex_automata::util::syntax;
use regex_automata::{Anchored, Input, MatchKind};

/// The most memory that a compiled pattern may take, in bytes. It bounds the time of a search too.
const SIZE_MAX: usize = 64 << 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Basic,
    Extended,
    Fixed,
}

/// How much of a line a match must cover.
#[derive(Clone, Copy)]
pub(super) enum Extent {
    Any,
    Word,
    Line,
}

pub(super) struct Pattern {
    leftmost: PikeVM,
    /// The matcher that finds the longest match. POSIX wants the longest of the leftmost matches, while the crate
    /// prefers the first alternative.
    longest: PikeVM,
}

impl Pattern {
    /// Compiles a pattern that matches if any of `texts` does.
    pub(super) fn new(
        texts: &[&str],
        syntax: Syntax,
        extent: Extent,
        ignore_case: bool,
    ) -> Result<Self, &'static str> {
        let any = texts.iter().map(|text| translate(text, syntax)).collect::<Result<Vec<_>, _>>()?.join("|");
        let whole = match extent {
            Extent::Any => any,
            Extent::Word => format!(r"(?-u:\b{{start-half}})(?:{any})(?-u:\b{{end-half}})"),
            Extent::Line => format!("^(?:{any})$"),
        };
        let build = |kind| {
            PikeVM::builder()
                .configure(PikeVM::config().match_kind(kind))
                .syntax(syntax::Config::new().case_insensitive(ignore_case).nest_limit(50))
                .thompson(thompson::Config::new().nfa_size_limit(Some(SIZE_MAX)))
                .build(&whole)
                .map_err(|error| match error.size_limit() {
                    Some(_) => "Regular expression too big",
                    None => "Invalid regular expression",
                })
        };
        Ok(Pattern { leftmost: build(MatchKind::LeftmostFirst)?, longest: build(MatchKind::All)? })
    }

    /// Start and end of the leftmost longest match from this byte on.
    pub(super) fn find(&self, line: &str, from: usize) -> Option<(usize, usize)> {
        let search = |engine: &PikeVM, input: Input<'_>| engine.find(&mut engine.create_cache(), input);
        let rest = |from| Input::new(line).range(from..);
        let start = search(&self.leftmost, line.is_char_boundary(from).then(|| rest(from))?)?.start();
        Some((start, search(&self.longest, rest(start).anchored(Anchored::Yes))?.end()))
    }
}

fn literal(letter: char) -> String {
    if letter.is_ascii_punctuation() { format!(r"\x{:02X}", u32::from(letter)) } else { letter.to_string() }
}

fn translate(text: &str, syntax: Syntax) -> Result<String, &'static str> {
    if syntax == Syntax::Fixed {
        return Ok(text.chars().map(literal).collect());
    }
    let extended = syntax == Syntax::Extended;
    let (mut out, mut letters, mut depth) = (String::new(), text.chars(), 0_usize);
    while let Some(first) = letters.next() {
        let is_escaped = first == '\\';
        let letter = if is_escaped { letters.next().ok_or("Trailing backslash")? } else { first };
        // The basic syntax needs a backslash before most operators, and the extended syntax needs one before their literals.
        let is_operator = if "(){|+?".contains(letter) { is_escaped != extended } else { !is_escaped };
        let is_first = out.is_empty() || out.ends_with(['(', '|']);
        let rest = letters.as_str();
        let is_last = rest.is_empty() || rest.starts_with(r"\|") || rest.starts_with(r"\)");
        match (letter, is_operator) {
            ('(', true) => {
                depth += 1;
                out.push('(');
            }
            (')', true) if depth > 0 => {
                depth -= 1;
                out.push(')');
            }
            ('|' | '.', true) => out.push(letter),
            ('*' | '+', true) if !is_first && (extended || out != "^") => out.push(letter),
            // After another repetition, a plain `?` would make that one lazy.
            ('?', true) if !is_first => out += "{0,1}",
            ('^', true) if extended || is_first => out.push('^'),
            ('$', true) if extended || is_last => out.push('$'),
            ('{', true) if !is_first => {
                let (bounds, after) =
                    rest.split_once(if extended { "}" } else { r"\}" }).ok_or(r"Invalid content of \{\}")?;
                out += &format!("{{0{bounds}}}");
                letters = after.chars();
            }
            ('[', true) => {
                let (class, after) =
                    bracket(rest).ok_or("Unmatched [, or invalid range or character class")?;
                out += &class;
                letters = after.chars();
            }
            ('s', false) => out += "[[:space:]]",
            ('S', false) => out += "[^[:space:]]",
            ('w', false) => out += "[[:word:]]",
            ('W', false) => out += "[^[:word:]]",
            ('b' | '<' | '>', false) => out += &format!(r"(?-u:\{letter})"),
            (_, false) if letter.is_alphanumeric() => {
                return Err(r"the only supported escapes are \s \S \w \W \b \< \>");
            }
            _ => out += &literal(letter),
        }
    }
    if depth > 0 { Err(r"Unmatched ( or \(") } else { Ok(out) }
}

/// Translates a bracket expression after its `[`, and returns the text that follows it. A backslash is literal here.
fn bracket(text: &str) -> Option<(String, &str)> {
    let (mut out, items) =
        text.strip_prefix('^').map_or(("[".to_owned(), text), |items| ("[^".to_owned(), items));
    let mut rest = items;
    while rest.len() == items.len() || !rest.starts_with(']') {
        if let Some(named) = rest.strip_prefix("[:") {
            let (name, after) = named.split_once(":]")?;
            let known = "alnum alpha blank cntrl digit graph lower print punct space upper xdigit";
            out += &format!("[:{}:]", known.split(' ').find(|known| *known == name)?);
            rest = after;
            continue;
        }
        let mut letters = rest.chars();
        out += &literal(letters.next()?);
        if letters.as_str().starts_with('-') && !letters.as_str().starts_with("-]") {
            out += &format!("-{}", literal(letters.nth(1)?));
        }
        rest = letters.as_str();
    }
    Some((out + "]", &rest[1..]))
}
