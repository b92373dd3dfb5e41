//! Why a file is no `slurm.conf`.

use switchyard_model::FleetError;
use thiserror::Error;

use super::Spot;

/// The first thing in a file that can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum SlurmConfError {
    /// Not text.
    #[error("{at}: found a null byte; the file is binary, corrupted or encoded as UTF-16")]
    ZeroByte { at: Spot },
    /// Not pairs.
    #[error("{at}: expected Key=value, found \"{found}\"")]
    NoPair {
        at: Spot,
        /// What stood there.
        found: String,
    },
    /// A value that isn't what it should be.
    #[error("{at}: {key} must be {expected}; found \"{found}\"")]
    Value {
        at: Spot,
        key: String,
        /// What would have been right.
        expected: &'static str,
        /// What stood there.
        found: String,
    },
    /// Nodes that no fleet can have.
    #[error("{at}: {source}")]
    Machines {
        at: Spot,
        /// What is wrong with them.
        source: FleetError,
    },
    /// More hosts than a fleet may have.
    #[error("{at}: \"{found}\" expands to more than {most} nodes")]
    TooManyHosts {
        at: Spot,
        /// What stood there.
        found: String,
        /// How many are read.
        most: usize,
    },
    /// Two machines of one name.
    #[error("{at}: node {node} is already defined; node names must be unique")]
    NodeTwice {
        at: Spot,
        /// Its name.
        node: String,
    },
    /// Two partitions of one name.
    #[error("{at}: partition {partition} is already defined; partition names must be unique")]
    PartitionTwice {
        at: Spot,
        /// Its name.
        partition: String,
    },
    /// A file that can't be opened.
    #[error("{at}: can't include {file}: {problem}")]
    Include {
        at: Spot,
        file: String,
        /// Why not.
        problem: String,
    },
    /// Files that include each other.
    #[error(
        "{at}: includes are nested {depth} levels deep at {file}; check for files that include each other"
    )]
    TooDeep {
        at: Spot,
        file: String,
        /// How deep.
        depth: usize,
    },
    /// A line of a `gres.conf` that names no resource.
    #[error("{at}: expected Name=gpu, as in NodeName=n[1-4] Name=gpu Type=a100 File=/dev/nvidia[0-7]")]
    NoGresName { at: Spot },
    /// Two numbers for the same devices.
    #[error("{at}: Count={count}, but File lists {files} devices; correct or remove Count")]
    GresCount {
        at: Spot,
        count: u32,
        /// The other.
        files: u32,
    },
    /// Two switches of one name.
    #[error("{at}: switch {switch} is already defined ({first}); switch names must be unique")]
    SwitchTwice {
        at: Spot,
        /// Its name.
        switch: String,
        /// Where it stood first.
        first: Spot,
    },
    /// Switches above one that isn't there.
    #[error("{at}: switch {switch} is not defined; add it or correct the name")]
    NoSuchSwitch {
        at: Spot,
        /// The name.
        switch: String,
    },
    /// A switch that is below itself.
    #[error("{at}: {switch} is its own ancestor; switches must form a tree")]
    SwitchCircle {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A leaf that is none.
    #[error("{at}: {switch} has both Nodes and Switches; move the nodes to their own leaf switch")]
    NodesAndSwitches {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A `topology.yaml` that isn't one.
    #[error(
        "{at}, column {column}: {problem}; expected a list of topologies, each with topology, cluster_default and one of tree, block or flat"
    )]
    TopologyYaml {
        at: Spot,
        /// The column, from 1; 0 when it isn't known.
        column: u64,
        /// What is wrong there.
        problem: String,
    },
    /// Lines of two plugins.
    #[error("{at}: blocks and switches are mixed ({first}); a topology must use one or the other")]
    SwitchesAndBlocks {
        at: Spot,
        /// Where the first switch stands.
        first: Spot,
    },
}
