layout(location = 0) in vec3 at;
layout(location = 1) in vec4 normal;
layout(location = 2) in vec4 look;

void main() {
    paint(at, normal.xyz, material_of(look), vec3(0.0), 0.0);
}
