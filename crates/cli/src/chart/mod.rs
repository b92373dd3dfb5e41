//! Who ran where, drawn by plotters; and pictures as files, SVG or PNG.

mod gantt;
mod picture;
mod theme;

pub(crate) use gantt::Gantt;
pub(crate) use picture::{svg, write};
pub(crate) use theme::Theme;

use plotters::style::{FontDesc, FontFamily, FontStyle};

/// Text of charts, in pixels.
fn font(size: u32) -> FontDesc<'static> {
    FontDesc::new(FontFamily::SansSerif, f64::from(size), FontStyle::Normal)
}
