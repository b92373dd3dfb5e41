// Lines of a constant width in pixels: each piece is a strip that is widened on the screen.
layout(location = 0) in vec3 a;
layout(location = 1) in vec3 b;
// half width in logical pixels, metres along the line at both ends, period of its dashes (0 = none)
layout(location = 2) in vec4 measures;
// material, opacity at both ends, share of a cap
layout(location = 3) in vec4 look;

// across the line in pixels, half width in pixels
out vec2 across;
out vec4 colour;
// metres along the line, period of its dashes
out vec2 dash;

void main() {
    // The first two corners are at a, the others at b.
    float side = float(gl_VertexID & 1) * 2.0 - 1.0;
    bool at_b = (gl_VertexID >> 1) == 1;

    vec4 clip_a = seen(a);
    vec4 clip_b = seen(b);
    vec2 half_screen = eye.half_size.xy;
    // The direction on the screen, also where one end lies behind the eye.
    vec2 way = (clip_b.xy * clip_a.w - clip_a.xy * clip_b.w) * half_screen;
    float size = length(way);
    vec2 along = size > 0.0001 ? way / size : vec2(1.0, 0.0);
    vec2 normal = vec2(-along.y, along.x) * side;

    // What would be thinner than a pixel is a pixel wide, but fainter.
    float wanted = measures.x * eye.right.w;
    float half_width = max(wanted, 0.5);
    // One pixel more than the width: the edge is faded by hand.
    float reach = half_width + 1.0;
    float cap = (at_b ? 1.0 : -1.0) * half_width * look.w;
    gl_Position = at_b ? clip_b : clip_a;
    gl_Position.xy += (normal * reach + along * cap) / half_screen * gl_Position.w;
    // A line wins against the surface that it lies on.
    gl_Position.z += 0.0008 * (gl_Position.z + gl_Position.w);

    vec4 paint = paints.color[material_of(look)];
    across = vec2(reach * side, half_width);
    colour = vec4(paint.rgb, paint.a * (at_b ? look.z : look.y) * min(wanted / half_width, 1.0));
    colour.a *= 1.0 - dimming(at_b ? b : a);
    dash = vec2(at_b ? measures.z : measures.y, measures.w);
}
