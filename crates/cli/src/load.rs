//! Reads files of jobs, and says what of them is not as it stands there.

use std::io::BufRead;
use std::path::Path;

use switchyard_workload::{Report, Workload, read_from};

use crate::failure::Failure;
use crate::options::formats::FormatArgs;
use crate::{open, show};

/// The jobs of a file.
pub(crate) fn file(path: &Path, format: &FormatArgs) -> Result<Workload, Failure> {
    let (workload, report) = read(&open::name_of(path), open::reader_of(path)?, format)?;
    show::say(&format!("{}: {report}", open::name_of(path)));
    Ok(workload)
}

/// The jobs of a file that is open already, and what there is to say about them.
pub(crate) fn read(
    name: &str,
    input: Box<dyn BufRead>,
    format: &FormatArgs,
) -> Result<(Workload, Report), Failure> {
    read_from(name, input, &format.options()).map_err(|source| match source.damaged_line() {
        Some(_) => Failure::Row { source },
        None => source.into(),
    })
}
