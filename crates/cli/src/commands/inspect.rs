//! `switchyard inspect`: what a file is and what is in it.

mod dump;
mod hardware;

use std::path::PathBuf;

use switchyard_fabric::HardwareError;
use switchyard_inputs::options::{FormatArgs, SlurmArgs};
use switchyard_inputs::{Session, conf, load};
use switchyard_model::{FleetSpec, PodNode, PodRecord};
use switchyard_runs::fleet;
use switchyard_site::read_fleet_yaml;
use switchyard_site::slurm_conf::{GresConf, SlurmConf, TopologyConf};
use switchyard_site::snapshot::Part;
use switchyard_traces::downtime::Downtime;
use switchyard_traces::openb::{self, TableReport};
use switchyard_traces::{FileKind, Keep, Opened};
use switchyard_workload::{Profile, Report, Workload};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::open;
use crate::show::{self, inspect_json, inspect_page};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct InspectArgs {
    /// File or hardware preset to inspect, or `-` for standard input
    ///
    /// Accepts a job trace, a list of pods or GPU nodes, a cluster description (YAML or JSON), a slurm.conf,
    /// sacctmgr's events or reservations, a kubectl dump, or a hardware file. The presets are dgx-a100, dgx-h100, dgx-b200, gb200-nvl72, and pcie.
    pub(crate) file: PathBuf,

    /// Print the results as JSON
    ///
    /// Times are in seconds, and shares are fractions from 0 to 1.
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) format: FormatArgs,

    #[command(flatten)]
    hardware: hardware::HardwareArgs,
}

/// What is in the file.
pub(crate) enum Found {
    Jobs { workload: Box<Workload>, report: Box<Report>, profile: Box<Profile> },
    Pods(Vec<PodRecord>, TableReport),
    PodNodes(Vec<PodNode>, TableReport),
    Fleet { spec: FleetSpec, format: &'static str },
    SlurmConf(Box<SlurmConf>),
    TopologyConf(TopologyConf),
    GresConf(GresConf),
    Downtime(Downtime),
}

pub(crate) fn run(args: &InspectArgs) -> Result<Exit, Failure> {
    let name = open::name_of(&args.file);
    if let Some(preset) = hardware::preset(&args.file) {
        show::result(&args.hardware.page(&preset, args.json)?)?;
        return Ok(Exit::Ok);
    }
    let is_bare_word = args.file.as_os_str() != "-" && args.file.extension().is_none() && !args.file.exists();
    if is_bare_word && (args.hardware.is_given() || hardware::resembles_preset(&name)) {
        return Err(Failure::Question(HardwareError::UnknownPreset(name).to_string()));
    }
    let session = crate::session::new();
    let mut file = session.open(&args.file)?;
    let page = match file.kind {
        _ if args.hardware.is_given() || file.kind == Ok(FileKind::Hardware) => args.hardware.page(
            &switchyard_inputs::open::hardware_in(&name, &session.rest_of(&mut file.source)?)?,
            args.json,
        )?,
        Ok(FileKind::Snapshot(Part::Kubernetes)) if args.format.from.is_none() => {
            let page = dump::page(&mut file.source, args.json)?;
            session.report_invalid_bytes(&file.source);
            page
        }
        _ if args.json => inspect_json::page(&name, &find(args, file, &session)?)?,
        _ => inspect_page::page(&name, &find(args, file, &session)?)?,
    };
    show::result(&page)?;
    Ok(Exit::Ok)
}

fn find(args: &InspectArgs, mut file: Opened<'_>, session: &Session) -> Result<Found, Failure> {
    let is_told =
        args.format.from.is_some() || args.format.columns.is_some() || args.format.delimiter.is_some();
    let (path, name) = (&args.file, &file.name().to_owned());
    let source = &mut file.source;
    Ok(match file.kind.as_ref().ok().filter(|_| !is_told) {
        Some(FileKind::Downtime(_)) => Found::Downtime(Downtime::read(name, &session.rest_of(source)?)?),
        Some(FileKind::Pods) => {
            let (pods, report) = openb::read_pods(name, &source.whole()?)?;
            Found::Pods(pods, report)
        }
        Some(FileKind::PodNodes) => {
            let (nodes, report) = openb::read_nodes(name, &source.whole()?)?;
            Found::PodNodes(nodes, report)
        }
        Some(FileKind::FleetYaml) => Found::Fleet {
            spec: read_fleet_yaml(name, &session.rest_of(source)?)?,
            format: "cluster description (YAML)",
        },
        Some(FileKind::FleetJson) => Found::Fleet {
            spec: open::json_in(name, &session.rest_of(source)?)?,
            format: "cluster description (JSON)",
        },
        Some(FileKind::SlurmConf | FileKind::PrintedConf(_)) => {
            let text = session.rest_of(source)?;
            Found::SlurmConf(Box::new(conf::of_text(path, &text, &SlurmArgs::default(), session)?))
        }
        Some(FileKind::TopologyConf | FileKind::PrintedTopology) => {
            Found::TopologyConf(conf::topology_of_text(path, &session.rest_of(source)?, session)?)
        }
        Some(FileKind::GresConf) => {
            Found::GresConf(conf::gres_of_text(path, &session.rest_of(source)?, session)?)
        }
        _ => {
            let (workload, report) = load::read(file, &args.format, Keep::Nothing)?;
            let profile = Profile::of(&workload, fleet::procs_of(&workload));
            Found::Jobs { workload: Box::new(workload), report: Box::new(report), profile: Box::new(profile) }
        }
    })
}
