//! How faults propagate between components, based on cluster-sre-agent's dependency graph.

use serde::Serialize;

use crate::Component::{self, *};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    Degrades,
    Halts,
}

/// The strength of the evidence for an edge, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Known {
    Inferred,
    Documented,
    Measured,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Edge {
    pub from: Component,
    pub to: Component,
    pub effect: Effect,
    /// The minimum and maximum propagation delay in seconds, if known.
    pub delay_s: Option<(u32, u32)>,
    pub evidence: Known,
}

const fn edge(
    from: Component,
    to: Component,
    effect: Effect,
    delay_s: Option<(u32, u32)>,
    evidence: Known,
) -> Edge {
    Edge { from, to, effect, delay_s, evidence }
}

/// The edges of the dependency graph, which is acyclic.
pub const EDGES: [Edge; 12] = {
    use Effect::*;
    use Known::*;
    [
        edge(SharedStorage, Database, Halts, Some((0, 60)), Inferred),
        edge(StateDirectory, Slurmctld, Degrades, Some((0, 12)), Measured),
        edge(Database, Slurmdbd, Halts, Some((0, 45)), Measured),
        edge(Slurmdbd, Scheduler, Degrades, None, Measured),
        edge(Slurmdbd, Slurmctld, Degrades, Some((60, 900)), Measured),
        edge(Slurmctld, Scheduler, Halts, Some((0, 30)), Documented),
        edge(Configuration, Scheduler, Halts, Some((0, 30)), Documented),
        edge(Network, Slurmctld, Degrades, Some((0, 120)), Inferred),
        edge(Slurmd, Slurmctld, Degrades, Some((0, 300)), Documented),
        edge(GpuDevice, Slurmd, Degrades, Some((0, 60)), Inferred),
        edge(GpuDriver, Slurmd, Halts, Some((0, 60)), Inferred),
        edge(Fabric, Slurmd, Degrades, Some((0, 300)), Inferred),
    ]
};

/// A path from a cause to a symptom. Its evidence is that of its weakest edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Path {
    pub evidence: Known,
    pub hops: u32,
}

impl Path {
    /// Higher is better: the strongest evidence, then the fewest hops.
    pub const fn rank(self) -> (Known, std::cmp::Reverse<u32>) {
        (self.evidence, std::cmp::Reverse(self.hops))
    }
}

/// The best of all paths. A component reaches itself without a hop.
pub fn path(from: Component, to: Component) -> Option<Path> {
    paths(from, to).into_iter().max_by_key(|path| path.rank())
}

fn paths(from: Component, to: Component) -> Vec<Path> {
    if from == to {
        return vec![Path { evidence: Known::Measured, hops: 0 }];
    }
    let longer = |edge: &'static Edge| {
        paths(edge.to, to)
            .into_iter()
            .map(|rest| Path { evidence: rest.evidence.min(edge.evidence), hops: rest.hops + 1 })
    };
    EDGES.iter().filter(|edge| edge.from == from).flat_map(longer).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_has_the_evidence_of_its_weakest_edge() {
        assert_eq!(path(SharedStorage, Scheduler), Some(Path { evidence: Known::Inferred, hops: 3 }));
        assert_eq!(path(Database, Scheduler), Some(Path { evidence: Known::Measured, hops: 2 }));
        assert_eq!(path(Scheduler, Database), None);
    }
}
