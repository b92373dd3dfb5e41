//! `switchyard inspect`: what a file is and what is in it.

mod dump;
mod hardware;

use std::io::{BufRead, Cursor, Read as _};
use std::path::PathBuf;

use switchyard_engine::fleet;
use switchyard_fabric::HardwareError;
use switchyard_inputs::options::{FormatArgs, SlurmArgs};
use switchyard_inputs::{conf, load};
use switchyard_model::{FleetSpec, PodNode, PodRecord};
use switchyard_site::read_fleet_yaml;
use switchyard_site::slurm_conf::{GresConf, SlurmConf, TopologyConf};
use switchyard_workload::downtime::{Downtime, Table};
use switchyard_workload::openb::{self, TableReport};
use switchyard_workload::{FileKind, Profile, Report, Workload, kind_of};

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
    let mut input = open::reader_of(&args.file)?;
    let failed = |source| switchyard_inputs::Error::Open { path: args.file.clone(), source };
    let mut head = Vec::new();
    (&mut input).take(open::HEAD_BYTES).read_to_end(&mut head).map_err(failed)?;
    let page = if args.hardware.is_given() || hardware::looks_like_hardware(&name, &head) {
        let bytes = open::rest_of(&args.file, Cursor::new(head).chain(input))?;
        args.hardware.page(&hardware::read(&name, &bytes)?, args.json)?
    } else if args.format.from.is_none() && switchyard_workload::kubernetes::is_dump(&head) {
        dump::page(&name, Box::new(Cursor::new(head).chain(input)), args.json)?
    } else if args.json {
        inspect_json::page(&name, &find(args, &name, head, input)?)?
    } else {
        inspect_page::page(&name, &find(args, &name, head, input)?)?
    };
    show::result(&page)?;
    Ok(Exit::Ok)
}

/// Reads a file whose `head` has been taken from `input` already.
fn find(args: &InspectArgs, name: &str, head: Vec<u8>, input: Box<dyn BufRead>) -> Result<Found, Failure> {
    let told = args.format.from.is_some() || args.format.columns.is_some() || args.format.delimiter.is_some();
    if !told && Table::of(&head).is_some() {
        let bytes = open::rest_of(&args.file, Cursor::new(head).chain(input))?;
        return Ok(Found::Downtime(Downtime::read(name, &bytes)?));
    }
    let kind = if told { None } else { Some(kind_of(name, &head)?) };
    let mut input = Cursor::new(head).chain(input);
    let mut all = || open::rest_of(&args.file, &mut input);
    let text = |bytes: Vec<u8>| switchyard_text::text_of(name, &bytes);
    Ok(match kind {
        None | Some(FileKind::Jobs(_)) => jobs(args, name, Box::new(input))?,
        Some(FileKind::Pods) => {
            let (pods, report) = openb::read_pods(name, &all()?)?;
            Found::Pods(pods, report)
        }
        Some(FileKind::PodNodes) => {
            let (nodes, report) = openb::read_nodes(name, &all()?)?;
            Found::PodNodes(nodes, report)
        }
        Some(FileKind::FleetYaml) => Found::Fleet {
            spec: read_fleet_yaml(name, &text(all()?)?)?,
            format: "cluster description (YAML)",
        },
        Some(FileKind::FleetJson) => {
            Found::Fleet { spec: open::json_in(name, &all()?)?, format: "cluster description (JSON)" }
        }
        Some(FileKind::SlurmConf) => {
            let beside = SlurmArgs::default();
            Found::SlurmConf(Box::new(conf::of_text(
                &args.file,
                &text(all()?)?,
                &beside,
                &crate::session::new(),
            )?))
        }
        Some(FileKind::TopologyConf) => {
            Found::TopologyConf(conf::topology_of_text(&args.file, &text(all()?)?, &crate::session::new())?)
        }
        Some(FileKind::GresConf) => {
            Found::GresConf(conf::gres_of_text(&args.file, &text(all()?)?, &crate::session::new())?)
        }
    })
}

fn jobs(args: &InspectArgs, name: &str, input: Box<dyn BufRead>) -> Result<Found, Failure> {
    let (workload, report) = load::read(name, input, &args.format)?;
    let profile = Profile::of(&workload, fleet::procs_of(&workload));
    Ok(Found::Jobs { workload: Box::new(workload), report: Box::new(report), profile: Box::new(profile) })
}
