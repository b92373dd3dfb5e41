//! What `switchyard check` is told.

use std::path::PathBuf;
use std::str::FromStr as _;

use clap::value_parser;
use switchyard_sim::Sabotage;

/// More fit in several searches: `--from` goes on where one ended.
const SEEDS_MAX: u64 = 100_000_000;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct CheckArgs {
    /// Number of seeds to try [default: 1000]
    ///
    /// With --sabotage, the default is up to 10000 seeds per rule.
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..=SEEDS_MAX))]
    seeds: Option<u64>,

    /// First seed to try
    #[arg(long, value_name = "SEED", default_value_t = 0, value_parser = value_parser!(u64).range(..=u64::MAX - SEEDS_MAX))]
    pub(crate) from: u64,

    /// Maximum number of events per run
    #[arg(long, value_name = "N", default_value_t = 1_000_000, value_parser = value_parser!(u64).range(1..))]
    pub(crate) steps: u64,

    /// Disable a safety rule and check that an invariant catches it
    ///
    /// Use `all` to test every rule in turn.
    #[arg(long, value_name = "RULE", value_parser = rules)]
    pub(crate) sabotage: Option<Rules>,

    /// Directory for the scenario files of failing seeds
    ///
    /// Defaults to the current directory. With --sabotage, files are written only if this option is given.
    #[arg(long, value_name = "DIR")]
    pub(crate) scenarios: Option<PathBuf>,

    /// Number of threads [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = value_parser!(u16).range(1..))]
    pub(crate) threads: Option<u16>,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,
}

impl CheckArgs {
    /// A search for a broken rule ends with the first seed that notices, so it may look further.
    pub(crate) fn seeds(&self) -> u64 {
        self.seeds.unwrap_or(if self.sabotage.is_some() { 10_000 } else { 1_000 })
    }
}

/// Rules to break, one at a time.
#[derive(Clone, Debug)]
pub(crate) struct Rules(pub(crate) Vec<Sabotage>);

fn rules(word: &str) -> Result<Rules, String> {
    if word == "all" {
        return Ok(Rules(Sabotage::ALL.to_vec()));
    }
    Sabotage::from_str(word).map(|rule| Rules(vec![rule])).map_err(|error| format!("{error}, or all"))
}
