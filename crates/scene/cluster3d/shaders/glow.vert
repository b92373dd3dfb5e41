// A rounded rectangle with a blurred edge: a shadow, a pool of light, a reflection or a halo.

layout(location = 0) in vec3 at;
// Half the width and height, and the blur.
layout(location = 1) in vec3 measures;
layout(location = 2) in vec4 turn;
// The material, the opacity in the light and the dark theme, and whether it faces the camera.
layout(location = 3) in vec4 look;

// The position and half the size, in units of the blur.
out vec4 shape;
out vec4 color;

void main() {
    vec2 place = (vec2(gl_VertexID & 1, gl_VertexID >> 1) * 2.0 - 1.0) * (measures.xy + 2.2 * measures.z);
    shape = vec4(place, measures.xy) / max(measures.z, 0.0001);

    int material = material_of(look);
    color = vec4(paints.color[material].rgb, mix(look.y, look.z, paints.theme.x) * (1.0 - dimming(at)));
    // A tile's light is more saturated than its face.
    float brightest = max(max(color.r, 0.001), max(color.g, color.b));
    if (int(paints.finish[material].x) == TILE) color.rgb = brightest * pow(color.rgb / brightest, vec3(1.6));

    vec3 offset = look.w > 0.5 ? eye.right.xyz * place.x + eye.up.xyz * place.y : turned(turn, vec3(place.x, 0.0, place.y));
    gl_Position = seen(color.a > 0.0 ? at + offset : at);
}
