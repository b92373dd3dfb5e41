//! The JSON schemas of the values in a scenario file that have handwritten parsers. All other types derive theirs.
//!
//! The unit structs stand for a syntax, as in `#[schemars(with = "Time")]`.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Map, Value};

use crate::faults::FaultKind;
use crate::{Endpoint, Invariant, Link, LinkParameter, Sabotage, Timing};

/// A time or a duration.
pub struct Time;
pub(crate) struct Replica;
pub(crate) struct Node;
pub(crate) struct Hardware;
pub(crate) struct Profiles;
pub(crate) struct Service;
pub(crate) struct Conditions;

macro_rules! schema {
    ($type:ty, $name:literal, $json:tt) => {
        impl JsonSchema for $type {
            fn schema_name() -> Cow<'static, str> {
                $name.into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!($json)
            }
        }
    };
}

schema!(Time, "time", {
    "description": "A number with a unit, or whole microseconds.",
    "anyOf": [
        {"type": "string", "pattern": "^\\s*[0-9]+(\\.[0-9]{1,12})?\\s*(us|ms|s|min|h|d)$", "examples": ["2.5 s"]},
        {"type": "integer", "minimum": 0},
    ],
});
schema!(Replica, "replica", {"type": "string", "pattern": "^[A-Z]$", "examples": ["A"]});
schema!(Node, "node", {
    "description": "The node's name, or its index.",
    "anyOf": [{"type": "string", "examples": ["n1"]}, {"type": "integer", "minimum": 0}],
});
schema!(Endpoint, "host", {
    "description": "A replica's letter, a node's name or index, or `login`.",
    "anyOf": [{"type": "string", "examples": ["login"]}, {"type": "integer", "minimum": 0}],
});
schema!(Link, "link", {
    "description": "`>` is one direction, `-` both, `*` every other host.",
    "type": "string",
    "pattern": "^\\s*[^\\s>]+\\s*[>-]\\s*[^\\s>]+\\s*$",
    "examples": ["A > B"],
});
schema!(Hardware, "hardware", {
    "description": "A preset's name, or the contents of a hardware file; see models/hardware.md.",
    "anyOf": [
        {"type": "string", "examples": ["dgx-h100", "dgx-a100", "dgx-b200", "gb200-nvl72", "pcie"]},
        {"type": "object", "examples": [{"base": "dgx-h100"}]},
    ],
});
schema!(Profiles, "profiles", {"anyOf": [{"type": "string", "examples": ["mixed"]}, {"type": "array"}]});
schema!(Service, "service", {"type": "string", "examples": ["chat:gpus=8"]});
schema!(Sabotage, "rule", {"enum": Sabotage::ALL.as_slice()});
schema!(Invariant, "invariant", {"enum": Invariant::ALL.as_slice()});
schema!(FaultKind, "fault_kind", {"enum": FaultKind::injectable().collect::<Vec<_>>()});
schema!(Conditions, "conditions", {"type": "object", "additionalProperties": false, "properties": conditions()});

/// Each link parameter has the schema of the field of [`Timing`] with the same name.
fn conditions() -> Map<String, Value> {
    let reference = |variant: &Value| {
        let name = variant["const"].as_str()?.to_owned();
        let target = format!("#/definitions/{}/properties/{name}", Timing::schema_name());
        Some((name, Schema::new_ref(target).into()))
    };
    variants::<LinkParameter>().iter().filter_map(reference).collect()
}

/// The schema of each variant of an enum.
fn variants<T: JsonSchema>() -> Vec<Value> {
    let schema = T::json_schema(&mut SchemaGenerator::default());
    schema.get("oneOf").and_then(Value::as_array).cloned().unwrap_or_default()
}
