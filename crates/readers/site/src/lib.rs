//! Reads what a cluster says about itself: its configuration, and snapshots of its state. Parses text and opens no files.

mod fleet_yaml;
pub mod kubernetes;
pub mod parse;
pub mod slurm_conf;
pub mod snapshot;

pub use fleet_yaml::{FleetYamlError, read_fleet_yaml};
pub use slurm_conf::read::is_slurm_conf;
pub use slurm_conf::topology_yaml::is_topology_yaml;
pub use snapshot::listing::{ListedJob, Listing, QueueListing, Skipped};
