//! Small figures that show one idea, laid out as plain shapes.

pub mod curve;
pub mod geometry;
pub mod plot;
