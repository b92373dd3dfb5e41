//! Makes one trace of pods from several files: `kubectl` dumps, the openb lists, or jobs and the nodes to run them on.

use switchyard_kube::Node;
use switchyard_model::{FleetSpec, Names, PodRecord, Progress, SimDuration};
use switchyard_queues::{Kind, Queues};
use switchyard_site::read_fleet_yaml;
use switchyard_site::snapshot::Part;
use switchyard_text::Source;
use switchyard_traces::kubernetes::{Dump, PodJob, PodTrace};
use switchyard_traces::{DEMAND_MAX, FileKind, Keep, Opened, inflate, openb, shuffled};
use switchyard_workload::generate::Generator;
use switchyard_workload::{Recipe, Workload, fleet_for};

use crate::options::FormatArgs;
use crate::{Error, Session, WarningKind, load, open, refuse};

const DUMP: FileKind = FileKind::Snapshot(Part::Kubernetes);
const USUAL_JOBS: Recipe = Recipe::new(Generator::K8sLab, 800, 0);
const LIGHT_LOAD_PERCENT: f64 = 30.0;
const NO_NODES: &str = "the files contain no nodes; add a node list (`kubectl get nodes -o json`, or the one from openb), or use --fleet";

#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
pub struct PodArgs {
    /// Resample the openb pods until they request FACTOR times the cluster's GPUs, and create them all at once in random order
    #[cfg_attr(feature = "clap", arg(long, value_name = "FACTOR", value_parser = demand, help_heading = "Workload"))]
    pub demand: Option<f64>,

    /// Keep only the last N days of a pod trace
    #[cfg_attr(feature = "clap", arg(long, value_name = "N", value_parser = |text: &str| switchyard_settings::duration::parse_days(text, u32::MAX), help_heading = "Workload"))]
    pub last_days: Option<u32>,
}

/// Parses the value of `--demand`.
pub fn demand(text: &str) -> Result<f64, String> {
    let demand = text.parse().ok().filter(|&times: &f64| times > 0.0 && times <= f64::from(DEMAND_MAX));
    demand.ok_or_else(|| {
        format!(
            "expected a multiple of the cluster's GPUs, greater than 0 and at most {DEMAND_MAX}, such as 1.3"
        )
    })
}

/// The command-line options that affect how pods are read.
pub struct Request<'a> {
    pub args: &'a PodArgs,
    pub format: &'a FormatArgs,
    pub generate: Option<Recipe>,
    /// Replaces the nodes in the files.
    pub fleet: Option<FleetSpec>,
    /// The random seed for `--demand`.
    pub seed: u64,
    /// Receives the queues found in the dumps. Only set if a policy uses queues.
    pub queues: Option<&'a mut Queues>,
}

enum Work {
    Jobs(Box<Workload>),
    Openb(String, Vec<PodRecord>),
    Dump,
}

enum Machines {
    Fleet(Box<FleetSpec>),
    Nodes(Vec<Node>),
}

/// Whether the file has pods, or their nodes, rather than jobs.
pub const fn has_pods(file: &Opened<'_>) -> bool {
    matches!(file.kind, Ok(DUMP | FileKind::Pods))
}

/// The policy of the scheduler that the pods in these files are for, if there are any. The files can still be read afterward.
pub fn own_policy(files: &mut [Opened<'_>]) -> Result<Option<&'static str>, Error> {
    if !open::HAS_READERS || !files.iter().any(has_pods) {
        return Ok(None);
    }
    let mut texts = Vec::new();
    for file in files.iter_mut().filter(|file| file.kind == Ok(DUMP)) {
        let (name, text) = (file.name().to_owned(), file.source.whole()?);
        file.source = Source::of_text(&name, text.clone())?;
        texts.push((name, text));
    }
    let (dump, queues) =
        Dump::with_queues(&Vec::from_iter(texts.iter().map(|(name, text)| (&**name, &**text))))?;
    Ok(Some(match (queues.scheduler(), dump.scheduler()) {
        (Some(kind), _) => kind.policy_name(),
        (_, "volcano") => Kind::Volcano.policy_name(),
        (_, "kai-scheduler") => Kind::Kai.policy_name(),
        _ => "kube-scheduler",
    }))
}

/// The trace without the jobs that fit on no node, and the names of a dump's jobs. Its notes say what was assumed.
pub fn read(
    files: Vec<Opened<'_>>,
    mut request: Request<'_>,
    session: &mut Session,
) -> Result<(PodTrace, Names), Error> {
    let (mut dump, mut work, mut machines) = (Dump::default(), Vec::new(), Vec::new());
    let mut with_queues: Vec<(String, String)> = Vec::new();
    let first = files.first().map(|file| file.name().to_owned());
    for mut file in files {
        let name = file.name().to_owned();
        match file.kind {
            Ok(DUMP) if request.queues.is_some() => {
                with_queues.push((name, session.rest_of(&mut file.source)?));
            }
            Ok(DUMP) => {
                dump.add(&mut file.source)?;
                session.report_invalid_bytes(&file.source);
            }
            Ok(FileKind::Pods) => {
                let pods = load::reported(&name, openb::read_pods(&name, &file.source.whole()?)?, session);
                work.push(Work::Openb(name, pods));
            }
            Ok(FileKind::PodNodes) => {
                let nodes = load::reported(&name, openb::read_nodes(&name, &file.source.whole()?)?, session);
                machines.push(Machines::Nodes(PodTrace::nodes_of_openb(&nodes)));
            }
            Ok(FileKind::FleetYaml) => {
                machines.push(Machines::Fleet(Box::new(read_fleet_yaml(
                    &name,
                    &session.rest_of(&mut file.source)?,
                )?)));
            }
            Ok(FileKind::FleetJson) => {
                machines.push(Machines::Fleet(open::json_in(&name, &session.rest_of(&mut file.source)?)?));
            }
            _ => {
                let (workload, report) = load::read(file, request.format, Keep::Nothing)?;
                load::warn_of_dropped_jobs(&name, &report, session);
                let workload = load::reported(&name, (workload, report), session);
                work.push(Work::Jobs(Box::new(workload)));
            }
        }
    }
    if let Some(queues) = request.queues.take() {
        let texts: Vec<_> = with_queues.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
        (dump, *queues) = Dump::with_queues(&texts)?;
    }
    machines.extend(dump.has_nodes().then(|| Machines::Nodes(dump.nodes())));
    if let Some(recipe) = request.generate {
        work.push(Work::Jobs(Box::new(recipe.generate(None)?)));
    }
    // If another input has the jobs, only the dump's nodes are used.
    let is_only_machines = !dump.has_pods() && (first.is_none() || !machines.is_empty());
    let work = match one(work, "jobs")? {
        Some(work) => work,
        None if is_only_machines => {
            session.say(format!(
                "No file contains pods or jobs, so a generated workload is used: {USUAL_JOBS}."
            ));
            Work::Jobs(Box::new(USUAL_JOBS.generate(None)?))
        }
        None if !dump.has_pods() => {
            let problem =
                "it contains no nodes or pods; use the output of `kubectl get nodes,pods -A -o json`"
                    .to_owned();
            return Err(Error::Invalid { file: first.unwrap_or_default(), problem });
        }
        None => Work::Dump,
    };
    let machines = match request.fleet.take() {
        Some(fleet) => Some(Machines::Fleet(Box::new(fleet))),
        None => one(machines, "nodes")?,
    };
    let names = if matches!(work, Work::Dump) { dump.names() } else { Names::default() };
    if matches!(work, Work::Dump) && dump.skipped_pods() > 0 {
        let message = format!("Pods outside the simulated queues are skipped ({}).", dump.skipped_pods());
        session.warn(WarningKind::DroppedJobs, &message);
    }
    let mut trace = trace(&request, work, machines, dump)?;
    if let Some(days) = request.args.last_days {
        trace.keep_last(SimDuration::from_secs(u64::from(days) * 86_400));
    }
    let known = trace.notes.len();
    trace.leave_out_unschedulable();
    trace.notes[known..].iter().for_each(|note| session.warn(WarningKind::DroppedJobs, note));
    Ok((trace, names))
}

/// A note for a trace whose jobs themselves keep utilization low.
pub fn light_load(trace: &PodTrace) -> Option<String> {
    let end =
        trace.jobs.iter().map(|job| Progress::new(job.job.spec.submit, job.duration).ends_at()).max()?;
    let gpus = |job: &PodJob| job.pods.iter().map(|pod| pod.requests.gpus as f64).sum::<f64>();
    let work: f64 = trace.jobs.iter().map(|job| gpus(job) * job.duration.as_secs_f64()).sum();
    let most = 100.0 * work / (f64::from(trace.fleet.capacity().gpus) * end.as_secs_f64());
    (most < LIGHT_LOAD_PERCENT).then(|| {
        format!("Even with no waiting, utilization would be only {most:.1}%, so utilization, makespan and fragmentation say little about the scheduler. Compare wait times instead, or drop old jobs with --last-days.")
    })
}

fn one<T>(mut all: Vec<T>, what: &str) -> Result<Option<T>, Error> {
    match all.len() {
        0 | 1 => Ok(all.pop()),
        count => refuse!("{count} inputs provide {what}; pass only one"),
    }
}

fn trace(
    request: &Request<'_>,
    work: Work,
    machines: Option<Machines>,
    dump: Dump,
) -> Result<PodTrace, Error> {
    if request.args.demand.is_some() && !matches!(work, Work::Openb(..)) {
        return refuse!("--demand only applies to an openb pod list");
    }
    let nodes = |machines| match machines {
        Some(Machines::Nodes(nodes)) => Ok(nodes),
        Some(Machines::Fleet(fleet)) => Ok(PodTrace::nodes_of(&fleet.build()?)),
        None => Err(Error::Usage(NO_NODES.to_owned())),
    };
    Ok(match (work, machines) {
        (Work::Jobs(workload), Some(Machines::Nodes(nodes))) => {
            PodTrace::of_jobs(&workload, PodTrace::fleet_of(&nodes)?)?
        }
        (Work::Jobs(workload), Some(Machines::Fleet(fleet))) => PodTrace::of_jobs(&workload, fleet.build()?)?,
        (Work::Jobs(workload), None) => {
            let fleet = fleet_for(&workload).build();
            let mut trace = PodTrace::of_jobs(
                &workload,
                fleet.map_err(|source| Error::Derived { workload: workload.name.to_string(), source })?,
            )?;
            let note = "The cluster's size is a guess from the jobs. Use --fleet to give the real one.";
            trace.notes.extend(workload.made_for.is_none().then(|| note.to_owned()));
            trace
        }
        (Work::Dump, machines) => dump.trace(nodes(machines)?)?,
        (Work::Openb(name, mut pods), machines) => {
            let nodes = nodes(machines)?;
            if let Some(demand) = request.args.demand {
                // Kubernetes hands out whole GPUs, so that is what the pods demand.
                pods.iter_mut().filter(|pod| pod.gpus > 0).for_each(|pod| pod.gpu_milli = 1000);
                let capacity = nodes
                    .iter()
                    .fold(0u64, |sum, node| sum.saturating_add(node.allocatable.gpus.saturating_mul(1000)));
                pods = inflate(&shuffled(&pods, request.seed), capacity, demand, request.seed)?;
            }
            PodTrace::of_openb(&name, &pods, nodes, request.args.demand.map(|_| SimDuration::ZERO))?
        }
    })
}
