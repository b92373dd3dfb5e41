//! The commands that [`Command`] has no variant for, and how files spell both kinds alike.
//!
//! # Adding a command to the world
//!
//! Add the variant and its name to this file, and the name to the aliases in `crates/sim/src/command.rs`.
//! Check it and apply it in `crates/sim/src/world/extended.rs`, word it in
//! `crates/actions/src/commands.rs`, and list it in `docs/scenario.schema.json`. Histories, links, undo and the baseline
//! need no change.

use std::fmt;

use serde::de::value::{EnumAccessDeserializer, StringDeserializer};
use serde::de::{DeserializeSeed, EnumAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Command;

/// A command that is newer than [`Command`], which can't grow because callers match it exhaustively.
///
/// Convert it with `into` to use it wherever a [`Command`] goes, and get it back with [`Command::as_extended`]. A program that
/// records a world's interventions and replays them therefore gets the same run, even if it doesn't know this type.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum ExtendedCommand {
    /// The remaining jobs arrive at this percentage of the workload's own rate, from 10 to 1,000.
    SetArrivalRate(u32),
}

/// The name of each [`ExtendedCommand`] in files.
const NAMES: &[&str] = &["set_arrival_rate"];

impl Serialize for Command {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.as_extended() {
            Some(extended) => extended.serialize(serializer),
            // This is the derived function, which `remote = "Self"` makes inherent.
            None => Command::serialize(self, serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Command {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_enum("Command", NAMES, EitherKind)
    }
}

/// Reads a command's name, and leaves the rest to the type that has it.
struct EitherKind;

impl<'de> Visitor<'de> for EitherKind {
    type Value = Command;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("enum Command")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<Command, A::Error> {
        let (name, fields): (String, _) = access.variant()?;
        let is_extended = NAMES.contains(&name.as_str());
        let whole = EnumAccessDeserializer::new(NamedVariant::<A> { name, fields });
        if is_extended {
            ExtendedCommand::deserialize(whole).map(Command::from)
        } else {
            Command::deserialize(whole)
        }
    }
}

/// A variant whose name has already been read.
struct NamedVariant<'de, A: EnumAccess<'de>> {
    name: String,
    fields: A::Variant,
}

impl<'de, A: EnumAccess<'de>> EnumAccess<'de> for NamedVariant<'de, A> {
    type Error = A::Error;
    type Variant = A::Variant;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, A::Variant), A::Error> {
        Ok((seed.deserialize(StringDeserializer::new(self.name))?, self.fields))
    }
}
