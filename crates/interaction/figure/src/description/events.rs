//! The `events` attribute: one fault or repair on each line, as in `10min kill n3`.

use switchyard_model::{NodeId, ReplicaId, SimTime};
use switchyard_sim::{Command, Endpoint, Intervention};

use super::fields::{self, Field, duration, place, quoted};
use super::{Description, FigureError};

const MOST_EVENTS: usize = 100;

/// The events in order of time.
pub(super) fn read(text: &str, cluster: &Description) -> Result<Vec<Intervention>, FigureError> {
    let mut events: Vec<Intervention> = Vec::new();
    for (line, fields) in fields::lines("events", text)?.iter().enumerate() {
        let refuse = |problem: String| FigureError::new(&place("events", line, ""), &problem);
        if line == MOST_EVENTS {
            return Err(refuse(format!("a figure can have at most {MOST_EVENTS} events")));
        }
        let event = event(fields, cluster).map_err(refuse)?;
        events.insert(events.partition_point(|other| other.at <= event.at), event);
    }
    Ok(events)
}

fn event(fields: &[Field], cluster: &Description) -> Result<Intervention, String> {
    let words: Vec<&str> =
        fields.iter().flat_map(|field| field.key.split(',')).filter(|word| !word.is_empty()).collect();
    let [time, verb, names @ ..] = words.as_slice() else {
        return Err("expected a time and an action, such as 10min kill n3".to_owned());
    };
    let at = duration(time).map_err(|expected| format!("{} is not valid; {expected}", quoted(time)))?;
    if let Some(second) = names.iter().find(|name| **name != "0" && duration(name).is_ok()) {
        return Err(format!("{} starts another event; separate events with semicolons", quoted(second)));
    }
    let hosts = names.iter().map(|name| host(name, cluster)).collect::<Result<Vec<_>, _>>()?;
    let command = match (*verb, hosts.as_slice()) {
        ("kill", [Endpoint::Node(node)]) => Command::CrashNode(*node),
        ("kill", [Endpoint::Replica(replica)]) => Command::CrashReplica(*replica),
        ("restart", [Endpoint::Node(node)]) => Command::RestartNode(*node),
        ("restart", [Endpoint::Replica(replica)]) => Command::RestartReplica(*replica),
        ("kill" | "restart", _) => return Err(format!("{verb} needs one node or replica, as in {verb} n3")),
        ("partition", []) => return Err("list the hosts on one side, as in partition A,B,client".to_owned()),
        ("partition", _) => Command::Partition(hosts.into_iter().collect()),
        ("heal", []) => Command::Heal,
        _ => return Err(format!("{} is not valid; expected kill, restart, partition or heal", quoted(verb))),
    };
    Ok(Intervention { at: SimTime::ZERO + at, command })
}

fn host(name: &str, cluster: &Description) -> Result<Endpoint, String> {
    let number = name.strip_prefix('n').and_then(|number| number.parse::<u32>().ok());
    let node = number.filter(|number| (1..=cluster.nodes).contains(number)).map(|number| NodeId(number - 1));
    let replica = (0..cluster.replicas).map(ReplicaId).find(|replica| replica.letter().to_string() == name);
    let client = (name == "client").then_some(Endpoint::Login);
    node.map(Endpoint::Node).or(replica.map(Endpoint::Replica)).or(client).ok_or_else(|| {
        let (nodes, last) = (cluster.nodes, ReplicaId(cluster.replicas - 1).letter());
        format!("there is no {}; the hosts are n1 to n{nodes}, A to {last}, and client", quoted(name))
    })
}
