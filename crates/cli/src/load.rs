//! Reads files of jobs, and says what of them is not as it stands there.

use std::fmt::Display;
use std::io::BufRead;
use std::path::Path;

use switchyard_workload::{Report, Workload, read_from};

use crate::failure::Failure;
use crate::options::formats::FormatArgs;
use crate::{open, show};

/// The jobs of a file.
pub(crate) fn file(path: &Path, format: &FormatArgs) -> Result<Workload, Failure> {
    let name = open::name_of(path);
    Ok(reported(&name, read(&name, open::reader_of(path)?, format)?))
}

/// Says a reader's report on the file `name`, and returns what it has read.
pub(crate) fn reported<T>(name: &str, (read, report): (T, impl Display)) -> T {
    show::say(&format!("{name}: {report}"));
    read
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
