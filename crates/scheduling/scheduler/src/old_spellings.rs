//! Reads `slurm_with` and `multifactor_with`, which policies with less common settings had up to 0.7.0.

use std::fmt;

use serde::de::value::EnumAccessDeserializer;
use serde::de::{DeserializeSeed, EnumAccess, Error, IntoDeserializer, VariantAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value, json};

use crate::{Discipline, Order};

/// `{"slurm_with": {"params": A, "options": B}}` is `{"slurm": ...}` with the keys of both.
pub(crate) fn discipline<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Discipline, D::Error> {
    let convert = |old| {
        let parts = Map::deserialize(old)?.into_values().map(Map::deserialize);
        let keys: Map<_, _> = parts.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect();
        Discipline::deserialize(json!({"slurm": keys}))
    };
    deserializer.deserialize_enum("Discipline", &[], WithOldVariant { name: "slurm_with", convert })
}

/// `{"multifactor_with": [A, B]}` is `{"multifactor": A}` with `B` as its `options`.
pub(crate) fn order<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Order, D::Error> {
    let convert = |old| {
        let (mut rules, options): (Map<_, _>, Value) = Deserialize::deserialize(old)?;
        rules.insert("options".to_owned(), options);
        Order::deserialize(json!({"multifactor": rules}))
    };
    deserializer.deserialize_enum("Order", &[], WithOldVariant { name: "multifactor_with", convert })
}

/// Reads an enum that once had one more variant. Current variants aren't buffered, so their errors keep their positions.
struct WithOldVariant<T> {
    name: &'static str,
    convert: fn(Value) -> serde_json::Result<T>,
}

impl<'de, T: Deserialize<'de>> Visitor<'de> for WithOldVariant<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a name, or an object with one key")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<T, A::Error> {
        let (name, content): (String, _) = access.variant()?;
        if name == self.name {
            (self.convert)(content.newtype_variant()?).map_err(A::Error::custom)
        } else {
            T::deserialize(EnumAccessDeserializer::new(NamedVariant(name, content)))
        }
    }
}

/// A variant whose name has already been read.
struct NamedVariant<V>(String, V);

impl<'de, V: VariantAccess<'de>> EnumAccess<'de> for NamedVariant<V> {
    type Error = V::Error;
    type Variant = V;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, V), V::Error> {
        Ok((seed.deserialize(IntoDeserializer::<V::Error>::into_deserializer(self.0))?, self.1))
    }
}
