//! Any scene's controls, leading number and strip, on every screen.

mod bar;
mod inputs;
mod lead;
mod strip;

pub(crate) use bar::{add_job_ui, camera_buttons_ui, controls, menu_sliders};
pub(crate) use inputs::{menu_button, segments, stepper, steps};
pub(crate) use lead::lead_column;
pub(crate) use strip::{StripOptions, seek_ui, strip_ui};
