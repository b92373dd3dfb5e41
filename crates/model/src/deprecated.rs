//! Released names that were replaced. They keep working; docs/compatibility.md says more.
#![allow(deprecated, reason = "the shims refer to each other")]

/// See [`crate::JobConstraints`].
#[deprecated(note = "use `JobConstraints`")]
pub type Terms = crate::JobConstraints;

/// See [`crate::CompactPlacement`].
#[deprecated(note = "use `CompactPlacement`")]
pub type Kept = crate::CompactPlacement;

/// See [`crate::PodRecord`].
#[deprecated(note = "use `PodRecord` for a row of a trace, or convert it into a `switchyard_kube::PodSpec`")]
pub type PodSpec = crate::PodRecord;
