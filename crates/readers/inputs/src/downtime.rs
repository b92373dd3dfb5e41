//! Finds and reads the output of `sacctmgr show event` and `sacctmgr show reservation`.

use std::path::Path;

use switchyard_traces::downtime::{Downtime, Table};
use switchyard_traces::{FileKind, Opened};

use crate::options::InputArgs;
use crate::{Error, Session, refuse};

/// The files that are read if they are next to the `slurm.conf`.
const BESIDE_CONF: [(Table, &str); 2] =
    [(Table::Events, "events.txt"), (Table::Reservations, "reservations.txt")];

/// Reads the tables that options name, and takes those among the positional `files` out of them.
pub fn named(
    input: &InputArgs,
    files: &mut Vec<Opened<'_>>,
    session: &mut Session,
) -> Result<Vec<Downtime>, Error> {
    let mut tables = Vec::new();
    for file in files.extract_if(.., |file| matches!(file.kind, Ok(FileKind::Downtime(_)))) {
        tables.push(read(file, session)?);
    }
    if let Some(table) = tables.first().filter(|_| files.is_empty()) {
        return refuse!("{} lists {}s, not jobs; add a job trace", table.file, table.table.noun());
    }
    for path in input.events.iter().chain(&input.reservations) {
        tables.push(read(session.open(path)?, session)?);
    }
    Ok(tables)
}

/// Adds the tables next to the `slurm.conf`, unless one of the same kind is named.
pub fn add_beside_conf(
    input: &InputArgs,
    tables: &mut Vec<Downtime>,
    session: &mut Session,
) -> Result<(), Error> {
    let Some(folder) = input.slurm.slurm_conf.as_deref().and_then(Path::parent) else { return Ok(()) };
    for (table, name) in BESIDE_CONF {
        let path = folder.join(name);
        if session.is_file(&path) && tables.iter().all(|named| named.table != table) {
            let file = session.open(&path)?;
            if file.kind == Ok(FileKind::Downtime(table)) {
                tables.push(read(file, session)?);
            }
        }
    }
    Ok(())
}

fn read(mut file: Opened<'_>, session: &Session) -> Result<Downtime, Error> {
    let text = session.rest_of(&mut file.source)?;
    Ok(Downtime::read(file.name(), &text)?)
}
