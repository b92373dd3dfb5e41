//! POSIX regular expressions for `grep`, without back-references. A library for them would take too much of the page's download.
//!
//! A pattern becomes a Thompson automaton, so a search takes time linear in the line.

use super::shell::is_word;

const STEPS_MAX: usize = 500;
const DEPTH_MAX: usize = 20;
const TOO_BIG: &str = "Regular expression too big";
/// Named classes, as pairs of first and last letter.
const CLASSES: [(&str, &str); 9] = [
    ("[:digit:]", "09"),
    ("[:alpha:]", "azAZ"),
    ("[:alnum:]", "azAZ09"),
    ("[:upper:]", "AZ"),
    ("[:lower:]", "az"),
    ("[:space:]", "  \t\r"),
    ("[:blank:]", "  \t\t"),
    ("[:punct:]", "!/:@[`{~"),
    ("[:xdigit:]", "09afAF"),
];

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

#[derive(Clone)]
enum Step {
    /// One letter in these ranges, which are pairs of first and last; or one outside them.
    Letter { ranges: Vec<char>, negated: bool },
    /// A condition on the letters before and after this place.
    Between(fn(Option<char>, Option<char>) -> bool),
    /// Goes on at both of these distances.
    Fork(isize, isize),
}

const LINE_START: Step = Step::Between(|before, _| before.is_none());
const LINE_END: Step = Step::Between(|_, after| after.is_none());

fn in_word(letter: Option<char>) -> bool {
    letter.is_some_and(is_word)
}

fn class(ranges: &str, negated: bool) -> Step {
    Step::Letter { ranges: ranges.chars().collect(), negated }
}

fn either(mut one: Vec<Step>, other: &[Step]) -> Vec<Step> {
    let past = other.len() as isize + 1;
    one.push(Step::Fork(past, past));
    one.insert(0, Step::Fork(1, one.len() as isize + 1));
    one.extend_from_slice(other);
    one
}

struct Parser<'a> {
    rest: &'a str,
    syntax: Syntax,
}

impl Parser<'_> {
    fn eat(&mut self, text: &str) -> bool {
        self.rest.strip_prefix(text).map(|rest| self.rest = rest).is_some()
    }

    /// Takes an operator, given with the backslash that it has in the basic syntax.
    fn operator(&mut self, basic: &str) -> bool {
        match self.syntax {
            Syntax::Basic => self.eat(basic),
            Syntax::Extended => self.eat(basic.trim_start_matches('\\')),
            Syntax::Fixed => false,
        }
    }

    fn letter(&mut self) -> Option<char> {
        let mut letters = self.rest.chars();
        let letter = letters.next();
        self.rest = letters.as_str();
        letter
    }

    fn number(&mut self) -> Option<usize> {
        let (digits, rest) = self.rest.split_at(self.rest.bytes().take_while(u8::is_ascii_digit).count());
        self.rest = rest;
        (!digits.is_empty()).then(|| digits.parse().unwrap_or(usize::MAX))
    }

    fn alternatives(&mut self, depth: usize) -> Result<Vec<Step>, &'static str> {
        let (mut earlier, mut steps) = (Vec::new(), Vec::new());
        while !(depth > 0 && self.operator("\\)")) {
            if depth > DEPTH_MAX || steps.len() + earlier.iter().map(Vec::len).sum::<usize>() > STEPS_MAX {
                return Err(TOO_BIG);
            }
            let atom = if self.operator("\\|") {
                earlier.push(std::mem::take(&mut steps));
                continue;
            } else if self.operator("\\(") {
                self.alternatives(depth + 1)?
            } else if let Some(letter) = self.letter() {
                vec![self.atom(letter, steps.is_empty())?]
            } else if depth > 0 {
                return Err("Unmatched ( or \\(");
            } else {
                break;
            };
            steps.extend_from_slice(&self.repeated(atom)?);
        }
        Ok(earlier.iter().fold(steps, |all, one| either(all, one)))
    }

    fn atom(&mut self, letter: char, is_first: bool) -> Result<Step, &'static str> {
        let literal = |letter| Step::Letter { ranges: vec![letter; 2], negated: false };
        let extended = self.syntax == Syntax::Extended;
        let is_last = self.rest.is_empty() || self.rest.starts_with("\\|") || self.rest.starts_with("\\)");
        Ok(match letter {
            _ if self.syntax == Syntax::Fixed => literal(letter),
            '.' => class("", true),
            '^' if extended || is_first => LINE_START,
            '$' if extended || is_last => LINE_END,
            '[' => self.bracket().ok_or("Unmatched [, or invalid range or character class")?,
            '\\' => match self.letter().ok_or("Trailing backslash")? {
                kind @ ('s' | 'S') => class("  \t\r", kind == 'S'),
                kind @ ('w' | 'W') => class("azAZ09__", kind == 'W'),
                'b' => Step::Between(|before, after| in_word(before) != in_word(after)),
                '<' => Step::Between(|before, after| !in_word(before) && in_word(after)),
                '>' => Step::Between(|before, after| in_word(before) && !in_word(after)),
                other if other.is_alphanumeric() => {
                    return Err("the only supported escapes are \\s \\S \\w \\W \\b \\< \\>");
                }
                other => literal(other),
            },
            _ => literal(letter),
        })
    }

    fn bracket(&mut self) -> Option<Step> {
        let negated = self.eat("^");
        let mut ranges = String::new();
        while ranges.is_empty() || !self.eat("]") {
            if self.rest.starts_with("[:") {
                ranges.push_str(CLASSES.iter().find(|(name, _)| self.eat(name))?.1);
            } else {
                let first = self.letter()?;
                let is_range = !self.rest.starts_with("-]") && self.eat("-");
                ranges.push(first);
                ranges.push(if is_range { self.letter().filter(|last| *last >= first)? } else { first });
            }
        }
        Some(class(&ranges, negated))
    }

    fn repeated(&mut self, mut atom: Vec<Step>) -> Result<Vec<Step>, &'static str> {
        loop {
            let (least, most) = if self.operator("*") {
                (0, None)
            } else if self.operator("\\+") {
                (1, None)
            } else if self.operator("\\?") {
                (0, Some(1))
            } else if self.operator("\\{") {
                let least = self.number().unwrap_or(0);
                let most = if self.eat(",") { self.number() } else { Some(least) };
                if !self.operator("\\}") || most.is_some_and(|most| most < least) {
                    return Err("Invalid content of \\{\\}");
                }
                (least, most)
            } else {
                return Ok(atom);
            };
            let copies = most.unwrap_or(least.saturating_add(1));
            if copies.saturating_mul(atom.len() + 1) > STEPS_MAX {
                return Err(TOO_BIG);
            }
            let once = std::mem::take(&mut atom);
            let length = once.len() as isize;
            for copy in 0..copies {
                if copy >= least {
                    atom.push(Step::Fork(1, length + 1));
                }
                atom.extend_from_slice(&once);
            }
            if most.is_none() {
                atom.push(Step::Fork(1, -length));
            }
        }
    }
}

pub(super) struct Pattern {
    steps: Vec<Step>,
    ignore_case: bool,
}

impl Pattern {
    /// Matches where any of the texts does.
    pub(super) fn new(
        texts: &[&str],
        syntax: Syntax,
        extent: Extent,
        ignore_case: bool,
    ) -> Result<Self, &'static str> {
        let mut steps = Vec::new();
        for (place, rest) in texts.iter().enumerate() {
            let one = Parser { rest, syntax }.alternatives(0)?;
            steps = if place == 0 { one } else { either(steps, &one) };
        }
        let ends = match extent {
            Extent::Any => None,
            Extent::Word => {
                Some((Step::Between(|before, _| !in_word(before)), Step::Between(|_, after| !in_word(after))))
            }
            Extent::Line => Some((LINE_START, LINE_END)),
        };
        if let Some((start, end)) = ends {
            steps.insert(0, start);
            steps.push(end);
        }
        if steps.len() > STEPS_MAX { Err(TOO_BIG) } else { Ok(Pattern { steps, ignore_case }) }
    }

    fn covers(&self, ranges: &[char], letter: char) -> bool {
        let has = |letter| {
            ranges.chunks(2).any(|pair| matches!(*pair, [first, last] if first <= letter && letter <= last))
        };
        has(letter)
            || (self.ignore_case && (has(letter.to_ascii_lowercase()) || has(letter.to_ascii_uppercase())))
    }

    /// Start and end of the leftmost longest match from this byte on.
    pub(super) fn find(&self, line: &str, mut at: usize) -> Option<(usize, usize)> {
        let (passed, rest) = line.split_at_checked(at)?;
        let (mut before, mut letters) = (passed.chars().next_back(), rest.chars());
        let mut visited = vec![usize::MAX; self.steps.len() + 1];
        // Steps with the start of their match. The earliest start is taken first, so that it wins where two meet.
        let (mut stack, mut next) = (Vec::new(), Vec::new());
        let mut found: Option<(usize, usize)> = None;
        loop {
            let letter = letters.next();
            stack.push((0, at));
            while let Some(thread) = next.pop() {
                stack.push(thread);
            }
            while let Some((step, start)) = stack.pop() {
                if found.is_some_and(|(first, _)| first < start)
                    || std::mem::replace(&mut visited[step], at) == at
                {
                    continue;
                }
                match self.steps.get(step) {
                    None => found = Some((start, at)),
                    Some(&Step::Fork(one, other)) => {
                        stack.push((step.wrapping_add_signed(one), start));
                        stack.push((step.wrapping_add_signed(other), start));
                    }
                    Some(Step::Between(holds)) if holds(before, letter) => stack.push((step + 1, start)),
                    Some(Step::Letter { ranges, negated })
                        if letter.is_some_and(|letter| self.covers(ranges, letter) != *negated) =>
                    {
                        next.push((step + 1, start));
                    }
                    Some(_) => {}
                }
            }
            let Some(letter) = letter.filter(|_| found.is_none() || !next.is_empty()) else { return found };
            (before, at) = (Some(letter), at + letter.len_utf8());
        }
    }
}
