//! Released names that were replaced. They keep working; docs/compatibility.md says more.
//!
//! Enums are re-exported because `use Name::*` does not work through a type alias.

#[deprecated(note = "use `ProgressState`")]
pub use crate::ProgressState as Pace;
