//! `switchyard completions`: what makes a shell complete this command.

use crate::args_manual::CompletionsArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::{help, show};

pub(crate) fn run(args: &CompletionsArgs) -> Result<Exit, Failure> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut help::command(), "switchyard", &mut script);
    show::result(String::from_utf8_lossy(&script).trim_end_matches('\n'))?;
    Ok(Exit::Ok)
}
