//! The names of jobs or replicas that were pasted from a worksheet, such as P1 or (a).
//!
//! Names are only displayed. Links and intents still refer to each row by its letter.

use std::sync::Arc;

use crate::job_table::letter;

const MOST_CHARACTERS: usize = 12;
/// How many characters fit on a badge.
const SHORT: usize = 3;

/// One name for each row. The default names the rows A, B, C and so on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(Option<Arc<[String]>>);

impl Names {
    pub const LETTERS: Names = Names(None);

    /// Returns `None` if two rows have the same name.
    fn new(names: Vec<String>) -> Option<Names> {
        let are_letters = names.iter().enumerate().all(|(row, name)| *name == Self::LETTERS.get(row));
        let are_distinct = names.iter().enumerate().all(|(row, name)| !names[..row].contains(name));
        are_distinct.then(|| Names((!are_letters).then(|| names.into())))
    }

    /// A row without a label keeps its letter, and so do all rows if the labels don't tell them apart.
    pub fn pasted(labels: &[&str]) -> Names {
        let name = |(row, label): (usize, &&str)| {
            let mut name = without_noun(label.replace(|c| !is_allowed(c), "").trim()).to_owned();
            if name.chars().count() > MOST_CHARACTERS {
                name = name.chars().take_while(|c| *c != ' ').take(MOST_CHARACTERS).collect();
            }
            // In a sentence, a bare "a" would read as a word, and a bare number as a time.
            match name.len() {
                0 => Self::LETTERS.get(row),
                _ if name.parse::<u32>().is_ok() => {
                    format!("#{name}").chars().take(MOST_CHARACTERS).collect()
                }
                1 => name.to_ascii_uppercase(),
                _ => name,
            }
        };
        Names::new(labels.iter().enumerate().map(name).collect()).unwrap_or_default()
    }

    /// Reads a list such as `P1,P2,P3`. The error is a clause.
    pub fn from_link(text: &str, rows: usize) -> Result<Names, String> {
        let names: Vec<String> = text.split(',').take(rows + 1).map(|name| name.trim().to_owned()).collect();
        let is_valid = |name: &String| {
            (1..=MOST_CHARACTERS).contains(&name.chars().count()) && name.chars().all(is_allowed)
        };
        Some(names)
            .filter(|names| names.len() == rows && names.iter().all(is_valid))
            .and_then(Names::new)
            .ok_or_else(|| format!("names must list {rows} different names, each with up to {MOST_CHARACTERS} letters or digits"))
    }

    /// Returns `None` for the default letters.
    pub fn to_link(&self) -> Option<String> {
        Some(self.0.as_ref()?.join(","))
    }

    /// Keeps the default letters as the names of these rows, for a board that would number them otherwise.
    pub fn spelled_out(&self, rows: usize) -> Names {
        Names(Some((0..rows).map(|row| self.get(row)).collect()))
    }

    fn all(&self) -> &[String] {
        self.0.as_deref().unwrap_or_default()
    }

    pub fn get(&self, row: usize) -> String {
        self.all().get(row).cloned().unwrap_or_else(|| letter(row).into())
    }

    /// The name, for boards that number their jobs by default.
    pub fn or_number(&self, row: usize) -> String {
        self.all().get(row).cloned().unwrap_or_else(|| (row + 1).to_string())
    }

    /// The name on a badge, such as S2 for Server 2.
    pub fn short(&self, row: usize) -> String {
        let name = self.get(row);
        if name.chars().count() <= SHORT {
            return name;
        }
        let abbreviations: [fn(&str) -> String; 3] = [initials, beginning, ends];
        let is_unique = |shorten: &fn(&str) -> String| {
            self.all().iter().all(|other| *other == name || shorten(other) != shorten(&name))
        };
        abbreviations
            .into_iter()
            .find(is_unique)
            .map_or_else(|| format!("#{}", row + 1), |shorten| shorten(&name))
    }

    pub fn without(&self, row: usize) -> Names {
        let mut names = self.all().to_vec();
        if row < names.len() {
            names.remove(row);
        }
        Names::new(names).unwrap_or_default()
    }

    /// Added rows continue the numbering if there is one, and otherwise get an unused letter.
    pub fn resized(&self, rows: usize) -> Names {
        let mut names = self.all().to_vec();
        names.truncate(rows);
        while let Some(last) = names.last().filter(|_| names.len() < rows) {
            let stem = last.trim_end_matches(|c: char| c.is_ascii_digit());
            let number = last[stem.len()..].parse::<u16>().ok();
            let numbered = number.map(|number| format!("{stem}{}", u32::from(number) + 1));
            let letters = (names.len()..names.len() + rows).map(|row| Self::LETTERS.get(row));
            let is_usable = |name: &String| name.chars().count() <= MOST_CHARACTERS && !names.contains(name);
            let Some(name) = numbered.into_iter().chain(letters).find(is_usable) else {
                return Self::LETTERS;
            };
            names.push(name);
        }
        Names::new(names).unwrap_or_default()
    }

    /// Replaces the letters in a message from the simulation, which doesn't know these names.
    pub fn substitute(&self, message: &str) -> String {
        let word = |word: &str| match word.trim_end_matches(|c: char| !c.is_alphanumeric()).as_bytes() {
            [letter @ b'A'..=b'Z'] => self.get(usize::from(letter - b'A')) + &word[1..],
            _ => word.to_owned(),
        };
        message.split_inclusive(|c: char| !c.is_alphanumeric()).map(word).collect()
    }
}

/// Sentences add the noun themselves, so a name that kept it would read as "job Job A".
fn without_noun(label: &str) -> &str {
    let is_noun = |word: &str| word.eq_ignore_ascii_case("job") || word.eq_ignore_ascii_case("replica");
    label.split_once(' ').filter(|(word, _)| is_noun(word)).map_or(label, |(_, rest)| rest.trim_start())
}

fn initials(name: &str) -> String {
    let marks = name.chars().skip(1).filter(|c| c.is_ascii_digit() || c.is_ascii_uppercase());
    name.chars().take(1).map(|c| c.to_ascii_uppercase()).chain(marks).take(SHORT).collect()
}

fn beginning(name: &str) -> String {
    name.chars().take(SHORT).collect()
}

fn ends(name: &str) -> String {
    name.chars().take(1).chain(name.chars().skip(name.chars().count().saturating_sub(SHORT - 1))).collect()
}

/// None of these separates the parts of a link or starts a lab's placeholder.
fn is_allowed(c: char) -> bool {
    c.is_alphanumeric() || " ()_-#".contains(c)
}

#[cfg(test)]
mod tests {
    use super::Names;

    #[test]
    fn similar_names_get_different_badges() {
        for (labels, badges) in [
            (["Server 1", "Server 2"], ["S1", "S2"]),
            (["train", "test"], ["tra", "tes"]),
            (["node-a", "node-b"], ["n-a", "n-b"]),
            (["4661", "4662"], ["#61", "#62"]),
            (["big-a-run", "big-b-run"], ["#1", "#2"]),
        ] {
            assert_eq!([0, 1].map(|row| Names::pasted(&labels).short(row)), badges);
        }
    }

    #[test]
    fn a_name_does_not_repeat_its_noun() {
        assert_eq!(Names::pasted(&["Job A", "job b"]), Names::LETTERS);
        assert_eq!(Names::pasted(&["Replica 1", "Replica 2"]).get(1), "#2");
    }
}
