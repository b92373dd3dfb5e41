//! A drawing as a file: SVG, where the reader's fonts are used, or PNG with a font that is built in.

use std::path::Path;
use std::sync::Once;

use plotters::coord::Shift;
use plotters::prelude::*;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg;

use crate::failure::Failure;
use crate::{output, show};

/// Why a drawing failed. Memory and strings take everything, so that only an area too small for it does.
pub(crate) type Failed = Box<dyn std::error::Error>;

/// What can be drawn.
pub(crate) trait Drawing {
    fn size(&self) -> (u32, u32);

    fn draw<B: DrawingBackend>(&self, area: &DrawingArea<B, Shift>) -> Result<(), Failed>
    where
        B::ErrorType: 'static;
}

/// plotters measures text by a font of ours; that there is one is known here only.
fn fonts() {
    static READY: Once = Once::new();
    READY.call_once(|| {
        // A font that can't be read would show in every test of a picture.
        let _ = plotters::style::register_font(
            "sans-serif",
            FontStyle::Normal,
            epaint_default_fonts::UBUNTU_LIGHT,
        );
    });
}

/// As SVG.
pub(crate) fn svg(drawing: &impl Drawing) -> Result<String, Failed> {
    fonts();
    let mut page = String::new();
    let root = SVGBackend::with_string(&mut page, drawing.size()).into_drawing_area();
    drawing.draw(&root)?;
    root.present()?;
    drop(root);
    Ok(page)
}

/// As PNG, with two pixels for each of the drawing's, so that it is sharp on paper and on fine screens.
fn png(svg: &str) -> Result<Vec<u8>, Failed> {
    const SCALE: u8 = 2;
    let mut options = usvg::Options::default();
    let fonts = options.fontdb_mut();
    fonts.load_font_data(epaint_default_fonts::UBUNTU_LIGHT.to_vec());
    let family = fonts.faces().next().and_then(|face| face.families.first()).map(|(name, _)| name.clone());
    fonts.set_sans_serif_family(family.unwrap_or_default());
    let tree = usvg::Tree::from_str(svg, &options)?;
    let (width, height) = tree.size().to_int_size().dimensions();
    let pixels = Pixmap::new(width * u32::from(SCALE), height * u32::from(SCALE));
    let mut pixels = pixels.ok_or("the chart is too large for PNG; use a .svg file name")?;
    let scale = Transform::from_scale(SCALE.into(), SCALE.into());
    resvg::render(&tree, scale, &mut pixels.as_mut());
    Ok(pixels.encode_png()?)
}

/// Writes it as the file is named: `.png`, or else SVG.
pub(crate) fn write(path: &Path, svg: Result<String, Failed>) -> Result<(), Failure> {
    let as_png = path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("png"));
    // XML has no control characters.
    let svg = svg.map(|svg| show::visible(&svg));
    let drawn = svg.and_then(|svg| if as_png { png(&svg) } else { Ok(svg.into_bytes()) });
    let failed = |source| Failure::Write { path: path.to_owned(), source };
    let bytes = drawn.map_err(|error| failed(std::io::Error::other(error.to_string())))?;
    output::replace(path, bytes)
}
