//! Why a file is no `slurm.conf`.

use switchyard_model::FleetError;
use thiserror::Error;

use super::Spot;

/// The first thing in a file that can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum SlurmConfError {
    /// Not text.
    #[error("{at}: a zero byte; this is no text, or it is damaged or written as UTF-16")]
    ZeroByte { at: Spot },
    /// Not pairs.
    #[error("{at}: expected Key=value, found \"{found}\"")]
    NoPair {
        at: Spot,
        /// What stood there.
        found: String,
    },
    /// A value that isn't what it should be.
    #[error("{at}: {key} is {expected}; found \"{found}\"")]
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
    #[error("{at}: \"{found}\" stands for more than {most} nodes")]
    TooManyHosts {
        at: Spot,
        /// What stood there.
        found: String,
        /// How many are read.
        most: usize,
    },
    /// Two machines of one name.
    #[error("{at}: there is a node {node} already; give each node its own name")]
    NodeTwice {
        at: Spot,
        /// Its name.
        node: String,
    },
    /// Two partitions of one name.
    #[error("{at}: there is a partition {partition} already; give each partition its own name")]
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
        "{at}: {file} is included from a file that is included from a file, and so on {depth} times; files may not include each other"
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
    #[error("{at}: Count={count}, but File names {files} devices; leave Count out, or correct it")]
    GresCount {
        at: Spot,
        count: u32,
        /// The other.
        files: u32,
    },
    /// Two switches of one name.
    #[error("{at}: there is a switch {switch} already ({first}); give each switch its own name")]
    SwitchTwice {
        at: Spot,
        /// Its name.
        switch: String,
        /// Where it stood first.
        first: Spot,
    },
    /// Switches above one that isn't there.
    #[error("{at}: there is no switch {switch}; add it, or correct the name")]
    NoSuchSwitch {
        at: Spot,
        /// The name.
        switch: String,
    },
    /// A switch that is below itself.
    #[error("{at}: {switch} is below itself; switches have to make a tree")]
    SwitchCircle {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A leaf that is none.
    #[error("{at}: {switch} has both Nodes and Switches; give the nodes a leaf switch of their own")]
    NodesAndSwitches {
        at: Spot,
        /// Its name.
        switch: String,
    },
    /// A `topology.yaml` that isn't one.
    #[error(
        "{at}, column {column}: {problem}; expected a list of topologies, each with topology, cluster_default and one of tree, block and flat"
    )]
    TopologyYaml {
        at: Spot,
        /// The column, from 1; 0 when it isn't known.
        column: u64,
        /// What is wrong there.
        problem: String,
    },
    /// Lines of two plugins.
    #[error("{at}: a block among switches ({first}); a topology has either switches or blocks")]
    SwitchesAndBlocks {
        at: Spot,
        /// Where the first switch stands.
        first: Spot,
    },
}
