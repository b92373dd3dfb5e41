//! HyperNodes: the tree of network domains that nodes belong to.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{Node, Operator, Requirement, Selector};
use switchyard_model::{CollectTree, SharedSort};

use super::{API_GROUP, amount};
use crate::QueueError;
use crate::cluster::NodeState;
use crate::manifest::Field;

const TOP_NAME: &str = "<cluster-top-hypernode>";
const MAX_TIER: u32 = 64;

/// The index of a HyperNode in [`HyperNodes::all`].
pub(super) type HyperNodeId = usize;

#[derive(Clone, Debug, Default)]
pub(super) struct HyperNode {
    pub(super) name: Arc<str>,
    pub(super) tier: u32,
    parent: Option<HyperNodeId>,
    node_names: Vec<Arc<str>>,
    node_selectors: Vec<Selector>,
    /// The nodes in it and in the HyperNodes below it, in ascending order.
    pub(super) nodes: Vec<u32>,
}

impl HyperNode {
    fn lists(&self, node: &Node) -> bool {
        self.node_names.contains(&node.name)
            || self.node_selectors.iter().any(|labels| labels.matches(&node.labels))
    }
}

#[derive(Clone, Debug)]
pub(super) struct HyperNodes {
    /// All HyperNodes, lowest tier first. The last is the implicit top, which holds all nodes.
    pub(super) all: Vec<HyperNode>,
    /// The lowest HyperNode of each node.
    pub(super) leaves: Vec<HyperNodeId>,
}

impl HyperNodes {
    pub(super) fn read(
        objects: &[serde_json::Value],
        unmodeled: &mut Vec<String>,
    ) -> Result<HyperNodes, QueueError> {
        let mut declared = Vec::new();
        for object in Field::objects(objects, API_GROUP, "HyperNode") {
            let field = object.get("spec.tier");
            let tier = amount(&field)?.map(|tier| tier as u32).filter(|&tier| tier <= MAX_TIER);
            declared.push((
                tier.ok_or_else(|| field.error(&format!("expected a tier from 0 to {MAX_TIER}")))?,
                object,
            ));
        }
        declared.shared_sort_by_key(|(tier, _)| *tier);
        let ids: BTreeMap<&str, HyperNodeId> =
            declared.iter().enumerate().map(|(id, (_, object))| (object.name(), id)).collect_tree();
        let top = declared.len();
        let new =
            |name: &str, tier, parent| HyperNode { name: name.into(), tier, parent, ..HyperNode::default() };
        let mut all: Vec<HyperNode> =
            declared.iter().map(|(tier, object)| new(object.name(), *tier, Some(top))).collect();
        all.push(new(TOP_NAME, all.last().map_or(0, |highest| highest.tier) + 1, None));

        for (id, (tier, object)) in declared.iter().enumerate() {
            for member in object.get("spec.members").items()? {
                let is_node =
                    member.get("type").choice(&[("Node", true), ("HyperNode", false)])? != Some(false);
                let (exact, labels) =
                    (member.get("selector.exactMatch.name"), member.get("selector.labelMatch"));
                match exact.text()? {
                    Some(name) if is_node => all[id].node_names.push(name.into()),
                    Some(name) => {
                        let missing = || exact.error(&format!("there is no HyperNode named \"{name}\""));
                        let child = &mut all[*ids.get(name).ok_or_else(missing)?];
                        if child.tier >= *tier {
                            return Err(exact.error(&format!("\"{name}\" must be in a lower tier")));
                        }
                        if child.parent.replace(id).is_some_and(|parent| parent != top && parent != id) {
                            return Err(exact.error(&format!("\"{name}\" is already in another HyperNode")));
                        }
                    }
                    None if is_node && labels.is_set() => {
                        all[id].node_selectors.push(label_selector(&labels)?);
                    }
                    None if member.get("selector.regexMatch").is_set() => {
                        unmodeled.push(member.get("selector.regexMatch").location());
                    }
                    None => return Err(exact.error("expected a name")),
                }
            }
        }
        Ok(HyperNodes { all, leaves: Vec::new() })
    }

    /// Finds the members of each HyperNode.
    pub(super) fn assign(&mut self, nodes: &[NodeState]) {
        self.all.iter_mut().for_each(|hypernode| hypernode.nodes.clear());
        self.leaves.clear();
        for (index, state) in (0..).zip(nodes) {
            let leaf =
                self.all.iter().position(|hypernode| hypernode.lists(&state.node)).unwrap_or(self.top());
            self.leaves.push(leaf);
            let mut next = Some(leaf);
            while let Some(id) = next {
                self.all[id].nodes.push(index);
                next = self.all[id].parent;
            }
        }
    }

    pub(super) const fn top(&self) -> HyperNodeId {
        self.all.len() - 1
    }

    /// The HyperNode, then each of its ancestors.
    pub(super) fn path(&self, id: HyperNodeId) -> impl Iterator<Item = HyperNodeId> {
        std::iter::successors(Some(id), |&id| self.all[id].parent)
    }

    /// The smallest HyperNode that holds both.
    pub(super) fn join(&self, one: Option<HyperNodeId>, other: HyperNodeId) -> HyperNodeId {
        let holds_one =
            |&ancestor: &HyperNodeId| one.is_none_or(|one| self.path(one).any(|id| id == ancestor));
        self.path(other).find(holds_one).unwrap_or(self.top())
    }
}

fn label_selector(field: &Field<'_>) -> Result<Selector, QueueError> {
    let mut requirements = Vec::new();
    for (key, value) in field.get("matchLabels").members()? {
        requirements.push(Requirement::equal(key, value.text()?.unwrap_or_default()));
    }
    let operators = [
        ("In", Operator::In),
        ("NotIn", Operator::NotIn),
        ("Exists", Operator::Exists),
        ("DoesNotExist", Operator::DoesNotExist),
    ];
    for expression in field.get("matchExpressions").items()? {
        let mut values = Vec::new();
        for value in expression.get("values").items()? {
            values.push(value.text()?.unwrap_or_default().into());
        }
        let key = expression.get("key").text()?.unwrap_or_default().into();
        let operator = expression.get("operator").choice(&operators)?.unwrap_or(Operator::In);
        requirements.push(Requirement { key, operator, values });
    }
    Ok(Selector(requirements))
}
