//! Lays out any scene's controls, leading number and strip, on every screen and in the presenter view.

mod bar;
mod inputs;
mod lead;
mod paragraphs;
mod strip;

pub(crate) use bar::{add_job_area, controls_ui, menu_sliders};
pub(crate) use inputs::{add_menu, slider, stepper, steps};
pub(crate) use lead::column_ui;
pub(crate) use strip::{StripRoom, seek_ui, strip_area};
