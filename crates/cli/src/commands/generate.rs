//! `switchyard generate`: writes a synthetic workload.

use switchyard_workload::Recipe;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::formats::RewriteArgs;
use crate::store;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct GenerateArgs {
    /// Workload to generate, as NAME:JOBS:SEED[:GAP], such as yard:500:1
    ///
    /// See --generate in `switchyard replay --help` for the available generators.
    #[arg(value_name = "SPEC")]
    pub(crate) recipe: Recipe,

    /// Number of CPUs to size the workload for
    ///
    /// Only the poisson generator (default: 4096) and the lublin generators (default: 128) use this.
    #[arg(long, value_name = "P", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) procs: Option<u32>,

    #[command(flatten)]
    pub(crate) rewrite: RewriteArgs,
}

pub(crate) fn run(args: &GenerateArgs) -> Result<Exit, Failure> {
    let output = args.rewrite.output.file()?;
    store::rewritten(args.recipe.generate(args.procs)?, &args.rewrite, output.as_ref())?;
    Ok(Exit::Ok)
}
