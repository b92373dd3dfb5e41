//! The steps from files to a snapshot, in their order.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{
    CollectTree, FleetSpec, InitialState, Job, JobId, NodeId, Placement, SharedSort, SimDuration, Site,
    StartedJob, Truth, UnavailableNode,
};

use super::assumptions::Assumptions;
use super::background::Background;
use super::blocking_limits::BlockingLimits;
use super::cautions;
use super::clock::Clock;
use super::coverage::{self, Coverage};
use super::dependencies::{self, Planned};
use super::edits::{Edits, SnapshotSource};
use super::gres::Ledger;
use super::input::{Input, Kind};
use super::jobs::Planner;
use super::limits::LimitReader;
use super::nodes::{Load, Node, Nodes, Service};
use super::options::{self, Options};
use super::queue::{Queue, Row, State};
use super::request::{Amounts, CPUS, GPUS, amounts};
use super::running::{self, Allocation};
use super::topology::Topologies;
use super::values::AMPLE_MIB;
use super::waiting::{Offers, Pools};
use super::{
    ClusterSnapshot, ReportedJob, Result, SnapshotError, SnapshotOptions, configuration, fleet, readable,
    sharing, site,
};

/// The nodes may have been listed up to this many seconds before the queue.
const JUST_ENDED: u64 = 120;

pub(super) fn snapshot(
    files: &[(&str, &str)],
    configured: Option<&FleetSpec>,
    options: &SnapshotOptions,
) -> Result<ClusterSnapshot> {
    let assumptions = &mut Assumptions::default();
    let names = files.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    let mut input = Input::read(files, assumptions)?;
    let (history, pods) = (input.history.take(), input.pods.take());
    let conf = options.conf.as_ref().filter(|_| !input.kubernetes);
    input.merge_settings(conf);
    if let Some(conf) = conf.filter(|_| options.site.is_some()) {
        input.add_configured(conf);
    }
    let source = SnapshotSource { names, input, configured: configured.cloned(), options: options.clone() };
    let snapshot = derive(&source, &Edits::default(), assumptions)?;
    let source = (!snapshot.kubernetes).then(|| Arc::new(source));
    Ok(ClusterSnapshot { history, pods, source, ..snapshot })
}

/// The steps that follow parsing.
pub(super) fn derive(
    source: &SnapshotSource,
    edits: &Edits,
    assumptions: &mut Assumptions,
) -> Result<ClusterSnapshot> {
    let SnapshotSource { names, input, configured, options } = source;
    let (configured, conf) = (configured.as_ref(), options.conf.as_ref().filter(|_| !input.kubernetes));
    let refuse = |problem: &dyn std::fmt::Display| SnapshotError(format!("{names}: {problem}"));
    let kill_wait = input.settings.get("KillWait").parse::<u16>().ok();
    let built = configured.map(FleetSpec::build).transpose().map_err(|error| refuse(&error))?;
    let rows = readable::rows(input, assumptions)?;
    let queue = Queue::of(rows, false, assumptions)?;
    let clock = Clock::of(input, &queue, options, assumptions)?;
    let started: Vec<&Row<'_>> = queue
        .entries
        .iter()
        .map(|entry| &queue.rows[entry.row])
        .filter(|row| row.state == State::Running)
        .collect();
    let records: Vec<_> = started.iter().map(|row| row.record).collect();
    let mut nodes = Nodes::read(input, built.as_ref(), &records, assumptions)?;
    if built.is_none() && !input.names_nodes() {
        assume_nodes(input, &queue, &mut nodes, assumptions)?;
    }
    if nodes.all.is_empty() || !input.has_queue && input.all(Kind::Node).is_empty() {
        return Err(refuse(
            &"no jobs or nodes were found; add the output of squeue --json and scontrol show node",
        ));
    }
    if !input.has_queue {
        assumptions.say(cautions::NO_JOBS);
    }
    sharing::oversubscribe((input, &queue), options.site.as_ref(), &mut nodes, assumptions)?;
    let mut allocations = allocations(&queue, &started, &mut nodes, &clock, assumptions)?;
    sharing::check_exclusive((input, &queue), &allocations, &nodes.all, assumptions);
    sharing::block(input, &mut allocations, &mut nodes, assumptions)?;

    let named =
        input.all(Kind::Moment).iter().chain(input.all(Kind::Job)).map(|record| record.get("Cluster"));
    let mut named = [input.settings.get("ClusterName")]
        .into_iter()
        .chain(named)
        .chain(built.iter().map(switchyard_model::Fleet::name));
    let name = named.find(|name| !name.is_empty()).unwrap_or("cluster");
    let none = Site::default();
    let configured_site = options.site.as_ref().unwrap_or(&none);
    let partitions = site::partitions(input, &queue, &mut nodes, configured_site, assumptions)?;
    configuration::tell_not_modelled(input, &partitions, assumptions);
    let mut seen = site::laid_over(&none, &partitions, &none);
    seen.reservations = site::reservations(input, &queue, &mut nodes, &clock, assumptions)?;
    site::add_licences(input, &queue, &mut seen, assumptions)?;
    let mut limits = LimitReader::new(input, assumptions);
    limits.add_qos(&partitions, &nodes.all, &mut seen)?;
    limits.add_associations(name, &mut seen)?;
    limits.finish(&queue, &mut seen);
    let topologies = Topologies::of(input, options, (&nodes.all, &partitions), assumptions);
    let configuration = configuration::files(input, &nodes.all, &partitions, topologies.printed.as_ref());
    options::name_unmodeled(input, &partitions, &topologies, assumptions);
    if conf.is_none() {
        options::name_unknown_preemption(input, &partitions, assumptions);
    }

    let site = &site::laid_over(&seen, &partitions, configured_site);
    let is_configured = built.is_some();
    if !input.kubernetes && !nodes.is_placeholder {
        let (queue, partitions) = (&queue, &partitions[..]);
        Coverage {
            input,
            queue,
            nodes: &nodes.all,
            allocations: &allocations,
            site,
            partitions,
            is_configured,
        }
        .check(assumptions);
    }

    // Everything above is observed, and everything below follows from the edited jobs and nodes.
    edits.apply_to_nodes(&mut nodes.all);
    let records = edits.records(&queue, input);
    let edited = edits.queue(&queue, &records)?;
    let queue = edited.as_ref().unwrap_or(&queue);
    let (pools, offers) = (Pools::of(&site.partitions, &nodes.all), Offers::of(&nodes.all));
    let placements: Vec<Placement> = allocations.iter().map(Allocation::placement).collect();
    let gres = Ledger::of(queue, placements.iter(), &mut nodes.all, assumptions);
    let options = Options::of(input, &partitions, site, clock.simulated(clock.now), &topologies);
    let mut planner =
        Planner { input, clock, site, nodes: &mut nodes, pools, offers, options, gres, assumptions };
    let mut initial = InitialState::default();
    let mut jobs = plan(queue, &allocations, &mut planner, &mut initial)?;
    let dependencies = dependencies::resolve(queue, &mut jobs, assumptions)?;
    admit(&mut jobs, site, &mut seen, assumptions);
    initial.at = clock.simulated(clock.now);
    initial.held = jobs.iter().filter(|job| job.held).map(|job| job.spec.id).collect();
    initial.unavailable = unavailable(&nodes, assumptions);

    input.exact.apply_to_nodes(&mut nodes.all);
    let racked = topologies.racked.as_ref();
    let fleet = fleet::fleet(name, &nodes.all, racked.or(built.as_ref()));
    let own = fleet.build().map_err(|error| refuse(&error))?;
    let unchanged = racked.is_none() && built.as_ref().is_some_and(|built| fleet::same_nodes(built, &own));
    let mut snapshot = ClusterSnapshot {
        fleet: configured.filter(|_| unchanged).cloned().unwrap_or(fleet),
        jobs: Vec::new(),
        reported: BTreeMap::new(),
        initial,
        unix_start: clock.zero,
        utc_offset: clock.offset,
        site: seen,
        configuration,
        node_choice: topologies.node_choice,
        has_no_nodes: nodes.is_placeholder,
        history: None,
        kubernetes: input.kubernetes,
        pods: None,
        source: None,
        background: Background { dependencies, ..Background::of(input, (queue, &jobs), &nodes, &clock) },
        assumptions: Vec::new(),
        cautions: Vec::new(),
        gaps: Vec::new(),
        unread_jobs: std::mem::take(&mut assumptions.unread_jobs),
        lists_jobs: input.has_queue,
        lists_nodes: is_configured
            || input.kubernetes
            || nodes.is_placeholder
            || coverage::lists_nodes(input),
        lists_submit_times: input.kubernetes
            || queue.rows.iter().all(|row| row.state != State::Waiting || row.record.has("SubmitTime")),
        lists_qos: !input.all(Kind::Qos).is_empty(),
        lists_associations: !input.all(Kind::Association).is_empty(),
        lists_partitions: input
            .all(Kind::Partition)
            .iter()
            .any(|record| record.has("Nodes") || record.has("IsConfigured")),
        kill_wait: kill_wait.map(|secs| SimDuration::from_secs(secs.into())),
        has_completing_jobs: queue
            .rows
            .iter()
            .any(|row| row.record.says("JobState", "COMPLETING") || row.state_name == "COMPLETING"),
        partitions: Vec::new(),
    };
    add_jobs(&mut snapshot, jobs, queue, &clock, BlockingLimits::new(input, site, &partitions, name))?;
    snapshot.partitions = partitions;
    input.exact.apply_to_jobs(&mut snapshot, &own, assumptions);
    snapshot.gaps = assumptions.gaps.resolve(&snapshot, queue, (&own, site));
    snapshot.assumptions = assumptions.sentences();
    snapshot.cautions = assumptions.cautions();
    Ok(snapshot)
}

/// Adds assumed nodes, since a queue only names those in use and a pending job may need more.
fn assume_nodes(
    input: &Input,
    queue: &Queue<'_>,
    nodes: &mut Nodes,
    assumptions: &mut Assumptions,
) -> Result<()> {
    let mut sizes = BTreeMap::from([(Arc::from(""), nodes.all.len() as u64)]);
    for name in nodes.all.iter().flat_map(|node| &node.partitions) {
        *sizes.entry(Arc::clone(name)).or_default() += 1;
    }
    let waiting = || queue.rows.iter().filter(|row| matches!(row.state, State::Waiting | State::Suspended));
    let full =
        waiting().any(|row| matches!(row.record.get("Reason"), "Resources" | "Priority" | "Unschedulable"));
    for row in waiting() {
        let partition = row.record.get("Partition").split(',').next().unwrap_or_default();
        let size = sizes.entry(partition.into()).or_default();
        while *size < row.request.nodes {
            *size += 1;
            let name = format!("assumed-{partition}{}", nodes.all.len() + 1).into();
            let load = if full { Load::Full } else { Load::Idle };
            let mut node = Node { name, load, size: [None, None, Some(AMPLE_MIB)], ..Node::default() };
            node.join(partition);
            if input.kubernetes {
                assumptions.unused_nodes.push(node.name.to_string());
            }
            assumptions.about(
                "Nodes are added until every pending job fits its partition, and are assumed \
                 to be full if jobs are waiting for resources",
                &node.name,
            );
            nodes.add(node, row.record)?;
        }
    }
    // A cluster needs a node even if all the listed jobs have ended.
    if nodes.all.is_empty() && !queue.ended.is_empty() && !input.kubernetes {
        let size = [Some(1), Some(0), Some(AMPLE_MIB)];
        nodes.add(Node { name: "assumed-1".into(), size, ..Node::default() }, &input.settings)?;
    }
    Ok(())
}

/// The allocations of `started`, followed by those of hidden jobs. Afterward, every node has a size.
fn allocations<'a>(
    queue: &'a Queue<'a>,
    started: &[&'a Row<'a>],
    nodes: &mut Nodes,
    clock: &Clock,
    assumptions: &mut Assumptions,
) -> Result<Vec<Allocation<'a>>> {
    let mut allocations =
        started.iter().map(|row| Allocation::read(row, nodes)).collect::<Result<Vec<_>>>()?;
    let busy: BTreeSet<&str> = started.iter().map(|row| row.record.get("Partition")).collect_tree();
    // Slurm has accepted the waiting jobs, so the nodes of their partitions are large enough for them.
    let (mut largest, mut ended) = (BTreeMap::new(), Vec::new());
    let most = |one: Amounts, other: Amounts| std::array::from_fn(|kind| one[kind].max(other[kind]));
    for row in &queue.rows {
        if row.state == State::Waiting {
            let partition = row.record.get("Partition").split(',').next().unwrap_or_default();
            let mut each = amounts(row.request.shape(&[], 1).parts().1);
            if !busy.contains(partition) {
                each = row.request.total.map(|total| total.unwrap_or(0).div_ceil(row.request.nodes));
            }
            for name in ["", partition] {
                largest.entry(name).and_modify(|size| *size = most(*size, each)).or_insert(each);
            }
        } else if row.state == State::Ended
            && clock.moment(row.record, "EndTime")?.is_none_or(|end| end + JUST_ENDED >= clock.now)
        {
            ended.push(Allocation::read(row, nodes)?);
        }
    }
    let in_use = running::use_of_nodes(&allocations, nodes.all.len());
    let mut needed = in_use.clone();
    for (node, needed) in nodes.all.iter().zip(&mut needed) {
        let names =
            node.partitions.iter().map(|name| &**name).chain(node.partitions.is_empty().then_some(""));
        *needed = names.filter_map(|name| largest.get(name).copied()).fold(*needed, most);
    }
    nodes.guess_sizes(
        &needed,
        &in_use,
        queue.rows.iter().any(|row| row.request.total[CPUS].is_some()),
        assumptions,
    );
    let released = running::use_of_nodes(&ended, nodes.all.len());
    running::settle(&mut allocations, &mut nodes.all, &released, assumptions);
    let is_settled =
        |row: &Row<'_>| clock.submit_and_start(row).is_ok_and(|(_, start)| start + JUST_ENDED < clock.now);
    running::check_reported(
        allocations.iter().filter(|one| one.row.is_some_and(is_settled)),
        &nodes.all,
        assumptions,
    );
    Ok(allocations)
}

/// Builds a job for each entry of the queue, followed by placeholders for hidden jobs.
fn plan(
    queue: &Queue<'_>,
    allocations: &[Allocation<'_>],
    planner: &mut Planner<'_>,
    initial: &mut InitialState,
) -> Result<Vec<Planned>> {
    let mut entries = queue.entries.iter().filter(|entry| queue.rows[entry.row].state == State::Running);
    let mut started = Vec::new();
    let mut last = queue.last;
    for allocation in allocations {
        let placement = allocation.placement();
        let job = match allocation.row.zip(entries.next()) {
            Some((_, entry)) => planner.running(&queue.rows[entry.row], entry, &placement)?,
            None => {
                last += 1;
                planner.hidden(JobId(last), &placement)
            }
        };
        initial.running.extend(job.start.filter(|_| !job.left_out).map(|start| StartedJob {
            job: job.spec.id,
            start,
            placement,
        }));
        started.push(job);
    }
    planner.pools.finish_running();
    planner.gres.check(&planner.nodes.all, planner.assumptions);
    let (mut started, mut jobs) = (started.into_iter(), Vec::new());
    for entries in queue.entries.chunk_by(|a, b| a.row == b.row) {
        match &queue.rows[entries[0].row] {
            Row { state: State::Running, .. } => jobs.extend(started.next()),
            row => jobs.append(&mut planner.waiting(row, entries)?),
        }
    }
    jobs.extend(started);
    Ok(jobs)
}

/// Accepts what Slurm already granted, such as reservation access through an unlisted group, or more licenses
/// than are configured.
fn admit(jobs: &mut [Planned], site: &Site, seen: &mut Site, assumptions: &mut Assumptions) {
    let mut free = site.licences.clone();
    for Planned { spec, start, .. } in jobs {
        let own = spec
            .terms
            .reservation
            .as_ref()
            .and_then(|name| seen.reservations.iter_mut().find(|one| one.name == *name));
        if let Some(own) = own.filter(|own| !own.admits(spec)) {
            own.users.push(Arc::clone(&spec.user));
        }
        for ask in spec.terms.licences.iter_mut().filter(|_| start.is_some()) {
            let Some(free) = free.get_mut(&ask.name) else { continue };
            if ask.count > *free {
                assumptions.about(
                    "If running jobs hold more licenses than exist, they get only what is left",
                    &ask.name,
                );
                ask.count = *free;
            }
            *free -= ask.count;
        }
    }
}

fn unavailable(nodes: &Nodes, assumptions: &mut Assumptions) -> Vec<UnavailableNode> {
    let entry = |(place, node): (u32, &Node)| {
        if !nodes.is_placeholder {
            assumptions.about("Nodes that are down or drained stay that way", &node.name);
        }
        UnavailableNode {
            node: NodeId(place),
            down: node.service == Service::Down,
            reason: Arc::clone(&node.reason),
        }
    };
    (0..).zip(&nodes.all).filter(|(_, node)| node.service != Service::Up).map(entry).collect()
}

fn add_jobs<'a>(
    snapshot: &mut ClusterSnapshot,
    jobs: Vec<Planned>,
    queue: &Queue<'a>,
    clock: &Clock,
    mut limits: BlockingLimits<'a>,
) -> Result<()> {
    for (place, Planned { spec, limit_given, partition_limit, .. }) in
        jobs.into_iter().enumerate().filter(|(_, job)| !job.left_out)
    {
        let mut reported =
            ReportedJob { position: place as u32, limit_given, partition_limit, ..ReportedJob::default() };
        if let Some(entry) = queue.entries.get(place) {
            let row = &queue.rows[entry.row];
            if row.state == State::Waiting && !snapshot.kubernetes {
                reported.blocking_limit = limits.of(row);
            }
            reported.size_given = row.request.total[CPUS].or(row.request.total[GPUS]).is_some();
            reported.id = Arc::clone(&entry.label);
            reported.name = row.record.get("JobName").into();
            reported.state = row.state_name.into();
            reported.reason = row.record.get("Reason").into();
            reported.partitions = row.record.get("Partition").into();
            reported.priority = row.priority;
            reported.assumed_priority = row.record.get("AssumedPriority").parse().ok();
            reported.has_new_limit = row.record.has("HasNewLimit");
            // For a range of array tasks, Slurm's estimate applies to the first one.
            let first = place == 0 || queue.entries[place - 1].row != entry.row;
            reported.expected_start =
                clock.expected_start(row)?.filter(|_| first).map(|start| clock.simulated(start));
        } else {
            reported.id = format!("hidden{}", spec.id.0 - queue.last).into();
            reported.name = "(hidden)".into();
            reported.state = "RUNNING".into();
            reported.hidden = true;
        }
        snapshot.reported.insert(spec.id, reported);
        snapshot.jobs.push(Job { truth: Truth::new(spec.limit), spec: Arc::new(spec) });
    }
    snapshot.jobs.shared_sort_by_key(|job| (job.spec.submit, job.spec.id));
    Ok(())
}
