//! The page's wording of the read errors whose usual remedy is a command-line flag.

use switchyard_inputs::Error;
use switchyard_workload::ReadError;

/// Why a file was refused, and what a visitor can do about it.
pub(super) fn message(error: &Error) -> String {
    let Error::Trace(error) = error else { return error.to_string() };
    match error {
        ReadError::UnknownTable { file, line, found } => format!(
            "{file}, line {line}: the columns of this table are not recognized; rename the columns in the file's header \
             to submit, runtime, and procs or gpus; found \"{found}\""
        ),
        ReadError::NoMeaning { file, line, meaning, found } => format!(
            "{file}, line {line}: no column was recognized as {meaning}; rename the matching column in the file's \
             header, or add such a column; found \"{found}\""
        ),
        ReadError::NoHeader { file, found } => format!(
            "{file}, line 1: there is no header, and the order of the {found} columns is unknown; add a header line \
             (JobID|Submit|...), or export the file without --noheader"
        ),
        ReadError::OtherSeparator { file, separator } => format!(
            "{file}, line 1: these sacct columns are separated by \"{separator}\" instead of \"|\"; export the file \
             with sacct --parsable2"
        ),
        // The page recognizes the other files that describe a cluster before it tries to read jobs from them.
        ReadError::OtherKind { file, kind: kind @ ReadError::SITE_FILE, .. } => format!(
            "{file} is {kind}; to use it here, make sure its first key is \"partitions\", \"qos\", \"associations\", \
             \"licenses\" or \"reservations\""
        ),
        _ => error.to_string(),
    }
}
