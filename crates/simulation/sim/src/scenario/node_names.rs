//! Finds node names that could mean two nodes. Scenarios count from 0, so their `n3` is the page's `n04`.

use serde_json::Value;
use switchyard_model::NodeId;

use crate::Endpoint;

/// The keys whose values are free text, and never nodes.
const TEXT_KEYS: [&str; 8] =
    ["user", "account", "partition", "qos", "reservation", "name", "label", "reason"];

/// If a scenario names a node as the page does, as in `n03`, returns its version and a sentence with both readings.
pub fn ambiguous_node(text: &str) -> Option<(u32, String)> {
    // Few scenarios have such a name, and an exported one can be large.
    text.split("n0").skip(1).find(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))?;
    let scenario: Value = serde_json::from_str(&switchyard_text::json::plain_json(text)).ok()?;
    let (name, NodeId(index)) =
        ["interventions", "expect"].iter().find_map(|key| zero_padded(&scenario[key]))?;
    let problem = format!(
        "scenarios number nodes from 0, and the page from 1. Instead of \"{name}\", write \"n{}\" for the page's {name}, or \
         \"n{index}\" for its n{:02}",
        index.saturating_sub(1),
        u64::from(index) + 1
    );
    Some((scenario["version"].as_u64()?.try_into().ok()?, problem))
}

/// The first node with a leading zero among the endpoints and links in `value`.
fn zero_padded(value: &Value) -> Option<(&str, NodeId)> {
    match value {
        Value::Array(items) => items.iter().find_map(zero_padded),
        Value::Object(fields) => fields
            .iter()
            .filter(|(key, _)| !TEXT_KEYS.contains(&key.as_str()))
            .find_map(|(_, value)| zero_padded(value)),
        Value::String(text) => text.split(['>', '-']).map(str::trim).find_map(|word| match word.parse() {
            Ok(endpoint @ Endpoint::Node(node)) if endpoint.word() != word => Some((word, node)),
            _ => None,
        }),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    #[test]
    fn only_version_1_accepts_a_leading_zero() {
        let read = |version: u32, node: &str| {
            let cut = format!(r#"{{"at": "1 s", "do": {{"cut_link": "A > {node}"}}}}"#);
            Scenario::from_json(&format!(
                r#"{{"version": {version}, "name": "n01", "interventions": [{cut}]}}"#
            ))
            .map_err(|error| error.to_string())
        };
        assert_eq!(read(1, "n03"), read(2, "n3"));
        assert!(read(2, "n03").is_err_and(|error| error.contains("\"n2\"") && error.contains("\"n3\"")));
        assert!(read(2, "n0").is_ok() && read(2, "n30").is_ok());
    }
}
