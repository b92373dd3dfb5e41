//! Finds out what the files of `switchyard lab` are, and makes one trace of them.

use std::io::{Cursor, Read};
use std::path::Path;

use switchyard_kube::Node;
use switchyard_model::{FleetSpec, PodSpec, SimDuration};
use switchyard_workload::generate::Generator;
use switchyard_workload::kubernetes::{Dump, PodTrace, is_dump};
use switchyard_workload::{
    FileKind, Recipe, Workload, fleet_for, inflate, kind_of, openb, read_fleet_yaml, shuffled, text_of,
};

use super::{lesson, rows};
use crate::commands::lab::LabArgs;
use crate::failure::Failure;
use crate::{fleet, load, open, show};

const USUAL_JOBS: Recipe = Recipe::new(Generator::K8sLab, 800, 0);

/// What the files are for.
pub(crate) enum Input {
    /// A lab file of the page, with its name.
    Lesson(String, Vec<u8>),
    /// The table of a comparison that has run, with its name.
    Table(String, String),
    Trace(Box<PodTrace>),
}

enum Work {
    Jobs(Box<Workload>),
    Openb(String, Vec<PodSpec>),
    Dump,
}

enum Machines {
    Fleet(Box<FleetSpec>),
    Nodes(Vec<Node>),
}

pub(crate) fn read(args: &LabArgs) -> Result<Input, Failure> {
    let (mut dump, mut work, mut machines) = (Dump::default(), Vec::new(), Vec::new());
    for path in &args.files {
        let (name, mut reader, mut head) = (open::name_of(path), open::reader_of(path)?, Vec::new());
        let read = (&mut reader).take(open::HEAD_BYTES).read_to_end(&mut head);
        read.map_err(|source| Failure::Open { path: path.clone(), source })?;
        let reader = Cursor::new(head.clone()).chain(reader);
        if args.lesson.is_asked_for() || lesson::is_one(&head) {
            alone(args, path, "a lab file")?;
            return Ok(Input::Lesson(name, open::rest_of(path, reader)?));
        } else if rows::is_table(&head) {
            alone(args, path, "a table of results")?;
            let text = text_of(&name, &open::rest_of(path, reader)?)?;
            return Ok(Input::Table(name, text));
        } else if is_dump(&head) {
            dump.add(&name, Box::new(reader))?;
            continue;
        }
        match kind_of(&name, &head) {
            Ok(FileKind::Pods) => {
                let (pods, report) = openb::read_pods(&name, &open::rest_of(path, reader)?)?;
                show::say(&format!("{name}: {report}"));
                work.push(Work::Openb(name, pods));
            }
            Ok(FileKind::PodNodes) => {
                let (nodes, report) = openb::read_nodes(&name, &open::rest_of(path, reader)?)?;
                show::say(&format!("{name}: {report}"));
                machines.push(Machines::Nodes(PodTrace::nodes_of_openb(&nodes)));
            }
            Ok(FileKind::FleetYaml) => {
                let fleet = read_fleet_yaml(&name, &text_of(&name, &open::rest_of(path, reader)?)?)?;
                machines.push(Machines::Fleet(Box::new(fleet)));
            }
            Ok(FileKind::FleetJson) => {
                machines.push(Machines::Fleet(open::json_in(&name, &open::rest_of(path, reader)?)?));
            }
            _ if String::from_utf8_lossy(&head).contains("KubeSchedulerConfiguration") => {
                return Err(Failure::Question(format!(
                    "{name} is a kube-scheduler configuration; pass it with --scheduler-config"
                )));
            }
            _ if head.starts_with(b"apiVersion:") => {
                return Err(Failure::Lab {
                    file: name,
                    problem: "YAML output from kubectl is not supported; use kubectl with -o json".to_owned(),
                });
            }
            _ => {
                let (workload, report) = load::read(&name, Box::new(reader), &args.format)?;
                show::say(&format!("{name}: {report}"));
                work.push(Work::Jobs(Box::new(workload)));
            }
        }
    }
    machines.extend(dump.has_nodes().then(|| Machines::Nodes(dump.nodes())));
    if let Some(recipe) = args.generate {
        work.push(Work::Jobs(Box::new(recipe.generate(None)?)));
    }
    // Beside other jobs a dump gives only its nodes.
    let is_only_machines = !dump.has_pods() && (args.files.is_empty() || !machines.is_empty());
    let work = match one(work, "jobs")? {
        Some(work) => work,
        None if is_only_machines => {
            show::say(&format!(
                "No file contains pods or jobs, so a generated workload is used: {USUAL_JOBS}."
            ));
            Work::Jobs(Box::new(USUAL_JOBS.generate(None)?))
        }
        None if !dump.has_pods() => {
            let problem =
                "it contains no nodes or pods; use the output of `kubectl get nodes,pods -A -o json`"
                    .to_owned();
            return Err(Failure::Lab {
                file: args.files.first().map(|path| open::name_of(path)).unwrap_or_default(),
                problem,
            });
        }
        None => Work::Dump,
    };
    let machines = match &args.fleet {
        Some(name) => Some(Machines::Fleet(Box::new(fleet::named(name)?))),
        None => one(machines, "nodes")?,
    };
    Ok(Input::Trace(Box::new(trace(args, work, machines, dump)?)))
}

/// Refuses what has no effect beside this file.
fn alone(args: &LabArgs, path: &Path, what: &str) -> Result<(), Failure> {
    let other = args.option_of_a_run().or((args.files.len() > 1).then_some("other files"));
    other.map_or(Ok(()), |other| {
        Err(Failure::Question(format!("{} is {what}, which can't be used with {other}", path.display())))
    })
}

fn one<T>(mut all: Vec<T>, what: &str) -> Result<Option<T>, Failure> {
    match all.len() {
        0 | 1 => Ok(all.pop()),
        count => Err(Failure::Question(format!("{count} inputs provide {what}; pass only one"))),
    }
}

fn trace(args: &LabArgs, work: Work, machines: Option<Machines>, dump: Dump) -> Result<PodTrace, Failure> {
    if args.demand.is_some() && !matches!(work, Work::Openb(..)) {
        return Err(Failure::Question("--demand only applies to an openb pod list".to_owned()));
    }
    let nodes = |machines| {
        match machines {
        Some(Machines::Nodes(nodes)) => Ok(nodes),
        Some(Machines::Fleet(fleet)) => Ok(PodTrace::nodes_of(&fleet.build()?)),
        None => Err(Failure::Question(
            "the files contain no nodes; add a node list (`kubectl get nodes -o json`, or the one from openb), or use --fleet".to_owned(),
        )),
    }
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
                fleet.map_err(|source| Failure::Derived { workload: workload.name.to_string(), source })?,
            )?;
            let note = "The cluster was sized to fit the jobs. Use --fleet to specify your own.";
            trace.notes.extend(workload.made_for.is_none().then(|| note.to_owned()));
            trace
        }
        (Work::Dump, machines) => dump.trace(nodes(machines)?)?,
        (Work::Openb(name, mut pods), machines) => {
            let nodes = nodes(machines)?;
            if let Some(demand) = args.demand {
                // Kubernetes hands out whole GPUs, so that is what the pods demand.
                pods.iter_mut().filter(|pod| pod.gpus > 0).for_each(|pod| pod.gpu_milli = 1000);
                let capacity = nodes
                    .iter()
                    .fold(0u64, |sum, node| sum.saturating_add(node.allocatable.gpus.saturating_mul(1000)));
                pods = inflate(&shuffled(&pods, args.seed), capacity, demand, args.seed)?;
            }
            PodTrace::of_openb(&name, &pods, nodes, args.demand.map(|_| SimDuration::ZERO))?
        }
    })
}
