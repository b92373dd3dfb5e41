//! `NodeName` and `NodeSet` lines: the machines.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{FleetSpec, NodeClass, Resources};

use super::error::SlurmConfError;
use super::gres::{Gres, gres};
use super::hosts::{HOSTS_MAX, NoHosts, hosts};
use super::notes::LineReader;
use super::pairs::{last, whole};
use super::{Spot, keys};

/// A node's memory if that isn't tracked or given. It exceeds any request, but a cluster's total still fits in 64 bits.
pub(crate) const AMPLE_MIB: u64 = 1 << 40;

/// A group of identical nodes from one `NodeName` line.
#[derive(Clone, Debug)]
pub(super) struct NodeLine {
    pub(super) at: Spot,
    pub(super) names: Vec<Arc<str>>,
    pub(super) spec: NodeSpec,
    pub(super) cpus_per_core: u32,
    /// `Weight`, if the line has one.
    pub(super) weight: Option<u32>,
    /// `Topology`: a list of `TOPOLOGY:UNIT`, which may be empty.
    pub(super) topology: Arc<str>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct NodeSpec {
    cpus: u32,
    /// Each node's GPUs and their model. Other generic resources are reported and then ignored.
    pub(super) gres: Gres,
    memory_mib: Option<u64>,
    features: Vec<Arc<str>>,
}

/// A named set of nodes, from a `NodeSet` line.
#[derive(Clone, Debug)]
pub(super) struct NodeSetLine {
    pub(super) name: Arc<str>,
    pub(super) nodes: Vec<String>,
    pub(super) feature: Option<Arc<str>>,
}

impl LineReader<'_> {
    /// Reads a line that begins with `NodeName`, with its defaults in front. `None` for nodes that don't exist yet.
    pub(super) fn read_nodes(
        &mut self,
        list: &str,
        pairs: &[(String, String)],
    ) -> Result<Option<NodeLine>, SlurmConfError> {
        if list.trim().is_empty() {
            self.say("NodeName is empty, so the line is ignored.");
            return Ok(None);
        }
        let names = expand(self.at, "NodeName", list)?.into_iter().map(Into::into).collect();
        let last = |keys: &[&str]| last(pairs, keys);
        let (cpus, cpus_per_core) = self.cpus(pairs)?;
        let mut spec = NodeSpec { cpus, memory_mib: self.memory(pairs)?, ..NodeSpec::default() };
        if let Some(text) = last(&["Gres"]) {
            self.add_gpus(&mut spec, text)?;
        }
        if let Some(text) = last(&["Features", "Feature"]) {
            spec.features =
                text.split(',').map(str::trim).filter(|one| !one.is_empty()).map(Into::into).collect();
        }
        let state = last(&["State"]).unwrap_or("UNKNOWN");
        for (key, value) in pairs {
            self.notes.unused(self.at, keys::node_concern(key), (key, value), " on a NodeName line");
        }
        let weight = last(&["Weight"]).map(|text| self.weight(text)).transpose()?;
        let topology = last(&["Topology"]).unwrap_or_default().into();
        let line = NodeLine { at: self.at.clone(), names, spec, cpus_per_core, weight, topology };
        let one = FleetSpec::of(list, vec![NodeClass { count: 1, names: Vec::new(), ..class(&line, true) }]);
        one.build().map_err(|source| SlurmConfError::Machines { at: self.at.clone(), source })?;
        Ok(self.exists(list, state).then_some(line))
    }

    fn weight(&self, text: &str) -> Result<u32, SlurmConfError> {
        let is_infinite = ["INFINITE", "UNLIMITED"].iter().any(|word| word.eq_ignore_ascii_case(text));
        let weight = if is_infinite { Some(u32::MAX) } else { whole(text) };
        weight.ok_or_else(|| self.at.wrong("Weight", "a whole number", text))
    }

    fn exists(&mut self, list: &str, state: &str) -> bool {
        let state = state.to_ascii_uppercase();
        match state.as_str() {
            "FUTURE" => {
                self.say(format!("skipping {list}, because State=FUTURE marks nodes that don't exist yet."));
                return false;
            }
            "UNKNOWN" | "IDLE" | "CLOUD" => {}
            _ => self.say(format!("State={state} is ignored for {list}; all nodes start in service.")),
        }
        true
    }

    fn add_gpus(&mut self, spec: &mut NodeSpec, text: &str) -> Result<(), SlurmConfError> {
        let mut read =
            gres(text).ok_or_else(|| self.at.wrong("Gres", "a list of name[:type]:count", text))?;
        for other in read.others.drain(..) {
            self.notes.not_modelled(self.at, &format!("Gres={other}"));
        }
        spec.gres = read;
        Ok(())
    }
}

/// The hosts that `list` stands for.
pub(super) fn expand(at: &Spot, key: &str, list: &str) -> Result<Vec<String>, SlurmConfError> {
    let found = list.to_owned();
    // Blanks separate names as commas do.
    let words: Vec<&str> = list.split_whitespace().map(|word| word.trim_matches(',')).collect();
    hosts(&words.join(",")).map_err(|problem| match problem {
        NoHosts::TooMany => SlurmConfError::TooManyHosts { at: at.clone(), found, most: HOSTS_MAX },
        NoHosts::Malformed => at.wrong(key, "a list of names, such as n[01-16],login", list),
    })
}

/// Adds the line's node names to `known`, rejecting duplicates.
pub(super) fn remember(
    known: &mut BTreeSet<Arc<str>>,
    line: &NodeLine,
    at: &Spot,
) -> Result<(), SlurmConfError> {
    if known.len() + line.names.len() > HOSTS_MAX {
        let found = "NodeName".to_owned();
        return Err(SlurmConfError::TooManyHosts { at: at.clone(), found, most: HOSTS_MAX });
    }
    for name in &line.names {
        if !known.insert(Arc::clone(name)) {
            return Err(SlurmConfError::NodeTwice { at: at.clone(), node: name.to_string() });
        }
    }
    Ok(())
}

/// Builds the cluster, merging adjacent lines of identical nodes into one class.
pub(super) fn fleet(name: &Arc<str>, lines: &[NodeLine], counts_memory: bool) -> Option<FleetSpec> {
    let mut classes: Vec<(NodeSpec, NodeClass)> = Vec::new();
    for line in lines {
        match classes.last_mut().filter(|(spec, _)| *spec == line.spec) {
            Some((_, class)) => class.names.extend(line.names.iter().cloned()),
            None => classes.push((line.spec.clone(), class(line, counts_memory))),
        }
    }
    let mut classes: Vec<NodeClass> = classes.into_iter().map(|(_, class)| class).collect();
    for class in &mut classes {
        class.count = u32::try_from(class.names.len()).unwrap_or(u32::MAX);
    }
    (!classes.is_empty()).then(|| FleetSpec::of(name, classes))
}

fn class(line: &NodeLine, counts_memory: bool) -> NodeClass {
    let spec = &line.spec;
    let memory_mib = spec.memory_mib.filter(|_| counts_memory).unwrap_or(AMPLE_MIB);
    let node = Resources { cpus: spec.cpus, gpus: spec.gres.gpus, memory_mib };
    NodeClass {
        names: line.names.clone(),
        gpu_model: spec.gres.model.clone(),
        features: spec.features.clone(),
        resources: spec.gres.by_model.clone(),
        ..NodeClass::new(line.names.first().map_or("", |name| name), 0, node)
    }
}
