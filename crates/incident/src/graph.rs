//! Which component a fault reaches from which, after cluster-sre-agent's dependency graph.

use serde::Serialize;

use crate::Component::{self, *};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    Degrades,
    Halts,
}

/// How an edge is known, the weakest first.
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
    /// The earliest and the latest, where they are known.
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

/// It has no cycle.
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

/// A way from a cause to a symptom; it is known as well as its weakest edge.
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
    fn a_path_is_known_as_well_as_its_weakest_edge() {
        assert_eq!(path(SharedStorage, Scheduler), Some(Path { evidence: Known::Inferred, hops: 3 }));
        assert_eq!(path(Database, Scheduler), Some(Path { evidence: Known::Measured, hops: 2 }));
        assert_eq!(path(Scheduler, Database), None);
    }
}
