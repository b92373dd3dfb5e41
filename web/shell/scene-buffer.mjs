// A buffer with fewer pixels than the canvas. A slow device draws the scene into it, and the panels over it at full density.

const VERTEX = `#version 300 es
out vec2 spot;
void main() { spot = 2.0 * vec2(gl_VertexID & 1, gl_VertexID >> 1); gl_Position = vec4(2.0 * spot - 1.0, 0.0, 1.0); }`;
const FRAGMENT = `#version 300 es
precision highp float;
uniform sampler2D scene;
in vec2 spot;
out vec4 pixel;
void main() { pixel = texture(scene, spot); }`;

export class SceneBuffer {
  #gl;
  #program;
  #texture;
  #color;
  #depth;
  #multisampled;
  #resolved;
  #size = [0, 0];

  /** @param {WebGL2RenderingContext} gl */
  constructor(gl) {
    this.#gl = gl;
    this.#program = gl.createProgram();
    this.#texture = gl.createTexture();
    this.#color = gl.createRenderbuffer();
    this.#depth = gl.createRenderbuffer();
    this.#multisampled = gl.createFramebuffer();
    this.#resolved = gl.createFramebuffer();
    for (const [kind, source] of /** @type {const} */ ([[gl.VERTEX_SHADER, VERTEX], [gl.FRAGMENT_SHADER, FRAGMENT]])) {
      const shader = gl.createShader(kind);
      // The context was lost, and the next one gets a new buffer.
      if (!shader) return;
      gl.shaderSource(shader, source);
      gl.compileShader(shader);
      gl.attachShader(this.#program, shader);
    }
    gl.linkProgram(this.#program);
  }

  /** Takes the draw calls that follow. @param {number} width @param {number} height */
  bind(width, height) {
    if (width !== this.#size[0] || height !== this.#size[1]) this.#resize(width, height);
    this.#gl.bindFramebuffer(this.#gl.FRAMEBUFFER, this.#multisampled);
  }

  /** Stretches the picture over the canvas. That takes a triangle, because WebGL can't blit to a multisampled canvas. */
  show() {
    const [gl, [width, height]] = [this.#gl, this.#size];
    gl.bindFramebuffer(gl.DRAW_FRAMEBUFFER, this.#resolved);
    gl.blitFramebuffer(0, 0, width, height, 0, 0, width, height, gl.COLOR_BUFFER_BIT, gl.NEAREST);
    gl.bindFramebuffer(gl.FRAMEBUFFER, null);
    gl.viewport(0, 0, gl.canvas.width, gl.canvas.height);
    for (const feature of [gl.BLEND, gl.DEPTH_TEST]) gl.disable(feature);
    gl.useProgram(this.#program);
    gl.bindVertexArray(null);
    gl.bindTexture(gl.TEXTURE_2D, this.#texture);
    gl.drawArrays(gl.TRIANGLES, 0, 3);
  }

  /** @param {number} width @param {number} height */
  #resize(width, height) {
    const gl = this.#gl;
    this.#size = [width, height];
    gl.bindTexture(gl.TEXTURE_2D, this.#texture);
    gl.texImage2D(gl.TEXTURE_2D, 0, gl.RGBA8, width, height, 0, gl.RGBA, gl.UNSIGNED_BYTE, null);
    gl.texParameteri(gl.TEXTURE_2D, gl.TEXTURE_MIN_FILTER, gl.LINEAR);
    for (const axis of [gl.TEXTURE_WRAP_S, gl.TEXTURE_WRAP_T]) gl.texParameteri(gl.TEXTURE_2D, axis, gl.CLAMP_TO_EDGE);
    gl.bindFramebuffer(gl.FRAMEBUFFER, this.#resolved);
    gl.framebufferTexture2D(gl.FRAMEBUFFER, gl.COLOR_ATTACHMENT0, gl.TEXTURE_2D, this.#texture, 0);
    gl.bindFramebuffer(gl.FRAMEBUFFER, this.#multisampled);
    const samples = Math.min(4, gl.getParameter(gl.MAX_SAMPLES));
    for (const [buffer, format, slot] of /** @type {const} */ ([[this.#color, gl.RGBA8, gl.COLOR_ATTACHMENT0], [this.#depth, gl.DEPTH_COMPONENT24, gl.DEPTH_ATTACHMENT]])) {
      gl.bindRenderbuffer(gl.RENDERBUFFER, buffer);
      gl.renderbufferStorageMultisample(gl.RENDERBUFFER, samples, format, width, height);
      gl.framebufferRenderbuffer(gl.FRAMEBUFFER, slot, gl.RENDERBUFFER, buffer);
    }
  }
}
