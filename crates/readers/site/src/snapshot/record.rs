//! One job, node or other thing as keys and values, named as `scontrol show` names them.

use std::sync::Arc;

use switchyard_format::shown;

use super::{Result, SnapshotError, values};

#[derive(Clone, Debug, Default)]
pub(super) struct Record {
    pub(super) file: Arc<str>,
    pub(super) line: u64,
    /// All keys and values, concatenated.
    text: String,
    /// Where each key begins, where its value does, and where that ends.
    fields: Vec<[u32; 3]>,
}

impl Record {
    pub(super) fn new(file: &Arc<str>, line: u64) -> Record {
        Record { file: Arc::clone(file), line, ..Record::default() }
    }

    /// Adds a value, unless it is one of Slurm's words for none. Of several with one key the first counts.
    pub(super) fn add(&mut self, key: &str, value: &str) {
        let value = value.trim();
        if matches!(value, "" | "(null)" | "N/A" | "n/a" | "None" | "NONE" | "Unknown" | "NOT_SET" | "*") {
            return;
        }
        let from = self.text.len();
        self.text.push_str(key);
        self.text.extend(value.chars().map(|letter| if letter.is_control() { ' ' } else { letter }));
        self.fields.push([from as u32, (from + key.len()) as u32, self.text.len() as u32]);
    }

    /// Replaces a value. An empty one removes the key.
    pub(super) fn set(&mut self, key: &str, value: &str) {
        let mut fields = std::mem::take(&mut self.fields);
        fields.retain(|&[from, middle, _]| !self.part(from, middle).eq_ignore_ascii_case(key));
        self.fields = fields;
        self.add(key, value);
    }

    /// Fills in missing keys from another record of the same object.
    pub(super) fn complete(&mut self, other: &Record) {
        for (key, value) in other.pairs() {
            if !self.has(key) {
                self.add(key, value);
            }
        }
    }

    pub(super) fn len(&self) -> usize {
        self.fields.len()
    }

    fn part(&self, from: u32, to: u32) -> &str {
        self.text.get(from as usize..to as usize).unwrap_or_default()
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().map(|&[from, middle, to]| (self.part(from, middle), self.part(middle, to)))
    }

    /// The value; empty if there is none.
    pub(super) fn get(&self, key: &str) -> &str {
        for &[from, middle, to] in &self.fields {
            if (middle - from) as usize == key.len() && self.part(from, middle).eq_ignore_ascii_case(key) {
                return self.part(middle, to);
            }
        }
        ""
    }

    pub(super) fn has(&self, key: &str) -> bool {
        !self.get(key).is_empty()
    }

    /// The first of these keys that has a value.
    pub(super) fn first<'k>(&self, keys: &[&'k str]) -> &'k str {
        keys.iter().copied().find(|key| self.has(key)).unwrap_or_default()
    }

    /// The items of a value that is a list.
    pub(super) fn names(&self, key: &str) -> Vec<Arc<str>> {
        values::items(self.get(key)).into_iter().map(Arc::from).collect()
    }

    /// What a running job holds on some of its nodes: their list, and the CPUs, memory and GRES on each.
    pub(super) fn shares(&self) -> impl Iterator<Item = [&str; 4]> {
        self.pairs().filter(|&(key, _)| key == "Share").map(|(_, share)| {
            let mut parts = share.split(' ');
            std::array::from_fn(|_| parts.next().unwrap_or_default())
        })
    }

    /// Whether the value contains this word, ignoring case.
    pub(super) fn says(&self, key: &str, word: &str) -> bool {
        self.get(key).split([',', '+']).any(|one| one.eq_ignore_ascii_case(word))
    }

    pub(super) fn read(
        &self,
        key: &str,
        expected: &str,
        read: fn(&str) -> Option<u64>,
    ) -> Result<Option<u64>> {
        match self.get(key) {
            "" => Ok(None),
            text => read(text).map(Some).ok_or_else(|| self.wrong(key, expected)),
        }
    }

    /// A number; `UNLIMITED` is none.
    pub(super) fn count(&self, key: &str) -> Result<Option<u64>> {
        Ok(self.read(key, "a whole number", values::count)?.filter(|&count| count != values::UNLIMITED))
    }

    pub(super) fn seconds(&self, key: &str) -> Result<Option<u64>> {
        match self.get(key) {
            "INVALID" | "Partition_Limit" => Ok(None),
            _ => self.read(key, "a duration like 1-02:03:04", values::seconds),
        }
    }

    pub(super) fn mebibytes(&self, key: &str) -> Result<Option<u64>> {
        self.read(key, "an amount of memory like 4000M", values::mebibytes)
    }

    pub(super) fn tres(&self, key: &str) -> Result<values::Tres> {
        values::tres(self.get(key))
            .ok_or_else(|| self.wrong(key, "resources like cpu=8,mem=4G or gpu:a100:2"))
    }

    pub(super) fn wrong(&self, key: &str, expected: &str) -> SnapshotError {
        self.error(&format!("expected {expected} for {key}, found \"{}\"", shown(self.get(key))))
    }

    pub(super) fn error(&self, problem: &str) -> SnapshotError {
        SnapshotError(format!("{}, line {}: {problem}", self.file, self.line))
    }
}
