//! Tab completion for commands, options and names in the cluster.

use switchyard_model::SharedSort;

use super::commands::{Body, PROGRAMS, Program};
use super::context::{Context, user_name};
use super::options::{begins_with, entry, names};
use super::selection::named;
use super::{inject, kubectl, nccl, remote, reservations, sbatch, scontrol, show};

/// The possible completions of `line`, as whole lines.
pub(super) fn completions(context: &Context<'_>, line: &str) -> Vec<String> {
    let typed = line.rsplit([' ', '|', '=', ',']).next().unwrap_or_default();
    let before = &line[..line.len() - typed.len()];
    let command = before.rsplit('|').next().unwrap_or_default();
    let mut words: Vec<&str> =
        command.split([' ', '=']).filter(|word| !matches!(*word, "" | "sudo" | "xargs")).collect();
    words.pop_if(|word| word.ends_with(','));
    let known = options_after(&words);
    let mut found: Vec<String> = Vec::new();
    let mut offer = |word: &str| {
        // Slurm's keys may be written in any case.
        let is_key = word.ends_with('=') && begins_with(word, typed);
        if (word.starts_with(typed) || is_key) && !word.is_empty() {
            found.push(format!("{before}{word}"));
        }
    };
    let world = context.world;
    if let ["kubectl", "get" | "describe", rest @ ..] = &words[..]
        && !matches!(rest, [.., "-n" | "--namespace"])
    {
        match rest.first().map(|word| kubectl::Resource::named(context, word)) {
            None => kubectl::Resource::plurals(context).for_each(&mut offer),
            Some(Some((kind, resource))) => resource.names(context, kind).iter().for_each(|name| offer(name)),
            Some(None) => {}
        }
    }
    match if typed.starts_with('-') { "OPTIONS" } else { expected(&words, known) } {
        "COMMANDS" => {
            let fitting = PROGRAMS
                .iter()
                .filter(|program| matches!(program.body, Body::Filter(_)) == before.contains('|'));
            fitting.for_each(|program| offer(program.name));
        }
        "OPTIONS" => known.split(", ").filter_map(|entry| names(entry).take(2).last()).for_each(offer),
        "HOSTS" => world.fleet().nodes().iter().map(|node| &*node.name).chain(["ctl", "dbd"]).for_each(offer),
        "REMOTE" => {
            let benchmarks = nccl::PROGRAMS.split(' ').filter(|_| world.fabric().is_some());
            remote::COMMANDS.iter().map(|command| command.0).chain(benchmarks).for_each(offer);
        }
        "RESERVATION" => world.site().reservations.iter().for_each(|reservation| offer(&reservation.name)),
        "FAULTS" => inject::kinds(context).for_each(|kind| offer(kind.word())),
        "NODES" => world.fleet().nodes().iter().for_each(|node| offer(&node.name)),
        "PARTITIONS" => context.partitions().iter().for_each(|partition| offer(&partition.name)),
        "QOS" => world.site().qos.iter().for_each(|qos| offer(&qos.name)),
        "USERS" => crate::context::all_jobs(world).for_each(|job| offer(user_name(&job.spec.user))),
        "ACCOUNTS" => crate::context::all_jobs(world).for_each(|job| offer(&job.spec.account)),
        kind @ ("JOBS" | "PODS") => {
            for row in named(context, &[]).0.iter().filter(|row| row.end.is_none()) {
                offer(&if kind == "JOBS" {
                    row.text(context, "JobArrayID")
                } else {
                    kubectl::pod_name(context, row.spec.id, 0)
                });
            }
        }
        words => words.split(' ').for_each(offer),
    }
    found.shared_sort();
    found.dedup();
    found
}

/// The options of the program that was named last: `ssh`, `srun` and `sbatch` start another one.
fn options_after(words: &[&str]) -> &'static str {
    match words {
        [.., "nvidia-smi", "topo"] => "-m",
        [.., "nvidia-smi", "nvlink"] => "-s",
        [.., "nvidia-smi", "mig"] => "-lgi, -lgip, -lgipp",
        _ if words.iter().any(|word| nccl::collective_of(word).is_some()) => nccl::OPTIONS,
        ["sbatch", rest @ ..] if rest.iter().any(|word| word.ends_with(".sh")) => sbatch::SCRIPT_OPTIONS,
        _ => words.first().and_then(|name| Program::named(name)).map_or("", |program| program.options),
    }
}

/// The words that can follow `words`, or an uppercase placeholder such as `NODES`.
fn expected(words: &[&str], options: &'static str) -> &'static str {
    let value = words.last().and_then(|last| entry(options, last)?.split_once('=')).map(|(_, value)| value);
    let key = |word| scontrol::keyword(scontrol::UPDATE_KEYS, word);
    match (words, value) {
        (["sreport", ..], Some("UNIT")) => "hourper hours minper minutes percent seconds secper",
        (["sinfo", ..], Some("STATES")) => "allocated down drain idle mixed reserved",
        (_, Some("STATES")) => "all cancelled completed failed pending preempted running timeout",
        (
            _,
            Some(
                kind @ ("NODES" | "PARTITIONS" | "QOS" | "USERS" | "ACCOUNTS" | "JOBS" | "RESERVATION"
                | "wide"),
            ),
        ) => kind,
        (_, Some("PROFILE")) => sbatch::PROFILES,
        (_, Some(_)) => "",
        ([] | ["help" | "man"], _) => "COMMANDS",
        (["sbatch", ..], _) if options == sbatch::OPTIONS => "train.sh",
        (["srun" | "mpirun", ..], _) if options != nccl::OPTIONS => nccl::PROGRAMS,
        (["ssh" | "pdsh", .., "nvidia-smi"], _) => "mig nvlink topo",
        (["scontrol", "create"], _) => "reservation",
        (["scontrol", "create", .., last], _) => match scontrol::keyword(reservations::KNOWN, last) {
            Some("accounts") => "ACCOUNTS",
            Some("users") => "USERS",
            Some("nodes") => "NODES",
            Some("flags") => "IGNORE_JOBS MAINT",
            Some(key) if key.len() == last.len() => "",
            _ => reservations::KEYS,
        },
        (["scontrol", "delete"], _) => "ReservationName=",
        (["scontrol", "delete", _] | ["scontrol", "show", "reservation"], _) => "RESERVATION",
        (["inject" | "repair", fault], _) if inject::starts_with_node(fault) => "NODES",
        (["su"], _) => "USERS",
        (["sreport"], _) => "cluster",
        (["sreport", "cluster"], _) => "utilization",
        (["kubectl"], _) => "cordon delete describe drain get top uncordon",
        (["kubectl", "get"], _) => "events nodes pods",
        (["kubectl", "top"], _) => "nodes pods",
        (["kubectl", "delete"], _) => "job pod",
        (["kubectl", "cordon" | "uncordon" | "drain", ..], _) => "NODES",
        (["kubectl", "describe"], _) => "node pod",
        (["kubectl", "describe" | "delete", "pod"], _) => "PODS",
        (["kubectl", "get" | "describe", kind, ..], _) if *kind != "node" => "",
        (["scontrol"], _) => scontrol::KEYWORDS,
        (["scontrol", "show"], _) => show::ENTITIES,
        (["scontrol", "show", "partition"], _) => "PARTITIONS",
        ([_, "show" | "describe", "node"] | ["pdsh", "-w"], _) => "NODES",
        (["ssh" | "ping"], _) => "HOSTS",
        (["inject" | "repair"], _) => "FAULTS",
        (["daemon"], _) => "ports reaper validator",
        (["daemon", _], _) => "enforce observe off",
        (
            ["scontrol", "show", "job"] | ["scontrol", "hold" | "release" | "requeue", ..] | ["scancel", ..],
            _,
        ) => "JOBS",
        (["scontrol", "update", settings @ ..], _) => {
            match (settings.first().copied().and_then(key), settings.last().copied().and_then(key)) {
                (_, Some("jobid")) => "JOBS",
                (_, Some("nodename")) => "NODES",
                (_, Some("state")) => "down drain resume",
                (_, Some(_)) => "",
                (Some("jobid"), _) => "Nice= Priority= TimeLimit=",
                (Some(_), _) => "Reason= State=",
                (None, _) => "JobId= NodeName=",
            }
        }
        (["ssh", _] | ["pdsh", "-a"] | ["pdsh", "-w", _], _) => "REMOTE",
        (["ssh", _, "mysqladmin"], _) => "ping processlist",
        _ => "OPTIONS",
    }
}
