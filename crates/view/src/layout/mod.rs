//! Where everything stands: plain geometry over a [`SceneState`](crate::scene_state::SceneState), in metres.
//!
//! One round plan about one point, the signal: the queue comes in from the left, the control plane stands in the
//! middle, the racks stand behind it, in an arc or in a [`hall`]. The scene draws it, the camera frames it, and the pointer is tested
//! against it here, so that all three agree.

pub mod control;
pub mod cut;
pub mod details;
pub mod drawer;
pub mod fabric;
pub mod face;
pub mod hall;
pub mod hardware_labels;
pub mod home;
pub mod labels;
pub mod lane;
pub mod measures;
pub mod parts;
pub mod paths;
pub mod pick;
pub mod pins;
pub mod pose;
pub mod racks;
pub mod services;
pub mod sight;
pub mod stroke;
