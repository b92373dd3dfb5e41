//! Lays out any scene's controls, leading number and strip, on every screen and in the presenter view.

mod bar;
mod inputs;
mod lead;
mod strip;

pub(crate) use bar::{add_job_area, controls_ui, menu_sliders};
pub(crate) use inputs::{menu_button_ui, slider_ui, stepper_ui};
pub(crate) use lead::column_ui;
pub(crate) use strip::{StripRoom, seek_ui, strip_area};
