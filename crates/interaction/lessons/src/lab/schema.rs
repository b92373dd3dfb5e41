//! The JSON schemas of the values in a lab file that can't derive theirs.

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

#[derive(JsonSchema)]
#[schemars(inline, with = "String", extend("pattern" = "^https://", "examples" = ["https://raft.github.io"]))]
pub(super) struct Address;

/// One of a sweep's values: a duration, or a label and a value.
pub(super) fn setting(_: &mut SchemaGenerator) -> Schema {
    let value = json_schema!({"anyOf": [{"type": "string"}, {"type": "number"}]});
    json_schema!({"anyOf": [
        {"type": "string", "examples": ["5 min"]},
        {"type": "array", "minItems": 2, "maxItems": 2, "items": [{"type": "string"}, value]},
    ]})
}
