//! Released names that were replaced. They keep working; docs/compatibility.md says more.

/// See [`crate::JobConstraints`].
#[deprecated(note = "use `JobConstraints`")]
pub type Terms = crate::JobConstraints;

/// See [`crate::CompactPlacement`].
#[deprecated(note = "use `CompactPlacement`")]
pub type Kept = crate::CompactPlacement;
