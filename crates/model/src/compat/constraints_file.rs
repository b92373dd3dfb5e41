//! How [`JobConstraints`] are serialized: text formats give each option a key of its own, and binary ones keep it in `features`.

use std::fmt;
use std::sync::Arc;

use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeSeed, Error, MapAccess, SeqAccess, Unexpected, Visitor};
use serde::ser::SerializeMap;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::job_options::{KEYS, OptionValue, ValueKind};
use crate::{ArrayTask, Dependency, JobConstraints, LicenceAsk, SimDuration, SimTime};

/// The struct's own fields. Their order is part of every digest.
#[derive(Serialize, Deserialize)]
#[serde(remote = "JobConstraints", rename = "JobConstraints")]
#[serde(default = "JobConstraints::default", deny_unknown_fields)]
struct Fields {
    partition: Option<Arc<str>>,
    qos: Option<Arc<str>>,
    nice: i32,
    begin: SimTime,
    after: Vec<Dependency>,
    array: Option<ArrayTask>,
    #[serde(alias = "licenses")]
    licences: Vec<LicenceAsk>,
    exclusive: bool,
    features: Vec<Arc<str>>,
    gpu_models: Vec<Arc<str>>,
    one_domain: bool,
    reservation: Option<Arc<str>>,
    no_requeue: bool,
}

impl Serialize for JobConstraints {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct WithOptions<'a> {
            #[serde(flatten, with = "Fields")]
            fields: JobConstraints,
            #[serde(flatten)]
            options: Options<'a>,
        }
        if !serializer.is_human_readable() || !self.has_options() {
            return Fields::serialize(self, serializer);
        }
        let mut fields = self.clone();
        fields.features.retain(|feature| !JobConstraints::is_option(feature));
        WithOptions { fields, options: Options(self) }.serialize(serializer)
    }
}

struct Options<'a>(&'a JobConstraints);

impl Serialize for Options<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        for key in KEYS {
            let Some(text) = self.0.stored_option(key.name) else { continue };
            match key.kind {
                ValueKind::Flag => map.serialize_entry(key.name, &bool::load(text))?,
                ValueKind::Count => map.serialize_entry(key.name, &u32::load(text))?,
                ValueKind::Seconds => {
                    map.serialize_entry(key.name, &SimDuration::load(text).map(SimDuration::as_secs_f64))?;
                }
                ValueKind::Text => map.serialize_entry(key.name, text)?,
            }
        }
        map.end()
    }
}

impl<'de> Deserialize<'de> for JobConstraints {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            deserializer.deserialize_struct("JobConstraints", &[], ConstraintsVisitor)
        } else {
            Fields::deserialize(deserializer)
        }
    }
}

struct ConstraintsVisitor;

impl<'de> Visitor<'de> for ConstraintsVisitor {
    type Value = JobConstraints;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object with a job's constraints")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<JobConstraints, A::Error> {
        Fields::deserialize(SeqAccessDeserializer::new(seq))
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<JobConstraints, A::Error> {
        let mut split = SplitOptions { map, options: Vec::new() };
        let mut constraints = Fields::deserialize(MapAccessDeserializer::new(&mut split))?;
        for (name, value) in split.options {
            constraints.store_option(name, value);
        }
        Ok(constraints)
    }
}

/// A map reader that collects the entries that are job options, and passes the others on.
struct SplitOptions<A> {
    map: A,
    options: Vec<(&'static str, Option<String>)>,
}

impl<'de, A: MapAccess<'de>> SplitOptions<A> {
    fn next_option(&mut self, kind: ValueKind) -> Result<Option<String>, A::Error> {
        Ok(match kind {
            ValueKind::Flag => self.map.next_value::<Option<bool>>()?.and_then(OptionValue::store),
            ValueKind::Count => self.map.next_value::<Option<u32>>()?.and_then(OptionValue::store),
            ValueKind::Text => self.map.next_value::<Option<String>>()?.and_then(OptionValue::store),
            ValueKind::Seconds => match self.map.next_value::<Option<f64>>()? {
                Some(seconds) => SimDuration::from_secs_f64(seconds)
                    .ok_or_else(|| Error::invalid_value(Unexpected::Float(seconds), &"0 or more seconds"))?
                    .store(),
                None => None,
            },
        })
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for SplitOptions<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, A::Error> {
        while let Some(name) = self.map.next_key::<String>()? {
            let Some(key) = KEYS.iter().find(|key| key.name == name) else {
                let field = seed.deserialize(StrDeserializer::<serde::de::value::Error>::new(&name));
                return field.map(Some).map_err(|unknown| {
                    let options: Vec<_> = KEYS.iter().map(|key| format!("`{}`", key.name)).collect();
                    Error::custom(format_args!("{unknown}, {}", options.join(", ")))
                });
            };
            if self.options.iter().any(|(seen, _)| *seen == key.name) {
                return Err(Error::duplicate_field(key.name));
            }
            let value = self.next_option(key.kind)?;
            self.options.push((key.name, value));
        }
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}
