// The curtain along a cut.
layout(location = 0) in vec3 a;
layout(location = 1) in vec3 b;
// metres along the cut at both ends, height
layout(location = 2) in vec3 measures;
layout(location = 3) in vec4 look;

// metres along  the wall, height from 0 to 1
out vec2 place;
out vec3 colour;

void main() {
    bool at_b = (gl_VertexID & 1) == 1;
    float up = float(gl_VertexID >> 1);
    place = vec2(at_b ? measures.y : measures.x, up);
    colour = paints.color[material_of(look)].rgb;
    gl_Position = seen((at_b ? b : a) + vec3(0.0, up * measures.z, 0.0));
}
