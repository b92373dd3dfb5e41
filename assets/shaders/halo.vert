// Soft discs that face the camera.
layout(location = 0) in vec3 at;
layout(location = 1) in float radius;
layout(location = 2) in vec4 look;

out vec2 place;
out vec3 colour;

void main() {
    place = vec2(gl_VertexID & 1, gl_VertexID >> 1) * 2.0 - 1.0;
    // The strengths are those of light that is added before it is encoded.
    colour = encoded(paints.colour[material_of(look)].rgb) * look.y * paints.ambient.w * 1.6 * (1.0 - dim_share(at));
    gl_Position = seen(at + (eye.right.xyz * place.x + eye.up.xyz * place.y) * radius);
}
