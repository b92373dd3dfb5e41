//! Scene layout: geometry computed from a [`SceneState`](crate::scene_state::SceneState), in meters.
//!
//! The queue is in front, the replicas are behind it, and the racks are at the back, on an arc or in a [`hall`]. Drawing, the
//! camera and the pointer all use this geometry, so they agree.

pub mod chain;
pub mod control;
mod control_labels;
pub mod cut;
pub mod details;
pub mod dimensions;
pub mod drawer;
pub mod fabric;
pub mod face;
pub mod hall;
pub mod hardware_labels;
pub mod home;
pub mod inscriptions;
#[cfg(test)]
mod label_tests;
pub mod labels;
pub mod lane;
pub mod legacy_camera;
pub mod links;
pub mod nvl72;
pub mod parts;
pub mod paths;
pub mod pick;
pub mod pins;
pub mod pose;
pub mod projection;
pub mod racks;
#[cfg(test)]
mod scene_tests;
pub mod services;
pub mod stepping;
pub mod stroke;
pub mod symbols;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod wire_tests;
pub mod wires;
