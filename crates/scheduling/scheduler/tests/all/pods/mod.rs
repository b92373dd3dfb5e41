//! Pods on GPU nodes: cases by hand, the published placements and curves, properties.

mod cases;
mod fragments;
mod golden;
mod openb;
mod properties;
mod traces;
