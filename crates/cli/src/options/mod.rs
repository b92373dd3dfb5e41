//! Groups of options that several subcommands share. A subcommand's own arguments are in its file under `commands/`.

pub(crate) mod formats;
pub(crate) mod metrics;
pub(crate) mod policy;
pub(crate) mod settings;
