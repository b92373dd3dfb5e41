//! Changes one team's quota or borrowing limit, whether the queues are a list of teams or Kubernetes objects.

use serde_json::{Value, json};
use switchyard_queues::{Kind, Queues, Team};

const GPU: &str = "nvidia.com/gpu";

/// Whether a manifest defines a queue.
pub fn is_queue(object: &Value) -> bool {
    object["kind"] == "ClusterQueue" || object["kind"] == "Queue"
}

fn name_of(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap_or_default()
}

/// The names of the queues that take jobs. Empty if one queue takes them all.
pub fn team_names(queues: &Queues) -> Vec<&str> {
    if !queues.teams.is_empty() {
        return queues.teams.iter().map(|team| team.name.as_str()).collect();
    }
    let all = || queues.objects.iter().filter(|object| is_queue(object));
    let is_parent = |name: &str| {
        all().any(|other| other["spec"]["parent"] == name || other["spec"]["parentQueue"] == name)
    };
    all().map(name_of).filter(|name| !is_parent(name)).collect()
}

/// Sets the GPUs that a team owns.
pub fn set_quota(queues: &mut Queues, name: &str, quota: u32) -> Result<(), String> {
    match find(queues, name)? {
        Found::Team(team) => team.quota = quota,
        Found::Object(Kind::Kueue, spec) => only_flavor(spec, name)?["nominalQuota"] = json!(quota),
        Found::Object(Kind::Kai, spec) => *field(spec, &["resources", "gpu", "quota"]) = json!(quota),
        Found::Object(_, spec) if spec["deserved"].is_object() => spec["deserved"][GPU] = json!(quota),
        Found::Object(..) => {
            return Err(format!(
                "the queue \"{name}\" has a weight instead of a quota (spec.deserved); edit its manifest instead"
            ));
        }
    }
    Ok(())
}

/// Sets how many GPUs a team may use beyond its quota. `None` is unlimited.
pub fn set_borrowing(queues: &mut Queues, name: &str, borrow: Option<u32>) -> Result<(), String> {
    // Volcano and KAI limit the total instead.
    let total = |quota: &Value| {
        let quota = quota.as_f64().or_else(|| quota.as_str()?.parse().ok()).filter(|quota| *quota >= 0.0);
        let no_quota = || {
            format!(
                "the queue \"{name}\" has no GPU quota, so a borrowing limit can't be set; edit its manifest instead"
            )
        };
        borrow
            .map(|borrow| quota.map(|quota| quota.ceil() as u64 + u64::from(borrow)).ok_or_else(no_quota))
            .transpose()
    };
    match find(queues, name)? {
        Found::Team(team) => team.borrow = borrow,
        Found::Object(Kind::Kueue, spec) => {
            set_or_remove(only_flavor(spec, name)?, "borrowingLimit", borrow.map(u64::from));
        }
        Found::Object(Kind::Kai, spec) => {
            let limit = total(&spec["resources"]["gpu"]["quota"])?;
            *field(spec, &["resources", "gpu", "limit"]) = limit.map_or(json!(-1), |limit| json!(limit));
        }
        Found::Object(_, spec) => {
            let limit = total(&spec["deserved"][GPU])?;
            set_or_remove(field(spec, &["capability"]), GPU, limit);
        }
    }
    Ok(())
}

enum Found<'a> {
    Team(&'a mut Team),
    /// The `spec` of a queue.
    Object(Kind, &'a mut Value),
}

fn find<'a>(queues: &'a mut Queues, name: &str) -> Result<Found<'a>, String> {
    let missing = match &team_names(queues)[..] {
        [] => format!("there is no team named \"{name}\", because one queue holds the whole cluster"),
        names => format!("there is no team named \"{name}\"; choose one of {}", names.join(", ")),
    };
    if !queues.teams.is_empty() {
        return queues.teams.iter_mut().find(|team| team.name == name).map(Found::Team).ok_or(missing);
    }
    let kind = queues.scheduler();
    let object = queues.objects.iter_mut().find(|object| is_queue(object) && name_of(object) == name);
    kind.zip(object).map(|(kind, object)| Found::Object(kind, field(object, &["spec"]))).ok_or(missing)
}

/// The field at this path. Whatever is not an object on the way there becomes an empty one.
fn field<'a>(value: &'a mut Value, path: &[&str]) -> &'a mut Value {
    path.iter().fold(value, |value, key| {
        if !value.is_object() {
            *value = json!({});
        }
        &mut value[key]
    })
}

fn set_or_remove(object: &mut Value, key: &str, value: Option<u64>) {
    match value {
        Some(value) => *field(object, &[key]) = json!(value),
        None => drop(object.as_object_mut().map(|object| object.remove(key))),
    }
}

/// The GPU quota of a ClusterQueue that has it in exactly one flavor.
fn only_flavor<'a>(spec: &'a mut Value, name: &str) -> Result<&'a mut Value, String> {
    fn items<'a>(value: &'a mut Value, key: &str) -> &'a mut [Value] {
        value.get_mut(key).and_then(Value::as_array_mut).map_or(&mut [], Vec::as_mut_slice)
    }
    let flavors = items(spec, "resourceGroups").iter_mut().flat_map(|group| items(group, "flavors"));
    let mut quotas =
        flavors.flat_map(|flavor| items(flavor, "resources")).filter(|resource| resource["name"] == GPU);
    match (quotas.next(), quotas.next()) {
        (Some(quota), None) => Ok(quota),
        (Some(_), Some(_)) => {
            Err(format!("the queue \"{name}\" has GPU quota in several flavors; edit its manifest instead"))
        }
        (None, _) => Err(format!("the queue \"{name}\" has no quota for {GPU}; edit its manifest instead")),
    }
}

/// Says what `policy` makes of queues that were written for another scheduler.
pub fn translation_note(original: Kind, policy: &str) -> String {
    format!(
        "The queues were written for {}, so {policy} gets only their GPU quotas, borrowing limits and reclaim setting.",
        original.project()
    )
}

/// Adds the teams. If there are queues already, it changes the ones with these names instead.
pub fn set_teams(queues: &mut Queues, teams: &[Team]) -> Result<(), String> {
    if team_names(queues).is_empty() {
        queues.teams.extend_from_slice(teams);
        return Ok(());
    }
    teams.iter().try_for_each(|team| {
        set_quota(queues, &team.name, team.quota)?;
        set_borrowing(queues, &team.name, team.borrow)
    })
}
