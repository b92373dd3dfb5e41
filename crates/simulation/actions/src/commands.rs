//! Each command's icon, target, menu label and event log message.
//!
//! The rows of faults come from the catalog in `switchyard_sim::faults`.

use switchyard_model::{Fleet, Names, SimTime};
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::{
    Command, DiskFault, End, Endpoint, Intervention, Link, ListedJob, MessageClass, MessageFilter, Order,
    Topology, World,
};

use crate::daemons::daemon_name;
use crate::fault_display;
use crate::mark::Mark;
use crate::policy::policy_title;
use crate::thing::Thing;
use crate::words::{counted, endpoint_name, moment, node_name, node_names, side_name};

/// How the page presents a command.
pub struct CommandRow {
    pub mark: Mark,
    /// The object that the command acts on, if there is exactly one.
    pub target: Option<Thing>,
    /// The button label, shown below the target's name.
    pub label: String,
    /// What was done, without a subject: "repaired the network."
    pub predicate: String,
}

/// How the page presents an operator's order, which takes effect once it is committed.
pub(crate) struct OrderRow {
    pub target: Thing,
    label: &'static str,
    /// The phrase that completes "You asked to".
    asked: String,
    pub committed: String,
}

#[rustfmt::skip]
pub fn describe_command(fleet: &Fleet, names: &Names, command: &Command) -> CommandRow {
    use Mark::{Broken, Cross, Cut, Election, Mended, Switch};
    use Thing::{Node, Replica};

    let row = |mark, target, label: &str, predicate| CommandRow { mark, target, label: label.to_owned(), predicate };
    match command {
        &Command::SetArrivalRate(percent) => row(Switch, None, "Change the load", match percent {
            100 => "restored the original load.".to_owned(),
            _ => format!("set the load to {} times its original level.", f64::from(percent) / 100.0),
        }),
        Command::SetLimits(model) => row(Switch, None, "Change time limits", match (&**model, model.strip_prefix("padded:")) {
            ("exact", _) => "set the time limits to the actual runtimes.".to_owned(),
            ("as-given", _) => "restored the original time limits.".to_owned(),
            (_, Some(factor)) => format!("set the time limits to {factor} times the runtime."),
            _ => format!("set the time limits using the {model} model."),
        }),
        Command::BreakDisk { replica, fault } => row(Cross, Some(Replica(*replica)), &disk_fault(*fault),
            format!("injected a disk fault: the disk of replica {} {fault}.", replica.letter())),
        Command::MendDisk(id) => row(Mended, Some(Replica(*id)), "Repair disk",
            format!("repaired the disk of replica {}.", id.letter())),
        Command::Partition(side) => row(Cut, None, "Isolate",
            format!("partitioned the network, isolating {}.", side_name(fleet, side))),
        Command::Mute(side) => row(Cut, None, "Block outgoing messages",
            format!("blocked outgoing messages from {}.", side_name(fleet, side))),
        Command::CutLink(on) => row(Cut, None, "Cut link",
            format!("cut the link {}.", links(fleet, *on))),
        Command::Topology(topology) => row(Cut, None, "Cut links between replicas",
            format!("cut links between replicas: {}.", shape(*topology))),
        Command::HealSide(side) => row(Mended, None, "Repair partition",
            format!("repaired the partition around {}.", side_name(fleet, side))),
        Command::HealLink(on) => row(Mended, None, "Repair link",
            format!("repaired the link {}.", links(fleet, *on))),
        Command::Heal => row(Mended, None, "Repair the network",
            "repaired the network.".to_owned()),
        Command::Weather { on, .. } => row(Cut, None, "Change link conditions",
            format!("changed the conditions on the link {}.", links(fleet, *on))),
        Command::Clog { on, lasts } => row(Cut, None, "Stall link",
            format!("stalled the link {} for {lasts}.", links(fleet, *on))),
        Command::Hold(filter) => row(Cut, None, "Hold messages",
            format!("started holding {}.", messages(fleet, *filter))),
        Command::Pass(filter) => row(Mended, None, "Stop holding messages",
            format!("stopped holding new {}.", messages(fleet, *filter))),
        Command::Release(filter) => row(Mended, None, "Release held messages",
            format!("released the held {}.", messages(fleet, *filter))),
        Command::Replay(filter) => row(Cut, None, "Replay held messages",
            format!("replayed the held {}.", messages(fleet, *filter))),
        Command::Drop(filter) => row(Cut, None, "Drop held messages",
            format!("dropped the held {}.", messages(fleet, *filter))),
        Command::SetClock { of, drift_ppm, .. } => row(Switch, thing_of(*of), "Skew clock",
            format!("set the clock on {}. Its drift is now {drift_ppm} ppm.", endpoint_name(fleet, *of))),
        Command::BreakRule(rule) => row(Broken, None, "Disable rule",
            format!("disabled a safety rule: \"{}\"", rule.rule())),
        Command::MendRule(rule) => row(Mended, None, "Enable rule",
            format!("re-enabled a safety rule: \"{}\"", rule.rule())),
        Command::Transfer(id) => row(Election, Some(Replica(*id)), "Make leader",
            format!("asked the leader to transfer leadership to replica {}.", id.letter())),
        Command::Campaign(id) => row(Election, Some(Replica(*id)), "Trigger election timeout",
            format!("triggered an election timeout on replica {}.", id.letter())),
        Command::Ask { at, .. } => row(Switch, Some(Replica(*at)), "Query accepted jobs",
            format!("asked replica {} how many jobs have been accepted.", at.letter())),
        Command::SetBackfill(on) => row(Switch, None, "Toggle backfill",
            format!("turned backfill {}.", if *on { "on" } else { "off" })),
        Command::SetPolicy(name) => row(Switch, None, &policy_title(name),
            format!("changed the scheduling policy to {}.", policy_title(name))),
        Command::SetScript(_) => row(Switch, None, "Run your scheduler",
            "switched to your own scheduler.".to_owned()),
        Command::SetQueues(_) => row(Switch, None, "Change queues",
            "changed the queues.".to_owned()),
        Command::SetReclaim(on) => row(Switch, None, "Toggle reclaim",
            format!("turned reclaim {}.", if *on { "on" } else { "off" })),
        Command::Submit { nodes, limit, .. } => row(Mark::Job, None, "Submit a job",
            format!("submitted a job: {} for up to {limit}.", counted((*nodes).into(), "node"))),
        Command::SubmitJob(job) => row(Mark::Job, None, "Submit a job",
            format!("submitted a job: {} for up to {}.", job_size(job), job.limit)),
        Command::CreateReservation(reservation) => row(Switch, None, "Create reservation",
            format!("reserved {} from {} to {} as \"{}\".", node_names(fleet, &reservation.nodes),
                moment(reservation.start, SimTime::ZERO), moment(reservation.end, reservation.start), reservation.name)),
        Command::DeleteReservation(name) => row(Switch, None, "Delete reservation",
            format!("deleted reservation \"{name}\".")),
        Command::Drain { node, reason, down } => row(Switch, Some(Node(*node)), "Drain",
            format!("asked to {} {} ({reason}).", if *down { "take down" } else { "drain" }, node_name(fleet, *node))),
        Command::SetDaemon { daemon, mode } => row(Switch, None, "Change daemon mode",
            format!("set the mode of the {} daemon to {}.", daemon_name(*daemon), mode.word())),
        Command::ActOnAbsentEvidence(true) => row(Broken, None, "Act on missing data",
            "told the daemons to treat missing readings as failures.".to_owned()),
        Command::ActOnAbsentEvidence(false) => row(Mended, None, "Ignore missing data",
            "told the daemons to ignore missing readings.".to_owned()),
        Command::Order(order) => {
            let OrderRow { target, label, asked, .. } = describe_order(fleet, names, *order);
            row(Switch, Some(target), label, format!("asked to {asked}."))
        }
        _ => command.fault().map_or_else(|| {
            debug_assert!(false, "{command:?} has no row");
            row(Switch, None, "", String::new())
        }, |(fault, phase)| describe_fault(fleet, names, &fault, phase)),
    }
}

pub(crate) fn done_by(subject: &str, world: &World, command: &Command) -> String {
    format!("{subject} {}", describe_command(world.fleet(), world.names(), command).predicate)
}

/// The sentence of a command at `secs`. Its subject is the scenario if that has `planned` something for then.
pub fn attributed(world: &World, planned: &[Intervention], secs: f64, command: &Command) -> String {
    let is_planned = planned.iter().any(|one| one.at.as_secs_f64().total_cmp(&secs).is_eq());
    done_by(if is_planned { "Scenario:" } else { "You" }, world, command)
}

fn describe_fault(fleet: &Fleet, names: &Names, fault: &Fault, phase: Phase) -> CommandRow {
    let mark = match (phase, fault.kind) {
        (Phase::End, _) => Mark::Mended,
        (_, FaultKind::GpuMemoryError) => Mark::MemoryError,
        (_, FaultKind::GpuOffBus) => Mark::OffBus,
        (_, FaultKind::LeafDown) => Mark::Cut,
        _ => Mark::Cross,
    };
    let action = fault.kind.entry().action(phase);
    let label = fault_display::text(fleet, names, fault, action.label);
    let predicate = fault_display::filled(fleet, names, fault, action.predicate);
    CommandRow { mark, target: fault_display::thing_of(fault), label, predicate }
}

#[rustfmt::skip]
pub(crate) fn describe_order(fleet: &Fleet, names: &Names, order: Order) -> OrderRow {
    use Thing::{Job, Node, Replica};

    let row = |target, label, asked, committed| OrderRow { target, label, asked, committed };
    let name = |node| node_name(fleet, node);
    match order {
        Order::Drain(node) => row(Node(node), "Drain",
            format!("drain {}", name(node)), format!("Node {} was drained and accepts no new jobs.", name(node))),
        Order::Resume(node) => row(Node(node), "Resume",
            format!("put {} back into service", name(node)), format!("Node {} is accepting jobs again.", name(node))),
        Order::Hold(job) => row(Job(job), "Hold",
            format!("hold {}", names.job_phrase(job)), format!("{} is on hold.", names.job_title(job))),
        Order::Release(job) => row(Job(job), "Release",
            format!("release {}", names.job_phrase(job)), format!("{} was released.", names.job_title(job))),
        Order::Requeue(job) => row(Job(job), "Requeue",
            format!("requeue {}", names.job_phrase(job)), format!("{} is being requeued.", names.job_title(job))),
        Order::Cancel(job) => row(Job(job), "Cancel job",
            format!("cancel {}", names.job_phrase(job)), format!("{} is being canceled.", names.job_title(job))),
        Order::SetLimit { job, limit } => row(Job(job), "Change time limit",
            format!("limit {} to {limit}", names.job_phrase(job)), format!("The time limit of {} is now {limit}.", names.job_phrase(job))),
        Order::SetNice { job, nice } => row(Job(job), "Change priority",
            format!("change the priority of {}", names.job_phrase(job)), format!("The nice value of {} is now {nice}.", names.job_phrase(job))),
        Order::AddReplica(id) => row(Replica(id), "Add to Raft group",
            format!("add replica {}", id.letter()), format!("Replica {} is joining the Raft group.", id.letter())),
        Order::RemoveReplica(id) => row(Replica(id), "Remove from Raft group",
            format!("remove replica {}", id.letter()), format!("Replica {} is leaving the Raft group.", id.letter())),
        Order::ReplaceReplica(id) => row(Replica(id), "Replace replica",
            format!("replace replica {} with an empty one", id.letter()),
            format!("Replica {} is being replaced with an empty one.", id.letter())),
    }
}

fn job_size(job: &ListedJob) -> String {
    let (count, unit) = if job.tasks > 0 { (job.tasks, "task") } else { (job.nodes, "node") };
    match job.gpus.filter(|gpus| *gpus > 0).map(|gpus| counted(u64::from(count) * u64::from(gpus), "GPU")) {
        Some(gpus) if job.tasks > 0 => gpus,
        Some(gpus) => format!("{gpus} on {}", counted(count.into(), unit)),
        None => counted(count.into(), unit),
    }
}

const fn thing_of(host: Endpoint) -> Option<Thing> {
    match host {
        Endpoint::Replica(id) => Some(Thing::Replica(id)),
        Endpoint::Node(id) => Some(Thing::Node(id)),
        Endpoint::Login => None,
    }
}

fn disk_fault(fault: DiskFault) -> String {
    match fault {
        DiskFault::Slow(more) => format!("Slow: adds {more} to each write"),
        DiskFault::Hung => "Hung: writes never complete".to_owned(),
        DiskFault::Full => "Full".to_owned(),
        DiskFault::Lies => "Ignores fsync but reports success".to_owned(),
        DiskFault::ReadOnly => "Read-only".to_owned(),
        DiskFault::Reorders => "Reorders writes on power loss".to_owned(),
        DiskFault::Tears => "Torn write on power loss".to_owned(),
        DiskFault::FsyncFails => "Fails the next fsync".to_owned(),
        DiskFault::Rots(entry) => format!("Flipped bit in entry {entry}"),
        DiskFault::Wiped => "Wiped".to_owned(),
    }
}

fn messages(fleet: &Fleet, filter: MessageFilter) -> String {
    let class = filter.only.map_or("messages", |class| match class {
        MessageClass::VoteRequest => "vote requests",
        MessageClass::Vote => "votes",
        MessageClass::Append => "log entries",
        MessageClass::Snapshot => "snapshots",
        MessageClass::Heartbeat => "heartbeats",
        MessageClass::Answer => "follower responses",
        MessageClass::Request => "client requests",
        MessageClass::Reply => "replies to clients",
        MessageClass::Report => "node heartbeats",
        MessageClass::Lease => "leases",
        MessageClass::Launch => "job launches",
        MessageClass::Stop => "job stop requests",
        MessageClass::Ended => "job completion reports",
        MessageClass::Notice => "notices",
    });
    format!("{class} {}", links(fleet, filter.on))
}

fn links(fleet: &Fleet, link: Link) -> String {
    let name = |end| match end {
        End::One(endpoint) => endpoint_name(fleet, endpoint),
        End::Everyone => "all other hosts".to_owned(),
    };
    let back = if link.both { " in both directions" } else { "" };
    format!("from {} to {}{back}", name(link.from), name(link.to))
}

const fn shape(topology: Topology) -> &'static str {
    match topology {
        Topology::Chain => "the leader and one follower cannot reach each other",
        Topology::Bridge => "the leader reaches only one follower, and one replica is isolated",
        Topology::Star => "one follower can reach every replica, but the others cannot reach each other",
        Topology::DeafLeader => "the leader can send but not receive",
        Topology::MuteLeader => "the leader can receive but not send",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn sentences_have_the_words_and_numbers_of_the_page() {
        let fleet = switchyard_model::FleetSpec::yard().build().unwrap();
        let sentence = |json| {
            describe_command(&fleet, &Names::default(), &serde_json::from_str(json).unwrap()).predicate
        };
        let hold = r#"{"hold": {"on": "A > B", "only": "vote_request"}}"#;
        insta::assert_snapshot!(sentence(hold), @"started holding vote requests from A to B.");
        insta::assert_snapshot!(sentence(r#"{"fail_feed": 0}"#), @"cut power feed 1.");
        assert_eq!(sentence(r#"{"pause": "B"}"#), "paused B.");
        insta::assert_snapshot!(sentence(r#"{"reset_gpu": {"node": "n2", "gpu": 5}}"#), @"reset GPU 5 on n03.");
        insta::assert_snapshot!(sentence(r#"{"inject": {"fault": "driver_hang", "node": "n2"}}"#), @"injected a fault: hung driver (n03).");
        insta::assert_snapshot!(sentence(r#"{"repair": {"fault": "rpc_flood"}}"#), @"repaired a fault: RPC flood.");
    }
}
