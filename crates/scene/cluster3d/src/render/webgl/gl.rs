//! A minimal wrapper around the browser's graphics context.

use std::cell::Cell;

use bevy::prelude::{UVec2, Vec2};
use web_sys::wasm_bindgen::JsCast as _;
use web_sys::{HtmlCanvasElement, WebGl2RenderingContext as Context, WebGlBuffer, WebGlProgram, WebGlShader};

use crate::render::record::Field;

/// The longest edge of the 3D picture in pixels, since a laptop GPU can't fill the largest screens.
const MAX_SCENE_EDGE: u32 = 3_840;
/// The longest edge of the canvas, which keeps text sharp on a 6K display.
const MAX_CANVAS_EDGE: u32 = 6_144;

fn shrunk_to(size: UVec2, max_edge: u32) -> UVec2 {
    let longest = size.max_element().max(1);
    (size * longest.min(max_edge) / longest).max(UVec2::ONE)
}

/// The canvas and its rendering context.
pub struct Gl {
    pub context: Context,
    canvas: HtmlCanvasElement,
    max_edge: Cell<u32>,
}

impl Field {
    /// The component count, component type, normalized flag and size in bytes.
    const fn shape(self) -> (i32, u32, bool, i32) {
        match self {
            Self::Floats(count) => (count, Context::FLOAT, false, 4 * count),
            Self::Unorm8x4 => (4, Context::UNSIGNED_BYTE, true, 4),
            Self::Snorm8x4 => (4, Context::BYTE, true, 4),
            Self::Snorm16x4 => (4, Context::SHORT, true, 8),
        }
    }
}

impl Gl {
    /// The context may belong to an `OffscreenCanvas`, which has the same `width` and `height`.
    pub fn new(context: Context) -> Self {
        let supported =
            context.get_parameter(Context::MAX_RENDERBUFFER_SIZE).ok().and_then(|edge| edge.as_f64());
        let max_edge = supported.map_or(MAX_SCENE_EDGE, |edge| MAX_CANVAS_EDGE.min(edge as u32));
        Self {
            canvas: context.canvas().unwrap_or_default().unchecked_into(),
            context,
            max_edge: max_edge.into(),
        }
    }

    /// The size at which to draw a 3D picture that would ideally have this size.
    pub fn scene_size(wanted: UVec2) -> UVec2 {
        shrunk_to(wanted, MAX_SCENE_EDGE)
    }

    /// The canvas's size in pixels.
    pub fn size(&self) -> UVec2 {
        UVec2::new(self.canvas.width(), self.canvas.height())
    }

    /// Resizes the canvas to the window, within reason, and returns its size.
    pub fn fit(&self, window: UVec2) -> UVec2 {
        let size = shrunk_to(window, self.max_edge.get());
        if self.size() != size {
            self.canvas.set_width(size.x);
            self.canvas.set_height(size.y);
            // A browser may allocate less than it was asked for, which would crop the picture.
            let allocated = Vec2::new(
                self.context.drawing_buffer_width() as f32,
                self.context.drawing_buffer_height() as f32,
            );
            let share = (allocated / size.as_vec2()).min_element();
            let edge = (share * size.max_element() as f32) as u32;
            if (1..size.max_element()).contains(&edge) && !self.context.is_context_lost() {
                self.max_edge.set(edge);
                return self.fit(window);
            }
        }
        size
    }

    /// Starts compiling a shader program without waiting for it. [`Gl::check`] reports any errors.
    pub fn program(&self, vertex: &str, fragment: &str) -> Result<WebGlProgram, String> {
        let gl = &self.context;
        let program = gl.create_program().ok_or("the WebGL context was lost")?;
        for (kind, source) in [(Context::VERTEX_SHADER, vertex), (Context::FRAGMENT_SHADER, fragment)] {
            let shader: WebGlShader = gl.create_shader(kind).ok_or("the WebGL context was lost")?;
            gl.shader_source(&shader, source);
            gl.compile_shader(&shader);
            gl.attach_shader(&program, &shader);
        }
        gl.link_program(&program);
        Ok(program)
    }

    /// Waits for a program to link, and returns the error if it fails.
    pub fn check(&self, program: &WebGlProgram) -> Result<(), String> {
        let gl = &self.context;
        if gl.get_program_parameter(program, Context::LINK_STATUS).is_truthy() {
            return Ok(());
        }
        let shaders = gl.get_attached_shaders(program).unwrap_or_default();
        let said = shaders.iter().filter_map(|shader| gl.get_shader_info_log(shader.unchecked_ref()));
        Err(said.chain(gl.get_program_info_log(program)).collect())
    }

    /// A buffer for vertices or uniforms.
    pub fn buffer(&self) -> Result<WebGlBuffer, String> {
        self.context.create_buffer().ok_or_else(|| "the WebGL context was lost".to_owned())
    }

    /// Sets up vertex attributes for the bound buffer, starting at location `first`. They are per instance if
    /// `each_thing` is set, and per vertex otherwise.
    pub fn describe(&self, first: u32, fields: &[Field], each_thing: bool) {
        let gl = &self.context;
        let stride = fields.iter().map(|field| field.shape().3).sum();
        let mut offset = 0;
        for (location, field) in (first..).zip(fields) {
            let (count, kind, share, bytes) = field.shape();
            gl.enable_vertex_attrib_array(location);
            gl.vertex_attrib_pointer_with_i32(location, count, kind, share, stride, offset);
            gl.vertex_attrib_divisor(location, u32::from(each_thing));
            offset += bytes;
        }
    }
}
