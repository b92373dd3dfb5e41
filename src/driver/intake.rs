//! Files that the visitor drops or picks: bytes come in from the page between two frames, and are read in the next.

use std::cell::RefCell;
use std::sync::Arc;

use bevy::prelude::*;
use switchyard_sim::Scenario;
use switchyard_view::import::Import;
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::lab::Lab;
use switchyard_view::link::{Base, Files, checksum};
use switchyard_view::run_source::TraceFile;
use switchyard_view::scenario_file;
use switchyard_view::slurm_conf::SlurmConfImport;
use switchyard_workload::read;

use super::{IntentMessage, Notice, Simulation, new_run};
use crate::labs;
use crate::scene::Selected;

thread_local! {
    static OFFERED: RefCell<Vec<(String, Vec<u8>)>> = const { RefCell::new(Vec::new()) };
}

/// What links need to know of the files that were dropped.
#[derive(Default)]
pub(crate) struct Dropped {
    pub(crate) count: u32,
    /// The checksum of the last `slurm.conf`.
    slurm_conf: u32,
    /// The last scenario, with its checksum.
    scenario: Option<(u32, Scenario)>,
}

impl Simulation {
    pub(crate) fn files<'a>(&'a self, lab: Option<&'a (Base, Arc<Lab>)>) -> Files<'a> {
        Files {
            trace: self.trace.as_ref(),
            slurm_conf: self.slurm_conf.as_ref().map(|conf| (self.dropped.slurm_conf, conf)),
            scenario: self.dropped.scenario.as_ref(),
            lab,
        }
    }
}

/// Takes a file from the page.
pub(crate) fn offer_file(name: String, bytes: Vec<u8>) {
    OFFERED.with_borrow_mut(|offered| offered.push((name, bytes)));
}

/// `scenario` is one that was dropped before the trace that it names.
pub(super) fn take_files(
    mut simulation: ResMut<Simulation>,
    mut selected: ResMut<Selected>,
    mut scenario: Local<Option<Scenario>>,
    mut notices: MessageWriter<Notice>,
    mut intents: MessageWriter<IntentMessage>,
) {
    for (file, bytes) in OFFERED.take() {
        if labs::offer(&file, &bytes) {
            continue;
        }
        let read = scenario_file::read(&file, &bytes);
        let is_scenario = read.is_some();
        simulation.dropped.count += 1;
        if let Some(Ok(read)) = &read {
            simulation.dropped.scenario = Some((checksum(&bytes), read.clone()));
        }
        match read {
            Some(read) => *scenario = read.map_err(|why| notices.write(Notice(why))).ok(),
            None => take_file(file, &bytes, &mut simulation, &mut notices),
        }
        match scenario.as_ref().map(|scenario| scenario_file::source(scenario, simulation.trace.as_ref())) {
            Some(Ok(source)) => {
                *scenario = None;
                let (speed, name) = (scenario_file::speed(&source.scenario), source.scenario.name.clone());
                match new_run::scenario_file(source) {
                    Ok(next) => {
                        new_run::replace(&mut simulation, next, &mut selected);
                        let setup =
                            speed.map(Intent::SetSpeed).into_iter().chain([Intent::OpenTab(Tab::Events)]);
                        intents.write_batch(setup.map(IntentMessage));
                        notices.write(Notice(format!("Playing the scenario \"{name}\".")));
                    }
                    Err(error) => drop(notices.write(Notice(error.to_string()))),
                }
            }
            Some(Err(missing)) if is_scenario => drop(notices.write(Notice(missing))),
            Some(Err(_)) | None => {}
        }
    }
}

/// A `slurm.conf` counts for the traces beside it, whichever comes first; of several traces the last one counts.
fn take_file(file: String, bytes: &[u8], simulation: &mut Simulation, notices: &mut MessageWriter<Notice>) {
    if let Some(slurm_conf) = SlurmConfImport::read(&file, bytes) {
        match slurm_conf {
            Ok(slurm_conf) => {
                notices.write(Notice(slurm_conf.news()));
                simulation.import = simulation.import.take().map(|import| import.beside(&slurm_conf));
                simulation.slurm_conf = Some(slurm_conf);
                simulation.dropped.slurm_conf = checksum(bytes);
            }
            Err(why) => drop(notices.write(Notice(why))),
        }
        return;
    }
    let outcome = read(&file, bytes, &TraceFile::options());
    if outcome.is_ok() {
        simulation.trace = Some(TraceFile { name: file.as_str().into(), bytes: bytes.into() });
    }
    let import = Import::new(file, outcome, simulation.slurm_conf.as_ref());
    notices.write(Notice(import.news()));
    simulation.import = Some(import);
}
