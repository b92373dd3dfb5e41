//! YAML as a tree with places, for readers that the page links: serde's way would add 0.1 MB to its download.

use std::rc::Rc;

use serde_saphyr::granit_parser::{Event, Parser};

use crate::parse::shown;
use crate::parse::yaml::{Fault, plain_line};

const DEPTH_MAX: usize = 64;
/// Aliases could make a small file stand for a huge tree.
const VALUES_MAX: usize = 1_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Kind {
    #[default]
    Null,
    Text,
    List,
    Map,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Node {
    pub(crate) line: u64,
    column: u64,
    kind: Kind,
    text: Rc<str>,
    /// Of a map, keys and values in turn.
    children: Rc<[Node]>,
    /// The values below it.
    size: usize,
}

impl Node {
    /// The one document of a text.
    pub(crate) fn read(text: &str) -> Result<Node, Fault> {
        let text: String = text.split_inclusive('\n').map(plain_line).collect();
        let (mut root, mut anchors) = (None, Vec::<Node>::new());
        let mut open: Vec<(Node, usize, Vec<Node>)> = Vec::new();
        for event in Parser::new_from_str(&text) {
            let at = |line: usize, column: usize| Node {
                line: line as u64,
                column: column as u64 + 1,
                ..Node::default()
            };
            let (event, span) = event
                .map_err(|error| at(error.marker().line(), error.marker().col()).fault(&error.info()))?;
            let here = at(span.start.line(), span.start.col());
            let (node, anchor) = match event {
                Event::Scalar(text, _, anchor, _) if matches!(&*text, "" | "~" | "null") => (here, anchor),
                Event::Scalar(text, _, anchor, _) => {
                    (Node { kind: Kind::Text, text: text.into(), ..here }, anchor)
                }
                Event::Alias(anchor) => (anchors.get(anchor).cloned().unwrap_or(here), 0),
                Event::SequenceStart(_, anchor, _) | Event::MappingStart(_, anchor, _) => {
                    if open.len() == DEPTH_MAX {
                        return Err(here.fault(&format!("nested more than {DEPTH_MAX} levels deep")));
                    }
                    let kind = if matches!(event, Event::SequenceStart(..)) { Kind::List } else { Kind::Map };
                    open.push((Node { kind, ..here }, anchor, Vec::new()));
                    continue;
                }
                Event::SequenceEnd | Event::MappingEnd => {
                    let Some((node, anchor, children)) = open.pop() else { continue };
                    let size =
                        children.iter().fold(children.len(), |size, child| size.saturating_add(child.size));
                    if size > VALUES_MAX {
                        return Err(node.fault(&format!("more than {VALUES_MAX} values")));
                    }
                    (Node { children: children.into(), size, ..node }, anchor)
                }
                _ => continue,
            };
            anchors.resize(anchors.len().max(anchor + 1), Node::default());
            anchors[anchor] = node.clone();
            match open.last_mut() {
                Some((_, _, children)) => children.push(node),
                None if node.kind == Kind::Null => {}
                None if root.is_some() => {
                    return Err(node.fault("found a second YAML document; only one is allowed"));
                }
                None => root = Some(node),
            }
        }
        Ok(root.unwrap_or_default())
    }

    fn fault(&self, problem: &str) -> Fault {
        Fault { line: self.line, column: self.column, problem: shown(problem) }
    }

    fn of_kind(&self, kind: Kind, problem: &str) -> Result<&Self, Fault> {
        if [kind, Kind::Null].contains(&self.kind) { Ok(self) } else { Err(self.fault(problem)) }
    }

    /// Empty if there is none.
    pub(crate) fn text(&self) -> Result<&str, Fault> {
        Ok(&self.of_kind(Kind::Text, "expected a string")?.text)
    }

    pub(crate) fn name(&self) -> Result<&str, Fault> {
        Some(self.text()?).filter(|text| !text.is_empty()).ok_or_else(|| self.fault("a name is missing"))
    }

    pub(crate) fn flag(&self) -> Result<bool, Fault> {
        match &*self.text()?.to_ascii_lowercase() {
            "true" | "yes" | "y" | "on" => Ok(true),
            "false" | "no" | "n" | "off" | "" => Ok(false),
            _ => Err(self.fault("expected true or false")),
        }
    }

    pub(crate) fn items(&self) -> Result<&[Node], Fault> {
        Ok(&self.of_kind(Kind::List, "expected a list")?.children)
    }

    /// Whether a map has a list that is not empty.
    pub(crate) fn lists_any(&self) -> bool {
        self.children.iter().any(|child| !child.children.is_empty())
    }

    /// The values of these keys, also those merged by `<<`; null for one that is missing. Another key is a fault.
    pub(crate) fn fields<const N: usize>(&self, keys: [&str; N]) -> Result<[Node; N], Fault> {
        let mut values = keys.map(|_| Node { line: self.line, column: self.column, ..Node::default() });
        self.fill(&keys, &mut values, 0).map(|()| values)
    }

    fn fill(&self, keys: &[&str], values: &mut [Node], merges: usize) -> Result<(), Fault> {
        let pairs = self.of_kind(Kind::Map, "expected a mapping")?.children.as_chunks::<2>().0;
        let is_merge = |[key, _]: &&[Node; 2]| &*key.text == "<<" && merges < DEPTH_MAX;
        for [key, value] in pairs.iter().filter(|pair| !is_merge(pair)) {
            match keys.iter().zip(&mut *values).find(|(name, _)| **name == &*key.text) {
                Some((_, slot)) if slot.kind == Kind::Null => *slot = value.clone(),
                Some(_) if merges > 0 => {}
                Some(_) => return Err(key.fault(&format!("duplicate key {}", key.text))),
                None => {
                    return Err(key.fault(&format!(
                        "unknown field {}, expected {}",
                        key.text,
                        keys.join(", ")
                    )));
                }
            }
        }
        let merged = pairs.iter().filter(is_merge);
        merged
            .flat_map(|[_, value]| value.items().unwrap_or(std::slice::from_ref(value)))
            .try_for_each(|map| map.fill(keys, values, merges + 1))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::Node;

    #[test]
    fn own_keys_count_before_merged_ones() {
        let list = Node::read("- &first {a: 1, b: 2}\n- <<: *first\n  b: 3\n").unwrap();
        let [a, b] = list.items().unwrap()[1].fields(["a", "b"]).unwrap();
        assert_eq!((a.text(), b.text(), b.line), (Ok("1"), Ok("3"), 3));
    }
}
