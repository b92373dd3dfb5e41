//! Placement: which nodes and GPUs a job gets.
//!
//! A rule chooses among the nodes that have room for at least one of the job's requested nodes or tasks. It decides
//! only where the job runs, not whether it fits, except under Slurm's topology plugins.

mod blocks;
mod candidate;
mod consecutive;
mod domain;
mod first_fit;
mod greedy;
mod layout;
mod mix;
mod obstacle;
mod rule;
mod slots;
mod subtree;
mod tree;
mod view;

#[cfg(test)]
mod cases;
#[cfg(test)]
mod properties;
#[cfg(test)]
mod testing;

pub(crate) use consecutive::{Offer, choose as choose_consecutive};
pub(crate) use first_fit::{densest, densest_placement, first_fit};
pub(crate) use layout::{Layout, Need};
pub(crate) use mix::Mix;
pub(crate) use obstacle::{idle_offers, offers};
pub use rule::PlacementRule;
