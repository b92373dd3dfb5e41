//! Gives the users, accounts, nodes and everything else that a scenario names a pseudonym.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Map, Value};
use switchyard_model::Job;
use switchyard_sim::{Scenario, WorkloadSource};

use crate::file_names::{FileNames, rename_parts};
use crate::portable::scripts;

/// What separates a name from the rest of a text, as in `recorded:NAME#2`, `gpu:NAME` or `NAME|NAME`.
const SEPARATORS: [char; 3] = [':', '#', '|'];
/// The keys whose values are always Switchyard's own words, even if something is named the same.
const FIXED: [&str; 9] =
    ["scope", "policy", "hardware", "profile", "profiles", "naming", "kind", "order", "discipline"];
/// The keys of the maps whose own keys are names.
const BY_NAME: [&str; 3] = ["licences", "licenses", "partition_qos"];
/// The keys that hold free text, which doesn't affect the run.
const NOTES: [&str; 2] = ["annotations", "managedFields"];

/// `jobs` are those that the scenario lists or generates.
pub(crate) fn apply(scenario: &Scenario, jobs: &[Job]) -> Result<Scenario, String> {
    let queues = scenario.queues.as_ref().map(Arc::as_ref);
    let names = FileNames::of(jobs, &scenario.environment.site, scenario.fleet.as_ref(), queues);
    let mut pseudonyms = names.pseudonyms();
    if matches!(scenario.workload, WorkloadSource::Generate { .. }) {
        // The generator would go on using its own names.
        for name in jobs.iter().flat_map(|job| [&job.spec.user, &job.spec.account]) {
            pseudonyms.remove(name);
        }
    }
    let mut in_scripts = scripts(scenario).flat_map(|script| names.found_in(script));
    if let Some(name) = in_scripts.find(|name| pseudonyms.contains_key(*name)) {
        return Err(format!("its script contains the name \"{name}\", which a link must not reveal"));
    }
    let mut json = serde_json::to_value(scenario).map_err(|error| error.to_string())?;
    if let Some(name) = json.pointer_mut("/fleet/name") {
        *name = "cluster".into();
    }
    let actions = json.as_object_mut().and_then(|keys| keys.remove("interventions"));
    rename(&mut json, &pseudonyms);
    if let Some(mut actions) = actions {
        // An action calls the fourth node `n3`, whatever its name is.
        pseudonyms.retain(|_, pseudonym| !pseudonym.starts_with("node-"));
        rename(&mut actions, &pseudonyms);
        json["interventions"] = actions;
    }
    Scenario::from_json(&json.to_string())
        .map_err(|error| format!("its names can't be replaced by pseudonyms: {error}"))
}

fn rename(value: &mut Value, pseudonyms: &BTreeMap<Arc<str>, String>) {
    let renamed = |text: &str| rename_parts(text, &SEPARATORS, &|name| pseudonyms.get(name).cloned());
    match value {
        Value::String(text) => *text = renamed(text),
        Value::Array(items) => items.iter_mut().for_each(|item| rename(item, pseudonyms)),
        Value::Object(keys) => {
            keys.retain(|key, _| !NOTES.contains(&&**key));
            for (key, value) in keys.iter_mut().filter(|(key, _)| !FIXED.contains(&key.as_str())) {
                let of_resource = |name: &str| renamed_resource(name, &renamed);
                match (key.as_str(), &mut *value) {
                    ("resource", Value::String(name)) => *name = of_resource(name),
                    ("resources", Value::Object(map)) if map.values().all(Value::is_number) => {
                        rename_keys(map, &of_resource);
                    }
                    (key, Value::Object(map)) if BY_NAME.contains(&key) => {
                        rename_keys(map, &renamed);
                        rename(value, pseudonyms);
                    }
                    _ => rename(value, pseudonyms),
                }
            }
        }
        _ => {}
    }
}

fn rename_keys(map: &mut Map<String, Value>, renamed: &dyn Fn(&str) -> String) {
    *map = std::mem::take(map).into_iter().map(|(name, value)| (renamed(&name), value)).collect();
}

/// Only the model in `gpu:MODEL` and the license in `license/NAME` are names, even if a partition is called `gpu`.
fn renamed_resource(resource: &str, renamed: &dyn Fn(&str) -> String) -> String {
    match (resource.strip_prefix("license/"), resource.split_once(':')) {
        (Some(license), _) => format!("license/{}", renamed(license)),
        (None, Some((kind, model))) => format!("{kind}:{}", renamed(model)),
        (None, None) => resource.to_owned(),
    }
}
