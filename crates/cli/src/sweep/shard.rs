//! A shard of a sweep: every Nth run.

use std::fmt;
use std::str::FromStr;

/// Shard I of N, counting from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Shard {
    pub(crate) index: usize,
    pub(crate) of: usize,
}

impl Shard {
    /// Whether this shard has the given zero-based run. Runs are assigned round-robin to spread out expensive ones.
    pub(crate) const fn holds(self, run: usize) -> bool {
        run % self.of == self.index - 1
    }

    /// The shard that has `run`, out of `of` shards.
    pub(crate) const fn of_run(run: usize, of: usize) -> Shard {
        Shard { index: run % of + 1, of }
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.index, self.of)
    }
}

impl FromStr for Shard {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let parts =
            text.split_once('/').and_then(|(index, of)| Some((index.parse().ok()?, of.parse().ok()?)));
        match parts {
            Some((index, of)) if index >= 1 && index <= of => Ok(Shard { index, of }),
            Some((_, of)) if of >= 1 => {
                Err(format!("shards are numbered from 1: expected 1/{of} to {of}/{of}, found \"{text}\""))
            }
            _ => Err(format!("expected I/N, such as 1/4 for the first of four shards, found \"{text}\"")),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_run_is_in_one_shard() {
        let shards = [1, 2, 3].map(|index| Shard { index, of: 3 });
        for run in 0..10 {
            let holders: Vec<_> = shards.iter().filter(|shard| shard.holds(run)).collect();
            assert_eq!(holders, [&Shard::of_run(run, 3)]);
        }
    }

    #[test]
    fn a_shard_round_trips() {
        assert_eq!("2/3".parse::<Shard>().unwrap().to_string(), "2/3");
        let said = |text: &str| text.parse::<Shard>().unwrap_err();
        insta::assert_snapshot!(said("0/3"), @r#"shards are numbered from 1: expected 1/3 to 3/3, found "0/3""#);
        assert_eq!(said("4/3"), said("0/3").replace("0/3", "4/3"));
        insta::assert_snapshot!(said("3"), @r#"expected I/N, such as 1/4 for the first of four shards, found "3""#);
        for text in ["1/0", "a/b", "1/2/3", ""] {
            assert_eq!(said(text), said("3").replace('3', text));
        }
    }
}
