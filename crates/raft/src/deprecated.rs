//! Released names that were replaced. They keep working; docs/compatibility.md says more.
//!
//! An enum is exported again, not aliased: `use Name::*` does not work through a type alias.

#[deprecated(note = "use `ProgressState`")]
pub use crate::ProgressState as Pace;
