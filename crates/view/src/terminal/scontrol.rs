//! `scontrol` and `scancel`: one node or job in full, and orders.

use switchyard_model::{JobId, NodeId, Resources, SimDuration, slurm_time};
use switchyard_sim::{JobRecord, JobState, Order, OrderError, World};

use super::arguments::{Arguments, Complaint};
use super::hostlist::hostlist;
use super::squeue::{NAME, nodes};
use super::times::{elapsed_in_full, moment};
use super::{Answer, PARTITION, sacct, sinfo};
use crate::intent::Intent;
use crate::queue::Waiters;

const TIME_FORMATS: &str =
    "Write MIN, MIN:SEC, H:MIN:SEC or DAYS-H[:MIN[:SEC]]; with + or - it is added or taken off.";

fn order(order: Order) -> Answer {
    Answer { text: String::new(), intent: Some(Intent::Order(order)) }
}

pub(super) fn scancel(arguments: &Arguments<'_>) -> Result<Answer, Complaint> {
    match arguments.words() {
        [job] => Ok(order(Order::Cancel(arguments.job(job)?))),
        _ => Err(Complaint("scancel: error: No job identification provided\n".to_owned())),
    }
}

pub(super) fn scontrol(world: &World, arguments: &Arguments<'_>) -> Result<Answer, Complaint> {
    let said = |text| Answer { text, intent: None };
    match arguments.words() {
        ["show", "node", name] => Ok(said(show_node(world, find(world, name)?))),
        ["show", "job", word] => {
            let job = arguments.job(word)?;
            let unknown = || Complaint("slurm_load_jobs error: Invalid job id specified\n".to_owned());
            let record = world.cluster_state().job(job).ok_or_else(unknown)?;
            Ok(said(show_job(world, record)))
        }
        ["hold", job] => Ok(order(Order::Hold(arguments.job(job)?))),
        ["release", job] => Ok(order(Order::Release(arguments.job(job)?))),
        ["requeue", job] => Ok(order(Order::Requeue(arguments.job(job)?))),
        ["update", settings @ ..] => update(world, arguments, settings),
        [] => Err(Complaint("scontrol: say what: show, hold, release, requeue, update or ping\n".to_owned())),
        [word, ..] => {
            Err(Complaint(format!("invalid keyword: {word}\nhelp says how scontrol is used here.\n")))
        }
    }
}

fn find(world: &World, name: &str) -> Result<NodeId, Complaint> {
    let node = world.fleet().nodes().iter().find(|node| *node.name == *name);
    node.map(|node| node.id).ok_or_else(|| Complaint(format!("Node {name} not found\n")))
}

fn update(world: &World, arguments: &Arguments<'_>, settings: &[&str]) -> Result<Answer, Complaint> {
    let value = |wanted: &str| {
        let mut pairs = settings.iter().filter_map(|setting| setting.split_once('='));
        pairs.find(|(key, _)| key.eq_ignore_ascii_case(wanted)).map(|(_, value)| value)
    };
    if let Some(job) = value("jobid").or_else(|| value("job")) {
        return update_job(world, arguments.job(job)?, settings);
    }
    let (Some(name), Some(state)) = (value("nodename"), value("state")) else {
        return Err(Complaint(
            "scontrol: error: say JobId=JOB TimeLimit=MINUTES, or nodename=NAME state=drain|resume\n"
                .to_owned(),
        ));
    };
    let node = find(world, name)?;
    match state.to_ascii_lowercase().as_str() {
        "drain" => Ok(order(Order::Drain(node))),
        "resume" => Ok(order(Order::Resume(node))),
        _ => Err(Complaint(format!("Invalid input: state={state}; a node can be set to drain or resume\n"))),
    }
}

fn update_job(world: &World, job: JobId, settings: &[&str]) -> Result<Answer, Complaint> {
    let refused = |why: &str| Complaint(format!("{why} for job {job}\n"));
    let record = world.cluster_state().job(job).ok_or_else(|| refused("Invalid job id specified"))?;
    let mut limit = None;
    for setting in settings {
        match setting.to_ascii_lowercase().split_once('=') {
            Some(("jobid" | "job", _)) => {}
            Some((key @ ("timelimit" | "timelimit+" | "timelimit-"), time)) => {
                let sign = key.trim_start_matches("timelimit");
                let invalid =
                    || Complaint(format!("scontrol: error: Invalid TimeLimit value\n{TIME_FORMATS}\n"));
                limit = Some(time_limit(&format!("{sign}{time}"), record.spec.limit).ok_or_else(invalid)?);
            }
            _ => {
                return Err(Complaint(format!(
                    "Update of this parameter is not supported: {setting}\nRequest aborted\n"
                )));
            }
        }
    }
    let limit = limit.ok_or_else(|| Complaint("No changes specified; say TimeLimit=MINUTES\n".to_owned()))?;
    let wanted = Order::SetLimit { job, limit };
    match world.cluster_state().order_error(wanted) {
        None => Ok(order(wanted)),
        Some(OrderError::IsSo) => Ok(Answer { text: String::new(), intent: None }),
        Some(OrderError::HasEnded(_)) => Err(refused("Job has already finished")),
        Some(error) => Err(Complaint(format!("Requested time limit is invalid for job {job}\n{error}\n"))),
    }
}

/// A time, rounded up to whole minutes as Slurm keeps limits. With a sign it is added to `old`, or taken from it.
fn time_limit(text: &str, old: SimDuration) -> Option<SimDuration> {
    let time = slurm_time(text.strip_prefix(['+', '-']).unwrap_or(text))?;
    let time = SimDuration::from_secs(time.as_micros().div_ceil(60_000_000) * 60);
    Some(match text.chars().next() {
        Some('+') => old + time,
        Some('-') => old - time,
        _ => time,
    })
}

/// Which replicas answer, the leader first.
pub(super) fn ping(world: &World) -> String {
    let leader = world.leader().map(|(leader, _)| leader.id());
    let mut replicas: Vec<_> = world.replicas().iter().collect();
    replicas.sort_by_key(|replica| Some(replica.id()) != leader);
    let line = |(place, replica): (usize, &&switchyard_sim::Replica)| {
        let kind = if place == 0 && leader.is_some() { "primary" } else { "backup" };
        let state = if replica.is_up() { "UP" } else { "DOWN" };
        format!("Slurmctld({kind}) at {} is {state}\n", replica.id().letter())
    };
    replicas.iter().enumerate().map(line).collect()
}

fn tres(of: &Resources, nodes: Option<usize>) -> String {
    let mut parts = Vec::new();
    let mut add = |name: &str, amount: u64, unit: &str| {
        if amount > 0 {
            parts.push(format!("{name}={amount}{unit}"));
        }
    };
    add("cpu", of.cpus.into(), "");
    add("mem", of.memory_mib, "M");
    add("node", nodes.unwrap_or(0) as u64, "");
    add("gres/gpu", of.gpus.into(), "");
    parts.join(",")
}

fn show_node(world: &World, id: NodeId) -> String {
    let (Some(node), Some(record)) = (world.fleet().node(id), world.cluster_state().node(id)) else {
        return String::new();
    };
    let (name, all, used) = (&node.name, &node.capacity, record.used());
    let state = sinfo::state(world, node, record).long;
    let broken: Vec<String> =
        world.cluster_state().gpu_faults(id).all().slots().map(|gpu| gpu.to_string()).collect();
    let drain = match broken.len() {
        0 => String::new(),
        count => format!("   GresDrain=gpu:{count}(IDX:{})\n", broken.join(",")),
    };
    let features = if node.features.is_empty() { "(null)".to_owned() } else { node.features.join(",") };
    let gres = match (&node.gpu_model, all.gpus) {
        (_, 0) => "(null)".to_owned(),
        (Some(model), gpus) => format!("gpu:{model}:{gpus}"),
        (None, gpus) => format!("gpu:{gpus}"),
    };
    format!(
        "NodeName={name}\n   CPUAlloc={} CPUTot={}\n   AvailableFeatures={features}\n   ActiveFeatures={features}\n   \
         Gres={gres}\n{drain}   NodeAddr={name} NodeHostName={name}\n   RealMemory={} AllocMem={}\n   State={state}\n   \
         Partitions={PARTITION}\n   CfgTRES={}\n   AllocTRES={}\n\n",
        used.cpus,
        all.cpus,
        all.memory_mib,
        used.memory_mib,
        tres(all, None),
        tres(&used, None),
    )
}

fn show_job(world: &World, record: &JobRecord) -> String {
    let (spec, job) = (&record.spec, record.spec.id);
    let waiters = Waiters::of(world);
    let waits = waiters.place_of(job).and_then(|place| waiters.get(place));
    let reason = waits.as_ref().map_or("None", |waits| waits.why.slurm());
    let (state, code) = sacct::state(record.state);
    let now = world.now();
    let (started, ended, ran) = match record.state {
        JobState::Pending => {
            let planned = waits.and_then(|waits| waits.planned);
            let said = |at| planned.map_or_else(|| "Unknown".to_owned(), |start| moment(start + at));
            (said(SimDuration::ZERO), said(spec.limit), SimDuration::ZERO)
        }
        JobState::Running => {
            let end = record.started_at + spec.limit;
            (moment(record.started_at), moment(end), now.since(record.started_at))
        }
        JobState::Finished(_) if record.placement.0.is_empty() => {
            ("Unknown".to_owned(), moment(record.ended_at), SimDuration::ZERO)
        }
        JobState::Finished(_) => {
            (moment(record.started_at), moment(record.ended_at), record.ended_at.since(record.started_at))
        }
    };
    let list = hostlist(world.fleet(), record.placement.nodes());
    let on = if record.state == JobState::Pending || list.is_empty() { "(null)".to_owned() } else { list };
    let (count, total) = (nodes(record), spec.shape.total());
    format!(
        "JobId={job} JobName={NAME}\n   UserId={} Account={}\n   JobState={state} Reason={reason}\n   \
         Requeue={} Restarts={} ExitCode={code}\n   RunTime={} TimeLimit={}\n   SubmitTime={}\n   \
         StartTime={started} EndTime={ended}\n   Partition={PARTITION}\n   NodeList={on}\n   \
         NumNodes={count} NumCPUs={}\n   TRES={}\n\n",
        spec.user,
        spec.account,
        u8::from(!spec.terms.no_requeue),
        record.attempt.saturating_sub(1),
        elapsed_in_full(ran),
        elapsed_in_full(spec.limit),
        moment(spec.submit),
        total.cpus,
        tres(&total, Some(count)),
    )
}
