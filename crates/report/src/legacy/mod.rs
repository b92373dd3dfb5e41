//! The hidden comparison form of `switchyard lab`, which older scripts use. New work goes into `compare`.
//!
//! It runs the same policies and makes the same report. This adapter only keeps the names, columns and JSON that were released, which
//! are those of k8s-gpu-scheduler-lab. Lessons are not here.

pub mod configuration;
pub mod figures;
pub mod results;
