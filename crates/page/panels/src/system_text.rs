//! Draws text that our fonts don't cover with the visitor's system fonts, so no alphabet has to be downloaded.
//!
//! egui lays such text out with blank glyphs of about the right width. After each pass, this plugin has the browser draw the
//! whole text into that room, which also takes care of joined letters and right-to-left order.

use std::collections::BTreeMap;

use egui::epaint::TextShape;
use egui::{
    Align, Color32, ColorImage, Context, FontFamily, FullOutput, Id, Mesh, Plugin, Rect, Shape,
    TextureHandle, TextureOptions, pos2, vec2,
};
use serde::Serialize;

use crate::fonts::{STRONG, covers};

/// The largest texture that every WebGL2 device supports.
const MAX_SIDE: f32 = 2_048.0;
/// Room for tall accents above and below the text, in logical pixels.
const MARGIN: f32 = 3.0;

/// What `web/shell/text/rasterize.mjs` draws. Lengths are in logical pixels.
#[derive(Debug, Serialize)]
pub struct TextImage<'a> {
    text: &'a str,
    size: f32,
    weight: u16,
    is_monospace: bool,
    color: String,
    /// The horizontal alignment, from 0 for left to 1 for right.
    align: f32,
    /// Whether the text may end in an ellipsis.
    is_elided: bool,
    /// The baseline of each line, measured from the top of the image.
    baselines: Vec<f32>,
    scale: f32,
    pub pixels: [usize; 2],
}

/// Returns RGBA bytes, row by row.
type Rasterizer = Box<dyn Fn(&TextImage<'_>) -> Vec<u8> + Send + Sync>;

#[expect(missing_debug_implementations, reason = "it holds a closure")]
pub struct SystemText {
    rasterize: Rasterizer,
    /// The textures of this pass and of the last one. A texture that a pass doesn't use is freed.
    textures: BTreeMap<u64, TextureHandle>,
    previous: BTreeMap<u64, TextureHandle>,
}

impl SystemText {
    pub fn new(rasterize: Rasterizer) -> Self {
        SystemText { rasterize, textures: BTreeMap::new(), previous: BTreeMap::new() }
    }

    fn replace(&mut self, ctx: &Context, shape: &mut Shape, clip: Rect) {
        match shape {
            Shape::Vec(shapes) => shapes.iter_mut().for_each(|shape| self.replace(ctx, shape, clip)),
            Shape::Text(text) if !text.galley.is_ascii() && !text.galley.chars().all(covers) => {
                let Some(image) = self.image(ctx, text, clip) else { return };
                // The original stays without its glyphs, because it also draws the selection and the underline.
                text.override_text_color = Some(Color32::TRANSPARENT);
                *shape = Shape::Vec(vec![shape.clone(), image.into()]);
            }
            _ => {}
        }
    }

    fn image(&mut self, ctx: &Context, shape: &TextShape, clip: Rect) -> Option<Mesh> {
        let (galley, format) = (&shape.galley, &shape.galley.job.sections.first()?.format);
        let rect = galley.rect.translate(shape.pos.to_vec2()).expand2(vec2(0.0, MARGIN));
        if !rect.intersects(clip) || rect.width() < 1.0 {
            return None;
        }
        let own_color = Some(format.color).filter(|color| *color != Color32::PLACEHOLDER);
        let color = shape.override_text_color.or(own_color).unwrap_or(shape.fallback_color);
        let [red, green, blue, alpha] = color.to_srgba_unmultiplied();
        let scale = galley.pixels_per_point.min(MAX_SIDE / rect.size().max_elem());
        let pixels = (rect.size() * scale).round().max(vec2(1.0, 1.0));
        let baselines = galley
            .rows
            .iter()
            .map(|row| MARGIN + row.pos.y + row.glyphs.first().map_or(0.0, |glyph| glyph.font_ascent));
        let wanted = TextImage {
            text: galley.text(),
            size: format.font_id.size,
            weight: match &format.font_id.family {
                FontFamily::Name(name) if **name == *STRONG => 600,
                FontFamily::Name(_) => 500,
                _ => 400,
            },
            is_monospace: format.font_id.family == FontFamily::Monospace,
            color: format!("rgb({red} {green} {blue})"),
            align: Align::to_factor(galley.job.halign),
            is_elided: galley.elided,
            baselines: baselines.collect(),
            scale,
            pixels: [pixels.x as usize, pixels.y as usize],
        };
        let key = Id::new((&galley.job, &wanted.color, wanted.pixels)).value();
        let texture = self.textures.entry(key).or_insert_with(|| {
            self.previous.remove(&key).unwrap_or_else(|| {
                let image = ColorImage::from_rgba_unmultiplied(wanted.pixels, &(self.rasterize)(&wanted));
                ctx.load_texture("system text", image, TextureOptions::LINEAR)
            })
        });
        let mut mesh = Mesh::with_texture(texture.id());
        mesh.add_rect_with_uv(
            Rect::from_min_size((rect.min * scale).round() / scale, pixels / scale),
            Rect::from_min_max(pos2(0.0, 0.0), pos2(1.0, 1.0)),
            Color32::from_white_alpha(alpha).gamma_multiply(shape.opacity_factor),
        );
        Some(mesh)
    }
}

impl Plugin for SystemText {
    fn debug_name(&self) -> &'static str {
        "system text"
    }

    fn output_hook(&mut self, ctx: &Context, output: &mut FullOutput) {
        self.previous = std::mem::take(&mut self.textures);
        for clipped in &mut output.shapes {
            self.replace(ctx, &mut clipped.shape, clipped.clip_rect);
        }
        self.previous.clear();
        // egui has already collected this pass's textures.
        output.textures_delta.append(ctx.tex_manager().write().take_delta());
    }
}
