//! An agent's three tools, modeled on slurm-mcp: `overview`, `query` and `describe`. Their commands all go
//! through the guard.

use std::time::Duration;

use serde_json::{Map, Value, json};

use super::console::{Console, Reply, Status};

/// A topic's name, description, command line and optional filters. A `{filter}` in the line is required.
type Topic = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

#[rustfmt::skip]
const TOPICS: [Topic; 20] = [
    ("queue", "Pending and running jobs. The last column shows the pending reason or the node list.", "squeue",
        &[("job", "-j"), ("user", "-u"), ("account", "-A"), ("state", "-t"), ("nodes", "-w")]),
    ("nodes", "The state of each node, and the reason if it is out of service. A * means that it is not responding.", "sinfo -N -o %N,%T,%E", &[("nodes", "-n"), ("state", "-t")]),
    ("accounting", "Job records from the accounting database. If you filter by state, also set start and end.", "sacct -P -o JobID,User,NodeList,Start,End,State,ExitCode",
        &[("job", "-j"), ("user", "-u"), ("account", "-A"), ("state", "-s"), ("start", "-S"), ("end", "-E")]),
    ("priority", "The priority factors of pending jobs. Not available, because every incident uses FIFO scheduling.", "sprio", &[("job", "-j"), ("user", "-u")]),
    ("fairshare", "Fair-share allocations and usage. Not available, because every incident uses FIFO scheduling.", "sshare -a", &[("account", "-A"), ("user", "-u")]),
    ("diagnostics", "Controller statistics: threads, the queue of accounting records, and RPCs.", "sdiag", &[]),
    ("config", "The scheduler's settings.", "scontrol show config", &[]),
    ("limits", "The accounts and their limits.", "sacctmgr show assoc", &[]),
    ("gpus", "A node's GPUs.",
        "ssh {host} nvidia-smi --query-gpu=index,utilization.gpu,memory.used,clocks.sm,temperature.gpu,ecc.errors.uncorrected.volatile.total --format=csv", &[]),
    ("fabric", "Symbol error counts for each node's fabric port.", "pdsh -a perfquery | grep Symbol", &[]),
    ("port", "All counters for one node's fabric port.", "ssh {host} perfquery", &[]),
    ("logs", "The system log of a node, ctl or dbd.", "ssh {host} journalctl", &[("unit", "-u"), ("lines", "-n"), ("priority", "-p"), ("since", "-S")]),
    ("database", "Active sessions in the accounting database.", "ssh dbd mysqladmin processlist", &[]),
    ("processes", "Processes and their states on a node, ctl or dbd.", "ssh {host} ps", &[]),
    ("disks", "The file systems of a host.", "ssh {host} df -h", &[]),
    ("state_directory", "The permissions of the controller's state directory.", "ssh ctl ls -ld /var/spool/slurmctld", &[]),
    ("uptime", "How long a host has been up.", "ssh {host} uptime", &[]),
    ("key", "The hash of a host's Slurm key.", "ssh {host} sha256sum /etc/slurm/slurm.key", &[]),
    ("network", "Whether a host responds to ping.", "ping {host}", &[]),
    ("job_output", "The last lines of a job's output.", "tail -n 20 slurm-{job}.out", &[]),
];
const OVERVIEW: [&str; 3] = ["sinfo", "sinfo -R", "squeue -t pending"];

pub(crate) struct Tool {
    pub(crate) name: &'static str,
    pub(crate) about: &'static str,
    /// The JSON schema of the tool's arguments.
    pub(crate) schema: Map<String, Value>,
}

pub(crate) fn all() -> [Tool; 3] {
    let topic = json!({ "type": "string", "enum": TOPICS.map(|topic| topic.0) });
    let filters = json!({ "type": "object", "additionalProperties": { "type": ["string", "integer"] } });
    let tool = |name, about, properties: Value, required: &[&str]| {
        let keys = [
            ("type", json!("object")),
            ("properties", properties),
            ("required", json!(required)),
            ("additionalProperties", json!(false)),
        ];
        Tool { name, about, schema: keys.into_iter().map(|(key, value)| (key.to_owned(), value)).collect() }
    };
    [
        tool(
            "overview",
            "Summarize the simulated cluster: the reported problem, nodes by state, and pending jobs.",
            json!({}),
            &[],
        ),
        tool(
            "query",
            "Query one topic on the simulated cluster. Use describe to see its filters.",
            json!({ "topic": topic, "filters": filters }),
            &["topic"],
        ),
        tool("describe", "Describe a topic and list its filters.", json!({ "topic": topic }), &["topic"]),
    ]
}

/// The error message for a tool that does not exist.
pub(crate) fn unknown(name: &str) -> String {
    format!("unknown tool \"{name}\"; the tools are overview, query and describe")
}

fn required(topic: &Topic) -> Option<&'static str> {
    topic.2.split(['{', '}']).nth(1)
}

fn filters_of(topic: &Topic) -> Vec<&'static str> {
    required(topic).into_iter().chain(topic.3.iter().map(|filter| filter.0)).collect()
}

fn topic(arguments: &Map<String, Value>) -> Result<&'static Topic, String> {
    let name = arguments.get("topic").and_then(Value::as_str);
    TOPICS
        .iter()
        .find(|topic| Some(topic.0) == name)
        .ok_or_else(|| format!("topic must be one of: {}", TOPICS.map(|topic| topic.0).join(", ")))
}

fn line(topic: &Topic, filters: Option<&Value>) -> Result<String, String> {
    let mut line = topic.2.to_owned();
    let filters = filters
        .filter(|filters| !filters.is_null())
        .map(|filters| filters.as_object().ok_or("filters must be an object of names and values"));
    for (name, value) in filters.transpose()?.into_iter().flatten() {
        let value = value.as_str().map(str::to_owned).or(value.as_u64().map(|number| number.to_string()));
        let value = value
            .filter(|value| !value.is_empty() && !value.contains([' ', '|']))
            .ok_or_else(|| format!("the filter {name} takes one word or number"))?;
        match topic.3.iter().find(|filter| filter.0 == name) {
            Some((_, option)) => line += &format!(" {option} {value}"),
            None if required(topic) == Some(name) => line = line.replacen(&format!("{{{name}}}"), &value, 1),
            None if filters_of(topic).is_empty() => return Err(format!("{} takes no filters", topic.0)),
            None => {
                return Err(format!(
                    "{} has no filter \"{name}\"; it has [{}]",
                    topic.0,
                    filters_of(topic).join(", ")
                ));
            }
        }
    }
    match required(topic).filter(|name| line.contains(&format!("{{{name}}}"))) {
        Some(name) => Err(format!("{} needs the filter {name}", topic.0)),
        None => Ok(line),
    }
}

/// Returns a tool's output and whether the call was rejected. `report` is the symptom, if any. For `now`, see
/// [`Console::run`].
pub(crate) fn call(
    console: &mut Console,
    report: Option<&str>,
    (name, arguments): (&str, &Map<String, Value>),
    now: Duration,
) -> (Value, bool) {
    let is_turned_away = |reply: &Reply| matches!(reply.status, Status::Refused | Status::RateLimited);
    let mut answer = || {
        let tool = all().into_iter().find(|tool| tool.name == name).ok_or_else(|| unknown(name))?;
        if let Some(key) = arguments.keys().find(|key| tool.schema["properties"].get(key).is_none()) {
            return Err(format!("{name} has no argument \"{key}\""));
        }
        Ok(match name {
            "overview" => {
                let replies = OVERVIEW.map(|line| console.run(line, now));
                (
                    json!({ "simulated": true, "report": report, "answers": replies }),
                    replies.iter().any(is_turned_away),
                )
            }
            "query" => {
                let reply = console.run(&line(topic(arguments)?, arguments.get("filters"))?, now);
                (json!(reply), is_turned_away(&reply))
            }
            _ => {
                let topic = topic(arguments)?;
                let about = json!({ "simulated": true, "about": topic.1, "command": topic.2, "filters": filters_of(topic), "required": required(topic) });
                (about, false)
            }
        })
    };
    answer().unwrap_or_else(|problem| (json!(Reply::new(Status::Refused, problem)), true))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::incident::guard_tests::{console, is_answered};

    #[test]
    fn every_topic_is_answered_with_every_filter() {
        let mut console = console("S03");
        let running = console.run("squeue -h -t running -o %i", console.clock()).output;
        let job = running.lines().next().unwrap();
        let values = json!({
            "host": "n01", "job": job, "user": "ada", "account": "vision", "nodes": "n[01-02]", "state": "all", "start": "00:01", "end": "now",
            "unit": "slurmd", "lines": 3, "priority": "err", "since": "now-5minutes",
        });
        for topic in &TOPICS {
            let filters: Map<_, _> =
                filters_of(topic).into_iter().map(|name| (name.to_owned(), values[name].clone())).collect();
            let line = line(topic, Some(&filters.into())).unwrap().replace("-s all", "-s failed");
            assert!(is_answered(&console.run(&line, console.clock())), "{line}");
        }
    }

    #[test]
    fn a_filter_is_one_value_of_its_own_topic() {
        let refusal = |name: &str, filters: Value| {
            line(TOPICS.iter().find(|topic| topic.0 == name).unwrap(), Some(&filters)).unwrap_err()
        };
        insta::assert_snapshot!(refusal("queue", json!({ "user": "ada -a" })), @"the filter user takes one word or number");
        insta::assert_snapshot!(refusal("queue", json!({ "host": "n01" })), @r#"queue has no filter "host"; it has [job, user, account, state, nodes]"#);
        insta::assert_snapshot!(refusal("logs", json!({ "lines": 3 })), @"logs needs the filter host");
    }
}
