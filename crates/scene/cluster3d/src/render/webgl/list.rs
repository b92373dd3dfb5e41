//! A GPU buffer that mirrors an arena by uploading only the changed ranges.

use std::ops::Range;

use bytemuck::Zeroable;
use web_sys::{WebGl2RenderingContext as Context, WebGlBuffer, WebGlVertexArrayObject};

use super::cube::{CubeCorner, cube, plain_cube};
use super::gl::Gl;
use crate::render::arena::Arena;
use crate::render::quality::Quality;
use crate::render::record::Record;

/// Number of vertices in a triangle strip that forms a quad.
const STRIP: i32 = 4;

/// What a record is drawn as.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shape {
    Triangle,
    /// The shared box.
    Cube,
    /// A quad whose vertices the shader computes.
    Strip,
}

/// A GPU buffer of records.
pub(super) struct List {
    buffer: WebGlBuffer,
    array: WebGlVertexArrayObject,
    shape: Shape,
    /// The vertices of the chamfered and the plain box, if the shape is a box.
    boxes: [Range<i32>; 2],
    room: usize,
    count: i32,
}

impl List {
    /// Until the list follows an arena, it has one record of zeros, which covers no pixels.
    pub(super) fn new<T: Record>(gl: &Gl, shape: Shape) -> Result<Self, String> {
        let context = &gl.context;
        let array = context.create_vertex_array().ok_or("the WebGL context was lost")?;
        context.bind_vertex_array(Some(&array));
        let (mut first, mut boxes) = (0, [0..0, 0..0]);
        if shape == Shape::Cube {
            let mut cube = cube();
            let chamfered = cube.len() as i32;
            cube.extend(plain_cube());
            boxes = [0..chamfered, chamfered..cube.len() as i32];
            context.bind_buffer(Context::ARRAY_BUFFER, Some(&gl.buffer()?));
            context.buffer_data_with_u8_array(
                Context::ARRAY_BUFFER,
                bytemuck::cast_slice(&cube),
                Context::STATIC_DRAW,
            );
            gl.describe(0, CubeCorner::FIELDS, false);
            first = CubeCorner::FIELDS.len() as u32;
        }
        let buffer = gl.buffer()?;
        context.bind_buffer(Context::ARRAY_BUFFER, Some(&buffer));
        context.buffer_data_with_i32(Context::ARRAY_BUFFER, size_of::<T>() as i32, Context::DYNAMIC_DRAW);
        gl.describe(first, T::FIELDS, shape != Shape::Triangle);
        context.bind_vertex_array(None);
        Ok(Self { buffer, array, shape, boxes, room: 0, count: 1 })
    }

    /// Uploads the arena's changed ranges to the GPU.
    pub(super) fn upload<T: Record + Zeroable>(&mut self, gl: &Gl, arena: &mut Arena<T>) {
        let changes = arena.take_changes();
        let (gl, items, size) = (&gl.context, arena.items(), size_of::<T>());
        self.count = items.len() as i32;
        if changes.is_empty() && items.len() <= self.room {
            return;
        }
        gl.bind_buffer(Context::ARRAY_BUFFER, Some(&self.buffer));
        if items.len() > self.room {
            self.room = items.len().next_power_of_two();
            gl.buffer_data_with_i32(Context::ARRAY_BUFFER, (self.room * size) as i32, Context::DYNAMIC_DRAW);
            write(gl, 0, items);
        } else {
            changes.into_iter().for_each(|range| write(gl, range.start * size, &items[range]));
        }
    }

    /// Draws all records with the program in use.
    pub(super) fn draw(&self, gl: &Gl, quality: Quality) {
        if self.count == 0 {
            return;
        }
        let gl = &gl.context;
        gl.bind_vertex_array(Some(&self.array));
        match self.shape {
            Shape::Triangle => gl.draw_arrays(Context::TRIANGLES, 0, 3 * self.count),
            Shape::Cube => {
                let Range { start, end } = self.boxes[usize::from(!quality.has_chamfers())];
                gl.draw_arrays_instanced(Context::TRIANGLES, start, end - start, self.count);
            }
            Shape::Strip => gl.draw_arrays_instanced(Context::TRIANGLE_STRIP, 0, STRIP, self.count),
        }
    }
}

fn write<T: Record>(gl: &Context, at: usize, items: &[T]) {
    let bytes = bytemuck::cast_slice(items);
    gl.buffer_sub_data_with_i32_and_u8_array(Context::ARRAY_BUFFER, at as i32, bytes);
}
