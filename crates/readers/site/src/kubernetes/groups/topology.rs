//! The `topologyAssignment` of an admitted Workload.

use serde_json::Value;

use crate::parse::json::{at, list, plain, text};

/// For each of the first `most` pods of a pod set, the value of the lowest level's label, which is usually a hostname.
pub(super) fn assigned_domains(assignment: &Value, most: usize) -> Vec<String> {
    let count = |value: &Value| value.as_u64().unwrap_or(0) as usize;
    let mut domains: Vec<(String, usize)> = Vec::new();
    // v1beta1 lists the domains.
    for domain in list(assignment, "domains") {
        domains.push((list(domain, "values").last().map(plain).unwrap_or_default(), count(&domain["count"])));
    }
    // v1beta2 stores what they have in common only once.
    for slice in list(assignment, "slices") {
        let Some(level) = list(slice, "valuesPerLevel").last() else { continue };
        let (prefix, suffix) = (text(level, "individual.prefix"), text(level, "individual.suffix"));
        for index in 0..count(&slice["domainCount"]).min(most) {
            let name = match level["universal"].as_str() {
                Some(name) => name.to_owned(),
                None => format!("{prefix}{}{suffix}", plain(&at(level, "individual.roots")[index])),
            };
            let pods =
                slice["podCounts"].get("universal").unwrap_or(&at(slice, "podCounts.individual")[index]);
            domains.push((name, count(pods)));
        }
    }
    domains.into_iter().flat_map(|(name, pods)| std::iter::repeat_n(name, pods)).take(most).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn both_api_versions_give_a_host_for_each_pod() {
        let old =
            json!({"domains": [{"values": ["r0", "n0"], "count": 2}, {"values": ["r0", "n1"], "count": 1}]});
        let levels = json!([{"universal": "r0"}, {"individual": {"prefix": "n", "roots": ["0", "1"]}}]);
        let new = json!({"slices": [{"domainCount": 2, "podCounts": {"individual": [2, 1]}, "valuesPerLevel": levels}]});
        assert_eq!(assigned_domains(&old, 3), ["n0", "n0", "n1"]);
        assert_eq!(assigned_domains(&new, 3), ["n0", "n0", "n1"]);
    }
}
