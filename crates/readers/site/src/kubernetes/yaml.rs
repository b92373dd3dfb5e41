//! `kubectl get -o yaml` and manifests. A long list is parsed one item at a time, so that a dump of any size fits in memory.

use serde_json::Value;

use super::KubernetesError;
use crate::parse::entries::Take;
use crate::parse::yaml;

/// A document below this size is parsed as a whole, so that anchors work across its items. `kubectl` writes none.
const WHOLE_BYTES: usize = 1 << 16;

const HEAD_LINES: usize = 500;

/// Whether a text that begins like this has Kubernetes objects in YAML.
pub fn is_yaml(head: &str) -> bool {
    let has = |key: &str| {
        head.lines().take(HEAD_LINES).any(|line| line.trim_start_matches([' ', '-']).starts_with(key))
    };
    has("apiVersion:") && (has("kind:") || has("items:"))
}

/// Hands out each object with the line on which it, or its document, begins. Lists are unpacked.
///
/// # Errors
/// When the text isn't valid YAML, or `take` refuses an object.
pub fn each(file: &str, text: &str, take: &mut Take<'_>) -> Result<(), KubernetesError> {
    let is_separator = |line: &str| {
        line.strip_prefix("---").is_some_and(|rest| rest.trim().is_empty() || rest.starts_with(" #"))
    };
    for (line, document) in split(text, 1, is_separator) {
        let parts = if document.len() > WHOLE_BYTES { items(document, line) } else { None };
        for (line, part) in parts.unwrap_or_else(|| vec![(line, document)]) {
            let values = yaml::read_documents::<Value>(part).map_err(|fault| {
                let line = line + fault.line.saturating_sub(1);
                KubernetesError(format!("{file}, line {line}, column {}: {}", fault.column, fault.problem))
            })?;
            for value in &values {
                let listed = value.as_array().or_else(|| value["items"].as_array());
                for object in listed.map_or(std::slice::from_ref(value), Vec::as_slice) {
                    take(object, line)
                        .map_err(|problem| KubernetesError(format!("{file}, line {line}: {problem}")))?;
                }
            }
        }
    }
    Ok(())
}

/// Cuts a text before each line that `begins` a part, and returns the parts with their first line numbers.
fn split(text: &str, first_line: u64, begins: impl Fn(&str) -> bool) -> Vec<(u64, &str)> {
    let (mut parts, mut start, mut offset) = (Vec::new(), (first_line, 0), 0);
    for (number, line) in (first_line..).zip(text.split_inclusive('\n')) {
        if offset > 0 && begins(line) {
            parts.push((start.0, &text[start.1..offset]));
            start = (number, offset);
        }
        offset += line.len();
    }
    parts.push((start.0, &text[start.1..]));
    parts
}

/// The items of a document's top-level `items`, each as a list of one.
fn items(document: &str, first_line: u64) -> Option<Vec<(u64, &str)>> {
    let is_key = |line: &str| line.starts_with(|letter: char| letter.is_ascii_alphabetic());
    let (line, list) = split(document, first_line, is_key).into_iter().find_map(|(line, member)| {
        let (key, list) = member.split_once('\n')?;
        (key.trim_end() == "items:").then_some((line + 1, list))
    })?;
    let dash = |line: &str| line.trim_start_matches(' ').starts_with('-').then(|| line.find('-')).flatten();
    let indent = list.lines().find_map(dash)?;
    Some(split(list, line, |line| dash(line) == Some(indent)))
}
