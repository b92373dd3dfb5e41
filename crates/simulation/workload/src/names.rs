//! Shares the names that many jobs repeat.

use std::collections::BTreeMap;
use std::sync::Arc;

/// A string interner for names.
#[derive(Debug)]
pub struct Names {
    all: BTreeMap<String, Arc<str>>,
    /// A cache of recent names, indexed by hash. Most rows repeat them.
    recent: Vec<Option<Arc<str>>>,
    /// A cache of recent [`numbered`](Self::numbered) names, by letter and number.
    recent_numbers: Vec<Option<(char, u64, Arc<str>)>>,
}

/// The size of the cache of recent names. It must be a power of two.
const RECENT: usize = 1 << 10;

impl Default for Names {
    fn default() -> Self {
        Names { all: BTreeMap::new(), recent: vec![None; RECENT], recent_numbers: Vec::new() }
    }
}

impl Names {
    /// The shared copy of a name such as `u12`.
    pub fn numbered(&mut self, letter: char, number: u64) -> Arc<str> {
        if self.recent_numbers.is_empty() {
            self.recent_numbers = vec![None; RECENT];
        }
        let slot = (number as usize).wrapping_add(letter as usize * 37) % RECENT;
        match &self.recent_numbers[slot] {
            Some((first, rest, name)) if (*first, *rest) == (letter, number) => Arc::clone(name),
            _ => {
                let name = self.get(&format!("{letter}{number}"));
                self.recent_numbers[slot] = Some((letter, number, Arc::clone(&name)));
                name
            }
        }
    }

    /// The shared copy of `name`.
    pub fn get(&mut self, name: &str) -> Arc<str> {
        let sum = name.bytes().fold(0u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
        let slot = self.recent.get_mut(sum as usize & (RECENT - 1));
        if let Some(Some(known)) = &slot
            && **known == *name
        {
            return Arc::clone(known);
        }
        let shared = match self.all.get(name) {
            Some(known) => Arc::clone(known),
            None => {
                let shared: Arc<str> = name.into();
                self.all.insert(name.to_owned(), Arc::clone(&shared));
                shared
            }
        };
        if let Some(slot) = slot {
            *slot = Some(Arc::clone(&shared));
        }
        shared
    }
}
