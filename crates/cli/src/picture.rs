//! Writes a drawing as SVG, which uses the viewer's fonts, or as PNG with an embedded font.

use std::path::Path;

use crate::failure::Failure;
use crate::output::Output;
use crate::show;

/// The keyword and the text of the chunk that marks our PNG files.
const SOFTWARE: [&str; 2] = ["Software", "Switchyard"];

/// Renders a PNG at 2× scale, so that it is sharp in print and on high-DPI screens.
#[cfg(feature = "png")]
fn png(svg: &str) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
    use resvg::tiny_skia::{Pixmap, Transform};
    use resvg::usvg;

    const SCALE: u8 = 2;
    let mut fonts = usvg::fontdb::Database::new();
    fonts.load_font_data(epaint_default_fonts::UBUNTU_LIGHT.to_vec());
    let family = fonts.faces().next().and_then(|face| face.families.first()).map(|(name, _)| name.clone());
    fonts.set_sans_serif_family(family.unwrap_or_default());
    let font = usvg::FontdbResolver::new(|| fonts);
    let resolvers = usvg::Resolvers { font: &font, ..usvg::Resolvers::default() };
    let tree = usvg::Tree::from_str(svg, &usvg::Options::default(), &resolvers)?;
    let (width, height) = tree.size().to_int_size().dimensions();
    let pixels = Pixmap::new(width * u32::from(SCALE), height * u32::from(SCALE));
    let mut pixels = pixels.ok_or("the chart is too large for PNG; use a .svg file name")?;
    let scale = Transform::from_scale(SCALE.into(), SCALE.into());
    resvg::render(&tree, scale, &mut pixels.as_mut());
    let mut bytes = Vec::new();
    let mut encoder = png::Encoder::new(&mut bytes, pixels.width(), pixels.height());
    encoder.set_color(png::ColorType::Rgba);
    // Most rows of a chart repeat the one above, so trying every filter gains nothing.
    encoder.set_filter(png::Filter::Up);
    encoder.add_text_chunk(SOFTWARE[0].to_owned(), SOFTWARE[1].to_owned())?;
    encoder.write_header()?.write_image_data(&pixels.take_demultiplied())?;
    Ok(bytes)
}

fn is_png(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("png"))
}

/// Fails if this build can't write the file's format.
pub(crate) fn check_format(path: &Path) -> Result<(), Failure> {
    if is_png(path) && !cfg!(feature = "png") {
        return Err(Failure::MissingFeature { task: "writing PNG instead of SVG", feature: "png" });
    }
    Ok(())
}

/// Whether a file that starts with `head` came from [`write()`].
pub(crate) fn is_written(head: &str) -> bool {
    switchyard_drawing::svg::is_document(head) || head.contains(&format!("tEXt{}", SOFTWARE.join("\0")))
}

/// Writes a PNG if the file name ends in `.png`, and an SVG otherwise.
pub(crate) fn write(output: &Output, svg: &str) -> Result<(), Failure> {
    // XML doesn't allow control characters.
    let svg = show::visible(svg);
    #[cfg(feature = "png")]
    if is_png(output.path()) {
        let bytes = png(&svg).map_err(|error| output.failed(std::io::Error::other(error.to_string())))?;
        return output.replace(bytes);
    }
    output.replace(svg.into_bytes())
}
