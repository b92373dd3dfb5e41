layout(location = 0) in vec3 at;
layout(location = 1) in vec4 normal;
layout(location = 2) in vec4 look;

void main() {
    paint(at, normal.xyz, material_of(look), vec3(0.0), 0.0);
    // A distant tile is as bright all over as a near one is at its center.
    on_face = vec2(0.0);
    color *= 1.0 + 0.7 * shading.z;
    dim(at);
}
