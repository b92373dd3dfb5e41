//! The caption at the top of the page, and what it points at in the scene.
//!
//! [`story`] words the consequences of the last action from the state of the world alone. The [`Narrator`] keeps each caption on
//! screen long enough to be read, however fast the simulation runs.

mod anchor;
mod caption;
mod election;
pub mod glossary;
mod headline;
mod inference;
mod logs;
mod losses;
mod narrator;
mod nodes;
mod offers;
mod parts;
mod queues;
mod repairs;
mod reversal;
mod scenario;
mod scheduling;
mod story;
#[cfg(test)]
mod tests;

pub use anchor::{anchor_bounds, scenery_bounds, subject_bounds};
pub use caption::{Anchor, Caption, Focus, LabLink, Note, Offer, Shot, Tone, Topic};
pub(crate) use election::{control_plane, has_new_term, majority, status_of, tally};
pub use headline::{headline, inside_node};
pub(crate) use logs::healed;
pub(crate) use losses::{has_checkpoints, hours, hours_unit, whole_minutes};
pub use narrator::{LEAST_SECS, Narrator, Reader};
pub use scenario::scenario_caption;
pub use scheduling::ringed;
pub use story::{Context, covers, story};
