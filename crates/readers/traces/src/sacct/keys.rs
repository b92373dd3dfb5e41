//! Compact keys that identify a row's job. They replace three strings, to save memory on large dumps.

use std::collections::BTreeMap;

/// Identifies a job. All of its rows have the same key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    cluster: u32,
    /// The raw id, if it is a plain number.
    raw: u64,
    id: u64,
    /// Encodes the non-numeric suffixes of the ID and the raw ID.
    rest: u32,
}

/// Identifies a job array by its cluster and ID.
pub(super) type ArrayKey = (u32, u64);

impl Key {
    /// The same key without its raw job ID.
    pub(super) const fn without_raw(self) -> Key {
        Key { raw: u64::MAX, ..self }
    }

    /// The key of the job's array. Only meaningful for array tasks.
    pub(super) const fn array(self) -> ArrayKey {
        (self.cluster, self.id)
    }
}

/// Interns strings as numbers.
#[derive(Debug, Default)]
pub(super) struct Keys {
    known: BTreeMap<String, u32>,
}

impl Keys {
    /// The key of a row.
    pub(super) fn key(&mut self, cluster: &str, raw: &str, id: &str) -> Key {
        let (number, behind) = divided(id);
        let (raw_number, raw_behind) = divided(raw);
        let rest = match (behind, raw_behind) {
            ("", "") => 0,
            // Most array tasks can store their index directly, without interning.
            (task, "") if small_task(task).is_some() => small_task(task).unwrap_or(0),
            _ => self.of(&format!("{behind} {raw_behind}")) | TEXT,
        };
        Key { cluster: self.of(cluster), raw: raw_number, id: number, rest }
    }

    /// The key of the array with this array or task ID.
    pub(super) fn array(&mut self, cluster: &str, id: &str) -> ArrayKey {
        (self.of(cluster), divided(id).0)
    }

    fn of(&mut self, text: &str) -> u32 {
        if let Some(&known) = self.known.get(text) {
            return known;
        }
        let fresh = u32::try_from(self.known.len()).unwrap_or(u32::MAX) & !TEXT;
        self.known.insert(text.to_owned(), fresh);
        fresh
    }
}

/// The bit that marks an interned string.
const TEXT: u32 = 1 << 31;

/// Splits an ID into its leading number and the rest. If the number is too large, the whole ID is the rest.
fn divided(id: &str) -> (u64, &str) {
    let end = id.bytes().position(|byte| !byte.is_ascii_digit()).unwrap_or(id.len());
    let (digits, rest) = id.split_at(end);
    match digits.parse() {
        Ok(number) if number < u64::MAX => (number, rest),
        _ if digits.is_empty() => (u64::MAX, rest),
        _ => (u64::MAX, id),
    }
}

/// The index in `_12`, plus 1 because 0 means no suffix.
fn small_task(text: &str) -> Option<u32> {
    let digits = text.strip_prefix('_')?;
    let index: u32 = digits.parse().ok()?;
    (index < TEXT - 1 && index.to_string() == digits).then_some(index + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_jobs_have_different_keys() {
        let mut keys = Keys::default();
        let rows = [
            ("c", "1", "1"),
            ("d", "1", "1"),
            ("c", "2", "1"),
            ("c", "1", "2"),
            ("c", "1", "1_0"),
            ("c", "1", "1_1"),
            ("c", "1", "1_01"),
            ("c", "1", "1+1"),
            ("c", "1", "1_[1-3]"),
            ("c", "", "1"),
            ("c", "0", "1"),
            ("c", "99999999999999999999", "1"),
            ("c", "18446744073709551615", "1"),
        ];
        let mut made: Vec<Key> = rows.iter().map(|(cluster, raw, id)| keys.key(cluster, raw, id)).collect();
        let again: Vec<Key> = rows.iter().map(|(cluster, raw, id)| keys.key(cluster, raw, id)).collect();
        assert_eq!(made, again);
        made.sort_unstable();
        made.dedup();
        assert_eq!(made.len(), rows.len());
    }
}
