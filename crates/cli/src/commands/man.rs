//! `switchyard man`: the manual's pages.

use crate::args_manual::ManArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::{help, show};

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
