//! Identifier types. They are distinct so that, for example, a node ID can't be passed as a job ID.

use std::fmt;

use serde::{Deserialize, Serialize};

macro_rules! id {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
        #[serde(transparent)]
        pub struct $name(pub $inner);

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

id! {
    /// Identifies a compute node by its position in the cluster, starting at 0.
    NodeId(u32)
}
id! {
    /// Identifies a GPU. GPUs are numbered from 0 across the whole cluster, in node order.
    GpuId(u32)
}
id! {
    /// Identifies a rack by its position in the cluster, starting at 0. Each rack has one leaf switch.
    RackId(u32)
}
id! {
    /// Identifies a job by the number that the trace or generator gave it.
    JobId(u64)
}
id! {
    /// Identifies a replica of the control plane. Replicas are numbered from 0.
    ReplicaId(u32)
}

impl NodeId {
    /// Index into per-node tables.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl ReplicaId {
    /// Index into per-replica tables.
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// The replica's display name: A, B, C, and so on.
    pub fn letter(self) -> char {
        char::from_u32(u32::from(b'A') + self.0 % 26).unwrap_or('?')
    }
}
