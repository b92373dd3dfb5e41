//! Inspector views for nodes, GPUs, racks and switches.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::kubernetes;
use switchyard_actions::mark::Mark;
use switchyard_actions::resolve::has_power;
use switchyard_actions::slots::Slots;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{
    counted, fault_name, grouped, moment, node_name, rack_name, relative, shows_gpus, span, unit, unit_on,
    units_of, units_on,
};
use switchyard_cluster3d::queries::{part_on, stuck_on};
use switchyard_controls::intent::Intent;
use switchyard_model::{GpuFault, NodeId, RackId, ReplicaId};
use switchyard_sim::{Agent, Command, Endpoint, NodeState, Order, World};

use super::{InspectorView, Tone, act, command_act};

pub(super) fn node(world: &World, accounts: &Accounts, id: NodeId) -> Option<InspectorView> {
    let node = world.fleet().node(id)?;
    let agent = world.agents().get(id.index())?;
    let mut view = InspectorView::new(world, Thing::Node(id));
    state(world, id, agent, &mut view);
    reliability(world, id, &mut view);
    let (busy, all) = usage(world, id);
    view.fact("In use", format!("{busy} of {}", counted(all.into(), unit_on(world.fleet(), id))));
    for part in agent.running() {
        let units = units_on(world.fleet(), id, &part.share.resources());
        let words = format!(
            "{}, {}",
            world.names().job_phrase(part.job),
            counted(units.into(), unit_on(world.fleet(), id))
        );
        view.link("Running", words, Thing::Job(part.job));
    }
    for (job, share) in kubernetes::held_on(world, id) {
        let units =
            counted(units_on(world.fleet(), id, &share.resources()).into(), unit_on(world.fleet(), id));
        view.link("Held by", format!("{}, {units}", world.names().job_phrase(job)), Thing::Job(job));
    }
    for (gpu, fault) in agent.gpus().iter() {
        let known = if knows(world, id, gpu) { "" } else { " (not detected yet)" };
        let words = format!("GPU {gpu}: {}{known}", fault_name(fault));
        view.link("Failed", words, Thing::Slot(id, Slots::of(world, id).of_unit(gpu)));
    }
    if let [only] = agent.running().collect::<Vec<_>>().as_slice() {
        view.account = world.cluster_state().job(only.job).map(|record| accounts.color_of(&record.spec));
    }
    let lease = |until| format!("until {}, {}", moment(until, world.now()), relative(world.now(), until));
    view.fact(
        "Lease",
        world.lease_until(id).map_or_else(|| "none, so it must not run jobs".to_owned(), lease),
    );
    let life = world.cluster_state().node(id).map_or(0, |record| record.incarnation);
    view.fact("Incarnation", life.to_string());
    view.about("Increases each time the node boots or fences itself.");
    view.link("Rack", rack_name(node.rack), Thing::Rack(node.rack));
    super::part::list(world, id, &mut view);
    view.add_host_actions(world, is_cut(world, Endpoint::Node(id)));
    let drained = world.cluster_state().node(id).is_some_and(|record| record.drained);
    let order = if drained { Order::Resume(id) } else { Order::Drain(id) };
    view.acts.push(command_act(world, Command::Order(order)));
    let to_reset = agent.gpus().with(GpuFault::MemoryError);
    view.acts.extend(to_reset.slots().map(|gpu| command_act(world, Command::ResetGpu { node: id, gpu })));
    Some(view)
}

/// A random failure, or the node's role as a hot spare.
fn reliability(world: &World, id: NodeId, view: &mut InspectorView) {
    if let Some(failure) = world.node_failure(id) {
        let (since, until) = (moment(failure.since, world.now()), moment(failure.until, world.now()));
        view.evidence = format!("{} {}", view.detail, view.evidence).trim_end().to_owned();
        view.detail =
            format!("It failed at {since} ({}), and will be repaired at {until}.", failure.cause.label());
    } else if world.spares().any(|spare| spare == id) {
        view.say("is a hot spare");
        view.detail = "It stays idle until it takes the place of a node that fails.".to_owned();
    }
}

/// Adds the node's actual state and the control plane's view of it, which may lag behind.
fn state(world: &World, id: NodeId, agent: &Agent, view: &mut InspectorView) {
    let known = world.node_state(id).unwrap_or(NodeState::Joining);
    match known {
        NodeState::Joining => view.chip("joining", Tone::Plain, None),
        NodeState::Up => view.up_chip(),
        NodeState::Suspect => view.chip("suspect", Tone::Warn, Some(Mark::Suspect)),
        NodeState::Down => view.chip("down", Tone::Bad, Some(Mark::Cross)),
    }
    if let Some(record) = world.cluster_state().node(id).filter(|record| record.drained) {
        let (word, mark) =
            if record.is_idle() { ("drained", Mark::Drained) } else { ("draining", Mark::Draining) };
        view.chip(word, Tone::Warn, Some(mark));
    }
    if agent.is_fenced() {
        view.chip("fenced", Tone::Bad, Some(Mark::Fence));
    }
    if let Some((_, fault)) = agent.gpus().iter().next() {
        let broken = counted(agent.gpus().all().len().into(), "failed GPU");
        view.chip(broken, Tone::Bad, Some(Mark::of_fault(fault)));
    }
    if is_cut(world, Endpoint::Node(id)) {
        view.chip("partitioned", Tone::Bad, Some(Mark::Cut));
    }
    explain_state(world, id, agent, known, view);
}

fn explain_state(world: &World, id: NodeId, agent: &Agent, known: NodeState, view: &mut InspectorView) {
    let lease = span(world.timing().lease());
    let jobs = match agent.running().collect::<Vec<_>>().as_slice() {
        [] => None,
        [only] => Some(world.names().job_phrase(only.job)),
        several => Some(counted(several.len() as u64, "job")),
    };
    let record = world.cluster_state().node(id);
    let has_jobs = record.is_some_and(|record| !record.is_idle());
    let (predicate, detail) = match known {
        NodeState::Down if !agent.is_up() => {
            ("is down".to_owned(), "It can't run or accept jobs until it restarts.".to_owned())
        }
        _ if !agent.is_up() => {
            view.evidence = "A dead node looks the same as an unreachable one that is still running its jobs. Waiting for the lease to expire ensures that no job runs twice.".to_owned();
            let then = if has_jobs { "requeues its jobs" } else { "marks it down" };
            (
                "is dead, but not yet marked down".to_owned(),
                format!(
                    "It might just be unreachable, so the leader {then} only after its {lease} lease expires."
                ),
            )
        }
        _ if world.is_paused(Endpoint::Node(id)) => {
            ("is paused".to_owned(), "It sends no heartbeats until its process is resumed.".to_owned())
        }
        _ if agent.is_fenced() => {
            view.evidence =
                "This is called fencing. It lets the jobs restart elsewhere without running twice."
                    .to_owned();
            (
                "lost its lease and fenced itself".to_owned(),
                "No leader answered in time, so it must not run jobs until it reaches a leader again."
                    .to_owned(),
            )
        }
        NodeState::Down if jobs.is_some() => (
            "is marked down but still running jobs".to_owned(),
            "If one of those jobs restarts elsewhere, it will be running twice.".to_owned(),
        ),
        NodeState::Down => (
            "is up but still marked down".to_owned(),
            "It rejoins when its next heartbeat reaches the leader.".to_owned(),
        ),
        NodeState::Suspect => (
            "is not responding".to_owned(),
            format!(
                "It gets no new jobs, but may keep running its current ones until its {lease} lease expires."
            ),
        ),
        NodeState::Joining => {
            ("is joining the cluster".to_owned(), "It can accept jobs after its first heartbeat.".to_owned())
        }
        NodeState::Up if is_cut(world, Endpoint::Node(id)) => (
            "cannot reach the leader".to_owned(),
            format!("It may keep running its jobs until its {lease} lease expires."),
        ),
        NodeState::Up if record.is_some_and(|record| record.drained) => match has_jobs {
            true => {
                ("is draining".to_owned(), "It finishes its current jobs but accepts no new ones.".to_owned())
            }
            false => ("is drained".to_owned(), "It accepts no jobs until it is resumed.".to_owned()),
        },
        NodeState::Up => {
            let sender = if kubernetes::is_in_force(world) { "Its kubelet" } else { "It" };
            view.evidence =
                format!("{sender} sends heartbeats to the leader, and each reply renews its {lease} lease.");
            let failed = agent.gpus().all().len();
            // During an incident, finding out whether a node is healthy is the visitor's task.
            let health = if world.has_hidden_faults() { "up" } else { "healthy" };
            let predicate = match jobs {
                _ if failed > 0 => format!("has {}", counted(failed.into(), "failed GPU")),
                Some(jobs) => format!("is {health} and running {jobs}"),
                None if kubernetes::held_on(world, id).next().is_some() => {
                    "is held by a partially scheduled job".to_owned()
                }
                None => format!("is {health} and idle"),
            };
            let (busy, all) = usage(world, id);
            let unit = unit_on(world.fleet(), id);
            (predicate, in_use(busy, all, unit))
        }
    };
    view.say(predicate);
    view.detail = detail;
}

fn in_use(busy: u32, all: u32, unit: &str) -> String {
    let all = counted(all.into(), unit);
    match busy {
        0 => format!("It has {all}, and no jobs are running."),
        _ => format!("It has {all}, with {} in use.", grouped(busy.into())),
    }
}

/// How many of a node's GPUs (or CPUs) are in use, and how many it has.
fn usage(world: &World, id: NodeId) -> (u32, u32) {
    let fleet = world.fleet();
    let parts = world.agents().get(id.index()).into_iter().flat_map(Agent::running);
    let busy = parts.map(|part| units_on(fleet, id, &part.share.resources())).sum();
    (busy, fleet.node(id).map_or(0, |node| units_on(fleet, id, &node.capacity)))
}

/// Whether the control plane knows a GPU's actual fault state.
fn knows(world: &World, node: NodeId, gpu: u32) -> bool {
    let truth = world.agents().get(node.index()).and_then(|agent| agent.gpus().of(gpu));
    world.cluster_state().gpu_faults(node).of(gpu) == truth
}

/// Whether this endpoint is partitioned from the leader or, if there is none, from any replica.
pub(super) fn is_cut(world: &World, end: Endpoint) -> bool {
    let net = world.network();
    match world.leader() {
        Some((leader, _)) => net.is_cut(end, Endpoint::Replica(leader.id())),
        None => (0..world.replicas().len() as u32).any(|id| {
            Endpoint::Replica(ReplicaId(id)) != end && net.is_cut(end, Endpoint::Replica(ReplicaId(id)))
        }),
    }
}

pub(super) fn slot(world: &World, accounts: &Accounts, id: NodeId, slot: u8) -> Option<InspectorView> {
    let fleet = world.fleet();
    let node = fleet.node(id)?;
    let agent = world.agents().get(id.index())?;
    let mut view = InspectorView::new(world, Thing::Slot(id, slot));
    let slots = Slots::of(world, id);
    let range = slots.units(slot);
    let (mut is, mut has) = ("is", "has");
    if let [first, .., last] = range[..]
        && !slots.is_instance(first)
    {
        view.title = format!("{}s {first} to {last} on {}", unit_on(fleet, id), node.name);
        (is, has) = ("are", "have");
    }
    let part = part_on(shows_gpus(fleet, id), agent, &range);
    if let Some(part) = &part {
        view.chip("busy", Tone::Plain, None);
        view.link("Job", world.names().job_phrase(part.job), Thing::Job(part.job));
        view.account = world.cluster_state().job(part.job).map(|record| accounts.color_of(&record.spec));
    }
    let held =
        kubernetes::held_on(world, id).find(|(_, share)| range.iter().any(|gpu| share.gpus.contains(*gpu)));
    let reservation =
        world.plan().and_then(|plan| plan.head_reservation()).filter(|first| first.nodes.contains(&id));
    if let Some((gpu, fault)) = agent.gpus().iter().find(|(gpu, _)| range.contains(gpu)) {
        view.chip(fault_name(fault), Tone::Bad, Some(Mark::of_fault(fault)));
        let (predicate, until) = match fault {
            GpuFault::MemoryError => {
                view.acts.push(command_act(world, Command::ResetGpu { node: id, gpu }));
                ("an uncorrectable memory error", "it is reset")
            }
            GpuFault::OffBus => ("fallen off the bus", "its node restarts"),
            GpuFault::Unavailable => ("been disabled because another part failed", "that part is repaired"),
        };
        view.say(format!("{has} {predicate}"));
        view.detail = format!("GPU {gpu} cannot run jobs until {until}.");
        if agent.gpus().all().len() == 1 {
            view.detail += " The node's other GPUs are not affected.";
        }
        if !knows(world, id, gpu) {
            view.evidence = "The control plane has not detected the failure yet.".to_owned();
        }
    } else if let Some(job) = stuck_on(world, id, &range) {
        view.chips.clear();
        view.chip("stuck", Tone::Warn, Some(Mark::HalfStarted));
        view.say(format!("{is} held by {}", world.names().job_phrase(job)));
        view.detail = "The job is stuck, so no work is being done here.".to_owned();
    } else if let Some(part) = part {
        view.say(format!("{is} running {}", world.names().job_phrase(part.job)));
        view.detail = format!("The job has been running here since {}.", moment(part.since, world.now()));
    } else if !agent.is_up() {
        view.chip("offline", Tone::Bad, Some(Mark::Cross));
        view.say(format!("{is} offline"));
        view.detail = "The node is dead and can't run jobs until it restarts.".to_owned();
    } else if let Some((job, _)) = held {
        view.chip("allocated but idle", Tone::Warn, Some(Mark::HalfStarted));
        view.say(format!("{is} allocated but idle"));
        view.detail = format!(
            "A pod of {} is bound here and is waiting for the job's other pods.",
            world.names().job_phrase(job)
        );
        view.link("Held by", world.names().job_phrase(job), Thing::Job(job));
    } else if let Some(reservation) = reservation {
        let (job, at) = (reservation.job, moment(reservation.at, world.now()));
        view.chip("idle", Tone::Plain, None);
        view.say(format!("{is} reserved for {}", world.names().job_phrase(job)));
        view.detail = format!("The reservation begins at {at}.");
        view.link("Reserved for", world.names().job_phrase(job), Thing::Job(job));
    } else {
        view.chip("idle", Tone::Plain, None);
        view.say(format!("{is} idle"));
        view.detail = "No job is running here.".to_owned();
    }
    view.link("Node", node.name.to_string(), Thing::Node(id));
    view.add_host_actions(world, is_cut(world, Endpoint::Node(id)));
    super::part::complete_gpu(world, id, slot, &mut view);
    Some(view)
}

pub(super) fn rack(world: &World, id: RackId) -> Option<InspectorView> {
    let rack = world.fleet().racks().get(id.0 as usize)?;
    let mut view = InspectorView::new(world, Thing::Rack(id));
    let agents = || rack.nodes.iter().filter_map(|node| world.agents().get(node.index()));
    let up = agents().filter(|agent| agent.is_up()).count();
    let busy: u32 =
        agents().flat_map(Agent::running).map(|part| units_of(world.fleet(), &part.share.resources())).sum();
    let all: u32 = rack
        .nodes
        .iter()
        .filter_map(|node| world.fleet().node(*node))
        .map(|node| units_of(world.fleet(), &node.capacity))
        .sum();
    view.say(format!("has {up} of {} powered on", counted(rack.nodes.len() as u64, "node")));
    view.detail = in_use(busy, all, unit(world.fleet()));
    view.evidence = "Its nodes share a power feed and a top-of-rack switch.".to_owned();
    view.fact("In use", format!("{busy} of {}", counted(all.into(), unit(world.fleet()))));
    for node in &rack.nodes {
        let word = match world.node_state(*node) {
            Some(NodeState::Up) => "up",
            Some(NodeState::Suspect) => "suspect",
            Some(NodeState::Down) => "down",
            Some(NodeState::Joining) | None => "joining",
        };
        view.link("Nodes", format!("{}, {word}", node_name(world.fleet(), *node)), Thing::Node(*node));
    }
    view.link("Network", "top-of-rack switch", Thing::Leaf(id));
    let cut = rack.nodes.iter().any(|node| is_cut(world, Endpoint::Node(*node)));
    if cut {
        view.detail = "A network partition separates some or all of its nodes from the leader.".to_owned();
        view.chip("partitioned", Tone::Bad, Some(Mark::Cut));
    }
    view.add_host_actions(world, cut);
    Some(view)
}

pub(super) fn leaf(world: &World, id: RackId) -> Option<InspectorView> {
    let rack = world.fleet().racks().get(id.0 as usize)?;
    let mut view = InspectorView::new(world, Thing::Leaf(id));
    let carried: u64 = rack.nodes.iter().filter_map(|node| world.traffic().get(node.index())).sum();
    let works = has_power(world, Thing::Leaf(id));
    if works {
        view.say("is up");
        view.detail = match world.fabric() {
            Some(_) => "It carries the rack's heartbeats and commands. Jobs exchange their data on a separate network.".to_owned(),
            None => format!("It connects the nodes in rack {} to the spine switches.", rack_name(id)),
        };
        view.evidence = "Its cable glows when it carries traffic.".to_owned();
    } else {
        view.chip("failed", Tone::Bad, Some(Mark::Cross));
        view.say("has failed");
        view.detail =
            "The rack is isolated. Its nodes keep running their jobs until their leases expire.".to_owned();
    }
    view.fact("Traffic", counted(carried, "message"));
    view.fact("Connects", counted(rack.nodes.len() as u64, "node"));
    view.link("Rack", rack_name(id), Thing::Rack(id));
    view.acts.push(act(Intent::KillOrRestartSelected, if works { "Fail switch" } else { "Restore switch" }));
    view.acts.push(act(Intent::CutSelected, "Isolate rack"));
    Some(view)
}

pub(super) fn spine(world: &World, number: u8) -> InspectorView {
    let mut view = InspectorView::new(world, Thing::Spine(number));
    let carried: u64 = world.traffic().iter().sum();
    view.say("connects the racks to each other");
    view.detail = "It links the switch in each rack with the control plane and the login host.".to_owned();
    view.evidence = format!("Network latency is at least {} µs.", grouped(world.timing().latency_micros));
    view.fact(
        "Traffic",
        format!("{} to and from nodes, across all spine switches", counted(carried, "message")),
    );
    view.fact("In flight", counted(world.flights().len() as u64, "message"));
    view.fact("Partitions", world.network().partitions().len().to_string());
    view
}
