//! `switchyard man`: generates man pages.

use std::path::PathBuf;

use clap::Command;
use clap_mangen::Man;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::output::{self, Kind, Output};
use crate::{help, show};

/// One page for the command and one for each of its subcommands.
#[derive(Debug, clap::Args)]
pub(crate) struct ManArgs {
    /// Output directory, such as ~/.local/share/man/man1
    #[arg(value_name = "DIR")]
    pub(crate) folder: PathBuf,
}

pub(crate) fn run(args: &ManArgs) -> Result<Exit, Failure> {
    output::create_folder(&args.folder)?;
    let mut command = help::command().disable_help_subcommand(true);
    command.build();
    let mut pages = Vec::new();
    for page in with_subcommands(&command).into_iter().cloned().map(Man::new) {
        pages.push((Output::new("man", &args.folder.join(page.get_filename()), Kind::ManPage)?, page));
    }
    pages.iter().try_for_each(|(file, page)| file.write(|out| page.render(out)))?;
    show::say(&format!(
        "Wrote the man pages to {}. Read them with `man -l switchyard.1`, or add the directory to MANPATH.",
        args.folder.display()
    ));
    Ok(Exit::Ok)
}

fn with_subcommands(command: &Command) -> Vec<&Command> {
    let visible = command.get_subcommands().filter(|command| !command.is_hide_set());
    visible.flat_map(with_subcommands).chain([command]).collect()
}
