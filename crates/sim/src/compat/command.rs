//! Stores an [`ExtendedCommand`] as JSON in `Command::SetLimits`, and spells both kinds of command alike in files.
//!
//! No name of a limit model is valid JSON, so the two can't be confused.

use std::fmt;
use std::sync::Arc;

use serde::de::value::{EnumAccessDeserializer, StringDeserializer};
use serde::de::{DeserializeSeed, EnumAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::{Command, DecodedCommand, ExtendedCommand};

impl From<ExtendedCommand> for Command {
    fn from(command: ExtendedCommand) -> Self {
        let json = serde_json::to_string(&command);
        debug_assert!(json.is_ok(), "{json:?}");
        Command::SetLimits(json.unwrap_or_default().into())
    }
}

impl Command {
    /// The extended command that this one carries. Check for that before matching on the variants.
    pub fn as_extended(&self) -> Option<ExtendedCommand> {
        let Command::SetLimits(json) = self else { return None };
        serde_json::from_str(json).ok()
    }

    /// The command that sets the time limits with the model of this name.
    #[doc(hidden)]
    pub fn time_limits(model: impl Into<Arc<str>>) -> Command {
        Command::SetLimits(model.into())
    }

    /// What this command means.
    #[doc(hidden)]
    pub fn decode(&self) -> DecodedCommand<'_> {
        let Command::SetLimits(model) = self else { return DecodedCommand::Plain(self) };
        match self.as_extended() {
            Some(ExtendedCommand::SetArrivalRate(percent)) => DecodedCommand::ArrivalRate(percent),
            None => DecodedCommand::TimeLimits(model),
        }
    }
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
