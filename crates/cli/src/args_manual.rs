//! The command line's part about the command line itself.

use std::path::PathBuf;

use clap_complete::Shell;

/// Prints the script; where it goes depends on the shell, as the examples show.
#[derive(Debug, clap::Args)]
pub(crate) struct CompletionsArgs {
    /// Shell to generate the script for
    #[arg(value_enum)]
    pub(crate) shell: Shell,
}

/// One page for the command and one for each of its subcommands.
#[derive(Debug, clap::Args)]
pub(crate) struct ManArgs {
    /// Output directory, such as ~/.local/share/man/man1
    #[arg(value_name = "DIR")]
    pub(crate) folder: PathBuf,
}
