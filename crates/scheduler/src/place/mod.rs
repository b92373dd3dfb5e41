//! Placement: which nodes and GPUs a job gets.
//!
//! A rule chooses from candidates: the nodes that could take at least one part of the job now. Whether a job finds room
//! doesn't depend on the rule, except under Slurm's topology plugins; only where it goes does.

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
