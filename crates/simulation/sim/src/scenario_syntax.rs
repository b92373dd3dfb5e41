//! The syntax of endpoints, links, times and durations in scenario files.
//!
//! Each is a short string, so that scenarios are easy to write by hand: `"A"`, `"n7"`, `"A > *"`, `"2.5 s"`. An error
//! lists the valid forms, and the JSON parser adds the line and column. A node is given by its index here, because
//! [`node_names`](crate::node_names) has already replaced its name.

use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use serde::de::{Error as _, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_model::{NodeId, ReplicaId, SimDuration, SimTime};
use thiserror::Error;

use crate::endpoint::Endpoint;

/// An error from parsing an endpoint, link, time or keyword.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SpellingError {
    /// An invalid endpoint.
    #[error("invalid endpoint \"{0}\"; use \"A\" for a replica, \"n7\" for a node, or \"login\"")]
    Endpoint(String),
    /// An invalid link.
    #[error(
        "invalid link \"{0}\"; use \"A > B\" for one direction, \"A - B\" for both, and \"*\" for all other hosts"
    )]
    Link(String),
    /// An invalid time or duration.
    #[error(
        "invalid time \"{0}\"; use a number with us, ms, s, min, h or d, such as \"2.5 s\", or a whole number of microseconds"
    )]
    Time(String),
    /// An unknown keyword.
    #[error("unknown {what} \"{word}\"; choose one of {all}")]
    Choice {
        /// The kind of keyword that was expected.
        what: &'static str,
        /// The word that was given.
        word: String,
        /// The valid keywords.
        all: String,
    },
}

impl SpellingError {
    /// Finds the item of `all` that is named `word`. The error lists the valid names.
    pub(crate) fn choose<T: Copy>(
        what: &'static str,
        word: &str,
        all: &[T],
        name: impl Fn(T) -> &'static str,
    ) -> Result<T, SpellingError> {
        all.iter().copied().find(|one| name(*one) == word).ok_or_else(|| {
            let all: Vec<_> = all.iter().map(|one| name(*one)).collect();
            SpellingError::Choice { what, word: word.to_owned(), all: all.join(", ") }
        })
    }
}

impl Endpoint {
    /// The keyword in scenario files.
    pub fn word(self) -> String {
        match self {
            Endpoint::Replica(replica) => replica.letter().to_string(),
            Endpoint::Node(node) => format!("n{node}"),
            Endpoint::Login => "login".to_owned(),
        }
    }
}

impl FromStr for Endpoint {
    type Err = SpellingError;

    fn from_str(word: &str) -> Result<Self, SpellingError> {
        let wrong = || SpellingError::Endpoint(word.to_owned());
        if word == "login" {
            return Ok(Endpoint::Login);
        }
        let index = word.strip_prefix('n').unwrap_or(word);
        if index.bytes().all(|byte| byte.is_ascii_digit()) {
            return index.parse().map(|index| Endpoint::Node(NodeId(index))).map_err(|_| wrong());
        }
        match word.as_bytes() {
            [letter @ b'A'..=b'Z'] => Ok(Endpoint::Replica(ReplicaId(u32::from(letter - b'A')))),
            _ => Err(wrong()),
        }
    }
}

/// One end of a [`Link`], as it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum End {
    /// A single endpoint.
    One(Endpoint),
    /// `*`: every endpoint except the other end.
    Everyone,
}

impl End {
    fn is(self, endpoint: Endpoint) -> bool {
        self == End::Everyone || self == End::One(endpoint)
    }
}

/// Links of the network by their ends: `"A > B"`, `"A - B"`, `"A > *"`, `"* > login"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Link {
    /// The sender.
    pub from: End,
    /// The receiver.
    pub to: End,
    /// Whether the reverse direction is included.
    pub both: bool,
}

impl Link {
    /// The link from one to the other, in this direction.
    pub const fn one_way(from: Endpoint, to: Endpoint) -> Self {
        Link { from: End::One(from), to: End::One(to), both: false }
    }

    /// Whether the link includes messages from `from` to `to`.
    pub fn covers(self, from: Endpoint, to: Endpoint) -> bool {
        from != to
            && (self.from.is(from) && self.to.is(to) || self.both && self.from.is(to) && self.to.is(from))
    }

    /// The endpoints that the link names explicitly.
    pub fn named(self) -> impl Iterator<Item = Endpoint> {
        [self.from, self.to].into_iter().filter_map(|end| match end {
            End::One(endpoint) => Some(endpoint),
            End::Everyone => None,
        })
    }

    /// The directed pairs of endpoints from `all` that the link includes.
    pub fn pairs(self, all: &[Endpoint]) -> impl Iterator<Item = (Endpoint, Endpoint)> {
        all.iter()
            .flat_map(move |from| all.iter().map(move |to| (*from, *to)))
            .filter(move |(from, to)| self.covers(*from, *to))
    }
}

impl fmt::Display for Link {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = |end| match end {
            End::One(endpoint) => endpoint.word(),
            End::Everyone => "*".to_owned(),
        };
        let way = if self.both { '-' } else { '>' };
        write!(f, "{} {way} {}", word(self.from), word(self.to))
    }
}

impl FromStr for Link {
    type Err = SpellingError;

    fn from_str(text: &str) -> Result<Self, SpellingError> {
        let wrong = || SpellingError::Link(text.to_owned());
        let (from, to) = text.split_once(['>', '-']).ok_or_else(wrong)?;
        let end = |word: &str| match word.trim() {
            "*" => Ok(End::Everyone),
            word => word.parse().map(End::One),
        };
        let (from, to) = (end(from)?, end(to)?);
        if from == to && from != End::Everyone {
            return Err(wrong());
        }
        Ok(Link { from, to, both: !text.contains('>') })
    }
}

const UNITS: [(&str, u64); 6] = [
    ("us", 1),
    ("ms", 1_000),
    ("s", 1_000_000),
    ("min", 60_000_000),
    ("h", 3_600_000_000),
    ("d", 86_400_000_000),
];

/// Parses a duration such as `"2.5 s"` into microseconds, without floating-point rounding.
fn micros_from(text: &str) -> Option<u64> {
    let unit_at = text.find(|letter: char| letter.is_ascii_alphabetic())?;
    let (number, unit) = text.split_at(unit_at);
    let (_, unit) = UNITS.into_iter().find(|(name, _)| *name == unit)?;
    let number = number.trim();
    let (whole, part) = number.split_once('.').unwrap_or((number, "0"));
    let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number(whole) || !is_number(part) || part.len() > 12 {
        return None;
    }
    let scale = 10_u64.pow(part.len() as u32);
    let part = part.parse::<u64>().ok()? as u128 * u128::from(unit);
    // Reject fractions of a microsecond.
    let part = part.is_multiple_of(u128::from(scale)).then(|| part / u128::from(scale))?;
    whole.parse::<u64>().ok()?.checked_mul(unit)?.checked_add(u64::try_from(part).ok()?)
}

/// Formats a duration exactly, in milliseconds if it is under a second and otherwise in seconds.
fn words_for(micros: u64) -> String {
    let (unit, size, digits) =
        if (1..1_000_000).contains(&micros) { ("ms", 1_000, 3) } else { ("s", 1_000_000, 6) };
    let part = format!("{:0digits$}", micros % size);
    let part = part.trim_end_matches('0');
    let point = if part.is_empty() { "" } else { "." };
    format!("{}{point}{part} {unit}", micros / size)
}

/// A serde visitor that parses a string as a `T`.
pub(crate) struct Word<T>(&'static str, PhantomData<T>);

impl<T> Word<T> {
    /// `expected` describes valid input in error messages.
    pub(crate) const fn new(expected: &'static str) -> Self {
        Word(expected, PhantomData)
    }
}

impl<T: FromStr<Err = SpellingError>> Visitor<'_> for Word<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }

    fn visit_str<E: serde::de::Error>(self, word: &str) -> Result<T, E> {
        word.parse().map_err(E::custom)
    }

    fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<T, E> {
        self.visit_str(&number.to_string())
    }
}

impl Serialize for Endpoint {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.word())
    }
}

impl<'de> Deserialize<'de> for Endpoint {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let word = Word::new("an endpoint: \"A\", \"n7\" or \"login\"");
        // The log's binary format isn't self-describing, so it can't use `deserialize_any`.
        if deserializer.is_human_readable() {
            deserializer.deserialize_any(word)
        } else {
            deserializer.deserialize_str(word)
        }
    }
}

impl Serialize for Link {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Link {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(Word::new("a link: \"A > B\", \"A - B\" or \"A > *\""))
    }
}

/// A serde visitor for a number of microseconds or a string such as `"2.5 s"`.
struct Micros;

impl Visitor<'_> for Micros {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a time: \"2.5 s\" or a whole number of microseconds")
    }

    fn visit_u64<E: serde::de::Error>(self, micros: u64) -> Result<u64, E> {
        Ok(micros)
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<u64, E> {
        micros_from(text).ok_or_else(|| E::custom(SpellingError::Time(text.to_owned())))
    }
}

/// For `#[serde(with = "scenario_syntax::duration")]` on a [`SimDuration`].
pub mod duration {
    use super::*;

    /// Writes the value as a string with a unit.
    pub fn serialize<S: Serializer>(duration: &SimDuration, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&words_for(duration.as_micros()))
    }

    /// Reads a string with a unit, or a number of microseconds.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SimDuration, D::Error> {
        // The log's binary format isn't self-describing, so it can't use `deserialize_any`.
        match deserializer.is_human_readable() {
            true => deserializer.deserialize_any(Micros).map(SimDuration::from_micros),
            false => deserializer.deserialize_str(Micros).map(SimDuration::from_micros),
        }
    }
}

/// Serializes and deserializes an optional duration, which must be skipped when it is `None`.
pub(crate) mod perhaps_duration {
    use super::*;

    pub(crate) fn serialize<S: Serializer>(
        duration: &Option<SimDuration>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        duration::serialize(&duration.unwrap_or_default(), serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<SimDuration>, D::Error> {
        duration::deserialize(deserializer).map(Some)
    }
}

/// For `#[serde(with = "scenario_syntax::moment")]` on a [`SimTime`].
pub mod moment {
    use super::*;

    /// Writes the value as a string with a unit.
    pub fn serialize<S: Serializer>(moment: &SimTime, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&words_for(moment.as_micros()))
    }

    /// Reads a string with a unit, or a number of microseconds.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SimTime, D::Error> {
        deserializer.deserialize_any(Micros).map(SimTime::from_micros)
    }
}

/// For `#[serde(default, with = "scenario_syntax::perhaps_moment")]` on an `Option<SimTime>`.
pub mod perhaps_moment {
    use super::*;

    /// Writes the value as a string with a unit.
    pub fn serialize<S: Serializer>(moment: &Option<SimTime>, serializer: S) -> Result<S::Ok, S::Error> {
        match moment {
            Some(moment) => moment::serialize(moment, serializer),
            None => serializer.serialize_none(),
        }
    }

    /// Reads a string with a unit, or a number of microseconds.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<SimTime>, D::Error> {
        moment::deserialize(deserializer).map(Some)
    }
}

/// For `#[serde(with = "scenario_syntax::replica")]` on a [`ReplicaId`].
pub mod replica {
    use super::*;

    /// Serializes a replica as its letter.
    pub fn serialize<S: Serializer>(replica: &ReplicaId, serializer: S) -> Result<S::Ok, S::Error> {
        Endpoint::Replica(*replica).serialize(serializer)
    }

    /// Deserializes a replica from its letter.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<ReplicaId, D::Error> {
        match Endpoint::deserialize(deserializer)? {
            Endpoint::Replica(replica) => Ok(replica),
            other => Err(D::Error::invalid_value(Unexpected::Str(&other.word()), &"a replica: \"A\"")),
        }
    }
}

/// For `#[serde(with = "scenario_syntax::node")]` on a [`NodeId`].
pub mod node {
    use super::*;

    /// Serializes a node as a name such as `n7`.
    pub fn serialize<S: Serializer>(node: &NodeId, serializer: S) -> Result<S::Ok, S::Error> {
        Endpoint::Node(*node).serialize(serializer)
    }

    /// Deserializes a node from a name such as `n7`.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<NodeId, D::Error> {
        match Endpoint::deserialize(deserializer)? {
            Endpoint::Node(node) => Ok(node),
            other => Err(D::Error::invalid_value(Unexpected::Str(&other.word()), &"a node: \"n7\"")),
        }
    }
}

/// For `#[serde(with = "scenario_syntax::perhaps_node")]` on an optional [`NodeId`] that is left out when there is none.
pub(crate) mod perhaps_node {
    use super::*;

    pub(crate) fn serialize<S: Serializer>(node: &Option<NodeId>, serializer: S) -> Result<S::Ok, S::Error> {
        node.map(Endpoint::Node).serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<NodeId>, D::Error> {
        node::deserialize(deserializer).map(Some)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;

    const A: Endpoint = Endpoint::Replica(ReplicaId(0));
    const N7: Endpoint = Endpoint::Node(NodeId(7));

    #[test]
    fn endpoint_names_round_trip() {
        for endpoint in [A, N7, Endpoint::Login, Endpoint::Replica(ReplicaId(6))] {
            assert_eq!(endpoint.word().parse(), Ok(endpoint));
        }
        for wrong in ["a", "n", "n+7", "AB", "", "-7", "node 7"] {
            assert_eq!(Endpoint::from_str(wrong), Err(SpellingError::Endpoint(wrong.to_owned())));
        }
    }

    #[test]
    fn a_link_has_ends_and_a_direction() {
        let link = |text: &str| text.parse::<Link>().unwrap();
        assert_eq!(link("A > n7"), Link::one_way(A, N7));
        assert!(link("A>n7").covers(A, N7) && !link("A > n7").covers(N7, A));
        assert!(link("A - n7").covers(N7, A));
        assert!(link("A > *").covers(A, N7) && !link("A > *").covers(N7, A) && !link("A > *").covers(A, A));
        assert!(link("* > A").covers(N7, A));
        assert_eq!(link("* - A").pairs(&[A, N7, Endpoint::Login]).count(), 4);
        for text in ["A > *", "A - n7", "* - *"] {
            assert_eq!(link(text).to_string(), text);
        }
        assert_matches!("A > A".parse::<Link>(), Err(SpellingError::Link(_)));
        assert_matches!("A > b".parse::<Link>(), Err(SpellingError::Endpoint(_)));
    }

    #[test]
    fn times_round_trip_exactly() {
        for (text, micros) in [
            ("2.5 s", 2_500_000),
            ("40 ms", 40_000),
            ("3min", 180_000_000),
            ("0.25 ms", 250),
            ("1.000001 s", 1_000_001),
            ("1.5 h", 5_400_000_000),
            ("0 s", 0),
            ("1 d", 86_400_000_000),
        ] {
            assert_eq!(micros_from(text), Some(micros), "{text}");
            assert_eq!(micros_from(&words_for(micros)), Some(micros), "{text}");
        }
        assert_eq!([words_for(2_500_000), words_for(250), words_for(0)], ["2.5 s", "0.25 ms", "0 s"]);
        for wrong in ["2.5", "s", "-1 s", "1e3 s", "1 sec", "0.5 us", "1. s", "99999999999999999999 d"] {
            assert_eq!(micros_from(wrong), None, "{wrong}");
        }
    }
}
