//! One row for each command: its mark, its target, its entry in menus, and its sentence among the events.

use switchyard_model::{Fleet, GpuFault};
use switchyard_sim::{Command, DiskFault, End, Endpoint, Link, MessageClass, MessageFilter, Order, Topology};

use crate::automation::daemon_name;
use crate::faults;
use crate::mark::Mark;
use crate::policy::policy_title;
use crate::scene_state::Thing;
use crate::words::{capitalised, counted, endpoint_name, gpu_name, node_name, rack_name, side_name};

/// All that the page says of a command.
pub(crate) struct CommandRow {
    pub mark: Mark,
    /// The one thing that it is done to.
    pub target: Option<Thing>,
    /// On its button, below the name of the target.
    pub label: String,
    /// That it was done.
    pub sentence: String,
}

/// The same for an operator's order, which takes effect later, when it is committed.
pub(crate) struct OrderRow {
    pub target: Thing,
    label: &'static str,
    /// Follows "You asked to".
    asked: String,
    pub committed: String,
}

#[rustfmt::skip]
pub(crate) fn describe_command(fleet: &Fleet, command: &Command) -> CommandRow {
    use Mark::{Broken, Cross, Cut, Election, Mended, Switch};
    use Thing::{Accounting, Leaf, Node, Replica, Storage};

    let row = |mark, target, label: &str, sentence| CommandRow { mark, target, label: label.to_owned(), sentence };
    let from_one = |index: &u32| u64::from(*index) + 1;
    match command {
        Command::CrashReplica(id) => row(Cross, Some(Replica(*id)), "Kill",
            format!("You killed replica {}.", id.letter())),
        Command::RestartReplica(id) => row(Mended, Some(Replica(*id)), "Restart",
            format!("You restarted replica {}.", id.letter())),
        Command::BreakDisk { replica, fault } => row(Cross, Some(Replica(*replica)), &disk_fault(*fault),
            format!("You broke a disk: that of replica {} {fault}.", replica.letter())),
        Command::MendDisk(id) => row(Mended, Some(Replica(*id)), "Mend it",
            format!("You mended the disk of replica {}.", id.letter())),
        Command::CrashNode(id) => row(Cross, Some(Node(*id)), "Kill",
            format!("You killed {}.", node_name(fleet, *id))),
        Command::RestartNode(id) => row(Mended, Some(Node(*id)), "Restart",
            format!("You restarted {}.", node_name(fleet, *id))),
        Command::BreakGpu { node, gpu, fault: GpuFault::MemoryError } => row(Mark::MemoryError, Some(Node(*node)),
            &format!("Break the memory of GPU {}", from_one(gpu)),
            format!("You broke the memory of {}.", gpu_name(fleet, *node, *gpu))),
        Command::BreakGpu { node, gpu, fault: GpuFault::OffBus } => row(Mark::OffBus, Some(Node(*node)),
            &format!("Disconnect GPU {}", from_one(gpu)),
            format!("You disconnected {}.", gpu_name(fleet, *node, *gpu))),
        Command::ResetGpu { node, gpu } => row(Mended, Some(Node(*node)), &format!("Reset GPU {}", from_one(gpu)),
            format!("You reset {}.", gpu_name(fleet, *node, *gpu))),
        Command::Partition(side) => row(Cut, None, "Cut off",
            format!("You cut the network: {} on one side, all others on the other.", side_name(fleet, side))),
        Command::Mute(side) => row(Cut, None, "Cut off one way",
            format!("Nobody hears {} any more.", side_name(fleet, side))),
        Command::CutLink(on) => row(Cut, None, "Cut the link",
            format!("You cut the link {}.", links(fleet, *on))),
        Command::Topology(topology) => row(Cut, None, "Cut links between replicas",
            format!("You broke the network of the replicas: {}.", shape(*topology))),
        Command::FailLeaf(rack) => row(Cut, Some(Leaf(*rack)), "Break its leaf switch",
            format!("You broke the leaf switch of rack {}.", rack_name(*rack))),
        Command::RestoreLeaf(rack) => row(Mended, Some(Leaf(*rack)), "Mend its leaf switch",
            format!("You repaired the leaf switch of rack {}.", rack_name(*rack))),
        Command::HealSide(side) => row(Mended, None, "Mend its cut",
            format!("You mended the cut around {}.", side_name(fleet, side))),
        Command::HealLink(on) => row(Mended, None, "Mend the link",
            format!("You mended the link {}.", links(fleet, *on))),
        Command::Heal => row(Mended, None, "Heal the network",
            "You healed the network.".to_owned()),
        Command::Weather { on, .. } => row(Cut, None, "Change the link's conditions",
            format!("You changed the conditions on the link {}.", links(fleet, *on))),
        Command::Clog { on, lasts } => row(Cut, None, "Clog the link",
            format!("You clogged the link {} for {lasts}.", links(fleet, *on))),
        Command::Hold(filter) => row(Cut, None, "Hold messages back",
            format!("You hold back {}.", messages(fleet, *filter))),
        Command::Pass(filter) => row(Mended, None, "Let messages pass",
            format!("You let new {} pass.", messages(fleet, *filter))),
        Command::Release(filter) => row(Mended, None, "Release held messages",
            format!("You released the held {}.", messages(fleet, *filter))),
        Command::Replay(filter) => row(Cut, None, "Replay held messages",
            format!("You replayed the held {}.", messages(fleet, *filter))),
        Command::Drop(filter) => row(Cut, None, "Drop held messages",
            format!("You dropped the held {}.", messages(fleet, *filter))),
        Command::FailFeed(feed) => row(Cross, None, "Cut its power feed",
            format!("You cut power feed {}.", from_one(feed))),
        Command::RestoreFeed(feed) => row(Mended, None, "Restore its power feed",
            format!("You restored power feed {}.", from_one(feed))),
        Command::Pause(host) => row(Cross, thing_of(*host), "Pause its process",
            format!("You paused {}.", endpoint_name(fleet, *host))),
        Command::Resume(host) => row(Mended, thing_of(*host), "Let its process go on",
            format!("You let {} go on.", endpoint_name(fleet, *host))),
        Command::SetClock { of, drift_ppm, .. } => row(Switch, thing_of(*of), "Set its clock",
            format!("You set the clock of {}: it is off by {drift_ppm} millionths from now on.", endpoint_name(fleet, *of))),
        Command::FreezeDatabase => row(Cross, Some(Accounting), "Freeze its database",
            "You froze the accounting's database.".to_owned()),
        Command::ThawDatabase => row(Mended, Some(Accounting), "Thaw its database",
            "You thawed the accounting's database.".to_owned()),
        Command::CrashAccounting => row(Cross, Some(Accounting), "Kill its daemon",
            "You killed the accounting daemon.".to_owned()),
        Command::RestartAccounting => row(Mended, Some(Accounting), "Restart its daemon",
            "You restarted the accounting daemon.".to_owned()),
        Command::MakeStorageReadOnly => row(Cross, Some(Storage), "Make it read-only",
            "You made the storage read-only.".to_owned()),
        Command::MakeStorageWritable => row(Mended, Some(Storage), "Make it writable",
            "You made the storage writable again.".to_owned()),
        Command::BreakRule(rule) => row(Broken, None, "Break the rule",
            format!("You broke a rule on purpose: \"{}\"", rule.rule())),
        Command::MendRule(rule) => row(Mended, None, "Keep the rule",
            format!("You put a rule in force again: \"{}\"", rule.rule())),
        Command::Transfer(id) => row(Election, Some(Replica(*id)), "Make it the leader",
            format!("You asked the leader to hand over to replica {}.", id.letter())),
        Command::Campaign(id) => row(Election, Some(Replica(*id)), "Let its election timer fire",
            format!("You let the election timer of replica {} fire.", id.letter())),
        Command::Ask { at, .. } => row(Switch, Some(Replica(*at)), "Ask it for the accepted jobs",
            format!("You asked replica {} how many jobs are accepted.", at.letter())),
        Command::SetBackfill(on) => row(Switch, None, "Switch backfill",
            format!("You switched backfill {}.", if *on { "on" } else { "off" })),
        Command::SetPolicy(name) => row(Switch, None, name,
            format!("You chose the scheduling policy {}.", policy_title(name))),
        Command::SetLimits(model) => row(Switch, None, "Switch time limits", match (&**model, model.strip_prefix("padded:")) {
            ("exact", _) => "You made the time limits exact.".to_owned(),
            ("as-given", _) => "You set the time limits back to those given.".to_owned(),
            (_, Some(factor)) => format!("You set the time limits to {factor} times the runtime."),
            _ => format!("You set the time limits by the model {model}."),
        }),
        Command::Submit { nodes, limit, .. } => row(Mark::Job, None, "Submit a job",
            format!("You submitted a job: {} for up to {limit}.", counted((*nodes).into(), "node"))),
        Command::Drain { node, reason, down } => row(Switch, Some(Node(*node)), "Drain",
            format!("You asked to {} {} ({reason}).", if *down { "take down" } else { "drain" }, node_name(fleet, *node))),
        Command::Inject(fault) => row(Cross, Some(faults::thing_of(fault)), &capitalised(faults::name(fault.kind)),
            format!("You injected a fault: {}.", faults::described(fleet, fault))),
        Command::Repair(fault) => row(Mended, Some(faults::thing_of(fault)), &format!("Repair {}", faults::name(fault.kind)),
            format!("You repaired a fault: {}.", faults::described(fleet, fault))),
        Command::SetDaemon { daemon, mode } => row(Switch, None, "Switch a daemon",
            format!("You switched a daemon: {}, {}.", daemon_name(*daemon), mode.word())),
        Command::ActOnAbsentEvidence(true) => row(Broken, None, "Act on absent evidence",
            "You let the daemons take a missing reading for a bad one.".to_owned()),
        Command::ActOnAbsentEvidence(false) => row(Mended, None, "Never act on absent evidence",
            "You let the daemons act on evidence only.".to_owned()),
        Command::Order(order) => {
            let OrderRow { target, label, asked, .. } = describe_order(fleet, *order);
            row(Switch, Some(target), label, format!("You asked to {asked}."))
        }
    }
}

#[rustfmt::skip]
pub(crate) fn describe_order(fleet: &Fleet, order: Order) -> OrderRow {
    use Thing::{Job, Node, Replica};

    let row = |target, label, asked, committed| OrderRow { target, label, asked, committed };
    let name = |node| node_name(fleet, node);
    match order {
        Order::Drain(node) => row(Node(node), "Drain",
            format!("drain {}", name(node)), format!("{} takes no new jobs: drained.", name(node))),
        Order::Resume(node) => row(Node(node), "Resume",
            format!("put {} back into service", name(node)), format!("{} takes jobs again.", name(node))),
        Order::Hold(job) => row(Job(job), "Hold",
            format!("hold job {job}"), format!("Job {job} is held.")),
        Order::Release(job) => row(Job(job), "Release",
            format!("release job {job}"), format!("Job {job} is released.")),
        Order::Requeue(job) => row(Job(job), "Requeue",
            format!("requeue job {job}"), format!("Job {job} has to stop.")),
        Order::Cancel(job) => row(Job(job), "Cancel",
            format!("cancel job {job}"), format!("Job {job} has to stop.")),
        Order::SetLimit { job, limit } => row(Job(job), "Change its time limit",
            format!("limit job {job} to {limit}"), format!("The time limit of job {job} is now {limit}.")),
        Order::AddReplica(id) => row(Replica(id), "Add it to the group",
            format!("add replica {}", id.letter()), format!("Replica {} is to take part.", id.letter())),
        Order::RemoveReplica(id) => row(Replica(id), "Take it out of the group",
            format!("remove replica {}", id.letter()), format!("Replica {} is to leave.", id.letter())),
        Order::ReplaceReplica(id) => row(Replica(id), "Put in an empty one",
            format!("format the disk of replica {} and let it join anew", id.letter()),
            format!("Replica {} is to begin anew.", id.letter())),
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
        DiskFault::Slow(more) => format!("Slow: {more} more a write"),
        DiskFault::Hung => "Hung: no write is ever done".to_owned(),
        DiskFault::Full => "Full".to_owned(),
        DiskFault::Lies => "Lying: says synced, and is not".to_owned(),
        other => format!("It {other}"),
    }
}

fn messages(fleet: &Fleet, filter: MessageFilter) -> String {
    let class = filter.only.map_or("messages", |class| match class {
        MessageClass::VoteRequest => "vote requests",
        MessageClass::Vote => "votes",
        MessageClass::Append => "log entries",
        MessageClass::Snapshot => "snapshots",
        MessageClass::Heartbeat => "heartbeats",
        MessageClass::Answer => "followers' answers",
        MessageClass::Request => "client requests",
        MessageClass::Reply => "replies to clients",
        MessageClass::Report => "node reports",
        MessageClass::Lease => "leases",
        MessageClass::Launch => "start orders",
        MessageClass::Stop => "stop orders",
        MessageClass::Ended => "reports of ended jobs",
        MessageClass::Notice => "notices",
    });
    format!("{class} {}", links(fleet, filter.on))
}

fn links(fleet: &Fleet, link: Link) -> String {
    let name = |end| match end {
        End::One(endpoint) => endpoint_name(fleet, endpoint),
        End::Everyone => "everyone else".to_owned(),
    };
    let back = if link.both { ", and back" } else { "" };
    format!("from {} to {}{back}", name(link.from), name(link.to))
}

const fn shape(topology: Topology) -> &'static str {
    match topology {
        Topology::Chain => "the leader and one follower don't see each other",
        Topology::Bridge => "the leader reaches one follower only, and one replica is alone",
        Topology::Star => "all see one follower only",
        Topology::DeafLeader => "the leader speaks, and hears nobody",
        Topology::MuteLeader => "the leader hears, and nobody hears it",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn sentences_have_the_words_and_numbers_of_the_page() {
        let fleet = switchyard_model::FleetSpec::yard().build().unwrap();
        let sentence = |json| describe_command(&fleet, &serde_json::from_str(json).unwrap()).sentence;
        let hold = r#"{"hold": {"on": "A > B", "only": "vote_request"}}"#;
        assert_eq!(sentence(hold), "You hold back vote requests from A to B.");
        assert_eq!(sentence(r#"{"fail_feed": 0}"#), "You cut power feed 1.");
    }
}
