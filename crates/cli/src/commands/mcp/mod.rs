//! `switchyard mcp`. A build without the server still accepts the command, so that it can say what is missing.

#[cfg(feature = "mcp")]
mod server;

use crate::commands::incident::FolderArgs;
#[cfg(not(feature = "mcp"))]
use crate::{exit::Exit, failure::Failure};

#[cfg(feature = "mcp")]
pub(crate) use server::run;

/// It speaks on standard input and output.
#[derive(Debug, clap::Args)]
pub(crate) struct McpArgs {
    /// Incident number or ID, as in `incident show` [default: a healthy cluster]
    pub(crate) incident: Option<String>,

    /// Seed for an incident given by ID, or for the healthy cluster [default: 0]
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    #[command(flatten)]
    pub(crate) folder: FolderArgs,
}

#[cfg(not(feature = "mcp"))]
pub(crate) fn run(_: &McpArgs) -> Result<Exit, Failure> {
    Err(Failure::MissingFeature { task: "the MCP server", feature: "mcp" })
}
