//! The 3D cluster, which the page and the hero share. It knows nothing of panels, labs or the terminal.
//!
//! A [`SceneBuilder`](scene_builder::SceneBuilder) turns the world into a [`SceneState`](scene_state::SceneState), and [`layout`]
//! says where everything is. Both are plain data. The `plugins` feature adds the rest: an app fills `CurrentScene` and `Cues`, runs
//! the system sets `Drawing` and `Aiming` in that order, and hands the `Picture` to a `ScenePainter`.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]
#![allow(clippy::needless_pass_by_value, reason = "Bevy passes a system its parameters by value")]

pub mod colors;
pub mod gap;
mod glow;
pub mod job_colors;
pub mod layout;
pub mod legend;
pub mod log_conflict;
pub mod queries;
pub mod reservation;
pub mod scene_builder;
pub mod scene_hardware;
pub mod scene_state;
pub mod services;
pub mod slow_motion;
pub mod staging;
pub mod words;

#[cfg(feature = "plugins")]
pub mod camera;
#[cfg(feature = "plugins")]
pub mod cues;
#[cfg(feature = "plugins")]
pub mod hero;
#[cfg(feature = "plugins")]
pub mod palette;
#[cfg(feature = "plugins")]
pub mod render;
#[cfg(feature = "plugins")]
pub mod second_cluster;
#[cfg(feature = "plugins")]
pub mod shapes;
