//! Errors from reading `slurm.conf` and its related files.

use switchyard_model::FleetError;
use thiserror::Error;

use super::Spot;

/// The first error in a configuration file.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum SlurmConfError {
    /// The file contains a null byte, so it isn't text.
    #[error("{at}: found a null byte; the file is binary, corrupted or encoded as UTF-16")]
    ZeroByte { at: Spot },
    /// A line isn't made of `Key=value` pairs.
    #[error("{at}: expected Key=value, found \"{found}\"")]
    NoPair {
        at: Spot,
        /// The text that was found.
        found: String,
    },
    /// A value is invalid.
    #[error("{at}: {key} must be {expected}; found \"{found}\"")]
    Value {
        at: Spot,
        key: String,
        /// A description of the valid values.
        expected: &'static str,
        /// The text that was found.
        found: String,
    },
    /// The nodes don't form a valid cluster.
    #[error("{at}: {source}")]
    Machines {
        at: Spot,
        /// What is wrong with the nodes.
        source: FleetError,
    },
    /// A host list has more hosts than a cluster may have.
    #[error("{at}: \"{found}\" expands to more than {most} nodes")]
    TooManyHosts {
        at: Spot,
        /// The text that was found.
        found: String,
        /// The maximum number of hosts.
        most: usize,
    },
    /// Two nodes have the same name.
    #[error("{at}: node {node} is already defined; node names must be unique")]
    NodeTwice {
        at: Spot,
        /// Its name.
        node: String,
    },
    /// Two partitions have the same name.
    #[error("{at}: partition {partition} is already defined; partition names must be unique")]
    PartitionTwice {
        at: Spot,
        /// Its name.
        partition: String,
    },
    /// An included file can't be opened.
    #[error("{at}: can't include {file}: {problem}")]
    Include {
        at: Spot,
        file: String,
        /// The reason that it can't be opened.
        problem: String,
    },
    /// Includes are nested too deeply, probably because files include each other.
    #[error(
        "{at}: includes are nested {depth} levels deep at {file}; check for files that include each other"
    )]
    TooDeep {
        at: Spot,
        file: String,
        /// The nesting depth.
        depth: usize,
    },
    /// A line of a `gres.conf` that names no resource.
    #[error("{at}: expected Name=gpu, as in NodeName=n[1-4] Name=gpu Type=a100 File=/dev/nvidia[0-7]")]
    NoGresName { at: Spot },
    /// `Count` disagrees with the number of device files.
    #[error("{at}: Count={count}, but File lists {files} devices; correct or remove Count")]
    GresCount {
        at: Spot,
        count: u32,
        /// The number of device files.
        files: u32,
    },
    /// Two switches have the same name.
    #[error("{at}: switch {switch} is already defined ({first}); switch names must be unique")]
    SwitchTwice {
        at: Spot,
        /// Its name.
        switch: String,
        /// The location of the first definition.
        first: Spot,
    },
    /// A switch lists a child switch that isn't defined.
    #[error("{at}: switch {switch} is not defined; add it or correct the name")]
    NoSuchSwitch {
        at: Spot,
        /// The name.
        switch: String,
    },
    /// A switch is its own descendant.
    #[error("{at}: {switch} is its own ancestor; switches must form a tree")]
    SwitchCircle {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A switch lists both nodes and switches.
    #[error("{at}: {switch} has both Nodes and Switches; move the nodes to their own leaf switch")]
    NodesAndSwitches {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A `topology.yaml` is malformed.
    #[error(
        "{at}, column {column}: {problem}; expected a list of topologies, each with topology, cluster_default and one of tree, block or flat"
    )]
    TopologyYaml {
        at: Spot,
        /// The column, starting at 1; 0 when it isn't known.
        column: u64,
        /// What is wrong there.
        problem: String,
    },
    /// The file defines both switches and blocks, which belong to different plugins.
    #[error("{at}: blocks and switches are mixed ({first}); a topology must use one or the other")]
    SwitchesAndBlocks {
        at: Spot,
        /// The location of the first switch.
        first: Spot,
    },
}
