//! The built-in presets, and hardware files that override them or stand alone.
//!
//! # Adding a hardware preset
//!
//! Add its file to `crates/base/fabric/presets/`, and to both arrays in this file. Name it in the help texts of
//! `crates/simulation/settings/src/table/cluster.rs` and `crates/cli/src/commands/inspect.rs`, and in `docs/hardware.schema.json`
//! and `crates/simulation/sim/src/schema.rs`. Then regenerate the manual's tables.

use std::ops::Deref;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value, json};

use crate::document::{self, Field, HardwareError, excerpt};
use crate::spec::{HardwareSpec, VERSION};

/// The files of [`Hardware::PRESETS`], in the same order.
const FILES: [&str; 5] = [
    include_str!("../presets/dgx-a100.json"),
    include_str!("../presets/dgx-h100.json"),
    include_str!("../presets/dgx-b200.json"),
    include_str!("../presets/gb200-nvl72.json"),
    include_str!("../presets/pcie.json"),
];

/// A valid description of a cluster's nodes and network. It is cheap to clone, and dereferences to its fields.
///
/// It serializes as a preset's name, as `{"base": NAME}` with the fields that differ, or in full if it has no base.
#[derive(Clone, Debug)]
pub struct Hardware {
    spec: Arc<HardwareSpec>,
    base: Option<&'static str>,
}

impl Hardware {
    /// The names of the built-in presets.
    pub const PRESETS: [&'static str; 5] = ["dgx-a100", "dgx-h100", "dgx-b200", "gb200-nvl72", "pcie"];

    /// The preset with this name, in upper or lower case.
    pub fn preset(name: &str) -> Option<Hardware> {
        let name = name.trim().replace(['_', ' '], "-");
        let index = Self::PRESETS.iter().position(|preset| preset.eq_ignore_ascii_case(&name))?;
        let preset = Self::from_json(FILES[index]);
        debug_assert!(preset.is_ok(), "{preset:?}");
        Some(Hardware { base: Some(Self::PRESETS[index]), ..preset.ok()? })
    }

    /// Reads the text of a hardware file.
    ///
    /// # Errors
    /// When the text is not JSON, or a field is unknown, missing, or invalid.
    pub fn from_json(text: &str) -> Result<Hardware, HardwareError> {
        Self::from_value(&document::parse_json(text).map_err(HardwareError::Syntax)?)
    }

    fn from_value(value: &Value) -> Result<Hardware, HardwareError> {
        let root = Field::new("", value);
        match value {
            Value::String(name) => return Self::named(name),
            Value::Object(_) => {}
            _ => return Err(HardwareError::Syntax("expected the name of a preset, or an object".into())),
        }
        let base = root.get("base").optional();
        if (base.is_none() || !value["version"].is_null()) && value["version"] != VERSION {
            let hint = if base.is_none() { " (or name a preset in \"base\")" } else { "" };
            return Err(root.get("version").expected(format!("{VERSION}{hint}")).into());
        }
        match base {
            Some(base) => {
                let unknown = || base.expected(format!("one of {}", Self::PRESETS.join(", ")));
                Self::preset(base.text()?).ok_or_else(unknown)?.with(value)
            }
            None => Ok(Hardware { spec: Arc::new(HardwareSpec::read(&root)?), base: None }),
        }
    }

    fn named(name: &str) -> Result<Hardware, HardwareError> {
        Self::preset(name).ok_or_else(|| HardwareError::UnknownPreset(excerpt(name)))
    }

    /// This hardware with some fields replaced, as in `{"network": {"spines": 4}}`.
    ///
    /// # Errors
    /// When a field is unknown or invalid.
    pub fn with(&self, overrides: &Value) -> Result<Hardware, HardwareError> {
        let mut value = self.to_document();
        if self.drops_mig(overrides) {
            merge(&mut value, &json!({ "gpu": { "mig": false } }));
        }
        merge(&mut value, overrides);
        Ok(Hardware { spec: Arc::new(HardwareSpec::read(&Field::new("", &value))?), base: self.base })
    }

    /// Whether the overrides put another GPU into a PCIe node. Most PCIe GPUs have no MIG, so it isn't inherited.
    fn drops_mig(&self, overrides: &Value) -> bool {
        self.base == Some("pcie")
            && overrides["gpu"]["model"].as_str().is_some_and(|model| model != self.gpu.model)
    }

    /// This hardware with another oversubscription ratio.
    ///
    /// # Errors
    /// When the ratio is not between 1 and 1,000.
    pub fn with_oversubscription(&self, ratio: f64) -> Result<Hardware, HardwareError> {
        self.with(&json!({ "network": { "oversubscription": ratio } }))
    }

    /// Whether it is a built-in preset without changes.
    pub fn is_preset(&self) -> bool {
        self.base.and_then(Self::preset).is_some_and(|preset| preset == *self)
    }

    /// A complete hardware file that needs no base.
    pub fn to_document(&self) -> Value {
        let mut value = json!({ "version": VERSION });
        merge(&mut value, &json!(*self.spec));
        value
    }

    fn to_shortest_document(&self) -> Value {
        let Some(base) = self.base.and_then(Self::preset) else { return self.to_document() };
        let Some(changes) = difference(&base.to_document(), &self.to_document()) else {
            return json!(base.name);
        };
        let mut value = json!({ "base": base.name });
        merge(&mut value, &changes);
        if base.drops_mig(&changes) {
            merge(&mut value, &json!({ "gpu": { "mig": self.gpu.mig } }));
        }
        value
    }
}

/// Merges objects key by key. Any other value replaces the old one.
fn merge(value: &mut Value, overrides: &Value) {
    match (value, overrides) {
        (Value::Object(fields), Value::Object(overrides)) => {
            for (key, new) in overrides {
                merge(fields.entry(key).or_insert(Value::Null), new);
            }
        }
        (value, _) => value.clone_from(overrides),
    }
}

/// The overrides that turn `old` into `new`, which has the same keys.
fn difference(old: &Value, new: &Value) -> Option<Value> {
    match new {
        _ if old == new => None,
        Value::Object(fields) => {
            let changed = |(key, new): (&String, &Value)| Some((key.clone(), difference(&old[key], new)?));
            Some(fields.iter().filter_map(changed).collect::<Map<_, _>>().into())
        }
        _ => Some(new.clone()),
    }
}

impl Deref for Hardware {
    type Target = HardwareSpec;

    fn deref(&self) -> &HardwareSpec {
        &self.spec
    }
}

impl PartialEq for Hardware {
    fn eq(&self, other: &Self) -> bool {
        self.spec == other.spec
    }
}

/// No valid field is NaN.
impl Eq for Hardware {}

impl FromStr for Hardware {
    type Err = HardwareError;

    /// Reads the name of a preset, or the text of a hardware file.
    fn from_str(text: &str) -> Result<Hardware, HardwareError> {
        let text = &switchyard_json::plain_json(text);
        if text.trim_start().starts_with(['{', '[', '"']) { Self::from_json(text) } else { Self::named(text) }
    }
}

impl Serialize for Hardware {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        document::serialize(&self.to_shortest_document(), serializer)
    }
}

impl<'de> Deserialize<'de> for Hardware {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::from_value(&document::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}
