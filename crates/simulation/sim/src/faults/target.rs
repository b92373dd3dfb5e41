//! What a fault is in, and how files write that.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};

use super::{Fault, FaultKind, Scope};
use crate::command_error::CommandError;
use crate::endpoint::Endpoint;
use crate::scenario_syntax;

/// What a fault is in. The parts of a node are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each has a `Scope` of the same name")]
pub enum Target {
    Cluster,
    Account(Arc<str>),
    Node(NodeId),
    Gpu(NodeId, u32),
    NvSwitch(NodeId, u32),
    Nic(NodeId, u32),
    Leaf(u32),
    Spine(u32),
    Job(JobId),
    Replica(ReplicaId),
    Rack(RackId),
    Feed(u32),
}

impl Target {
    /// The node that it is, or is a part of.
    pub const fn node(&self) -> Option<NodeId> {
        match *self {
            Target::Node(node) | Target::Gpu(node, _) | Target::NvSwitch(node, _) | Target::Nic(node, _) => {
                Some(node)
            }
            _ => None,
        }
    }

    /// The number of its GPU, NVSwitch, NIC, leaf or spine.
    pub const fn number(&self) -> Option<u32> {
        match *self {
            Target::Gpu(_, number)
            | Target::NvSwitch(_, number)
            | Target::Nic(_, number)
            | Target::Leaf(number)
            | Target::Spine(number) => Some(number),
            _ => None,
        }
    }

    /// Its node or replica, or the login host if it has neither.
    pub fn host(&self) -> Endpoint {
        match *self {
            Target::Replica(replica) => Endpoint::Replica(replica),
            _ => self.node().map_or(Endpoint::Login, Endpoint::Node),
        }
    }
}

impl Scope {
    /// Whether a fault of this scope can have this target.
    pub const fn takes(self, target: &Target) -> bool {
        matches!(
            (self, target),
            (Scope::Cluster | Scope::AnyNodes, Target::Cluster)
                | (Scope::Account, Target::Account(_))
                | (Scope::Node | Scope::AnyNodes | Scope::Host, Target::Node(_))
                | (Scope::Gpu, Target::Gpu(..))
                | (Scope::NvSwitch, Target::NvSwitch(..))
                | (Scope::Nic, Target::Nic(..))
                | (Scope::Leaf, Target::Leaf(_))
                | (Scope::Spine, Target::Spine(_))
                | (Scope::Job, Target::Job(_))
                | (Scope::Replica | Scope::Host, Target::Replica(_))
                | (Scope::Rack, Target::Rack(_))
                | (Scope::Feed, Target::Feed(_))
        )
    }
}

/// A fault and its target. In a scenario file: `{"fault": "gpu_ecc", "node": "n3", "gpu": 2}`.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "silent_fault"))]
#[serde(deny_unknown_fields)]
pub(super) struct StoredFault {
    #[serde(rename = "fault")]
    kind: FaultKind,
    #[serde(default, with = "scenario_syntax::perhaps_node", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    node: Option<NodeId>,
    /// The GPU's index in the node, starting at 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    gpu: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    job: Option<JobId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    account: Option<Arc<str>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    nvswitch: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    nic: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    leaf: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    spine: Option<u32>,
}

#[cfg(feature = "schemars")]
impl schemars::JsonSchema for Fault {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        StoredFault::schema_name()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        StoredFault::json_schema(generator)
    }
}

impl From<Fault> for StoredFault {
    fn from(Fault { kind, target }: Fault) -> Self {
        let number = |scope: Scope| target.number().filter(|_| scope.takes(&target));
        StoredFault {
            kind,
            node: target.node(),
            gpu: number(Scope::Gpu),
            job: if let Target::Job(job) = target { Some(job) } else { None },
            account: if let Target::Account(account) = &target { Some(Arc::clone(account)) } else { None },
            nvswitch: number(Scope::NvSwitch),
            nic: number(Scope::Nic),
            leaf: number(Scope::Leaf),
            spine: number(Scope::Spine),
        }
    }
}

impl TryFrom<StoredFault> for Fault {
    type Error = CommandError;

    fn try_from(stored: StoredFault) -> Result<Self, CommandError> {
        let StoredFault { kind, node, gpu, job, account, nvswitch, nic, leaf, spine } = stored;
        let target = match (node, [gpu, nvswitch, nic], [leaf, spine], job, account) {
            (None, [None, None, None], [None, None], None, None) => Target::Cluster,
            (Some(node), [None, None, None], [None, None], None, None) => Target::Node(node),
            (Some(node), [Some(gpu), None, None], [None, None], None, None) => Target::Gpu(node, gpu),
            (Some(node), [None, Some(chip), None], [None, None], None, None) => Target::NvSwitch(node, chip),
            (Some(node), [None, None, Some(nic)], [None, None], None, None) => Target::Nic(node, nic),
            (None, [None, None, None], [Some(leaf), None], None, None) => Target::Leaf(leaf),
            (None, [None, None, None], [None, Some(spine)], None, None) => Target::Spine(spine),
            (None, [None, None, None], [None, None], Some(job), None) => Target::Job(job),
            (None, [None, None, None], [None, None], None, Some(account)) => Target::Account(account),
            _ => return Err(CommandError::FaultTarget(kind)),
        };
        Ok(Fault { kind, target })
    }
}
