//! Makes a report safe to forward: it has pseudonyms for the names in the user's files, and no directories.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_engine::file_names::FileNames;
use switchyard_format::html::escaped;
use switchyard_inputs::input_file::with_base_names;

/// A partition can be called `long` or `all`. Such a name reveals nothing, and replacing it would garble the sentences.
const COMMON_WORDS: &str = "all amp an and any as at backfill batch be by cluster cpu default fair first gpu high idle if in \
    inference interactive is it job jobs large long low max mean memory min no node nodes none normal of on or other \
    partition preempt priority queue run share shared short slurm small standard team test the time to training up user wait";

/// Where a report comes from.
#[derive(Clone, Debug, Default)]
pub struct Source {
    /// The command or the call that reproduces it, without directories. The names in it were typed, and stay.
    pub command: String,
    /// The paths of its files.
    pub paths: Vec<String>,
}

/// `html` must be escaped as [`escaped`] does it.
pub(super) fn forwardable(html: &str, source: &Source, names: &FileNames) -> String {
    let typed: Vec<&str> = source.command.split(|letter| !is_in_name(letter)).collect();
    let mut pseudonyms = names.pseudonyms();
    pseudonyms.retain(|name, _| !typed.contains(&&**name) && !is_common(name));
    let paths: Vec<String> = source.paths.iter().map(|path| escaped(path).to_string()).collect();
    let renamer = Renamer::new(pseudonyms);
    let between_tags = |piece: &str| {
        let (text, tag) = piece.split_at(piece.find('<').unwrap_or(piece.len()));
        renamer.text(&with_base_names(text, &paths)) + tag
    };
    html.split_inclusive('>').map(between_tags).collect()
}

fn is_common(name: &str) -> bool {
    name.len() == 1 || COMMON_WORDS.split(' ').any(|word| word.eq_ignore_ascii_case(name))
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || "_-".contains(letter)
}

struct Renamer {
    /// By escaped name.
    pseudonyms: BTreeMap<String, String>,
    longest: usize,
}

impl Renamer {
    fn new(pseudonyms: BTreeMap<Arc<str>, String>) -> Renamer {
        let pseudonyms: BTreeMap<_, _> =
            pseudonyms.into_iter().map(|(name, other)| (escaped(&name).to_string(), other)).collect();
        Renamer { longest: pseudonyms.keys().map(String::len).max().unwrap_or(0), pseudonyms }
    }

    fn text(&self, text: &str) -> String {
        let (mut renamed, mut start) = (String::new(), 0);
        while let Some(first) = text[start..].chars().next() {
            let found = if text[..start].ends_with(is_in_name) { None } else { self.name_at(text, start) };
            let end = found.map_or(start + first.len_utf8(), |(end, _)| end);
            renamed += found.map_or(&text[start..end], |(_, pseudonym)| pseudonym);
            start = end;
        }
        renamed
    }

    /// The end and the pseudonym of the longest name that begins at `start`.
    fn name_at(&self, text: &str, start: usize) -> Option<(usize, &str)> {
        (start + 1..=text.len().min(start + self.longest)).rev().find_map(|end| {
            let pseudonym = self.pseudonyms.get(text.get(start..end)?)?;
            (!text[end..].starts_with(is_in_name)).then_some((end, &**pseudonym))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_replaced_but_ordinary_words_are_not() {
        let mut names = FileNames::default();
        names.add("user", &mut ["ann", "o'b <x>", "7", "typed"].into_iter());
        names.add("partition", &mut ["long", "physics"].into_iter());
        let source = Source {
            command: "compare --team typed=8".to_owned(),
            paths: vec!["/data/a&b/c.conf".to_owned()],
        };
        let text = |text: &str| forwardable(&format!("<p>{}</p>", escaped(text)), &source, &names);
        assert_eq!(text("A long wait, mostly in physics"), "<p>A long wait, mostly in partition-2</p>");
        assert_eq!(
            text("7 jobs of user ann, o'b <x> and user anna"),
            "<p>7 jobs of user user-2, user-3 and user anna</p>"
        );
        assert_eq!(text("ann"), "<p>user-2</p>");
        assert_eq!(text("With /data/a&b/c.conf, typed waits 1 h"), "<p>With c.conf, typed waits 1 h</p>");
    }
}
