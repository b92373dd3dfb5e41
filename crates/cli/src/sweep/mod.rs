//! Parameter sweeps: planning runs, storing results and sharding.

pub(crate) mod axis;
pub(crate) mod error;
pub(crate) mod fill;
pub(crate) mod plan;
pub(crate) mod points;
pub(crate) mod shard;
pub(crate) mod store;
pub(crate) mod submit;
pub(crate) mod table;
