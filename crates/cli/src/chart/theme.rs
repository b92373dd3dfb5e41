//! The colours of charts as plotters takes them.

use plotters::style::RGBColor;
use switchyard_experiment::chart::theme::{FAINT, INK, LINE, curve};

/// Colours to draw with.
#[derive(Clone, Copy)]
pub(crate) struct Theme {
    pub(super) ink: RGBColor,
    pub(super) faint: RGBColor,
    pub(super) line: RGBColor,
}

impl Theme {
    /// For a light background.
    pub(crate) fn light() -> Theme {
        Theme { ink: rgb(INK.0), faint: rgb(FAINT.0), line: rgb(LINE.0) }
    }

    /// That of a curve; after eight they repeat.
    pub(super) fn colour(&self, index: usize) -> RGBColor {
        rgb(curve(index).0)
    }

    #[cfg(test)]
    pub(super) fn hex(&self, index: usize) -> String {
        let RGBColor(r, g, b) = self.colour(index);
        format!("#{r:02X}{g:02X}{b:02X}")
    }
}

fn rgb(hex: &str) -> RGBColor {
    let part = |from: usize| hex.get(from..from + 2).and_then(|part| u8::from_str_radix(part, 16).ok());
    RGBColor(part(1).unwrap_or(0), part(3).unwrap_or(0), part(5).unwrap_or(0))
}
