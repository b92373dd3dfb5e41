//! The public names of `switchyard-raft` at commit b441148a that the earlier lists don't have.

use switchyard_raft::*;

use switchyard_raft::ProgressState as _;

types! {}
