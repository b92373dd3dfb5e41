//! `switchyard convert`: jobs from one format to another.

use std::path::PathBuf;

use switchyard_inputs::load;
use switchyard_inputs::options::FormatArgs;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::formats::RewriteArgs;
use crate::store;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct ConvertArgs {
    /// Trace in any format that `replay` accepts, or `-` for standard input
    pub(crate) file: PathBuf,

    #[command(flatten)]
    pub(crate) rewrite: RewriteArgs,

    #[command(flatten)]
    pub(crate) format: FormatArgs,
}

pub(crate) fn run(args: &ConvertArgs) -> Result<Exit, Failure> {
    let output = args.rewrite.output.file()?;
    let workload = load::file(&args.file, &args.format, &mut crate::session::new())?;
    store::rewritten(workload, &args.rewrite, output.as_ref())?;
    Ok(Exit::Ok)
}
