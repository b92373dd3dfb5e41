//! `kubectl get` and `kubectl describe`: the same nodes and jobs in the words of Kubernetes. A job has a pod on each of its nodes.

use std::fmt::Write as _;

use switchyard_model::{JobId, NodeId, Resources, Shape, SimDuration, SimTime};
use switchyard_sim::{JobRecord, JobState, NodeRecord, NodeState, World};

use super::context::Context;
use super::node::sound;
use super::options::Options;
use super::{Complaint, Printed};
use crate::queue::{Waiter, Waiters};
use crate::words::node_name;

/// What the API server's absence looks like.
const REFUSED: &str =
    "The connection to the server login:6443 was refused - did you specify the right host or port?\n";

pub(super) fn kubectl(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let usage = || {
        let text =
            "kubectl: here it knows get nodes|pods [-o wide] [--no-headers] and describe node|pod NAME\n";
        Complaint(text.to_owned())
    };
    if !options.admits("-o", "wide") {
        return Err(usage());
    }
    context.controller("").map_err(|_| Complaint(REFUSED.to_owned()))?;
    let world = context.world;
    let listed = |table: String| match table.split_once('\n') {
        Some((_, rows)) if options.has("--no-headers") => Ok(rows.to_owned()),
        _ => Ok(table),
    };
    match &*options.operands {
        ["get", "nodes" | "node" | "no"] => listed(nodes(world)),
        ["get", "pods" | "pod" | "po"] => listed(pods(context, options.has("-o"))),
        ["describe", "node" | "nodes" | "no", name] => {
            let found = world.fleet().nodes().iter().find(|node| *node.name == **name);
            let found = found.and_then(|node| Some((node.id, world.cluster_state().node(node.id)?)));
            let (id, record) = found.ok_or_else(|| missing("nodes", name))?;
            Ok(describe_node(context, id, record))
        }
        ["describe", "pod" | "pods" | "po", name] => {
            describe_pod(context, name).ok_or_else(|| missing("pods", name))
        }
        _ => Err(usage()),
    }
}

/// `job-7-0`, or `namespace/pod` as a snapshot of Kubernetes has it.
pub(super) fn pod_name(context: &Context<'_>, job: JobId, part: usize) -> String {
    match context.live.and_then(|live| live.reported(job)).filter(|pod| pod.id.contains('/')) {
        Some(pod) if part == 0 => pod.id.to_string(),
        Some(pod) => format!("{}-{part}", pod.id),
        None => format!("job-{job}-{part}"),
    }
}

fn missing(kind: &str, name: &str) -> Complaint {
    Complaint(format!("Error from server (NotFound): {kind} \"{name}\" not found\n"))
}

/// Rows as kubectl prints them: each column as wide as its longest word, and three spaces.
fn table<const N: usize>(rows: &[[String; N]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0) + 3;
    let widths: [usize; N] = std::array::from_fn(width);
    let line = |row: &[String; N]| {
        let cells = row.iter().zip(widths);
        let line: String = cells.map(|(cell, width)| format!("{cell:width$}")).collect();
        format!("{}\n", line.trim_end())
    };
    rows.iter().map(line).collect()
}

/// An age as kubectl writes it: `45s`, `3m20s`, `15m`, `5h12m`, `26h`, `2d7h`, `9d`, `2y5d`.
fn age(duration: SimDuration) -> String {
    let secs = duration.as_micros() / 1_000_000;
    match secs {
        0..120 => format!("{secs}s"),
        120..600 if !secs.is_multiple_of(60) => format!("{}m{}s", secs / 60, secs % 60),
        120..10_800 => format!("{}m", secs / 60),
        10_800..28_800 if !(secs / 60).is_multiple_of(60) => format!("{}h{}m", secs / 3_600, secs / 60 % 60),
        10_800..172_800 => format!("{}h", secs / 3_600),
        _ => match (secs / 86_400, secs / 3_600 % 24) {
            (days @ ..8, hours @ 1..) => format!("{days}d{hours}h"),
            (days @ ..730, _) => format!("{days}d"),
            (days @ ..2_920, _) if !days.is_multiple_of(365) => format!("{}y{}d", days / 365, days % 365),
            (days, _) => format!("{}y", days / 365),
        },
    }
}

fn status(record: &NodeRecord) -> String {
    let ready = if record.state == NodeState::Up { "Ready" } else { "NotReady" };
    if record.drained { format!("{ready},SchedulingDisabled") } else { ready.to_owned() }
}

fn nodes(world: &World) -> String {
    let mut rows = vec![["NAME", "STATUS", "ROLES", "AGE", "VERSION"].map(str::to_owned)];
    let old = age(world.now().since(SimTime::ZERO));
    let version = concat!("v", env!("CARGO_PKG_VERSION"));
    for (node, record) in world.fleet().nodes().iter().zip(world.cluster_state().nodes()) {
        let name = node.name.to_string();
        rows.push([name, status(record), "<none>".to_owned(), old.clone(), version.to_owned()]);
    }
    table(&rows)
}

/// The pods of all jobs that haven't ended: those that run, then those that wait.
fn pods(context: &Context<'_>, wide: bool) -> String {
    let world = context.world;
    let waiters = Waiters::of(world);
    let attempts = world.attempts();
    let running = attempts.since(world.now()).into_iter().filter_map(|place| attempts.get(place));
    let running = running.filter(|attempt| attempt.until.is_none()).map(|attempt| attempt.job);
    let mut rows = vec![["NAME", "READY", "STATUS", "RESTARTS", "AGE", "NODE"].map(str::to_owned)];
    for record in
        running.chain(waiters.all().map(|waiter| waiter.job)).filter_map(|job| world.cluster_state().job(job))
    {
        let runs = record.state == JobState::Running;
        let on: Vec<NodeId> = if runs { record.placement.nodes().collect() } else { Vec::new() };
        for part in 0..parts(record) {
            rows.push([
                pod_name(context, record.spec.id, part),
                if runs { "1/1" } else { "0/1" }.to_owned(),
                if runs { "Running" } else { "Pending" }.to_owned(),
                record.attempt.saturating_sub(1).to_string(),
                age(world.now().since(record.spec.submit)),
                on.get(part).map_or_else(|| "<none>".to_owned(), |node| node_name(world.fleet(), *node)),
            ]);
        }
    }
    match (rows.len(), wide) {
        (1, _) => "No resources found in default namespace.\n".to_owned(),
        (_, true) => table(&rows),
        (_, false) => {
            let narrow = rows
                .into_iter()
                .map(|[name, ready, status, restarts, age, _]| [name, ready, status, restarts, age]);
            table(&narrow.collect::<Vec<_>>())
        }
    }
}

/// How many pods a job has. Where single tasks are asked for, nobody knows before the start on how many nodes they come to lie.
fn parts(record: &JobRecord) -> usize {
    match (record.state, record.spec.shape) {
        (JobState::Running, _) => record.placement.0.len(),
        (_, Shape::Nodes { nodes, .. }) => nodes as usize,
        (_, Shape::Tasks { .. }) => 1,
    }
}

/// `resource  amount` for all that there is of it.
fn amounts(of: &Resources) -> String {
    let lines = [
        ("cpu", u64::from(of.cpus), ""),
        ("memory", of.memory_mib, "Mi"),
        ("nvidia.com/gpu", u64::from(of.gpus), ""),
    ];
    let there = lines.into_iter().filter(|(_, amount, _)| *amount > 0);
    there.map(|(name, amount, unit)| format!("  {:<17} {amount}{unit}\n", format!("{name}:"))).collect()
}

fn describe_node(context: &Context<'_>, id: NodeId, record: &NodeRecord) -> String {
    let world = context.world;
    let node = world.fleet().node(id);
    let all = node.map(|node| node.capacity).unwrap_or_default();
    // The device plugin takes broken GPUs off the list.
    let healthy = node.map(|node| sound(world, node)).unwrap_or_default();
    // Silence says nothing of the node, and so does Kubernetes.
    let (ready, reason) = match record.state {
        NodeState::Up => ("True", "KubeletReady"),
        NodeState::Joining | NodeState::Suspect => ("Unknown", "NodeStatusUnknown"),
        NodeState::Down => ("False", "LeaseExpired"),
    };
    let mut out = format!(
        "Name:               {}\nUnschedulable:      {}\nConditions:\n  Type   Status   Reason\n  ----   ------   ------\n  \
         Ready  {ready:<7}  {reason}\nCapacity:\n{}Allocatable:\n{}Allocated resources:\n{}Non-terminated Pods:\n",
        node_name(world.fleet(), id),
        record.drained,
        amounts(&all),
        amounts(&healthy),
        amounts(&record.used()),
    );
    let agent = world.agents().get(id.index());
    for part in agent.into_iter().flat_map(switchyard_sim::Agent::running) {
        let placement = world.cluster_state().job(part.job).map(|record| &record.placement);
        let place = placement.and_then(|placement| placement.nodes().position(|node| node == id));
        // Writing to a string never fails.
        let _ = writeln!(out, "  {}", pod_name(context, part.job, place.unwrap_or(0)));
    }
    out
}

fn describe_pod(context: &Context<'_>, name: &str) -> Option<String> {
    let world = context.world;
    let number = name.rsplit('-').next()?.parse().unwrap_or(0);
    let (job, record, part) = world.cluster_state().jobs().iter().find_map(|(&job, record)| {
        let is_it = |part: &usize| *part < parts(record) && pod_name(context, job, *part) == name;
        Some((job, record, [0, number].into_iter().find(is_it)?))
    })?;
    let (namespace, name) = name.split_once('/').unwrap_or(("default", name));
    let spec = &record.spec;
    let waiters = Waiters::of(world);
    let waits = waiters.place_of(job).and_then(|place| waiters.get(place));
    let node = record.placement.nodes().nth(part).filter(|_| record.state == JobState::Running);
    let state = match record.state {
        JobState::Pending => "Pending",
        JobState::Running => "Running",
        JobState::Finished(switchyard_model::Outcome::Completed) => "Succeeded",
        JobState::Finished(_) => "Failed",
    };
    let (kind, why, at, said) = match waits {
        Some(Waiter { why, .. }) => {
            let said = format!("{} {}", why.sentence(), why.evidence());
            ("Warning", "FailedScheduling", spec.submit, said)
        }
        None => ("Normal", "Scheduled", record.started_at, "Successfully assigned".to_owned()),
    };
    Some(format!(
        "Name:         {name}\nNamespace:    {namespace}\nNode:         {}\nLabels:       account={}\n              user={}\n\
         Status:       {state}\nRequests:\n{}Events:\n  Type     Reason            Age    Message\n  ----     ------            ---    -------\n  \
         {kind:<7}  {why:<16}  {:<5}  {said}\n",
        node.map_or_else(|| "<none>".to_owned(), |node| node_name(world.fleet(), node)),
        spec.account,
        spec.user,
        amounts(spec.shape.parts().1),
        age(world.now().since(at)),
    ))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_sim::{Command, Order};

    use super::super::answer;
    use super::*;
    use crate::testing::{job, pass, world};

    #[test]
    fn nodes_and_pods_in_the_words_of_kubernetes() {
        let mut world = world(4, vec![job(7, "vision", 1, 600, 3), job(8, "fluids", 2, 600, 4)], 63);
        let said = |world: &World, line: &str| answer(world, line).text;
        world.apply(Command::Order(Order::Drain(NodeId(0)))).unwrap();
        world.apply(Command::CrashNode(NodeId(3))).unwrap();
        pass(&mut world, 60);
        let nodes = said(&world, "kubectl get nodes");
        let lines: Vec<&str> = nodes.lines().collect();
        assert!(lines[0].starts_with("NAME   STATUS                     ROLES    AGE    VERSION"), "{nodes}");
        assert!(lines[1].starts_with("n1     Ready,SchedulingDisabled   <none>   2m3s   v"), "{nodes}");
        assert!(lines[4].starts_with("n4     NotReady "), "{nodes}");
        let pods = said(&world, "kubectl get pods -o wide");
        assert_eq!(pods.lines().count(), 1 + 3 + 4, "{pods}");
        assert_eq!(pods.lines().nth(2).unwrap(), "job-7-1   1/1     Running   0          2m2s   n2");
        assert!(pods.lines().last().unwrap().starts_with("job-8-3   0/1     Pending"), "{pods}");
        let pod = said(&world, "kubectl describe pod job-8-0");
        assert!(pod.contains("FailedScheduling") && pod.contains("nvidia.com/gpu:   8"), "{pod}");
        assert!(said(&world, "kubectl describe node n2").ends_with("Non-terminated Pods:\n  job-7-1\n"));
        assert!(said(&world, "kubectl describe pod job-8-4").contains("NotFound"));
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        assert_eq!(said(&world, "kubectl get pods"), REFUSED);
    }

    #[test]
    fn ages_have_the_digits_that_matter() {
        let said = [5, 119, 200, 900, 11_000, 30_000, 172_800, 200_000, 700_000, 63_600_000]
            .map(|secs| age(SimDuration::from_secs(secs)));
        assert_eq!(said, ["5s", "119s", "3m20s", "15m", "3h3m", "8h", "2d", "2d7h", "8d", "2y6d"]);
    }
}
