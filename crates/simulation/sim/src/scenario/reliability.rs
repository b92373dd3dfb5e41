//! A scenario's `reliability`, whose default write and restart times depend on the file's version.

use std::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeSeed, IntoDeserializer as _, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use switchyard_model::Reliability;

/// The keys that are 0 by default in version 1.
pub(super) const TIME_KEYS: [&str; 2] = ["checkpoint_write_secs", "restart_secs"];

#[derive(Default, PartialEq, Serialize)]
#[serde(transparent)]
pub(super) struct ReliabilityFile {
    settings: Reliability,
    /// Which of the [`TIME_KEYS`] the file has.
    #[serde(skip)]
    has_times: [bool; 2],
}

impl ReliabilityFile {
    pub(super) const fn new(settings: Reliability) -> ReliabilityFile {
        ReliabilityFile { settings, has_times: [false; 2] }
    }

    pub(super) fn in_version(self, version: u32, has_own_checkpoints: bool) -> Reliability {
        let ReliabilityFile { mut settings, has_times: [has_write, has_restart] } = self;
        if version > 1 && (settings.has_restarts() || has_own_checkpoints) {
            if !has_write {
                settings.checkpoint_write = Reliability::USUAL_WRITE;
            }
            if !has_restart {
                settings.restart = Reliability::USUAL_RESTART;
            }
        }
        settings
    }
}

impl<'de> Deserialize<'de> for ReliabilityFile {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ReliabilityFile::default())
    }
}

impl<'de> Visitor<'de> for ReliabilityFile {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, map: A) -> Result<Self, A::Error> {
        let noting = NotingTimes { map, has_times: &mut self.has_times };
        self.settings = Reliability::deserialize(MapAccessDeserializer::new(noting))?;
        Ok(self)
    }
}

/// Notes the keys as they pass, so that an error keeps its line and column.
struct NotingTimes<'a, A> {
    map: A,
    has_times: &'a mut [bool; 2],
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for NotingTimes<'_, A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, A::Error> {
        let Some(key) = self.map.next_key::<String>()? else { return Ok(None) };
        self.has_times.iter_mut().zip(TIME_KEYS).for_each(|(has, name)| *has |= key == name);
        seed.deserialize(key.into_deserializer()).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}
