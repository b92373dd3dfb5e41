//! Puts cells together again that have the separator in them and no quotes, as after `sacct --delimiter=,`.

use super::{Cells, Role};

/// The maximum number of separators in one cell that are tried.
const PARTS_MAX: usize = 64;

/// Merges surplus cells into lists, brackets and at most one free-text column. `None` if that doesn't fit
/// `roles`.
pub(super) fn rejoined(row: &Cells, roles: &[Role], separator: char) -> Option<Cells> {
    let surplus = row.len().checked_sub(roles.len())?;
    let has_one_text = roles.iter().filter(|role| **role == Role::FreeText).count() == 1;
    let most = if has_one_text { surplus.min(PARTS_MAX) } else { 0 };
    (0..=most).find_map(|in_text| reading(row, roles, separator, in_text))
}

fn reading(row: &Cells, roles: &[Role], separator: char, in_text: usize) -> Option<Cells> {
    let (mut joined, mut parts) = (Cells::default(), row.iter().peekable());
    for (column, role) in roles.iter().enumerate() {
        let mut cell = parts.next()?.to_owned();
        let list_follows = roles.get(column + 1) == Some(&Role::List);
        for taken in 0..PARTS_MAX {
            let belongs = |part: &&str| match role {
                Role::FreeText => taken < in_text,
                Role::List => continues_list(&cell, part, list_follows),
                _ => cell.rfind('[') > cell.rfind(']'),
            };
            let Some(part) = parts.next_if(belongs) else { break };
            cell.push(separator);
            cell.push_str(part);
        }
        joined.push(&cell);
    }
    parts.next().is_none().then_some(joined)
}

/// Whether `item` continues a TRES list. A list names each resource once, and `billing` comes first.
fn continues_list(list: &str, item: &str, list_follows: bool) -> bool {
    let Some((name, _)) = item.split_once('=') else { return false };
    let is_listed = list.split(',').any(|known| known.split('=').next() == Some(name));
    !(list.is_empty() || is_listed || list_follows && name == "billing")
}
