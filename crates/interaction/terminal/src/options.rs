//! Parses command arguments as `getopt_long` does.

use super::{Complaint, refuse};

/// A command's parsed options, each stored under its first name.
pub(super) struct Options<'a> {
    pub(super) tool: &'a str,
    given: Vec<(&'static str, &'a str)>,
    /// The positional arguments.
    pub(super) operands: Vec<&'a str>,
}

/// The names in an entry such as `-u --user=USERS`.
pub(super) fn names(entry: &str) -> impl Iterator<Item = &str> {
    entry.split('=').next().unwrap_or_default().split(' ')
}

/// Looks up an option by name. A long name may be abbreviated if it stays unambiguous.
pub(super) fn entry(known: &'static str, name: &str) -> Option<&'static str> {
    let exact = known.split(", ").find(|entry| names(entry).any(|other| other == name));
    let mut longer = known.split(", ").filter(|entry| names(entry).any(|other| other.starts_with(name)));
    exact.or_else(|| longer.next().filter(|_| name.len() > 2 && longer.next().is_none()))
}

impl<'a> Options<'a> {
    /// Parses `words`, rejecting options that aren't in `known`, a list such as
    /// `-h --noheader, -u --user=USERS`.
    pub(super) fn parse(tool: &'a str, known: &'static str, words: &[&'a str]) -> Result<Self, Complaint> {
        Self::read(tool, known, words, false)
    }

    /// For a command that starts a program: everything from the first operand on belongs to that program.
    pub(super) fn parse_leading(
        tool: &'a str,
        known: &'static str,
        words: &[&'a str],
    ) -> Result<Self, Complaint> {
        Self::read(tool, known, words, true)
    }

    fn read(
        tool: &'a str,
        known: &'static str,
        words: &[&'a str],
        stops_at_operand: bool,
    ) -> Result<Self, Complaint> {
        let mut options = Options { tool, given: Vec::new(), operands: Vec::new() };
        let find = |name: &str| match entry(known, name) {
            Some(entry) => Ok((names(entry).next().unwrap_or_default(), entry.contains('='))),
            None => crate::misuse!(
                "{tool}: option '{name}' is not supported in this terminal\nRun \"{tool} --help\" to list the supported options."
            ),
        };
        let required = |name: &str, value: Option<&'a str>| match value {
            Some(value) => Ok(value),
            None => refuse!("{tool}: option '{name}' requires an argument"),
        };
        let mut words = words.iter().copied();
        while let Some(word) = words.next() {
            if word == "--" {
                options.operands.extend(words.by_ref());
            } else if word.starts_with("--") {
                let (name, value) =
                    word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
                options.given.push(match (find(name)?, value) {
                    ((key, true), _) => (key, required(name, value.or_else(|| words.next()))?),
                    ((key, false), None) => (key, ""),
                    _ => return refuse!("{tool}: option '{name}' doesn't allow an argument"),
                });
            } else if let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) {
                if matches!(tool, "head" | "tail") && letters.parse::<u64>().is_ok() {
                    options.given.push(("-n", letters));
                    continue;
                }
                let mut letters = letters.chars();
                while let Some(letter) = letters.next() {
                    let name = format!("-{letter}");
                    let (key, has_value) = find(&name)?;
                    if has_value {
                        let glued = Some(letters.as_str()).filter(|rest| !rest.is_empty());
                        options.given.push((key, required(&name, glued.or_else(|| words.next()))?));
                        break;
                    }
                    options.given.push((key, ""));
                }
            } else {
                options.operands.push(word);
                if stops_at_operand {
                    options.operands.extend(words.by_ref());
                }
            }
        }
        Ok(options)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &'static str> {
        self.given.iter().map(|(key, _)| *key)
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.value(key).is_some()
    }

    /// The value that was given last.
    pub(super) fn value(&self, key: &str) -> Option<&'a str> {
        self.given.iter().rev().find(|(other, _)| *other == key).map(|(_, value)| *value)
    }

    /// The values of an option that may be repeated.
    pub(super) fn values(&self, key: &str) -> Vec<&'a str> {
        self.given.iter().filter(|(other, _)| *other == key).map(|(_, value)| *value).collect()
    }

    /// The items of a comma-separated value.
    pub(super) fn list(&self, key: &str) -> Option<Vec<&'a str>> {
        self.value(key).map(items)
    }

    /// Whether the option is absent or its list includes `item`.
    pub(super) fn admits(&self, key: &str, item: &str) -> bool {
        self.value(key).is_none_or(|list| list.split(',').any(|other| other == item))
    }

    pub(super) fn number(&self, text: &str) -> Result<usize, Complaint> {
        text.parse::<u32>().map(|number| number as usize).map_err(|_| self.invalid("number", text))
    }

    /// What `read` makes of an option's value, if the option is given. `what` names the value if it is invalid.
    pub(super) fn parsed<T>(
        &self,
        key: &str,
        what: &str,
        read: impl FnOnce(&str) -> Option<T>,
    ) -> Result<Option<T>, Complaint> {
        self.value(key).map(|text| read(text).ok_or_else(|| self.invalid(what, text))).transpose()
    }

    pub(super) fn number_of(&self, key: &str) -> Result<Option<usize>, Complaint> {
        self.value(key).map(|text| self.number(text)).transpose()
    }

    /// The value of an option that counts something, if it is given. Zero is invalid.
    pub(super) fn count(&self, key: &str, what: &str) -> Result<Option<u32>, Complaint> {
        self.parsed(key, what, |text| text.parse().ok().filter(|count| *count > 0))
    }

    /// Whether no other options than these are given.
    pub(super) fn has_only(&self, keys: &[&str]) -> bool {
        self.given.iter().all(|(key, _)| keys.contains(key))
    }

    pub(super) fn invalid(&self, what: &str, found: &str) -> Complaint {
        Complaint::new(format!("{}: error: Invalid {what}: {found}", self.tool))
    }
}

/// Whether a word begins with what was typed, in any case.
pub(super) fn begins_with(word: &str, typed: &str) -> bool {
    word.get(..typed.len()).is_some_and(|head| head.eq_ignore_ascii_case(typed))
}

/// Splits at the commas outside brackets.
pub(super) fn items(list: &str) -> Vec<&str> {
    let mut inside = false;
    let separates = |letter| {
        inside = letter == '[' || (inside && letter != ']');
        letter == ',' && !inside
    };
    list.split(separates).filter(|item| !item.is_empty()).collect()
}

/// `1,3-5,7-` as inclusive ranges.
pub(super) fn ranges(list: &str) -> Option<Vec<(u64, u64)>> {
    let mut ranges = Vec::new();
    for item in list.split(',') {
        ranges.push(match item.split_once('-').unwrap_or((item, item)) {
            ("", last) => (0, last.parse().ok()?),
            (first, "") => (first.parse().ok()?, u64::MAX),
            (first, last) => (first.parse().ok()?, last.parse().ok()?),
        });
    }
    ranges.iter().all(|(first, last)| first <= last).then_some(ranges)
}

pub(super) fn within(ranges: &[(u64, u64)], number: u64) -> bool {
    ranges.iter().any(|&(first, last)| (first..=last).contains(&number))
}
