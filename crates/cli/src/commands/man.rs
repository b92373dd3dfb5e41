//! `switchyard man`: generates man pages.

use std::path::PathBuf;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::{help, show};

/// One page for the command and one for each of its subcommands.
#[derive(Debug, clap::Args)]
pub(crate) struct ManArgs {
    /// Output directory, such as ~/.local/share/man/man1
    #[arg(value_name = "DIR")]
    pub(crate) folder: PathBuf,
}

pub(crate) fn run(args: &ManArgs) -> Result<Exit, Failure> {
    let failed = |source| Failure::Write { path: args.folder.clone(), source };
    std::fs::create_dir_all(&args.folder).map_err(failed)?;
    clap_mangen::generate_to(help::command(), &args.folder).map_err(failed)?;
    show::say(&format!(
        "Wrote the man pages to {}. Read them with `man -l switchyard.1`, or add the directory to MANPATH.",
        args.folder.display()
    ));
    Ok(Exit::Ok)
}
