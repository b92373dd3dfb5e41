//! Chooses between the one-screen summary and the full tables.

use std::io::{self, IsTerminal};

use switchyard_report::brief::Brief;

/// The options that choose between the summary and the full tables.
#[derive(Debug, clap::Args)]
pub(crate) struct LengthArgs {
    /// Print all results (the default when the output is redirected)
    #[arg(long, help_heading = crate::help::OUTPUT)]
    full: bool,

    /// Print a one-screen summary (the default on a terminal)
    #[arg(long, conflicts_with_all = ["full", "json", "metrics"], help_heading = crate::help::OUTPUT)]
    brief: bool,
}

impl LengthArgs {
    pub(crate) fn is_brief(&self) -> bool {
        self.brief || !self.full && io::stdout().is_terminal()
    }
}

/// The summary, with a pointer to the rest.
pub(crate) fn summary(mut brief: Brief) -> String {
    brief.cautions.push("Use --full for all results.".to_owned());
    brief.text()
}
