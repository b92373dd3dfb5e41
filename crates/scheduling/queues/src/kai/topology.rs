//! Topologies, and the domains that a job tries.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use super::amount::{Amount, Resource};
use super::nodes::free_gpus;
use super::options::TopologyConstraint;
use super::request::Request;
use super::session::Session;
use crate::cluster::Cluster;
use crate::manifest::Field;
use crate::{Job, QueueError};

/// How full KAI considers a domain that has none of a resource left.
const EXHAUSTED: f64 = 1000.0;

/// A Topology object.
#[derive(Debug)]
pub(super) struct Topology {
    name: Arc<str>,
    /// Node labels, from the widest level to the narrowest.
    levels: Vec<Arc<str>>,
}

pub(super) fn read_topologies(objects: &[Value]) -> Result<Vec<Topology>, QueueError> {
    let mut topologies = Vec::new();
    for object in Field::objects(objects, "kai.scheduler", "Topology") {
        let mut levels = Vec::new();
        for level in object.get("spec.levels").items()? {
            levels.push(level.get("nodeLabel").required("a level needs a node label")?.into());
        }
        if levels.is_empty() {
            return Err(object.get("spec.levels").error("a topology needs at least one level"));
        }
        topologies.push(Topology { name: object.name().into(), levels });
    }
    Ok(topologies)
}

#[derive(Debug, Default)]
struct Domain {
    nodes: Vec<u32>,
    /// The indexes of the child domains, sorted by name.
    children: Vec<usize>,
}

/// The domains of one topology. Domain 0, at depth 0, is the whole cluster.
#[derive(Debug)]
pub(super) struct DomainTree {
    domains: Vec<Domain>,
    /// Each node's domain at every depth. It is empty if the node lacks one of the labels.
    paths: Vec<Vec<usize>>,
}

impl DomainTree {
    pub(super) fn new(topology: &Topology, cluster: &Cluster) -> DomainTree {
        let mut tree = DomainTree { domains: vec![Domain::default()], paths: Vec::new() };
        let mut ids: BTreeMap<(usize, &str), usize> = BTreeMap::new();
        for (index, state) in (0..).zip(&cluster.nodes) {
            let names = topology.levels.iter().map(|level| state.node.labels.get(level));
            let mut path = Vec::new();
            if let Some(names) = names.collect::<Option<Vec<&str>>>() {
                path.push(0);
                for (depth, name) in names.into_iter().enumerate() {
                    path.push(*ids.entry((path[depth], name)).or_insert_with(|| {
                        tree.domains.push(Domain::default());
                        tree.domains.len() - 1
                    }));
                }
            }
            path.iter().for_each(|&domain| tree.domains[domain].nodes.push(index));
            tree.paths.push(path);
        }
        for ((parent, _), child) in ids {
            tree.domains[parent].children.push(child);
        }
        tree
    }

    pub(super) const fn len(&self) -> usize {
        self.domains.len()
    }

    pub(super) fn domain_of(&self, node: u32, depth: usize) -> Option<usize> {
        self.paths[node as usize].get(depth).copied()
    }
}

/// A job's constraint as depths in a tree. A depth of 0 is no constraint.
#[derive(Clone, Copy)]
pub(super) struct Levels<'a> {
    pub(super) tree: &'a DomainTree,
    pub(super) required: usize,
    preferred: usize,
}

/// Where a job's next pods may go.
#[derive(Default)]
pub(super) struct Domains {
    /// The nodes of each domain that fits, in the order in which to try them.
    pub(super) node_sets: Vec<Vec<u32>>,
    /// Each node's score from 0 to 10, if the job has a preferred level.
    pub(super) scores: Vec<u8>,
}

impl<'a> Session<'a> {
    /// Looks up a constraint, or says what is wrong with it.
    pub(super) fn levels(&self, constraint: &TopologyConstraint) -> Result<Levels<'a>, String> {
        let (name, topologies) = (&constraint.topology, &self.rules.topologies);
        let index = topologies.iter().rposition(|topology| topology.name == *name);
        let index = index.ok_or_else(|| format!("There is no Topology named \"{name}\"."))?;
        let depth = |label: &Option<Arc<str>>| {
            let Some(label) = label else { return Ok(0) };
            let level = topologies[index].levels.iter().position(|level| level == label);
            level.map(|level| level + 1).ok_or_else(|| format!("Topology \"{name}\" has no level {label}."))
        };
        let (required, preferred) = (depth(&constraint.required)?, depth(&constraint.preferred)?);
        if (1..required).contains(&preferred) {
            return Err("Its preferred level is wider than its required one.".to_owned());
        }
        Ok(Levels { tree: &self.nodes.domain_trees[index], required, preferred })
    }

    /// The domains to try for these pods, using only the `usable` nodes.
    pub(super) fn domains(&self, job: &Job, levels: Levels<'_>, pods: &[Request], usable: &[u32]) -> Domains {
        let Levels { tree, required, preferred } = levels;
        let Some((top_depth, top)) = narrowest_common_domain(levels, usable) else {
            return Domains::default();
        };
        let lowest = preferred.max(required);
        if top_depth > lowest {
            return Domains::default();
        }
        let fit = Fit::new(self, tree, top, pods);
        let mut rows = vec![vec![top]];
        for row in 0..lowest - top_depth {
            rows.push(rows[row].iter().flat_map(|&parent| fit.fullest_first(parent)).collect());
        }

        let mut domains = Domains::default();
        if preferred > 0 {
            domains.scores = vec![0; self.nodes.all.len()];
            let row = &rows[lowest - top_depth];
            for (place, &domain) in row.iter().enumerate() {
                let score = ((place + 1) as f64 / row.len() as f64 * 10.0) as u8;
                tree.domains[domain].nodes.iter().for_each(|&node| domains.scores[node as usize] = score);
            }
        }
        let mut is_usable = vec![false; self.nodes.all.len()];
        usable.iter().for_each(|&node| is_usable[node as usize] = true);
        let homes: Vec<usize> =
            job.pods.iter().filter_map(|pod| tree.domain_of(pod.held()?.node, required)).collect();
        for &domain in rows.iter().skip(required.saturating_sub(top_depth)).rev().flatten() {
            let nodes = &tree.domains[domain].nodes;
            let home = tree.domain_of(nodes[0], required);
            if (homes.is_empty() || home.is_some_and(|home| homes.contains(&home))) && fit.fits(domain) {
                domains
                    .node_sets
                    .push(nodes.iter().copied().filter(|&node| is_usable[node as usize]).collect());
            }
        }
        domains
    }
}

/// The depth and index of the narrowest domain that has all these nodes, but no narrower than the preferred level.
fn narrowest_common_domain(levels: Levels<'_>, nodes: &[u32]) -> Option<(usize, usize)> {
    let mut paths =
        nodes.iter().map(|&node| &levels.tree.paths[node as usize]).filter(|path| !path.is_empty());
    let first = paths.next()?;
    let mut depth = if levels.preferred > 0 { levels.preferred } else { first.len() - 1 };
    for path in paths {
        while path[depth] != first[depth] {
            depth -= 1;
        }
    }
    Some((depth, first[depth]))
}

/// How some pods fit into each domain.
struct Fit<'a> {
    tree: &'a DomainTree,
    request: Amount,
    /// How many pods there are, if they are all alike. Otherwise only their total is compared.
    equal_pods: Option<i64>,
    free: Vec<Amount>,
    slots: Vec<i64>,
}

impl<'a> Fit<'a> {
    fn new(session: &Session<'_>, tree: &'a DomainTree, top: usize, pods: &[Request]) -> Fit<'a> {
        let size = pods.first().map(Request::nominal).unwrap_or_default();
        let count = pods.len() as i64;
        let mut fit = Fit {
            tree,
            request: pods.iter().map(Request::nominal).sum(),
            equal_pods: pods.iter().all(|pod| pod.nominal() == size).then_some(count),
            free: vec![Amount::default(); tree.len()],
            slots: vec![0; tree.len()],
        };
        let can_share = pods.iter().any(|pod| pod.shared.is_some());
        for &node in tree.domains[top].nodes.iter().filter(|&&node| session.nodes[node].is_schedulable) {
            let state = &session.transaction.nodes[node as usize];
            let mut free = Amount::from(state.future_idle());
            if can_share {
                free = free.with_gpu(free_gpus(state, &session.nodes[node]));
            }
            let slots = if size.is_within(free) { free.holds(size, count) } else { 0 };
            for &domain in &tree.paths[node as usize] {
                fit.free[domain] += free;
                fit.slots[domain] += slots;
            }
        }
        fit
    }

    fn fits(&self, domain: usize) -> bool {
        match self.equal_pods {
            Some(count) => self.slots[domain] >= count,
            None => self.request.is_within(self.free[domain]),
        }
    }

    /// The largest share of any free resource that the pods would take.
    fn fullness(&self, domain: usize) -> f64 {
        let needed = Resource::ALL.into_iter().filter(|&resource| self.request[resource] > 0);
        let share = |resource| match self.free[domain][resource] {
            ..=0 => EXHAUSTED,
            free => self.request[resource] as f64 / free as f64,
        };
        needed.map(share).fold(0.0, f64::max)
    }

    fn fullest_first(&self, parent: usize) -> impl Iterator<Item = usize> {
        // The bits of a positive float sort as the number does.
        let children = &self.tree.domains[parent].children;
        let key = |(place, &child)| (-(self.fullness(child).to_bits() as i64), place);
        let mut order: Vec<(i64, usize)> = children.iter().enumerate().map(key).collect();
        order.sort_unstable();
        order.into_iter().map(|(_, place)| children[place])
    }
}
