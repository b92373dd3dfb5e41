//! A drawing as a file: SVG, where the reader's fonts are used, or PNG with a font that is built in.

use std::path::Path;

use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg;

use crate::failure::Failure;
use crate::{output, show};

/// As PNG, with two pixels for each of the drawing's, so that it is sharp on paper and on fine screens.
fn png(svg: &str) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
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
pub(crate) fn write(path: &Path, svg: &str) -> Result<(), Failure> {
    let as_png = path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("png"));
    // XML has no control characters.
    let svg = show::visible(svg);
    let drawn = if as_png { png(&svg) } else { Ok(svg.into_bytes()) };
    let failed = |source| Failure::Write { path: path.to_owned(), source };
    let bytes = drawn.map_err(|error| failed(std::io::Error::other(error.to_string())))?;
    output::replace(path, bytes)
}
