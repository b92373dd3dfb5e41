//! Renders the panels from egui's meshes and textures.

use std::collections::BTreeMap;

use bevy::prelude::UVec2;
use bevy_egui::EguiRenderOutput;
use egui::epaint::{ImageData, ImageDelta, Primitive, Vertex};
use egui::{ClippedPrimitive, Rect, TextureFilter, TextureId};
use switchyard_cluster3d::render::{Field, Gl};
use web_sys::{
    WebGl2RenderingContext as Context, WebGlBuffer, WebGlProgram, WebGlTexture, WebGlUniformLocation,
    WebGlVertexArrayObject,
};

pub(super) struct PanelPainter {
    program: WebGlProgram,
    size: Option<WebGlUniformLocation>,
    array: WebGlVertexArrayObject,
    vertices: WebGlBuffer,
    indices: WebGlBuffer,
    textures: BTreeMap<TextureId, WebGlTexture>,
    /// The latest batches, reused until egui produces new output.
    pieces: Vec<Piece>,
}

/// Triangles that are drawn together.
struct Piece {
    texture: TextureId,
    clip: Rect,
    /// Where the triangles start in the index buffer.
    from: usize,
    to: usize,
}

impl PanelPainter {
    pub(super) fn new(gl: &Gl) -> Result<Self, String> {
        const HEAD: &str = "#version 300 es\n";
        let program = gl.program(
            &(HEAD.to_owned() + include_str!("../../../../assets/shaders/panel.vert")),
            &(HEAD.to_owned() + include_str!("../../../../assets/shaders/panel.frag")),
        )?;
        gl.check(&program)?;
        let context = &gl.context;
        let array = context.create_vertex_array().ok_or("the WebGL context was lost")?;
        let (vertices, indices) = (gl.buffer()?, gl.buffer()?);
        context.bind_vertex_array(Some(&array));
        context.bind_buffer(Context::ARRAY_BUFFER, Some(&vertices));
        gl.describe(0, &[Field::Floats(2), Field::Floats(2), Field::Unorm8x4], false);
        context.bind_buffer(Context::ELEMENT_ARRAY_BUFFER, Some(&indices));
        context.bind_vertex_array(None);
        let size = context.get_uniform_location(&program, "size");
        Ok(Self { program, size, array, vertices, indices, textures: BTreeMap::new(), pieces: Vec::new() })
    }

    /// Forgets the last panels, which [`paint`](Self::paint) repeats if it gets no new ones.
    pub(super) fn clear(&mut self) {
        self.pieces.clear();
    }

    /// Paints the panels over the scene. `window` is the size in pixels that egui assumes, and `size` is the
    /// render size.
    pub(super) fn paint(
        &mut self,
        gl: &Gl,
        output: &mut EguiRenderOutput,
        pixels_per_point: f32,
        window: UVec2,
        size: UVec2,
    ) {
        let EguiRenderOutput { paint_jobs, mut textures_delta } = std::mem::take(output);
        for (id, changes) in &textures_delta.set {
            changes.iter().for_each(|change| self.change(gl, *id, change));
        }
        let context = &gl.context;
        context.disable(Context::DEPTH_TEST);
        context.disable(Context::CULL_FACE);
        context.enable(Context::SCISSOR_TEST);
        context.enable(Context::BLEND);
        context.blend_func(Context::ONE, Context::ONE_MINUS_SRC_ALPHA);
        context.use_program(Some(&self.program));
        // A collapsed page has zero height.
        let points = window.max(UVec2::ONE).as_vec2() / pixels_per_point;
        context.uniform2f(self.size.as_ref(), points.x, points.y);
        context.bind_vertex_array(Some(&self.array));
        if !paint_jobs.is_empty() {
            let (vertices, indices, pieces) = joined(paint_jobs);
            self.pieces = pieces;
            for (kind, buffer, bytes) in [
                (Context::ARRAY_BUFFER, &self.vertices, bytemuck::cast_slice(&vertices)),
                (Context::ELEMENT_ARRAY_BUFFER, &self.indices, bytemuck::cast_slice(&indices)),
            ] {
                context.bind_buffer(kind, Some(buffer));
                context.buffer_data_with_u8_array(kind, bytes, Context::STREAM_DRAW);
            }
        }
        let scale = size.as_vec2() / points;
        for piece in &self.pieces {
            // The scissor rectangle is in whole pixels, measured from the bottom.
            let left = (piece.clip.min.x * scale.x).round().clamp(0.0, size.x as f32);
            let right = (piece.clip.max.x * scale.x).round().clamp(left, size.x as f32);
            let top = (piece.clip.min.y * scale.y).round().clamp(0.0, size.y as f32);
            let bottom = (piece.clip.max.y * scale.y).round().clamp(top, size.y as f32);
            let (width, height) = ((right - left) as i32, (bottom - top) as i32);
            let Some(texture) = self.textures.get(&piece.texture) else { continue };
            context.scissor(left as i32, size.y as i32 - bottom as i32, width, height);
            context.bind_texture(Context::TEXTURE_2D, Some(texture));
            let count = (piece.to - piece.from) as i32;
            let from = (piece.from * size_of::<u32>()) as i32;
            context.draw_elements_with_i32(Context::TRIANGLES, count, Context::UNSIGNED_INT, from);
        }
        context.bind_vertex_array(None);
        context.disable(Context::SCISSOR_TEST);
        for id in &textures_delta.free {
            context.delete_texture(self.textures.remove(id).as_ref());
        }
        textures_delta.clear();
    }

    /// Applies a full or partial texture update.
    fn change(&mut self, gl: &Gl, id: TextureId, change: &ImageDelta) {
        let (gl, kind) = (&gl.context, Context::TEXTURE_2D);
        let ImageData::Color(image) = &change.image;
        let [width, height] = image.size.map(|edge| edge as i32);
        let bytes = Some(bytemuck::cast_slice(image.pixels.as_slice()));
        let (format, part) = (Context::RGBA, Context::UNSIGNED_BYTE);
        // These calls fail only if egui supplies wrong sizes.
        if let Some([x, y]) = change.pos {
            gl.bind_texture(kind, self.textures.get(&id));
            let _ = gl.tex_sub_image_2d_with_i32_and_i32_and_u32_and_type_and_opt_u8_array(
                kind, 0, x as i32, y as i32, width, height, format, part, bytes,
            );
            return;
        }
        let Some(texture) = gl.create_texture() else { return };
        gl.bind_texture(kind, Some(&texture));
        let filter =
            |wanted| if wanted == TextureFilter::Nearest { Context::NEAREST } else { Context::LINEAR };
        for (name, value) in [
            (Context::TEXTURE_MIN_FILTER, filter(change.options.minification)),
            (Context::TEXTURE_MAG_FILTER, filter(change.options.magnification)),
            (Context::TEXTURE_WRAP_S, Context::CLAMP_TO_EDGE),
            (Context::TEXTURE_WRAP_T, Context::CLAMP_TO_EDGE),
        ] {
            gl.tex_parameteri(kind, name, value as i32);
        }
        let _ = gl.tex_image_2d_with_i32_and_i32_and_i32_and_format_and_type_and_opt_u8_array(
            kind,
            0,
            Context::RGBA8 as i32,
            width,
            height,
            0,
            format,
            part,
            bytes,
        );
        gl.delete_texture(self.textures.insert(id, texture).as_ref());
    }
}

/// Merges all meshes into one vertex list and one index list, batching adjacent meshes with the same render state.
fn joined(jobs: Vec<ClippedPrimitive>) -> (Vec<Vertex>, Vec<u32>, Vec<Piece>) {
    let (mut vertices, mut indices, mut pieces) = (Vec::new(), Vec::new(), Vec::<Piece>::new());
    for ClippedPrimitive { clip_rect, primitive } in jobs {
        let Primitive::Mesh(mesh) = primitive else { continue };
        let (first, from) = (vertices.len() as u32, indices.len());
        vertices.extend(mesh.vertices);
        indices.extend(mesh.indices.iter().map(|index| first + index));
        match pieces.last_mut().filter(|last| last.texture == mesh.texture_id && last.clip == clip_rect) {
            Some(last) => last.to = indices.len(),
            None => {
                pieces.push(Piece { texture: mesh.texture_id, clip: clip_rect, from, to: indices.len() });
            }
        }
    }
    (vertices, indices, pieces)
}
