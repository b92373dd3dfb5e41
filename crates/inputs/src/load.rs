//! Reads files of jobs, and says what of them is not as it stands there.

use std::fmt::Display;
use std::io::BufRead;
use std::path::Path;

use switchyard_workload::{Report, Workload, read_from};

use crate::options::FormatArgs;
use crate::{Error, Session, open};

/// The jobs of a file.
pub fn file(path: &Path, format: &FormatArgs, session: &mut Session) -> Result<Workload, Error> {
    let name = open::name_of(path);
    let read = read(&name, session.reader_of(path)?, format)?;
    Ok(reported(&name, read, session))
}

/// Says a reader's report on the file `name`, and returns what it has read.
pub fn reported<T>(name: &str, (read, report): (T, impl Display), session: &mut Session) -> T {
    session.say(format!("{name}: {report}"));
    read
}

/// The jobs of a file that is open already, and what there is to say about them.
pub fn read(name: &str, input: Box<dyn BufRead>, format: &FormatArgs) -> Result<(Workload, Report), Error> {
    read_from(name, input, &format.options()).map_err(|source| match source.damaged_line() {
        Some(_) => Error::Row { source },
        None => source.into(),
    })
}
