//! Paints the scene: the shadow map where it no longer fits, what hides, then what one sees through.

use bevy::prelude::UVec2;
use bytemuck::Pod;
use egui::ecolor::gamma_from_linear;
use web_sys::{WebGl2RenderingContext as Context, WebGlBuffer, WebGlFramebuffer, WebGlProgram, WebGlTexture};

use super::gl::Gl;
use super::list::{List, Shape};
use crate::camera::Sight;
use crate::render::picture::Picture;
use crate::render::record::{Block, Curtain, Halo, Segment, Triangle};
use crate::render::uniforms::{Dimming, Eye, MOST_SPOTS, Materials, SHADOW_MAP};
use crate::theme::palette::{MATERIAL_COUNT, MaterialId};

/// Where the shaders find eye and paints.
const EYE: u32 = 0;
const MATERIALS: u32 = 1;
const DIMMING: u32 = 2;

pub(super) struct ScenePainter {
    blocks: List,
    triangles: List,
    ghosts: List,
    curtains: List,
    segments: List,
    halos: List,
    programs: Programs,
    eye: Uniform<Eye>,
    materials: Uniform<Materials>,
    dimming: Uniform<Dimming>,
    shadows: Shadows,
    /// Whether the shadow map no longer fits the scene.
    stale: bool,
}

/// One program for each list and pass.
struct Programs {
    block: WebGlProgram,
    corner: WebGlProgram,
    ground: WebGlProgram,
    curtain: WebGlProgram,
    line: WebGlProgram,
    halo: WebGlProgram,
    block_shadow: WebGlProgram,
    corner_shadow: WebGlProgram,
}

/// The text of a shader: what all share, and its own parts.
macro_rules! shader {
    ($($part:literal),*) => {
        &[include_str!("../../../assets/shaders/common.glsl") $(, include_str!(concat!("../../../assets/shaders/", $part)))*]
    };
}

impl Programs {
    fn new(gl: &Gl) -> Result<Self, String> {
        let head = format!(
            "#version 300 es\n#define HUES {MATERIAL_COUNT}\n#define SPOTS {MOST_SPOTS}\n#define FLOOR {}\n#define WALL {}\n#define TRAFFIC {}\n",
            MaterialId::Floor.index(),
            MaterialId::CutWall.index(),
            MaterialId::Traffic.index()
        );
        let text = |parts: &[&str]| head.clone() + &parts.concat();
        let program = |vertex: &[&str], fragment: &[&str]| gl.program(&text(vertex), &text(fragment));
        let nothing: &[&str] = &["precision highp float;\nvoid main() {}\n"];
        let programs = Self {
            block: program(
                shader!("matte.vert", "block.glsl", "block.vert"),
                shader!("matte.frag", "solid.frag"),
            )?,
            corner: program(shader!("matte.vert", "corner.vert"), shader!("matte.frag", "solid.frag"))?,
            ground: program(shader!("matte.vert", "ground.vert"), shader!("matte.frag", "ground.frag"))?,
            curtain: program(shader!("curtain.vert"), shader!("curtain.frag"))?,
            line: program(shader!("line.vert"), shader!("line.frag"))?,
            halo: program(shader!("halo.vert"), shader!("halo.frag"))?,
            block_shadow: program(shader!("block.glsl", "block_shadow.vert"), nothing)?,
            corner_shadow: program(shader!("corner_shadow.vert"), nothing)?,
        };
        for program in programs.all() {
            gl.check(program)?;
            for (name, place) in [("Eye", EYE), ("Paints", MATERIALS), ("Dimming", DIMMING)] {
                let index = gl.context.get_uniform_block_index(program, name);
                if index != Context::INVALID_INDEX {
                    gl.context.uniform_block_binding(program, index, place);
                }
            }
        }
        Ok(programs)
    }

    fn all(&self) -> [&WebGlProgram; 8] {
        let Self { block, corner, ground, curtain, line, halo, block_shadow, corner_shadow } = self;
        [block, corner, ground, curtain, line, halo, block_shadow, corner_shadow]
    }
}

impl ScenePainter {
    pub(super) fn new(gl: &Gl) -> Result<Self, String> {
        Ok(Self {
            blocks: List::new::<Block>(gl, Shape::Cube)?,
            triangles: List::new::<Triangle>(gl, Shape::Triangle)?,
            ghosts: List::new::<Block>(gl, Shape::Cube)?,
            curtains: List::new::<Curtain>(gl, Shape::Strip)?,
            segments: List::new::<Segment>(gl, Shape::Strip)?,
            halos: List::new::<Halo>(gl, Shape::Strip)?,
            programs: Programs::new(gl)?,
            eye: Uniform::new(gl, EYE)?,
            materials: Uniform::new(gl, MATERIALS)?,
            dimming: Uniform::new(gl, DIMMING)?,
            shadows: Shadows::new(gl)?,
            stale: true,
        })
    }

    /// Paints all of it onto an empty canvas of this size.
    pub(super) fn paint(&mut self, gl: &Gl, picture: &mut Picture, sight: &Sight, size: UVec2) {
        self.follow(gl, picture, sight, size);
        let context = &gl.context;
        context.enable(Context::DEPTH_TEST);
        context.enable(Context::CULL_FACE);
        context.disable(Context::BLEND);
        context.depth_mask(true);
        if std::mem::take(&mut self.stale) {
            self.cast(gl);
        }
        context.bind_texture(Context::TEXTURE_2D, Some(&self.shadows.map));
        context.viewport(0, 0, size.x as i32, size.y as i32);
        // The nearest has the greatest depth.
        context.depth_func(Context::GEQUAL);
        context.clear_depth(0.0);
        let [red, green, blue] = picture.environment.background.to_array().map(gamma_from_linear);
        context.clear_color(red, green, blue, 1.0);
        context.clear(Context::COLOR_BUFFER_BIT | Context::DEPTH_BUFFER_BIT);
        self.draw(gl, &self.programs.block, &self.blocks);
        self.draw(gl, &self.programs.corner, &self.triangles);
        context.use_program(Some(&self.programs.ground));
        List::draw_bare(gl);
        // What one sees through hides nothing.
        context.depth_mask(false);
        context.enable(Context::BLEND);
        context.blend_func(Context::SRC_ALPHA, Context::ONE_MINUS_SRC_ALPHA);
        self.draw(gl, &self.programs.block, &self.ghosts);
        context.disable(Context::CULL_FACE);
        self.draw(gl, &self.programs.curtain, &self.curtains);
        self.draw(gl, &self.programs.line, &self.segments);
        context.blend_func(Context::ONE, Context::ONE);
        self.draw(gl, &self.programs.halo, &self.halos);
    }

    /// Writes what changed since the last frame.
    fn follow(&mut self, gl: &Gl, picture: &mut Picture, sight: &Sight, size: UVec2) {
        self.stale |=
            self.blocks.follow(gl, &mut picture.blocks) | self.triangles.follow(gl, &mut picture.triangles);
        self.ghosts.follow(gl, &mut picture.ghosts);
        self.curtains.follow(gl, &mut picture.curtains);
        self.segments.follow(gl, &mut picture.segments);
        self.halos.follow(gl, &mut picture.halos);
        self.materials.set(gl, &picture.materials);
        self.dimming.set(gl, &picture.dimming);
        let eye = Eye::new(sight, &picture.environment, size);
        self.stale |= self.eye.value.is_none_or(|old| !old.is_lit_as(&eye));
        self.eye.set(gl, &eye);
    }

    fn draw(&self, gl: &Gl, program: &WebGlProgram, list: &List) {
        gl.context.use_program(Some(program));
        list.draw(gl);
    }

    /// Draws the shadow map: what the light sees first.
    fn cast(&self, gl: &Gl) {
        let context = &gl.context;
        context.bind_texture(Context::TEXTURE_2D, None);
        context.bind_framebuffer(Context::FRAMEBUFFER, Some(&self.shadows.frame));
        context.viewport(0, 0, SHADOW_MAP as i32, SHADOW_MAP as i32);
        context.depth_func(Context::LEQUAL);
        context.clear_depth(1.0);
        context.clear(Context::DEPTH_BUFFER_BIT);
        context.enable(Context::POLYGON_OFFSET_FILL);
        context.polygon_offset(1.5, 2.0);
        self.draw(gl, &self.programs.block_shadow, &self.blocks);
        self.draw(gl, &self.programs.corner_shadow, &self.triangles);
        context.disable(Context::POLYGON_OFFSET_FILL);
        context.bind_framebuffer(Context::FRAMEBUFFER, None);
    }
}

/// Values that all shaders read.
struct Uniform<T> {
    buffer: WebGlBuffer,
    value: Option<T>,
}

impl<T: Pod + PartialEq> Uniform<T> {
    fn new(gl: &Gl, place: u32) -> Result<Self, String> {
        let buffer = gl.buffer()?;
        gl.context.bind_buffer(Context::UNIFORM_BUFFER, Some(&buffer));
        gl.context.buffer_data_with_i32(
            Context::UNIFORM_BUFFER,
            size_of::<T>() as i32,
            Context::DYNAMIC_DRAW,
        );
        gl.context.bind_buffer_base(Context::UNIFORM_BUFFER, place, Some(&buffer));
        Ok(Self { buffer, value: None })
    }

    fn set(&mut self, gl: &Gl, value: &T) {
        if self.value.as_ref() == Some(value) {
            return;
        }
        self.value = Some(*value);
        gl.context.bind_buffer(Context::UNIFORM_BUFFER, Some(&self.buffer));
        let bytes = bytemuck::bytes_of(value);
        gl.context.buffer_sub_data_with_i32_and_u8_array(Context::UNIFORM_BUFFER, 0, bytes);
    }
}

/// The shadow map.
struct Shadows {
    map: WebGlTexture,
    frame: WebGlFramebuffer,
}

impl Shadows {
    fn new(gl: &Gl) -> Result<Self, String> {
        let gl = &gl.context;
        let map = gl.create_texture().ok_or("the WebGL context was lost")?;
        let kind = Context::TEXTURE_2D;
        gl.bind_texture(kind, Some(&map));
        gl.tex_storage_2d(kind, 1, Context::DEPTH_COMPONENT24, SHADOW_MAP as i32, SHADOW_MAP as i32);
        for (name, value) in [
            // WebGL leaves linear filtering of a depth texture undefined, so the shader blends the samples.
            (Context::TEXTURE_MIN_FILTER, Context::NEAREST),
            (Context::TEXTURE_MAG_FILTER, Context::NEAREST),
            (Context::TEXTURE_WRAP_S, Context::CLAMP_TO_EDGE),
            (Context::TEXTURE_WRAP_T, Context::CLAMP_TO_EDGE),
            (Context::TEXTURE_COMPARE_MODE, Context::COMPARE_REF_TO_TEXTURE),
            (Context::TEXTURE_COMPARE_FUNC, Context::LEQUAL),
        ] {
            gl.tex_parameteri(kind, name, value as i32);
        }
        let frame = gl.create_framebuffer().ok_or("the WebGL context was lost")?;
        gl.bind_framebuffer(Context::FRAMEBUFFER, Some(&frame));
        let depth = Context::DEPTH_ATTACHMENT;
        gl.framebuffer_texture_2d(Context::FRAMEBUFFER, depth, kind, Some(&map), 0);
        gl.bind_framebuffer(Context::FRAMEBUFFER, None);
        gl.bind_texture(kind, None);
        Ok(Self { map, frame })
    }
}
