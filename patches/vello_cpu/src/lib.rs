//! The calls with which epaint fills a glyph's outline in white, answered by `ab_glyph_rasterizer`.
//!
//! The real crate links gradients, images, filters and blending, 1.5 MB of the page's module. If epaint comes to call more, it won't compile.

use ab_glyph_rasterizer::{Rasterizer, point};
pub use kurbo;
use kurbo::{Affine, BezPath, PathEl, Point};

/// How far the lines of a curve may lie from it, in pixels.
const TOLERANCE: f64 = 0.05;

pub mod color {
    pub struct Srgb;
    pub struct OpaqueColor<Space>(Space);

    impl OpaqueColor<Srgb> {
        pub const WHITE: Self = OpaqueColor(Srgb);
    }
}

#[derive(Default)]
pub struct Resources;

impl Resources {
    pub fn new() -> Self {
        Resources
    }
}

/// Premultiplied RGBA, row by row.
pub struct Pixmap(Vec<[u8; 4]>);

impl Pixmap {
    pub fn new(width: u16, height: u16) -> Self {
        Pixmap(vec![[0; 4]; usize::from(width) * usize::from(height)])
    }

    pub fn data_as_u8_slice(&self) -> &[u8] {
        self.0.as_flattened()
    }
}

pub struct RenderContext {
    rasterizer: Rasterizer,
    transform: Affine,
}

impl RenderContext {
    pub fn new(width: u16, height: u16) -> Self {
        // A spare column on the left: rounding can put an edge just outside, where its coverage would be lost.
        RenderContext {
            rasterizer: Rasterizer::new(usize::from(width) + 1, height.into()),
            transform: Affine::IDENTITY,
        }
    }

    pub fn set_transform(&mut self, transform: Affine) {
        self.transform = transform;
    }

    /// White is the only colour that can be made.
    pub fn set_paint(&mut self, _: color::OpaqueColor<color::Srgb>) {}

    /// Every contour must be closed, as those of glyphs are.
    pub fn fill_path(&mut self, path: &BezPath) {
        let pixel = |at: Point| point(at.x as f32 + 1.0, at.y as f32);
        let (mut first, mut last) = (Point::ZERO, Point::ZERO);
        kurbo::flatten(path.iter().map(|element| self.transform * element), TOLERANCE, |element| {
            let to = element.end_point().unwrap_or(first);
            match element {
                PathEl::MoveTo(_) => first = to,
                _ => self.rasterizer.draw_line(pixel(last), pixel(to)),
            }
            last = to;
        });
    }

    pub fn render(&self, pixmap: &mut Pixmap, _: &mut Resources) {
        let mut pixels = pixmap.0.iter_mut();
        self.rasterizer.for_each_pixel_2d(|x, _, coverage| {
            if x > 0
                && let Some(pixel) = pixels.next()
            {
                *pixel = [(coverage * 255.0).round() as u8; 4];
            }
        });
    }
}
