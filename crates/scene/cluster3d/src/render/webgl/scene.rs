//! Paints the scene in three passes: the mirrored copy below the floor, the solids, and whatever is translucent.

use bevy::prelude::{Rect, UVec2};
use bytemuck::Pod;
use web_sys::{WebGl2RenderingContext as Context, WebGlBuffer, WebGlProgram};

use super::gl::Gl;
use super::list::{List, Shape};
use crate::camera::Projection;
use crate::palette::{Finish, MATERIAL_COUNT};
use crate::render::picture::Picture;
use crate::render::quality::Quality;
use crate::render::record::{Block, Curtain, Glow, Segment, Triangle};
use crate::render::uniforms::{Eye, Materials};

/// The binding points of the uniform blocks.
const EYE: u32 = 0;
const MATERIALS: u32 = 1;

/// The buffers of one picture.
struct Lists {
    blocks: List,
    triangles: List,
    shadows: List,
    reflections: List,
    curtains: List,
    segments: List,
    halos: List,
    eye: Uniform<Eye>,
}

pub struct ScenePainter {
    /// For the cluster, and for a second one beside it.
    lists: [Lists; 2],
    programs: Programs,
    materials: Uniform<Materials>,
}

struct Programs {
    block: WebGlProgram,
    mirrored_block: WebGlProgram,
    triangle: WebGlProgram,
    curtain: WebGlProgram,
    line: WebGlProgram,
    glow: WebGlProgram,
}

/// Concatenates the shared shader source with a shader's own parts.
macro_rules! shader {
    ($($part:literal),*) => {
        &[include_str!("../../../shaders/common.glsl") $(, include_str!(concat!("../../../shaders/", $part)))*]
    };
}

impl Programs {
    fn new(gl: &Gl) -> Result<Self, String> {
        let mut head = format!("#version 300 es\n#define MATERIALS {MATERIAL_COUNT}\n");
        for (name, finish) in
            [("METAL", Finish::Metal), ("TILE", Finish::Tile), ("JOB", Finish::Job), ("GOLD", Finish::Gold)]
        {
            head += &format!("#define {name} {}\n", finish as u8);
        }
        let program = |defines: &str, vertex: &[&str], fragment: &[&str]| {
            let [vertex, fragment] =
                [vertex, fragment].map(|parts| format!("{head}{defines}{}", parts.concat()));
            gl.program(&vertex, &fragment)
        };
        let programs = Self {
            block: program("", shader!("solid.vert", "block.vert"), shader!("solid.frag"))?,
            mirrored_block: program(
                "#define MIRROR\n",
                shader!("solid.vert", "block.vert"),
                shader!("solid.frag"),
            )?,
            triangle: program("", shader!("solid.vert", "corner.vert"), shader!("solid.frag"))?,
            curtain: program("", shader!("curtain.vert"), shader!("curtain.frag"))?,
            line: program("", shader!("line.vert"), shader!("line.frag"))?,
            glow: program("", shader!("glow.vert"), shader!("glow.frag"))?,
        };
        let Self { block, mirrored_block, triangle, curtain, line, glow } = &programs;
        for program in [block, mirrored_block, triangle, curtain, line, glow] {
            gl.check(program)?;
            for (name, place) in [("Eye", EYE), ("Materials", MATERIALS)] {
                let index = gl.context.get_uniform_block_index(program, name);
                if index != Context::INVALID_INDEX {
                    gl.context.uniform_block_binding(program, index, place);
                }
            }
        }
        Ok(programs)
    }
}

impl Lists {
    fn new(gl: &Gl) -> Result<Self, String> {
        Ok(Self {
            eye: Uniform::new(gl, EYE)?,
            blocks: List::new::<Block>(gl, Shape::Cube)?,
            triangles: List::new::<Triangle>(gl, Shape::Triangle)?,
            shadows: List::new::<Glow>(gl, Shape::Strip)?,
            reflections: List::new::<Glow>(gl, Shape::Strip)?,
            curtains: List::new::<Curtain>(gl, Shape::Strip)?,
            segments: List::new::<Segment>(gl, Shape::Strip)?,
            halos: List::new::<Glow>(gl, Shape::Strip)?,
        })
    }

    /// Uploads what changed since the last frame.
    fn upload(&mut self, gl: &Gl, picture: &mut Picture) {
        self.blocks.upload(gl, &mut picture.blocks);
        self.triangles.upload(gl, &mut picture.triangles);
        self.shadows.upload(gl, &mut picture.shadows);
        self.reflections.upload(gl, &mut picture.reflections);
        self.curtains.upload(gl, &mut picture.curtains);
        self.segments.upload(gl, &mut picture.segments);
        self.halos.upload(gl, &mut picture.halos);
    }
}

impl ScenePainter {
    pub fn new(gl: &Gl) -> Result<Self, String> {
        Ok(Self {
            lists: [Lists::new(gl)?, Lists::new(gl)?],
            programs: Programs::new(gl)?,
            materials: Uniform::new(gl, MATERIALS)?,
        })
    }

    /// Draws every pass once with nothing visible. Drivers compile a pipeline on its first use, and this lets them do so
    /// while the app is still starting.
    pub fn warm_up(&self, gl: &Gl) {
        self.draw_passes(gl, &self.lists[0], [0.0; 4], Quality::Full);
        gl.context.flush();
    }

    /// Renders the scene onto an empty canvas of this size.
    pub fn paint(
        &mut self,
        gl: &Gl,
        picture: &mut Picture,
        projection: &Projection,
        size: UVec2,
        quality: Quality,
    ) {
        self.paint_lists(0, gl, picture, projection, size, quality);
    }

    /// Renders two clusters, each within its own part of the canvas, which is in logical pixels.
    pub fn paint_both(
        &mut self,
        gl: &Gl,
        both: [(&mut Picture, &Projection, Rect); 2],
        size: UVec2,
        quality: Quality,
    ) {
        gl.context.enable(Context::SCISSOR_TEST);
        for (index, (picture, projection, part)) in both.into_iter().enumerate() {
            let [min, max] =
                [part.min, part.max].map(|at| (at / projection.canvas * size.as_vec2()).round().as_ivec2());
            gl.context.scissor(min.x, size.y as i32 - max.y, max.x - min.x, max.y - min.y);
            self.paint_lists(index, gl, picture, projection, size, quality);
        }
        gl.context.disable(Context::SCISSOR_TEST);
    }

    fn paint_lists(
        &mut self,
        index: usize,
        gl: &Gl,
        picture: &mut Picture,
        projection: &Projection,
        size: UVec2,
        quality: Quality,
    ) {
        self.lists[index].upload(gl, picture);
        self.materials.set(gl, &picture.materials);
        self.lists[index].eye.set(gl, &Eye::new(projection, picture.rack_scale, picture.dimming, size));
        gl.context.viewport(0, 0, size.x as i32, size.y as i32);
        self.draw_passes(gl, &self.lists[index], picture.materials.background, quality);
    }

    fn draw_passes(&self, gl: &Gl, lists: &Lists, [red, green, blue, alpha]: [f32; 4], quality: Quality) {
        let (context, programs) = (&gl.context, &self.programs);
        let draw = |program, list: &List| {
            context.use_program(Some(program));
            list.draw(gl, quality);
        };
        context.bind_buffer_base(Context::UNIFORM_BUFFER, EYE, Some(&lists.eye.buffer));
        context.enable(Context::DEPTH_TEST);
        // Reversed Z: the nearest point has the greatest depth.
        context.depth_func(Context::GEQUAL);
        context.clear_depth(0.0);
        context.clear_color(red, green, blue, alpha);
        opaque(context);
        context.clear(Context::COLOR_BUFFER_BIT | Context::DEPTH_BUFFER_BIT);

        if quality == Quality::Full {
            context.cull_face(Context::FRONT);
            draw(&programs.mirrored_block, &lists.blocks);
            context.cull_face(Context::BACK);
            context.clear(Context::DEPTH_BUFFER_BIT);
        }
        draw(&programs.block, &lists.blocks);
        draw(&programs.triangle, &lists.triangles);

        translucent(context);
        context.blend_func(Context::ONE, Context::ONE_MINUS_SRC_ALPHA);
        if quality == Quality::Full {
            draw(&programs.glow, &lists.reflections);
        }
        draw(&programs.glow, &lists.shadows);
        if quality > Quality::NoHalos {
            context.blend_func(Context::ONE, Context::ONE_MINUS_SRC_COLOR);
            draw(&programs.glow, &lists.halos);
        }
        context.blend_func_separate(
            Context::SRC_ALPHA,
            Context::ONE_MINUS_SRC_ALPHA,
            Context::ONE,
            Context::ONE_MINUS_SRC_ALPHA,
        );
        draw(&programs.curtain, &lists.curtains);
        draw(&programs.line, &lists.segments);
    }
}

fn opaque(context: &Context) {
    context.enable(Context::CULL_FACE);
    context.disable(Context::BLEND);
    context.depth_mask(true);
}

fn translucent(context: &Context) {
    context.disable(Context::CULL_FACE);
    context.enable(Context::BLEND);
    context.depth_mask(false);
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
