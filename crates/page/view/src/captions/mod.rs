//! The caption at the top of the page, and what it points at in the scene.
//!
//! [`describe`] puts the leading fact of the [situation](crate::situation) into words.

mod anchor;
mod caption;
mod choice;
mod election;
pub mod glossary;
mod headline;
mod inference;
mod lifetime;
mod logs;
mod losses;
mod narrator;
mod nodes;
mod offers;
mod parts;
mod queues;
mod recovery;
mod scenario;
mod scheduling;
mod story;
#[cfg(test)]
mod tests;

pub use anchor::{anchor_bounds, inscribed_bounds, scenery_bounds, subject_bounds, wire_bounds};
pub use caption::{Anchor, Caption, Focus, LabLink, Note, Offer, Shot, Tone, Topic};
pub use choice::{CaptionSources, Viewer, choose};
pub(crate) use election::{control_plane, letters, tally};
pub(crate) use headline::llama3;
pub use headline::{headline, inside_node};
pub(crate) use inference::{scale_up_takes, sharing};
pub use lifetime::Lifetime;
pub(crate) use logs::replaced;
pub(crate) use losses::{gpu_hours, has_checkpoints, hours, hours_unit, whole_minutes};
pub use narrator::Narrator;
pub use scenario::scenario_caption;
pub(crate) use scheduling::wait_added;
pub use story::{covers, describe, story};
