//! Captions: what happens, told where it happens, and what each object of the scene is.
//!
//! `sources` finds the captions that a world calls for, the [`Narrator`] chooses among them by the wall clock, and [`placement`]
//! finds room for their bubbles.

mod caption;
mod election;
mod faults;
pub mod glossary;
mod narrator;
pub mod placement;
mod scheduling;
mod sources;
#[cfg(test)]
mod tests;

pub use caption::{Anchor, Caption, Lifetime, Topic};
pub use election::Phases;
pub use narrator::{Narrator, Viewing};
pub use scheduling::{ring_caption, ringed};
pub use sources::covers;
