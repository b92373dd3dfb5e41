//! Files that the visitor drops or picks: bytes come in from the page between two frames, and are read in the next.

use std::cell::RefCell;

use bevy::prelude::*;
use switchyard_view::import::Import;
use switchyard_view::slurm_conf::SlurmConfImport;
use switchyard_workload::{ReadOptions, read};

use super::{Notice, Simulation};

thread_local! {
    static OFFERED: RefCell<Vec<(String, Vec<u8>)>> = const { RefCell::new(Vec::new()) };
}

/// Takes a file from the page.
pub(crate) fn offer_file(name: String, bytes: Vec<u8>) {
    OFFERED.with_borrow_mut(|offered| offered.push((name, bytes)));
}

pub(super) fn take_files(mut simulation: ResMut<Simulation>, mut notices: MessageWriter<Notice>) {
    for (file, bytes) in OFFERED.take() {
        take_file(file, &bytes, &mut simulation, &mut notices);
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
            }
            Err(why) => drop(notices.write(Notice(why))),
        }
        return;
    }
    // A damaged row is no reason to refuse the others; the report counts them and shows the first.
    let outcome = read(&file, bytes, &ReadOptions { skip_damaged: true, ..ReadOptions::default() });
    let import = Import::new(file, outcome, simulation.slurm_conf.as_ref());
    notices.write(Notice(import.news()));
    simulation.import = Some(import);
}
