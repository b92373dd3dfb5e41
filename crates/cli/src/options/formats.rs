//! Options that say how jobs are changed and written.

use std::path::PathBuf;

use switchyard_inputs::options::SelectionArgs;
use switchyard_traces::WriteFormat;

use crate::failure::{Failure, refuse};
use crate::options::settings::{ForRewrite, SettingArgs};
use crate::output::{Kind, Output};

/// What is changed about jobs before they are written, and where they are written.
#[derive(Debug, clap::Args)]
pub(crate) struct RewriteArgs {
    #[command(flatten)]
    pub(crate) output: OutputArgs,

    #[command(flatten)]
    pub(crate) selection: SelectionArgs,

    #[command(flatten)]
    pub(crate) settings: SettingArgs<ForRewrite>,
}

/// Where jobs are written.
#[derive(Debug, clap::Args)]
pub(crate) struct OutputArgs {
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,

    /// Output format: swf, csv or json
    ///
    /// Defaults to the extension of --output, or else to json, which holds everything about the jobs.
    #[arg(long, value_name = "FORMAT")]
    pub(crate) to: Option<WriteFormat>,
}

impl OutputArgs {
    /// The file to write, or `None` for standard output.
    pub(crate) fn file(&self) -> Result<Option<Output>, Failure> {
        if let (Some(path), Some(implied)) = (&self.output, self.implied_format())
            && self.to.is_some_and(|to| to != implied)
        {
            return refuse!(
                "can't write {}: its extension names a different format than --to",
                path.display()
            );
        }
        Output::or_stdout(self.output.as_deref(), Kind::Jobs)
    }

    /// The requested format, or else the one implied by the file extension.
    pub(crate) fn named_format(&self) -> Option<WriteFormat> {
        self.to.or(self.implied_format())
    }

    fn implied_format(&self) -> Option<WriteFormat> {
        self.output.as_deref()?.extension()?.to_str()?.to_ascii_lowercase().parse().ok()
    }
}
