// The panels, as egui hands them over: places in points, colours as the screen wants them.
precision highp float;

uniform vec2 size;
layout(location = 0) in vec2 at;
layout(location = 1) in vec2 place;
layout(location = 2) in vec4 tint;

out vec2 spot;
out vec4 colour;

void main() {
    spot = place;
    colour = tint;
    gl_Position = vec4(at.x / size.x * 2.0 - 1.0, 1.0 - at.y / size.y * 2.0, 0.0, 1.0);
}
