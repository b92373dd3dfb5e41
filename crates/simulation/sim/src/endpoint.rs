//! Network addresses: replicas, nodes and the login host.

use std::fmt;

use switchyard_model::{NodeId, ReplicaId};

/// A host on the simulated network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Endpoint {
    /// A replica of the control plane, on a host of its own.
    Replica(ReplicaId),
    /// The agent on a compute node.
    Node(NodeId),
    /// The login host, from where users submit and the operator gives orders.
    Login,
}

impl Endpoint {
    /// The node that it is, if any.
    pub const fn node(self) -> Option<NodeId> {
        if let Endpoint::Node(node) = self { Some(node) } else { None }
    }

    /// The replica that it is, if any.
    pub const fn replica(self) -> Option<ReplicaId> {
        if let Endpoint::Replica(replica) = self { Some(replica) } else { None }
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Replica(replica) => write!(f, "replica {}", replica.letter()),
            Endpoint::Node(node) => write!(f, "node {}", node.0),
            Endpoint::Login => write!(f, "login host"),
        }
    }
}
