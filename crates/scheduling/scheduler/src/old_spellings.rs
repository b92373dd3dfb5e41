//! Reads `slurm_with` and `multifactor_with`, which policies with less common settings had up to 0.7.0.

use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::{Value, json};

use crate::{Discipline, Order};

/// `{"slurm_with": {"params": A, "options": B}}` is `{"slurm": ...}` with the keys of both.
pub(crate) fn discipline<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Discipline, D::Error> {
    let mut value = Value::deserialize(deserializer)?;
    if let Some(Value::Object(parts)) = value.get("slurm_with") {
        let keys = parts.values().filter_map(Value::as_object).flat_map(Clone::clone).collect();
        value = json!({"slurm": Value::Object(keys)});
    }
    Discipline::deserialize(value).map_err(D::Error::custom)
}

/// `{"multifactor_with": [A, B]}` is `{"multifactor": A}` with `B` as its `options`.
pub(crate) fn order<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Order, D::Error> {
    let mut value = Value::deserialize(deserializer)?;
    if let Some([Value::Object(rules), options]) = value["multifactor_with"].as_array().map(Vec::as_slice) {
        let mut rules = rules.clone();
        rules.insert("options".to_owned(), options.clone());
        value = json!({"multifactor": rules});
    }
    Order::deserialize(value).map_err(D::Error::custom)
}
