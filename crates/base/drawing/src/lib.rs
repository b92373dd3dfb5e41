//! Charts and diagrams as plain shapes, so that the page, reports and figures share one layout.
//!
//! Draw a [`LineChart`], a [`Gantt`] chart or a [`raft::Diagram`] on a [`Canvas`], add any annotations, and pass the canvas to
//! a painter: [`svg`], or the one for egui in `switchyard-panels`.
//!
//! ```
//! use switchyard_drawing::{Axis, Color, Line, LineChart, Plot, svg};
//!
//! let mut canvas = svg::canvas(400.0, 200.0);
//! let bounds = canvas.bounds.inset(12.0, 12.0);
//! let plot = Plot::fit(&canvas, bounds, Axis::duration(0.0, 3_600.0), Axis::percent());
//! let busy = Line::new("GPUs in use", Color::Running, vec![(0.0, 20.0), (3_600.0, 90.0)]);
//! LineChart { lines: vec![busy], areas: Vec::new() }.draw(&mut canvas, &plot);
//! assert!(svg::picture("Utilization", canvas, svg::Theme::Light).contains("30 min"));
//! ```
//!
//! Add the labels that matter most first, because earlier labels win. Hover, clicks and text for screen readers belong
//! to the caller, and `Plot::values` converts the pointer's position.

mod axis;
mod canvas;
mod change_list;
mod color;
#[cfg(feature = "emath")]
mod conversions;
mod gantt;
mod geometry;
mod goal_chart;
mod legend;
mod lever_chart;
mod line_chart;
mod paired_chart;
pub mod palette;
mod plot;
pub mod raft;
mod shape;
pub mod svg;
mod text_box;

pub use axis::{Axis, time_step};
pub use canvas::{Canvas, Label};
pub use change_list::{ChangeList, ChangeRow};
pub use color::Color;
pub use gantt::{Bar, BarStyle, Gantt, Row};
pub use geometry::{Point, Rect, point, text_width};
pub use goal_chart::{Goal, GoalChart, histogram};
pub use legend::{Swatch, legend};
pub use lever_chart::{LeverChart, LeverRow, signed_percent};
pub use line_chart::{Area, Dots, Line, LineChart, steps};
pub use paired_chart::{PairedChart, side_marker};
pub use plot::Plot;
pub use shape::{Anchor, Dash, Geometry, Shape, Span, outline};
pub use text_box::Align;
