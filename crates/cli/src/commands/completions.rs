//! `switchyard completions`: generates shell completion scripts.

use clap_complete::Shell;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::{help, show};

/// Prints the script; where it goes depends on the shell, as the examples show.
#[derive(Debug, clap::Args)]
pub(crate) struct CompletionsArgs {
    /// Shell to generate the script for
    #[arg(value_enum)]
    pub(crate) shell: Shell,
}

pub(crate) fn run(args: &CompletionsArgs) -> Result<Exit, Failure> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut help::command(), "switchyard", &mut script);
    show::result(String::from_utf8_lossy(&script).trim_end_matches('\n'))?;
    Ok(Exit::Ok)
}
