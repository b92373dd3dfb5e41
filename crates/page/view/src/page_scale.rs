//! The page's scale factor, based on the user's text size and projector mode.

/// Projector mode enlarges until the page is this wide or this high, in logical pixels: Details still fits beside the scene.
const PROJECTED: (f32, f32) = (1_152.0, 640.0);
/// A larger window shows the same page enlarged, or its text would be lost beside the scene.
const LARGE: (f32, f32) = (1_600.0, 800.0);
/// The panels need this width and this height.
const SMALLEST: (f32, f32) = (320.0, 340.0);

/// CSS pixels per logical pixel, given the page size in CSS pixels. `text_size` is 1 for the browser's default.
pub fn page_scale((width, height): (f32, f32), text_size: f32, projector: bool) -> f32 {
    let projected = if projector { (width / PROJECTED.0).min(height / PROJECTED.1).max(1.0) } else { 0.0 };
    let large = (width / LARGE.0).min(height / LARGE.1);
    let most = (width / SMALLEST.0).min(height / SMALLEST.1).max(1.0);
    text_size.max(projected).max(if large > 1.0 { large } else { 0.0 }).min(most)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_grows_as_far_as_its_panels_fit() {
        for (size, text_size, projector, logical_width) in [
            ((1_600.0, 900.0), 1.0, false, 1_600.0),
            ((1_920.0, 960.0), 1.0, false, 1_600.0),
            ((3_440.0, 1_200.0), 1.0, false, 2_293.3),
            ((1_920.0, 1_080.0), 1.0, true, 1_152.0),
            ((3_840.0, 2_160.0), 1.0, true, 1_152.0),
            ((1_920.0, 960.0), 1.0, true, 1_280.0),
            ((1_920.0, 1_080.0), 2.0, true, 960.0),
            ((800.0, 450.0), 1.0, true, 800.0),
            ((390.0, 844.0), 2.0, false, 320.0),
            ((800.0, 425.0), 2.0, false, 640.0),
        ] {
            let width = size.0 / page_scale(size, text_size, projector);
            assert!((width - logical_width).abs() < 0.1, "{size:?}: {width}");
        }
    }
}
