//! The JSON schemas of fields that can't derive theirs.

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

/// An object that only Switchyard writes, so editors need no details.
pub(crate) fn object(_: &mut SchemaGenerator) -> Schema {
    json_schema!({"type": "object"})
}

/// A duration in seconds.
#[derive(JsonSchema)]
#[schemars(inline, with = "f64", extend("minimum" = 0))]
pub(crate) struct Seconds;
