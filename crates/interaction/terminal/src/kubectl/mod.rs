//! `kubectl`: shows the simulated nodes and jobs as Kubernetes objects.
//!
//! For the resources of Kueue, Volcano and KAI:
//!
//! - `get` has the columns of the projects' CustomResourceDefinitions. `describe` is a summary of the GPU settings
//!   rather than the whole object, and its event reasons are our own.
//! - Jobs that have ended aren't listed.
//! - In a simulation, a ClusterQueue without a LocalQueue in your manifests gets one of the same name. Its workloads
//!   are all listed under its first LocalQueue.
//! - With a dump open, these commands start from the state when it was taken, without earlier events, and follow the
//!   simulation. Names are `namespace/name`, and the namespace is optional. The name of a Job finds its Workload or
//!   PodGroup too. If you switch to a scheduler without queues, they show the state at the time of the dump.

mod namespaces;
mod nodes;
mod orders;
mod pods;
#[cfg(test)]
mod queue_tests;
mod queues;
mod workloads;

use switchyard_model::{Resources, SimDuration};

use super::context::Context;
use super::options::Options;
use super::{Complaint, Printed};
use namespaces::{Scope, namespace_and_name};

pub(super) use pods::pod_name;
pub(super) use queues::Resource;

pub(super) const OPTIONS: &str = "-A --all-namespaces, --delete-emptydir-data, --force, --ignore-daemonsets, \
    -n --namespace=NAMESPACE, --no-headers, -o --output=wide";
/// The error when the API server is unreachable.
const REFUSED: &str =
    "The connection to the server login:6443 was refused - did you specify the right host or port?\n";
const USAGE: &str = "kubectl: this terminal supports the following commands:
  kubectl get nodes|pods|events [-A] [-o wide] [--no-headers]
  kubectl describe node|pod NAME
  kubectl get|describe workloads|clusterqueues|localqueues [NAME]   (Kueue)
  kubectl get|describe podgroups|queues [NAME]                      (Volcano and KAI)
  kubectl top nodes|pods
  kubectl cordon|uncordon|drain NODE
  kubectl delete pod|job NAME
";

pub(super) fn kubectl(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let usage = || Complaint::new(USAGE.to_owned());
    if !options.admits("-o", "wide") {
        return Err(Complaint::new(format!(
            "error: -o wide is the only output format here; try kubectl describe\n{USAGE}"
        )));
    }
    let (verb, rest) = options.operands.split_first().ok_or_else(usage)?;
    context.controller("").map_err(|_| Complaint::new(REFUSED.to_owned()))?;
    let (world, scope) = (context.world, Scope::of(options));
    let node = |name: &str| {
        let mut nodes = world.fleet().nodes().iter().zip(world.cluster_state().nodes());
        nodes.find(|(node, _)| *node.name == *name).ok_or_else(|| missing("nodes", name))
    };
    let pod = |name: &str| pods::named(context, scope, name).ok_or_else(|| missing("pods", name));
    let listed = |table: String| match table.split_once('\n') {
        Some((_, rows)) if options.has("--no-headers") => Ok(rows.to_owned()),
        _ => Ok(table),
    };
    if let ("get" | "describe", Some((word, names))) = (*verb, kind_and_names(rest)) {
        if let Some(resource) = Resource::named(context, word) {
            let text = queues::answer(context, options, resource, verb, &names)?;
            return if *verb == "get" { listed(text) } else { Ok(text) };
        }
        queues::not_installed(word).map_or(Ok(()), Err)?;
    }
    let (kind, names) = objects(verb, rest).ok_or_else(usage)?;
    let each = |answer: &dyn Fn(&str) -> Printed| names.iter().map(|name| answer(name)).collect::<Printed>();
    match (*verb, kind, names.is_empty()) {
        ("get" | "top", "node", _) => {
            each(&|name| node(name).map(|_| String::new()))?;
            listed(if *verb == "get" {
                nodes::get(world, options.has("-o"), &names)
            } else {
                nodes::top(world, &names)
            })
        }
        ("get", "pod", _) => {
            each(&|name| pod(name).map(|_| String::new()))?;
            listed(pods::get(context, options, &names))
        }
        ("get", "event", true) => listed(pods::events(context, scope)),
        ("top", "pod", true) => listed(pods::top(context, scope)),
        ("describe", "node", false) => {
            each(&|name| node(name).map(|(node, record)| nodes::describe(context, node, record)))
        }
        ("describe", "pod", false) => each(&|name| Ok(pod(name)?.describe(context))),
        ("cordon" | "uncordon", _, false) => {
            each(&|name| Ok(orders::cordon(context, node(name)?, *verb == "cordon")))
        }
        ("drain", _, false) => each(&|name| Ok(orders::drain(context, node(name)?))),
        ("delete", "pod", false) => each(&|name| orders::delete_pod(context, &pod(name)?, name)),
        ("delete", "job", false) => each(&|name| orders::delete_job(context, scope, name)),
        _ => Err(usage()),
    }
}

/// Parses the resource kind and names from `pods a b`, `pod/a`, or the arguments of a verb that only takes
/// nodes.
fn objects<'a>(verb: &str, words: &[&'a str]) -> Option<(&'static str, Vec<&'a str>)> {
    if matches!(verb, "cordon" | "uncordon" | "drain") {
        return Some(("node", words.iter().map(|name| name.strip_prefix("node/").unwrap_or(name)).collect()));
    }
    let (kind, names) = kind_and_names(words)?;
    let is_it = |known: &&str| kind == &known[..2] || kind.strip_suffix('s').unwrap_or(kind) == *known;
    Some((["node", "pod", "job", "event"].into_iter().find(is_it)?, names))
}

fn kind_and_names<'a>(words: &[&'a str]) -> Option<(&'a str, Vec<&'a str>)> {
    let (first, rest) = words.split_first()?;
    let (kind, name) = first.split_once('/').map_or((*first, None), |(kind, name)| (kind, Some(name)));
    Some((kind, name.into_iter().chain(rest.iter().copied()).collect()))
}

fn missing(kind: &str, name: &str) -> Complaint {
    Complaint::new(format!("Error from server (NotFound): {kind} \"{name}\" not found\n"))
}

/// Rows as kubectl prints them: each column as wide as its longest word, and three spaces. Cells beyond the `heads` are left out.
fn table(heads: &str, rows: &[Vec<String>]) -> String {
    let heads: Vec<String> = heads.split(',').map(str::to_owned).collect();
    let all = || std::iter::once(&heads).chain(rows);
    let widths: Vec<usize> =
        (0..heads.len()).map(|column| all().map(|row| row[column].len()).max().unwrap_or(0) + 3).collect();
    let line = |row: &Vec<String>| {
        let line: String = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        format!("{}\n", line.trim_end())
    };
    all().map(line).collect()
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

/// One `resource: amount` line for each nonzero resource.
fn amounts(of: &Resources) -> String {
    let lines = [
        ("cpu", u64::from(of.cpus), ""),
        ("memory", of.memory_mib, "Mi"),
        ("nvidia.com/gpu", u64::from(of.gpus), ""),
    ];
    let there = lines.into_iter().filter(|(_, amount, _)| *amount > 0);
    there.map(|(name, amount, unit)| format!("  {:<17} {amount}{unit}\n", format!("{name}:"))).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{JobId, NodeId};
    use switchyard_sim::{Command, Order, World};

    use super::super::answer;
    use super::*;
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_controls::intent::Intent;

    #[test]
    fn nodes_and_pods_are_shown_in_kubernetes_format() {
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

    /// A four-node cluster where job 7 has three nodes and job 8 needs two.
    fn torn() -> World {
        let mut world = world(4, vec![job(7, "vision", 1, 600, 3), job(8, "fluids", 2, 600, 2)], 30);
        world.apply(Command::SetPolicy("kubernetes".into())).unwrap();
        pass(&mut world, 60);
        world
    }

    #[test]
    fn a_partly_scheduled_job_shows_the_scheduler_message() {
        let world = torn();
        let words = |line: &str| answer(&world, line).text.split_whitespace().collect::<Vec<_>>().join(" ");
        let pods = words("kubectl get po job-8-0 job-8-1 -o wide --no-headers");
        assert_eq!(pods, "job-8-0 0/1 Init:0/1 0 88s n4 job-8-1 0/1 Pending 0 88s <none>");
        assert!(
            words("kubectl get events")
                .contains("FailedScheduling pod/job-8-1 0/4 nodes are available: 4 Insufficient")
        );
        assert!(words("kubectl top node n4").ends_with("0/8/8"));
        assert!(words("kubectl top pods").ends_with("job-8-0 0m 0Mi 0/8"));
        assert!(
            words("kubectl describe node/n4").ends_with("nvidia.com/gpu: 8 Non-terminated Pods: job-8-0")
        );
    }

    #[test]
    fn slurm_s_tools_count_what_a_partly_scheduled_job_holds_as_allocated() {
        let world = torn();
        let said = |line: &str| answer(&world, line).text;
        assert_eq!(said("sinfo -h -o '%t %N %C'"), "alloc n[1-4] 32/0/0/32\n");
        assert_eq!(said("sinfo -h -n n4 -O GresUsed").trim_end(), "gpu:8(IDX:0-7)");
        assert!(said("scontrol show node n4").contains("AllocTRES=cpu=8,gres/gpu=8\n"));
    }

    #[test]
    fn columns_are_those_of_kubectl() {
        let (world, empty) = (torn(), world(1, vec![], 30));
        let top = |line: &str| {
            let text = answer(&world, line).text;
            text.lines().take(2).flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(top("kubectl get nodes"), "NAME STATUS ROLES AGE VERSION n1 Ready <none> 90s v1.34.3");
        assert_eq!(
            top("kubectl get node n2 -o wide"),
            "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME \
             n2 Ready <none> 90s v1.34.3 10.0.0.2 <none> Ubuntu 24.04 LTS 6.8.0 containerd://2.1.4"
        );
        assert_eq!(
            top("kubectl get pods -A"),
            "NAMESPACE NAME READY STATUS RESTARTS AGE default job-7-0 1/1 Running 0 89s"
        );
        assert!(top("kubectl get events").starts_with("LAST SEEN TYPE REASON OBJECT MESSAGE "));
        assert!(top("kubectl get events -A").starts_with("NAMESPACE LAST SEEN TYPE "));
        assert!(top("kubectl top pods --all-namespaces").starts_with("NAMESPACE NAME CPU(cores) "));
        assert_eq!(answer(&empty, "kubectl get pods -A").text, "No resources found\n");
    }

    #[test]
    fn simulated_pods_are_in_the_default_namespace() {
        let world = torn();
        let said = |line: &str| answer(&world, &format!("kubectl {line}")).text;
        for list in ["get pods", "get events", "top pods"] {
            assert_eq!(said(&format!("{list} -n default")), said(list));
            assert_eq!(said(&format!("-n web {list}")), "No resources found in web namespace.\n");
            assert_eq!(said(&format!("{list} -n web -A")), said(&format!("{list} -A")));
        }
        assert_eq!(said("get nodes --namespace=web"), said("get nodes"));
        assert!(said("describe pod -n default job-7-0").starts_with("Name:         job-7-0\n"));
        for line in ["get pod job-7-0", "describe pod job-7-0", "delete pod job-7-0", "delete job job-7"] {
            let refused = answer(&world, &format!("kubectl {line} -n web"));
            assert!(refused.text.contains("(NotFound)") && refused.intents.is_empty(), "{line}");
        }
    }

    #[test]
    fn orders() {
        let world = torn();
        let orders = |line: &str| answer(&world, line).intents;
        let [drain, requeue] = [Order::Drain(NodeId(1)), Order::Requeue(JobId(7))].map(Intent::Order);
        assert_eq!(orders("kubectl cordon n2"), std::slice::from_ref(&drain));
        assert_eq!(orders("kubectl drain n2 --ignore-daemonsets"), [drain, requeue.clone()]);
        assert_eq!(orders("kubectl delete pod job-7-0 job-7-2"), [requeue]);
        assert_eq!(orders("kubectl delete job/job-8"), [Intent::Order(Order::Cancel(JobId(8)))]);
        for line in
            ["uncordon n2", "cordon n2 n9", "delete pod job-8-1", "delete job 9", "delete node n1", "drain"]
        {
            assert_eq!(orders(&format!("kubectl {line}")), [], "{line}");
        }
    }

    #[test]
    fn ages_show_only_significant_units() {
        let said = [5, 119, 200, 900, 11_000, 30_000, 172_800, 200_000, 700_000, 63_600_000]
            .map(|secs| age(SimDuration::from_secs(secs)));
        assert_eq!(said, ["5s", "119s", "3m20s", "15m", "3h3m", "8h", "2d", "2d7h", "8d", "2y6d"]);
    }
}
